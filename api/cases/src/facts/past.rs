//! A child's whole history of care, with the periods for which the records are complete. Reports use it to count past
//! months.

use chrono::NaiveDate;
use permanence_core::care::{CareState, Coverage, FactSource, Timeline};
use permanence_core::contract::fact;
use permanence_core::facts::Dictionary;
use permanence_returns::format::Table;
use permanence_returns::ssd_complete_from;
use permanence_service::ServiceError;

use super::child::Child;
use super::complete::{Completeness, Source};
use super::sheet::Sheet;

/// What a count over past months needs to know about a child.
#[derive(Debug, Clone)]
pub struct PastCare {
    pub timeline: Timeline,
    pub complete: Completeness,
    /// The day on which the child left care, if the timeline does not show it.
    pub left_on: Option<NaiveDate>,
    /// The day on which a panel refused the match with the present carers.
    pub match_refused_on: Option<NaiveDate>,
    /// The first day for which a complete SSD extract has all of the council's children.
    pub extract_from: Option<NaiveDate>,
    /// The years that the source with the most recent episodes covers.
    coverage: Coverage,
}

impl Child {
    /// The child's history up to today; `None` if no record shows the child in care.
    ///
    /// # Errors
    /// [`ServiceError::Internal`] if a record does not match the format of its kind.
    pub fn past(
        &self,
        dictionary: &Dictionary,
        today: NaiveDate,
    ) -> Result<Option<PastCare>, ServiceError> {
        let mut sheet = Sheet::of_sources(self, dictionary, today)?;
        let (mut left_on, mut match_refused_on) = (None, None);
        // The facts cost far more than the timeline, and are needed only for a child who seems to be in care.
        if sheet.timeline.in_care().is_some() {
            sheet = sheet.with_records()?;
            let facts = sheet.facts();
            match_refused_on = facts.date(fact::MATCH_REFUSED_ON);
            left_on = match sheet.care_with(&facts, today) {
                CareState::NoRecord => return Ok(None),
                CareState::InDoubt(_) => None,
                care => care.left_on().or(self.case.closed_on),
            };
        }
        let Sheet { timeline, complete, history, .. } = sheet;
        let extract_from = self.complete_to(FactSource::Ssd, Table::Reviews).map(ssd_complete_from);
        let past = PastCare {
            timeline,
            complete,
            left_on,
            match_refused_on,
            extract_from,
            coverage: history.coverage,
        };
        Ok(Some(past).filter(|it| !it.timeline.times_in_care().is_empty()))
    }
}

impl PastCare {
    /// Whether no review between these days can be missing.
    #[must_use]
    pub fn has_all_reviews(&self, from: NaiveDate, to: NaiveDate) -> bool {
        let Completeness { reviews, delivered_to, has_delivered_reviews, .. } = self.complete;
        let run = self.coverage.run_with(&self.coverage.reviews, from);
        if self.complete.is_kept_here() {
            return delivered_to <= Some(from) || (has_delivered_reviews && run.is_some());
        }
        let is_current = reviews.is_none_or(|it| it.to.is_none_or(|last| to <= last));
        (run.is_some_and(|run| run.has(to)) && is_current)
            || (reviews.is_some_and(|it| it.source == Source::Staff) && run.is_some())
    }

    /// Whether the source has the plans of past years too. Files have only the plan of their own day.
    #[must_use]
    pub fn has_earlier_plans(&self) -> bool {
        self.complete.delivered_to.is_none()
            && self.complete.plans.is_some_and(|it| it.source != Source::Files)
    }
}
