//! Recording the decisions of a panel: checked against the council's policy, and stored in one transaction with their
//! tasks.

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_cases::store::case_get;
use permanence_core::code::camel;
use permanence_core::contract::code::task::OBTAIN_DECISION;
use permanence_core::contract::code::{MINUTES, is_about_carers};
use permanence_core::contract::fact;
use permanence_core::life_cycle::BookingMove;
use permanence_core::{Code, Effect, Finding};
use permanence_service::rights::Right;
use permanence_service::{
    Admits, Caller, CouncilContext, Creation, Fault, Idempotent, ServiceError, Unit,
};
use permanence_store::ids::{BookingId, DecisionId, SittingId};
use permanence_store::{Conn, StoreError};
use serde_json::{Map, Value, json};

use super::awaited::{as_recommended, make_room_in_txn};
use super::decision_maker::{decided_in_txn, is_minuted_in_txn};
use super::judgement::{PlannedDecision, judge_item};
use super::record::{
    Decision, DecisionCursor, DecisionFilter, DecisionKind, DecisionPage, MemberView,
};
use super::store::{decision_create_in_txn, decision_get};
use super::store_list::decision_list;
use crate::attendance::store::attendance_list_of_sitting;
use crate::bookings::additions::unchanged_in_txn;
use crate::bookings::item::Item;
use crate::bookings::record::{Booking, BookingStatus};
use crate::bookings::service::load;
use crate::bookings::store::booking_get;
use crate::due_work::{DueWorkFor, Extent, catch_up};
use crate::sittings::record::SittingStatus;
use crate::sittings::store::sitting_get;
use crate::tasks::engine::add_in_txn;
use crate::tasks::record::Task;
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::task_list_of_decision;
use crate::trackers::joining::DecisionTrackers;

pub use crate::tasks::creation::NewAction;

#[derive(Debug, Clone, PartialEq)]
pub struct NewDecision {
    pub outcome: Code,
    pub rationale: String,
    pub conditions: Vec<String>,
    pub timescale: Option<String>,
    /// Whether the members agreed.
    pub consensus: Option<bool>,
    pub member_views: Vec<MemberView>,
    /// Decision of the chair, if the members did not agree.
    pub chair_decision: Option<Code>,
    /// Role that decided. Default: as in the policy.
    pub decided_by: Option<Code>,
    /// Date of the decision. Default: the date of the sitting; today if another post decides on the panel's recommendation.
    pub decided_on: Option<NaiveDate>,
    /// Actions set by the panel.
    pub actions: Vec<NewAction>,
    /// Further facts, by their API names.
    pub facts: Map<String, Value>,
    /// Name of the person who decided, if the caller records the decision for them.
    pub on_behalf_of: Option<String>,
    /// Date on which the decision is reviewed.
    pub review_on: Option<NaiveDate>,
    /// Whether the decision also applies to the siblings who are heard as one item with the child.
    pub for_siblings: bool,
    /// The names or references of the carers; `None` for the default.
    pub carers: Option<Vec<String>>,
}

/// A decision with its tasks.
#[derive(Debug, Clone, PartialEq)]
pub struct DecisionWithTasks {
    pub decision: Decision,
    pub tasks: Vec<Task>,
    pub case: Case,
    /// The status of a recommendation's booking.
    pub(crate) booking_status: Option<BookingStatus>,
}

impl NewDecision {
    /// Rebuilds the request for a stored decision, without its actions.
    pub(crate) fn of(decision: &Decision) -> Self {
        let was_sent = |name: &str| Code::new(decision.facts.get(camel(name))?.as_str()?).ok();
        Self {
            outcome: decision.outcome.clone(),
            rationale: decision.rationale.clone(),
            conditions: decision.conditions.clone(),
            timescale: decision.timescale.clone(),
            consensus: decision.consensus,
            member_views: decision.dissent.clone(),
            chair_decision: was_sent(fact::CHAIR_DECISION),
            decided_by: was_sent(fact::DECIDED_BY),
            decided_on: Some(decision.decided_on),
            actions: Vec::new(),
            facts: decision.details.facts.clone().unwrap_or_default(),
            on_behalf_of: decision.details.on_behalf_of.clone(),
            review_on: decision.details.review_on,
            for_siblings: false,
            carers: None,
        }
    }

