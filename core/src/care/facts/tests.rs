//! What a history shows and what it does not, on the days around each change.

#![allow(clippy::unwrap_used)]
use std::collections::BTreeMap;

use super::super::{
    AdoptionDecision, CodedValue, CollectionYear, EndReason, Episode, EpisodeStart, Placement,
    Review, Source,
};
use super::*;
use crate::facts::{Dictionary, Facts};
use crate::vocabulary::Vocabulary;

fn day(text: &str) -> NaiveDate {
    text.parse().unwrap()
}

/// `start reason legal-status placement provider end reason`, with `-` for an open end.
fn episode(line: &str) -> Episode {
    let cells: Vec<&str> = line.split_whitespace().collect();
    let [start, reason, status, placement, provider, end, end_reason] = cells[..] else {
        panic!("{line}")
    };
    Episode {
        started_on: day(start),
        ended_on: (end != "-").then(|| day(end)),
        start: EpisodeStart::parse(reason).ok(),
        legal_status: LegalStatus::parse(status).ok(),
        placement: Placement::parse(placement).ok(),
        provider: Provider::parse(provider).ok(),
        end: EndReason::parse(end_reason).ok(),
        placement_change: None,
        need: None,
        provision: None,
        home: None,
        referral: None,
        source: Source::default(),
    }
}

/// The source of a record that a return contains.
fn returned() -> Source {
    Source { file: Some("return.csv".to_owned()), ..Source::default() }
}

fn history(lines: &[&str]) -> CareHistory {
    CareHistory {
        episodes: lines.iter().map(|line| episode(line)).collect(),
        ..CareHistory::default()
    }
}

fn shown(history: &CareHistory, as_of: &str, name: &str) -> String {
    facts(history, day(as_of)).get(name).map_or_else(
        || "not known".to_owned(),
        |fact| {
            let bound = if fact.may_be_earlier { " or earlier" } else { "" };
            format!("{}{bound}", fact.value.to_json().to_string().trim_matches('"'))
        },
    )
}

#[test]
fn a_placement_continues_through_same_carer_changes_and_temporary_stays() {
    let mut history = history(&[
        "2023-01-10 S C1 U6 PR1 2023-03-01 X1",
        "2023-03-01 P C1 U6 PR4 2023-09-01 X1",
        "2023-09-01 L C2 U6 PR4 2024-02-01 X1",
        "2024-02-01 P C2 T3 PR1 2024-02-10 X1",
        "2024-02-10 P C2 U6 PR4 2024-08-01 X1",
        "2024-08-01 T C2 U4 PR4 - -",
    ]);
    for episode in &mut history.episodes[1..] {
        episode.provision = Some("SC900001".to_owned());
    }
    history.episodes[3].provision = None;
    for as_of in ["2024-02-05", "2025-01-01"] {
        assert_eq!(shown(&history, as_of, "placement_started_on"), "2023-03-01");
        assert_eq!(shown(&history, as_of, "placement_type"), "foster_placement");
        assert_eq!(shown(&history, as_of, "provider_type"), "ifa");
    }
    assert_eq!(shown(&history, "2023-02-01", "placement_started_on"), "2023-01-10");
    assert_eq!(shown(&history, "2023-03-01", "placement_started_on"), "2023-03-01");
    assert_eq!(shown(&history, "2025-01-01", "became_looked_after_on"), "2023-01-10");
    assert_eq!(shown(&history, "2025-01-01", "legal_status"), "care_order");
    assert_eq!(shown(&history, "2023-01-09", "looked_after"), "not known");
}

#[test]
fn a_foster_carer_who_becomes_the_adopter_starts_a_new_clock() {
    let history = history(&[
        "2023-01-10 S C1 U5 PR1 2024-01-15 X1",
        "2024-01-15 L E1 U5 PR1 2024-06-03 X1",
        "2024-06-03 T E1 A5 PR1 2025-02-20 E11",
    ]);
    assert_eq!(shown(&history, "2024-06-02", "placement_started_on"), "2023-01-10");
    assert_eq!(shown(&history, "2024-06-02", "placement_order_on"), "2024-01-15");
    assert_eq!(shown(&history, "2024-06-02", "placed_for_adoption_on"), "null");
    assert_eq!(shown(&history, "2024-06-03", "placement_started_on"), "2024-06-03");
    assert_eq!(shown(&history, "2024-06-03", "placed_for_adoption_on"), "2024-06-03");
    assert_eq!(shown(&history, "2024-06-03", "adoption_order_on"), "null");
    assert_eq!(shown(&history, "2025-02-20", "adoption_order_on"), "2025-02-20");
    assert_eq!(shown(&history, "2025-02-20", "looked_after"), "false");
    assert_eq!(shown(&history, "2025-02-20", "special_guardianship_order_on"), "not known");
}

