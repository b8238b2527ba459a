//! Updates the names, the date of birth, the sex, the team and the worker of a case. The report shows where an edit overrides the
//! files.

use chrono::NaiveDate;
use permanence_cases::imported::IMPORT_UNDONE;
use permanence_cases::imported::{Allocated, Imported, is_imported};
use permanence_cases::last_sent::Sender;
use permanence_cases::record::CaseStatus;
use permanence_core::care::{ADULT_AGE, CollectionYear, Teller};
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Rule};
use permanence_returns::{Allocation, Behind};
use serde_json::{Value, json};

use super::changes::Update;
use super::extract::Unmatched;
use crate::edits::{is_kept, overrides};
use crate::report::unknown_worker;
use crate::staff::is_user_id;

pub(super) const WORKER: &str = "socialWorker";

impl Update<'_> {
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

    /// Whether the files have another value that no edit overrides.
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
        // What a user entered where the files had nothing stays.
        let stays = |last: &Value| overrides(stored, last, if last.is_null() { last } else { new });
        if is_imported(&self.case) && stored != new && last.is_some_and(stays) {
            self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some(member));
            imported.overridden.insert(member.to_owned());
            return false;
        }
        imported.overridden.remove(member);
        stored != new
    }

    /// Updates the date of birth and the sex. `latest` is the latest year whose return has the child, and `is_complete` says
    /// that a complete extract has the date.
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
        // An incomplete source changes the date only in its own cases, and only while no return has the child.
        let is_own = child.history.date_of_birth.is_some()
            || is_complete
            || (latest.is_none() && child.source() == Teller::of(&self.case.source))
            || self.case.closed_reason.as_deref() == Some(IMPORT_UNDONE);
        let may_change = is_imported(&self.case) && is_latest;
        let follows = |member| may_change && !imported.is_synced(member);
        // Files that arrive together are compared with each other as with a stored case.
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

    /// Takes the team and the worker from the source with the latest day.
    pub(super) fn allocate(
        &mut self,
        allocations: &[Allocation],
        latest: Option<CollectionYear>,
        imported: &mut Imported,
    ) {
        let (mut team, mut worker) = (imported.allocated("team"), imported.allocated(WORKER));
        let (mut names_team, mut names_worker, mut is_unknown) = (false, false, false);
        let mut unmatched = None;
        for allocation in allocations {
            let Allocation { table, on, .. } = *allocation;
            let is_current = allocation.year.is_none() || allocation.year >= latest;
            let offer = |known: &mut Option<Allocated>, value| {
                self.offer(known, Allocated { value, table, on }, is_current, &imported.known_to);
            };
            // List 8 is new each week, and names teams in its own words.
            let is_of_table = team.as_ref().is_some_and(|it| it.table == Table::Allocations);
            if allocation.team.is_some() && is_of_table && table == Table::AnnexAList8 {
                names_team = true;
            } else if allocation.team.is_some() {
                offer(&mut team, allocation.team.clone());
                names_team = true;
            }
            let Some(text) = &allocation.worker else { continue };
            let user_id = self.context.staff.find(text).ok().and_then(|it| it.reference.clone());
            let is_ignored = user_id.is_none() && self.keeps_worker(text, table, worker.as_ref());
            let is_of_ssd = table == Table::SsdInvolvements;
            is_unknown |= is_ignored
                || (user_id.is_none()
                    && !is_of_ssd
                    && !is_user_id(text)
                    && !allocation.has_ended
                    && !self.context.staff.is_empty());
            if !is_ignored {
                let id = user_id.unwrap_or_else(|| text.clone());
                if is_of_ssd && self.context.staff.lacks(text) {
                    unmatched = Some((id.clone(), text.clone()));
                }
                offer(&mut worker, (!allocation.has_ended).then_some(id));
                names_worker = true;
            }
        }
        if is_unknown && self.case.status == CaseStatus::Open && !imported.is_synced(WORKER) {
            self.changes.lines.push(unknown_worker(&self.child.reference));
        }
        for (name, new, is_named) in [("team", team, names_team), (WORKER, worker, names_worker)] {
            if !is_named || imported.is_synced(name) {
                continue;
            }
            let member =
                if name == WORKER { &mut self.case.social_worker } else { &mut self.case.team };
            let value = new.as_ref().and_then(|it| it.value.clone());
            let is_edited = is_edited(imported, name, member.as_ref(), value.as_ref());
            imported.set_allocated(name, new);
            match is_edited {
                true => self.line(Rule::CorrectionKept, Action::ValueNotUsed, Some(name)),
                false => *member = value,
            }
        }
        if let Some((_, id)) =
            unmatched.filter(|it| self.case.social_worker.as_ref() == Some(&it.0))
        {
            self.changes.unmatched.push(Unmatched { case: self.case.id, post: WORKER, id });
        }
    }

    /// Whether the case keeps its worker against a text that matches no person. No token would show the case under a name or a
    /// registration number. But if `ssd_involvements` changes its own id for the worker, the former one has handed over.
    fn keeps_worker(&self, text: &str, table: Table, last: Option<&Allocated>) -> bool {
        if table == Table::SsdInvolvements && last.is_some_and(|it| it.table == table) {
            return false;
        }
        let Some(worker) = self.case.social_worker.as_deref().filter(|it| *it != text) else {
            return false;
        };
        let is_of_table = last.is_some_and(|it| it.table == Table::Allocations);
        let is_known = is_of_table || is_user_id(worker) || self.context.staff.find(worker).is_ok();
        is_known && (!is_user_id(text) || (is_of_table && table == Table::AnnexAList8))
    }

    fn offer(
        &self,
        known: &mut Option<Allocated>,
        new: Allocated,
        is_current: bool,
        behind: &Behind,
    ) {
        let rank = |it: &Allocated| match it.table {
            Table::AnnexAList8 => (
                behind.known_on(it.table.name(), it.on, &self.context.refresh.after),
                true,
                it.table,
            ),
            table => (it.on, false, table),
        };
        let is_news = known.as_ref().is_none_or(|known| match known.table == new.table {
            true => known.value != new.value && (is_current || new.on >= known.on),
            false => rank(&new) > rank(known),
        });
        if is_news {
            *known = Some(new);
        }
    }
}

/// Whether the team or a person of a case stays against the value of the files.
pub(super) fn is_edited(
    imported: &Imported,
    member: &str,
    stored: Option<&String>,
    new: Option<&String>,
) -> bool {
    let sent = |system: &String| imported.last_sent.get(Sender::System(system), member).flatten();
    let is_of_stopped_sync = imported.synced.keys().any(|it| sent(it) == stored);
    // The first file is no news, and often has a name in place of the user id.
    let last = imported.last_sent.get(Sender::Files, member);
    !is_of_stopped_sync && is_kept(stored, last, new, || stored.is_some())
}

/// The end of the worker's or the officer's allocation, if it came from `ssd_involvements` and the table no longer has any for the child.
pub(super) fn deleted_involvement(
    member: &str,
    allocations: &[Allocation],
    imported: &Imported,
) -> Option<Allocation> {
    let table = Table::SsdInvolvements;
    let last = imported.allocated(member).filter(|it| it.table == table)?;
    allocations.iter().all(|it| it.table != table).then_some(Allocation {
        table,
        year: None,
        on: last.on,
        has_ended: true,
        team: None,
        worker: last.value,
    })
}
