//! Compares the children of a sync with their cases, by the rules of an import.

mod events;
mod finding;
mod members;

use std::collections::BTreeMap;
use std::sync::Arc;

use permanence_cases::disposed::Disposed;
use permanence_cases::imported::{CLOSED_ON, STATUS, SYNCED, Synced, details_of};
use permanence_cases::merged::Duplicate;
use permanence_cases::owners::sent_for;
use permanence_cases::record::{Case, CaseStatus};
use permanence_cases::service::note_change;
use permanence_core::care::{CareHistory, Teller};
use permanence_returns::report::Severity;
use permanence_returns::{Behind, Refresh, check_history};
use permanence_service::case_people;
use permanence_service::external::record::{set_refs, with_ref};
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::CaseId;

use self::finding::{Found, Ids, find};
use super::changes::{Changes, Context, Update};
use super::children::READING;
use super::matching::Matched;
use super::standing::{Standing, is_in_care};
use crate::report::Line;
use crate::sync::record::{ChildResult, Loss, Sent, SentChild, SyncIssue, SyncStatus};

/// A child with its changes.
pub(crate) struct Compared {
    pub(crate) result: ChildResult,
    pub(crate) changes: Changes,
    /// The case that the issues are about, even if the child is refused.
    pub(crate) case_id: Option<CaseId>,
    /// The worker before the sync.
    pub(crate) worker: Option<String>,
    /// Whether the history is that of today.
    pub(crate) is_current: bool,
    /// What the child had, and whether it is lost.
    pub(crate) losses: BTreeMap<Loss, bool>,
    /// Whether the case gets the system's id now.
    pub(crate) is_new_id: bool,
    /// Whether the case is outside the caller's scope.
    pub(crate) is_hidden: bool,
}

/// The comparison of one child of a sync.
struct Syncing<'a, 'b> {
    update: &'a mut Update<'b>,
    sent: &'a Sent,
    given: &'a SentChild,
    ids: &'a Ids,
    losses: &'a mut BTreeMap<Loss, bool>,
    issues: &'a mut Vec<SyncIssue>,
}

/// Compares each child, in the order of the request.
pub(crate) async fn compare(
    services: &Services,
    caller: &Caller,
    sent: &Arc<Sent>,
) -> Result<Vec<Compared>, ServiceError> {
    let found = find(services, caller, sent).await?;
    let context = Context {
        caller: caller.clone(),
        import: None,
        now: services.now(),
        today: services.today(),
        refresh: Refresh::without_files(sent.confirm),
        dry_run: false,
        disposed: match found.iter().any(|child| child.matched.case.is_none()) {
            true => Disposed::load(&services.store, &caller.council).await?,
            false => Disposed::default(),
        },
    };
    let sent = Arc::clone(sent);
    let compared = tokio::task::spawn_blocking(move || {
        let children = sent.children.iter().zip(found);
        children.map(|(given, found)| child(&context, &sent, given, found)).collect()
    });
    compared.await.map_err(|_| READING)?
}

fn child(
    context: &Context,
    sent: &Sent,
    given: &SentChild,
    Found { mut matched, last, ids, is_new_id, is_hidden, refusals }: Found,
) -> Result<Compared, ServiceError> {
    let (mut changes, mut losses, mut issues) =
        (Changes::default(), BTreeMap::new(), given.unread.clone());
    let worker = matched.case.as_ref().and_then(|it| it.social_worker.clone());
    if !refusals.is_empty() {
        let result = ChildResult::without_change(SyncStatus::Refused, refusals);
        let case_id = matched.case.map(|it| it.id);
        return Ok(Compared {
            result,
            changes,
            case_id,
            worker,
            is_current: false,
            losses,
            is_new_id: false,
            is_hidden,
        });
    }
    let pairs = events::pair(&ids, given, &mut matched.stored, context.today);
    note_closure(&mut matched, &last);
    let is_named = |it: &Duplicate| {
        it.external_refs.contains(&ids.own) || it.references.contains(&given.reference)
    };
    let why = matched.case.as_ref().and_then(|case| sent_for(case, is_named));
    changes.of_case(context, &matched, why, |update| {
        let before = update.case.clone();
        let mut syncing =
            Syncing { update, sent, given, ids: &ids, losses: &mut losses, issues: &mut issues };
        let history = syncing.events(&pairs)?;
        syncing.case(&before, &last, history)
    })?;
    issues.extend(given.held.iter().copied().map(SyncIssue::from));
    issues.extend(changes.lines.drain(..).map(SyncIssue::from));
    let case_id = changes.case_of.values().next().copied();
    let status = match () {
        () if case_id.is_none() => SyncStatus::Refused,
        () if !given.held.is_empty() => SyncStatus::HeldBack,
        () if matched.case.is_none() => SyncStatus::Created,
        () if changes.history.is_empty() => SyncStatus::Unchanged,
        () => SyncStatus::Changed,
    };
    let result = ChildResult { status, case_id, counts: changes.counts, issues };
    let is_current =
        !given.is_in_doubt() && given.held.iter().all(|loss| matches!(loss, Loss::Member(_)));
    Ok(Compared { result, changes, case_id, worker, is_current, losses, is_new_id, is_hidden })
}

