//! Chooses the carers' names for a letter about a decision on carers.
//! These are the carers whom the panel considered, who need not be the child's present ones.
//! Adopters' names are hidden from a letter that the child's family may read.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_core::Code;
use permanence_core::contract::code::is_about_carers;
use permanence_core::rulebook::Policy;
use permanence_service::case_people::is_same_post;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::Map;

use crate::bookings::carers::{RequestSubject, names, present};
use crate::bookings::record::{Booking, about_in};
use crate::decisions::record::Decision;

/// The words that mark a role as a member of staff. Any other role may be the child's family.
const POSTS: [&str; 9] = [
    "worker",
    "manager",
    "officer",
    "finder",
    "lawyer",
    "adviser",
    "administrator",
    "chair",
    "service",
];

/// The names that the records give each role.
type NamesByRole = BTreeMap<String, Vec<String>>;

/// The carers of a decision.
pub(super) struct DecisionCarers {
    names: Vec<String>,
    are_adopters: bool,
    are_foster_carers: bool,
    are_next: bool,
    /// Whether the child lives with these carers, so that the records of the present carers are about them.
    have_child: bool,
}

impl DecisionCarers {
    /// Finds the carers of a decision; `None` if it is not about carers. `placed_on` is the day of the child's last move.
    pub(super) async fn of(
        context: &CouncilContext,
        decision: &Decision,
        booking: Option<&Booking>,
        child: &Child,
        placed_on: Option<NaiveDate>,
    ) -> Result<Option<Self>, ServiceError> {
        let (details, none) = (&decision.details, Map::new());
        let kind = booking.map(|it| &it.request_type).or(details.request_type.as_ref());
        let Some(kind) = kind else { return Ok(None) };
        let about = about_in(
            details.facts.as_ref().unwrap_or(&none),
            booking.map_or(&none, |it| &it.facts),
        );
        let request =
            RequestSubject::new(context.policy(decision.decided_on)?, kind, about.as_ref());
        if !request.is_about_carers() {
            return Ok(None);
        }
        let present = present(context, child, context.services.today()).await?;
        let asked_on =
            booking.map_or(decision.decided_on, |it| it.booked_on.min(decision.decided_on));
        let have_child = match details.carers.is_empty() {
            // The decision names no carers. The case's present carers may be others, so they must not be assumed.
            true => {
                !request.is_about_next_carers() && placed_on <= Some(asked_on) && present.is_empty()
            }
            false if present.is_empty() => {
                !request.is_about_next_carers() && placed_on <= Some(asked_on)
            }
            false => present.iter().any(|it| details.carers.iter().any(|own| own.is_same_as(it))),
        };
        Ok(Some(Self {
            names: names(&details.carers),
            are_adopters: request.is_about_adopters(),
            are_foster_carers: request.is_about_foster_carers(),
            are_next: request.is_about_next_carers(),
            have_child,
        }))
    }

    /// Replaces the present carers in `named` with the carers of the decision.
    /// Returns their names if the letter may print them. `attended` has the people who came for the item.
    pub(super) fn address(
        self,
        policy: &Policy,
        addressees: &[Code],
        copies: &[Code],
        attended: &NamesByRole,
        named: &mut NamesByRole,
    ) -> Vec<String> {
        let is_theirs = |role: &Code| self.is_their_role(policy, role.as_str());
        let is_staff = |role: &Code| role.as_str().split('_').any(|word| POSTS.contains(&word));
        let is_private = addressees.iter().all(is_theirs)
            && copies.iter().all(|it| is_theirs(it) || is_staff(it));
        let is_hidden = self.are_adopters && !is_private;
        for role in addressees.iter().chain(copies) {
            let there =
                attended.get(role.as_str()).filter(|_| !self.are_next).cloned().unwrap_or_default();
            let names = match is_theirs(role) {
                true if is_hidden => Vec::new(),
                true if !self.names.is_empty() => self.names.clone(),
                false if !is_same_post(role.as_str(), "supervising_social_worker") => continue,
                _ if self.have_child => continue,
                _ => there,
            };
            named.insert(role.to_string(), names);
        }
        if is_hidden { Vec::new() } else { self.names }
    }

    /// Whether a letter is addressed to the carers, although the decision does not name them.
    pub(super) fn lacks(&self, policy: &Policy, addressees: &[Code]) -> bool {
        self.names.is_empty() && addressees.iter().any(|it| self.is_their_role(policy, it.as_str()))
    }

    fn is_their_role(&self, policy: &Policy, role: &str) -> bool {
        match role {
            "previous_carer" => false,
            "current_carer" => self.have_child,
            "foster_carer" => self.are_foster_carers,
            _ => {
                is_about_carers(policy.dictionary().vocabulary(), role) || role.contains("adopter")
            }
        }
    }
}
