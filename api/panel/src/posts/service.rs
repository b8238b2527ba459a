//! Whether a caller holds a post of the council's policy on a day.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::posts::{chairs_of, held_by_others, holders, records_for_others};
use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::panel::Recorder;
use permanence_core::rulebook::Policy;
use permanence_service::case_people::staff_in_role;
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, ServiceError};

use super::record::OnBehalf;
use crate::attendance::record::{Attendance, Capacity};
use crate::bookings::item::Item;
use crate::bookings::record::Booking;
use crate::members::record::PanelMember;
use crate::members::store::panel_member_list_of_person;
use crate::people::record::Person;
use crate::people::store::person_list_known;
use crate::sittings::record::{Sitting, chair_role};

pub(crate) use permanence_cases::posts::THE_CHAIR;

/// The posts of a caller on one day.
#[derive(Debug, Clone)]
pub struct Posts<'a> {
    policy: &'a Policy,
    /// The roles of the token and of the person's record, and the other appointments whose term includes the day.
    roles: BTreeSet<String>,
    /// The appointments as a chair, each with its panel. They give no post at the sittings of another panel.
    chairs: Vec<(Code, Code)>,
    teams: Vec<String>,
    /// The panel of the sitting in question.
    panel: Option<Code>,
    /// The post that chairs, if the question is about one sitting.
    chairing: Option<Code>,
    /// Whether the attendance list names another person in the chair.
    is_chair_taken: bool,
    recorder: Recorder,
    records_for_others: bool,
    is_system: bool,
    is_strict: bool,
    on: NaiveDate,
}

/// The caller's own record and their terms on panels, from which their posts on any day follow.
#[derive(Debug, Clone)]
pub struct Appointments {
    person: Option<Person>,
    terms: Vec<PanelMember>,
}

impl Appointments {
    pub async fn load(context: &CouncilContext) -> Result<Self, ServiceError> {
        let me = &context.caller.actor.id;
        let read = context.read(async |conn, council| {
            let person =
                person_list_known(conn, council, &[], std::slice::from_ref(me)).await?.pop();
            Ok(Self { person, terms: panel_member_list_of_person(conn, council, me).await? })
        });
        read.await
    }
}

impl<'a> Posts<'a> {
    pub async fn of(context: &'a CouncilContext, on: NaiveDate) -> Result<Self, ServiceError> {
        Self::new(context, &Appointments::load(context).await?, on)
    }

    /// Whether a request of this caller can be refused for a post that they do not hold.
    #[must_use]
    pub fn are_required(context: &CouncilContext) -> bool {
        context.services.is_strict() && !records_for_others(context.caller.rights)
    }

    pub fn new(
        context: &'a CouncilContext,
        Appointments { person, terms }: &Appointments,
        on: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let caller = &context.caller;
        let me = &caller.actor.id;
        let of_token = Role::ALL.iter().filter(|role| caller.rights.has_role(**role));
        let mut roles: BTreeSet<String> = of_token.map(|role| role.as_str().to_owned()).collect();
        let mut teams = caller.scope.teams.clone();
        let mut chairs = Vec::new();
        // A system writes the records of people, so it could give itself any post.
        let is_system = caller.rights.has_role(Role::IntegrationClient);
        if !is_system {
            if let Some(person) = person.as_ref().filter(|person| !person.has_left(on)) {
                roles.extend(person.roles.iter().map(Code::to_string));
                teams.extend(person.team.clone());
            }
            for term in terms.iter().filter(|term| term.includes(on)) {
                if term.role.as_str().split('_').any(|word| word == "chair") {
                    chairs.push((term.role.clone(), term.panel.clone()));
                } else {
                    roles.insert(term.role.to_string());
                }
            }
        }
        let name = person
            .as_ref()
            .map(|person| person.name.clone())
            .or_else(|| Some(terms.last()?.name.clone()));
        Ok(Self {
            policy: context.policy(on)?,
            roles,
            chairs,
            teams,
            panel: None,
            chairing: None,
            is_chair_taken: false,
            is_system,
            is_strict: context.services.is_strict(),
            on,
            recorder: Recorder { id: me.clone(), role: caller.actor.role.clone(), name },
            records_for_others: records_for_others(context.caller.rights),
        })
    }

