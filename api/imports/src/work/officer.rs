//! Gives a case the reviewing officer whom `ssd_involvements` names.

use chrono::NaiveDate;
use permanence_cases::imported::{Allocated, Imported};
use permanence_cases::record::{Case, CaseStatus};
use permanence_returns::Allocation;
use permanence_returns::report::{Action, Rule};
use permanence_service::case_people::{set_text, text_of};

use super::changes::CaseUpdate;
use super::extract::Unmatched;
use super::particulars::is_edited;
use crate::report::open_rows;
use crate::staff::is_user_id;

/// The name of the reviewing officer's field in the API.
pub(super) const OFFICER: &str = "reviewingOfficer";
const ROLE: &str = "independent_reviewing_officer";

/// A case's new reviewing officer, or none, and the day from which that applies.
pub(super) struct Holder {
    user_id: Option<String>,
    from: NaiveDate,
}

impl Holder {
    /// Sets the officer in the case. Call it after the case's details are written, which would otherwise overwrite its people.
    pub(super) fn store(self, case: &mut Case) {
        set_text(case, ROLE, self.user_id.as_deref(), self.from, true);
    }
}

impl CaseUpdate<'_> {
    /// Records the officer whom the extract names, and returns the change to make in the case, if any.
    pub(super) fn officer(
        &mut self,
        latest: Allocation,
        imported: &mut Imported,
    ) -> Option<Holder> {
        if imported.is_synced(OFFICER) {
            return None;
        }
        let (stored, last) =
            (officer_of(&self.case, self.context.today), imported.allocated(OFFICER));
        let holders = [stored.as_deref(), last.as_ref().and_then(|it| it.value.as_deref())];
        let choice = self.choose(&latest, holders);
        if choice.is_in_doubt() && self.case.status == CaseStatus::Open {
            self.changes.lines.push(open_rows(&self.child.reference, OFFICER));
        }
        let Allocation { table, on, has_ended, worker, .. } = choice.row.clone();
        let text = worker?;
        let value = if has_ended { None } else { self.user_id(text.clone()) };
        if value.is_none() && !has_ended {
            self.changes.unmatched.push(Unmatched { case: self.case.id, post: OFFICER, id: text });
            imported.set_allocated(OFFICER, None);
            // The new officer is unknown. The former one is removed, unless a user has already named someone else.
            let has_handed_over = stored.is_some() && last.is_some_and(|it| it.value == stored);
            return has_handed_over.then_some(Holder { user_id: None, from: on });
        }
        let is_edited = is_edited(imported, OFFICER, stored.as_ref(), value.as_ref());
        if last.is_none_or(|it| it.value != value) {
            imported.set_allocated(OFFICER, Some(Allocated { value: value.clone(), table, on }));
        }
        if is_edited {
            self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some(OFFICER));
        }
        (!is_edited && stored != value).then_some(Holder { user_id: value, from: on })
    }

    /// The user id for an officer in the extract.
    /// An unknown name or number gives `None`, because it would divert the case's tasks and mail to no one.
    fn user_id(&self, text: String) -> Option<String> {
        let staff = &self.context.staff;
        let may_sign_in = is_user_id(&text) && !text.bytes().all(|it| it.is_ascii_digit());
        let known = staff.find(&text).ok().and_then(|it| it.reference.clone());
        known.or((may_sign_in || staff.is_empty()).then_some(text))
    }
}

pub(super) fn officer_of(case: &Case, day: NaiveDate) -> Option<String> {
    text_of(case, ROLE, day)
}
