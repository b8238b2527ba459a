//! Builds the adoption data for the Department for Education's children's social care API, as one JSON object for each child.
//!
//! The limits are those of DFE-Digital/children-in-social-care-schemas, openapi.json 1.0.1.
//! No id is invented or shortened, because the department would store the data under another child or referral.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools as _;
use permanence_cases::external::{CHILD_ID, EPISODE_ID};
use serde_json::{Map, Value, json};

use super::steps::PermanenceSteps;
use super::unsent::UnsentCause;

/// Maximum number of children in one request.
pub(super) const BATCH_SIZE: usize = 100;

/// The object of each child with steps to adoption, or all causes why there is none.
pub(super) fn children(
    steps: &[PermanenceSteps],
) -> Vec<(&PermanenceSteps, Result<Value, Vec<UnsentCause>>)> {
    let steps: Vec<&PermanenceSteps> = steps.iter().filter(|one| one.is_adoption()).collect();
    let by_child = || steps.chunk_by(|one, next| one.case_id == next.case_id);
    let uses = by_child().filter_map(|all| child_id(all.last()?).ok()).counts();
    let mut children = Vec::new();
    for (latest, earlier) in by_child().filter_map(<[_]>::split_last) {
        let child = child_id(latest).and_then(|id| match uses.get(id) {
            Some(1) => Ok(id),
            _ => Err(UnsentCause::ChildIdShared),
        });
        let known = latest.referrals.iter().map(String::as_str).collect();
        let object = match (child, episode_id(stated(latest, EPISODE_ID).unwrap_or(known))) {
            (Ok(child), Ok(episode)) => Ok(object(child, episode, latest, earlier)),
            // A withdrawn record without valid ids was never sent, so there is nothing to remove.
            (Err(UnsentCause::ChildIdInvalid), _) | (_, Err(UnsentCause::EpisodeIdMissing))
                if latest.is_withdrawn =>
            {
                continue;
            }
            (child, episode) => Err(child.err().into_iter().chain(episode.err()).collect()),
        };
        children.push((*latest, object));
    }
    children
}

/// The external ids of the case in a system, if it has any.
fn stated<'a>(steps: &'a PermanenceSteps, system: &str) -> Option<BTreeSet<&'a str>> {
    let of_system = steps.external_refs.iter().filter(|one| one.system == system);
    Some(of_system.map(|one| one.id.as_str()).collect::<BTreeSet<_>>()).filter(|it| !it.is_empty())
}

fn child_id(steps: &PermanenceSteps) -> Result<&str, UnsentCause> {
    let mut ids = stated(steps, CHILD_ID).unwrap_or_default();
    let id = ids.pop_first().unwrap_or(&steps.reference);
    if !ids.is_empty() {
        return Err(UnsentCause::ChildIdAmbiguous);
    }
    let is_valid = id.len() <= 20 && id.bytes().all(|it| it.is_ascii_alphanumeric());
    is_valid.then_some(id).ok_or(UnsentCause::ChildIdInvalid)
}

fn episode_id(mut ids: BTreeSet<&str>) -> Result<&str, UnsentCause> {
    let id = ids.pop_first().ok_or(UnsentCause::EpisodeIdMissing)?;
    if !ids.is_empty() {
        return Err(UnsentCause::EpisodeIdAmbiguous);
    }
    let is_allowed = |it: u8| it.is_ascii_alphanumeric() || b"-_".contains(&it);
    let is_valid = id.len() <= 36 && id.bytes().all(is_allowed);
    is_valid.then_some(id).ok_or(UnsentCause::EpisodeIdInvalid)
}

/// Builds a child's object.
/// Each referral has one adoption, that of its latest decision.
/// Earlier referrals are included if their id is known.
fn object(
    child: &str,
    episode: &str,
    latest: &PermanenceSteps,
    earlier: &[&PermanenceSteps],
) -> Value {
    let mut by_episode = BTreeMap::new();
    for steps in earlier {
        if let Ok(id) = episode_id(steps.referrals.iter().map(String::as_str).collect()) {
            by_episode.insert(id, *steps);
        }
    }
    by_episode.insert(episode, latest);
    let episodes =
        by_episode.iter().map(|(id, steps)| json!({ EPISODE_ID: id, "adoption": adoption(steps) }));
    json!({ CHILD_ID: child, "social_care_episodes": episodes.collect::<Vec<_>>() })
}

/// Builds the adoption object. For a reversed or withdrawn decision it sets `purge`, which removes what was sent before.
fn adoption(steps: &PermanenceSteps) -> Value {
    let mut adoption = Map::new();
    let is_gone = steps.reversed.is_some() || steps.is_withdrawn;
    adoption.insert("purge".to_owned(), json!(is_gone));
    if !is_gone {
        for (name, day) in [
            ("initial_decision_date", steps.decided_on),
            ("matched_date", steps.matched_on),
            ("placed_date", steps.placed_on),
        ] {
            adoption.extend(day.map(|day| (name.to_owned(), json!(day))));
        }
    }
    Value::Object(adoption)
}
