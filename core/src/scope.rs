//! Scopes: the period to which a fact, a form, a decision or a task belongs, such as a placement. It stops applying when
//! that period ends.
//!
//! The [timeline](crate::care::Timeline) of a child knows when each of these spans ended.
//!
//! Each kind of placement has its own scope, because a match is recorded before the move and must not end with the old
//! placement. A built rulebook has its scopes as code lists, because a library built with 1.4.0 refuses
//! a rulebook with a key that it does not know.

use chrono::NaiveDate;
use schemars::JsonSchema;
use serde::de::IntoDeserializer;
use serde::de::value::{Error, StrDeserializer};
use serde::{Deserialize, Serialize};
use serde_json::Value;

use crate::contract::record::{FIRST_SAVED_ON, Record, RecordKind, day};
use crate::facts::Dictionary;

/// What something belongs to. It counts until that has ended. What is recorded for a kind of placement before the child moves
/// in belongs to the coming placement.
#[derive(
    Debug, Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Scope {
    /// The child: it always counts.
    Child,
    /// One time in care, with the days that lead up to it. This is the default.
    #[default]
    TimeInCare,
    /// One plan, until the next with another option.
    Plan,
    /// The time with the present carers.
    Placement,
    /// The present plan with the present carers, until either changes.
    PlanAndPlacement,
    /// One placement for adoption.
    AdoptivePlacement,
    /// One placement with foster carers who are approved to adopt.
    EarlyPermanencePlacement,
    /// One long-term match: with the present foster carers, or with those to whom the child moves for the long term.
    LongTermPlacement,
    /// One placement with a relative or friend.
    ConnectedPlacement,
    /// One placement with a parent.
    ParentPlacement,
    /// One placement in a children's home.
    ResidentialPlacement,
    /// The time with one legal status.
    LegalStatus,
    /// One plan, with up to four weeks before it. A date with `per: plan` has this scope.
    PreparedPlan,
    /// The same for a placement.
    PreparedPlacement,
    /// The same for a legal status.
    PreparedLegalStatus,
}

/// What can have a scope.
#[derive(
    Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, JsonSchema,
)]
#[serde(rename_all = "snake_case")]
pub enum Scoped {
    /// Facts. One without a scope has that of the form, request or task that gives it.
    Facts,
    /// Forms.
    Forms,
    /// Types of request, with their bookings, papers and decisions.
    Requests,
    /// Tasks. An action of a decision ends with a placement only if it has such a scope.
    Tasks,
}

/// The kinds of care event that are the history of a child, or the family, and so belong to no span.
const OF_THE_CHILD: [&str; 6] =
    ["adoption", "asylum_status", "connected_person", "episode", "previous_permanence", "sibling"];

impl Scope {
    /// The scope with this code.
    pub fn from_code(code: &str) -> Option<Self> {
        let code: StrDeserializer<'_, Error> = code.into_deserializer();
        Self::deserialize(code).ok()
    }

    /// Whether it is a kind of placement, whose approval can be recorded before the child moves in.
    pub fn follows_carers(self) -> bool {
        (Self::AdoptivePlacement..=Self::ResidentialPlacement).contains(&self)
    }

    /// Whether it ends when the child leaves some carers.
    pub fn is_about_carers(self) -> bool {
        self.follows_carers() || matches!(self, Self::Placement | Self::PlanAndPlacement)
    }

    /// Its code, such as `time_in_care`.
    pub fn code(self) -> String {
        serde_json::json!(self).as_str().unwrap_or_default().to_owned()
    }
}

impl Scoped {
    pub(crate) const ALL: [Self; 4] = [Self::Facts, Self::Forms, Self::Requests, Self::Tasks];

    /// The code list in which a built rulebook has these scopes: each name is a code, and its scope the group.
    pub const fn list(self) -> &'static str {
        match self {
            Self::Facts => "scopes_of_facts",
            Self::Forms => "scopes_of_forms",
            Self::Requests => "scopes_of_requests",
            Self::Tasks => "scopes_of_tasks",
        }
    }
}

impl Record {
    /// The text of a member, by its name in camel case.
    pub fn text(&self, member: &str) -> Option<&str> {
        self.members.get(member)?.as_str()
    }

    /// The scope of its form, its task or its request.
    pub fn scope(&self, dictionary: &Dictionary) -> Scope {
        let of = |what: Scoped, member: &str| dictionary.scope(what, self.text(member)?);
        let stated = match self.kind {
            RecordKind::CareEvent => {
                self.text("kind").filter(|kind| OF_THE_CHILD.contains(kind)).map(|_| Scope::Child)
            }
            RecordKind::Form => of(Scoped::Forms, "form"),
            RecordKind::FollowUp => {
                of(Scoped::Tasks, "code").or_else(|| of(Scoped::Requests, "requestType"))
            }
            _ => of(Scoped::Requests, "requestType"),
        };
        stated.unwrap_or_default()
    }

    /// The day that decides which plan, placement or time in care the record belongs to.
    pub fn day_in_timeline(&self, dictionary: &Dictionary, as_of: NaiveDate) -> NaiveDate {
        let member = |name: &str| day(&self.get(name, dictionary, as_of)?);
        match self.kind {
            // A form about a meeting can be written long after it.
            RecordKind::Form => (dictionary.recorded().iter())
                .filter(|entry| entry.dated_by.is_some() && entry.selects(self, dictionary, as_of))
                .filter_map(|entry| member(entry.dated_by.as_ref()?.as_str()))
                .max()
                .or_else(|| member(FIRST_SAVED_ON))
                .map_or(self.date, |held_on| held_on.min(self.date)),
            RecordKind::TrackerEntry => member("left_on").unwrap_or(as_of),
            RecordKind::CareEvent if self.text("kind") == Some("assessment") => {
                member("ended_on").unwrap_or(self.date)
            }
            // A recommendation may be decided weeks later, but it is about the child as the panel found them.
            RecordKind::Decision => member("panel_date").unwrap_or(self.date),
            // A booking and its papers are about the child as the panel finds them.
            _ => member("panel_date").map_or(self.date, |held_on| held_on.max(self.date)),
        }
    }

    /// The scope of a value that this record gives a fact, and the day that decides which span of that scope the value belongs
    /// to.
    pub fn scope_and_day_of(
        &self,
        fact: &str,
        value: &Value,
        dictionary: &Dictionary,
        as_of: NaiveDate,
    ) -> (Scope, NaiveDate) {
        let own = self.day_in_timeline(dictionary, as_of);
        match dictionary.scope(Scoped::Facts, fact) {
            Some(scope) if matches!(self.kind, RecordKind::Form | RecordKind::TrackerEntry) => {
                (scope, day(value).map_or(own, |on| on.min(own.max(self.date))))
            }
            Some(scope) => (scope, own),
            // The short format gives this suffix to hearings under `earlier_counts`, which count for the child's whole life.
            None if fact.ends_with("_ever") => (Scope::Child, own),
            None => (self.scope(dictionary), own),
        }
    }
}
