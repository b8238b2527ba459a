//! Decides who holds a post, such as team manager or chair, for a given case, sitting and day.
//!
//! A person can hold a post through their token, their record, an appointment to a panel, being named on the case, or cover for a colleague's leave.
//! Permissions, tasks, mail and documents all use this, so that they agree.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::posts::{chairs_of, held_by_others, roles_in_post};
use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::rulebook::Policy;
use permanence_service::Caller;
use permanence_service::access::chairs::{ChairPosts, THE_CHAIR, means_the_chair};
use permanence_service::access::claims::Claim;
use permanence_service::access::cover::{Allocation, Cover};
use permanence_service::access::readers::Guard;
use permanence_service::access::record::Loan;
use permanence_service::case_people::{self, staff_in_role};
use permanence_service::rights::Role;

use super::chair::Chair;
use crate::members::record::PanelMember;
use crate::panel_file::record::PanelFile;
use crate::people::record::Person;

/// A person who may hold a post, with all the records that could give them one.
#[derive(Debug, Clone, Default)]
pub(crate) struct Candidate {
    pub(crate) reference: String,
    pub(crate) record: Option<Person>,
    pub(crate) terms: Vec<PanelMember>,
    /// The roles and the teams of their token. The server knows these only for the caller.
    pub(crate) roles: BTreeSet<String>,
    pub(crate) teams: Vec<String>,
}

/// The day, case and chair for which a post is looked up.
#[derive(Debug, Clone, Copy)]
pub(crate) struct PostContext<'a> {
    pub(crate) policy: &'a Policy,
    pub(crate) on: NaiveDate,
    pub(crate) case: Option<&'a Case>,
    /// The claims on that case, if they were loaded: who has access to it through a post or a seat.
    /// A person whose claim has ended does not count as named.
    pub(crate) claims: &'a [Claim],
    pub(crate) covers: &'a [Cover],
    /// The access records of that case.
    /// If they are given, cover extends to a restricted case that was lent to the colleague for writing.
    pub(crate) loans: Option<&'a Guard>,
    pub(crate) chair: &'a Chair,
}

/// The people who hold one post.
pub(crate) struct Holders<'a> {
    /// The people whom the attendance list has in the chair, or whom the case names in the post, with their cover.
    /// They get the post's work first.
    pub(crate) named: Vec<String>,
    /// The candidates who have the post in any way.
    pub(crate) found: Vec<Holder<'a>>,
}

#[derive(Clone, Copy)]
pub(crate) struct Holder<'a> {
    pub(crate) person: &'a Candidate,
    pub(crate) fit: Fit,
    /// The place of their role among those that can chair, from 0.
    rank: usize,
}

/// How well a person who has a post fits the case and the sitting, best first.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fit {
    Holds,
    /// The case has no social worker or no team, so any worker or manager may act for it.
    Vacant,
    /// Another person is the child's social worker, or is in the chair.
    Displaced,
    /// A manager whose team is not known.
    WithoutTeam,
}

/// A role that gives the post, with the people who have that role on the case.
struct QualifyingRole<'a> {
    role: &'a str,
    rank: usize,
    /// The people whom the case names in the role, and their cover.
    named: Vec<String>,
    /// Everyone who covers the role. This includes cover for a manager whom the case does not name, but who manages its team.
    covering: Vec<&'a str>,
    is_of_chair: bool,
}

pub(crate) fn holders<'a>(
    post: &str,
    at: PostContext<'_>,
    people: impl IntoIterator<Item = &'a Candidate>,
) -> Holders<'a> {
    let ways = ways(post, at);
    let holder = |person: &'a Candidate| {
        let fits = ways.iter().filter_map(|way| Some((fit(person, way, at)?, way.rank)));
        fits.min().map(|(fit, rank)| Holder { person, fit, rank })
    };
    let named = match means_the_chair(post) && !at.chair.named.is_empty() {
        true => at.chair.named.clone(),
        false => ways.iter().flat_map(|way| way.named.clone()).collect(),
    };
    Holders { named, found: people.into_iter().filter_map(holder).collect() }
}

