//! Tracker entries: adding children to trackers, updating the content, and recording feedback.

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_cases::closure::{refuse_closed, refuse_closed_in_txn};
use permanence_cases::facts::child::{Child, child_of, with_child};
use permanence_core::contract::fact;
use permanence_core::rejection::with_choices;
use permanence_core::rulebook::{Policy, Tracker};
use permanence_core::{Capability, Code, CouncilCode};
use permanence_host::plugins::What;
use permanence_panel::due_work::{DueWorkFor, follow_change};
use permanence_panel::posts::record::check_posts;
use permanence_panel::posts::service::Posts;
use permanence_panel::tasks::plausibility::{refuse_before_child, refuse_blank};
use permanence_panel::trackers::record::{EntryFilter, Feedback, TrackerEntry};
use permanence_panel::trackers::store::{tracker_entry_get, tracker_entry_list};
use permanence_service::ask::refuse_blocked;
use permanence_service::codes::known_code;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::merge_patch::merged;
use permanence_service::schema_check::fits;
use permanence_service::{
    Admits, CouncilContext, Creation, Idempotent, ServiceError, Unit, current,
};
use permanence_store::ids::{CaseId, TrackerEntryId};
use permanence_store::{ALL_ROWS, Conn};
use serde_json::{Map, Value};

/// Maximum number of feedback records stored with an entry.
const MAX_FEEDBACK: usize = 500;

#[derive(Debug, Clone, PartialEq)]
pub struct NewEntry {
    /// Tracker. Default: the council's first tracker.
    pub tracker: Option<Code>,
    pub case_id: CaseId,
    pub section: Option<Code>,
    /// Role that leads the section for this child. Default: the section's lead, if it has exactly one.
    pub lead: Option<Code>,
    /// Date of joining. Default: today.
    pub joined_on: Option<NaiveDate>,
    pub added_by: Option<Code>,
    /// Content, in the format of the tracker's schema.
    pub content: Map<String, Value>,
}

/// Adds a child to a tracker. If the server has added them and no one has written in that entry, the new one takes its place.
///
/// # Errors
/// [`ServiceError::NotFound`] if the case does not exist or is outside the caller's scope; [`ServiceError::Refused`]
/// with the clause; [`ServiceError::Invalid`] with a pointer to each invalid value; [`ServiceError::AlreadyExists`] if
/// the child is already on this tracker.
pub async fn record(
    context: &CouncilContext,
    new: NewEntry,
    once: Idempotent<TrackerEntry>,
) -> Result<Creation<TrackerEntry>, ServiceError> {
    let work = context.work();
    let case_id = new.case_id;
    let planned = plan(context, new, work.now).await;
    let created = work
        .create(once, async move |unit| {
            let (entry, follows_decisions) = planned?;
            refuse_closed_in_txn(unit.tx, unit.council, entry.case_id).await?;
            let is_replaced =
                |it: &TrackerEntry| it.is_untouched() || (follows_decisions && it.is_blank());
            if let Some(old) = open_in_txn(unit, &entry).await?.into_iter().find(is_replaced) {
                let mut filled = TrackerEntry { id: old.id, version: old.version, ..entry };
                // The entry shows the decisions since these days.
                if follows_decisions {
                    filled.joined_on = filled.joined_on.min(old.joined_on);
                    filled.created_at = old.created_at;
                }
                return unit.update(filled, None).await;
            }
            unit.create(&entry, None).await?;
            Ok(entry)
        })
        .await?;
    // An entry can complete a task, which the weekly list reads.
    follow_change(context, DueWorkFor::Case(case_id)).await;
    Ok(created)
}

/// The child's open entries on the same tracker.
async fn open_in_txn(
    unit: &mut Unit<'_>,
    new: &TrackerEntry,
) -> Result<Vec<TrackerEntry>, ServiceError> {
    let (tracker, case_id) = (Some(new.tracker.clone()), Some(new.case_id));
    let filter = EntryFilter { tracker, case_id, ..EntryFilter::default() };
    let open =
        tracker_entry_list(unit.tx, unit.council, unit.scope, &filter, None, ALL_ROWS).await?;
    let seal = &unit.caller.access.seal;
    Ok(open.into_iter().filter(|it| !seal.hides(it.id.untyped())).collect())
}

