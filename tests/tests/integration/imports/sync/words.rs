//! A sync and a single request read the words that a file reads, and name each value that they cannot use.

use super::pilot::{Pilot, held, plan, stay, with};
use super::*;

fn event(kind: &str, on: &str, details: Value) -> Value {
    json!({ "id": on, "kind": kind, "startedOn": on, "details": details })
}

/// A child whose plan has been due since October 2025.
fn planned(reference: &str, plans: &[Value]) -> Value {
    let history = [stay("2025-06-02", "S C2 U6"), held("2025-06-23"), held("2025-09-15")];
    with(reference, &[&history, plans].concat())
}

async fn result(pilot: &Pilot, child: &Value) -> Value {
    pilot.sync(std::slice::from_ref(child)).await["results"][0].take()
}

#[tokio::test]
async fn descriptions_are_the_same_as_their_codes() {
    let pilot = Pilot::derby("2026-03-02").await;
    let child = |column: usize| {
        let one = |pair: [&str; 2]| json!(pair[column]);
        let mut first = event(
            "episode",
            "2025-06-02",
            json!({
                "start": one(["Started to be looked after", "S"]), "legalStatus": one(["Interim Care Order", "C1"]),
                "placement": one(["U6 - Placement with other foster carer", "U6"]), "provider": one(["Private provision", "PR4"]),
                "need": one(["Abuse or neglect", "N1"]), "end": one(["Episode ceases, and new episode begins on same day", "X1"]),
                "placementChange": one(["Care plan", "CARPL"]), "provision": one(["XXXXXXX", "NULL"]),
            }),
        );
        first["endedOn"] = "2025-09-01".into();
        let mut decision = event(
            "placed_for_adoption",
            "2025-07-01",
            json!({ "reversalReason": one(["No placement order was made", "RD2"]) }),
        );
        decision["endedOn"] = "2025-09-01".into();
        let mut child = with(
            "CH-1",
            &[
                first,
                decision,
                event(
                    "episode",
                    "2025-09-01",
                    json!({
                        "start": one(["Change of legal status and placement and carer(s) at the same time", "B"]),
                        "legalStatus": one(["Full care order", "C2"]), "placement": one(["Long-term fostering (U4)", "U4"]), "end": "NULL",
                    }),
                ),
                event(
                    "review",
                    "2025-06-23",
                    json!({ "participation": one(["PN1: Child attends and speaks", "PN1"]) }),
                ),
                event(
                    "previous_permanence",
                    "2020-01-06",
                    json!({ "option": one(["Special guardianship", "P2"]) }),
                ),
                event("missing", "2025-12-01", json!({ "kind": one(["Away", "A"]) })),
                event(
                    "permanence_plan",
                    "2025-09-15",
                    json!({
                        "option": one(["Long term fostering", "permanent_fostering"]),
                        "contingency": [one(["SGO", "special_guardianship"])], "orders": [one(["Care order", "care_order"])],
                    }),
                ),
            ],
        );
        (child["sex"], child["givenName"]) = (one(["F", "female"]), "Nan".into());
        (child["familyName"], child["service"], child["lawyer"]) =
            (one(["NULL", ""]), one(["N/A", ""]), one(["-", ""]));
        child
    };
    for (day, column, status) in [
        ("2026-03-02", 0, "created"),
        ("2026-03-03", 0, "unchanged"),
        ("2026-03-04", 1, "unchanged"),
    ] {
        pilot.move_to(day);
        let result = result(&pilot, &child(column)).await;
        assert_eq!((&result["status"], issues(&result)), (&json!(status), vec![]), "{day}");
    }
    let case = pilot.case("CH-1").await;
    assert_eq!(
        json!([case["sex"], case["givenName"], case["familyName"]]),
        json!(["female", "Nan", null])
    );
    assert_eq!(pilot.fact("CH-1", "legalStatus").await.unwrap(), "care_order");
    assert_eq!(pilot.fact("CH-1", "option").await.unwrap(), "permanent_fostering");
}

#[tokio::test]
async fn the_wording_of_a_plan_gives_the_facts_that_it_gives_in_a_list() {
    let (synced, listed) = (Pilot::derby("2026-03-02").await, Pilot::derby("2026-03-02").await);
    let wordings = [
        ("Adoption", None),
        ("SGO to relatives", Some("plan_assumed")),
        ("SGO/CAO", None),
        ("Parallel plan", None),
        ("Not yet agreed", Some("plan_is_none")),
        ("NULL", Some("plan_is_none")),
    ];
    let row = |(number, (text, _))| {
        format!("CH-{number},2018-06-11,2025-06-02,C2,2025-06-02,U6,2025-06-02,2025-09-15,{text},,")
    };
    listed.list_8(&wordings.into_iter().enumerate().map(row).collect::<Vec<_>>()).await;
    for (number, (text, rule)) in wordings.into_iter().enumerate() {
        let reference = format!("CH-{number}");
        let plans = [plan("2025-06-23", "return_home"), plan("2025-09-15", text)];
        let expected = Vec::from_iter(rule.map(|it| format!("{it} permanence_plan.option")));
        assert_eq!(
            issues(&result(&synced, &planned(&reference, &plans)).await),
            expected,
            "{text}"
        );
        for name in ["option", "planIsOrderForCarers"] {
            let known =
                async |pilot: &Pilot| pilot.fact(&reference, name).await.unwrap_or_default();
            assert_eq!(known(&synced).await, known(&listed).await, "{text}: {name}");
        }
        assert_eq!(synced.stage(&reference).await, listed.stage(&reference).await, "{text}");
    }
}

