//! Tests whether a child counts as in care, and which doubts arise, for records that agree and records that do not.

#![allow(clippy::unwrap_used, clippy::panic)]

use chrono::NaiveDate;

use super::CareState::{InCare, InDoubt, Left, NoRecord, ShortBreaks};
use super::Doubt::*;
use super::*;
use crate::care::{
    CareHistory, CareValue, CodedValue, EndReason, Episode, EpisodeStart, LegalStatus, Placement,
    Review, Source, Timeline, facts,
};

const TODAY: &str = "2026-03-02";

fn day(text: &str) -> NaiveDate {
    text.parse().unwrap()
}

/// Episodes as `first start status [last reason]` and reviews as their day, separated by commas.
fn history(text: &str) -> CareHistory {
    let mut history =
        CareHistory { date_of_birth: Some(day("2012-05-04")), ..CareHistory::default() };
    for record in text.split(',') {
        match record.split_whitespace().collect::<Vec<_>>().as_slice() {
            [on] => history.reviews.push(Review {
                held_on: day(on),
                participation: None,
                source: Source::default(),
            }),
            [first, start, status, end @ ..] => history.episodes.push(Episode {
                started_on: day(first),
                ended_on: end.first().map(|it| day(it)),
                start: EpisodeStart::parse(start).ok(),
                legal_status: LegalStatus::parse(status).ok(),
                placement: Some(Placement::Foster),
                provider: None,
                end: end.get(1).and_then(|it| EndReason::parse(it).ok()),
                placement_change: None,
                need: None,
                provision: None,
                home: None,
                referral: None,
                source: Source::default(),
            }),
            _ => panic!("{record}"),
        }
    }
    history
}

fn source(text: &str, known_on: &str) -> SourceState {
    SourceState::of_history(&history(text), day(TODAY), day(known_on))
}

fn state(sources: &[SourceState], edit: impl FnOnce(&mut Evidence)) -> CareState {
    let mut evidence = Evidence { sources: sources.to_vec(), ..Evidence::default() };
    edit(&mut evidence);
    evidence.state(day(TODAY), day(TODAY))
}

#[test]
fn the_state_the_fact_and_the_timeline_agree() {
    let left = Left(day("2025-09-01"));
    for (text, wanted) in [
        ("2025-01-06 S C2", InCare),
        ("2025-01-06 S C2 2026-09-01 E4A", InCare),
        ("2025-01-06 S C2 2025-09-01 E4A", left),
        ("2025-01-06 S V2 2025-09-01 E9", left),
        ("2025-01-06 S C2 2025-09-01 E9", InDoubt(EndDoesNotFit)),
        ("2025-01-06 S C2 2025-06-02 X1, 2025-06-02 L J1 2025-09-01 E14", InDoubt(EndDoesNotFit)),
        ("2024-01-08 S C2 2024-06-03 E4A, 2025-06-02 S J1 2025-09-01 E14", left),
        ("2025-01-06 S C2 2025-09-01", InDoubt(EndWithoutReason)),
        ("2025-01-06 S C2 2025-09-01 X1", InDoubt(NextEpisodeMissing)),
        ("2025-01-06 S C2, 2025-06-02 S C2 2025-09-01 E4A", InDoubt(NeverEnded)),
        ("2025-01-06 S C2, 2025-01-07 P C2 2025-09-01 E4A", InDoubt(NeverEnded)),
        ("2025-01-06 S C2, 2025-06-02 P C2 2025-09-01 E4A", left),
        ("2025-01-06 S C2, 2025-06-02 S C2 2025-09-01 E2", left),
        ("2025-01-06 S C2 2025-09-01 E4A, 2025-01-06 S C2", InCare),
        ("2025-01-06 S C2 2026-02-27 X1, 2026-02-27 B V3", InDoubt(BreakUnderOrder)),
        ("2025-01-06 S C2 2025-06-02 X1, 2025-06-02 B V3 2025-06-09 X1, 2025-06-09 B C2", InCare),
        ("2025-01-06 S V2 2026-02-27 X1, 2026-02-27 B V3", ShortBreaks),
        ("2025-12-01 S V3 2025-12-03 E4A", ShortBreaks),
        ("2025-08-29 S V3 2025-09-01 E4A", left),
        ("2026-06-01 S C2", NoRecord),
    ] {
        let (history, today) = (history(text), day(TODAY));
        assert_eq!(source(text, TODAY).state, wanted, "{text}");
        let fact = facts(&history, today).get("looked_after").map(|it| it.value.clone());
        assert_eq!(fact == Some(CareValue::Answer(true)), wanted.may_be_in_care(), "{text}");
        let timeline = Timeline::of(&history, &[], today);
        assert!(
            wanted == ShortBreaks || timeline.in_care().is_some() == wanted.may_be_in_care(),
            "{text}"
        );
    }
}

