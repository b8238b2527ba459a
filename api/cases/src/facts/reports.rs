//! Finds a child's current exception reports, and the state of their signatures. Tasks and the weekly list both use
//! this.

use chrono::{Months, NaiveDate};
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::contract::record::{RecordKind, day};
use serde::Deserialize as _;

use super::child::Child;

/// An older report no longer describes the child, so it is neither signed nor booked.
const CURRENT_FOR: Months = Months::new(3);

/// The latest report on a finding.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct CurrentReport {
    pub id: String,
    /// The code of the finding.
    pub code: String,
    pub written_on: NaiveDate,
    /// The post that has to sign next.
    pub awaits: Option<Code>,
    pub is_signed_off: bool,
}

impl Child {
    /// The day on which a post signed a report.
    #[must_use]
    pub fn signed_on(&self, report_id: &str, post: &Code) -> Option<NaiveDate> {
        let mut all = self.records_of(RecordKind::ExceptionReport).map(|it| &it.record);
        let signed = all.find(|it| it.text("id") == Some(report_id))?.members.get("signed")?;
        let signed = Vec::<(Code, NaiveDate)>::deserialize(signed).ok()?;
        signed.into_iter().find(|(by, _)| by == post).map(|(_, on)| on)
    }

    /// The latest report for each finding code, oldest first. Reports that are too old or accept a delay are left out.
    #[must_use]
    pub fn current_reports(&self, as_of: NaiveDate) -> Vec<CurrentReport> {
        let from = as_of.checked_sub_months(CURRENT_FOR);
        let all = self.records_of(RecordKind::ExceptionReport).map(|it| &it.record);
        // An accepted delay needs no signature, and does not go to the panel.
        let all = all.filter(|it| it.members.get("acceptedUntil").and_then(day).is_none());
        let recent =
            all.filter(|it| Some(it.date) > from && it.date <= as_of).filter_map(|report| {
                Some(CurrentReport {
                    id: report.text("id")?.to_owned(),
                    code: report.text("code")?.to_owned(),
                    written_on: report.date,
                    awaits: report.text("awaits").and_then(|post| Code::new(post).ok()),
                    is_signed_off: report.members.get("signedOffOn").and_then(day).is_some(),
                })
            });
        let newest_first = recent.collect_vec().into_iter().rev();
        newest_first.unique_by(|it| it.code.clone()).collect_vec().into_iter().rev().collect()
    }
}
