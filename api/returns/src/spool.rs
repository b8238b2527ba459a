//! Temporary storage for rows: they are written once in the order of the files, and read back child by child.
//!
//! All rows of one child are in the same part, and a part is read as a whole. The number of parts grows with the size
//! of the files, so that memory use does not. Rows whose child is not known yet wait in a [`Queue`].

use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, Read as _, Seek as _, SeekFrom, Write as _};
use std::path::{Path, PathBuf};

const BYTES_PER_PART: u64 = 1 << 20;
const MAX_PARTS: u64 = 256;
/// How many bytes of a part are kept in memory before they are written to disk.
const MAX_BYTES_IN_MEMORY: usize = 64 << 10;

/// Rows, distributed over parts by child.
pub(super) struct Spool {
    folder: PathBuf,
    parts: Vec<Partition>,
    line: Vec<u8>,
}

/// Rows that are read back in the order in which they were added, a block at a time.
#[derive(Default)]
pub(super) struct Queue {
    part: Partition,
    line: Vec<u8>,
    next: u64,
}

#[derive(Default)]
struct Partition {
    file: Option<File>,
    /// The sizes of the blocks in the file. Each contains whole rows.
    blocks: VecDeque<usize>,
    gathered: Vec<u8>,
}

impl Partition {
    fn add(&mut self, line: &[u8], folder: &Path) -> io::Result<()> {
        if self.gathered.len() + line.len() > MAX_BYTES_IN_MEMORY {
            let file = match &mut self.file {
                Some(file) => file,
                None => self.file.insert(tempfile::tempfile_in(folder)?),
            };
            file.write_all(&self.gathered)?;
            self.blocks.push_back(self.gathered.len());
            self.gathered.clear();
        }
        self.gathered.extend_from_slice(line);
        Ok(())
    }

    fn read(mut self) -> io::Result<Vec<u8>> {
        let mut bytes = Vec::new();
        if let Some(file) = &mut self.file {
            file.seek(SeekFrom::Start(0))?;
            file.read_to_end(&mut bytes)?;
        }
        bytes.append(&mut self.gathered);
        Ok(bytes)
    }
}

/// A row as it is read back: its cells, each with the index of its column.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct StoredRow<'a> {
    pub(super) key: &'a str,
    pub(super) section: usize,
    pub(super) number: u32,
    pub(super) cells: Vec<(usize, &'a str)>,
}

impl Spool {
    /// Creates a spool for files of this total size in bytes. Rows that do not fit into memory are stored in `folder`.
    pub(super) fn new(bytes: u64, folder: &Path) -> Self {
        let count = (bytes / BYTES_PER_PART + 1).min(MAX_PARTS);
        Self {
            folder: folder.to_owned(),
            parts: (0..count).map(|_| Partition::default()).collect(),
            line: Vec::new(),
        }
    }

    /// The index of the part for the child with this hash.
    pub(super) fn part_of(&self, child: u64) -> usize {
        usize::try_from(child >> 32).unwrap_or(0) % self.parts.len().max(1)
    }

    /// Adds a row of the child with this key.
    pub(super) fn add<'a>(
        &mut self,
        key: &str,
        section: usize,
        number: u32,
        cells: impl Iterator<Item = (usize, &'a str)>,
    ) -> io::Result<()> {
        let place = self.part_of(hash(key));
        let Some(part) = self.parts.get_mut(place) else {
            return Ok(());
        };
        put_row(&mut self.line, key, section, number, cells)?;
        part.add(&self.line, &self.folder)
    }

    /// The bytes of the next non-empty part, for [`rows`].
    pub(super) fn next_part(&mut self) -> io::Result<Option<Vec<u8>>> {
        while let Some(part) = self.parts.pop() {
            let bytes = part.read()?;
            if !bytes.is_empty() {
                return Ok(Some(bytes));
            }
        }
        Ok(None)
    }
}

impl Queue {
    /// Adds a row, and returns its size in bytes. Rows that do not fit into memory are stored in `folder`.
    pub(super) fn add(&mut self, row: &StoredRow<'_>, folder: &Path) -> io::Result<usize> {
        put_row(&mut self.line, row.key, row.section, row.number, row.cells.iter().copied())?;
        self.part.add(&self.line, folder)?;
        Ok(self.line.len())
    }

    /// The bytes of the next block, for [`rows`]. Call it after all rows are added.
    pub(super) fn next_block(&mut self) -> io::Result<Option<Vec<u8>>> {
        let (Some(file), Some(size)) = (&mut self.part.file, self.part.blocks.pop_front()) else {
            let last = std::mem::take(&mut self.part.gathered);
            return Ok((!last.is_empty()).then_some(last));
        };
        let mut bytes = vec![0; size];
        file.seek(SeekFrom::Start(self.next))?;
        file.read_exact(&mut bytes)?;
        self.next = file.stream_position()?;
        Ok(Some(bytes))
    }
}

