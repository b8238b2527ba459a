//! One generic form for all of a child's records (forms, decisions, tasks, care events): a kind, a date and named members. The
//! entries under `recorded` in a rulebook select records in this form and turn them into facts.

use std::borrow::Cow;

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value, json};

use super::code::{is_favourable, postpones, with_linked};
use crate::code::{Code, camel, is_camel};
use crate::facts::Dictionary;

/// The member with the date of a record.
pub const DATE: &str = "date";
/// The member of a form with the day on which it was first submitted. A correction changes the form's date, but not the plan or
/// placement that it belongs to.
pub const FIRST_SAVED_ON: &str = "first_saved_on";
/// The member that is true for the records of the booking that a question is about.
pub const THIS_BOOKING: &str = "this_booking";
/// The member of a recommendation with the day on which the decision maker received it with the approved minutes.
pub const MINUTES_RECEIVED_ON: &str = "minutes_received_on";
/// The member of a recommendation with the day of the decision on it.
pub const DECISION_ON: &str = "decision_on";
/// The member that is true for a decision from before the council used this service. Such a decision has no booking and no tasks.
pub const HISTORY: &str = "history";

/// The member that is true for a task that a person has cancelled. An entry of `recorded` selects such a task only if it names
/// this member.
pub const DROPPED: &str = "dropped";

/// The member with what the panel decided, if it also asked to see the case again.
pub(super) const LINKED_OUTCOME: &str = "linked_outcome";

/// The member of a decision that was stored before a booking could say what it is about.
pub const UPGRADED: &str = "upgraded";

/// The values of the member `kind` of a care event.
pub const CARE_EVENT_KINDS: [&str; 14] = [
    "episode",
    "review",
    "placed_for_adoption",
    "adoption",
    "previous_permanence",
    "missing",
    "social_worker",
    "liberty_order",
    "asylum_status",
    "permanence_plan",
    "planning_meeting",
    "assessment",
    "connected_person",
    "sibling",
];

/// The members that hold the date of a later step. They count as absent before that date.
const LATER: [&str; 6] =
    ["confirmed_on", "ended_on", "left_on", "signed_off_on", MINUTES_RECEIVED_ON, DECISION_ON];

/// A kind of record about a child.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum RecordKind {
    /// A care event, dated with its start.
    CareEvent,
    /// A submitted form, dated with its last change.
    Form,
    /// A booking that is on the list or decided, dated with the day on which it was made.
    Booking,
    /// A paper for a booking, dated with its arrival.
    Paper,
    /// Legal advice on a booking.
    LegalAdvice,
    /// What a panel recommends.
    Recommendation,
    /// A decision that is not withdrawn.
    Decision,
    /// The chair's approval of the minutes on a child.
    MinutesApproval,
    /// A completed action, letter, record, distribution or notice. With `dropped: true` under `where`, one that a person cancelled.
    FollowUp,
    /// An entry on a tracker, dated with the day on which the child joined.
    TrackerEntry,
    /// Feedback on a tracker entry.
    TrackerFeedback,
    /// A move to another section of a tracker, or off it.
    TrackerMove,
    /// An exception report.
    ExceptionReport,
}

impl RecordKind {
    /// The members that every record of this kind can have, beside [`DATE`].
    pub fn members(self) -> Vec<&'static str> {
        let own: &[&str] = match self {
            Self::CareEvent => &[
                "kind",
                "ended_on",
                "start",
                "end",
                "legal_status",
                "placement",
                "provider",
                "placement_change",
                "participation",
                "reversal_reason",
                "matched_on",
                "by_former_foster_carer",
                "option",
                "contingency",
                "orders",
                "timescale",
                "attended",
                "outcome",
                "assessment",
                "person",
                "relationship",
                "lives_with_child",
            ],
            Self::Form => &["form", FIRST_SAVED_ON],
            Self::Booking => &["status"],
            Self::Paper => &["document", "approved_by", "contents"],
            Self::LegalAdvice => &["kind", "given_by", "confirmed_on"],
            Self::Recommendation | Self::Decision => &[
                "outcome",
                "postponed",
                "favourable",
                "outside_panel",
                HISTORY,
                "decided_by",
                "review_on",
                "timescale",
            ],
            Self::MinutesApproval => &[],
            Self::FollowUp => &["kind", "code", "sent_to", DROPPED],
            Self::TrackerEntry => &["tracker", "section", "added_by", "left_on"],
            Self::TrackerFeedback => &["tracker", "section", "given_by"],
            Self::TrackerMove => &["tracker", "from_section", "to_section", "meeting_on"],
            Self::ExceptionReport => {
                &["code", "clauses", "accepted_until", "signed_off_on", "approved_by"]
            }
        };
        let of_booking = ["request_type", "panel", "panel_date", THIS_BOOKING];
        let later = [MINUTES_RECEIVED_ON, DECISION_ON];
        let own =
            own.iter().copied().chain(later.into_iter().filter(|_| self == Self::Recommendation));
        own.chain(of_booking.into_iter().filter(|_| self.has_booking())).collect()
    }

    /// Whether the facts that are sent with a record of this kind also count as its members.
    pub fn has_facts(self) -> bool {
        matches!(self, Self::Booking | Self::Recommendation | Self::Decision | Self::FollowUp)
    }

    fn has_booking(self) -> bool {
        self.has_facts() || matches!(self, Self::Paper | Self::LegalAdvice | Self::MinutesApproval)
    }
}

