//! The councils' libraries inside a program.
//!
//! `cargo install` installs a program and nothing else, so the build script packs the libraries into it. On Linux they
//! are unpacked into sealed memory, which keeps a library as it was checked, and no file is written.

use std::io::Seek as _;

use flate2::read::ZlibDecoder;
use permanence_os::library::Platform;

use super::digest::Digest;
use super::file::CheckedFile;

/// Packed by `build.rs`. It is empty in a checkout, where the libraries lie beside the program.
pub(super) static EMBEDDED: &[EmbeddedLibrary] =
    include!(concat!(env!("OUT_DIR"), "/embedded_libraries.rs"));

#[derive(Debug)]
pub struct EmbeddedLibrary {
    pub name: &'static str,
    /// Its content, compressed with zlib.
    pub packed: &'static [u8],
}

impl EmbeddedLibrary {
    pub(super) fn open(&self, platform: Platform) -> std::io::Result<CheckedFile> {
        let mut file = platform.anonymous_file(self.name, &mut ZlibDecoder::new(self.packed))?;
        file.rewind()?;
        let digest = Digest::of_all(&mut file)?;
        Ok(CheckedFile { descriptor: file.into(), digest, warnings: Vec::new() })
    }
}

#[cfg(test)]
mod tests {
    use std::io::Read as _;

    use flate2::Compression;
    use flate2::read::ZlibEncoder;

    use super::*;

    #[test]
    fn a_library_is_unpacked_whole_or_not_at_all() {
        let mut packed = Vec::new();
        let mut packer = ZlibEncoder::new(b"library".as_slice(), Compression::default());
        packer.read_to_end(&mut packed).unwrap();
        let whole = EmbeddedLibrary { name: "libanytown.so", packed: packed.leak() };
        let damaged = EmbeddedLibrary { packed: &whole.packed[1..], ..whole };
        for platform in [Platform::NATIVE, Platform::Portable] {
            assert_eq!(whole.open(platform).unwrap().digest, Digest::of(b"library"));
            assert!(damaged.open(platform).is_err());
        }
    }
}
