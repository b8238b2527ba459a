//! A duty of the law that cannot be judged puts the child under missing data, and the row says what to send.

use super::pilot::{ALL_KINDS, Pilot, WAYS, Way, held, list_8, plan, returned, stay, with};
use super::*;

const PLAN: &str = "statutory_permanence_plan_overdue";
const SECOND_REVIEW: &str = "statutory_second_review_overdue";

fn assert_says(reason: Option<Value>, words: &str) {
    let reason = reason.unwrap_or_else(|| panic!("no row asks for {words}"));
    assert!(reason["nextStep"].as_str().unwrap().contains(words), "{reason}");
}

#[tokio::test]
async fn a_missing_plan_is_overdue_only_if_the_sync_declares_its_plans() {
    let pilot = Pilot::derby("2026-11-09").await;
    let begun = [stay("2026-07-01", "S C2 U6"), held("2026-07-20")];
    let children = [
        with("PLANNED", &[&begun[..], &[plan("2026-07-20", "return_home")]].concat()),
        with("REVIEWED", &[&begun[..], &[held("2026-10-12")]].concat()),
        with("MISSED", &begun),
    ];
    let answer = pilot.post(json!({ "cases": children })).await;
    let [warning] = &answer["warnings"].as_array().unwrap()[..] else { panic!("{answer}") };
    assert_eq!(warning["rule"], "plans_not_declared");
    assert!(warning["message"].as_str().unwrap().ends_with(": 2."), "{warning}");
    for child in ["REVIEWED", "MISSED"] {
        assert_says(pilot.reason("missing_data", child, PLAN).await, "declare the plans complete");
    }
    let facts = pilot.summary().await["missingFacts"].take();
    let plans =
        facts.as_array().unwrap().iter().find(|it| it["fact"] == "permanencePlanOn").unwrap();
    assert_eq!([&plans["children"], &plans["notChecked"]], [2, 0]);

    assert_eq!(
        pilot.post(json!({ "cases": children, "completeKinds": ALL_KINDS })).await["warnings"],
        json!([])
    );
    for (child, is_overdue) in [("PLANNED", false), ("REVIEWED", true), ("MISSED", true)] {
        assert_eq!(pilot.reason("overdue", child, PLAN).await.is_some(), is_overdue, "{child}");
    }
}

#[tokio::test]
async fn a_sync_that_does_not_declare_its_reviews_proves_no_breach() {
    let pilot = Pilot::derby("2026-11-09").await;
    let child = with(
        "CH-1",
        &[stay("2026-07-01", "S C2 U6"), held("2026-07-20"), plan("2026-07-20", "return_home")],
    );
    pilot.post(json!({ "cases": [child], "completeKinds": ["permanence_plan"] })).await;
    assert_says(
        pilot.reason("missing_data", "CH-1", SECOND_REVIEW).await,
        "declare the reviews complete",
    );
}

#[tokio::test]
async fn without_the_start_of_care_a_missed_second_review_is_missing_data() {
    for way in WAYS {
        for start in ["-", "P", "L", "S"] {
            let pilot = Pilot::derby("2026-10-19").await;
            pilot
                .deliver(
                    way,
                    &with(
                        "CH-1",
                        &[stay("2026-05-06", &format!("{start} C2 U6")), held("2026-06-02")],
                    ),
                )
                .await;
            match start {
                "S" => assert!(
                    pilot.reason("overdue", "CH-1", SECOND_REVIEW).await.is_some(),
                    "{way:?}"
                ),
                _ => assert_says(
                    pilot.reason("missing_data", "CH-1", SECOND_REVIEW).await,
                    "as the start of care",
                ),
            }
        }
    }
}

#[tokio::test]
async fn a_list_with_the_start_of_care_settles_which_review_was_the_first() {
    let pilot = Pilot::derby("2026-06-08").await;
    pilot
        .list_8(
            &["CH-1,2018-06-11,2026-05-06,C2,2026-05-06,U6,2026-05-06,2026-06-02,,,".to_owned()],
        )
        .await;
    pilot.move_to("2026-10-19");
    pilot.sync(&[with("CH-1", &[stay("2026-05-06", "- C2 U6"), held("2026-06-02")])]).await;
    assert!(pilot.reason("overdue", "CH-1", SECOND_REVIEW).await.is_some());
}

#[tokio::test]
async fn a_present_episode_without_its_status_or_placement_is_missing_data() {
    // By hand, such an episode is refused.
    for way in [Way::Sync, Way::Return] {
        for (codes, code, field) in [
            ("S - U6", "legal_status_unknown", "its legal status"),
            ("S C2 -", "placement_unknown", "its placement"),
        ] {
            let pilot = Pilot::derby("2026-10-19").await;
            pilot
                .deliver(way, &with("CH-1", &[stay("2026-10-01", codes), held("2026-10-19")]))
                .await;
            assert_says(pilot.reason("missing_data", "CH-1", code).await, field);
            pilot
                .correct(
                    "CH-1",
                    "episode",
                    json!({ "details": { "legalStatus": "C2", "placement": "U6" } }),
                )
                .await;
            assert_eq!(pilot.reason("missing_data", "CH-1", code).await, None, "{way:?}");
        }
    }
}

