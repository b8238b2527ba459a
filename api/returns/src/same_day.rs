//! Combines the episodes that begin on one day. A history has one episode for each first day, but a case system writes a row for
//! each change, such as police protection that becomes section 20 within hours.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::care::{EndReason, Episode, EpisodeStart};

use crate::episodes::left_care_on;
use crate::ledger::{Ledger, RowAt};
use crate::report::Rule;

/// The episodes of one child, each with the name of its placement.
type Rows = Vec<(RowAt, Episode, Option<String>)>;

/// Drops each episode that begins and ends on one day, if another episode of that day continues it. The remaining episode takes
/// over the reason for the start.
pub(super) fn combined(rows: Rows, ledger: &mut Ledger) -> Rows {
    let day = |at: &RowAt, it: &Episode| (ledger.year(at), ledger.drawn_on(at), it.started_on);
    let ranks = rows.iter().map(|(at, it, _)| (day(at, it), rank(it)));
    let best = ranks.into_grouping_map().max();
    let (brief, mut kept): (Rows, Rows) = rows
        .into_iter()
        .partition(|(at, it, _)| !lasts(it) && best.get(&day(at, it)) > Some(&rank(it)));
    let mut by_day: BTreeMap<NaiveDate, Vec<Episode>> = BTreeMap::new();
    for (at, episode, _) in brief {
        ledger.take_back(&at, Rule::ShorterThanADay);
        by_day.entry(episode.started_on).or_default().push(episode);
    }
    for (_, episode, _) in &mut kept {
        for brief in by_day.get(&episode.started_on).into_iter().flatten() {
            episode.start = both(brief.start, episode.start);
            episode.need = episode.need.take().or_else(|| brief.need.clone());
        }
        // The child left care and came back on the day on which this episode ended.
        let next = episode.ended_on.and_then(|day| by_day.get(&day)).into_iter().flatten();
        let mut left = next
            .filter(|it| it.start != Some(EpisodeStart::StartedCare) && left_care_on(it).is_some());
        if let Some(left) = left.next().filter(|_| episode.end == Some(EndReason::NextEpisode)) {
            episode.end = left.end;
        }
    }
    kept
}

fn lasts(episode: &Episode) -> bool {
    episode.ended_on != Some(episode.started_on)
}

/// Of the episodes of one day, the last is the one that lasts, or else the one that ends the time in care.
fn rank(episode: &Episode) -> (bool, bool) {
    (lasts(episode), left_care_on(episode).is_some())
}

/// The reason for two changes on one day.
fn both(first: Option<EpisodeStart>, second: Option<EpisodeStart>) -> Option<EpisodeStart> {
    use EpisodeStart as Start;
    if [first, second].contains(&Some(Start::StartedCare)) {
        return Some(Start::StartedCare);
    }
    let Some((first, second)) = first.zip(second).filter(|(one, other)| one != other) else {
        return second;
    };
    // Of two different reasons, at least one is a change of placement.
    let changes_status = first.changes_legal_status() || second.changes_legal_status();
    Some(match (changes_status, first.keeps_carer() && second.keeps_carer()) {
        (true, true) => Start::LegalStatusAndPlacementSameCarer,
        (true, false) => Start::AllThree,
        (false, true) => Start::PlacementSameCarer,
        (false, false) => Start::PlacementAndCarer,
    })
}
