//! Compares the children of a sync with their cases, by the rules of an import, and collects the changes.
//! `sync::service` stores them.
//!
//! `lookup` finds each child's case, `refusals` and `age` reject wrong or stale data, and `events` and `members` update the care events and fields.

mod age;
mod events;
mod lookup;
mod members;
mod refusals;

use std::collections::BTreeMap;
use std::sync::Arc;

use permanence_cases::care_events::history::history;
use permanence_cases::care_events::record::CareEvent;
use permanence_cases::care_events::repeats::{is_outdated, later_admission};
use permanence_cases::disposed::Disposed;
use permanence_cases::disposed::redacted::Redacted;
use permanence_cases::facts::care::doubts_of_records;
use permanence_cases::facts::impossible::is_plan_ahead;
use permanence_cases::imported::confirmation;
use permanence_cases::imported::{Synced, details_of};
use permanence_cases::last_sent::{Sender, Values};
use permanence_cases::merged::Duplicate;
use permanence_cases::owners::sent_for;
use permanence_cases::protections::causes::RestrictionCause;
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::service::note_change;
use permanence_core::care::{
    CareHistory, Coverage, Doubt, Episode, Evidence, FactSource, SourceState, Timeline,
};
use permanence_returns::report::{Action, Severity};
use permanence_returns::{Behind, Refresh, check_history};
use permanence_service::case_people;
use permanence_service::external::record::{set_refs, with_ref};
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::CaseId;

use self::lookup::{ExternalIds, LoadedChild, find};
use super::changes::{CaseUpdate, Changes, ImportContext};
use super::children::READER_PANICKED;
use super::matching::MatchedChild;
use super::standing::{self, is_in_care};
use crate::carers::CARERS;
use crate::report::{Line, of_doubt};
use crate::sync::record::{ChildResult, Loss, SentChild, SyncIssue, SyncRequest, SyncStatus};

/// One child of a sync after the comparison: its result, and the changes to store.
pub(crate) struct ComparedChild {
    /// The system's id of the child, as it is stored.
    pub(crate) id: String,
    pub(crate) result: ChildResult,
    pub(crate) changes: Changes,
    /// The case that the issues are about, even if the child is refused.
    pub(crate) case_id: Option<CaseId>,
    /// The worker before the sync.
    pub(crate) worker: Option<String>,
    /// Whether the child's history was used in full, so that the case counts as up to date.
    pub(crate) is_current: bool,
    /// Whether the request may have had a change that was not used. Data that is refused as older has no such change.
    pub(crate) is_lost: bool,
    /// Each thing that the child could have lost, and whether this sync takes it away.
    pub(crate) losses: BTreeMap<Loss, bool>,
    /// Whether the case gets the system's id now.
    pub(crate) is_new_id: bool,
    /// Whether the case is outside the caller's scope.
    pub(crate) is_hidden: bool,
    /// Whether the case is to be restricted now.
    pub(crate) restricts: bool,
}

/// The comparison of one child of a sync.
struct ChildSync<'a, 'b> {
    update: &'a mut CaseUpdate<'b>,
    sent: &'a SyncRequest,
    given: &'a SentChild,
    ids: &'a ExternalIds,
    losses: &'a mut BTreeMap<Loss, bool>,
    issues: &'a mut Vec<SyncIssue>,
}

/// Compares each child, in the order of the request.
pub(crate) async fn compare(
    services: &Services,
    caller: &Caller,
    sent: &Arc<SyncRequest>,
) -> Result<Vec<ComparedChild>, ServiceError> {
    let found = find(services, caller, sent).await?;
    let context = ImportContext {
        caller: caller.clone(),
        import: None,
        now: services.now(),
        today: services.today(),
        refresh: Refresh::without_files(sent.confirm),
        dry_run: false,
        redacted: Redacted::load(&services.store, &caller.council).await?,
        disposed: match found.iter().any(|child| child.matched.case.is_none()) {
            true => Disposed::load(&services.store, &caller.council).await?,
            false => Disposed::default(),
        },
        staff: Arc::clone(&sent.staff),
        restricted: None,
    };
    let sent = Arc::clone(sent);
    let compared = tokio::task::spawn_blocking(move || {
        let children = sent.children.iter().zip(found);
        children.map(|(given, found)| child(&context, &sent, given, found)).collect()
    });
    compared.await.map_err(|_| READER_PANICKED)?
}