    /// A copy of this request for a sibling.
    /// The sibling keeps the carers of their own booking, unless both children have the same carers.
    pub(super) fn for_sibling(&self, sibling: &Booking, with_same_carers: &[Booking]) -> Self {
        let has_same = with_same_carers.iter().any(|it| it.id == sibling.id);
        Self { carers: self.carers.clone().filter(|_| has_same), ..self.clone() }
    }
}

impl DecisionWithTasks {
    /// Whether the policy treats this decision as only a recommendation.
    pub(crate) fn only_recommends(&self) -> bool {
        self.tasks.iter().any(|it| it.code == *OBTAIN_DECISION)
    }

    /// Puts the child on the trackers that follow decisions, unless this is history or a recommendation.
    pub(super) async fn tracked_in_txn(
        self,
        unit: &mut Unit<'_>,
        following: &DecisionTrackers,
    ) -> Result<Self, ServiceError> {
        let recommends = self.decision.kind == DecisionKind::Recommendation;
        if !(recommends || self.only_recommends() || self.decision.details.history) {
            following.join_in_txn(unit, &self.decision).await?;
        }
        Ok(self)
    }
}

/// Records the decision on an item.
///
/// If the policy has a quorum and the panel is not quorate, only a deferral is accepted. Without a quorum rule,
/// decisions are recorded and missing members are flagged.
///
/// # Errors
/// [`ServiceError::Refused`] with the clauses; [`ServiceError::NotFound`]; [`ServiceError::Stale`];
/// [`ServiceError::Conflict`] if the item is not on the agenda or is already decided; [`ServiceError::Invalid`], also if the
/// sitting has not taken place or the date is before it.
pub async fn record_decision(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    new: NewDecision,
    once: Idempotent<DecisionWithTasks>,
) -> Result<Creation<DecisionWithTasks>, ServiceError> {
    // Errors are returned only after the idempotency check: a repeated request must get its first response, although
    // the item is already decided.
    let planned = plan(context, id, &admits, &new).await;
    let (work, following) = (context.work(), DecisionTrackers::of(context)?);
    work.create(once, async move |unit| {
        let (mut own, siblings) = planned?;
        make_room_in_txn(unit, &mut own).await?;
        let decided = write_in_txn(unit, own).await?;
        for sibling in siblings {
            write_in_txn(unit, sibling).await?.tracked_in_txn(unit, &following).await?;
        }
        decided.tracked_in_txn(unit, &following).await
    })
    .await
}

/// Stores a decision and its tasks if the item has not changed since it was assessed.
pub(crate) async fn write_in_txn(
    unit: &mut Unit<'_>,
    PlannedDecision { item, decision, mut drafts, state }: PlannedDecision,
) -> Result<DecisionWithTasks, ServiceError> {
    let mut booking = unchanged_in_txn(unit, &item.booking).await?;
    let attendance = attendance_list_of_sitting(unit.tx, unit.council, item.sitting.id).await?;
    // The policy assessed the decision with this attendance.
    if item.attendance.iter().map(|it| it.id).ne(attendance.iter().map(|it| it.id)) {
        let reason = "The attendance list was changed in the meantime. Send the decision again.";
        return Err(ServiceError::Conflict(reason.into()));
    }
    super::ratification::settle_in_txn(unit, &decision, state).await?;
    let decision = create_in_txn(unit, decision, None).await?;
    booking.status = booking.after(BookingMove::Decide)?;
    booking.status_reason = Some(decision.outcome.to_string());
    booking.details.carers.clone_from(&decision.details.carers);
    let booking = unit.update(booking, None).await?;
    decided_in_txn(unit, &booking, decision.decided_on).await?;
    if is_minuted_in_txn(unit, &booking).await? {
        drafts.retain(|it| it.code != *MINUTES);
    }
    held_in_txn(unit, item.sitting.id).await?;
    add_tasks_in_txn(unit, decision, item.child.case, drafts).await
}

