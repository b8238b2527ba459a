//! Decides whether a placement continues from one episode to the next, that is, whether the child is still with the
//! same carers.
//!
//! Interpretation, because the return records moves and not carers:
//! - If the two episodes are consecutive, the code of the move (`RNE`) decides: with the same carer, the placement
//!   continues even in another home, as when carers move house or become long-term carers.
//! - After a temporary stay the code refers to the temporary carer, so the homes are compared. Different marks mean
//!   different homes. Equal marks mean the same home, unless the provider or the provision differs.
//! - If a mark is missing, the provision decides. If nothing shows another home or a breakdown, the child came back.
//! - A placement of another group, such as an adoptive one, is a new placement, even with the same carer.

use super::Episode;
use super::codes::{EpisodeStart, Placement, PlacementGroup};

/// The reasons for a change of placement that show a breakdown.
const BREAKDOWNS: [&str; 7] = ["ALLEG", "APPRR", "CHILD", "CREQB", "CREQO", "LAREQ", "STAND"];

/// Whether a placement continues.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum GoesOn {
    Yes,
    No,
    /// The records do not show it.
    Unknown,
}

pub(super) fn group(episode: &Episode) -> Option<PlacementGroup> {
    episode.placement.map(Placement::group)
}

pub(super) fn has_broken_down(episode: &Episode) -> bool {
    episode.placement_change.as_deref().is_some_and(|reason| BREAKDOWNS.contains(&reason))
}

/// Whether the placement of `earlier` continues in `later`, the next episode that is not temporary.
pub(super) fn goes_on(earlier: &Episode, later: &Episode, temporary_between: bool) -> GoesOn {
    if let (Some(before), Some(after)) = (group(earlier), group(later))
        && before != after
    {
        return GoesOn::No;
    }
    let same_carer = later.start.map(EpisodeStart::keeps_carer);
    match (same_carer, temporary_between) {
        (Some(true), false) => GoesOn::Yes,
        (Some(false), false) => GoesOn::No,
        (None, false) => same_home(earlier, later),
        // The child may have stayed on with the carer of the temporary stay.
        (Some(true), true) if same_home(earlier, later) == GoesOn::No => GoesOn::Unknown,
        (_, true) => match same_home(earlier, later) {
            GoesOn::Unknown if has_broken_down(earlier) => GoesOn::No,
            GoesOn::Unknown => GoesOn::Yes,
            known => known,
        },
    }
}

/// Whether two placements of one group are in the same home.
fn same_home(one: &Episode, other: &Episode) -> GoesOn {
    let marks = differ(one.home.as_ref(), other.home.as_ref());
    let provisions = differ(one.provision.as_ref(), other.provision.as_ref());
    let providers = differ(one.provider.as_ref(), other.provider.as_ref());
    match (marks, provisions, providers) {
        (Some(true), ..) => GoesOn::No,
        // A home is recorded as one of only 256 marks (see `Episode::home`), so two homes can have the same mark by chance.
        (Some(false), Some(true), _) | (Some(false), _, Some(true)) => GoesOn::Unknown,
        (Some(false), ..) => GoesOn::Yes,
        (None, Some(true), _) | (None, _, Some(true)) => GoesOn::No,
        (None, Some(false), _) => GoesOn::Yes,
        (None, None, _) if group(other) == Some(PlacementGroup::Parents) => GoesOn::Yes,
        (None, None, _) => GoesOn::Unknown,
    }
}

