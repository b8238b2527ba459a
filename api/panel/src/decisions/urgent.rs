//! Urgent decisions outside panel. The council's policy determines which requests qualify, who may decide and for which
//! reasons. If it names no post, the head of service decides, and that counts once the panel has agreed.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::closure::refuse_after_closure;
use permanence_cases::facts::child::{Child, child_load};
use permanence_cases::posts::NO_POST;
use permanence_cases::posts::roles_in_post;
use permanence_cases::record::Case;
use permanence_core::contract::code::MINUTES;
use permanence_core::contract::fact;
use permanence_core::panel::Carer;
use permanence_core::rulebook::Panel;
use permanence_core::{Capability, Code, Effect, Facts, Finding};
use permanence_service::access::chairs::means_the_chair;
use permanence_service::codes::known_code;
use permanence_service::fact_sheet::{FactSheet, read_sent};
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, Creation, Fault, Idempotent, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::CaseId;
use serde_json::Map;

use super::judgement::{MEMBERS, add_decision, ask, not_ahead};
use super::outcomes::refuse_unknown;
use super::preparation::decision;
use super::ratification::{asked_for, at_next_sitting};
use super::record::{Decision, DecisionKind};
use super::recorder::{note_posts, recorder};
use super::service::{
    DecisionWithTasks, NewDecision, add_tasks_in_txn, create_in_txn, decided_by_whom,
};
use crate::before_birth::{self, refuse_before_pregnancy};
use crate::bookings::carers::RequestSubject;
use crate::bookings::record::about_in;
use crate::posts::record::NOT_HELD;
use crate::posts::service::Posts;
use crate::refusal::{Member, NOT_PANEL_BUSINESS, naming_other_panels, refuse};
use crate::tasks::creation::arising;
use crate::tasks::service::Draft;
use crate::trackers::joining::DecisionTrackers;
use crate::unusual::{IfUnusual, Unusual};

#[derive(Debug, Clone, PartialEq)]
pub struct NewUrgentDecision {
    pub case_id: CaseId,
    pub request_type: Code,
    /// The panel that would normally decide. Default: the first that hears this type of request.
    pub panel: Option<Code>,
    /// Role that decided.
    pub decided_by: Code,
    /// Reason why the decision could not wait for the panel.
    pub reason: Option<String>,
    /// The decision; its `decided_by` is the role above.
    pub decision: NewDecision,
    pub if_unusual: IfUnusual,
}

/// Records a decision made outside panel.
///
/// # Errors
/// [`ServiceError::Refused`] with the clauses, or [`ServiceError::Invalid`].
pub async fn record(
    context: &CouncilContext,
    new: NewUrgentDecision,
    once: Idempotent<DecisionWithTasks>,
) -> Result<Creation<DecisionWithTasks>, ServiceError> {
    let why = new.reason.clone();
    let planned = plan(context, new).await;
    let (work, following) = (context.work(), DecisionTrackers::of(context)?);
    work.create(once, async move |unit| {
        let (decided, case, drafts) = planned?;
        let decided = create_in_txn(unit, decided, why).await?;
        let decided = add_tasks_in_txn(unit, decided, case, drafts).await?;
        decided.tracked_in_txn(unit, &following).await
    })
    .await
}

/// For a request that names no decider: if the policy refuses the caller's role but accepts exactly one of their posts, uses that post.
/// If it accepts several, a post that the caller holds directly comes before one that the rulebook derives from it.
pub(super) async fn in_own_post(
    context: &CouncilContext,
    new: NewUrgentDecision,
) -> Result<NewUrgentDecision, ServiceError> {
    let may_decide = async |new: &NewUrgentDecision| match plan(context, new.clone()).await {
        Err(ServiceError::Refused(faults) | ServiceError::Invalid(faults)) => {
            faults.iter().all(|it| it.pointer != "/decidedBy")
        }
        _ => true,
    };
    if may_decide(&new).await {
        return Ok(new);
    }
    let on = new.decision.decided_on.unwrap_or_else(|| context.services.today());
    let (posts, mut accepted) = (Posts::of(context, on).await?, Vec::new());
    for post in posts.all().into_iter().filter_map(|it| Code::new(it).ok()) {
        let mut other = NewUrgentDecision { decided_by: post.clone(), ..new.clone() };
        other.decision.decided_by = Some(post);
        if may_decide(&other).await {
            accepted.push(other);
        }
    }
    if accepted.len() > 1 {
        accepted.retain(|it| posts.is_own(it.decided_by.as_str()));
    }
    Ok(accepted.into_iter().exactly_one().unwrap_or(new))
}