fn ways<'a>(post: &'a str, at: PostContext<'a>) -> Vec<QualifyingRole<'a>> {
    let chairing = at.chair.post.as_ref().map(Code::as_str);
    let is_chair = means_the_chair(post);
    let mut posts: Vec<&str> = match chairing {
        _ if !is_chair => vec![post],
        Some(own) => vec![own],
        None => chairs_of(at.policy, at.chair.panel.as_ref()).map(Code::as_str).collect(),
    };
    // Any chair can replace the post that is to chair.
    if is_chair || chairing == Some(post) {
        posts.extend(THE_CHAIR);
    }
    let mut ways = Vec::new();
    for (rank, post) in posts.into_iter().enumerate() {
        let is_of_chair = is_chair || rank > 0;
        let way = |role| QualifyingRole { rank, is_of_chair, ..QualifyingRole::of(role, at) };
        ways.extend(roles_in_post(at.policy, post).map(way));
    }
    ways
}

impl<'a> QualifyingRole<'a> {
    fn of(role: &'a str, at: PostContext<'a>) -> Self {
        let mut way =
            Self { role, rank: 0, named: Vec::new(), covering: Vec::new(), is_of_chair: false };
        let Some(case) = at.case else { return way };
        let mut holding = staff_in_role(case, role, at.on);
        way.named.extend(holding.iter().filter(|it| !has_ended(it, at)).cloned());
        // The cover of a social worker who has left lasts until the case is reallocated.
        holding.retain(|it| role == SOCIAL_WORKER || way.named.contains(it));
        let gives = |cover: &&Cover| {
            let is_lent = at.loans.is_some_and(|it| it.loan(&cover.period.by) == Some(Loan::Write));
            let case = Allocation { is_restricted: case.restricted && !is_lent, ..case.into() };
            cover.gives(role, &holding, case, at.on)
        };
        for cover in at.covers.iter().filter(gives) {
            way.covering.push(&cover.period.by);
            way.named.extend(holding.contains(&cover.absent).then(|| cover.period.by.clone()));
        }
        way
    }
}

/// Whether all posts that a case gives a person have ended.
fn has_ended(person: &str, at: PostContext<'_>) -> bool {
    let own = at.claims.iter().filter(|it| it.person == person && it.sitting_id.is_none());
    own.map(|it| it.holds_on(at.on)).max() == Some(false)
}

/// The colleague who covers a post of this person on the case, and so also has the tasks that are assigned to them.
pub(crate) fn cover_for<'a>(person: &str, at: PostContext<'a>) -> Option<&'a str> {
    let cover = at.covers.iter().find(|it| it.absent == person && it.period.includes(at.on))?;
    let people = case_people::of(at.case?);
    let own = people.iter().filter(|it| it.person.as_deref() == Some(person));
    let mut roles = own.map(|it| it.role.as_str()).chain([TEAM_MANAGER]);
    let at = PostContext { covers: std::slice::from_ref(cover), ..at };
    roles
        .any(|role| !QualifyingRole::of(role, at).covering.is_empty())
        .then_some(cover.period.by.as_str())
}

fn fit(person: &Candidate, way: &QualifyingRole<'_>, at: PostContext<'_>) -> Option<Fit> {
    let (me, role) = (&person.reference, Role::parse(way.role));
    let is_worker = role == Some(Role::SocialWorker)
        && at.case.is_some_and(|it| it.social_worker.as_ref() == Some(me));
    let is_named = is_worker
        || ((way.named.contains(me) || way.covering.contains(&me.as_str())) && !person.is_system());
    let fit = match (role, at.case) {
        _ if is_named => Fit::Holds,
        _ if !person.roles_on(at.on, at.chair.panel.as_ref()).any(|it| it == way.role) => {
            return None;
        }
        (Some(Role::SocialWorker), Some(case)) if case.social_worker.is_some() => Fit::Displaced,
        (Some(Role::SocialWorker), Some(_)) => Fit::Vacant,
        (Some(Role::TeamManager), Some(case)) => match &case.team {
            None => Fit::Vacant,
            Some(team) if person.teams_on(at.on).any(|it| it == team) => Fit::Holds,
            Some(_) if person.teams_on(at.on).next().is_none() => Fit::WithoutTeam,
            Some(_) => return None,
        },
        _ => Fit::Holds,
    };
    Some(if way.is_of_chair && at.chair.is_other_than(me) { fit.max(Fit::Displaced) } else { fit })
}

