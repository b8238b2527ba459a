//! Limits what a panel member can read after their access to a case through a sitting has ended.
//! They keep the papers and files that they had then, and get no later ones.

use chrono::NaiveDate;
use permanence_service::access::claims::SEAT_LASTS;
use permanence_service::access::is_in_scope;
use permanence_service::fact_sheet::local_day;
use permanence_store::CaseScope;

use super::record::Paper;
use crate::bookings::item::Item;

/// The last day whose papers a reader has; `None` for all.
#[derive(Debug, Clone, Copy)]
pub struct PaperCutoff(Option<NaiveDate>);

impl PaperCutoff {
    /// The limit for one item. `present` is the reader's scope without the sittings whose access has ended.
    #[must_use]
    pub fn of(present: &CaseScope, item: &Item) -> Self {
        let case = &item.child.case;
        let has_ended = !is_in_scope(present, case);
        Self(item.sitting.held_on.checked_add_days(SEAT_LASTS).filter(|_| has_ended))
    }

    /// A paper without its later files; `None` if it was submitted later. A form that counts as a paper has its own check.
    #[must_use]
    pub fn paper(self, mut paper: Paper) -> Option<Paper> {
        let Some(last) = self.0.filter(|_| paper.record().is_none()) else { return Some(paper) };
        paper
            .edit_details(|it| it.files.retain(|file| local_day(file.uploaded_at) <= last))
            .ok()?;
        (local_day(paper.created_at) <= last).then_some(paper)
    }
}