/// Validates a new entry and builds it. Also returns whether its tracker follows decisions.
async fn plan(
    context: &CouncilContext,
    new: NewEntry,
    now: DateTime<Utc>,
) -> Result<(TrackerEntry, bool), ServiceError> {
    let today = context.services.today();
    let child = child_of(context, new.case_id).await?;
    refuse_closed(&child.case)?;
    let joined_on = new.joined_on.unwrap_or(today);
    if joined_on > today {
        return Err(future_date("/joinedOn"));
    }
    refuse_before_child(&child.case, joined_on, "/joinedOn")?;
    let policy = context.policy(joined_on)?;
    let tracker = tracker_of(policy, new.tracker.as_ref()).ok_or_else(|| {
        let trackers = policy.rulebook.trackers.iter().map(|it| &it.code);
        let message = with_choices("The council's policy has no tracker with this code.", trackers);
        ServiceError::invalid("/tracker", "unknown_code", message)
    })?;
    let lead = lead_in(tracker, "/section", new.section.as_ref(), new.lead)?;
    let roles = [("/lead", lead.as_ref()), ("/addedBy", new.added_by.as_ref())];
    for (pointer, role) in roles {
        if let Some(role) = role {
            known_code(policy, "roles", pointer, role)?;
        }
    }
    fits(context, policy, What::Tracker, &tracker.code, &new.content)?;
    let mut sheet = child_facts(&child, &new.content, policy, joined_on)?;
    sheet
        .text(fact::SECTION, new.section.as_ref().map(Code::as_str))
        .code(fact::ADDED_BY, new.added_by.as_ref());
    let answer = context.ask(Capability::Tracking, joined_on, sheet.into_facts()).await?;
    refuse_blocked(policy, [&answer], "/section")?;
    let entry = TrackerEntry {
        id: TrackerEntryId::generate(),
        tracker: tracker.code.clone(),
        section: new.section,
        lead,
        case_id: new.case_id,
        joined_on,
        added_by: new.added_by,
        left_on: None,
        content: new.content,
        feedback: Vec::new(),
        moves: Vec::new(),
        judged_by: context.judged_by(policy),
        version: 1,
        created_at: now,
        updated_at: now,
    };
    Ok((entry, tracker.follows_decisions))
}

pub async fn get(
    context: &CouncilContext,
    id: TrackerEntryId,
) -> Result<TrackerEntry, ServiceError> {
    let (entry, _) = find(context, id).await?;
    Ok(entry)
}

/// Updates the content of an entry.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Invalid`]; [`ServiceError::Conflict`] if the
/// current policy no longer has the tracker.
pub async fn update(
    context: &CouncilContext,
    id: TrackerEntryId,
    admits: Admits,
    content: Map<String, Value>,
    why: Option<String>,
) -> Result<TrackerEntry, ServiceError> {
    let (before, _) = find_current(context, id, &admits).await?;
    let policy = context.policy(context.services.today())?;
    let tracker = tracker_of(policy, Some(&before.tracker)).ok_or_else(tracker_removed)?;
    let mut after = before.clone();
    after.content = merged(after.content, content);
    if after == before {
        return Ok(before);
    }
    fits(context, policy, What::Tracker, &tracker.code, &after.content)?;
    after.judged_by = context.judged_by(policy);
    let entry = context.work().write(async move |unit| unit.update(after, why).await).await?;
    follow_change(context, DueWorkFor::Case(entry.case_id)).await;
    Ok(entry)
}

