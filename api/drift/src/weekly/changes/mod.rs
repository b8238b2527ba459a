//! The one comparison between weeks, by child and matter. Each change has its reason.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::care::{ADULT_AGE, CareState};
use permanence_core::weekly::{Practice, Reason, WaitState, long_date};

use super::lists::{Entry, Weekly};
use super::snapshot::{Listed, Matter, Snapshot, Topic};
use super::tracked::UNLISTED_PLACEMENT;
use super::words::{home, leaving};

/// The age from which the law allows supported accommodation.
const BAN_ENDS_AT: u32 = 16;
/// The matters of the warnings that need a known plan.
const OF_THE_PLAN: [&str; 3] =
    ["plan_and_legal_status_disagree", "plan_and_placement_disagree", "plan_past_its_date"];
const NOT_IN_FILES: &str = "The files no longer have this child, and show no end of care.";

/// Why something changed, in the order in which a page lists them.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Cause {
    NewlyOverdue,
    NewDuty,
    NewWarning,
    AcceptanceEnded,
    ToConfirm,
    NewQuestion,
    Home,
    LeftCare,
    DutyDone,
    DutyEnded,
    Accepted,
    Answered,
    WarningEnded,
    StillWaiting,
    Independent,
    TurnedAdult,
    Merged,
    NotKnown,
}

pub struct Change<'a> {
    pub reference: &'a str,
    /// `None` if the records no longer have the child.
    pub child: Option<&'a Entry>,
    pub cause: Cause,
    /// What happened, in sentences.
    pub detail: String,
    /// The reason for which the child is newly on a list.
    new: Option<&'a Reason>,
}

/// All changes since an earlier day, by cause and reference.
pub struct Changes<'a> {
    pub since: NaiveDate,
    pub all: Vec<Change<'a>>,
}

impl Cause {
    #[must_use]
    pub const fn label(self) -> &'static str {
        match self {
            Self::NewlyOverdue => "Newly overdue",
            Self::NewDuty => "New duty of a named child",
            Self::NewWarning => "New warning for a named child",
            Self::AcceptanceEnded => "Delay no longer accepted",
            Self::NewQuestion => "New question",
            Self::ToConfirm => "Was waiting, now a match to confirm",
            Self::DutyEnded => "Duty ended by age",
            Self::Home => "Permanent home",
            Self::LeftCare => "Left care",
            Self::DutyDone => "Duty done",
            Self::Accepted => "Delay accepted",
            Self::Answered => "Question ended",
            Self::WarningEnded => "Warning ended",
            Self::StillWaiting => "Warning ended, still waiting",
            Self::Independent => "Preparing for independence",
            Self::TurnedAdult => "Turned 18",
            Self::Merged => "Records merged",
            Self::NotKnown => "No longer known",
        }
    }
}

impl<'a> Changes<'a> {
    #[must_use]
    pub fn between(earlier: &'a Snapshot, lists: &'a Weekly) -> Self {
        let now: BTreeMap<&str, &Entry> =
            lists.children().map(|it| (it.case.reference.as_str(), it)).collect();
        let absent = earlier.children.keys().filter(|it| !now.contains_key(it.as_str()));
        let mut all: Vec<Change<'a>> = absent
            .map(|reference| Change {
                reference,
                child: None,
                cause: Cause::NotKnown,
                detail: NOT_IN_FILES.to_owned(),
                new: None,
            })
            .collect();
        let unlisted = Listed::default();
        for (reference, child) in now {
            if lists.merged.contains(&child.case.id) {
                let detail = "A second case of this child was merged into this one, and is no longer listed.".to_owned();
                all.push(Change {
                    reference,
                    child: Some(child),
                    cause: Cause::Merged,
                    detail,
                    new: None,
                });
            }
            let before = earlier.children.get(reference).unwrap_or(&unlisted);
            all.extend(
                Comparison { child, before, since: earlier.on, as_of: lists.window.as_of }
                    .changes(),
            );
        }
        all.sort_by_key(|it| (it.cause, it.reference));
        Self { since: earlier.on, all }
    }

    /// Whether the child is newly listed for this reason.
    #[must_use]
    pub fn is_new(&self, child: &Entry, reason: &Reason) -> bool {
        let mut own = self.all.iter().filter(|it| it.reference == child.case.reference);
        own.any(|it| {
            it.new.is_some_and(|new| new.code == reason.code && new.matter == reason.matter)
        })
    }

    /// Each cause with one change for each of its children.
    pub fn by_cause(&self) -> impl Iterator<Item = (Cause, Vec<&Change<'a>>)> {
        let groups = self.all.chunk_by(|one, next| one.cause == next.cause);
        groups.filter_map(|all| {
            Some((all.first()?.cause, all.iter().unique_by(|it| it.reference).collect()))
        })
    }
}

/// One child on two days.
struct Comparison<'a, 'b> {
    child: &'a Entry,
    before: &'b Listed,
    since: NaiveDate,
    as_of: NaiveDate,
}

