//! An end of care is a question if its reason does not fit the child, or a later record needs a child in care.

use super::pilot::{Pilot, WAYS, Way, held, list_8, plan, returned, stay, with};
use super::*;

/// The date of birth, the legal status and placement, the reason for leaving on 1 October 2026, and whether it fits.
const ENDS: [(&str, &str, &str, bool); 14] = [
    ("2020-03-01", "C2 U6", "E17", false),
    ("2008-10-02", "C2 U6", "E17", true),
    ("2013-03-01", "V2 U6", "E5", false),
    ("2010-03-01", "V2 K3", "E6", true),
    ("2011-03-01", "V2 K2", "E7", false),
    ("2020-03-01", "V2 U6", "E15", false),
    ("2011-03-01", "V2 U6", "E15", true),
    ("2020-03-01", "E1 U6", "E11", false),
    ("2020-03-01", "E1 A6", "E12", true),
    ("2011-03-01", "V2 U6", "E14", false),
    ("2011-03-01", "J1 R5", "E14", true),
    ("2011-03-01", "C2 K2", "E9", false),
    ("2020-03-01", "C2 K2", "E46", false),
    ("2020-03-01", "C2 U3", "E45", true),
];

async fn assert_believed(pilot: &Pilot, reference: &str, fits: bool, place: &str) {
    let expected = if fits { vec![] } else { vec!["end_does_not_fit"] };
    assert_eq!(pilot.codes("questions", reference).await, expected, "{place}");
    assert_eq!(pilot.codes("tracker", reference).await.is_empty(), fits, "{place}");
}

/// Lifts the seal, if the case has one. The head of service must have been asked about an adoption that does not fit.
async fn lift_seal(pilot: &Pilot, fits: bool, place: &str) {
    let head = pilot.by(Role::HeadOfService);
    for sealed in head.all("/restricted-cases").await {
        let asked = head.all("/tasks?mine=true&code=oversee_restricted_child").await;
        assert_eq!(asked.is_empty(), fits, "{place}");
        let path = format!("/cases/{}/restriction", sealed["caseId"].as_str().unwrap());
        let lift = json!({ "restricted": false, "reason": "To check the records." });
        head.put(&path, lift).if_match("*").await.expect(200);
    }
}

#[tokio::test]
async fn a_reason_must_fit_the_age_the_status_and_the_placement_by_every_way_in() {
    for way in WAYS {
        for (born, codes, reason, fits) in ENDS {
            let pilot = Pilot::derby("2026-10-01").await;
            let mut child = with(
                "CH-1",
                &[ended(stay("2026-09-14", &format!("S {codes}")), "2026-10-01", reason)],
            );
            child["dateOfBirth"] = born.into();
            pilot.deliver(way, &child).await;
            let place = format!("{reason} after {codes} by {way:?}");
            if ["E11", "E12"].contains(&reason) {
                lift_seal(&pilot, fits, &place).await;
            }
            assert_believed(&pilot, "CH-1", fits, &place).await;
            assert_eq!(
                pilot.case("CH-1").await["status"] == "closed",
                fits && way != Way::Hand,
                "{place}"
            );
        }
    }
}

#[tokio::test]
async fn the_same_holds_in_list_8() {
    let pilot = Pilot::derby("2026-10-01").await;
    let row = |(number, (born, codes, reason, _)): (usize, (&str, &str, &str, bool))| {
        let (status, place) = codes.split_once(' ').unwrap();
        format!(
            "CH-{number},{born},2026-09-14,{status},2026-09-14,{place},2026-09-14,,Adoption,2026-10-01,{reason}"
        )
    };
    pilot.list_8(&ENDS.into_iter().enumerate().map(row).collect::<Vec<_>>()).await;
    for (number, (_, codes, reason, fits)) in ENDS.into_iter().enumerate() {
        assert_believed(&pilot, &format!("CH-{number}"), fits, &format!("{reason} after {codes}"))
            .await;
    }
}

#[tokio::test]
async fn a_corrected_date_of_birth_settles_the_question_in_the_same_sync() {
    let pilot = Pilot::derby("2026-10-05").await;
    let mut child = with("CH-1", &[ended(stay("2026-09-14", "S V2 K3"), "2026-10-01", "E5")]);
    assert!(
        issues(&pilot.sync(&[child.clone()]).await["results"][0])
            .contains(&"end_does_not_fit null".to_owned())
    );
    child["dateOfBirth"] = "2009-06-11".into();
    pilot.sync(&[child]).await;
    assert_eq!(pilot.case("CH-1").await["status"], "closed");
}

