//! Finds members that occur more than once in an object of a JSON text.

use std::collections::HashSet;
use std::fmt;

use serde::de::{DeserializeSeed, Deserializer, IgnoredAny, MapAccess, SeqAccess, Visitor};

use crate::faults::escape;

pub(super) fn duplicate_members(json: &[u8]) -> Vec<String> {
    let mut found = Vec::new();
    // A text that is not JSON is reported elsewhere.
    let _ = Scan { at: String::new(), found: &mut found }
        .deserialize(&mut serde_json::Deserializer::from_slice(json));
    found
}

/// Scans the value at a location.
struct Scan<'a> {
    at: String,
    found: &'a mut Vec<String>,
}

impl<'de> DeserializeSeed<'de> for Scan<'_> {
    type Value = ();

    fn deserialize<D: Deserializer<'de>>(self, deserializer: D) -> Result<(), D::Error> {
        deserializer.deserialize_any(self)
    }
}

impl<'de> Visitor<'de> for Scan<'_> {
    type Value = ();

    fn expecting(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        formatter.write_str("a JSON value")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<(), A::Error> {
        let mut names = HashSet::new();
        while let Some(name) = map.next_key::<String>()? {
            let at = format!("{}/{}", self.at, escape(&name));
            if names.insert(name) {
                map.next_value_seed(Scan { at, found: &mut *self.found })?;
            } else {
                self.found.push(at);
                map.next_value::<IgnoredAny>()?;
            }
        }
        Ok(())
    }

    fn visit_seq<A: SeqAccess<'de>>(self, mut items: A) -> Result<(), A::Error> {
        for index in 0_usize.. {
            let at = format!("{}/{index}", self.at);
            if items.next_element_seed(Scan { at, found: &mut *self.found })?.is_none() {
                break;
            }
        }
        Ok(())
    }

    fn visit_unit<E>(self) -> Result<(), E> {
        Ok(())
    }

    fn visit_bool<E>(self, _: bool) -> Result<(), E> {
        Ok(())
    }

    fn visit_i64<E>(self, _: i64) -> Result<(), E> {
        Ok(())
    }

    fn visit_u64<E>(self, _: u64) -> Result<(), E> {
        Ok(())
    }

    fn visit_f64<E>(self, _: f64) -> Result<(), E> {
        Ok(())
    }

    fn visit_str<E>(self, _: &str) -> Result<(), E> {
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_duplicate_member_is_found_at_any_depth() {
        for (json, expected) in [
            (r#"{"a": 1, "b": [true, null, "x", 1.5, -1]}"#, vec![]),
            (r#"{"a": 1, "a": 2}"#, vec!["/a"]),
            (r#"{"a/b": [{"c": {"d": 1, "d": 1}}], "a/b": 1}"#, vec!["/a~1b/0/c/d", "/a~1b"]),
            (r#"{"a": 1, "#, vec![]),
        ] {
            assert_eq!(duplicate_members(json.as_bytes()), expected, "{json}");
        }
    }
}
