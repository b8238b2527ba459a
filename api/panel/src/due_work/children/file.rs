//! Loads what the follow-ups of some children depend on, with a few queries for all of them.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_cases::child::{Child, children_load};
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::retention::sealing::{Unsealed, unsealed};
use permanence_cases::store::case_list_by_ids;
use permanence_core::Code;
use permanence_core::contract::tasks::is_due_at_sitting;
use permanence_core::rulebook::Policy;
use permanence_service::access::readers::Guards;
use permanence_service::access::store_readers::guards;
use permanence_service::codes::postpones;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{BookingId, CaseId, DecisionId, PersonId, SittingId};
use permanence_store::of_cases::{by_case, distinct};

use super::occasions::rules_with_occasion;
use super::verdict::follows_timeline;
use crate::bookings::record::{Booking, BookingStatus};
use crate::bookings::store::booking_list_of_cases;
use crate::decisions::record::REVIEW;
use crate::due_work::postponed::{Diary, Request, is_postponed};
use crate::due_work::store::{
    Recommended, SittingDay, decision_days, recommendations, sitting_days,
};
use crate::follow_ups::record::{FollowUp, FollowUpState};
use crate::follow_ups::store::follow_up_list_of_cases;
use crate::people::record::Person;
use crate::people::store::person_list_known;

/// The records of one child.
pub(super) struct File {
    pub(super) case: Case,
    /// Oldest first.
    pub(super) bookings: Vec<Booking>,
    /// Oldest first.
    pub(super) follow_ups: Vec<FollowUp>,
    /// Loaded only if the case is restricted, or the rulebook can start or complete one of the child's tasks.
    pub(super) child: Option<Child>,
    pub(super) unsealed: Option<Unsealed>,
}

/// The records to which several files refer.
pub(super) struct Shared {
    pub(super) today: NaiveDate,
    pub(super) sittings: HashMap<SittingId, SittingDay>,
    /// Without withdrawn decisions.
    pub(super) decided_on: HashMap<DecisionId, NaiveDate>,
    /// Loaded only if a panel of the rulebook has a decision maker.
    pub(super) recommendations: HashMap<DecisionId, Recommended>,
    /// The assignees and the children's social workers.
    pub(super) people: Vec<Person>,
    /// Only for the children with work that waits for a sitting.
    pub(super) diary: Diary,
}

impl File {
    pub(super) fn is_open(&self) -> bool {
        self.case.status == CaseStatus::Open
    }

    pub(super) fn request<'a>(
        &'a self,
        booking: &'a Booking,
        tasks: &'a [FollowUp],
        shared: &'a Shared,
        policy: &'a Policy,
    ) -> Request<'a> {
        Request {
            booking,
            bookings: &self.bookings,
            tasks,
            child: self.child.as_ref(),
            diary: &shared.diary,
            policy,
        }
    }

    fn waits_for_sitting(&self, policy: &Policy) -> bool {
        self.bookings
            .iter()
            .any(|it| it.status == BookingStatus::Deferred || is_postponed(policy, it))
            || self.follow_ups.iter().any(|it| {
                it.status == FollowUpState::Open
                    && (it.code == *REVIEW || is_due_at_sitting(policy, &it.code, &it.clauses))
            })
    }

    pub(super) fn booking(&self, id: Option<BookingId>) -> Option<&Booking> {
        self.bookings.iter().find(|booking| Some(booking.id) == id)
    }
}

impl Shared {
    /// The record of a child's social worker, if the council keeps one.
    pub(super) fn worker(&self, case: &Case) -> Option<&Person> {
        case.social_worker.as_ref()?;
        self.people.iter().find(|person| person.reference == case.social_worker)
    }
}