/// Plans the correction of an urgent decision, and returns it with the tasks that the earlier decision would require today.
/// The type of request and the reason are kept. The date, post, facts and carers are kept unless the correction has its own.
pub(super) async fn corrected(
    context: &CouncilContext,
    old: &Decision,
    mut new: NewDecision,
) -> Result<((Decision, Case, Vec<Draft>), Vec<Draft>), ServiceError> {
    let (details, corrupt) = (old.details.clone(), || StoreError::Corrupt("an urgent decision"));
    let decided_by =
        new.decided_by.clone().or(Code::new(&old.decided_by).ok()).ok_or_else(corrupt)?;
    (new.decided_by, new.decided_on) =
        (Some(decided_by.clone()), new.decided_on.or(Some(old.decided_on)));
    for (name, value) in details.facts.unwrap_or_default() {
        new.facts.entry(name).or_insert(value);
    }
    let new = NewUrgentDecision {
        case_id: old.case_id,
        request_type: details.request_type.ok_or_else(corrupt)?,
        panel: details.panel,
        decided_by,
        reason: details.reason,
        decision: new,
        if_unusual: IfUnusual::Warn,
    };
    let earlier = NewUrgentDecision {
        decided_by: Code::new(&old.decided_by).map_err(|_| corrupt())?,
        decision: NewDecision::of(old),
        ..new.clone()
    };
    let (child, keeps_carers) =
        (child_of(context, old.case_id).await?, new.decision.carers.is_none());
    let (without, with, _) = questions(context, &child, &earlier, old.decided_on)?;
    let before = tasks_of(context, &earlier, old, without, with).await?;
    let carers = keeps_carers.then(|| old.details.carers.clone());
    Ok((plan_with_carers(context, new, carers).await?, before))
}

async fn child_of(context: &CouncilContext, id: CaseId) -> Result<Child, ServiceError> {
    let scope = &context.caller.scope;
    let read = context.read(async |conn, council| child_load(conn, council, scope, id).await);
    let message = "The case does not exist or is outside your scope.";
    read.await?.ok_or_else(|| ServiceError::invalid("/caseId", "not_found", message))
}

/// The facts without the decision and with it, and the panel whose business it is.
fn questions<'a>(
    context: &'a CouncilContext,
    child: &Child,
    new: &NewUrgentDecision,
    decided_on: NaiveDate,
) -> Result<(Facts, Facts, Option<&'a Code>), ServiceError> {
    let policy = context.policy(decided_on)?;
    let sent = read_sent("/facts", &new.decision.facts, policy.dictionary())?;
    let panel = panel_of(context, new, sent.code(fact::PANEL), decided_on)?;
    let code = panel.map(|panel| &panel.code);
    let mut without = FactSheet::from(child.facts(policy.dictionary(), decided_on)?);
    without
        .code(fact::REQUEST_TYPE, Some(&new.request_type))
        .answer(fact::DECIDED_OUTSIDE_PANEL, Some(true))
        .code(fact::PANEL, code)
        .text(fact::REASON, new.reason.as_deref().filter(|reason| !reason.trim().is_empty()));
    let mut with = without.clone();
    add_decision(&mut with, &new.decision, decided_on, policy);
    with.code(fact::DECIDED_BY, Some(&new.decided_by)).code(fact::PANEL, code);
    Ok((without.into_facts(), with.into_facts(), code))
}