impl<'a> Holders<'a> {
    /// Whether one of the candidates may act for the post.
    pub(crate) fn may_act(&self) -> bool {
        self.found.iter().any(|it| it.fit <= Fit::Vacant)
    }

    /// The people who get the post's work if no named person can do it.
    /// The post that is planned to chair comes before other chairs.
    pub(crate) fn next(&self) -> impl Iterator<Item = &'a Candidate> + '_ {
        let known = || self.found.iter().filter(|it| matches!(it.fit, Fit::Holds | Fit::Displaced));
        let first = known().map(|it| it.rank).min();
        known().filter(move |it| Some(it.rank) == first).map(|it| it.person)
    }
}

impl Candidate {
    /// Builds a candidate from a person's record and appointments in `file`.
    pub(crate) fn in_file(file: &PanelFile, reference: &str) -> Self {
        let terms = file.terms.iter().filter(|it| it.person_ref.as_deref() == Some(reference));
        Self {
            reference: reference.to_owned(),
            record: file.person(reference).cloned(),
            terms: terms.cloned().collect(),
            ..Self::default()
        }
    }

    /// Builds the candidate for the caller, with the roles and teams of their token.
    pub(crate) fn calling(file: &PanelFile, caller: &Caller) -> Self {
        let roles = Role::ALL.iter().filter(|role| caller.rights.has_role(**role));
        Self { teams: caller.scope.teams.clone(), ..Self::in_file(file, &caller.actor.id) }
            .working_as(roles.copied())
    }

    /// The same person with these roles in their token.
    pub(crate) fn working_as(self, roles: impl IntoIterator<Item = Role>) -> Self {
        Self { roles: roles.into_iter().map(|it| it.as_str().to_owned()).collect(), ..self }
    }

    /// Every post that they hold for some child.
    pub(crate) fn posts(&self, at: PostContext<'_>) -> BTreeSet<String> {
        let own: BTreeSet<&str> = self.roles_on(at.on, at.chair.panel.as_ref()).collect();
        let holds = |post: &&str| roles_in_post(at.policy, post).any(|it| own.contains(it));
        held_by_others(at.policy).filter(holds).chain(own.clone()).map(str::to_owned).collect()
    }

    /// Whether the candidate is another computer system.
    /// Its record gives it no post, because it can write such records itself.
    fn is_system(&self) -> bool {
        self.roles.contains(Role::IntegrationClient.as_str())
    }

    fn at_work(&self, on: NaiveDate) -> Option<&Person> {
        self.record.as_ref().filter(|it| !it.has_left(on) && !self.is_system())
    }

    /// The candidate's roles on a day, from their token, record and appointments.
    /// An appointment as chair counts only for its own panel.
    pub(super) fn roles_on<'a>(
        &'a self,
        on: NaiveDate,
        panel: Option<&'a Code>,
    ) -> impl Iterator<Item = &'a str> {
        let counts = move |term: &&PanelMember| {
            let is_chair = ChairPosts::is_general(term.role.as_str());
            term.includes(on) && !(is_chair && panel.is_some_and(|it| *it != term.panel))
        };
        let appointed = self.terms.iter().filter(|_| !self.is_system()).filter(counts);
        let recorded = self.at_work(on).into_iter().flat_map(|it| &it.roles);
        let codes = recorded.chain(appointed.map(|it| &it.role)).map(Code::as_str);
        self.roles.iter().map(String::as_str).chain(codes)
    }

    fn teams_on(&self, on: NaiveDate) -> impl Iterator<Item = &String> {
        self.teams.iter().chain(self.at_work(on).and_then(|it| it.team.as_ref()))
    }
}