#[tokio::test]
async fn a_later_record_of_care_questions_the_end_until_it_is_corrected() {
    let event = |kind: &str, on: &str| json!({ "id": on, "kind": kind, "startedOn": on });
    let records = [
        (held("2026-10-05"), Some("review_after_end_of_care")),
        (plan("2026-10-05", "permanent_fostering"), Some("record_after_end_of_care")),
        (event("placed_for_adoption", "2026-10-05"), Some("record_after_end_of_care")),
        (event("missing", "2026-10-05"), Some("record_after_end_of_care")),
        // These often follow a real end.
        (held("2026-03-09"), None),
        (event("planning_meeting", "2026-10-05"), None),
        (event("liberty_order", "2026-10-05"), None),
    ];
    let left = ended(stay("2026-01-05", "S C2 U6"), "2026-03-02", "E4A");
    for way in [Way::Hand, Way::Sync] {
        for (record, question) in records.clone() {
            let pilot = Pilot::derby("2026-03-03").await;
            pilot.deliver(way, &with("CH-1", std::slice::from_ref(&left))).await;
            pilot.move_to("2026-10-05");
            match way {
                Way::Hand => drop(pilot.enter("CH-1", record.clone()).await),
                _ => drop(pilot.sync(&[with("CH-1", &[left.clone(), record.clone()])]).await),
            }
            assert_eq!(
                pilot.codes("questions", "CH-1").await,
                Vec::from_iter(question),
                "{record} by {way:?}"
            );
            if way == Way::Sync {
                assert_eq!(
                    pilot.case("CH-1").await["status"] == "open",
                    question.is_some(),
                    "{record}"
                );
                pilot.sync(&[with("CH-1", std::slice::from_ref(&left))]).await;
                assert_eq!(pilot.case("CH-1").await["status"], "closed");
            } else {
                pilot
                    .correct(
                        "CH-1",
                        record["kind"].as_str().unwrap(),
                        json!({ "withdrawnOn": "2026-10-05" }),
                    )
                    .await;
            }
            assert!(pilot.codes("questions", "CH-1").await.is_empty(), "{record} by {way:?}");
        }
    }
}

#[tokio::test]
async fn a_later_review_in_list_8_questions_its_end_of_care() {
    let pilot = Pilot::derby("2026-07-20").await;
    let row = |name: &str, review: &str| {
        format!("{name},2018-06-11,2026-01-05,C2,2026-01-05,U6,2026-01-05,{review},,2026-05-11,E4A")
    };
    pilot.list_8(&[row("LATER", "2026-07-06"), row("WRITTEN", "2026-05-15")]).await;
    assert_eq!(pilot.codes("questions", "LATER").await, ["review_after_end_of_care"]);
    assert_eq!(pilot.summary().await["questions"], 1);
    pilot.move_to("2026-07-27");
    pilot.list_8(&[row("LATER", "2026-04-06"), row("WRITTEN", "2026-05-15")]).await;
    assert_eq!(pilot.summary().await["questions"], 0);
    assert_eq!(pilot.case("LATER").await["status"], "closed");
}

#[tokio::test]
async fn a_refused_row_of_the_return_is_a_question_although_list_8_has_the_end_of_care() {
    let pilot = Pilot::derby("2026-03-31").await;
    let left = with(
        "CH-1",
        &[ended(stay("2026-01-05", "S V2 U6"), "2026-03-02", "E4A"), held("2026-01-26")],
    );
    pilot.deliver(Way::Return, &left).await;
    let row = ["CH-1,2018-06-11,2026-01-05,V2,2026-01-05,U6,2026-01-05,2026-01-26,,2026-03-02,E4A"
        .to_owned()];
    let import = async |admitted_on: &str| {
        let [header, (name, episodes), _] =
            returned(&with("CH-1", &[stay(admitted_on, "S V2 U6")]));
        let episodes = episodes + "CH-2,2026-07-01,S,V2,N1,U6,PR1,,\n";
        let header = header.1 + "CH-2,F,2018-06-11\n";
        pilot
            .import(&[
                ("2026-27/header.csv", &header),
                (&format!("2026-27/{name}"), &episodes),
                ("list 8.csv", &list_8(&row)),
            ])
            .await;
    };
    pilot.move_to("2026-07-06");
    import("").await;
    assert_eq!(pilot.codes("questions", "CH-1").await, ["reopened_without_care"]);
    // The next list alone does not settle it.
    pilot.move_to("2026-07-13");
    pilot.list_8(&row).await;
    assert_eq!(pilot.codes("questions", "CH-1").await, ["reopened_without_care"]);
    pilot.move_to("2026-07-20");
    import("2026-06-29").await;
    assert!(!pilot.codes("tracker", "CH-1").await.is_empty());
}
