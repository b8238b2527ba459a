//! Parses and writes dates and timestamps, in exactly the format of the API description.
//!
//! chrono would also parse `2026-3-2` as a date, which violates the schema format `date`.

use std::fmt;
use std::marker::PhantomData;

use chrono::{DateTime, NaiveDate, SecondsFormat, Utc};
use serde::de::{Error, Unexpected, Visitor};
use serde::{Deserialize, Deserializer, Serializer};

use crate::Patch;

/// A type with exactly one text format.
pub trait StrictFormat: Sized {
    /// The expected format, for error messages.
    const EXPECTED: &'static str;

    /// Parses the text, if it has this format.
    fn read(text: &str) -> Option<Self>;
}

impl StrictFormat for NaiveDate {
    const EXPECTED: &'static str = "a date such as 2026-03-02";

    fn read(text: &str) -> Option<Self> {
        let shaped = text.len() == 10 && has_shape(text, "dddd-dd-dd");
        text.parse().ok().filter(|_| shaped)
    }
}

impl StrictFormat for DateTime<Utc> {
    const EXPECTED: &'static str = "a timestamp such as 2026-03-02T09:30:00Z";

    fn read(text: &str) -> Option<Self> {
        let moment = DateTime::parse_from_rfc3339(text).ok()?;
        has_shape(text, "dddd-dd-ddTdd:dd:dd").then(|| moment.to_utc())
    }
}

/// Whether the text starts with this pattern, in which `d` stands for a digit. Letter case is ignored.
fn has_shape(text: &str, shape: &str) -> bool {
    let fits = |(one, form): (u8, u8)| match form {
        b'd' => one.is_ascii_digit(),
        form => one.eq_ignore_ascii_case(&form),
    };
    text.len() >= shape.len() && text.bytes().zip(shape.bytes()).all(fits)
}

struct Text<T>(T);

impl<'de, T: StrictFormat> Deserialize<'de> for Text<T> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        struct FormatVisitor<T>(PhantomData<T>);

        impl<T: StrictFormat> Visitor<'_> for FormatVisitor<T> {
            type Value = Text<T>;

            fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
                f.write_str(T::EXPECTED)
            }

            fn visit_str<E: Error>(self, text: &str) -> Result<Self::Value, E> {
                T::read(text)
                    .map(Text)
                    .ok_or_else(|| E::invalid_value(Unexpected::Other("text"), &self))
            }
        }

        deserializer.deserialize_str(FormatVisitor(PhantomData))
    }
}

/// Deserialises a required member.
pub fn value<'de, D, T>(deserializer: D) -> Result<T, D::Error>
where
    D: Deserializer<'de>,
    T: StrictFormat,
{
    Text::deserialize(deserializer).map(|text| text.0)
}

/// Deserialises a member that can be absent or null.
pub fn option<'de, D, T>(deserializer: D) -> Result<Option<T>, D::Error>
where
    D: Deserializer<'de>,
    T: StrictFormat,
{
    let text: Option<Text<T>> = Option::deserialize(deserializer)?;
    Ok(text.map(|text| text.0))
}

/// Deserialises a member of a merge patch.
pub fn patch<'de, D, T>(deserializer: D) -> Result<Patch<T>, D::Error>
where
    D: Deserializer<'de>,
    T: StrictFormat,
{
    Ok(option(deserializer)?.map_or(Patch::Null, Patch::Value))
}

/// Serialises a timestamp with the same text as chrono, which would pass each character to the serialiser separately.
pub fn timestamp<S: Serializer>(moment: &DateTime<Utc>, serializer: S) -> Result<S::Ok, S::Error> {
    serializer.serialize_str(&text_of(moment))
}

/// This function is not generic, so that it is compiled with this crate's optimisation.
fn text_of(moment: &DateTime<Utc>) -> String {
    moment.to_rfc3339_opts(SecondsFormat::AutoSi, true)
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_timestamp_is_written_as_chrono_writes_it() {
        for nanos in [0, 120_000_000, 123_456_000, 123_456_789] {
            let moment = DateTime::from_timestamp(1_772_443_800, nanos).unwrap();
            assert_eq!(timestamp(&moment, serde_json::value::Serializer).unwrap(), json!(moment));
        }
    }

    #[test]
    fn a_date_has_one_format() {
        let day = NaiveDate::from_ymd_opt(2026, 3, 2);
        assert_eq!(<NaiveDate as StrictFormat>::read("2026-03-02"), day);
        for text in [
            "2026-3-2",
            "2026-3-02",
            "2026-03-2",
            "+2026-3-02",
            " 2026-3-2 ",
            "2026-02-30",
            "20260302",
            "2026-03-02T00:00:00Z",
            "",
        ] {
            assert_eq!(<NaiveDate as StrictFormat>::read(text), None, "{text}");
        }
    }

    #[test]
    fn a_timestamp_has_a_time_zone_and_one_format() {
        let moment = <DateTime<Utc> as StrictFormat>::read("2026-03-02T09:30:00Z");
        assert!(moment.is_some());
        for same in ["2026-03-02T10:30:00+01:00", "2026-03-02t09:30:00.000z"] {
            assert_eq!(<DateTime<Utc> as StrictFormat>::read(same), moment, "{same}");
        }
        for text in
            ["2026-03-02T09:30:00", "2026-3-2T9:30:00Z", "2026-03-02 09:30:00Z", "2026-03-02"]
        {
            assert_eq!(<DateTime<Utc> as StrictFormat>::read(text), None, "{text}");
        }
    }
}
