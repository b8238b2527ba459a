//! Bank holidays added to or removed from the built-in calendar by the configuration.

use std::collections::BTreeSet;

use chrono::{Datelike, NaiveDate, Weekday};
use permanence_core::calendar::proclaimed;
use permanence_core::calendar::proclaimed::Changes;

use super::{Calendar, Config, ConfigError, bad};

impl Config {
    /// Sets the bank holidays for this process. Call it once, before calculating working days.
    ///
    /// # Errors
    ///
    /// If a date is invalid, or different dates were already set.
    pub fn set_bank_holidays(&self) -> Result<(), ConfigError> {
        proclaimed::set(self.calendar.changes()?).map_err(|cause| bad("calendar", cause))
    }
}

impl Calendar {
    pub fn changes(&self) -> Result<Changes, ConfigError> {
        let added = days("calendar.added_bank_holidays", &self.added_bank_holidays)?;
        let key = "calendar.removed_bank_holidays";
        let removed = days(key, &self.removed_bank_holidays)?;
        match added.intersection(&removed).next() {
            Some(day) => Err(bad(key, format!("{day} is both added and removed"))),
            None => Ok(Changes { added, removed }),
        }
    }
}

fn days(key: &str, texts: &[String]) -> Result<BTreeSet<NaiveDate>, ConfigError> {
    let read = |text: &String| {
        let day = NaiveDate::parse_from_str(text, "%Y-%m-%d")
            .ok()
            .filter(|day| day.to_string() == *text)
            .ok_or_else(|| bad(key, format!("`{text}` is not a date such as 2027-06-04")))?;
        match day.weekday() {
            Weekday::Sat | Weekday::Sun => Err(bad(
                key,
                format!("{day} is a {}, which is never a working day", day.format("%A")),
            )),
            _ => Ok(day),
        }
    };
    texts.iter().map(read).collect()
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    fn calendar(added: &[&str], removed: &[&str]) -> Result<Changes, String> {
        let texts = |days: &[&str]| days.iter().map(|day| (*day).to_owned()).collect();
        let section =
            Calendar { added_bank_holidays: texts(added), removed_bank_holidays: texts(removed) };
        section.changes().map_err(|error| error.to_string())
    }

    #[test]
    fn a_moved_holiday_is_one_added_and_one_removed_date() {
        let changes = calendar(&["2027-06-04"], &["2027-05-31"]).unwrap();
        assert_eq!(changes.added, ["2027-06-04".parse().unwrap()].into());
        assert_eq!(changes.removed, ["2027-05-31".parse().unwrap()].into());
        assert!(calendar(&[], &[]).unwrap().is_empty());
    }

    #[test]
    fn invalid_bank_holidays_are_rejected_with_their_key() {
        for (added, says) in [
            ("4 June 2027", "is not a date such as"),
            ("2027-6-4", "is not a date such as"),
            ("2027-02-29", "is not a date such as"),
            ("2027-06-05", "is a Saturday"),
        ] {
            let complaint = calendar(&[added], &[]).unwrap_err();
            assert!(complaint.contains(says), "{complaint}");
            assert!(complaint.contains("`calendar.added_bank_holidays`"));
        }
        let both = calendar(&["2027-06-04"], &["2027-06-04"]).unwrap_err();
        assert!(both.contains("`calendar.removed_bank_holidays`") && both.contains("2027-06-04"));
    }
}