/// Reads the rows of a part or a block in the order in which they were added.
pub(super) fn rows(mut bytes: &[u8]) -> io::Result<Vec<StoredRow<'_>>> {
    let mut rows = Vec::new();
    while !bytes.is_empty() {
        let row = row(&mut bytes).ok_or_else(|| io::Error::from(io::ErrorKind::InvalidData))?;
        rows.push(row);
    }
    Ok(rows)
}

fn row<'a>(bytes: &mut &'a [u8]) -> Option<StoredRow<'a>> {
    let key = take_text(bytes)?;
    let section = take_number(bytes)?;
    let number = u32::from_le_bytes(*take(bytes)?);
    let count = take_number(bytes)?;
    let mut cells = Vec::with_capacity(count);
    for _ in 0..count {
        cells.push((take_number(bytes)?, take_text(bytes)?));
    }
    Some(StoredRow { key, section, number, cells })
}

/// FNV-1a: distributes the keys evenly, and gives the same order of children in every run.
pub(super) fn hash(key: &str) -> u64 {
    key.bytes().fold(0xcbf2_9ce4_8422_2325, |hash, byte| {
        (hash ^ u64::from(byte)).wrapping_mul(0x0100_0000_01b3)
    })
}

/// Replaces the content of `line` with a row.
fn put_row<'a>(
    line: &mut Vec<u8>,
    key: &str,
    section: usize,
    number: u32,
    cells: impl Iterator<Item = (usize, &'a str)>,
) -> io::Result<()> {
    line.clear();
    put(line, key)?;
    put_number(line, section)?;
    line.extend(number.to_le_bytes());
    let count = line.len();
    line.extend([0; 2]);
    let mut cells_written = 0_u16;
    for (column, text) in cells {
        put_number(line, column)?;
        put(line, text)?;
        cells_written += 1;
    }
    if let Some(place) = line.get_mut(count..count + 2) {
        place.copy_from_slice(&cells_written.to_le_bytes());
    }
    Ok(())
}

fn put_number(line: &mut Vec<u8>, number: usize) -> io::Result<()> {
    let number = u16::try_from(number).map_err(|_| io::Error::from(io::ErrorKind::InvalidInput))?;
    line.extend(number.to_le_bytes());
    Ok(())
}

/// Writes a text with its length. Values of a return are far shorter than the limit; a longer text is truncated.
fn put(line: &mut Vec<u8>, text: &str) -> io::Result<()> {
    let mut end = text.len().min(usize::from(u16::MAX));
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    put_number(line, end)?;
    line.extend(text.as_bytes().get(..end).unwrap_or_default());
    Ok(())
}

fn take<'a, const N: usize>(bytes: &mut &'a [u8]) -> Option<&'a [u8; N]> {
    let (first, rest) = bytes.split_first_chunk()?;
    *bytes = rest;
    Some(first)
}

fn take_number(bytes: &mut &[u8]) -> Option<usize> {
    Some(usize::from(u16::from_le_bytes(*take(bytes)?)))
}

fn take_text<'a>(bytes: &mut &'a [u8]) -> Option<&'a str> {
    let length = take_number(bytes)?;
    let (text, rest) = bytes.split_at_checked(length)?;
    *bytes = rest;
    std::str::from_utf8(text).ok()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn rows_are_read_back_child_by_child() {
        let folder = tempfile::tempdir().unwrap();
        let mut spool = Spool::new(5 << 20, folder.path());
        for number in 2..2_000 {
            let key = (number % 100).to_string();
            let cells = [(0, key.as_str()), (3, "é")];
            spool.add(&key, 7, number, cells.into_iter()).unwrap();
        }
        let (mut seen, mut count) = (Vec::new(), 0);
        while let Some(part) = spool.next_part().unwrap() {
            let rows = rows(&part).unwrap();
            count += rows.len();
            let mut keys: Vec<String> = rows.iter().map(|row| row.key.to_owned()).collect();
            assert!(rows.iter().all(|row| row.cells == [(0, row.key), (3, "é")]));
            keys.sort();
            keys.dedup();
            seen.extend(keys);
        }
        seen.sort();
        seen.dedup();
        assert_eq!((seen.len(), count), (100, 1_998));
    }

    #[test]
    fn a_queue_returns_its_rows_in_order_and_in_small_blocks() {
        let (folder, text) = (tempfile::tempdir().unwrap(), "é".repeat(500));
        let mut queue = Queue::default();
        for number in 0..1_000 {
            let row = StoredRow { key: "7", section: 1, number, cells: vec![(3, &text)] };
            queue.add(&row, folder.path()).unwrap();
        }
        let mut numbers = Vec::new();
        while let Some(block) = queue.next_block().unwrap() {
            assert!(block.len() <= MAX_BYTES_IN_MEMORY);
            numbers.extend(rows(&block).unwrap().iter().map(|row| row.number));
        }
        assert!(numbers.into_iter().eq(0..1_000));
    }
}