/// Whether two values differ; `None` if one is unknown.
fn differ<T: PartialEq>(one: Option<&T>, other: Option<&T>) -> Option<bool> {
    Some(one? != other?)
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use chrono::NaiveDate;

    use super::super::codes::{CodedValue, EndReason, LegalStatus, Provider};
    use super::super::{CareHistory, Source, facts};
    use super::*;

    fn day(text: &str) -> NaiveDate {
        text.parse().unwrap()
    }

    /// `start reason placement provider home provision`, each episode until the next one; `-` means unknown.
    fn history(lines: &[&str]) -> CareHistory {
        let mut episodes: Vec<Episode> = lines
            .iter()
            .map(|line| {
                let cells: Vec<&str> = line.split_whitespace().collect();
                let [start, reason, placement, provider, home, provision] = cells[..] else {
                    panic!("{line}")
                };
                let known = |text: &str| (text != "-").then(|| text.to_owned());
                Episode {
                    started_on: day(start),
                    ended_on: None,
                    start: EpisodeStart::parse(reason).ok(),
                    legal_status: Some(LegalStatus::CareOrder),
                    placement: Placement::parse(placement).ok(),
                    provider: Provider::parse(provider).ok(),
                    end: None,
                    placement_change: None,
                    need: None,
                    provision: known(provision),
                    home: known(home),
                    referral: None,
                    source: Source::default(),
                }
            })
            .collect();
        let next: Vec<NaiveDate> = episodes.iter().skip(1).map(|it| it.started_on).collect();
        for (episode, next) in episodes.iter_mut().zip(next) {
            episode.ended_on = Some(next);
            episode.end = Some(EndReason::NextEpisode);
        }
        CareHistory { episodes, ..CareHistory::default() }
    }

    /// When the placement began as of the end of March 2026.
    fn began(lines: &[&str]) -> String {
        let facts = facts(&history(lines), day("2026-03-31"));
        let fact = facts.get("placement_started_on").unwrap();
        let bound = if fact.may_be_earlier { " or earlier" } else { "" };
        format!("{}{bound}", fact.value.day().unwrap())
    }

    #[test]
    fn after_a_week_of_respite_the_home_decides() {
        let back_in = |home| {
            let back = format!("2025-12-05 P U6 PR1 {home} SC900001");
            began(&["2023-07-10 S U6 PR1 1a SC900001", "2025-12-01 P T4 - 7c -", &back])
        };
        assert_eq!(back_in("1a"), "2023-07-10");
        assert_eq!(back_in("b2"), "2025-12-05");
        // Without a mark the provision decides.
        assert_eq!(back_in("-"), "2023-07-10");
    }

    #[test]
    fn without_marks_another_provision_or_provider_is_another_home() {
        let back =
            |line: &str| began(&["2023-07-10 S U6 PR1 - SC900001", "2025-12-01 P T4 - - -", line]);
        assert_eq!(back("2025-12-05 P U6 PR1 - SC900002"), "2025-12-05");
        assert_eq!(back("2025-12-05 P U6 PR4 - -"), "2025-12-05");
        assert_eq!(back("2025-12-05 P U6 PR1 - -"), "2023-07-10");
    }

    #[test]
    fn equal_marks_are_one_home_unless_its_kind_differs() {
        let back =
            |line: &str| began(&["2023-07-10 S U6 PR1 1a SC900001", "2025-12-01 P T4 - - -", line]);
        // The carers were approved as long-term carers meanwhile.
        assert_eq!(back("2025-12-05 P U4 PR1 1a SC900001"), "2023-07-10");
        assert_eq!(back("2025-12-05 P U6 PR4 1a SC900002"), "2023-07-10");
        assert_eq!(back("2025-12-05 P K2 PR4 1a SC900002"), "2025-12-05");
    }

    #[test]
    fn a_new_legal_status_and_carers_who_move_house_keep_the_placement() {
        let then = |line: &str| began(&["2023-07-10 S U6 PR1 1a SC900001", line]);
        assert_eq!(then("2024-02-01 L U6 PR1 1a SC900001"), "2023-07-10");
        assert_eq!(then("2024-02-01 T U6 PR1 b2 SC900001"), "2023-07-10");
        assert_eq!(then("2024-02-01 U U6 PR1 b2 SC900001"), "2023-07-10");
        assert_eq!(then("2024-02-01 P U6 PR1 b2 SC900001"), "2024-02-01");
        assert_eq!(then("2024-02-01 B U6 PR1 b2 SC900001"), "2024-02-01");
        // Without a code of the move, the homes are compared.
        assert_eq!(then("2024-02-01 - U6 PR1 b2 SC900001"), "2024-02-01");
        assert_eq!(then("2024-02-01 - U6 PR1 1a SC900001"), "2023-07-10");
    }

    #[test]
    fn a_new_legal_status_during_respite_does_not_end_the_placement() {
        let lines = [
            "2023-07-10 S U6 PR1 1a SC900001",
            "2025-12-01 P T4 - 7c -",
            "2025-12-03 L T4 - 7c -",
            "2025-12-05 P U6 PR1 1a SC900001",
        ];
        assert_eq!(began(&lines), "2023-07-10");
    }

    #[test]
    fn respite_at_the_end_of_a_return_needs_both_returns() {
        let lines = [
            "2023-07-10 S U6 PR1 1a SC900001",
            "2025-03-28 P T4 - 7c -",
            "2025-04-04 P U6 PR1 1a SC900001",
        ];
        assert_eq!(began(&lines), "2023-07-10");
        // The return for 2025-26 alone begins with the respite.
        assert_eq!(began(&lines[1..]), "2025-04-04 or earlier");
        // A child who came into care in a temporary placement has no earlier home.
        assert_eq!(began(&["2025-03-28 S T4 - 7c -", lines[2]]), "2025-04-04");
    }

    #[test]
    fn a_temporary_carer_who_keeps_the_child_had_the_child_earlier() {
        let lines = [
            "2023-07-10 S U6 PR1 1a SC900001",
            "2025-12-01 P T4 - b2 -",
            "2025-12-05 T U6 PR1 b2 SC900001",
        ];
        assert_eq!(began(&lines), "2025-12-05 or earlier");
    }

    #[test]
    fn a_child_comes_back_to_the_parents() {
        let lines = ["2023-07-10 S P1 PR0 - -", "2025-12-01 P T4 - - -"];
        assert_eq!(began(&[lines[0], lines[1], "2025-12-05 P P1 PR0 - -"]), "2023-07-10");
    }

    #[test]
    fn an_episode_that_the_next_return_leaves_out_is_not_part_of_the_placement() {
        let mut history =
            history(&["2021-07-10 S U6 PR1 1a SC900001", "2023-11-01 L U6 PR1 1a SC900001"]);
        let year = crate::care::CollectionYear::starting;
        history.episodes[0].ended_on = None;
        history.episodes[0].end = None;
        history.episodes[0].source.years = vec![year(2021)];
        history.episodes[1].source.years = vec![year(2023)];
        let facts = facts(&history, day("2024-03-31"));
        for name in ["became_looked_after_on", "placement_started_on"] {
            let fact = facts.get(name).unwrap();
            assert_eq!(fact.value.day(), Some(day("2023-11-01")), "{name}");
            assert!(fact.may_be_earlier, "{name}");
        }
    }

    #[test]
    fn an_episode_stored_without_a_mark_is_read() {
        let stored = r#"{"startedOn":"2025-01-10","start":"S","placement":"U6"}"#;
        let episode: Episode = serde_json::from_str(stored).unwrap();
        assert_eq!(episode.home, None);
        let text = serde_json::to_string(&episode).unwrap();
        assert!(!text.contains("home"), "{text}");
    }
}
