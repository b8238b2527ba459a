//! Compares the weekly list with a snapshot of an earlier day: what happened to each child, and who joined or left a
//! list. The API, the weekly page and the workbook all use this comparison.

mod child;
mod duties;
mod lists;

use std::collections::BTreeMap;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_core::care::{ADULT_AGE, CareState};
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Difference, Reason};

use super::lists::{Entry, Weekly};
use super::snapshot::{Snapshot, SnapshotChild, Topic};
use super::words::leaving;

const NOT_IN_FILES: &str = "The files no longer have this child, and show no end of care.";

/// What has changed, in the order in which a page lists it.
#[dto(code)]
pub enum ChangeKind {
    /// The child lost a permanent home.
    HomeLost,
    /// A duty is newly overdue.
    NewlyOverdue,
    /// The child now waits too long.
    NewlyWaiting,
    /// A delay is no longer accepted.
    AcceptanceEnded,
    /// A match has ended.
    MatchEnded,
    /// There is a new question about the record.
    NewQuestion,
    /// The child was matched with adopters or long-term carers.
    Matched,
    /// The child now has a permanent home.
    Home,
    /// The child moved to other carers.
    Moved,
    /// The legal status has changed.
    LegalStatus,
    /// The plan has changed.
    Plan,
    /// The child came into care.
    Admitted,
    /// The child left care.
    LeftCare,
    /// An overdue duty was done.
    DutyDone,
    /// An overdue duty no longer applies.
    DutyEnded,
    /// A delay was accepted.
    Accepted,
    /// A long wait or a question has ended.
    OffList,
    /// The child turned 18.
    TurnedAdult,
    /// A duplicate case was merged into this one.
    Merged,
    /// The records no longer show the child, or one of their matters.
    NotKnown,
}

pub struct Change<'a> {
    pub reference: &'a str,
    /// `None` if the records no longer have the child.
    pub child: Option<&'a Entry>,
    pub cause: ChangeKind,
    /// What happened, in sentences.
    pub detail: String,
    /// The reason for which the child is newly on a list.
    new: Option<&'a Reason>,
}

/// All changes since an earlier day, by cause and reference.
pub struct Changes<'a> {
    pub since: NaiveDate,
    pub all: Vec<Change<'a>>,
    /// The headline figures of the earlier day.
    pub figures: Option<[usize; 6]>,
    /// The number of overdue children on that day.
    pub overdue: usize,
}

impl ChangeKind {
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            Self::HomeLost => "Lost a permanent home",
            Self::NewlyOverdue => "Newly overdue",
            Self::NewlyWaiting => "Now waiting too long",
            Self::AcceptanceEnded => "Delay no longer accepted",
            Self::MatchEnded => "Match ended",
            Self::NewQuestion => "New question",
            Self::Matched => "Matched",
            Self::Home => "Permanent home",
            Self::Moved => "Moved",
            Self::LegalStatus => "New legal status",
            Self::Plan => "New plan",
            Self::Admitted => "Came into care",
            Self::LeftCare => "Left care",
            Self::DutyDone => "Duty done",
            Self::DutyEnded => "Duty ended",
            Self::Accepted => "Delay accepted",
            Self::OffList => "Off a list",
            Self::TurnedAdult => "Turned 18",
            Self::Merged => "Records merged",
            Self::NotKnown => "No longer known",
        }
    }
}

impl<'a> Changes<'a> {
    #[must_use]
    pub fn between(earlier: &'a Snapshot, lists: &'a Weekly, policy: &Policy) -> Self {
        let now: BTreeMap<&str, &Entry> =
            lists.children().map(|it| (it.case.reference.as_str(), it)).collect();
        let absent = earlier.children.keys().filter(|it| !now.contains_key(it.as_str()));
        let mut all: Vec<Change<'a>> = absent
            .map(|reference| Change {
                reference,
                child: None,
                cause: ChangeKind::NotKnown,
                detail: NOT_IN_FILES.to_owned(),
                new: None,
            })
            .collect();
        let (has_all, known_to) =
            (earlier.has_all, earlier.known_to.unwrap_or(earlier.on).min(earlier.on));
        let (unlisted, since, as_of) = (SnapshotChild::default(), earlier.on, lists.window.as_of);
        for (reference, child) in now {
            let before = earlier.children.get(reference).unwrap_or(&unlisted);
            let then = before.circumstances.clone().unwrap_or_default();
            let differences = child.tracked.present().map(|it| it.since(&then, known_to));
            let differences = differences.unwrap_or_default();
            let one =
                Comparison { child, before, has_all, differences, policy, since, known_to, as_of };
            let merged = lists.merged.contains(&child.case.id).then(|| {
                let words = "A second case of this child was merged into this one, and is no longer listed.";
                one.change(ChangeKind::Merged, words)
            });
            all.extend(merged.into_iter().chain(one.changes()));
        }
        all.sort_by_key(|it| (it.cause, it.reference));
        let overdue = earlier.children.values().filter(|it| it.was_overdue()).count();
        Self { since, all, figures: earlier.figures, overdue }
    }

