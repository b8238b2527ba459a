//! Measures a JSON text without parsing it, to decide whether it is safe to parse. A parsed text can need a hundred times its
//! length in memory.

/// Maximum number of values in an upload, and in a body whose errors are all reported.
pub(super) const MAX_VALUES: usize = 50_000;
/// Maximum total length of the member names that lead to a value, with the same use as [`MAX_VALUES`]. Each error contains a copy
/// of these names.
pub(super) const MAX_PATH_BYTES: usize = 1_000;
/// The parser refuses deeper texts.
const MAX_DEPTH: usize = 128;

/// The measures that decide how much memory a JSON text needs when it is parsed.
#[derive(Debug, Default, PartialEq, Eq)]
pub(super) struct Outline {
    /// An upper bound on the number of values inside objects and arrays.
    values: usize,
    /// The greatest total length of the member names that lead to a value.
    path_bytes: usize,
}

impl Outline {
    /// Measures a text, which need not be valid.
    pub(super) fn of(json: &[u8]) -> Self {
        let mut outline = Self::default();
        // The length of the path to each open object or array.
        let mut open = Vec::new();
        let (mut path, mut text) = (0, 0);
        let mut bytes = json.iter();
        while let Some(byte) = bytes.next() {
            match byte {
                b'"' => {
                    let (before, mut is_escaped) = (bytes.len(), false);
                    bytes.find(|byte| {
                        let is_end = **byte == b'"' && !is_escaped;
                        is_escaped = **byte == b'\\' && !is_escaped;
                        is_end
                    });
                    text = before - bytes.len();
                }
                b':' => path = open.last().unwrap_or(&0) + text,
                b'{' | b'[' if open.len() > MAX_DEPTH => break,
                b'{' | b'[' => {
                    open.push(path);
                    outline.values += 1;
                }
                b'}' | b']' => path = open.pop().unwrap_or(0),
                b',' => {
                    path = open.last().copied().unwrap_or(0);
                    outline.values += 1;
                }
                _ => {}
            }
            outline.path_bytes = outline.path_bytes.max(path);
        }
        outline
    }

    /// Whether all errors of the text can be collected in little memory.
    pub(super) fn is_small(&self) -> bool {
        self.values <= MAX_VALUES && self.path_bytes <= MAX_PATH_BYTES
    }
}

/// Shortens a JSON pointer that is too long for a response to that of an enclosing value.
pub(super) fn shortened(mut pointer: String) -> String {
    while pointer.len() > MAX_PATH_BYTES {
        pointer.truncate(pointer.rfind('/').unwrap_or(0));
    }
    pointer
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn values_and_names_are_measured_outside_texts() {
        for (json, values, path_bytes) in [
            (r#"{"a": 1, "bcd": [true, {"ef": null}]}"#, 5, 7),
            (r#"{"a": "[,:{\",\\", "b": 2}"#, 2, 2),
            (r#"[{"abc": 1}, {"abc": 1}, "unclosed, "#, 5, 4),
        ] {
            assert_eq!(Outline::of(json.as_bytes()), Outline { values, path_bytes }, "{json}");
        }
    }
}
