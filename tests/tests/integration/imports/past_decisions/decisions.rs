//! Past decisions count as facts, and start nothing.

use std::collections::BTreeSet;

use super::*;
use crate::on_both_databases;

const HEADING: &str = "reference,decidedOn,requestType,outcome,option,rationale\n";

type Hearings = [(&'static str, &'static str); 2];

/// For each council: types of request with an outcome, and a fact that they give.
const COUNCILS: [(&str, Hearings, &str); 5] = [
    (
        "derby",
        [("permanent_fostering_match", "approved"), ("special_guardianship_support", "deferred")],
        "matchApprovedOn",
    ),
    (
        "bradford",
        [("permanent_fostering_match", "approved"), ("residential_match", "deferred")],
        "matchApprovedOn",
    ),
    (
        "dudley",
        [("early_permanence_consideration", "agreed"), ("permanent_fostering_match", "refused")],
        "earlyPermanencePanelOn",
    ),
    (
        "east-riding",
        [
            ("special_guardianship_application", "recommend_support"),
            ("special_guardianship_support", "advice_given"),
        ],
        "presentedToPermanencePanelOn",
    ),
    (
        "somerset",
        [("adoption_review", "alternative_course_set"), ("permanent_fostering_match", "deferred")],
        "adoptionReviewedOn",
    ),
];

/// The codes of all follow-ups, and of the findings about minutes and records of a panel.
async fn work(office: &Office, case: &str) -> BTreeSet<String> {
    let tasks = office.list(Role::HeadOfService, "/tasks").await;
    let mut codes: BTreeSet<String> =
        tasks.iter().map(|it| text(&it["followUp"], "code")).collect();
    let checkpoints =
        office.get(Role::HeadOfService, &format!("/cases/{case}/checkpoints")).ok().await;
    let findings = office.get(Role::HeadOfService, "/exceptions?limit=200").ok().await;
    let all = format!("{checkpoints}{findings}");
    let about_records = [
        "minutes_overdue",
        "summary_overdue",
        "written_summary_missing",
        "panel_record_incomplete",
    ];
    codes.extend(about_records.into_iter().filter(|code| all.contains(code)).map(str::to_owned));
    codes
}

async fn outcomes(office: &Office) -> Vec<String> {
    let line = |it: &Value| format!("{} {}", text(it, "decidedOn"), text(it, "outcome"));
    office.list(Role::SocialWorker, "/decisions").await.iter().map(line).collect()
}