/// The tasks that the policy requires with a decision, apart from its ratification.
async fn tasks_of(
    context: &CouncilContext,
    new: &NewUrgentDecision,
    decision: &Decision,
    without: Facts,
    with: Facts,
) -> Result<Vec<Draft>, ServiceError> {
    let mut drafts =
        arising(context, decision.decided_on, without, with, &new.decision.actions).await?;
    // No panel sat, so there are no minutes, and the person who decided does the work of its chair.
    for post in drafts.iter_mut().filter_map(|it| it.responsible_role.as_mut()) {
        if means_the_chair(post.as_str()) {
            post.clone_from(&new.decided_by);
        }
    }
    drafts.retain(|draft| !draft.code.as_str().split('_').any(|word| word == MINUTES));
    Ok(drafts)
}

async fn plan(
    context: &CouncilContext,
    new: NewUrgentDecision,
) -> Result<(Decision, Case, Vec<Draft>), ServiceError> {
    plan_with_carers(context, new, None).await
}

/// Checks an urgent decision, and builds its record and its tasks. A correction passes the `carers` that it keeps.
async fn plan_with_carers(
    context: &CouncilContext,
    new: NewUrgentDecision,
    carers: Option<Vec<Carer>>,
) -> Result<(Decision, Case, Vec<Draft>), ServiceError> {
    let (today, case_id) = (context.services.today(), new.case_id);
    decided_by_whom(context, &new.decision)?;
    let child = child_of(context, case_id).await?;
    let decided_on: NaiveDate = new.decision.decided_on.unwrap_or(today);
    not_ahead(decided_on, today)?;
    refuse_after_closure(&child.case, "/decidedOn", Some(decided_on))?;
    refuse_before_pregnancy(&child.case, "/decidedOn", decided_on)?;
    let policy = context.policy(decided_on)?;
    known_code(policy, "request_types", "/requestType", &new.request_type)?;
    known_code(policy, "roles", "/decidedBy", &new.decided_by)?;
    known_code(policy, "outcomes", "/outcome", &new.decision.outcome)?;
    let (without, with, code) = questions(context, &child, &new, decided_on)?;
    let judged = ask(context, Capability::UrgentDecision, decided_on, with.clone()).await?;
    let outcomes = context.ask(Capability::Decision, decided_on, with.clone()).await?;
    let mut members = MEMBERS.to_vec();
    members.extend([(fact::REQUEST_TYPE, "/requestType"), (fact::REASON, "/reason")]);
    refuse(policy, &[&judged.answer, &outcomes], &members, "/outcome")?;
    refuse_unknown(context, decided_on, &with, &new.decision.outcome)?;
    let is_named = names_posts(context, &with, decided_on, &new.decided_by, &members).await?;
    refuse_unnamed(context, &new.decided_by, is_named)?;
    let needs_panel = code.filter(|_| !is_named);
    let mut ratification = asked_for([&judged.answer, &outcomes]);
    if let Some(panel) = needs_panel.filter(|_| ratification.is_none()) {
        ratification = at_next_sitting(context, panel, decided_on).await?;
    }
    let (ratification, action) = ratification.unzip();
    let (kind, by_role) = (DecisionKind::Urgent, new.decided_by.to_string());
    let mut decided = decision(context, case_id, kind, &new.decision, decided_on, by_role, &judged);
    decided.operation = Capability::UrgentDecision.as_str().to_owned();
    let mut warning = None;
    if needs_panel.is_some() {
        let message = "The policy names no post that may decide this request outside panel. The decision counts once the panel has agreed.";
        warning =
            Code::new("awaits_panel").ok().map(|code| Finding::new(code, Effect::Flag, message));
        decided.details.needs_panel = true;
    }
    let unborn = before_birth::warning(&child.case, "/decidedOn", "decision", decided_on);
    Unusual::check(unborn.as_slice(), new.if_unusual)?;
    let unborn = unborn.and_then(Unusual::into_finding);
    let own = warning.iter().chain(&unborn);
    let findings: Vec<_> =
        judged.answer.findings.iter().chain(&outcomes.findings).chain(own).collect();
    decided.findings = serde_json::to_value(findings).map_err(StoreError::from)?;
    let mut drafts = tasks_of(context, &new, &decided, without, with).await?;
    drafts.extend(action.map(|it| it.with(|it| it.request_type = Some(new.request_type.clone()))));
    let about = about_in(&new.decision.facts, &Map::new());
    let (request, sent) =
        (RequestSubject::new(policy, &new.request_type, about.as_ref()), &new.decision.carers);
    let details = &mut decided.details;
    details.carers = match carers {
        Some(kept) => kept,
        None => request.sent_or_default(context, &child, sent.as_deref(), today).await?,
    };
    (details.request_type, details.panel) = (Some(new.request_type), code.cloned());
    (details.reason, details.on_behalf_of) = (new.reason, new.decision.on_behalf_of);
    (details.results, details.silent) = (Some(judged.answer.results), Some(judged.answer.silent));
    details.recorded_by = Some(recorder(context).await?);
    details.ratification = ratification;
    note_posts(context, &mut decided, &child.case, None).await?;
    Ok((decided, child.case, drafts))
}

