//! What the records say about the people who could do a task: whether they are at work, have an account and see its case.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_service::access::chairs::Chairs;
use permanence_service::access::readers::{AcceptedAccess, Access};
use permanence_service::case_people::needs_naming;
use permanence_service::rights::{Right, Role, reach};
use permanence_store::ids::{CaseId, PersonId};

use super::minutes_steps::MinutesStep;
use super::record::Task;
use crate::panel_file::record::PanelFile;
use crate::people::record::PersonKind;
use crate::posts::holders::Candidate;

/// What the audit log shows about users. It is read only for a caller whose tasks can depend on it.
#[derive(Debug, Default)]
pub(crate) struct Accounts {
    /// The people whose roles have been read for `chairs` and `heads`.
    pub(super) asked: BTreeSet<String>,
    /// The people in the chair of a sitting who have worked in a role that can do a chair's tasks.
    pub(super) chairs: BTreeSet<String>,
    /// The chairs who are a head of service, and so see every case.
    pub(super) heads: BTreeSet<String>,
    /// The sittings and cases that the role `panel_chair` gives each chair. It is empty if it was not loaded.
    pub(super) business: Chairs,
    /// The recorded people and the social workers who have never used this service.
    pub(super) missing: BTreeSet<String>,
    /// The cases from which a panel administrator is excluded. They are read only for a head of service.
    pub(super) without_administrator: BTreeSet<CaseId>,
    /// All recorded people.
    pub(super) people: Vec<Candidate>,
}

/// Answers questions about staff. `file` must have the staff, their terms of office, and who has access to the cases.
#[derive(Clone, Copy)]
pub(crate) struct Staff<'a> {
    pub(crate) file: &'a PanelFile,
    pub(crate) accounts: &'a Accounts,
    pub(crate) today: NaiveDate,
}

impl Staff<'_> {
    /// Whether the records show that a person can no longer open a case. Only their token has their roles for certain.
    pub(super) fn has_lost(&self, id: PersonId, case: &Case) -> bool {
        let person = self.file.people.iter().find(|it| it.id == id);
        let Some((person, reference)) = person.and_then(|it| Some((it, it.reference.as_ref()?)))
        else {
            return false;
        };
        let roles = || person.roles.iter().filter_map(|it| Role::parse(it.as_str()));
        // A person whose record has no team may still have the case's team in their token.
        let has_team = case.team.is_some() && (person.team.is_none() || person.team == case.team);
        let is_lent = self.file.guards.get(&case.id).is_some_and(|it| it.loan(reference).is_some());
        let is_covered = is_lent
            || roles().any(|it| {
                self.covers(it, reference, Some(case))
                    || (reach(it, Right::PanelRead).teams && has_team)
            });
        let needs_claim =
            roles().next().is_some() || person.roles.iter().any(|it| needs_naming(it.as_str()));
        let claims = self.file.claims(case.id);
        let own = claims.iter().filter(|it| it.person == *reference);
        let has_claim = own.map(|it| it.holds_on(self.today)).max();
        !self.is_admitted(reference, Some(case))
            || (!is_covered && !claims.is_empty() && has_claim.map_or(needs_claim, |holds| !holds))
    }

    /// Whether a person is known to be at work and to see a case. A social worker needs no record.
    pub(super) fn can_work(&self, person: &str, case: Option<&Case>) -> bool {
        let is_at_work = match self.file.person(person) {
            Some(it) => it.kind == PersonKind::Staff && !it.has_left(self.today),
            None => case.is_some_and(|it| it.social_worker.as_deref() == Some(person)),
        };
        is_at_work && self.is_admitted(person, case)
    }

    /// Whether a person's recorded roles cover the whole council, or their post or seat gives them the case today.
    pub(super) fn surely_sees(&self, person: &str, case: Option<&Case>) -> bool {
        let roles = self.file.person(person).into_iter().flat_map(|it| &it.roles);
        let mut roles = roles.filter_map(|it| Role::parse(it.as_str()));
        let mut claims = case.into_iter().flat_map(|it| self.file.claims(it.id));
        roles.any(|it| self.covers(it, person, case))
            || claims.any(|it| it.person == person && it.holds_on(self.today))
    }

    /// Whether a person has not left, and is not barred from the case.
    /// They need no record, because an independent chair is not staff.
    pub(super) fn is_available(&self, chair: &str, case: Option<&Case>) -> bool {
        self.file.person(chair).is_none_or(|it| !it.has_left(self.today))
            && self.is_admitted(chair, case)
    }

    pub(super) fn can_chair(&self, person: &str, task: &Task, case: Option<&Case>) -> bool {
        self.accounts.chairs.contains(person)
            && self.is_available(person, case)
            && (self.accounts.heads.contains(person) || self.is_business(Some(person), task))
    }

    /// Whether the role `panel_chair` shows a task to this person. With `None`, whether it shows it to any chair.
    pub(super) fn is_business(&self, person: Option<&str>, task: &Task) -> bool {
        self.accounts.business.has(person, task.case_id, task.sitting_id)
            && !self.lacks_closed_case(task)
    }

    /// Whether a task is to approve minutes with a closed case that the role `panel_chair` no longer shows.
    pub(super) fn lacks_closed_case(&self, task: &Task) -> bool {
        let sitting =
            task.sitting_id.filter(|_| MinutesStep::of(task) == Some(MinutesStep::Approve));
        sitting.is_some_and(|id| self.accounts.business.incomplete.contains(&id))
    }

    /// Whether a person has signed in, or their record gives them a role with which they can.
    pub(super) fn is_user(&self, person: &str) -> bool {
        let roles = self.file.person(person).into_iter().flat_map(|it| &it.roles);
        let mut roles = roles.filter_map(|it| Role::parse(it.as_str()));
        !self.accounts.missing.contains(person)
            || roles.any(|it| !reach(it, Right::PanelRead).is_none())
    }

    /// Whether a task is sealed for a person: it dates from before the child's adoption, and they may not read those records.
    pub(crate) fn is_sealed_for(&self, person: &str, task: &Task) -> bool {
        let guard = task.case_id.and_then(|id| self.file.guards.get(&id));
        let access = guard.map(|it| it.access(person, AcceptedAccess::LASTING));
        matches!(access, Some(Access::Without(it)) if it.covers(task.id.untyped()))
    }

    /// Whether a role covers the whole council, or a case as the business of a chair.
    pub(super) fn covers(&self, role: Role, person: &str, case: Option<&Case>) -> bool {
        let is_business = || self.accounts.business.has(Some(person), case.map(|it| it.id), None);
        reach(role, Right::PanelRead).council && (role != Role::PanelChair || is_business())
    }

    fn is_admitted(&self, person: &str, case: Option<&Case>) -> bool {
        let guard = case.and_then(|it| self.file.guards.get(&it.id));
        guard.is_none_or(|it| it.admits(person, AcceptedAccess::LASTING))
    }
}