#[tokio::test]
async fn an_older_list_does_not_fill_the_gap_in_a_later_episode() {
    let pilot = Pilot::derby("2026-09-04").await;
    pilot
        .list_8(
            &["CH-1,2018-06-11,2026-07-01,C2,2026-07-01,U6,2026-07-01,2026-07-20,,,".to_owned()],
        )
        .await;
    pilot.move_to("2026-10-19");
    let first = ended(stay("2026-07-01", "S C2 U6"), "2026-10-01", "X1");
    pilot.sync(&[with("CH-1", &[first, stay("2026-10-01", "P C2 -")])]).await;
    assert!(pilot.reason("missing_data", "CH-1", "placement_unknown").await.is_some());
}

#[tokio::test]
async fn a_list_does_not_hide_that_the_return_lacks_the_present_episode() {
    let pilot = Pilot::derby("2026-10-19").await;
    let child = with(
        "CH-1",
        &[ended(stay("2026-05-06", "S C1 U6"), "2026-07-01", "X1"), held("2026-06-02")],
    );
    let list =
        list_8(&["CH-1,2018-06-11,2026-05-06,C1,2026-05-06,U6,2026-05-06,2026-06-02,Adoption,,"
            .to_owned()]);
    let files = returned(&child);
    let files = files.iter().map(|(name, text)| (*name, text.as_str()));
    pilot.import(&files.chain([("list 8.csv", list.as_str())]).collect::<Vec<_>>()).await;
    assert_eq!(pilot.codes("questions", "CH-1").await, ["next_episode_missing"]);
}

#[tokio::test]
async fn a_placement_with_adopters_needs_a_decision_for_adoption() {
    for way in WAYS {
        let pilot = Pilot::derby("2026-10-19").await;
        pilot
            .deliver(way, &with("CH-1", &[stay("2026-05-06", "S V2 A4"), held("2026-06-02")]))
            .await;
        assert_eq!(pilot.codes("questions", "CH-1").await, ["adoption_not_decided"], "{way:?}");
        pilot
            .enter("CH-1", json!({ "kind": "placed_for_adoption", "startedOn": "2026-05-06" }))
            .await;
        assert!(pilot.codes("questions", "CH-1").await.is_empty(), "{way:?}");
    }
}

#[tokio::test]
async fn the_ban_on_unregistered_accommodation_covers_short_breaks() {
    let cases = [
        ("K3", "overdue", "unregistered_accommodation_under_16", true),
        ("Z12", "questions", "unlisted_placement_under_16", true),
        ("K2", "overdue", "unregistered_accommodation_under_16", false),
    ];
    for (place, list, code, is_listed) in cases {
        for way in WAYS.map(Some).into_iter().chain([None]) {
            let pilot = Pilot::derby("2026-10-19").await;
            match way {
                Some(way) => {
                    pilot
                        .deliver(
                            way,
                            &with("CH-1", &[stay("2026-09-01", &format!("S V4 {place}"))]),
                        )
                        .await
                }
                None => {
                    pilot
                        .list_8(&[format!(
                            "CH-1,2018-06-11,2026-09-01,V4,2026-09-01,{place},2026-09-01,,,,"
                        )])
                        .await
                }
            }
            assert_eq!(
                pilot.reason(list, "CH-1", code).await.is_some(),
                is_listed,
                "{place} by {way:?}"
            );
        }
    }
}

#[tokio::test]
async fn a_missed_review_of_short_breaks_is_overdue_by_sync_as_by_hand() {
    for way in [Way::Hand, Way::Sync] {
        let pilot = Pilot::derby("2026-10-19").await;
        pilot.deliver(way, &with("CH-1", &[stay("2026-05-06", "S V4 K2")])).await;
        assert_eq!(
            pilot.codes("overdue", "CH-1").await,
            ["statutory_short_breaks_first_review_overdue"],
            "{way:?}"
        );
    }
}

#[tokio::test]
async fn a_short_break_without_its_placement_is_missing_data() {
    let pilot = Pilot::derby("2026-10-19").await;
    pilot.deliver(Way::Return, &with("CH-1", &[stay("2026-09-01", "S V4 -")])).await;
    assert_says(pilot.reason("missing_data", "CH-1", "placement_unknown").await, "its placement");
}

#[tokio::test]
async fn a_row_after_a_doubtful_end_asks_for_that_end_and_not_for_newer_files() {
    let pilot = Pilot::derby("2026-10-19").await;
    let events = [ended(stay("2026-05-06", "S C2 U6"), "2026-07-01", "E17"), held("2026-06-02")];
    pilot.deliver(Way::Return, &with("CH-1", &events)).await;
    assert_says(pilot.reason("missing_data", "CH-1", SECOND_REVIEW).await, "Correct the end");
}