/// Whether the rules limit who may make this decision. This is tested by asking again with a post that does not exist.
/// A general rule that names the chair does not count, because it means the chair at a sitting.
async fn names_posts(
    context: &CouncilContext,
    facts: &Facts,
    on: NaiveDate,
    decided_by: &Code,
    members: &[Member],
) -> Result<bool, ServiceError> {
    let mut other = FactSheet::from(facts.clone());
    other.code(fact::DECIDED_BY, Code::new(NO_POST).ok().as_ref());
    let general = (!means_the_chair(decided_by.as_str())).then_some(Capability::Decision);
    for capability in [Capability::UrgentDecision].into_iter().chain(general) {
        let answer = context.ask(capability, on, other.clone().into_facts()).await?;
        // The same facts were accepted with the real post, so a refusal here is about the post.
        if refuse(context.policy(on)?, &[&answer], members, "").is_err() {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Refuses anyone but the head of service if the rules name no post.
fn refuse_unnamed(
    context: &CouncilContext,
    decided_by: &Code,
    is_named: bool,
) -> Result<(), ServiceError> {
    let message = "The policy names no post that may decide this request outside panel, so only the head of service can.";
    let mut heads =
        roles_in_post(context.policy(context.services.today())?, Role::HeadOfService.as_str());
    match is_named || heads.any(|it| *decided_by == *it) {
        true => Ok(()),
        false => Err(ServiceError::invalid("/decidedBy", NOT_HELD, message)),
    }
}

/// The panel that would normally decide the request.
/// The field `panel` or the fact `panel` can choose among the panels that hear it.
fn panel_of<'a>(
    context: &'a CouncilContext,
    new: &NewUrgentDecision,
    sent: Option<&Code>,
    on: NaiveDate,
) -> Result<Option<&'a Panel>, ServiceError> {
    let Some(named) = &new.panel else {
        let policy = context.policy(on)?;
        let sent = sent.and_then(|code| policy.panel(Some(code.as_str())));
        let sent = sent.filter(|panel| panel.hears(&new.request_type));
        return Ok(sent.or_else(|| policy.panel_for(&new.request_type)));
    };
    let panel = context.panel(on, Some(named.as_str()))?;
    if panel.hears(&new.request_type) {
        return Ok(Some(panel));
    }
    let message = "The panel does not hear this type of request.";
    let fault = Fault::new("/panel", NOT_PANEL_BUSINESS, message);
    let error = ServiceError::Refused(vec![fault.citing(panel.clauses.iter().cloned())]);
    Err(naming_other_panels(error, context.policy(on)?, panel, &new.request_type))
}
