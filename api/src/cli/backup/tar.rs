//! The folder of a backup as a tar archive, so that `age` and `tar` can open an encrypted backup without this program.

use std::fs::File;
use std::io::{self, ErrorKind, Read, Write};
use std::path::{Component, Path};

use chrono::{DateTime, Utc};
use permanence_store::private;
use tar::{EntryType, Header};

const BLOCK: u64 = 512;

/// Writes the files of a folder and of the folders in it.
pub(super) fn pack(folder: &Path, out: &mut impl Write) -> io::Result<()> {
    add(folder, Path::new(""), out)?;
    out.write_all(&[0; 1024])
}

fn add(base: &Path, below: &Path, out: &mut impl Write) -> io::Result<()> {
    for entry in base.join(below).read_dir()? {
        let entry = entry?;
        let (path, about) = (below.join(entry.file_name()), entry.metadata()?);
        let size = about.is_file().then_some(about.len());
        let changed = DateTime::<Utc>::from(about.modified()?).timestamp();
        out.write_all(header(&path, size, changed)?.as_bytes())?;
        match size {
            None => add(base, &path, out)?,
            Some(size) => {
                copy(File::open(entry.path())?, size, out)?;
                copy(io::repeat(0), padding(size), out)?;
            }
        }
    }
    Ok(())
}

/// The tar header of a file, or of a folder if `size` is `None`.
fn header(path: &Path, size: Option<u64>, changed: i64) -> io::Result<Header> {
    let mut header = Header::new_ustar();
    header.set_path(path)?;
    header.set_entry_type(if size.is_some() { EntryType::Regular } else { EntryType::Directory });
    header.set_mode(if size.is_some() { 0o600 } else { 0o700 });
    header.set_uid(0);
    header.set_gid(0);
    header.set_size(size.unwrap_or(0));
    header.set_mtime(changed.try_into().unwrap_or(0));
    header.set_cksum();
    Ok(header)
}

/// Writes the files of an archive into a folder, and reads the input to its end.
///
/// `tar::Archive` would accept an archive that is cut short between two files.
pub(super) fn unpack(input: &mut impl Read, folder: &Path) -> io::Result<()> {
    let unknown = || io::Error::other("it does not contain a tar archive of a backup");
    loop {
        let mut block = [0; 512];
        input.read_exact(&mut block)?;
        if block == [0; 512] {
            return io::copy(input, &mut io::sink()).map(drop);
        }
        let header = Header::from_byte_slice(&block);
        let name = header.path().ok().filter(|name| name.to_str().is_some()).ok_or_else(unknown)?;
        let size = header.entry_size().map_err(|_| unknown())?;
        let is_tar = header.as_ustar().is_some() || header.as_gnu().is_some();
        let is_inside =
            name.components().all(|part| matches!(part, Component::Normal(_) | Component::CurDir));
        match &header.as_old().linkflag {
            _ if !is_inside || !is_tar => return Err(unknown()),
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

    /// Sizes from here on do not fit into eleven octal digits, and are binary numbers as in GNU tar.
    const LARGE: u64 = 1 << 33;

    #[test]
    fn a_header_has_room_for_any_size() {
        for size in [0, LARGE - 1, LARGE, 500 << 30] {
            let header = header(Path::new("permanence.db"), Some(size), 0).unwrap();
            assert_eq!((header.as_bytes().len(), header.entry_size().unwrap()), (512, size));
        }
    }

    #[test]
    fn nothing_is_written_outside_the_folder() {
        let home = tempfile::tempdir().unwrap();
        let outside = home.path().to_str().unwrap();
        for above in ["..", outside] {
            let mut header = header(Path::new("file"), Some(0), 0).unwrap();
            header.as_ustar_mut().unwrap().prefix[..above.len()].copy_from_slice(above.as_bytes());
            header.set_cksum();
            let archive = [header.as_bytes().as_slice(), &[0; 1024]].concat();
            assert!(unpack(&mut archive.as_slice(), &home.path().join("inside")).is_err());
            assert!(!home.path().join("file").exists());
        }
    }
}
