//! Decodes the text of a file, whatever its encoding and its line endings are.

use std::io::{self, BufRead as _, BufReader, Read};

use chardetng::{EncodingDetector, Iso2022JpDetection, Utf8Detection};
use encoding_rs::{Encoding, UTF_8, WINDOWS_1252};
use encoding_rs_io::{DecodeReaderBytes, DecodeReaderBytesBuilder};

const CHUNK: usize = 64 << 10;

/// The encoding of a text: that of its byte order mark, or else UTF-8 or Windows-1252, which Excel writes in England.
/// The detector's guess at other code pages is not used: with few accents to go by, it reads "Anaïs" as "Anaļs".
pub(super) fn encoding(input: impl Read) -> io::Result<&'static Encoding> {
    let mut input = BufReader::with_capacity(CHUNK, input);
    if let Some((encoding, _)) = Encoding::for_bom(input.fill_buf()?) {
        return Ok(encoding);
    }
    let mut detector = EncodingDetector::new(Iso2022JpDetection::Deny);
    while let chunk @ [_, ..] = input.fill_buf()? {
        accented_words(chunk).for_each(|word| _ = detector.feed(word, false));
        let length = chunk.len();
        input.consume(length);
    }
    detector.feed(&[], true);
    Ok(if detector.guess(None, Utf8Detection::Allow) == UTF_8 { UTF_8 } else { WINDOWS_1252 })
}

/// The words with a byte outside ASCII, each with the sign that ends it. Only these differ between the encodings, and the
/// detector is too slow for all of a large file.
fn accented_words(chunk: &[u8]) -> impl Iterator<Item = &[u8]> {
    // Checking a whole chunk is much faster than splitting it.
    let chunk = if chunk.is_ascii() { &[] } else { chunk };
    let words = chunk.split_inclusive(|byte| byte.is_ascii() && !byte.is_ascii_alphanumeric());
    words.filter(|word| !word.is_ascii())
}

/// The text as UTF-8, without its byte order mark.
pub(super) fn decoded<R: Read>(
    input: R,
    encoding: &'static Encoding,
) -> DecodeReaderBytes<R, Vec<u8>> {
    DecodeReaderBytesBuilder::new().encoding(Some(encoding)).strip_bom(true).build(input)
}

/// Text in which every line ends with one line feed and no line is empty: a CSV reader skips empty lines without
/// counting them.
pub(super) struct Lines<R> {
    input: R,
    chunk: Vec<u8>,
    ready: Vec<u8>,
    given: usize,
    after_return: bool,
    is_empty: bool,
}

impl<R: Read> Lines<R> {
    pub(super) fn new(input: R) -> Self {
        Self {
            input,
            chunk: vec![0; CHUNK],
            ready: Vec::new(),
            given: 0,
            after_return: false,
            is_empty: true,
        }
    }

    fn fill(&mut self) -> io::Result<()> {
        self.ready.clear();
        self.given = 0;
        let read = self.input.read(&mut self.chunk)?;
        for byte in self.chunk.iter().take(read) {
            match byte {
                b'\n' if self.after_return => self.after_return = false,
                b'\r' | b'\n' => {
                    if self.is_empty {
                        self.ready.push(b' ');
                    }
                    self.ready.push(b'\n');
                    self.is_empty = true;
                    self.after_return = *byte == b'\r';
                }
                other => {
                    self.ready.push(*other);
                    self.is_empty = false;
                    self.after_return = false;
                }
            }
        }
        // A chunk may contain only the second half of a line ending; that is not the end of the text.
        if read > 0 && self.ready.is_empty() {
            return self.fill();
        }
        Ok(())
    }
}

impl<R: Read> Read for Lines<R> {
    fn read(&mut self, out: &mut [u8]) -> io::Result<usize> {
        if self.given == self.ready.len() {
            self.fill()?;
        }
        let mut left = self.ready.get(self.given..).unwrap_or_default();
        let count = left.read(out)?;
        self.given += count;
        Ok(count)
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn read(bytes: &[u8]) -> (String, &'static str) {
        let encoding = encoding(bytes).unwrap();
        let mut text = String::new();
        Lines::new(decoded(bytes, encoding)).read_to_string(&mut text).unwrap();
        (text, encoding.name())
    }

    fn utf16(text: &str, bytes: fn(u16) -> [u8; 2]) -> Vec<u8> {
        text.encode_utf16().flat_map(bytes).collect()
    }

    #[test]
    fn the_encoding_is_detected() {
        let text = "CHILD\té\n1\t2\n";
        assert_eq!(read(text.as_bytes()), (text.to_owned(), "UTF-8"));
        assert_eq!(read(&[b"\xef\xbb\xbf", text.as_bytes()].concat()).0, text);
        assert_eq!(read(b"CHILD\t\xe9\n1\t2\n"), (text.to_owned(), "windows-1252"));
        for bytes in [u16::to_le_bytes as fn(u16) -> [u8; 2], u16::to_be_bytes] {
            assert_eq!(read(&utf16(&format!("\u{feff}{text}"), bytes)).0, text);
        }
    }

    #[test]
    fn a_single_accented_name_is_read_wherever_it_is() {
        let names = "Zoë Siân Renée Seán Chloé O’Brien Müller Ñ £ £50 Anaïs Hélène Loïc Gwenllïan Siôn Éabha João \
            Peña Søren Çelik Miloš Nicolò ZOË SIÂN O’BRIEN";
        let rows = "1000001,Wren Example,01/02/2015\n";
        for name in names.split(' ') {
            for (before, after) in [(0, ""), (1, " Example\n"), (5_000, ",01/02/2015\n")] {
                let text = format!("{}2,{name}{after}", rows.repeat(before));
                let saved = encoding_rs::WINDOWS_1252.encode(&text).0;
                assert!(read(&saved) == (text.clone(), "windows-1252"), "{name} after {before}");
                assert!(read(text.as_bytes()) == (text, "UTF-8"), "{name} after {before}");
            }
        }
    }

    #[test]
    fn many_pound_signs_do_not_garble_a_name() {
        let text = format!("1,Siân,{}\n", "£50 a week or £ 8 a day; ".repeat(500));
        assert_eq!(read(&encoding_rs::WINDOWS_1252.encode(&text).0).0, text);
    }

    #[test]
    fn a_late_byte_that_is_not_utf8_counts() {
        let bytes = ["Zoë\n".repeat(CHUNK).as_bytes(), b"Si\xe2n\n"].concat();
        let (text, encoding) = read(&bytes);
        assert_eq!((encoding, text.ends_with("Siân\n")), ("windows-1252", true));
    }

    #[test]
    fn a_character_split_between_chunks_is_decoded() {
        let text = format!("a{}", "é".repeat(CHUNK));
        assert_eq!(read(text.as_bytes()), (text.clone(), "UTF-8"));
    }

    #[test]
    fn every_line_ending_becomes_a_line_feed() {
        for text in ["a\n\nb\n", "a\r\n\r\nb\r\n", "a\r\rb\r"] {
            assert_eq!(read(text.as_bytes()).0, "a\n \nb\n");
        }
    }
}
