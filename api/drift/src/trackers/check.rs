//! Checks a tracker entry against the council's rules on tracking, as of today. The findings are returned with the
//! entry.

use chrono::NaiveDate;
use permanence_cases::assessment::Assessment;
use permanence_cases::facts::child::child_of;
use permanence_core::contract::fact;
use permanence_core::{Capability, Code};
use permanence_panel::trackers::record::TrackerEntry;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use serde_json::{Map, Value};

use super::service::{NewEntry, child_facts};

/// The fields of a tracker entry that the rules read, before or after it is stored.
pub(super) struct EntryFields<'a> {
    case_id: CaseId,
    section: Option<&'a Code>,
    added_by: Option<&'a Code>,
    content: &'a Map<String, Value>,
    last_feedback_on: Option<NaiveDate>,
}

impl<'a> From<&'a NewEntry> for EntryFields<'a> {
    fn from(new: &'a NewEntry) -> Self {
        Self {
            case_id: new.case_id,
            section: new.section.as_ref(),
            added_by: new.added_by.as_ref(),
            content: &new.content,
            last_feedback_on: None,
        }
    }
}

impl<'a> From<&'a TrackerEntry> for EntryFields<'a> {
    fn from(entry: &'a TrackerEntry) -> Self {
        Self {
            case_id: entry.case_id,
            section: entry.section.as_ref(),
            added_by: entry.adding_role(),
            content: &entry.content,
            last_feedback_on: entry.feedback.iter().map(|one| one.given_on).max(),
        }
    }
}

impl EntryFields<'_> {
    /// The findings on the entry; `None` if the rules cannot be evaluated, so that the entry can still be read and
    /// changed.
    pub(super) async fn check(&self, context: &CouncilContext) -> Option<Assessment> {
        self.ask(context).await.ok()
    }

    async fn ask(&self, context: &CouncilContext) -> Result<Assessment, ServiceError> {
        let today = context.services.today();
        let child = child_of(context, self.case_id).await?;
        let mut sheet = child_facts(&child, self.content, context.policy(today)?, today)?;
        sheet
            .text(fact::SECTION, self.section.map(Code::as_str))
            .code(fact::ADDED_BY, self.added_by)
            .day(fact::LAST_FEEDBACK_ON, self.last_feedback_on);
        let answer = context.ask(Capability::Tracking, today, sheet.into_facts()).await?;
        Ok(Assessment::of(&[&answer]))
    }
}
