//! Types for names: councils, clauses, facts and codes.
//!
//! Each name is parsed once, where it enters the program, by one fallible constructor, and has its own type from then
//! on. Most names are short enough to need no allocation.

use std::borrow::{Borrow, Cow};
use std::fmt;
use std::str::FromStr;

use compact_str::CompactString;
use schemars::{JsonSchema, Schema, SchemaGenerator, json_schema};
use serde::{Deserialize, Serialize, Serializer};

/// Why a text is not a valid name. The error never repeats the text.
#[derive(Debug, Clone, Copy, PartialEq, Eq, thiserror::Error)]
#[error("{expected}")]
pub struct NameError {
    /// The expected format.
    pub expected: &'static str,
}

macro_rules! name {
    ($(#[$doc:meta])* $name:ident, $check:expr, $pattern:literal, $expected:literal) => {
        $(#[$doc])*
        #[derive(Debug, Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Deserialize)]
        #[serde(try_from = "String")]
        pub struct $name(CompactString);

        impl Serialize for $name {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(&self.0)
            }
        }

        impl JsonSchema for $name {
            fn schema_name() -> Cow<'static, str> {
                stringify!($name).into()
            }

            fn json_schema(_: &mut SchemaGenerator) -> Schema {
                json_schema!({ "type": "string", "pattern": $pattern, "minLength": 1, "maxLength": 80 })
            }
        }

        impl $name {
            /// Parses the name.
            pub fn new(text: impl Into<String>) -> Result<Self, NameError> {
                text.into().parse()
            }

            /// The name as text.
            #[inline]
            pub fn as_str(&self) -> &str {
                &self.0
            }
        }

        impl fmt::Display for $name {
            fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(&self.0)
            }
        }

        impl FromStr for $name {
            type Err = NameError;
            fn from_str(text: &str) -> Result<Self, Self::Err> {
                let check: fn(&str) -> bool = $check;
                if !text.is_empty() && text.len() <= 80 && check(text) {
                    Ok(Self(text.into()))
                } else {
                    Err(NameError { expected: $expected })
                }
            }
        }

        impl TryFrom<String> for $name {
            type Error = NameError;
            fn try_from(text: String) -> Result<Self, Self::Error> {
                Self::new(text)
            }
        }

        impl From<$name> for String {
            fn from(name: $name) -> String {
                name.0.into()
            }
        }

        impl AsRef<str> for $name {
            fn as_ref(&self) -> &str {
                &self.0
            }
        }

        impl Borrow<str> for $name {
            fn borrow(&self) -> &str {
                &self.0
            }
        }

        impl PartialEq<str> for $name {
            fn eq(&self, other: &str) -> bool {
                *self.0 == *other
            }
        }

        impl PartialEq<&str> for $name {
            fn eq(&self, other: &&str) -> bool {
                *self.0 == **other
            }
        }
    };
}

name!(
    /// A council's code, such as `anytown` or `north-anytown`: lower case words joined by hyphens.
    CouncilCode,
    |text| text.starts_with(|c: char| c.is_ascii_lowercase())
        && !text.ends_with('-')
        && text.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-'),
    "^[a-z](?:[a-z0-9-]*[a-z0-9])?$",
    "a council code is lower case letters, digits and hyphens, and starts with a letter"
);

name!(
    /// The id of a clause of a council's policy, such as `ANY-DEADLINE-02`: it never changes, and every answer cites
    /// it.
    ClauseId,
    |text| text.starts_with(|c: char| c.is_ascii_uppercase())
        && text.contains('-')
        && text.chars().all(|c| c.is_ascii_uppercase() || c.is_ascii_digit() || c == '-'),
    "^[A-Z][A-Z0-9]*-[A-Z0-9-]+$",
    "a clause id is upper case letters and digits with at least one hyphen, such as ANY-DEADLINE-02"
);

name!(
    /// A code: a role, an outcome, a document, a flag. Lower case words joined by underscores.
    Code,
    |text| text
        .chars()
        .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_' || c == '|'),
    "^[a-z0-9_|]+$",
    "a code is lower case letters, digits and underscores"
);

name!(
    /// The name of a fact or of a result, in snake case; in JSON it is written in camel case.
    FactName,
    |text| text.starts_with(|c: char| c.is_ascii_lowercase())
        && text.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_'),
    "^[a-z][a-z0-9_]*$",
    "a fact name is lower case letters, digits and underscores, and starts with a letter"
);

impl FactName {
    /// A name that is a literal in this crate, and so needs no check.
    pub(crate) const fn known(name: &'static str) -> Self {
        Self(CompactString::const_new(name))
    }

