//! Checks of a whole history: gaps, overlaps, and episodes that should be followed by another but are not. The data is
//! kept unchanged; each issue warns that findings based on it may be unreliable.

use std::cell::LazyCell;

use itertools::Itertools as _;
use permanence_core::care::{
    ADULT_AGE, CareHistory, EndReason, Episode, EpisodeStart, LegalStatus, PlacementGroup,
};

use super::report::{Action, Issue, Rule, Severity};

/// The gaps and overlaps that appear only when the episodes of an import are put together with the stored ones.
pub(super) fn across(reference: &str, whole: &CareHistory, alone: &CareHistory) -> Vec<Issue> {
    let known = LazyCell::new(|| check(reference, alone));
    let mut issues = check(reference, whole);
    issues.retain(|issue| match issue.rule {
        _ if known.contains(issue) => false,
        Rule::EpisodeNotContinued => true,
        Rule::NoNextEpisode
        | Rule::PreviousNotEnded
        | Rule::EpisodesOverlap
        | Rule::StartWithoutEnd => !alone.episodes.is_empty(),
        _ => false,
    });
    issues
}

/// The issues about one child's history.
#[must_use]
pub fn check(reference: &str, history: &CareHistory) -> Vec<Issue> {
    let mut lines = Vec::new();
    first_episode(history, &mut lines);
    for (earlier, later) in history.episodes.iter().tuple_windows() {
        neighbours(earlier, later, &mut lines);
    }
    if let Some(last) = history.episodes.last() {
        if last.end == Some(EndReason::NextEpisode) {
            lines.push((Rule::NoNextEpisode, "REC", last));
        }
        let latest = history.coverage.episodes.iter().max();
        if last.ended_on.is_none()
            && latest
                .is_some_and(|latest| last.source.years.last().is_some_and(|seen| seen < latest))
        {
            lines.push((Rule::EpisodeNotContinued, "DEC", last));
        }
    }
    adoption(history, &mut lines);
    lines
        .into_iter()
        .map(|(rule, column, episode)| line(reference, rule, column, episode))
        .collect()
}

fn line(reference: &str, rule: Rule, column: &str, episode: &Episode) -> Issue {
    let file = episode.source.file.as_deref().unwrap_or_default();
    let is_notice = rule == Rule::HistoryBeginsEarlier;
    Issue {
        table: Some(super::format::Table::Episodes),
        row: episode.source.row,
        severity: if is_notice { Severity::Notice } else { rule.severity() },
        child: Some(reference.to_owned()),
        ..Issue::of_file(file, rule, Action::KeptAsItStands).in_column(column)
    }
}

type Lines<'a> = Vec<(Rule, &'static str, &'a Episode)>;

fn group(episode: &Episode) -> Option<PlacementGroup> {
    episode.placement.map(|placement| placement.group())
}

fn first_episode<'a>(history: &'a CareHistory, lines: &mut Lines<'a>) {
    let Some(first) = history.episodes.first() else {
        return;
    };
    if first.start != Some(EpisodeStart::StartedCare) {
        lines.push((Rule::HistoryBeginsEarlier, "RNE", first));
    } else if group(first) == Some(PlacementGroup::Temporary) {
        lines.push((Rule::BeginsTemporary, "PLACE", first));
    }
    if let Some(born) = history.date_of_birth {
        if first.started_on < born {
            lines.push((Rule::StartBeforeBirth, "DECOM", first));
        }
        if first.start == Some(EpisodeStart::StartedCare)
            && first.started_on.years_since(born) >= Some(ADULT_AGE)
        {
            lines.push((Rule::StartedAsAdult, "DECOM", first));
        }
    }
}

fn neighbours<'a>(earlier: &'a Episode, later: &'a Episode, lines: &mut Lines<'a>) {
    let is_start = later.start == Some(EpisodeStart::StartedCare)
        && !earlier.legal_status.is_some_and(LegalStatus::is_short_breaks);
    match earlier.ended_on {
        None => lines.push((Rule::PreviousNotEnded, "DEC", earlier)),
        Some(end) if end > later.started_on => lines.push((Rule::EpisodesOverlap, "DECOM", later)),
        Some(end) if end < later.started_on && earlier.end == Some(EndReason::NextEpisode) => {
            lines.push((Rule::NoNextEpisode, "REC", earlier));
        }
        Some(_) if earlier.end == Some(EndReason::NextEpisode) && is_start => {
            lines.push((Rule::StartWithoutEnd, "RNE", later));
        }
        Some(_) => {}
    }
    let left_care = earlier.end.is_some_and(EndReason::ends_care);
    if left_care && group(earlier) == Some(PlacementGroup::Temporary) {
        lines.push((Rule::EndsTemporary, "PLACE", earlier));
    }
}

/// Reports a placement order or an adoptive placement without a decision to place for adoption. This is checked only if the
/// import includes such decisions.
fn adoption<'a>(history: &'a CareHistory, lines: &mut Lines<'a>) {
    if history.coverage.adoption_decisions.is_empty() || !history.adoption_decisions.is_empty() {
        return;
    }
    let first =
        |wanted: fn(&Episode) -> bool| history.episodes.iter().find(|episode| wanted(episode));
    if let Some(episode) = first(|episode| group(episode) == Some(PlacementGroup::Adoptive)) {
        lines.push((Rule::PlacedWithoutDecision, "PLACE", episode));
    }
    if let Some(episode) =
        first(|episode| episode.legal_status == Some(LegalStatus::PlacementOrder))
    {
        lines.push((Rule::OrderWithoutDecision, "LS", episode));
    }
}