#[test]
fn a_start_before_the_first_return_is_a_lower_bound() {
    let continued = history(&["2024-05-01 L E1 U3 PR1 - -"]);
    assert_eq!(shown(&continued, "2025-03-31", "placement_started_on"), "2024-05-01 or earlier");
    assert_eq!(shown(&continued, "2025-03-31", "became_looked_after_on"), "2024-05-01 or earlier");
    assert_eq!(shown(&continued, "2025-03-31", "placement_order_on"), "2024-05-01");
    let moved = history(&["2024-05-01 P E1 P1 PR0 - -"]);
    assert_eq!(shown(&moved, "2025-03-31", "placement_started_on"), "2024-05-01");
    assert_eq!(shown(&moved, "2025-03-31", "placement_order_on"), "2024-05-01 or earlier");
    assert_eq!(
        facts(&moved, day("2025-03-31")).lower_bounds(),
        ["became_looked_after_on", "placement_order_on"]
    );
}

#[test]
fn a_replaced_placement_order_is_none_and_has_an_end_date() {
    let history = history(&[
        "2023-01-10 S C2 U6 PR1 2023-06-01 X1",
        "2023-06-01 L E1 U6 PR1 2024-06-01 X1",
        "2024-06-01 L C2 U6 PR1 - -",
    ]);
    assert_eq!(shown(&history, "2024-06-01", "placement_order_on"), "null");
    assert_eq!(shown(&history, "2024-06-01", "placement_order_revoked_on"), "2024-06-01");
    assert_eq!(shown(&history, "2024-05-31", "placement_order_revoked_on"), "null");
}

#[test]
fn short_breaks_run_no_clock() {
    let history = history(&["2023-01-10 S V4 U6 PR1 - -"]);
    assert_eq!(shown(&history, "2024-01-10", "looked_after"), "false");
    assert_eq!(shown(&history, "2024-01-10", "legal_status"), "short_breaks");
    assert_eq!(shown(&history, "2024-01-10", "placement_started_on"), "null");
}

#[test]
fn an_open_episode_that_a_later_return_leaves_out_is_known_to_its_last_return() {
    let mut history = history(&["2018-01-10 S C2 U6 PR1 - -"]);
    history.episodes[0].source.years = vec![CollectionYear::starting(2017)];
    history.coverage.episodes =
        vec![CollectionYear::starting(2017), CollectionYear::starting(2018)];
    assert_eq!(shown(&history, "2019-03-31", "looked_after"), "true");
    assert_eq!(shown(&history, "2019-03-31", "records_known_to"), "2018-03-31");
    history.episodes[0].source.years.push(CollectionYear::starting(2018));
    assert_eq!(shown(&history, "2019-03-31", "records_known_to"), "2019-03-31");
}

#[test]
fn reviews_are_numbered_only_when_all_of_them_can_be_known() {
    let mut history = history(&["2024-05-01 S C2 U6 PR1 - -"]);
    history.reviews = ["2024-05-24", "2024-08-20", "2025-02-10"]
        .map(|on| Review { held_on: day(on), participation: None, source: returned() })
        .to_vec();
    assert_eq!(shown(&history, "2025-03-31", "second_statutory_review_on"), "not known");
    history.coverage.reviews = vec![CollectionYear::starting(2024)];
    assert_eq!(shown(&history, "2025-03-31", "second_statutory_review_on"), "2024-08-20");
    assert_eq!(shown(&history, "2024-08-19", "second_statutory_review_on"), "null");
    assert_eq!(
        shown(&history, "2024-08-19", "reviews"),
        r#"[{"reviewOn":"2024-05-24","reviewNumber":1}]"#
    );
    history.coverage.reviews = vec![CollectionYear::starting(2025)];
    assert_eq!(shown(&history, "2025-03-31", "second_statutory_review_on"), "not known");
}

#[test]
fn the_decision_to_place_for_adoption_is_the_plan_until_it_is_reversed() {
    let mut history = history(&["2023-05-01 S E1 U6 PR1 - -"]);
    assert_eq!(shown(&history, "2024-03-31", "shobpa_decision"), "not known");
    history.coverage.adoption_decisions = vec![CollectionYear::starting(2023)];
    assert_eq!(shown(&history, "2024-03-31", "shobpa_decision"), "false");
    history.adoption_decisions = vec![AdoptionDecision {
        decided_on: day("2023-08-01"),
        reversed_on: Some(day("2024-02-01")),
        reversal_reason: None,
        referral: None,
        source: Source::default(),
    }];
    assert_eq!(shown(&history, "2023-07-31", "shobpa_decision"), "false");
    assert_eq!(shown(&history, "2024-01-31", "shobpa_decision_on"), "2023-08-01");
    assert_eq!(shown(&history, "2024-01-31", "option"), "adoption");
    assert_eq!(shown(&history, "2024-02-01", "shobpa_decision_on"), "null");
    assert_eq!(shown(&history, "2024-02-01", "option"), "not known");
}

