//! Kinds of care events, and validation of their details.
//!
//! Kinds that also occur in the statutory return use the formats of `core` (`history.rs` builds a history from them),
//! so an event recorded by hand has the same format as an imported one.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::care::{
    CodedValue, EndReason, EpisodeStart, LegalStatus, Placement, Provider,
};
use permanence_service::Fault;
use serde_json::{Map, Value};
use strum::VariantArray;

use super::origin::SOURCE;

/// Kind of event.
#[dto(code)]
#[derive(VariantArray)]
pub enum CareEventKind {
    /// A continuous period of care with one legal status and one placement.
    Episode,
    /// A statutory review that took place.
    Review,
    /// The decision that the child should be placed for adoption.
    PlacedForAdoption,
    /// An adoption.
    Adoption,
    /// Permanence achieved before this period of care.
    PreviousPermanence,
    /// A period missing from care or away without authorisation.
    Missing,
    /// A period with an allocated social worker.
    SocialWorker,
    /// A deprivation of liberty order.
    LibertyOrder,
    /// A period as an unaccompanied asylum-seeking child.
    AsylumStatus,
    /// An agreed permanence plan.
    PermanencePlan,
    /// A permanence planning meeting that took place.
    PlanningMeeting,
    /// An assessment.
    Assessment,
    /// A person connected to the child.
    ConnectedPerson,
    /// A brother or sister.
    Sibling,
}

impl CareEventKind {
    pub const ALL: &'static [Self] = Self::VARIANTS;

    #[must_use]
    pub fn parse(code: &str) -> Option<Self> {
        Self::from_code(code)
    }

    /// The members that the details may have, and those that are required.
    #[must_use]
    pub fn members(self) -> (&'static [&'static str], &'static [&'static str]) {
        match self {
            Self::Episode => (
                &[
                    "start",
                    "legalStatus",
                    "placement",
                    "provider",
                    "end",
                    "placementChange",
                    "need",
                    "provision",
                    "home",
                    "referral",
                ],
                &["legalStatus", "placement"],
            ),
            Self::Review => (&["participation"], &[]),
            Self::PlacedForAdoption => (&["reversalReason", "referral", "matchedOn"], &[]),
            Self::Adoption => (&["matchedOn", "byFormerFosterCarer"], &[]),
            Self::PreviousPermanence => (&["option", "ordered"], &["option"]),
            Self::Missing | Self::SocialWorker | Self::LibertyOrder => (&["kind"], &[]),
            Self::AsylumStatus => (&[], &[]),
            Self::PermanencePlan => {
                (&["option", "contingency", "orders", "timescale"], &["option"])
            }
            Self::PlanningMeeting => (&["attended", "outcome"], &[]),
            Self::Assessment => (&["assessment", "outcome", "person"], &["assessment"]),
            Self::ConnectedPerson | Self::Sibling => {
                (&["person", "relationship", "livesWithChild"], &["person"])
            }
        }
    }

    /// Removes the booleans of other kinds that are false: a generated client sends them although they were not set.
    pub fn drop_unset(self, details: &mut Map<String, Value>) {
        details.retain(|name, value| !self.is_unset(name, value));
    }

    fn is_unset(self, name: &str, value: &Value) -> bool {
        *value == Value::Bool(false) && !self.members().0.contains(&name)
    }

    /// Whether the details of some kind may have this member.
    pub(crate) fn is_member(name: &str) -> bool {
        name == "note" || Self::ALL.iter().any(|kind| kind.members().0.contains(&name))
    }

    /// Whether a first day is required, and whether a last day is allowed.
    fn days(self) -> (bool, bool) {
        match self {
            Self::Episode
            | Self::PlacedForAdoption
            | Self::Missing
            | Self::SocialWorker
            | Self::LibertyOrder
            | Self::PermanencePlan => (true, true),
            Self::Review | Self::PlanningMeeting | Self::Adoption => (true, false),
            Self::PreviousPermanence => (false, false),
            Self::AsylumStatus | Self::Assessment | Self::ConnectedPerson | Self::Sibling => {
                (false, true)
            }
        }
    }
}

/// Validates an event against its kind. Returns all errors, each with its position in the request body.
#[must_use]
pub fn faults(
    kind: CareEventKind,
    started_on: Option<NaiveDate>,
    ended_on: Option<NaiveDate>,
    details: &Map<String, Value>,
) -> Vec<Fault> {
    let mut faults = Vec::new();
    let mut add =
        |pointer: &str, code, message: &str| faults.push(Fault::new(pointer, code, message));
    let (needs_start, may_end) = kind.days();
    if needs_start && started_on.is_none() {
        add("/startedOn", "required", "The first day is required for this kind of event.");
    }
    if !may_end && ended_on.is_some() {
        add("/endedOn", "not_of_this_kind", "This kind of event has no last day.");
    }
    if started_on.zip(ended_on).is_some_and(|(first, last)| last < first) {
        add("/endedOn", "before_start", "The last day is before the first day.");
    }
    let (may, must) = kind.members();
    for name in must.iter().filter(|name| !details.contains_key(**name)) {
        let pointer = member_pointer(name);
        add(&pointer, "required", "This field is required for this kind of event.");
    }
    for (name, value) in details.iter().filter(|(name, value)| !kind.is_unset(name, value)) {
        let pointer = member_pointer(name);
        if name != "note" && name != SOURCE && !may.contains(&name.as_str()) {
            add(&pointer, "not_of_this_kind", "This field is not allowed for this kind of event.");
        } else if !is_of_its_set(name, value) {
            add(
                &pointer,
                "unknown_code",
                "This is not a code of the statutory return (SSDA903), or the description of exactly one.",
            );
        }
    }
    faults
}

/// Whether a value is allowed, for members that use a code set of the statutory return.
fn is_of_its_set(name: &str, value: &Value) -> bool {
    fn known<T: CodedValue>(code: &str) -> bool {
        T::ALL.iter().any(|value| value.code() == code)
    }
    let Some(code) = value.as_str() else {
        return true;
    };
    match name {
        "start" => known::<EpisodeStart>(code),
        "legalStatus" => known::<LegalStatus>(code),
        "placement" => known::<Placement>(code),
        "provider" => known::<Provider>(code),
        "end" => known::<EndReason>(code),
        _ => true,
    }
}

/// The position of a member of the details in a request.
pub(crate) fn member_pointer(name: &str) -> String {
    format!("/details/{}", name.replace('~', "~0").replace('/', "~1"))
}
