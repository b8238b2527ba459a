//! Updates the fields of a case, such as its names, worker and team, from a sync.
//! A user's edit stays until the system sends another value.

use permanence_cases::imported::{Imported, SYNCED};
use permanence_cases::last_sent::Values;
use permanence_cases::record::Case;
use permanence_core::identifier::is_same_reference;
use permanence_returns::reference_key;
use permanence_returns::report::{Action, Rule};
use permanence_service::case_people;

use super::{ChildSync, Loss};
use crate::edits::{is_kept, overrides};
use crate::handover::Handover;
use crate::report::{padded_twin, redacted};
use crate::sync::cells;
use crate::work::particulars::WORKER;

pub(super) const REFERENCE: &str = "reference";
const BIRTH: &str = "dateOfBirth";

impl ChildSync<'_, '_> {
    /// Updates the fields, given the `last` values that the system sent. Returns the values to remember for the next sync.
    pub(super) fn members(&mut self, last: &Values, is_in_care: bool) -> Values {
        let (given, mut case, mut sent) = (self.given, self.update.case.clone(), Values::new());
        self.issues.extend(self.ids.has_twin.then(|| padded_twin("").into()));
        if given.reference.is_empty() {
            sent.extend(last.get(REFERENCE).map(|it| (REFERENCE.to_owned(), it.clone())));
        } else if reference_key(&case.reference) == reference_key(&given.reference) {
            sent.insert(REFERENCE.to_owned(), Some(case.reference.clone()));
        } else {
            let new = self.follow(
                REFERENCE,
                Some(case.reference.clone()),
                Some(&given.reference),
                last,
                &mut sent,
            );
            case.reference = new.unwrap_or(case.reference);
        }
        let is_credible = |born: Option<_>| born.map(|born| self.update.is_credible(born));
        let is_doubtful = is_in_care
            && !self.sent.confirm
            && [case.date_of_birth, given.date_of_birth].map(is_credible)
                == [Some(true), Some(false)];
        let [born, new] =
            [case.date_of_birth, given.date_of_birth].map(|it| it.map(|day| day.to_string()));
        if is_doubtful {
            self.update.line(Rule::BirthDoubtful, Action::HeldBack, Some(BIRTH));
            sent.extend(last.get(BIRTH).map(|day| (BIRTH.to_owned(), day.clone())));
        } else {
            let born = self.follow(BIRTH, born, new.as_ref(), last, &mut sent);
            case.date_of_birth = born.and_then(|day| day.parse().ok());
        }
        for (name, member, new) in [
            ("givenName", &mut case.given_name, &given.given_name),
            ("familyName", &mut case.family_name, &given.family_name),
            ("sex", &mut case.sex, &given.sex),
            ("socialWorker", &mut case.social_worker, &given.social_worker),
            ("team", &mut case.team, &given.team),
            ("service", &mut case.service, &given.service),
        ] {
            *member = self.follow(name, member.take(), new.as_ref(), last, &mut sent);
        }
        let today = self.update.context.today;
        for (name, role) in case_people::COLUMNS {
            let stored = case_people::text_of(&case, role, today);
            let new = given.people.iter().find(|(own, _)| *own == name).map(|(_, text)| text);
            let text = self.follow(name, stored.clone(), new, last, &mut sent);
            if text != stored {
                case_people::set_text(&mut case, role, text.as_deref(), today, !last.is_empty());
            }
        }
        self.update.context.staff.carers.link(&mut case);
        self.update.case = case;
        sent
    }

    /// Gives the case its new worker's team, unless the `sent` values include a team.
    pub(super) fn follow_worker(
        &mut self,
        before: &Case,
        last: &Values,
        sent: &Values,
        imported: &mut Imported,
    ) {
        let handover = Handover {
            former: before.social_worker.as_deref(),
            is_same_source: last.contains_key(WORKER),
            names_team: sent.get("team").is_some_and(Option::is_some),
        };
        let context = self.update.context;
        handover.follow(&mut self.update.case, imported, &context.staff, context.today);
    }

    /// Decides the value of one field after the sync, and adds the system's value to `sent`.
    fn follow(
        &mut self,
        name: &'static str,
        stored: Option<String>,
        new: Option<&String>,
        last: &Values,
        sent: &mut Values,
    ) -> Option<String> {
        let is_unread = self.given.unread.iter().any(|it| it.member.as_deref() == Some(name));
        let is_held = self.given.held.contains(&Loss::Member(name));
        let (update, mut new) = (&mut *self.update, new.cloned());
        if let Some(text) =
            new.as_mut().filter(|_| ["givenName", "familyName", "carers"].contains(&name))
            && update.context.redacted.remove_from(&update.case, name, text)
        {
            update.changes.lines.push(redacted(&self.given.reference, name, Action::ValueNotUsed));
        }
        let before = last.get(name).and_then(Option::as_ref);
        // An earlier release stored placeholders. Clearing one is not a loss, and must not undo an edit.
        if new.is_none() && !is_unread && before.is_some_and(|it| cells::id(it).is_none()) {
            return stored.filter(|it| Some(it) != before);
        }
        // An earlier release also stored values with surrounding spaces, and a sex as its code.
        // The cleaned form of such a value is not a new value.
        let is_same = |(old, new): (&String, &String)| {
            is_same_reference(old, new) || (name == "sex" && cells::sex(old).as_ref() == Some(new))
        };
        let is_repeated = ["reference", "sex", "service"].contains(&name)
            && stored.as_ref() != before
            && before.zip(new.as_ref()).is_some_and(is_same)
            && stored != new;
        let new = if is_unread || is_held || is_repeated { before } else { new.as_ref() };
        if new.is_some() || (last.contains_key(name) && SYNCED.contains(&name)) {
            sent.insert(name.to_owned(), new.cloned());
        }
        // The system has no value, so that of a user or an import stays.
        if before.or(new).is_none() {
            return stored;
        }
        let corrected = self.update.stored.corrections.before(self.update.case.id.untyped(), name);
        let is_logged = || {
            corrected.is_some_and(|last| {
                overrides(&stored.as_deref(), &last.as_str(), &new.map(String::as_str))
            })
        };
        if is_kept(stored.as_ref(), before.map(Some), new, is_logged) {
            self.update.line(Rule::CorrectionKept, Action::ValueNotUsed, Some(name));
            return stored;
        }
        if before.is_some() {
            self.losses.insert(Loss::Member(name), new.is_none());
        }
        new.cloned()
    }
}