#[test]
fn every_fact_and_every_code_is_in_the_shared_dictionary() {
    let dictionary = Dictionary::new(Vocabulary::shared(), &BTreeMap::new());
    for status in LegalStatus::ALL {
        for placement in Placement::ALL {
            for provider in Provider::ALL {
                let mut history = history(&["2023-05-01 L C2 U6 PR1 - -"]);
                history.episodes[0].legal_status = Some(*status);
                history.episodes[0].placement = Some(*placement);
                history.episodes[0].provider = Some(*provider);
                history.reviews = vec![Review {
                    held_on: day("2023-06-01"),
                    participation: None,
                    source: returned(),
                }];
                let told = facts(&history, day("2024-05-01")).to_json();
                assert_eq!(Facts::read(&told, &dictionary).err(), None, "{told:?}");
            }
        }
    }
}

/// In care since 1 May 2024, with these reviews and these years of returns, each complete to 31 March or to the given
/// day.
fn reviewed(on: &[&str], years: &[(i32, Option<&str>)]) -> CareHistory {
    let mut history = history(&["2024-05-01 S C2 U6 PR1 - -"]);
    history.reviews = on
        .iter()
        .map(|on| Review { held_on: day(on), participation: None, source: returned() })
        .collect();
    let years = years.iter().map(|(year, to)| (CollectionYear::starting(*year), *to));
    for (year, to) in years {
        history.coverage.episodes.push(year);
        history.coverage.reviews.push(year);
        history.coverage.known_to.extend(to.map(|to| (year, day(to))));
    }
    history
}

