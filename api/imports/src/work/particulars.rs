//! Updates the names, the date of birth, the sex, the team and the worker of a case. The report shows where an edit overrides the
//! files.

mod allocation;
mod open_rows;

use chrono::NaiveDate;
use permanence_cases::imported::{IMPORT_UNDONE, Imported, is_imported};
use permanence_core::care::{ADULT_AGE, CollectionYear, FactSource};
use permanence_returns::report::{Action, Rule};
use serde_json::{Value, json};

pub(super) use self::allocation::{deleted_involvement, is_edited};
use super::changes::CaseUpdate;
use crate::edits::overrides;

pub(super) const WORKER: &str = "socialWorker";

impl CaseUpdate<'_> {
    /// Updates the names, if the sender asked for them. In a case that a user created, only a missing name is filled in.
    pub(super) fn names(&mut self, imported: &mut Imported) {
        let mut names = [self.case.given_name.take(), self.case.family_name.take()];
        let members = ["givenName", "familyName"].into_iter().zip(&mut names);
        for ((member, name), new) in members.zip(&self.child.names) {
            if imported.is_synced(member)
                || !self.is_news(member, &json!(name), &json!(new), imported)
            {
                continue;
            }
            match is_imported(&self.case) || name.is_none() {
                true => name.clone_from(new),
                false => self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some(member)),
            }
        }
        [self.case.given_name, self.case.family_name] = names;
    }

    /// Whether the files have a new value for a field, and no user's edit overrides it. An overriding edit is reported.
    fn is_news(
        &mut self,
        member: &str,
        stored: &Value,
        new: &Value,
        imported: &mut Imported,
    ) -> bool {
        if new.is_null() {
            return false;
        }
        let last = self.stored.corrections.before(self.case.id.untyped(), member);
        // If a user filled in a field that the files had left empty, the edit overrides any value.
        let stays = |last: &Value| overrides(stored, last, if last.is_null() { last } else { new });
        if is_imported(&self.case) && stored != new && last.is_some_and(stays) {
            self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some(member));
            imported.overridden.insert(member.to_owned());
            return false;
        }
        imported.overridden.remove(member);
        stored != new
    }

    /// Updates the date of birth and the sex.
    /// `latest` is the latest year whose return has the child.
    /// `is_complete` says that the date comes from an extract that is declared complete.
    pub fn person(
        &mut self,
        latest: Option<CollectionYear>,
        is_in_care: bool,
        is_complete: bool,
        imported: &mut Imported,
    ) {
        let (child, born) = (self.child, self.child.date_of_birth());
        let is_new_birth =
            self.is_news("dateOfBirth", &json!(self.case.date_of_birth), &json!(born), imported);
        let is_new_sex = self.is_news("sex", &json!(self.case.sex), &json!(child.sex), imported);
        let is_latest = child.header_year().is_none_or(|year| Some(year) >= latest);
        // Other sources change the date of birth only in cases that they created, and only while no return has the child.
        let is_own = child.history.date_of_birth.is_some()
            || is_complete
            || (latest.is_none() && child.source() == FactSource::of(&self.case.source))
            || self.case.closed_reason.as_deref() == Some(IMPORT_UNDONE);
        let may_change = is_imported(&self.case) && is_latest;
        let follows = |member| may_change && !imported.is_synced(member);
        // A new case has no stored date, so the dates in the import's other files take its place.
        let earlier = match self.is_new {
            true => child.identity.births.iter().copied().rfind(|it| self.is_credible(*it)),
            false => self.case.date_of_birth.filter(|it| self.is_credible(*it)),
        };
        let is_doubtful = is_in_care
            && earlier.is_some()
            && born.is_some_and(|born| !self.is_credible(born))
            && !self.context.refresh.is_confirmed();
        if is_doubtful && follows("dateOfBirth") && is_own && (is_new_birth || self.is_new) {
            self.case.date_of_birth = earlier;
            self.line(Rule::BirthDoubtful, Action::HeldBack, Some("DOB"));
        } else if is_new_birth {
            if self.case.date_of_birth.is_none() {
                self.case.date_of_birth = born;
            } else if follows("dateOfBirth") && is_own {
                self.case.date_of_birth = born;
                self.line(Rule::BirthDiffers, Action::LaterValueKept, Some("DOB"));
            } else {
                self.line(Rule::BirthDiffers, Action::ValueNotUsed, Some("DOB"));
            }
        }
        if is_new_sex && (follows("sex") || self.case.sex.is_none()) {
            self.case.sex.clone_from(&child.sex);
        }
    }

    /// Whether a child in care can have this date of birth.
    pub(super) fn is_credible(&self, born: NaiveDate) -> bool {
        self.context.today.years_since(born).is_some_and(|age| age < ADULT_AGE)
            && self.child.identity.days.iter().all(|(_, day)| born <= *day)
    }
}