    /// The posts at a sitting that this post chairs.
    #[must_use]
    pub fn chaired_by(self, chairing: Option<Code>) -> Self {
        Self { chairing, ..self }
    }

    /// The posts at the sittings of one panel.
    pub(crate) fn on_panel(self, panel: &Code) -> Self {
        Self { panel: Some(panel.clone()), ..self }
    }

    /// The posts for an item, with its chair as the attendance list has it.
    pub(crate) fn hearing(self, item: &Item) -> Self {
        self.hearing_booking(&item.sitting, &item.booking, &item.attended().collect::<Vec<_>>())
    }

    /// The same from the parts of an item.
    pub(crate) fn hearing_booking(
        self,
        sitting: &Sitting,
        booking: &Booking,
        there: &[&Attendance],
    ) -> Self {
        let session = booking.session.as_ref();
        let is_chair_taken = self.names_another(sitting, session, there);
        Self {
            panel: Some(sitting.panel.clone()),
            chairing: chair_role(sitting, session),
            is_chair_taken,
            ..self
        }
    }

    /// In strict mode, refuses a caller who may not act for a post.
    pub(crate) fn require(
        &self,
        context: &CouncilContext,
        post: &str,
        case: Option<&Case>,
    ) -> Result<(), ServiceError> {
        let note = Code::new(post).ok().and_then(|post| self.on_behalf(&post, case));
        OnBehalf::check(context, note.as_slice(), "")
    }

    /// The posts for a sitting as a whole, for which the chair of any session speaks.
    pub(crate) fn sitting(self, sitting: &Sitting, attendance: &[Attendance]) -> Self {
        let there: Vec<&Attendance> = attendance.iter().filter(|it| !it.is_absent()).collect();
        let is_taken = |session: Option<&Code>| self.names_another(sitting, session, &there);
        let is_chair_taken = match sitting.sessions.is_empty() {
            true => is_taken(None),
            false => sitting.sessions.iter().all(|it| is_taken(Some(&it.session))),
        };
        let chairing = sitting.chaired_by(None).filter(|_| sitting.sessions.len() <= 1);
        Self { panel: Some(sitting.panel.clone()), chairing, is_chair_taken, ..self }
    }

    /// Whether another person is in the chair. An entry that names nobody could be the caller.
    fn names_another(
        &self,
        sitting: &Sitting,
        session: Option<&Code>,
        there: &[&Attendance],
    ) -> bool {
        let sits_as = |entry: &Attendance, post: &str| {
            matches!(entry.capacity, Capacity::Member | Capacity::Substitute)
                && (entry.role.as_str() == post
                    || entry.substitute_for.as_ref().is_some_and(|it| it.as_str() == post))
        };
        // Unless the list says which post chaired, it is the first of the panel's chairs who is there.
        let panel = self.policy.panel(Some(sitting.panel.as_str()));
        let panel = panel.filter(|_| sitting.chaired_by(session).is_none());
        let mut posts: Vec<Code> = chair_role(sitting, session).into_iter().collect();
        posts.extend(panel.into_iter().flat_map(|panel| panel.chair.iter().cloned()));
        let post = posts.iter().find(|post| there.iter().any(|it| sits_as(it, post.as_str())));
        let mut chairs: Vec<&Attendance> = there.to_vec();
        chairs.retain(|it| {
            sits_as(it, PANEL_CHAIR) || post.is_some_and(|post| sits_as(it, post.as_str()))
        });
        !chairs.is_empty()
            && chairs
                .iter()
                .all(|it| it.person_ref.as_ref().is_some_and(|id| *id != self.recorder.id))
    }