/// Inserts a decision with the time of its audit event.
pub(super) async fn create_in_txn(
    unit: &mut Unit<'_>,
    mut decision: Decision,
    why: Option<String>,
) -> Result<Decision, ServiceError> {
    (decision.created_at, decision.updated_at) = (unit.now, unit.now);
    let already = match decision.kind {
        DecisionKind::Recommendation => "The booking already has a recommendation.",
        _ => "The booking is already decided.",
    };
    match decision_create_in_txn(unit.tx, unit.council, &decision).await {
        Err(StoreError::Duplicate(_)) => return Err(ServiceError::Conflict(already.into())),
        stored => stored?,
    }
    unit.audit(&decision, why)?;
    Ok(decision)
}

/// Marks a sitting as held, because the panel decided or recommended something.
pub(super) async fn held_in_txn(unit: &mut Unit<'_>, id: SittingId) -> Result<(), ServiceError> {
    let found = sitting_get(unit.tx, unit.council, id).await?;
    let mut sitting = found.ok_or(ServiceError::NotFound)?;
    if sitting.status == SittingStatus::Scheduled {
        sitting.status = SittingStatus::Held;
        unit.update(sitting, None).await?;
    }
    Ok(())
}

/// Returns what is to be stored for the item, and for its siblings if the decision applies to them.
async fn plan(
    context: &CouncilContext,
    id: BookingId,
    admits: &Admits,
    new: &NewDecision,
) -> Result<(PlannedDecision, Vec<PlannedDecision>), ServiceError> {
    let item = load(context, id).await?;
    if !admits(item.booking.version) {
        return Err(ServiceError::Stale);
    }
    decided_by_whom(context, new)?;
    let (siblings, same) = siblings_of(context, &item, new).await?;
    let mut own = judge_item(context, as_recommended(item)?, new).await?;
    let mut planned = Vec::new();
    for sibling in siblings {
        let (id, new) = (sibling.booking.id, new.for_sibling(&sibling.booking, &same));
        let judged = judge_item(context, sibling, &new).await;
        planned.push(judged.map_err(|error| about_sibling(error, id))?);
    }
    warn_of_other_carers(context, &mut own, &planned).await?;
    Ok((own, planned))
}

/// The siblings to whom a decision applies too, and the bookings of those who have the same carers.
pub(super) async fn siblings_of(
    context: &CouncilContext,
    item: &Item,
    new: &NewDecision,
) -> Result<(Vec<Item>, Vec<Booking>), ServiceError> {
    if !new.for_siblings {
        return Ok(Default::default());
    }
    Ok((item.listed_siblings(context).await?, item.with_same_carers(context).await?))
}

/// Adds a finding if one decision with a letter or a task about the carers is recorded for children who may live apart.
async fn warn_of_other_carers(
    context: &CouncilContext,
    PlannedDecision { item, decision, drafts, .. }: &mut PlannedDecision,
    siblings: &[PlannedDecision],
) -> Result<(), ServiceError> {
    let vocabulary = context.policy(decision.decided_on)?.dictionary().vocabulary();
    if siblings.is_empty() || !drafts.iter().any(|it| is_about_carers(vocabulary, it.code.as_str()))
    {
        return Ok(());
    }
    let same = item.with_same_carers(context).await?;
    if siblings.iter().any(|other| same.iter().all(|it| it.id != other.item.booking.id))
        && let (Value::Array(findings), Ok(code)) =
            (&mut decision.findings, Code::new("decided_for_other_carers"))
    {
        let message = "The same reasons and facts were recorded for a sibling who may have other carers. Check each child's decision before you send its letter.";
        findings.push(json!(Finding::new(code, Effect::Flag, message)));
    }
    Ok(())
}

/// Rejects a decision that the caller cannot make, unless it names the person who made it.
pub(super) fn decided_by_whom(
    context: &CouncilContext,
    new: &NewDecision,
) -> Result<(), ServiceError> {
    let given = new.on_behalf_of.as_deref().is_some_and(|name| !name.trim().is_empty());
    if given || context.caller.rights.has(Right::PanelDecide) {
        return Ok(());
    }
    let message = "You record this decision for someone else, so their name is required.";
    Err(ServiceError::invalid("/onBehalfOf", "required", message))
}

