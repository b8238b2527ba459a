//! Facts of a period of care that decide which law applies: an interim care order, a remand, and the start and the end
//! of an adoptive placement.

use chrono::NaiveDate;

use super::{CareFacts, CareValue};
use crate::care::homes::group;
use crate::care::spells::CareOnDay;
use crate::care::{CareHistory, Episode, LegalStatus, PlacementGroup};

/// Adds these facts to the other facts of a child in care.
pub(super) fn add(facts: &mut CareFacts, standing: &CareOnDay<'_>) {
    let CareOnDay { history, as_of, .. } = *standing;
    if facts.get("looked_after").is_none_or(|fact| fact.value != CareValue::Answer(true)) {
        return;
    }
    let period = standing.period();
    match standing.legal_status() {
        Some((start, LegalStatus::InterimCareOrder)) => facts.start("interim_care_order_on", start),
        Some((_, LegalStatus::Remand)) => {
            // Police detention leads up to a remand, so it counts as part of it.
            let is_other = |it| !matches!(it, LegalStatus::Remand | LegalStatus::PoliceDetention);
            if let Some(other) = period.iter().find(|it| it.legal_status.is_some_and(is_other)) {
                let yes = CareValue::Answer(true);
                facts.set("looked_after_before_remand", yes, Some(&other.source));
            }
        }
        _ => {}
    }
    if let Some(next) = after_adopters(&period) {
        facts.set_day("returned_from_adopters_on", next.started_on, Some(&next.source));
    }
    end_reviews_at_placement(facts, history, as_of);
}

/// The episode that follows the last adoptive placement, if the child has since had a home of another kind.
fn after_adopters<'a>(latest_first: &[&'a Episode]) -> Option<&'a Episode> {
    let last = latest_first.iter().position(|it| group(it) == Some(PlacementGroup::Adoptive))?;
    let mut since = latest_first.iter().take(last).rev().copied();
    since.find(|it| group(it).is_some_and(|group| group != PlacementGroup::Temporary))
}

/// A return may leave out the reviews of a child who is placed for adoption. So unless a later review is on record, reviews count
/// as known only up to the placement.
fn end_reviews_at_placement(facts: &mut CareFacts, history: &CareHistory, as_of: NaiveDate) {
    let day = |name: &str| facts.get(name).and_then(|fact| fact.value.day());
    let Some(placed) = day("placed_for_adoption_on") else { return };
    let is_returned = history.episodes.iter().any(|it| !it.source.years.is_empty());
    if is_returned
        && history.reviews.iter().all(|review| review.held_on < placed)
        && day("reviews_known_to").unwrap_or(as_of) > placed
    {
        facts.set_day("reviews_known_to", placed, None);
    }
}
