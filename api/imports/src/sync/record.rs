//! The parsed request of a sync (a case system's full data on some children), and the result for each child.

use std::collections::BTreeSet;
use std::sync::Arc;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_cases::care_events::history::{EPISODE, REVIEW};
use permanence_cases::care_events::kinds::CareEventKind;
use permanence_cases::care_events::remarks::{Cause, Remark};
use permanence_cases::care_events::service::NewCareEvent;
use permanence_core::vocabulary::Vocabulary;
use permanence_returns::report::{Action, Rule, Severity};
use permanence_service::case_people::SEPARATOR;
use permanence_store::ids::CaseId;

use crate::carers::CARERS;
use crate::record::ImportIssue;
use crate::report::Line;
use crate::staff::Staff;
use crate::work::counts::Counts;

/// The kind of the import that records a sync.
pub(crate) const SYNC: &str = "sync";

/// Field names in issues about an event: its last day, and a stand-in that means every event of the child.
pub(super) const ENDED: &str = "endedOn";
pub(super) const ALL: &str = "all";
/// The field of an event that holds the values specific to its kind.
pub(crate) const DETAILS: &str = "details";

/// Something that a sync would take from a child: their being in care, events, or the value of a field.
/// If too many children of one request have the same loss, it is held back until the sender confirms it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Loss {
    Care,
    /// Care events of this kind.
    Events(&'static str),
    Member(&'static str),
}

/// One parsed request of a sync.
#[derive(Debug, Clone)]
pub(crate) struct SyncRequest {
    pub(crate) system: String,
    /// The day of the extract, if the request names it.
    pub(crate) extracted_on: Option<NaiveDate>,
    /// `extracted_on`, or today if the request names no day.
    pub(crate) day: NaiveDate,
    pub(crate) dry_run: bool,
    pub(crate) confirm: bool,
    pub(crate) complete_kinds: BTreeSet<String>,
    /// Whether the request has only the children who changed, which implies that all others are unchanged.
    pub(crate) changes_only: bool,
    /// Whether the database was restored since the system last sent a child, so that changes may be lost.
    pub(crate) follows_recovery: bool,
    /// Whether many children who are not in a `changes_only` request are already out of date.
    /// Only a full sync brings them up to date.
    pub(crate) has_many_behind: bool,
    /// The council's code lists.
    pub(crate) vocabulary: Vocabulary,
    pub(crate) staff: Arc<Staff>,
    pub(crate) children: Vec<SentChild>,
}

impl SyncRequest {
    /// The warnings about the request as a whole.
    pub(crate) fn warnings(&self) -> Vec<SyncIssue> {
        let plan = CareEventKind::PermanencePlan.as_str();
        let has_plan =
            |child: &&SentChild| child.events.iter().any(|(_, it)| it.kind.as_str() == plan);
        let with_plan = self.children.iter().filter(has_plan).count();
        let mut warnings = Vec::new();
        if self.children.is_empty() {
            let message = "The request has no children, so it does not count as a sync. If you expected some, check your query.";
            warnings.push(SyncIssue::warning("no_children", "cases", message));
        }
        if with_plan > 0 && !self.complete_kinds.contains(plan) {
            let message = format!(
                "`completeKinds` lacks `permanence_plan`, so a child without a plan is under missing data, and is never overdue. Add it if your system has every plan. Children without a plan in this request: {}.",
                self.children.len() - with_plan
            );
            warnings.push(SyncIssue::warning("plans_not_declared", "completeKinds", &message));
        }
        if self.changes_only && self.follows_recovery {
            let message = "The database was restored, so earlier changes may be lost. Send all children once, without `changesOnly`.";
            warnings.push(SyncIssue::warning("full_sync_needed", "changesOnly", message));
        } else if self.has_many_behind {
            let message = "Many children are out of date, and a sync of changes does not renew them. An earlier request may have lacked `changesOnly`. Send all children once, without `changesOnly`.";
            warnings.push(SyncIssue::warning("full_sync_needed", "changesOnly", message));
        }
        warnings
    }
}

#[derive(Debug, Clone, Default)]
pub(crate) struct SentChild {
    /// The id exactly as sent, with any surrounding spaces, so that the system can match the result to its record.
    pub(crate) sent_id: String,
    /// The child's earlier ids in the system, exactly as sent.
    pub(crate) former_ids: Vec<String>,
    /// Empty if it could not be read.
    pub(crate) reference: String,
    /// The reference of a child whose data is invalid. It is used only to mark their case as out of date.
    pub(crate) unusable_reference: Option<String>,
    pub(crate) given_name: Option<String>,
    pub(crate) family_name: Option<String>,
    pub(crate) date_of_birth: Option<NaiveDate>,
    pub(crate) sex: Option<String>,
    pub(crate) social_worker: Option<String>,
    pub(crate) team: Option<String>,
    pub(crate) service: Option<String>,
    pub(crate) restricted: Option<bool>,
    /// The child's other people, such as their reviewing officer: the name of each field, and its text.
    pub(crate) people: Vec<(&'static str, String)>,
    /// The events with their ids in the system.
    pub(crate) events: Vec<(String, NewCareEvent)>,
    /// The errors in single values and events. The stored values of these stay as they are.
    pub(crate) unread: Vec<SyncIssue>,
    /// Warnings about values that were read but have no effect. Unlike errors, they do not make the child's data incomplete.
    pub(crate) warnings: Vec<SyncIssue>,
    /// The fields that name someone who has no person record.
    pub(crate) unknown_people: Vec<&'static str>,
    /// Whether the council has any staff on record.
    pub(crate) has_staff: bool,
    /// Whether an episode without an end date was invalid and therefore left out.
    pub(crate) lacks_open_episode: bool,
    /// The errors that prevent identifying the child, so that none of their data is used.
    pub(crate) refusals: Vec<SyncIssue>,
    /// The losses that wait for a confirmation.
    pub(crate) held: Vec<Loss>,
}

impl SentChild {
    /// Replaces each id of a member of staff with their user id, and each id of a carer with their reference.
    pub(super) fn name_users(&mut self, staff: &Staff, system: &str) {
        self.has_staff = !staff.is_empty();
        let worker = self.social_worker.iter_mut().map(|it| ("socialWorker", it));
        let people = self.people.iter_mut().map(|(name, text)| (*name, text));
        for (member, text) in worker.chain(people) {
            if member == CARERS {
                let (carers, has_unknown) = staff.carers.read(Some(system), text);
                self.unknown_people.extend(has_unknown.then_some(member));
                *text = carers;
                continue;
            }
            let ids: Vec<_> =
                text.split(SEPARATOR).map(|id| staff.user_id(system, id).ok_or(id)).collect();
            self.unknown_people.extend(ids.iter().any(Result::is_err).then_some(member));
            *text = ids.into_iter().map(|id| id.unwrap_or_else(|sent| sent)).join(SEPARATOR);
        }
    }

    /// Rejects each field that names the sender as one of the child's people, because that would give the sender access to the case.
    pub(super) fn leave_out(&mut self, sender: &str) {
        let worker = self.social_worker.iter().map(|it| ("socialWorker", it));
        for (member, text) in self.people.iter().map(|(name, it)| (*name, it)).chain(worker) {
            if text.split(SEPARATOR).any(|it| it == sender) {
                let message = "This would give the case to you, which needs the permission cases.write for the whole council.";
                let issue = SyncIssue::refusal("permission_missing", member, message);
                self.unread.push(issue.with(Action::ValueNotUsed));
            }
        }
    }

    /// The names of the fields that have an error in the event with this kind and id. Errors of an unknown kind or id count too.
    pub(crate) fn unread_in(&self, kind: &str, id: &str) -> impl Iterator<Item = &str> {
        let issues =
            self.unread.iter().filter(move |it| it.event.as_ref().is_none_or(|own| own == id));
        let members = issues.filter_map(|it| it.member.as_deref()?.split_once('.'));
        members.filter(move |(own, _)| [kind, "careEvents"].contains(own)).map(|(_, name)| name)
    }

    /// Whether an error in the latest episode leaves it unknown if the child is in care today.
    pub(crate) fn is_in_doubt(&self) -> bool {
        let episodes = self.events.iter().filter(|(_, it)| it.kind.as_str() == EPISODE);
        let latest = episodes.max_by_key(|(_, it)| it.started_on);
        let id = latest.map_or("", |(id, _)| id);
        self.lacks_open_episode || self.unread_in(EPISODE, id).any(|it| [ENDED, ALL].contains(&it))
    }

    pub(super) fn has_held_review(&self, today: NaiveDate) -> bool {
        let reviews = self.events.iter().filter(|(_, it)| it.kind.as_str() == REVIEW);
        reviews.filter_map(|(_, it)| it.started_on).any(|on| on <= today)
    }

    /// The day of the first review that is still to come.
    pub(crate) fn review_booked_on(&self, today: NaiveDate) -> Option<NaiveDate> {
        let reviews = self.events.iter().filter(|(_, it)| it.kind.as_str() == REVIEW);
        reviews.filter_map(|(_, it)| it.started_on).filter(|on| *on > today).min()
    }

    /// Whether an event of this kind was left out because it was invalid.
    pub(crate) fn lacks(&self, kind: &str) -> bool {
        let left_out = self.unread.iter().filter(|it| it.action == Action::RowNotUsed.as_str());
        let mut members = left_out.filter_map(|it| it.member.as_deref()?.split_once('.'));
        members.any(|(own, _)| own == kind)
    }
}

/// What a sync did with a child.
#[dto(code)]
pub enum SyncStatus {
    /// The child had no case, and has one now.
    Created,
    /// The case or its care events changed.
    Changed,
    /// Nothing had to change.
    Unchanged,
    /// A loss waits for `confirm`. The other changes were made.
    HeldBack,
    /// Nothing was changed, because of an error.
    Refused,
    /// The case is up to date, and you have no access to it.
    Restricted,
}

#[derive(Debug)]
pub(crate) struct ChildResult {
    pub(crate) status: SyncStatus,
    pub(crate) case_id: Option<CaseId>,
    pub(crate) counts: Counts,
    pub(crate) issues: Vec<SyncIssue>,
}

#[derive(Debug, Clone)]
pub(crate) struct SyncIssue {
    pub(crate) rule: String,
    pub(crate) severity: String,
    pub(crate) action: String,
    pub(crate) message: String,
    pub(crate) member: Option<String>,
    /// The system's id of the care event.
    pub(crate) event: Option<String>,
}

impl ChildResult {
    /// The result for a child whose records are not changed.
    pub(crate) fn without_change(status: SyncStatus, issues: Vec<SyncIssue>) -> Self {
        Self { status, case_id: None, counts: Counts::default(), issues }
    }
}

impl SyncIssue {
    /// An error for which the whole child is not used.
    pub(crate) fn refusal(rule: &str, member: &str, message: &str) -> Self {
        Self {
            rule: rule.to_owned(),
            severity: Severity::Error.as_str().to_owned(),
            action: "child_not_used".to_owned(),
            message: message.to_owned(),
            member: Some(member.to_owned()),
            event: None,
        }
    }

    pub(crate) fn held_back(rule: Rule, member: &str, message: &str) -> Self {
        let severity = rule.severity().as_str().to_owned();
        Self { severity, ..Self::refusal(rule.id(), member, message).with(Action::HeldBack) }
    }

    pub(crate) fn warning(rule: &str, member: &str, message: &str) -> Self {
        let severity = Severity::Warning.as_str().to_owned();
        Self { severity, ..Self::refusal(rule, member, message).with(Action::KeptAsItStands) }
    }

    pub(super) fn of_remark(
        kind: CareEventKind,
        id: &str,
        Remark { member, cause }: Remark,
    ) -> Self {
        let (rule, message, next_step) = cause.words();
        let member = format!("{}.{member}", kind.as_str());
        let issue = Self::warning(rule, &member, &format!("{message} {next_step}")).about(Some(id));
        match cause {
            Cause::NotUnderstood => issue.with(Action::ValueNotUsed),
            Cause::ReadFromPhrase => {
                Self { severity: Severity::Notice.as_str().to_owned(), ..issue }
            }
            _ => issue,
        }
    }

    pub(crate) fn with(self, action: Action) -> Self {
        Self { action: action.as_str().to_owned(), ..self }
    }

    pub(crate) fn about(self, event: Option<&str>) -> Self {
        Self { event: event.map(str::to_owned), ..self }
    }
}

impl From<Line> for SyncIssue {
    fn from(line: Line) -> Self {
        let ImportIssue { rule, severity, action, message, field, .. } = line.into_issue();
        Self { rule, severity, action, message, member: field, event: None }
    }
}

impl From<Loss> for SyncIssue {
    fn from(loss: Loss) -> Self {
        match loss {
            Loss::Care => Self::held_back(
                Rule::ManyLeave,
                "status",
                "An unusual share of these children leaves care. Check your query, or send them again with `confirm`.",
            ),
            Loss::Events(name) | Loss::Member(name) => Self::held_back(
                Rule::RemovesMany,
                name,
                "An unusual share of these children would lose this. Check your query, or send them again with `confirm`.",
            ),
        }
    }
}