#[tokio::test]
async fn the_ticks_of_a_care_plan_are_read_and_none_is_no_plan() {
    let pilot = Pilot::derby("2026-03-02").await;
    for (day, tick, has_plan) in [("2026-03-02", "N", false), ("2026-03-03", "Y", true)] {
        pilot.move_to(day);
        let ticks = json!({ "REMAINSUP": "N", "RETURN1M": "N", "RETURN6M": "N", "RETURNEV": "N", "LTRELFR": "N", "LTFOST18": tick });
        result(&pilot, &planned("CH-1", &[plan("2025-09-15", &ticks.to_string())])).await;
        let reasons = pilot.reasons("overdue", "CH-1").await;
        assert_eq!(json!(reasons).to_string().contains("ENG-PLAN-01"), !has_plan, "{day}");
    }
    assert_eq!(pilot.fact("CH-1", "option").await.unwrap(), "permanent_fostering");
}

#[tokio::test]
async fn an_option_of_the_council_comes_before_a_wording() {
    let pilot = Pilot::derby("2026-03-02").await;
    // As a wording, this would be special guardianship or child arrangements.
    let own = "care_order_with_move_to_sgo_or_cao";
    assert_eq!(
        issues(&result(&pilot, &planned("CH-1", &[plan("2025-09-15", own)])).await),
        [""; 0]
    );
    assert_eq!(pilot.fact("CH-1", "option").await.unwrap(), own);
}

#[tokio::test]
async fn a_description_of_several_codes_is_not_guessed() {
    let pilot = Pilot::derby("2026-03-02").await;
    let mut child = planned("CH-1", &[]);
    result(&pilot, &child).await;
    pilot.move_to("2026-03-03");
    child["careEvents"][0]["details"] =
        json!({ "start": "Change of placement", "legalStatus": "C1/C2", "placement": "U4 or U6" });
    let sent = result(&pilot, &child).await;
    assert_eq!(
        issues(&sent),
        ["start", "legalStatus", "placement"].map(|it| format!("unknown_code episode.{it}"))
    );
    assert_eq!(pilot.fact("CH-1", "legalStatus").await.unwrap(), "care_order");
    assert!(pilot.reason("missing_data", "CH-1", "value_not_used").await.is_some());
}

#[tokio::test]
async fn each_value_that_no_rule_can_use_gets_a_warning_without_the_value() {
    let pilot = Pilot::derby("2026-03-02").await;
    let mut child = planned(
        "CH-1",
        &[
            event("permanence_plan", "2025-06-23", json!({ "option": "Adoption or Zaphod?" })),
            event(
                "permanence_plan",
                "2025-09-15",
                json!({ "option": "adoption", "contingency": ["Zaphod"], "orders": ["Zaphod"] }),
            ),
            event("review", "2026-02-02", json!({ "participation": "Zaphod came and said a lot" })),
            event("sibling", "0025-01-06", json!({ "person": "P-2" })),
            json!({ "id": "1", "kind": "assessment", "details": { "assessment": "Zaphod" } }),
            event("placed_for_adoption", "2025-10-01", json!({ "reversalReason": "RD1" })),
        ],
    );
    child["careEvents"][0]["details"]["need"] = "Zaphod".into();
    let answer = pilot.sync(&[child]).await;
    let expected = [
        "code_unknown episode.need",
        "code_unknown permanence_plan.option",
        "code_unknown permanence_plan.contingency",
        "code_unknown permanence_plan.orders",
        "code_unknown review.participation",
        "date_invalid sibling.startedOn",
        "code_unknown assessment.assessment",
        "value_without_effect assessment.startedOn",
        "value_without_effect placed_for_adoption.reversalReason",
    ];
    assert_eq!(issues(&answer["results"][0]), expected);
    assert!(!answer.to_string().to_lowercase().contains("zaphod"), "{answer}");
    assert_eq!(
        (&answer["notUsed"], &answer["results"][0]["eventsCreated"]),
        (&json!(0), &json!(9))
    );
    assert!(pilot.reason("missing_data", "CH-1", "value_not_used").await.is_none());
}