on_both_databases!(
    async fn a_past_decision_has_a_case_note_without_a_booking(database: &TestDatabase) {
        let office = Office::on(database, "derby", MONDAY).await;
        office.fostered("CH-1").await;
        let row = "CH-1,2018-06-01,permanent_fostering_match,approved,,She is settled.\n";
        office.table(&format!("{HEADING}{row}")).await;
        let events = office.list(Role::IntegrationClient, "/events").await;
        let event = events.iter().find(|it| it["type"] == "permanence.decision.created").unwrap();
        let path = text(&event["data"], "path");
        assert_eq!(
            office.get(Role::IntegrationClient, &path).ok().await["caseNote"]["text"],
            "Decision: Approved (Permanent fostering match)\n\
             Decided on 1 June 2018 by the panel.\nHeard by Permanence panel.\n\nReasons: She is settled."
        );
    }

    async fn history_gives_facts_and_no_work_under_every_policy(database: &TestDatabase) {
        for (council, [(first, outcome), (second, other)], fact) in COUNCILS {
            let office = Office::on(database, council, MONDAY).await;
            let case = office.fostered("CH-1").await;
            let before = work(&office, &case).await;
            let rows = format!(
                "{HEADING}CH-1,14/01/2026,{first},{outcome},permanent_fostering,Settled.\n\
                CH-1,18/02/2026,{second},{other},,\nCH-1,16/04/2025,,{other},,\n"
            );
            let import = office.table(&rows).await;
            assert_eq!(office.issues(&import).await, Vec::<Value>::new(), "{council}");
            assert_eq!(work(&office, &case).await, before, "{council}");
            drop(office);

            let office = Office::on(database, council, A_WEEK_LATER).await;
            assert_eq!(work(&office, &case).await, before, "{council}");
            for list in ["/sittings", "/bookings"] {
                assert_eq!(office.list(Role::HeadOfService, list).await, Vec::<Value>::new());
            }
            let kinds = "kind=letter&kind=record&kind=distribution";
            assert_eq!(office.by(Role::HeadOfService).tasks(kinds).await, Vec::<Value>::new());
            let known = office.list(Role::SocialWorker, &format!("/cases/{case}/facts")).await;
            let value = |name: &str| {
                known
                    .iter()
                    .find(|it| it["name"] == name)
                    .map(|it| it["value"].clone())
                    .unwrap_or_default()
            };
            let day = if fact.starts_with("presented") { "2026-02-18" } else { "2026-01-14" };
            assert_eq!(value(fact), day, "{council}: {known:?}");
            for name in ["panelDecisions", "panelHearings"] {
                assert_eq!(value(name).as_array().map(Vec::len), Some(3), "{council}: {known:?}");
            }
        }
    }

    async fn a_child_who_was_at_panel_leaves_the_list(database: &TestDatabase) {
        let office = Office::on(database, "dudley", MONDAY).await;
        office.fostered("CH-1").await;
        let is_flagged = async || {
            let list = office.get(Role::DataAnalyst, "/exceptions").ok().await;
            list["items"].to_string().contains("DUD-DEADLINE-01")
        };
        assert!(is_flagged().await);
        let import = office
            .table(&format!("{HEADING}CH-1,15/01/2025,early_permanence_consideration,agreed,,\n"))
            .await;
        assert!(!is_flagged().await);
        // The child is kept here, so the planning meeting that had to follow was not held.
        let listed = office.get(Role::DataAnalyst, "/overdue-children").ok().await;
        assert!(listed["items"].to_string().contains("planning_meeting"), "{listed}");
        office.undo(&import).await;
        assert!(is_flagged().await);
    }

    async fn history_is_marked_wherever_it_is_shown(database: &TestDatabase) {
        let office = Office::on(database, "derby", MONDAY).await;
        let (case, head) = (office.fostered("CH-1").await, Role::HeadOfService);
        office
            .table(&format!("{HEADING}CH-1,14/01/2026,permanent_fostering_match,approved,,\n"))
            .await;
        let listed = office.list(Role::SocialWorker, "/decisions").await.remove(0);
        assert_eq!((&listed["history"], &listed["bookingId"]), (&json!(true), &Value::Null));
        let decision = office.get(head, &format!("/decisions/{}", id(&listed))).ok().await;
        let spec = crate::support::Spec::of_this_build();
        assert_eq!(
            spec.faults(&spec.operation("getDecision"), 200, &decision),
            Vec::<String>::new()
        );
        let timeline = office.list(head, &format!("/cases/{case}/timeline?kind=decision")).await;
        assert_eq!(
            (&timeline[0]["dayOn"], &timeline[0]["status"]),
            (&json!("2026-01-14"), &json!("history"))
        );
        let export = office.get(head, &format!("/cases/{case}/export")).ok().await.to_string();
        assert!(export.contains(r#""history":true"#), "{export}");
        let report = office
            .get(head, "/reports/panel_activity?periodFrom=2026-01-01&periodTo=2026-02-28")
            .ok()
            .await;
        let report = report.to_string();
        assert!(
            report.contains("history_approved") && !report.contains("outcome_approved"),
            "{report}"
        );
    }

    async fn a_later_table_updates_history_but_not_a_users_correction(database: &TestDatabase) {
        let office = Office::on(database, "derby", MONDAY).await;
        let case = office.fostered("CH-1").await;
        let rows = format!("{HEADING}CH-1,16/04/2025,,deferred,,\nCH-1,14/01/2026,,rejected,,\n");
        let mut dry = table(&rows);
        dry["dryRun"] = json!(true);
        assert_eq!(office.by(Role::DataAnalyst).import(&dry).await["result"]["recordsCreated"], 2);
        assert_eq!(outcomes(&office).await, Vec::<String>::new());
        let first = office.table(&rows).await;
        let before = office.changes(&case).await;
        let again = office.table(&rows).await;
        assert_eq!(office.changes(&case).await, before);

        let changed = rows.replace(",,rejected", ",permanent_fostering_match,approved");
        let later = office.table(&changed).await;
        assert_eq!(outcomes(&office).await, ["2025-04-16 deferred", "2026-01-14 approved"]);
        let before = office.changes(&case).await;
        let fewer = office.table("reference,decidedOn,outcome\nCH-1,14/01/2026,approved\n").await;
        assert_eq!(office.changes(&case).await, before, "an empty cell changes nothing");
        office.undo(&fewer).await;
        office.undo(&later).await;
        office.undo(&again).await;
        assert_eq!(outcomes(&office).await, ["2025-04-16 deferred", "2026-01-14 rejected"]);

        let listed = office.list(Role::HeadOfService, "/decisions").await;
        let path = format!("/decisions/{}/correction", id(&listed[1]));
        let mut body = json!({ "reason": "Mistyped.", "decision": {
            "outcome": "approved", "rationale": "Settled.", "facts": { "requestType": "staying_put" },
            "actions": [{ "action": "update_care_plan" }] } });
        let refused = office.post(Role::HeadOfService, &path, body.clone()).await;
        assert_eq!(refused.faults(), [("/decision/actions".to_owned(), "not_allowed".to_owned())]);
        body["decision"]["actions"] = json!([]);
        let made = office.post(Role::HeadOfService, &path, body).created().await;
        assert_eq!((&made["history"], &made["followUps"]), (&json!(true), &json!([])));
        let read = office.get(Role::HeadOfService, &format!("/decisions/{}", id(&made))).ok().await;
        assert_eq!(read["caseNote"]["requestType"], "staying_put");
        let path = format!("/decisions/{}/withdrawal", id(&listed[0]));
        office
            .post(Role::HeadOfService, &path, json!({ "reason": "Another child." }))
            .await
            .expect(200);
        let again = office.table(&format!("{rows}\n\n")).await;
        assert_eq!(
            office.rules(&again).await,
            ["2 outcome correction_kept", "3 outcome correction_kept"]
        );
        office.undo(&again).await;
        office.undo(&first).await;
        assert_eq!(outcomes(&office).await, ["2026-01-14 approved"]);
        assert_eq!(
            office.by(Role::HeadOfService).tasks(&format!("kind=action&caseId={case}")).await,
            Vec::<Value>::new()
        );
    }

    async fn a_councils_own_words_are_reported_and_can_be_translated(database: &TestDatabase) {
        let office = Office::on(database, "dudley", MONDAY).await;
        office.fostered("CH-1").await;
        let mut body = table(
            "Mosaic ID,Panel date,Item,Result\nCH-1,16/04/2025,Early permanence,Agreed\nCH-1,14/01/2026,,Approved\n\
            CH-1,18/02/2026,,Defered\nCH-1,18/03/2026,,Agreed\nCH-1,18/03/2015,,Agreed\n",
        );
        let columns = json!({ "reference": "Mosaic ID", "decidedOn": "Panel date", "requestType": "Item", "outcome": "Result" });
        body["mapping"] = json!([{ "table": "decisions", "columns": columns }]);
        let import = office.by(Role::DataAnalyst).import(&body).await;
        let expected = [
            "2 Item code_unknown",
            "3 Result code_unknown",
            "4 Result code_unknown",
            "5 Panel date in_the_future",
            "6 Panel date date_invalid",
        ];
        assert_eq!(office.rules(&import).await, expected);
        let issues = office.issues(&import).await;
        for (issue, nearest) in
            issues.iter().zip(["early_permanence_consideration", "agreed", "`deferred`"])
        {
            assert!(text(issue, "message").contains(nearest), "{issue}");
        }
        body["mapping"][0]["values"] = json!({
            "requestType": { "Early permanence": "early_permanence_consideration" },
            "outcome": { "Approved": "ratified", "Defered": "deferred" }
        });
        let import = office.by(Role::DataAnalyst).import(&body).await;
        assert_eq!(
            outcomes(&office).await,
            ["2025-04-16 agreed", "2026-01-14 ratified", "2026-02-18 deferred"]
        );
        office.undo(&import).await;
        assert_eq!(outcomes(&office).await, Vec::<String>::new());
    }
);