fn child(
    context: &ImportContext,
    sent: &SyncRequest,
    given: &SentChild,
    LoadedChild { mut matched, last, values, ids, is_new_id, is_hidden, mut refusals, has_double }: LoadedChild,
) -> Result<ComparedChild, ServiceError> {
    let (mut changes, mut losses, mut issues) =
        (Changes::default(), BTreeMap::new(), given.unread.clone());
    let worker = matched.case.as_ref().and_then(|it| it.social_worker.clone());
    let is_refused = !refusals.is_empty();
    refusals.extend(age::refusal(sent, &last, &matched.stored.sync_days));
    if !refusals.is_empty() {
        let result = ChildResult::without_change(SyncStatus::Refused, refusals);
        let case_id = matched.case.map(|it| it.id);
        return Ok(ComparedChild {
            id: ids.own.id.clone(),
            result,
            changes,
            case_id,
            worker,
            is_current: false,
            is_lost: is_refused,
            losses,
            is_new_id: false,
            is_hidden,
            restricts: false,
        });
    }
    let taken_back = age::taken_back(sent, given, &ids, &matched.stored);
    let pairs = events::pair(&ids, sent, given, &mut matched.stored, context.today);
    note_closure(&mut matched, &last);
    let is_named = |duplicate: &Duplicate| {
        duplicate.external_refs.contains(&ids.own)
            || duplicate.references.contains(&given.reference)
    };
    let why = matched.case.as_ref().and_then(|case| sent_for(case, is_named));
    changes.of_case(context, &matched, why, |update| {
        let before = update.case.clone();
        if taken_back.is_some() {
            let mut details = details_of(&before)?;
            details.imported.synced.entry(sent.system.clone()).or_default().takes_back_care =
                taken_back;
            details.write(&mut update.case.details);
            return Ok(());
        }
        let mut syncing =
            ChildSync { update, sent, given, ids: &ids, losses: &mut losses, issues: &mut issues };
        let events = syncing.events(&pairs)?;
        syncing.case(&before, &last, &values, events)
    })?;
    issues.extend(
        taken_back.map(|_| SyncIssue::from(of_doubt("", Doubt::TakenBack)).with(Action::HeldBack)),
    );
    issues.extend(given.warnings.iter().cloned());
    issues.extend(warnings(given, &values, has_double));
    let is_restricted = matched.case.as_ref().is_some_and(|it| it.restricted);
    if is_restricted && last.restricts && given.restricted == Some(false) {
        let message =
            "A sync cannot lift a restriction. A person with access to the case must do that.";
        issues.push(SyncIssue::warning("value_without_effect", "restricted", message));
    }
    issues.extend(given.held.iter().copied().map(SyncIssue::from));
    issues.extend(changes.lines.drain(..).map(SyncIssue::from));
    let case_id = changes.case_of.values().next().copied();
    // A person who has lifted the restriction overrides the system until it sends another value.
    let restricts = given.restricted == Some(true)
        && !last.restricts
        && matched
            .case
            .as_ref()
            .is_none_or(|it| it.restriction(RestrictionCause::CaseSystem).is_none());
    let status = match () {
        () if case_id.is_none() => SyncStatus::Refused,
        () if !given.held.is_empty() || taken_back.is_some() => SyncStatus::HeldBack,
        () if matched.case.is_none() => SyncStatus::Created,
        () if changes.history.is_empty() && !restricts => SyncStatus::Unchanged,
        () => SyncStatus::Changed,
    };
    let result = ChildResult { status, case_id, counts: changes.counts, issues };
    let is_current = taken_back.is_none() && age::is_whole(given);
    Ok(ComparedChild {
        id: ids.own.id.clone(),
        result,
        changes,
        case_id,
        worker,
        is_current,
        is_lost: !is_current,
        losses,
        is_new_id: is_new_id && taken_back.is_none(),
        is_hidden,
        restricts,
    })
}

