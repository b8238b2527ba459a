//! The folder of a backup as a tar archive, so that `age` and `tar` can open an encrypted backup without this program.

use std::fs::File;
use std::io::{self, ErrorKind, Read, Write};
use std::os::unix::fs::MetadataExt as _;
use std::path::{Component, Path};

use permanence_store::private;

const BLOCK: u64 = 512;
/// Sizes from here on do not fit into eleven octal digits, and are binary numbers as in GNU tar.
const LARGE: u64 = 1 << 33;
const USTAR: &[u8] = b"ustar\x0000";

/// Writes the files of a folder and of the folders in it.
pub(super) fn pack(folder: &Path, out: &mut impl Write) -> io::Result<()> {
    add(folder, Path::new(""), out)?;
    out.write_all(&[0; 1024])
}

fn add(base: &Path, below: &Path, out: &mut impl Write) -> io::Result<()> {
    for entry in base.join(below).read_dir()? {
        let entry = entry?;
        let (name, about) = (entry.file_name(), entry.metadata()?);
        let size = about.is_file().then_some(about.len());
        out.write_all(&header(
            &below.to_string_lossy(),
            &name.to_string_lossy(),
            size,
            about.mtime(),
        )?)?;
        match size {
            None => add(base, &below.join(name), out)?,
            Some(size) => {
                copy(File::open(entry.path())?, size, out)?;
                copy(io::repeat(0), padding(size), out)?;
            }
        }
    }
    Ok(())
}

/// The header of a file, or without a size that of a folder.
fn header(folder: &str, name: &str, size: Option<u64>, changed: i64) -> io::Result<Vec<u8>> {
    let (mode, kind) = if size.is_some() { ("0000600", "0") } else { ("0000700", "5") };
    let size = match size.unwrap_or(0) {
        size @ ..LARGE => format!("{size:011o}").into_bytes(),
        size => [[0x80, 0, 0, 0].as_slice(), &size.to_be_bytes()].concat(),
    };
    let changed = format!("{:011o}", changed.max(0));
    let with_sum = |sum: &str| {
        let fields: [(&[u8], usize); 11] = [
            (name.as_bytes(), 100),
            (mode.as_bytes(), 8),
            (b"0000000", 8),
            (b"0000000", 8),
            (&size, 12),
            (changed.as_bytes(), 12),
            (sum.as_bytes(), 8),
            (kind.as_bytes(), 101),
            (USTAR, 88),
            (folder.as_bytes(), 155),
            (b"", 12),
        ];
        let mut block = Vec::new();
        for (value, width) in fields {
            let rest = width.checked_sub(value.len()).ok_or(ErrorKind::InvalidFilename)?;
            block.extend(value.iter().copied().chain(std::iter::repeat_n(0, rest)));
        }
        io::Result::Ok(block)
    };
    let sum: u32 = with_sum("        ")?.into_iter().map(u32::from).sum();
    with_sum(&format!("{sum:06o}\0 "))
}

/// Writes the files of an archive into a folder, and reads the input to its end.
pub(super) fn unpack(input: &mut impl Read, folder: &Path) -> io::Result<()> {
    let unknown = || io::Error::other("it does not contain a tar archive of a backup");
    loop {
        let mut block = [0; 512];
        input.read_exact(&mut block)?;
        if block == [0; 512] {
            return io::copy(input, &mut io::sink()).map(drop);
        }
        let field = |from: usize, width: usize| block.get(from..from + width).unwrap_or_default();
        let above = if field(257, 8) == USTAR { text(field(345, 155)) } else { Some("") };
        let name =
            Path::new(above.ok_or_else(unknown)?).join(text(field(0, 100)).ok_or_else(unknown)?);
        let size = number(field(124, 12)).ok_or_else(unknown)?;
        let is_inside =
            name.components().all(|part| matches!(part, Component::Normal(_) | Component::CurDir));
        match field(156, 1) {
            _ if !is_inside || field(257, 5) != b"ustar" => return Err(unknown()),
            b"0" => {
                let path = folder.join(name);
                private::create_folder(path.parent().unwrap_or(folder))?;
                copy(&mut *input, size, &mut private::create_file(&path)?)?;
            }
            // A folder, or further attributes.
            b"5" | b"x" | b"g" => copy(&mut *input, size, &mut io::sink())?,
            _ => return Err(unknown()),
        }
        copy(&mut *input, padding(size), &mut io::sink())?;
    }
}

fn text(field: &[u8]) -> Option<&str> {
    str::from_utf8(field.split(|byte| *byte == 0).next()?).ok()
}

fn number(field: &[u8]) -> Option<u64> {
    match field.strip_prefix(&[0x80, 0, 0, 0]) {
        Some(binary) => Some(u64::from_be_bytes(binary.try_into().ok()?)),
        None => u64::from_str_radix(text(field)?.trim(), 8).ok(),
    }
}

fn padding(size: u64) -> u64 {
    (BLOCK - size % BLOCK) % BLOCK
}

fn copy(from: impl Read, size: u64, to: &mut impl Write) -> io::Result<()> {
    let copied = io::copy(&mut from.take(size), to)?;
    if copied == size { Ok(()) } else { Err(ErrorKind::UnexpectedEof.into()) }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used, clippy::indexing_slicing)]
    use super::*;

    #[test]
    fn a_header_has_room_for_any_size() {
        for size in [0, LARGE - 1, LARGE, 500 << 30] {
            let block = header("", "permanence.db", Some(size), 0).unwrap();
            assert_eq!((block.len(), number(&block[124..136])), (512, Some(size)));
        }
    }

    #[test]
    fn nothing_is_written_outside_the_folder() {
        let home = tempfile::tempdir().unwrap();
        let outside = home.path().to_str().unwrap();
        for above in ["..", outside] {
            let archive = [header(above, "file", Some(0), 0).unwrap(), vec![0; 1024]].concat();
            assert!(unpack(&mut archive.as_slice(), &home.path().join("inside")).is_err());
            assert!(!home.path().join("file").exists());
        }
    }
}