impl<'a> Comparison<'a, '_> {
    fn changes(&self) -> Vec<Change<'a>> {
        let child = self.child;
        let change = |(cause, detail), new| Change {
            reference: &child.case.reference,
            child: Some(child),
            cause,
            detail,
            new,
        };
        let ended = self
            .before
            .matters
            .iter()
            .filter(|it| !self.now().any(|(topic, now)| self.is_same(it, topic, now)));
        let found_home = self.has_found_home().then(|| (Cause::Home, home(child)));
        let ended =
            ended.filter_map(|it| self.end_of(it)).chain(found_home).map(|it| change(it, None));
        let begun = self.now().filter_map(|(topic, reason)| {
            let (cause, detail) = self.start_of(topic, reason)?;
            Some(change((cause, detail), (cause <= Cause::NewQuestion).then_some(reason)))
        });
        begun
            .chain(ended)
            .unique_by(|it| (it.cause, it.detail.clone(), it.new.map(|it| &it.matter)))
            .collect()
    }

    fn now(&self) -> impl Iterator<Item = (Topic, &'a Reason)> {
        self.child.matters()
    }

    /// A report of version 1.0 had a missing plan under questions, and cannot have had a duty that fell due later.
    fn is_same(&self, matter: &Matter, topic: Topic, reason: &Reason) -> bool {
        match (&matter.name, topic) {
            (None, Topic::Duty) if self.child.tracked.is_question(reason) => {
                matter.topic != Topic::Wait
            }
            (None, Topic::Duty) => matter.topic == topic && reason.due_on < Some(self.since),
            _ => matter.is(topic, reason),
        }
    }

    fn has_found_home(&self) -> bool {
        !self.before.has_home
            && self.child.tracked.state() == Some(WaitState::HasHome)
            && self.before.matters.iter().any(|it| it.name.is_some())
    }

    fn has_turned(&self, age: u32) -> bool {
        let [then, now] =
            [self.since, self.as_of].map(|day| self.child.situation.age(day) >= Some(age));
        now && !then
    }

    fn turned_adult(&self) -> Option<(Cause, String)> {
        self.has_turned(ADULT_AGE)
            .then(|| (Cause::TurnedAdult, "Record the end of care.".to_owned()))
    }

    /// The change of a matter that the child has now.
    fn start_of(&self, topic: Topic, reason: &Reason) -> Option<(Cause, String)> {
        let was_accepted = self
            .before
            .matters
            .iter()
            .find(|it| self.is_same(it, topic, reason))
            .map(|it| it.is_accepted);
        let was_waiting = self.before.matters.iter().any(|it| it.topic == Topic::Wait);
        let was_named = !self.before.matters.is_empty();
        let cause = match (was_accepted, reason.accepted_until, topic) {
            (Some(true), Some(_), _) | (Some(false), None, _) => return None,
            (_, Some(day), _) => {
                return Some((
                    Cause::Accepted,
                    format!("Until {}: {}", long_date(day), reason.message),
                ));
            }
            (Some(true), None, _) => Cause::AcceptanceEnded,
            (.., Topic::Question) if self.turned_adult().is_some() => return self.turned_adult(),
            (.., Topic::Question) if was_waiting && reason.matter == Practice::SAME_CARER => {
                Cause::ToConfirm
            }
            (.., Topic::Question) => Cause::NewQuestion,
            (.., Topic::Duty) if was_named => Cause::NewDuty,
            (.., Topic::Wait)
                if was_waiting
                    && reason.matter == Practice::WHOLE_WAIT
                    && self.child.tracked.waiting.len() == 1 =>
            {
                Cause::StillWaiting
            }
            (.., Topic::Wait) if was_named => Cause::NewWarning,
            _ => Cause::NewlyOverdue,
        };
        let event = self.setback().filter(|_| topic == Topic::Wait);
        Some((cause, event.iter().chain([&reason.message]).join(" ")))
    }

    /// What has made the child wait again since the earlier day.
    fn setback(&self) -> Option<String> {
        let progress = self.child.tracked.progress.as_ref()?;
        let events = [
            ("Came into care", progress.in_care_since),
            ("The permanent placement ended", progress.home_lost_on),
        ];
        events.into_iter().find_map(|(what, on)| {
            Some(format!("{what} on {}.", long_date(on.filter(|it| *it > self.since)?)))
        })
    }

    /// Whether a warning that follows from the plan has ended only because the plan is no longer known.
    fn has_lost_plan(&self, matter: &Matter) -> bool {
        let tracked = &self.child.tracked;
        matter.name.as_ref().is_some_and(|it| OF_THE_PLAN.contains(&it.as_str()))
            && tracked.progress.as_ref().is_some_and(|it| it.has_plan != Some(true))
            && tracked.state() != Some(WaitState::Waiting)
            && tracked.waiting.is_empty()
            && !self.has_found_home()
    }

    /// Why a matter of the earlier day is no longer listed; `None` if another change says it, or the child waits as before.
    fn end_of(&self, matter: &Matter) -> Option<(Cause, String)> {
        let (child, label) = (self.child, matter.name.as_ref().map(Code::label));
        if let Some(words) = leaving(child) {
            return Some((Cause::LeftCare, words));
        }
        match matter.topic {
            _ if !child.not_in_files.is_empty() => Some((Cause::NotKnown, NOT_IN_FILES.to_owned())),
            _ if self.turned_adult().is_some() => self.turned_adult(),
            _ if !child.is_accounted_for => Some((
                Cause::NotKnown,
                "The case is closed, and no end of care is recorded.".to_owned(),
            )),
            // The new question says it.
            Topic::Duty
                if child.tracked.questions.iter().any(|it| {
                    it.code == UNLISTED_PLACEMENT && Some(&it.matter) == matter.name.as_ref()
                }) =>
            {
                None
            }
            Topic::Wait if self.has_lost_plan(matter) => Some((
                Cause::NotKnown,
                "The plan is now missing or cannot be read, so the child may still be waiting."
                    .to_owned(),
            )),
            Topic::Duty => {
                Some(self.end_of_duty(matter.name.as_ref(), label.as_deref().unwrap_or("The duty")))
            }
            Topic::Wait if child.care == CareState::ShortBreaks => {
                Some((Cause::LeftCare, "Lives at home, with short breaks.".to_owned()))
            }
            Topic::Wait if matter.name.as_ref().is_some_and(|it| it == Practice::WHOLE_WAIT) => {
                self.end_of_warning("The limit for the wait")
            }
            Topic::Wait => self.end_of_warning(label.as_deref().unwrap_or("The warning")),
            Topic::Question
                if matter.name.as_ref().is_some_and(|it| it == Practice::SAME_CARER) =>
            {
                let words =
                    "The placement or the plan has changed, and no permanent home is recorded.";
                (!self.has_found_home()).then(|| (Cause::Answered, words.to_owned()))
            }
            Topic::Question => Some((
                Cause::Answered,
                format!(
                    "{}: the records now settle it.",
                    label.as_deref().unwrap_or("The question")
                ),
            )),
        }
    }

    fn end_of_duty(&self, name: Option<&Code>, label: &str) -> (Cause, String) {
        let (now, tracked) = (&self.child.now, &self.child.tracked);
        let is_done = match name {
            Some(name) => now.has_resolved(name, self.since),
            None => now.unknown.iter().all(|it| self.child.unchecked.has_reason(it)),
        };
        if !is_done {
            return (
                Cause::NotKnown,
                format!("{label}: the records no longer show whether it is overdue."),
            );
        }
        let is_supported = self
            .child
            .situation
            .placement
            .as_ref()
            .is_some_and(|it| it == "supported_accommodation");
        if name.map_or(is_supported, |it| it == "unregistered_accommodation")
            && self.has_turned(BAN_ENDS_AT)
        {
            return (Cause::DutyEnded, format!("{label}: the ban ended on the 16th birthday."));
        }
        let reviewed_on = tracked.progress.as_ref().and_then(|it| it.last_review_on);
        let what = match reviewed_on.filter(|_| name.is_some_and(|it| it == "statutory_review")) {
            Some(day) => format!("last held on {}", long_date(day)),
            None => "no longer overdue".to_owned(),
        };
        let waits = if tracked.state() == Some(WaitState::Waiting) {
            " The child has no permanent home yet."
        } else {
            ""
        };
        (Cause::DutyDone, format!("{label}: {what}.{waits}"))
    }

    fn end_of_warning(&self, label: &str) -> Option<(Cause, String)> {
        let tracked = &self.child.tracked;
        let Some((wait, progress)) = tracked.wait.as_ref().zip(tracked.progress.as_ref()) else {
            return Some((
                Cause::NotKnown,
                "The records no longer show a child in care.".to_owned(),
            ));
        };
        let was_asked = self.before.matters.iter().any(|it| it.topic == Topic::Question);
        let was_open =
            self.before.matters.iter().any(|it| it.topic == Topic::Wait && !it.is_accepted);
        match wait.state {
            _ if self.has_found_home() || !tracked.waiting.is_empty() => None,
            _ if !was_open && !tracked.accepted.is_empty() => None,
            WaitState::Unconfirmed if !was_asked => None,
            WaitState::HasHome if self.before.has_home => Some((
                Cause::WarningEnded,
                format!("{label}: no longer applies. {}", home(self.child)),
            )),
            WaitState::HasHome => Some((Cause::Home, home(self.child))),
            WaitState::Independent => {
                Some((Cause::Independent, "Counted apart, without a permanent home.".to_owned()))
            }
            _ => Some((
                Cause::StillWaiting,
                format!(
                    "{label}: no longer applies. {}, and without a permanent home for {}.",
                    progress.stage.label(),
                    wait.words
                ),
            )),
        }
    }
}