#[test]
fn a_young_fostered_child_leaves_a_care_order_for_every_reason_that_fits() {
    let doubtful = |end: &&EndReason| {
        source(&format!("2025-01-06 S C2 2025-09-01 {end}"), TODAY).state != Left(day("2025-09-01"))
    };
    let codes: Vec<&str> = EndReason::ALL.iter().filter(doubtful).map(|it| it.code()).collect();
    assert_eq!(codes, ["X1", "E11", "E12", "E5", "E6", "E7", "E9", "E14", "E15", "E17"]);
}

#[test]
fn records_that_cannot_all_be_true_restart_no_clock() {
    for (text, doubt) in [
        ("2025-01-06 S C2, 2025-01-07 S C2, 2025-01-28", Overlap),
        ("2025-01-06 S C2 2025-07-01 X1, 2025-06-02 P C2, 2025-01-28", Overlap),
        ("2025-01-06 S C2, 2025-01-28, 2025-01-29", ReviewsTooClose),
    ] {
        let timeline = Timeline::of(&history(text), &[], day(TODAY));
        let time = timeline.in_care().unwrap();
        assert_eq!(
            (time.started_on, &time.reviews),
            (day("2025-01-06"), &vec![day("2025-01-28")]),
            "{text}"
        );
        assert_eq!(timeline.doubts().collect::<Vec<_>>(), [doubt], "{text}");
    }
}

#[test]
fn the_newest_source_counts_and_a_tie_is_a_doubt() {
    let (open, left) = ("2025-01-06 S C2", "2025-01-06 S C2 2025-09-01 E4A");
    let of = |sources: &[SourceState]| state(sources, |_| {});
    assert_eq!(of(&[source(open, "2025-12-01"), source(left, TODAY)]), Left(day("2025-09-01")));
    assert_eq!(of(&[source(left, "2025-12-01"), source(open, TODAY)]), InCare);
    assert_eq!(of(&[source(left, TODAY), source(open, TODAY)]), InDoubt(InCareElsewhere));
    assert_eq!(of(&[source(left, TODAY), source("2025-11-03 S V2", TODAY)]), InCare);
    let own = |text| SourceState { is_own: true, ..source(text, "2025-12-01") };
    assert_eq!(of(&[own(open), source(left, TODAY)]), InDoubt(LeftElsewhere));
    assert_eq!(of(&[own(left), source(open, TODAY)]), InDoubt(InCareElsewhere));
    assert_eq!(of(&[own(left), source(open, "2025-11-03")]), Left(day("2025-09-01")));
}

#[test]
fn a_closure_hides_only_adults_and_children_of_old_files() {
    let open = source("2025-01-06 S C2", TODAY);
    let closed = |source: SourceState, born: &str| {
        state(&[source], |it| {
            (it.closed_on, it.date_of_birth) = (Some(day(TODAY)), Some(day(born)))
        })
    };
    assert_eq!(closed(open, "2012-05-04"), InDoubt(ClosedInCare));
    assert_eq!(closed(open, "2008-03-02"), NoRecord);
    assert_eq!(closed(SourceState { is_superseded: true, ..open }, "2012-05-04"), NoRecord);
    let old = SourceState { known_on: day("2025-02-28"), ..open };
    assert_eq!(closed(old, "2012-05-04"), NoRecord);
    assert_eq!(
        closed(SourceState { is_delivered: false, ..old }, "2012-05-04"),
        InDoubt(ClosedInCare)
    );
}