/// Counts it as a correction if a user has closed a case that follows the system's episodes.
fn note_closure(Matched { case, stored, .. }: &mut Matched, last: &Synced) {
    let Some(case) = case.as_ref().filter(|_| last.members.contains_key(STATUS)) else { return };
    if !last.has_stopped && closed_on(case).as_ref() != last.members.get(CLOSED_ON) {
        stored.corrections.add(case.id.untyped(), CLOSED_ON, serde_json::Value::Null);
    }
}

fn closed_on(case: &Case) -> Option<String> {
    case.closed_on.map(|day| day.to_string())
}

impl Syncing<'_, '_> {
    /// Updates the case itself. `history` has the child's events after the sync.
    fn case(
        &mut self,
        before: &Case,
        last: &Synced,
        mut history: CareHistory,
    ) -> Result<(), ServiceError> {
        let mut standing =
            self.update.by_episodes(Teller::Api, &history.episodes, &Behind::default());
        if self.given.lacks_open_episode && !is_in_care(standing.as_slice()) {
            standing = Some(Standing::unread(self.update.context.today));
        }
        let mut details = details_of(before)?;
        let mut sent = last.members.clone();
        // What the files have changed in the meantime is no edit.
        for (name, listed) in
            [("team", &details.imported.team), ("socialWorker", &details.imported.social_worker)]
        {
            if last.has_stopped && listed.is_some() {
                sent.remove(name);
            }
        }
        let mut members = match self.ids.is_first {
            true => self.members(&sent, is_in_care(standing.as_slice())),
            false => last.members.clone(),
        };
        if !self.ids.others.is_empty() {
            let message = "This case has several ids of your system. It has the events of each, and the details of the first. Merge the records in your system too, and then call `mergeCases` with both ids.";
            self.issues.push(SyncIssue::warning("case_merged", "id", message));
        }
        let has_episodes =
            self.given.events.iter().any(|(_, it)| it.kind.as_str() == events::EPISODE);
        if has_episodes
            || self.given.lacks_open_episode
            || (standing.is_some() && last.members.contains_key(STATUS))
        {
            // An episode that was left out may be a later one.
            if before.status == CaseStatus::Closed || !self.given.lacks(events::EPISODE) {
                self.update.settle(standing.as_slice(), &mut details.imported);
            }
            let case = &self.update.case;
            let closed = closed_on(case)
                .filter(|_| !self.update.is_closed_by_user() || before.status == CaseStatus::Open);
            members.remove(CLOSED_ON);
            members.extend(closed.map(|day| (CLOSED_ON.to_owned(), day)));
            members.insert(STATUS.to_owned(), "by_episodes".to_owned());
            if !self.update.is_new && before.status == CaseStatus::Open {
                self.losses.insert(Loss::Care, case.status == CaseStatus::Closed);
            }
        }
        history.date_of_birth = self.update.case.date_of_birth;
        for mut issue in check_history(&self.given.reference, &history) {
            issue.column = Some(events::EPISODE.to_owned());
            if issue.severity != Severity::Notice || !last.members.contains_key(STATUS) {
                self.issues.push(Line::from(issue).into());
            }
        }
        self.take_issues(None);
        let (case, system) = (&mut self.update.case, &self.sent.system);
        if self.update.is_new {
            Teller::Api.as_str().clone_into(&mut case.source);
        }
        let mut complete_kinds = self.sent.complete_kinds.clone();
        // A child in doubt stays as on the day of the last sync, if there was one.
        let is_in_doubt = self.given.is_in_doubt();
        complete_kinds.retain(|kind| {
            !self.given.lacks(kind) && (!is_in_doubt || last.complete_kinds.contains(kind))
        });
        let unread = self.given.unread.iter().filter_map(|it| it.member.clone()).collect();
        let once_sent = last.members.keys().chain(&last.cleared);
        let cleared =
            once_sent.filter(|it| SYNCED.contains(&it.as_str()) && !members.contains_key(*it));
        let cleared = cleared.cloned().collect();
        let synced = Synced { members, cleared, complete_kinds, unread, has_stopped: false };
        let people = case_people::stored(&case.details);
        details.imported.synced.insert(system.clone(), synced);
        details.imported.merged_ids.extend(self.ids.former.iter().cloned());
        details.write(&mut case.details);
        case_people::store(case, &people);
        let mut refs = with_ref(case.external_refs(), self.ids.own.clone());
        refs.sort_by_key(|id| self.ids.former.contains(id));
        set_refs(&mut case.details, refs);
        Ok(note_change(case, before, self.update.context.today)?)
    }

    /// Moves the issues that the rules of imports have added to the result.
    fn take_issues(&mut self, event: Option<&str>) {
        let lines = self.update.changes.lines.drain(..);
        self.issues.extend(lines.map(|line| SyncIssue::from(line).about(event)));
    }
}