/// The warnings about unknown people, and about another case that may be the same child's.
fn warnings(given: &SentChild, last: &Values, has_double: bool) -> Vec<SyncIssue> {
    // A council that keeps no staff here is warned once, and not every night.
    let is_new = |member: &&&str| {
        let named = given.people.iter().find(|(name, _)| name == *member).map(|(_, text)| text);
        given.has_staff
            || last.get(**member).and_then(Option::as_ref) != named.or(given.social_worker.as_ref())
    };
    let unknown = "No person with a user id has this id. It was stored as it is; only a token with this subject shows the case.";
    let of_carer = "No carer has this id, so it was stored as a name. Create the carer's person record, and send the child again.";
    let people = given.unknown_people.iter().filter(is_new).map(|field| {
        SyncIssue::warning(
            "person_unknown",
            field,
            if *field == CARERS { of_carer } else { unknown },
        )
    });
    let double = "Another case has these names and this date of birth. If it is the same child, merge the two cases.";
    people.chain(has_double.then(|| SyncIssue::warning("case_similar", "id", double))).collect()
}

/// Marks the closing date as a user's correction if it differs from the one that the last sync set.
fn note_closure(MatchedChild { case, stored, .. }: &mut MatchedChild, last: &Synced) {
    let Some(case) = case.as_ref().filter(|_| last.has_episodes) else { return };
    if !last.has_stopped && case.closed_on != last.closed_on {
        stored.corrections.add(case.id.untyped(), "closedOn", serde_json::Value::Null);
    }
}

impl ChildSync<'_, '_> {
    /// Updates the fields and the status of the case. `events` are its events from users and syncs after this sync.
    fn case(
        &mut self,
        before: &Case,
        last: &Synced,
        values: &Values,
        mut events: Vec<CareEvent>,
    ) -> Result<(), ServiceError> {
        let mut details = details_of(before)?;
        let has_episodes =
            self.given.events.iter().any(|(_, it)| it.kind.as_str() == events::EPISODE);
        if has_episodes {
            age::succeed(&mut details.imported, self.sent, &self.update.stored.sync_days);
        }
        let all = events.clone();
        events.retain(|event| {
            let is_own = event.id_in(&self.sent.system).is_some();
            is_own || !(is_outdated(event, &all) || details.imported.is_overtaken(event))
        });
        let mut history = history(None, &events, Coverage::default()).0;
        let mut sent = values.clone();
        // A worker or team that files set while the sync had stopped is not a user's edit.
        sent.retain(|name, _| !last.has_stopped || details.imported.allocated(name).is_none());
        let members = match self.ids.is_first {
            true => self.members(&sent, is_in_care(self.standing(&history, &events).as_slice())),
            false => values.clone(),
        };
        self.follow_worker(before, values, &members, &mut details.imported);
        // The date of birth may have changed, and with it whether the reason for leaving fits.
        let standing = self.standing(&history, &events);
        let evidence = self.update.evidence(Vec::from_iter(standing), &events, &[]);
        let (mut sends_episodes, mut closed_on) = (last.has_episodes, last.closed_on);
        if !self.ids.others.is_empty() {
            let message = "This case has several ids of your system. It has the events of each, and the details of the first. Merge the records in your system too, and then call `mergeCases` with both ids.";
            self.issues.push(SyncIssue::warning("case_merged", "id", message));
        }
        if has_episodes
            || self.given.lacks_open_episode
            || (standing.is_some() && last.has_episodes)
        {
            // An episode that was left out may be a later one.
            if before.status == CaseStatus::Closed || !self.given.lacks(events::EPISODE) {
                self.update.settle(&evidence, &mut details);
            }
            let case = &self.update.case;
            closed_on = case
                .closed_on
                .filter(|_| !self.update.is_closed_by_user() || before.status == CaseStatus::Open);
            sends_episodes = true;
            // The sync's episodes decide from here on, so refused rows of files are forgotten.
            (details.imported.refused, details.imported.has_refused_row) = Default::default();
            if !self.update.is_new && before.status == CaseStatus::Open {
                self.losses.insert(Loss::Care, case.status == CaseStatus::Closed);
            }
        }
        history.date_of_birth = self.update.case.date_of_birth;
        self.report_history(&history, &events, &evidence, last);
        let (case, system) = (&mut self.update.case, &self.sent.system);
        if self.update.is_new {
            FactSource::Api.as_str().clone_into(&mut case.source);
        }
        let mut complete_kinds = self.sent.complete_kinds.clone();
        // If it is unknown whether the child is in care, no further kind of event becomes complete.
        let is_in_doubt = self.given.is_in_doubt();
        complete_kinds.retain(|kind| {
            !self.given.lacks(kind) && (!is_in_doubt || last.complete_kinds.contains(kind))
        });
        let unread = self.given.unread.iter().filter_map(|it| it.member.clone()).collect();
        let restricts = self.given.restricted.unwrap_or(last.restricts);
        let changed_on = (!self.update.records.is_empty()).then_some(self.sent.day);
        // A full sync does not store the date of a booked review in an existing case, because that alone would count as a change.
        let booked_on = self.given.review_booked_on(self.update.context.today).filter(|on| {
            self.sent.changes_only || self.update.is_new || last.review_booked_on == Some(*on)
        });
        let synced = Synced {
            partly_used_on: changed_on
                .or(last.partly_used_on)
                .filter(|_| !age::is_whole(self.given)),
            has_episodes: sends_episodes,
            closed_on,
            complete_kinds,
            unread,
            restricts,
            review_booked_on: booked_on,
            ..Synced::default()
        };
        let people = case_people::stored(&case.details);
        details.imported.synced.insert(system.clone(), synced);
        details.imported.last_sent.replace(Sender::System(system), members);
        details.imported.merged_ids.extend(self.ids.former.iter().cloned());
        details.write(&mut case.details);
        case_people::store(case, &people);
        let mut refs = with_ref(case.external_refs(), self.ids.own.clone());
        refs.sort_by_key(|id| self.ids.former.contains(id));
        set_refs(&mut case.details, refs);
        Ok(note_change(case, before, self.update.context.today)?)
    }