/// A record about a child.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Record {
    /// Its kind.
    pub kind: RecordKind,
    /// The day on which it happened. It does not exist on earlier days.
    pub date: NaiveDate,
    /// Its members, with names in camel case.
    pub members: Map<String, Value>,
}

impl Record {
    /// A record without members.
    pub fn new(kind: RecordKind, date: NaiveDate) -> Self {
        Self { kind, date, members: Map::new() }
    }

    /// Sets the member with this name in snake case, unless the value is null.
    #[must_use]
    pub fn with(mut self, name: &str, value: impl Serialize) -> Self {
        let value = json!(value);
        if !value.is_null() {
            self.members.insert(camel(name), value);
        }
        self
    }

    /// Adds the content of a form or the facts of a request. The record's own members take precedence.
    #[must_use]
    pub fn with_content(mut self, content: Map<String, Value>) -> Self {
        for (name, value) in content {
            self.members.entry(name).or_insert(value);
        }
        self
    }

    /// The member with this name in snake case as of a day; `None` if it is absent or null.
    pub fn get(&self, name: &str, dictionary: &Dictionary, as_of: NaiveDate) -> Option<Value> {
        self.find(name, dictionary, as_of).map(Cow::into_owned)
    }

    /// Like [`Self::get`], without copying the value.
    pub(crate) fn find(
        &self,
        name: &str,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Option<Cow<'_, Value>> {
        let outcome = || Code::new(self.members.get("outcome")?.as_str()?).ok();
        let decides = matches!(self.kind, RecordKind::Decision | RecordKind::Recommendation);
        let value = match name {
            DATE => Cow::Owned(json!(self.date)),
            "postponed" if decides => Cow::Owned(json!(postpones(dictionary, &outcome()?))),
            "favourable" if decides => {
                let outcome = self.effective_outcome(dictionary, as_of)?;
                Cow::Owned(json!(is_favourable(dictionary, &outcome)))
            }
            _ => {
                // A record has few members, so comparing each is faster than a look-up by the converted name.
                let own = self.members.iter().find(|(wire, _)| is_camel(name, wire));
                Cow::Borrowed(own.map(|(_, value)| value).or_else(|| self.older(name, dictionary))?)
            }
        };
        let is_ahead = LATER.contains(&name) && day(&value).is_some_and(|day| day > as_of);
        (!value.is_null() && !is_ahead).then_some(value)
    }

    /// Whether the record is a task that a person has cancelled. It was not done, so it must not give the facts of a completed
    /// task.
    pub fn is_dropped(&self) -> bool {
        self.kind == RecordKind::FollowUp && self.members.get(DROPPED) == Some(&Value::Bool(true))
    }

    /// The outcome that counts for the request of a decision or a recommendation. A panel can decide a request and also ask to
    /// see the case again.
    pub(crate) fn effective_outcome(
        &self,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> Option<Code> {
        let code = |value: &Value| Code::new(value.as_str()?).ok();
        let outcome = code(self.members.get("outcome")?)?;
        let linked: Vec<Code> = match self.find(LINKED_OUTCOME, dictionary, as_of).as_deref() {
            Some(Value::Array(all)) => all.iter().filter_map(code).collect(),
            one => one.and_then(code).into_iter().collect(),
        };
        Some(with_linked(dictionary, &outcome, linked.iter()).clone())
    }

    /// A fact that was sent under one of its older names.
    fn older(&self, name: &str, dictionary: &Dictionary) -> Option<&Value> {
        let names = &self.kind.has_facts().then(|| dictionary.get(name))??.aliases;
        names.iter().find_map(|older| self.members.get(&older.camel()))
    }
}

/// The day that a JSON value names.
pub fn day(value: &Value) -> Option<NaiveDate> {
    value.as_str()?.parse().ok()
}