/// Records feedback on a child in a section.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Invalid`]; [`ServiceError::Conflict`] if the
/// entry has reached the maximum number of feedback records.
pub async fn feed_back(
    context: &CouncilContext,
    id: TrackerEntryId,
    admits: Admits,
    mut feedback: Feedback,
) -> Result<TrackerEntry, ServiceError> {
    let (mut entry, child) = find_current(context, id, &admits).await?;
    let today = context.services.today();
    if feedback.given_on > today {
        return Err(future_date("/givenOn"));
    }
    refuse_before_child(&child.case, feedback.given_on, "/givenOn")?;
    refuse_blank(&feedback.text, "/text", "Write the feedback.")?;
    let is_same = |stored: &Feedback| {
        (stored.given_on, &stored.given_by, &stored.text)
            == (feedback.given_on, &feedback.given_by, &feedback.text)
    };
    if entry.feedback.iter().any(is_same) {
        let message = "This feedback is already recorded for that day.";
        return Err(ServiceError::invalid("/text", "repeated", message));
    }
    let policy = context.policy(feedback.given_on)?;
    known_code(policy, "roles", "/givenBy", &feedback.given_by)?;
    if entry.feedback.len() >= MAX_FEEDBACK {
        let message = "The entry has reached the maximum number of feedback records.";
        return Err(ServiceError::Conflict(message.into()));
    }
    let posts = Posts::of(context, feedback.given_on).await?;
    feedback.on_behalf = posts.on_behalf(&feedback.given_by, Some(&child.case));
    check_posts(feedback.on_behalf.as_slice(), "/givenBy")?;
    entry.feedback.push(feedback);
    entry.feedback.sort_by_key(|one| one.given_on);
    context.work().write(async move |unit| unit.update(entry, None).await).await
}

/// Like [`find`], for the version that the request names.
pub(crate) async fn find_current(
    context: &CouncilContext,
    id: TrackerEntryId,
    admits: &Admits,
) -> Result<(TrackerEntry, Child), ServiceError> {
    let (entry, child) = find(context, id).await?;
    Ok((current(Some(entry), admits)?, child))
}

/// Loads an entry within the caller's scope, with the child.
async fn find(
    context: &CouncilContext,
    id: TrackerEntryId,
) -> Result<(TrackerEntry, Child), ServiceError> {
    let get =
        async |conn: &mut Conn, council: &CouncilCode| tracker_entry_get(conn, council, id).await;
    with_child(context, get, |entry| entry.case_id).await
}

pub(crate) fn tracker_of<'a>(policy: &'a Policy, code: Option<&Code>) -> Option<&'a Tracker> {
    policy.rulebook.trackers.iter().find(|tracker| code.is_none_or(|code| tracker.code == *code))
}

/// The lead for a child in a section: the role given, otherwise the section's lead if it has exactly one.
pub(crate) fn lead_in(
    tracker: &Tracker,
    pointer: &str,
    section: Option<&Code>,
    lead: Option<Code>,
) -> Result<Option<Code>, ServiceError> {
    let Some(section) = section else {
        if tracker.sections.is_empty() {
            return Ok(lead);
        }
        let message = "A section is required for this tracker.";
        return Err(ServiceError::invalid(pointer, "missing_member", message));
    };
    let known = tracker.section(section).ok_or_else(|| {
        let sections = tracker.sections.iter().map(|it| &it.code);
        let message = with_choices("The tracker has no section with this code.", sections);
        ServiceError::invalid(pointer, "unknown_code", message)
    })?;
    Ok(lead.or_else(|| known.lead.iter().exactly_one().ok().cloned()))
}

/// The facts about a child, overridden by the content of the tracker entry. Facts that each request states itself are
/// left out.
pub(crate) fn child_facts(
    child: &Child,
    content: &Map<String, Value>,
    policy: &Policy,
    as_of: NaiveDate,
) -> Result<FactSheet, ServiceError> {
    const FACTS_OF_REQUEST: [&str; 9] = [
        fact::SECTION,
        fact::FROM,
        fact::TO,
        fact::TO_SECTION,
        fact::OUTCOME,
        fact::ADDED_BY,
        fact::TRACKER_MEETING,
        fact::TRACKER_MEETING_ID,
        fact::LAST_FEEDBACK_ON,
    ];
    let mut known = FactSheet::from(child.facts(policy.dictionary(), as_of)?);
    known.read(content, policy.dictionary());
    let mut sheet = FactSheet::default();
    for (name, value) in known.into_facts().iter() {
        if !FACTS_OF_REQUEST.contains(&name.as_str()) {
            sheet.set(name.as_str(), Some(value.clone()));
        }
    }
    Ok(sheet)
}

pub(crate) fn tracker_removed() -> ServiceError {
    ServiceError::Conflict("The council's current policy no longer has this tracker.".into())
}

pub(crate) fn future_date(pointer: &str) -> ServiceError {
    let message = "The date must not be in the future.";
    ServiceError::invalid(pointer, "in_the_future", message)
}