    /// Whether the episodes have the child in care. A later admission in a return takes precedence over the sync's own episodes.
    fn standing(&self, own: &CareHistory, events: &[CareEvent]) -> Option<SourceState> {
        let of = |episodes: &[Episode]| {
            self.update.by_episodes(FactSource::Api, episodes, &Behind::default())
        };
        let stored = &self.update.stored.events;
        let standing = match later_admission(events, stored) {
            Some(back_on) => {
                let later = stored.iter().filter(|event| {
                    FactSource::of(&event.source) == FactSource::Ssda903
                        && event.started_on >= Some(back_on)
                });
                of(&history(None, later, Coverage::default()).0.episodes)
            }
            None => of(&own.episodes),
        };
        match self.given.lacks_open_episode && !is_in_care(standing.as_slice()) {
            true => Some(standing::unread(self.update.context.today)),
            false => standing,
        }
    }

    /// Reports the contradictions in the child's history.
    fn report_history(
        &mut self,
        history: &CareHistory,
        events: &[CareEvent],
        evidence: &Evidence,
        last: &Synced,
    ) {
        for mut issue in check_history(&self.given.reference, history) {
            issue.column = Some(events::EPISODE.to_owned());
            if issue.severity != Severity::Notice || !last.has_episodes {
                self.issues.push(Line::from(issue).into());
            }
        }
        self.take_issues(None);
        if self.update.case.status == CaseStatus::Closed {
            return;
        }
        self.update.report_doubt(evidence);
        let (today, mut evidence) = (self.update.context.today, Evidence::default());
        evidence.sources.push(SourceState::of_history(history, today, today));
        // The checks above have reported all other kinds of doubt.
        let of_state = evidence
            .state(today, today)
            .doubt()
            .filter(|it| matches!(it, Doubt::EndWithoutReason | Doubt::StartsInFuture));
        let of_records = doubts_of_records(&Timeline::of(history, &[], today), events);
        let is_confirmed = |doubt| {
            details_of(&self.update.case).is_ok_and(|it| confirmation(&it, doubt).is_some())
        };
        let is_news = |it: &Doubt| *it != Doubt::Overlap && !is_confirmed(*it);
        let ahead = events.iter().any(|it| is_plan_ahead(it, today)).then_some(Doubt::PlanInFuture);
        let doubts = of_state.into_iter().chain(of_records).chain(ahead).filter(is_news);
        self.issues.extend(doubts.map(|it| SyncIssue::from(of_doubt("", it))));
    }

    /// Moves the issues that the shared import code has collected into this child's result, linked to `event`.
    fn take_issues(&mut self, event: Option<&str>) {
        let lines = self.update.changes.lines.drain(..);
        self.issues.extend(lines.map(|line| SyncIssue::from(line).about(event)));
    }
}