    /// The name as a code, for a list of facts.
    pub(crate) fn to_code(&self) -> Code {
        Code(self.0.clone())
    }

    /// The valid names among these texts.
    pub(crate) fn all<'a>(texts: impl IntoIterator<Item = &'a str>) -> impl Iterator<Item = Self> {
        texts.into_iter().filter_map(|text| Self::new(text).ok())
    }

    /// The name as written in JSON: `panel_date` is `panelDate`.
    pub fn camel(&self) -> String {
        camel(&self.0)
    }

    /// Whether a text is the name as written in JSON.
    pub fn is_camel(&self, text: &str) -> bool {
        is_camel(&self.0, text)
    }
}

/// Whether `text` is `snake` in [camel] case, without converting it.
pub(crate) fn is_camel(snake: &str, text: &str) -> bool {
    let mut letters = text.bytes();
    let mut upper = false;
    for byte in snake.bytes() {
        if byte == b'_' {
            upper = true;
            continue;
        }
        let wanted = if upper { byte.to_ascii_uppercase() } else { byte };
        if letters.next() != Some(wanted) {
            return false;
        }
        upper = false;
    }
    letters.next().is_none()
}

/// Turns `panel_date` into `panelDate`.
pub fn camel(snake: &str) -> String {
    let mut text = String::with_capacity(snake.len());
    let mut starts = false;
    for letter in snake.chars() {
        match letter {
            '_' => starts = true,
            _ if starts => {
                text.push(letter.to_ascii_uppercase());
                starts = false;
            }
            _ => text.push(letter),
        }
    }
    text
}

/// Turns `panelDate` into `panel_date`.
pub fn snake(camel: &str) -> String {
    let mut text = String::with_capacity(camel.len() + 4);
    for letter in camel.chars() {
        if letter.is_ascii_uppercase() {
            text.push('_');
        }
        text.push(letter.to_ascii_lowercase());
    }
    text
}

/// Abbreviations of children's social care that codes contain.
const ABBREVIATIONS: &[&str] = &[
    "adm", "arp", "baaf", "camhs", "cao", "cla", "dbs", "ehcp", "idcs", "ifa", "iro", "lac", "plo",
    "sgo", "ssw", "tor",
];

impl Code {
    /// The code as a readable label: `head_of_service` is "Head of service", `baaf_form_c` is "BAAF form C".
    pub fn label(&self) -> String {
        let words = self.0.replace('|', "_or_");
        let words = words.split('_').enumerate().map(|(index, word)| {
            let is_letter = word.len() == 1 && (index > 0 && word != "a");
            if is_letter || ABBREVIATIONS.contains(&word) {
                return word.to_uppercase();
            }
            let word = if word == "childs" { "child's" } else { word };
            let mut chars = word.chars();
            match chars.next() {
                Some(first) if index == 0 => {
                    first.to_uppercase().collect::<String>() + chars.as_str()
                }
                _ => word.to_owned(),
            }
        });
        words.collect::<Vec<_>>().join(" ")
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn invalid_names_are_rejected() {
        assert!(CouncilCode::new("north-anytown").is_ok());
        assert!(CouncilCode::new("East").is_err());
        assert!(ClauseId::new("ANY-ACTION-PF-APPROVED-00").is_ok());
        assert!(ClauseId::new("any-1").is_err());
        assert!(Code::new("head_of_service").is_ok());
        assert!(Code::new("Head of Service").is_err());
        assert!(FactName::new("1x").is_err());
    }

    #[test]
    fn a_label_writes_abbreviations_and_single_letters_in_capitals() {
        for (code, label) in [
            ("head_of_service", "Head of service"),
            ("baaf_form_c", "BAAF form C"),
            ("risk_to_a_child", "Risk to a child"),
            ("iro|chair", "IRO or chair"),
        ] {
            assert_eq!(Code::new(code).unwrap().label(), label);
        }
    }

    #[test]
    fn wire_names_are_camel_case() {
        assert_eq!(camel("became_looked_after_on"), "becameLookedAfterOn");
        assert_eq!(camel("as_of"), "asOf");
        assert_eq!(snake("socialWorker"), "social_worker");
        assert_eq!(snake("social_worker"), "social_worker");
        let name = FactName::new("as_of_2").unwrap();
        assert!(name.is_camel(&name.camel()));
        for other in ["asOf", "asof2", "asOf22", "as_of_2", ""] {
            assert!(!name.is_camel(other), "{other}");
        }
    }
}