/// Loads the files of those cases that can have a task.
pub(super) async fn load(
    context: &CouncilContext,
    ids: Vec<CaseId>,
) -> Result<(Vec<File>, Shared, Guards), ServiceError> {
    let today = context.services.today();
    let policy = context.policy(today)?;
    let has_occasions = rules_with_occasion(policy).next().is_some();
    let recommends = policy.rulebook.panels.iter().any(|panel| panel.recommends.is_some());
    let completed: Vec<Code> =
        policy.rulebook.recorded.iter().flat_map(|entry| entry.completes.clone()).collect();
    let outcomes =
        policy.dictionary().vocabulary().lists().iter().filter(|(name, _)| **name == *"outcomes");
    let postponing =
        outcomes.flat_map(|(_, list)| list.codes.keys()).filter(|it| postpones(policy, it));
    let postponing: Vec<String> = postponing.map(Code::to_string).collect();
    let settings = context.services.retention(&context.caller.council);
    let (work, now) = (context.work(), context.services.now());
    let (files, mut shared, guards) = work
        .list(async move |conn, caller| {
            let council = &caller.council;
            let bookings = booking_list_of_cases(conn, council, &ids).await?;
            let follow_ups = follow_up_list_of_cases(conn, council, &ids).await?;
            let sittings = bookings.iter().map(|booking| booking.sitting_id);
            let sittings =
                distinct(sittings.chain(follow_ups.iter().filter_map(|one| one.sitting_id)));
            let assignees: Vec<PersonId> =
                distinct(follow_ups.iter().filter_map(|it| it.assignee_id));
            let mut bookings = by_case(bookings.into_iter().map(|it| (it.case_id, it)));
            let mut follow_ups =
                by_case(follow_ups.into_iter().filter_map(|it| Some((it.case_id?, it))));
            let mut cases = case_list_by_ids(conn, council, &ids).await?;
            let unsealed = unsealed(conn, council, &cases, settings, today).await?;
            let guards = guards(conn, council, &ids, now).await?;
            let has_work = |id: &CaseId| {
                bookings.contains_key(id)
                    || follow_ups.contains_key(id)
                    || unsealed.contains_key(id)
            };
            cases.retain(|case| {
                has_occasions || has_work(&case.id) || guards.contains_key(&case.id)
            });
            let ids: Vec<CaseId> = cases.iter().map(|case| case.id).collect();
            let workers = distinct(cases.iter().filter_map(|case| case.social_worker.clone()));
            let shared = Shared {
                today,
                sittings: sitting_days(conn, council, &sittings).await?,
                decided_on: decision_days(conn, council, &ids).await?,
                recommendations: match recommends {
                    true => recommendations(conn, council, &ids).await?,
                    false => HashMap::new(),
                },
                diary: Diary::default(),
                people: person_list_known(conn, council, &assignees, &workers).await?,
            };
            let follows_records = |one: &FollowUp| {
                follows_timeline(one)
                    || (completed.contains(&one.code)
                        && (one.status == FollowUpState::Open || one.is_completed_by_record()))
            };
            let is_needed = |case: &&Case| {
                case.restricted
                    || (has_occasions && case.status == CaseStatus::Open)
                    || follow_ups.get(&case.id).is_some_and(|all| all.iter().any(follows_records))
                    || (case.status == CaseStatus::Open
                        && bookings.get(&case.id).is_some_and(|all| {
                            all.iter().any(|it| {
                                it.status == BookingStatus::Deferred
                                    || it
                                        .status_reason
                                        .as_ref()
                                        .is_some_and(|it| postponing.contains(it))
                            })
                        }))
            };
            let needed: Vec<Case> = cases.iter().filter(is_needed).cloned().collect();
            let children = match needed.is_empty() {
                true => Vec::new(),
                false => children_load(conn, council, needed).await?,
            };
            let mut children: HashMap<CaseId, Child> =
                children.into_iter().map(|child| (child.case.id, child)).collect();
            let file = |case: Case| File {
                bookings: bookings.remove(&case.id).unwrap_or_default(),
                follow_ups: follow_ups.remove(&case.id).unwrap_or_default(),
                child: children.remove(&case.id),
                unsealed: unsealed.get(&case.id).copied(),
                case,
            };
            Ok::<_, StoreError>((
                cases.into_iter().map(file).collect::<Vec<File>>(),
                shared,
                guards,
            ))
        })
        .await?;
    let waiting = files.iter().filter(|it| it.waits_for_sitting(policy));
    shared.diary = Diary::load(context, waiting.flat_map(|it| &it.bookings)).await?;
    Ok((files, shared, guards))
}