/// Adds the id of a sibling's booking to an error, so that the user knows which child it is about.
pub(super) fn about_sibling(error: ServiceError, id: BookingId) -> ServiceError {
    let named = |faults: Vec<Fault>| {
        let named = |fault: Fault| Fault {
            pointer: "/forSiblings".into(),
            message: format!("Booking {id}: {}", fault.message),
            ..fault
        };
        faults.into_iter().map(named).collect()
    };
    match error {
        ServiceError::Invalid(faults) => ServiceError::Invalid(named(faults)),
        ServiceError::Refused(faults) => ServiceError::Refused(named(faults)),
        ServiceError::Conflict(reason) => {
            ServiceError::conflict_at("/forSiblings", "conflict", format!("Booking {id}: {reason}"))
        }
        other => other,
    }
}

pub(super) async fn add_tasks_in_txn(
    unit: &mut Unit<'_>,
    decision: Decision,
    case: Case,
    drafts: Vec<Draft>,
) -> Result<DecisionWithTasks, ServiceError> {
    let tasks = add_in_txn(unit, Origin::from(&decision), drafts).await?;
    // No booking status is needed here: a recommendation that is being recorded has no decision on it yet.
    Ok(DecisionWithTasks { decision, tasks, case, booking_status: None })
}

pub async fn get(
    context: &CouncilContext,
    id: DecisionId,
) -> Result<DecisionWithTasks, ServiceError> {
    let (council, scope) = (&context.caller.council, &context.caller.scope);
    let read = async |conn: &mut Conn| {
        let decision = decision_get(conn, council, id).await?.ok_or(ServiceError::NotFound)?;
        let case = case_get(conn, council, scope, decision.case_id).await?;
        let case = case.ok_or(ServiceError::NotFound)?;
        let tasks = task_list_of_decision(conn, council, id).await?;
        let mut booking_status = None;
        if let (DecisionKind::Recommendation, Some(id)) = (decision.kind, decision.booking_id) {
            booking_status = booking_get(conn, council, id).await?.map(|it| it.status);
        }
        Ok::<_, ServiceError>(DecisionWithTasks { decision, tasks, case, booking_status })
    };
    context.services.store.read(read).await
}

/// As [`get`], after the due work on its tasks.
pub(super) async fn get_settled(
    context: &CouncilContext,
    id: DecisionId,
) -> Result<DecisionWithTasks, ServiceError> {
    let case_id = get(context, id).await?.case.id;
    catch_up(context, DueWorkFor::Case(case_id), Extent::Status).await?;
    get(context, id).await
}

/// The booking of a decision and the panel of its sitting, if it has them.
pub(super) async fn heard_at(
    context: &CouncilContext,
    decision: &Decision,
) -> Result<(Option<Booking>, Option<Code>), ServiceError> {
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| {
        let (mut booking, mut panel) = (None, None);
        if let Some(id) = decision.booking_id {
            booking = booking_get(conn, council, id).await?;
        }
        if let Some(id) = decision.sitting_id {
            panel = sitting_get(conn, council, id).await?.map(|sitting| sitting.panel);
        }
        Ok::<_, ServiceError>((booking, panel))
    };
    context.services.store.read(read).await
}

/// Lists decisions in date order. Also returns the cursor of the next page, if there is one.
pub async fn list(
    context: &CouncilContext,
    filter: DecisionFilter,
    descending: bool,
    after: Option<DecisionCursor>,
    limit: u16,
) -> Result<(Vec<Decision>, Option<DecisionCursor>), ServiceError> {
    let rows = async move |conn: &mut Conn, caller: &Caller, rows: i64| {
        let page = DecisionPage { descending, after: after.as_ref(), limit: rows };
        decision_list(conn, &caller.council, &caller.scope, &filter, page).await
    };
    let key = |decision: &Decision| (decision.decided_on, decision.id);
    context.work().page(limit, key, rows).await
}
