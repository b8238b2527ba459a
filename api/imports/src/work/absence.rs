//! Tracks children who are missing from the newest complete file of children in care. The case records when the child was
//! first missing, and the import records whether the file is reliable.

use chrono::NaiveDate;
use permanence_cases::imported::{Absence, IN_CARE, details_of, is_imported};
use permanence_cases::record::CaseStatus;
use permanence_core::care::{Coverage, Delivery, SourceState};
use permanence_returns::is_unusual;
use permanence_store::StoreError;

use super::changes::Update;
use super::standing::{is_in_care, known_to};
use super::stored::next_cases;
use super::writer::Writer;

/// For about this many days, list 8 still has a child who has left.
const LEAVERS_LISTED: i64 = 180;

impl Update<'_> {
    /// The child's absence after this import.
    pub(super) fn absence(
        &self,
        before: Option<Absence>,
        standings: &[SourceState],
    ) -> Option<Absence> {
        let refresh = &self.context.refresh;
        let last_seen = known_to(standings).filter(|_| is_in_care(standings))?;
        if !is_imported(&self.case) || refresh.lists_in_care(self.child) {
            return None;
        }
        let is_checked = refresh.brings_in_care_to().is_some() || self.is_new;
        let new = refresh.in_care_to().filter(|_| is_checked);
        let mut days = before.map(|it| it.since).into_iter().chain(new);
        Some(Absence { since: days.find(|since| *since > last_seen)?, last_seen })
    }
}

/// Notes that the files of `day` have every child in care. Returns false if they lack too many, as a filtered export does.
pub(super) async fn accept(
    writer: &Writer<'_>,
    day: NaiveDate,
    coverage: &mut Coverage,
) -> Result<bool, StoreError> {
    let accepted_to = coverage.tables.get(IN_CARE).map(|it| it.to);
    let (mut after, mut open, mut lacking, mut recent) = (None, 0, 0, 0);
    while let Some(cases) = next_cases(writer.services, &writer.council, &mut after).await? {
        for case in cases.iter().filter(|it| it.status == CaseStatus::Open && is_imported(it)) {
            open += 1;
            let absence = details_of(case)?.imported.absence;
            if let Some(absence) = absence.filter(|it| Some(it.since) > accepted_to) {
                lacking += 1;
                recent +=
                    usize::from((absence.since - absence.last_seen).num_days() < LEAVERS_LISTED);
            }
        }
    }
    // Up to a quarter of the children leave between a finished return and a list.
    let is_filtered = is_unusual(recent, open) || (lacking > 1 && lacking * 4 > open);
    if is_filtered && !writer.progress.confirmed {
        return Ok(false);
    }
    coverage.tables.insert(IN_CARE.to_owned(), Delivery { to: day, drawn_on: None, dates: 0 });
    Ok(true)
}