    /// Whether the child is newly listed for this reason.
    #[must_use]
    pub fn is_new(&self, child: &Entry, reason: &Reason) -> bool {
        let mut own = self.all.iter().filter(|it| it.reference == child.case.reference);
        own.any(|it| {
            it.new.is_some_and(|new| new.code == reason.code && new.matter == reason.matter)
        })
    }

    /// The changes, grouped by kind and child.
    pub fn by_child(&self) -> impl Iterator<Item = &[Change<'a>]> {
        self.all.chunk_by(|one, next| (one.cause, one.reference) == (next.cause, next.reference))
    }

    /// Each cause with one change for each of its children.
    pub fn by_cause(&self) -> impl Iterator<Item = (ChangeKind, Vec<&Change<'a>>)> {
        let groups = self.all.chunk_by(|one, next| one.cause == next.cause);
        groups.filter_map(|all| {
            Some((all.first()?.cause, all.iter().unique_by(|it| it.reference).collect()))
        })
    }
}

/// One child on two days.
struct Comparison<'a, 'b> {
    child: &'a Entry,
    before: &'b SnapshotChild,
    /// Whether the earlier snapshot has every child who was in care.
    has_all: bool,
    differences: Vec<Difference>,
    policy: &'b Policy,
    since: NaiveDate,
    /// The last day of the earlier data.
    known_to: NaiveDate,
    as_of: NaiveDate,
}

impl<'a> Comparison<'a, '_> {
    fn changes(&self) -> Vec<Change<'a>> {
        let end = self.end();
        let (of_duties, of_lists) = (self.of_duties(end.is_some()), self.of_lists(end.is_some()));
        let all = end.into_iter().chain(self.of_child()).chain(of_duties).chain(of_lists);
        all.unique_by(|it| (it.cause, it.detail.clone(), it.new.map(|it| &it.matter))).collect()
    }

    fn change(&self, cause: ChangeKind, detail: impl Into<String>) -> Change<'a> {
        let (child, detail) = (self.child, detail.into());
        Change { reference: &child.case.reference, child: Some(child), cause, detail, new: None }
    }

    /// A change that puts the child on a list.
    fn listing(
        &self,
        cause: ChangeKind,
        detail: impl Into<String>,
        reason: &'a Reason,
    ) -> Change<'a> {
        Change { new: Some(reason), ..self.change(cause, detail) }
    }

    fn has_turned(&self, age: u32) -> bool {
        let [then, now] =
            [self.since, self.as_of].map(|day| self.child.situation.age(day) >= Some(age));
        now && !then
    }

    /// The change that explains why the child has left the lists, such as the end of care. It covers every matter that
    /// has gone.
    fn end(&self) -> Option<Change<'a>> {
        let (child, before) = (self.child, self.before);
        let was_followed = before.circumstances.is_some()
            || before
                .matters
                .iter()
                .any(|it| child.matters().all(|(topic, now)| !it.is(topic, now)));
        if let Some(words) = leaving(child) {
            let is_news = was_followed || child.care.left_on() > Some(self.known_to);
            return is_news.then(|| self.change(ChangeKind::LeftCare, words));
        }
        let (cause, words) = match () {
            () if self.has_turned(ADULT_AGE) && child.matters().next().is_some() => {
                return Some(self.change(ChangeKind::TurnedAdult, "Record the end of care."));
            }
            () if self.has_turned(ADULT_AGE) => {
                (ChangeKind::TurnedAdult, "Record the end of care.")
            }
            () if !child.is_accounted_for => {
                (ChangeKind::NotKnown, "The case is closed, and no end of care is recorded.")
            }
            () if child.tracked.progress.is_some() => return None,
            () if before.circumstances.is_none() && !before.had(Topic::Wait) => return None,
            () if child.care == CareState::ShortBreaks => {
                (ChangeKind::LeftCare, "Lives at home, with short breaks.")
            }
            () => (ChangeKind::NotKnown, "The records no longer show a child in care."),
        };
        was_followed.then(|| self.change(cause, words))
    }
}