#[test]
fn the_return_for_a_later_year_alone_does_not_number_reviews() {
    let history = reviewed(&["2025-09-12"], &[(2025, None)]);
    let on = |name| shown(&history, "2026-03-31", name);
    assert_eq!(on("reviews"), r#"[{"reviewOn":"2025-09-12"}]"#);
    assert_eq!(on("reviews_known_from"), "2025-04-01");
    assert_eq!(on("reviews_known_to"), "not known");
    assert_eq!(on("second_statutory_review_on"), "not known");
    assert_eq!(shown(&history, "2026-04-01", "reviews_known_to"), "2026-03-31");
}

#[test]
fn a_return_extracted_in_october_knows_the_reviews_to_october() {
    let history = reviewed(&["2024-05-24"], &[(2024, Some("2024-10-15")), (2025, None)]);
    let second = |as_of| shown(&history, as_of, "second_statutory_review_on");
    assert_eq!(second("2024-10-15"), "null");
    assert_eq!(second("2024-10-16"), "null");
    assert_eq!(shown(&history, "2024-10-16", "reviews_known_to"), "2024-10-15");
    // The next year is covered, but the months in between are not.
    assert_eq!(second("2025-06-01"), "not known");
    assert_eq!(shown(&history, "2025-06-01", "reviews_known_from"), "2025-04-01");
    assert_eq!(shown(&history, "2024-10-15", "reviews_known_from"), "not known");
}

#[test]
fn the_second_review_is_known_although_a_later_year_is_missing() {
    let held = ["2024-05-24", "2024-08-20", "2026-05-04"];
    let history = reviewed(&held, &[(2024, None), (2026, None)]);
    let on = |name| shown(&history, "2026-06-01", name);
    assert_eq!(on("second_statutory_review_on"), "2024-08-20");
    assert_eq!(on("reviews_known_from"), "2026-04-01");
    assert!(!on("reviews").contains("reviewNumber"));
}

#[test]
fn no_decision_on_adoption_stays_none_after_the_end_of_the_return() {
    let mut history = reviewed(&[], &[(2024, Some("2024-10-15"))]);
    history.coverage.adoption_decisions = vec![CollectionYear::starting(2024)];
    assert_eq!(shown(&history, "2024-10-15", "shobpa_decision"), "false");
    assert_eq!(shown(&history, "2024-10-16", "shobpa_decision"), "false");
    // The open episode is still assumed to continue.
    assert_eq!(shown(&history, "2025-03-31", "looked_after"), "true");
    assert_eq!(shown(&history, "2025-03-31", "special_guardianship_order_on"), "null");
}

#[test]
fn single_short_breaks_are_one_series_until_six_months_pass_without_one() {
    let history = history(&[
        "2023-01-07 S V3 U6 PR1 2023-01-09 E4A",
        "2024-03-02 S V3 U6 PR1 2024-03-04 E4A",
        "2024-05-04 S V3 U6 PR1 2024-05-06 E4A",
    ]);
    let began = |as_of| shown(&history, as_of, "short_breaks_started_on");
    assert_eq!(began("2024-05-05"), "2024-03-02 or earlier");
    assert_eq!(began("2024-11-06"), "2024-03-02 or earlier");
    assert_eq!(began("2024-11-07"), "not known");
    assert_eq!(shown(&history, "2024-05-05", "legal_status"), "short_breaks");
    assert_eq!(shown(&history, "2024-06-01", "legal_status"), "not known");
    assert_eq!(shown(&history, "2024-06-01", "looked_after"), "false");
}

#[test]
fn an_agreement_on_short_breaks_begins_and_ends_on_its_own_days() {
    let mut history = history(&["2024-03-02 S V4 U6 PR1 2025-02-01 E8"]);
    history.reviews =
        vec![Review { held_on: day("2024-05-20"), participation: None, source: returned() }];
    let on = |as_of, name| shown(&history, as_of, name);
    assert_eq!(on("2024-06-01", "short_breaks_started_on"), "2024-03-02");
    assert_eq!(on("2024-05-19", "short_breaks_reviewed_on"), "not known");
    assert_eq!(on("2024-06-01", "short_breaks_reviewed_on"), "2024-05-20");
    assert_eq!(on("2024-06-01", "reviews"), "not known");
    assert_eq!(on("2025-02-01", "short_breaks_started_on"), "not known");
}

#[test]
fn short_breaks_after_a_time_in_care_are_the_current_state() {
    let history = history(&["2022-01-10 S C2 U6 PR1 2023-01-10 E4A", "2024-03-02 S V4 U6 PR1 - -"]);
    assert_eq!(shown(&history, "2023-06-01", "legal_status"), "null");
    assert_eq!(shown(&history, "2024-06-01", "legal_status"), "short_breaks");
    assert_eq!(shown(&history, "2024-06-01", "short_breaks_started_on"), "2024-03-02");
}

#[test]
fn reviews_recorded_by_hand_from_the_first_day_in_care_are_numbered() {
    let mut history = history(&["2024-05-01 S C2 U6 PR1 - -"]);
    assert_eq!(shown(&history, "2024-12-01", "reviews"), "not known", "none is recorded");
    history.reviews = ["2024-05-24", "2024-08-20"]
        .map(|on| Review { held_on: day(on), participation: None, source: Source::default() })
        .to_vec();
    let on = |as_of, name| shown(&history, as_of, name);
    assert_eq!(on("2024-08-19", "second_statutory_review_on"), "null");
    assert_eq!(on("2024-08-20", "second_statutory_review_on"), "2024-08-20");
    assert_eq!(on("2024-12-01", "reviews_known_from"), "not known");
    assert_eq!(on("2024-12-01", "reviews_known_to"), "not known");
    history.reviews[0].source = returned();
    assert_eq!(
        shown(&history, "2024-12-01", "second_statutory_review_on"),
        "not known",
        "a return may leave out earlier reviews"
    );
}

#[test]
fn the_limits_of_short_breaks_look_back_twelve_months() {
    let breaks = |last: &str| {
        history(&[
            "2025-01-01 S V3 U6 PR1 2025-01-19 E8",
            "2025-04-01 S V3 U6 PR1 2025-04-18 E8",
            "2025-06-01 S V3 U6 PR1 2025-06-18 E8",
            "2025-08-01 S V3 U6 PR1 2025-08-18 E8",
            "2025-10-01 S V3 U6 PR1 2025-10-07 E8",
            last,
        ])
    };
    let within = breaks("2025-12-31 S V3 U6 PR1 2026-01-01 E8");
    let later = breaks("2026-01-01 S V3 U6 PR1 2026-01-02 E8");
    assert_eq!(shown(&within, "2026-02-01", "short_breaks_over_75_days_on"), "2026-01-01");
    assert_eq!(shown(&later, "2026-02-01", "short_breaks_over_75_days_on"), "not known");
    let long = ["2025-01-18", "2025-01-19", "2026-01-18", "2026-01-19"]
        .map(|as_of| shown(&later, as_of, "short_break_over_17_days_on"));
    assert_eq!(long, ["not known", "2025-01-19", "2025-01-19", "not known"]);
}
