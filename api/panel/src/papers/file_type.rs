//! The types of file that a paper can have, and how they are recognised by their content.
//!
//! No file is parsed or unpacked, so the check needs little memory for any file.

use std::io::{self, BufRead as _, BufReader, Read, Seek, SeekFrom};

pub use super::record::FileType;

/// Number of bytes at the end of a zip file in which its list of entries is sought.
const DIRECTORY: u64 = 1 << 20;

/// What a client sends if it does not know the type.
pub const ANY_BYTES: &str = "application/octet-stream";

impl FileType {
    #[must_use]
    pub const fn media_type(self) -> &'static str {
        match self {
            Self::Pdf => "application/pdf",
            Self::Docx => "application/vnd.openxmlformats-officedocument.wordprocessingml.document",
            Self::Doc => "application/msword",
            Self::Odt => "application/vnd.oasis.opendocument.text",
            Self::Png => "image/png",
            Self::Jpeg => "image/jpeg",
            Self::Tiff => "image/tiff",
            Self::Text => "text/plain",
        }
    }

    /// The usual ending of a name, without its dot.
    #[must_use]
    pub fn ending(self) -> &'static str {
        match self {
            Self::Pdf => "pdf",
            Self::Docx => "docx",
            Self::Doc => "doc",
            Self::Odt => "odt",
            Self::Png => "png",
            Self::Jpeg => "jpg",
            Self::Tiff => "tif",
            Self::Text => "txt",
        }
    }

    #[must_use]
    pub fn label(self) -> &'static str {
        match self {
            Self::Pdf => "PDF",
            Self::Docx | Self::Doc => "Word",
            Self::Odt => "OpenDocument",
            Self::Png => "PNG",
            Self::Jpeg => "JPEG",
            Self::Tiff => "TIFF",
            Self::Text => "plain text",
        }
    }

    /// Whether a declared media type and a file name agree with this type. A name without an ending always agrees.
    pub(super) fn fits(self, media_type: Option<&str>, name: Option<&str>) -> bool {
        let is_own = |declared: &str| {
            let essence = declared.split(';').next().unwrap_or_default().trim();
            [self.media_type(), ANY_BYTES].iter().any(|own| own.eq_ignore_ascii_case(essence))
        };
        let ending = name.and_then(|name| name.rsplit_once('.')).map(|(_, end)| end.to_lowercase());
        let ending = ending.filter(|end| {
            matches!(end.len(), 3 | 4) && end.bytes().all(|byte| byte.is_ascii_alphabetic())
        });
        let is_usual = |end: &str| {
            end == self.ending()
                || matches!((self, end), (Self::Jpeg, "jpeg") | (Self::Tiff, "tiff"))
        };
        media_type.is_none_or(is_own) && ending.as_deref().is_none_or(is_usual)
    }

    /// Recognises the type of a file from its content; `None` if papers cannot have that type.
    pub(super) fn of(file: &mut (impl Read + Seek)) -> io::Result<Option<Self>> {
        file.rewind()?;
        let mut head = Vec::new();
        file.by_ref().take(1024).read_to_end(&mut head)?;
        file.rewind()?;
        let (text, _) = encoding_rs::UTF_8.decode_with_bom_removal(&head);
        let text = text.trim_ascii_start();
        Ok(match head.as_slice() {
            [0x89, b'P', b'N', b'G', b'\r', b'\n', 0x1a, b'\n', ..] => Some(Self::Png),
            [0xff, 0xd8, 0xff, ..] => Some(Self::Jpeg),
            [b'I', b'I', 42, 0, ..] | [b'M', b'M', 0, 42, ..] => Some(Self::Tiff),
            [b'P', b'K', 3, 4, ..] => in_zip(file, &head)?,
            [0xd0, 0xcf, 0x11, 0xe0, 0xa1, 0xb1, 0x1a, 0xe1, ..] => {
                is_old_word(file)?.then_some(Self::Doc)
            }
            _ if text.starts_with("%PDF-") => Some(Self::Pdf),
            // Markup and scripts are refused, although they are text.
            _ if ["<", "{\\rtf", "#!"].iter().any(|start| text.starts_with(start)) => None,
            _ => is_text(file)?.then_some(Self::Text),
        })
    }
}

/// The type of a complete zip file without macros, by the names of its entries.
fn in_zip(file: &mut (impl Read + Seek), head: &[u8]) -> io::Result<Option<FileType>> {
    let length = file.seek(SeekFrom::End(0))?;
    file.seek(SeekFrom::Start(length.saturating_sub(DIRECTORY)))?;
    let mut tail = Vec::new();
    file.read_to_end(&mut tail)?;
    // An entry of the list has its name after 46 bytes.
    let names = tail.windows(4).enumerate().filter(|(_, bytes)| *bytes == b"PK\x01\x02");
    let names: Vec<&[u8]> = names.filter_map(|(at, _)| tail.get(at + 46..)).collect();
    let has = |start: &str| names.iter().any(|name| name.starts_with(start.as_bytes()));
    if has("word/vbaProject") || has("Basic/") || has("Scripts/") {
        return Ok(None);
    }
    // OpenDocument has its type in the first entry, uncompressed.
    let declared = format!("mimetype{}PK", FileType::Odt.media_type());
    let is_odt = head.get(30..).is_some_and(|entry| entry.starts_with(declared.as_bytes()));
    Ok(match is_odt && has("content.xml") {
        true => Some(FileType::Odt),
        false => (has("[Content_Types].xml") && has("word/document")).then_some(FileType::Docx),
    })
}

/// Whether a compound file has a Word document and no macros. Its entries have 128 bytes, and begin with their name in UTF-16.
fn is_old_word(file: impl Read) -> io::Result<bool> {
    let wide = |name: &str| name.bytes().chain([0]).flat_map(|byte| [byte, 0]).collect::<Vec<u8>>();
    let (document, macros) = (wide("WordDocument"), wide("_VBA_PROJECT"));
    let (mut file, mut entry, mut is_word) = (BufReader::new(file), [0; 128], false);
    loop {
        match file.read_exact(&mut entry) {
            Ok(()) if entry.starts_with(&macros) => return Ok(false),
            Ok(()) => is_word |= entry.starts_with(&document),
            Err(end) if end.kind() == io::ErrorKind::UnexpectedEof => return Ok(is_word),
            Err(other) => return Err(other),
        }
    }
}

/// Whether a file has no control characters other than white space.
fn is_text(file: impl Read) -> io::Result<bool> {
    let mut file = BufReader::new(file);
    loop {
        let bytes = file.fill_buf()?;
        let length = bytes.len();
        if length == 0 {
            return Ok(true);
        }
        if bytes.iter().any(|byte| byte.is_ascii_control() && !byte.is_ascii_whitespace()) {
            return Ok(false);
        }
        file.consume(length);
    }
}