    /// Whether the caller holds a post: for this child, if the case names them in it, or the post is its worker's or manager's.
    #[must_use]
    pub fn holds(&self, post: &str, case: Option<&Case>) -> bool {
        if self.is_chair_taken {
            return !THE_CHAIR.contains(&post) && self.holds_itself(post, case);
        }
        let is_a_chair = || THE_CHAIR.iter().any(|name| self.holds_itself(name, case));
        if !THE_CHAIR.contains(&post) {
            let chairs = self.chairing.as_ref().is_some_and(|chair| chair.as_str() == post);
            return self.holds_itself(post, case) || (chairs && is_a_chair());
        }
        let chairs = |chair: &Code| self.holds_itself(chair.as_str(), case);
        is_a_chair()
            || match &self.chairing {
                Some(chair) => chairs(chair),
                None => chairs_of(self.policy, self.panel.as_ref()).any(chairs),
            }
    }

    /// The note for a record that names a post; `None` if the caller holds it.
    #[must_use]
    pub fn on_behalf(&self, post: &Code, case: Option<&Case>) -> Option<OnBehalf> {
        (!self.holds(post.as_str(), case)).then(|| self.note(post, self.records_for_others))
    }

    /// The note for a record whose request names the person who acted, as `panel.record` allows. In strict mode a
    /// name does not replace the post.
    #[must_use]
    pub fn declared(&self, post: &Code) -> OnBehalf {
        self.note(
            post,
            !self.is_strict || self.records_for_others || self.holds(post.as_str(), None),
        )
    }

    /// Every post that the caller holds for some child.
    #[must_use]
    pub fn all(&self) -> BTreeSet<&str> {
        let held = held_by_others(self.policy).filter(|post| self.holds_itself(post, None));
        self.roles.iter().map(String::as_str).chain(self.chairs_here()).chain(held).collect()
    }

    fn chairs_here(&self) -> impl Iterator<Item = &str> {
        let all = self.chairs.iter();
        let here = all.filter(|(_, panel)| self.panel.as_ref().is_none_or(|own| own == panel));
        here.map(|(role, _)| role.as_str())
    }

    fn note(&self, post: &Code, permitted: bool) -> OnBehalf {
        OnBehalf {
            post: post.clone(),
            recorded_by: self.recorder.clone(),
            permitted,
            names_worker: false,
        }
    }

    fn holds_itself(&self, post: &str, case: Option<&Case>) -> bool {
        holders(self.policy, post).any(|role| self.has(role, case))
    }

    fn has(&self, role: &str, case: Option<&Case>) -> bool {
        let worker = case.and_then(|case| case.social_worker.as_ref());
        let team = case.and_then(|case| case.team.as_ref());
        let named = case.map(|case| staff_in_role(case, role, self.on)).unwrap_or_default();
        match (Role::parse(role), worker, team) {
            _ if named.contains(&self.recorder.id) && !self.is_system => true,
            (Some(Role::SocialWorker), Some(worker), _) => *worker == self.recorder.id,
            (Some(Role::TeamManager), _, Some(team)) => {
                self.roles.contains(role) && self.teams.contains(team)
            }
            _ => self.roles.contains(role) || self.chairs_here().any(|own| own == role),
        }
    }
}

/// The role that decided: the one that was sent, or else the caller's only role that can decide.
pub(crate) fn sent_or_own(
    context: &CouncilContext,
    sent: Option<Code>,
) -> Result<Code, ServiceError> {
    let decides = |role: &&Role| {
        context.caller.rights.has_role(**role) && !reach(**role, Right::PanelDecide).is_none()
    };
    let own = || Code::new(Role::ALL.iter().filter(decides).exactly_one().ok()?.as_str()).ok();
    let message = "Your token has several roles that can decide, so the role is required.";
    sent.or_else(own).ok_or_else(|| ServiceError::invalid("/decidedBy", "missing_member", message))
}