#[tokio::test]
async fn a_single_request_reads_the_same_words() {
    let pilot = Pilot::derby("2026-03-02").await;
    let clerk = pilot.by(Role::PanelAdministrator);
    let events = format!("/cases/{}/care-events", clerk.case("CH-1").id().await);
    let details = json!({ "start": "S", "legalStatus": "C1 - Interim care order", "placement": "Children's home", "need": "N99" });
    let made = pilot.enter("CH-1", event("episode", "2025-06-02", details)).await;
    assert_eq!(
        made["details"],
        json!({ "start": "S", "legalStatus": "C1", "placement": "K2", "need": "N99" })
    );
    assert_eq!(made["warnings"][0]["code"], "code_unknown");

    pilot.move_to("2026-03-03");
    let path = format!("{events}/{}", made["id"].as_str().unwrap());
    let change = |details: Value| clerk.patch(&path, json!({ "details": details }));
    let changed =
        change(json!({ "legalStatus": "Full care order", "need": "Low income" })).ok().await;
    assert_eq!(
        json!([changed["details"]["legalStatus"], changed["details"]["need"], changed["warnings"]]),
        json!(["C2", "N7", []])
    );
    for (name, text) in [("placement", "U4 or U6"), ("need", "Something else altogether")] {
        let refused = change(json!({ name: text })).await;
        assert_eq!(refused.faults(), [(format!("/details/{name}"), "unknown_code".to_owned())]);
    }
    assert_eq!(
        pilot.enter("CH-1", plan("2025-09-15", "Adoption")).await["details"]["option"],
        "adoption"
    );
}

#[tokio::test]
async fn words_that_an_earlier_release_stored_are_corrected_and_edits_stay() {
    let pilot = Pilot::derby("2026-03-02").await;
    let all = |option: &str, sex: &str, service: &str| {
        let child = |number| {
            let mut child = planned(&format!("CH-{number}"), &[plan("2025-09-15", option)]);
            (child["sex"], child["service"]) = (sex.into(), service.into());
            child
        };
        (0..12).map(child).collect::<Vec<_>>()
    };
    pilot.sync(&all("adoption", "female", "placeholder")).await;
    let options = [("CH-0", "residential"), ("CH-1", "return_home")];
    for (reference, option) in options {
        pilot
            .correct(reference, "permanence_plan", json!({ "details": { "option": option } }))
            .await;
    }
    let edit = json!({ "sex": "male", "service": "leaving_care" });
    pilot.by(Role::PanelAdministrator).patch(&pilot.path("CH-0").await, edit).ok().await;
    // Release 1.2.0 stored these words as they were sent. For one child, a user has entered their code.
    for (table, column, old, new) in [
        ("care_events", "details", r#""adoption""#, r#""Adoption""#),
        ("care_events", "details", "return_home", "adoption"),
        ("cases", "sex", "female", "F"),
        ("cases", "details", "female", "F"),
        ("cases", "service", "placeholder", "NULL"),
        ("cases", "details", "placeholder", "NULL"),
    ] {
        let sql = format!("UPDATE {table} SET {column} = replace({column}, '{old}', '{new}')");
        pilot.app.database().run(&sql).await;
    }

    for (day, status) in [("2026-03-03", "changed"), ("2026-03-04", "unchanged")] {
        pilot.move_to(day);
        let answer = pilot.sync(&all("Adoption", "F", "NULL")).await;
        let results = answer["results"].as_array().unwrap();
        let kept = ["correction_kept permanence_plan.option", "correction_kept sex"];
        assert_eq!(issues(&results[0]), kept, "{day}");
        for result in &results[1..] {
            assert_eq!((&result["status"], issues(result)), (&json!(status), vec![]), "{day}");
        }
    }
    for (reference, expected) in [
        ("CH-0", json!(["residential", "male", "leaving_care"])),
        ("CH-1", json!(["adoption", "female", null])),
        ("CH-2", json!(["adoption", "female", null])),
    ] {
        let (option, case) = (pilot.fact(reference, "option").await, pilot.case(reference).await);
        assert_eq!(json!([option, case["sex"], case["service"]]), expected);
    }
    let conflicts = pilot.by(Role::PanelAdministrator).all("/conflicts").await;
    let edited = pilot.case("CH-0").await;
    assert!(conflicts.iter().all(|it| it["caseId"] == edited["id"]), "{conflicts:?}");
}

#[tokio::test]
async fn a_sync_that_would_lift_a_restriction_gets_a_warning() {
    let (pilot, mut child) = (Pilot::derby("2026-03-02").await, planned("CH-1", &[]));
    child["restricted"] = true.into();
    result(&pilot, &child).await;
    pilot.move_to("2026-03-03");
    child["restricted"] = false.into();
    assert_eq!(issues(&result(&pilot, &child).await), ["value_without_effect restricted"]);
}
