//! The further details of a booking, which are stored together as JSON: its adjournments, carers and target sitting, among
//! others.

use chrono::NaiveDate;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Map, Value, value};

use super::members::{Members, stored};
use super::{Carer, OnBehalf};
use crate::code::Code;
use crate::ids::Ids;

/// The details of a booking.
#[derive(Debug, Clone, PartialEq, Serialize)]
#[serde(rename_all = "camelCase", bound = "", remote = "Self")]
pub struct BookingDetails<I: Ids> {
    /// The sitting to which it should move after it was deferred.
    pub target: Option<Target<I>>,
    /// Its adjournments, oldest first.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub adjournments: Vec<Adjournment<I>>,
    /// Who kept it on the agenda although papers were missing.
    pub maintained: Option<Maintained>,
    /// The post that kept it on the agenda, if the user who recorded this does not hold that post.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub on_behalf: Vec<OnBehalf>,
    /// Id of the panel's recommendation.
    pub recommendation_id: Option<I::Decision>,
    /// The carers whom the request is about; empty if no one has named them.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub carers: Vec<Carer>,
    /// Which siblings have the same carers.
    pub sibling_carers: Option<SiblingCarers<I>>,
    /// The siblings' bookings with which it was once heard as one item. They still share their papers.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub formerly_with: Vec<I::Booking>,
    /// If the item was brought forward: the later day of the sitting from which the deadline for papers is still counted.
    pub papers_due_as_for: Option<NaiveDate>,
    /// Its ids in other systems.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub external_refs: Vec<I::External>,
    /// All other members, and those that cannot be read.
    #[serde(skip)]
    pub other: Map<String, Value>,
    /// Whether a member cannot be read. That stops the work on this booking, but not the lists of the council.
    #[serde(skip)]
    pub is_damaged: bool,
}

/// What a booking says about the carers of siblings. It names their bookings by digests, because a child's history and export
/// must not lead to a sibling's records.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct SiblingCarers<I: Ids> {
    /// The siblings' bookings with the same carers.
    #[serde(default = "Vec::new")]
    pub same_as_ids: Vec<I::Booking>,
    /// The siblings' bookings with other carers.
    #[serde(default = "Vec::new")]
    pub other_than_ids: Vec<I::Booking>,
}

/// The sitting to which a deferred booking should move.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Target<I: Ids> {
    pub on: NaiveDate,
    /// The sitting on that day, if it exists.
    pub sitting_id: Option<I::Sitting>,
}

/// One adjournment of an item.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Adjournment<I: Ids> {
    /// Date of the sitting.
    pub on: NaiveDate,
    pub sitting_id: I::Sitting,
    pub reason: String,
    /// What the panel has heard so far.
    pub heard: Option<String>,
}

/// The agreement to keep a booking on the agenda.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Maintained {
    /// Role that requested it.
    pub requested_by: Code,
    /// Role that approved it.
    pub decided_by: Code,
    pub on: NaiveDate,
    /// Edition of the policy that allowed it.
    pub edition: String,
}

impl<I: Ids> From<Map<String, Value>> for BookingDetails<I> {
    fn from(all: Map<String, Value>) -> Self {
        let mut all = Members::new(all);
        Self {
            target: all.take("target"),
            adjournments: all.take_or_default("adjournments"),
            maintained: all.take("maintained"),
            on_behalf: all.take_or_default("onBehalf"),
            recommendation_id: all.take("recommendationId"),
            carers: all.take_or_default("carers"),
            sibling_carers: all.take("siblingCarers"),
            formerly_with: all.take_or_default("formerlyWith"),
            papers_due_as_for: all.take("papersDueAsFor"),
            external_refs: all.take_or_default("externalRefs"),
            other: all.rest,
            is_damaged: all.has_misfit,
        }
    }
}

impl<I: Ids> Default for BookingDetails<I> {
    fn default() -> Self {
        Map::new().into()
    }
}

impl<I: Ids> Serialize for BookingDetails<I> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        stored(&self.other, Self::serialize(self, value::Serializer)).serialize(serializer)
    }
}

impl<'de, I: Ids> Deserialize<'de> for BookingDetails<I> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Option::<Map<String, Value>>::deserialize(deserializer)?.unwrap_or_default().into())
    }
}
