//! Decisions outside panel are made by the roles that the policy authorises, and return to the panel if the policy
//! requires it.

use permanence_api::auth::Role;
use permanence_api::plugins::Councils;
use serde_json::{Value, json};

use super::{attend, book, booking, case};
use crate::databases::TestDatabase;
use crate::host::workshop::{c_plugin_with, council, settings};
use crate::journeys::panel::{codes, refused};
use crate::on_both_databases;
use crate::support::{Callers, Day, TestApp, id};

/// The time of the decisions.
pub(super) const TODAY: &str = "2026-03-02T09:30:00Z";

pub(super) fn urgent(case: &str, request_type: &str, outcome: &str) -> Value {
    json!({
        "caseId": case, "requestType": request_type, "decidedBy": "head_of_service", "outcome": outcome,
        "reason": "The court decides on Friday.", "rationale": "The plan meets the child's needs."
    })
}

/// An invented council whose policy requires that urgent decisions are ratified by the panel. Its panel has no regular
/// pattern.
pub(super) async fn anytown(database: &TestDatabase, now: &str) -> Day {
    let rulebook = include_str!("../../../data/policies/brings-back.json");
    let councils = tokio::task::spawn_blocking(|| {
        let library = c_plugin_with(&[], rulebook);
        std::iter::once(council(&settings(&[&library]))).collect::<Councils>()
    });
    let councils = councils.await.expect("the plugin loads");
    let app = TestApp::with(database.clone(), councils, now, &[]).await;
    Day { app, council: "anytown" }
}

/// Creates two sittings. The first is on the day of the decision, so it does not count as the next one.
async fn sittings(day: &Day) -> Vec<String> {
    let mut made = Vec::new();
    for held_on in ["2026-03-02", "2026-03-12"] {
        let body = json!({ "heldOn": held_on, "startTime": "10:00" });
        let sitting =
            day.post(Role::PanelAdministrator, "/sittings", &body).created().await["made"][0]
                .clone();
        // A panel without a regular pattern has no sittings off the pattern.
        assert_eq!(sitting["offPattern"], false, "{sitting}");
        made.push(id(&sitting));
    }
    made
}

async fn read(day: &Day, decision: &str) -> (Value, String) {
    let path = format!("/decisions/{decision}");
    let answer = day.get(Role::HeadOfService, &path).await.expect(200);
    (answer.json(), answer.etag().to_owned())
}

/// Records the panel's decision on the item that brings the urgent decision back.
pub(super) async fn ratify(
    day: &Day,
    decision: &str,
    booking: &str,
    outcome: &str,
) -> crate::support::Answered {
    let seen = day.get(Role::PanelChair, &format!("/decisions/{decision}")).await.expect(200);
    let urgent = seen.json();
    let body = json!({
        "bookingId": booking,
        "decision": { "outcome": outcome, "rationale": "The panel heard it." }
    });
    let path = day.path(&format!("/decisions/{decision}/ratification"));
    let answer = day.post(Role::PanelChair, &path, &body).if_match(seen.etag()).await;
    assert!(
        answer.status != 201 || urgent["operations"].to_string().contains("ratifyUrgentDecision"),
        "{urgent}"
    );
    answer
}

/// Records an urgent decision, and books the item that brings it back into the sitting of the same day.
pub(super) async fn waiting(day: &Day) -> (String, String) {
    let sittings = sittings(day).await;
    let case = case(day, "CH-1").await;
    let body = urgent(&case, "placement_move", "ratified");
    let made = day.post(Role::HeadOfService, "/urgent-decisions", &body).created().await;
    let item = book(day, &booking(&case, &sittings[0], "placement_move")).await;
    attend(
        day,
        &sittings[0],
        &json!({ "present": [{ "role": "head_of_service", "capacity": "member" }] }),
    )
    .await;
    (id(&made), id(&item))
}

on_both_databases!(
    async fn a_slip_is_corrected_until_the_panel_has_ratified_it(database: &TestDatabase) {
        let day = anytown(database, TODAY).await;
        let (made, child) = (sittings(&day).await, case(&day, "CH-1").await);
        let sent = day.post(
            Role::HeadOfService,
            "/urgent-decisions",
            urgent(&child, "placement_move", "ratified"),
        );
        let wrong = sent.created().await;

        let day = anytown(database, "2026-03-04T09:30:00Z").await;
        let correct = async |day: &Day, decision: &Value| {
            let path = format!("/decisions/{}", id(decision));
            let body = json!({ "reason": "A slip.", "decision": { "outcome": "ratified", "rationale": "The aunt agrees." } });
            day.change(Role::HeadOfService, &path, &format!("{path}/correction"), &body).await
        };
        let right = correct(&day, &wrong).await.expect(201).json();
        for field in ["kind", "decidedOn", "decidedBy", "reason"] {
            assert_eq!(right[field], wrong[field], "{field}");
        }
        assert_eq!(
            (&right["rationale"], &right["corrects"]),
            (&json!("The aunt agrees."), &wrong["id"])
        );
        assert_eq!(read(&day, &id(&wrong)).await.0["status"], "withdrawn");
        let tasks =
            day.get(Role::HeadOfService, "/tasks?code=ratify_urgent_decision").items().await;
        assert_eq!(
            tasks.iter().map(|it| &it["followUp"]["decisionId"]).collect::<Vec<_>>(),
            [&right["id"]]
        );

        let item = id(&book(&day, &booking(&child, &made[1], "placement_move")).await);
        let day = anytown(database, "2026-03-12T12:00:00Z").await;
        attend(
            &day,
            &made[1],
            &json!({ "present": [{ "role": "head_of_service", "capacity": "member" }] }),
        )
        .await;
        ratify(&day, &id(&right), &item, "ratified").await.expect(201);
        correct(&day, &right).await.problem(409, "conflict");
    }

    async fn the_policy_defines_who_decides_what_and_for_which_reason(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let case = case(&day, "CH-1").await;
        let mut body = urgent(&case, "special_guardianship_support", "approved");
        let made = day.post(Role::HeadOfService, "/urgent-decisions", &body).created().await;
        assert_eq!(
            (&made["kind"], &made["decidedBy"]),
            (&json!("urgent"), &json!("head_of_service"))
        );
        assert_eq!(
            made["ratification"],
            Value::Null,
            "this policy requires no ratification: {made}"
        );

        let other = urgent(&case, "staying_put", "approved");
        let answer = day.post(Role::HeadOfService, "/urgent-decisions", &other).await;
        refused(&answer, "urgent_decision_not_allowed", "DER-URGENT-01");
        body["reason"] = Value::Null;
        let answer = day.post(Role::HeadOfService, "/urgent-decisions", &body).await;
        refused(&answer, "urgent_reason_missing", "DER-URGENT-02");
        body["reason"] = "The court decides on Friday.".into();
        body["decidedBy"] = "team_manager".into();
        let answer = day.post(Role::HeadOfService, "/urgent-decisions", &body).await;
        refused(&answer, "decision_maker_not_authorised", "DER-URGENT-01");
        day.post(Role::SocialWorker, "/urgent-decisions", &body).await.problem(403, "forbidden");

        let (_, etag) = read(&day, &id(&made)).await;
        let path = day.path(&format!("/decisions/{}/ratification", id(&made)));
        let ratification = json!({ "bookingId": case, "decision": { "outcome": "approved", "rationale": "Heard." } });
        day.post(Role::HeadOfService, &path, &ratification)
            .if_match(&etag)
            .await
            .problem(409, "conflict");
    }

    async fn a_decision_to_be_ratified_is_listed_with_its_due_date_until_it_is(
        database: &TestDatabase,
    ) {
        let day = anytown(database, TODAY).await;
        let (decision, item) = waiting(&day).await;
        let (view, _) = read(&day, &decision).await;
        assert_eq!(view["ratification"]["status"], "awaited", "{view}");
        assert_eq!(view["ratification"]["dueOn"], "2026-03-12");
        assert_eq!(view["ratification"]["clauses"], json!(["ANY-RETROSPECTIVE-01"]));
        let (clerk, todo) =
            (day.by(Role::PanelAdministrator), "code=ratify_urgent_decision&status=open");
        let open = clerk.tasks(todo).await;
        assert_eq!(open[0]["decisionId"], decision.as_str(), "{open:?}");
        assert_eq!(open[0]["dueOn"], "2026-03-12");
        assert_eq!(open[0]["responsibleRole"], "panel_administrator");

        let made = ratify(&day, &decision, &item, "ratified").await.expect(201).json();
        assert_eq!(made["ratifies"], decision.as_str(), "{made}");
        assert_eq!(made["bookingId"], item.as_str());
        let (view, _) = read(&day, &decision).await;
        let ratification = &view["ratification"];
        assert_eq!(ratification["status"], "ratified", "{view}");
        assert_eq!(ratification["ratifiedOn"], "2026-03-02");
        assert_eq!(ratification["decisionId"], made["id"]);
        assert_eq!(clerk.tasks(todo).await, Vec::<Value>::new());
        ratify(&day, &decision, &item, "ratified").await.problem(409, "conflict");
    }

    async fn another_outcome_refuses_the_decision_and_a_postponement_leaves_it_open(
        database: &TestDatabase,
    ) {
        let day = anytown(database, TODAY).await;
        let (decision, item) = waiting(&day).await;
        let answer = ratify(&day, &decision, &item, "approved").await;
        refused(&answer, "outcome_not_allowed", "ANY-DECISION-01");

        ratify(&day, &decision, &item, "returned_for_further_work").await.expect(201);
        let (view, _) = read(&day, &decision).await;
        assert_eq!(view["ratification"]["status"], "awaited", "{view}");

        let case = view["caseId"].as_str().expect("a case");
        let page = day.get(Role::PanelAdministrator, "/sittings").ok().await;
        // The sitting accepts items until the end of its day.
        let sitting = id(&page["items"][0]);
        let wrong = id(&book(&day, &booking(case, &sitting, "staying_put")).await);
        let answer = ratify(&day, &decision, &wrong, "refused").await;
        assert_eq!(
            answer.faults(),
            [("/bookingId".to_owned(), "not_found".to_owned())],
            "{}",
            answer.text
        );
        let again = id(&book(&day, &booking(case, &sitting, "placement_move")).await);
        ratify(&day, &decision, &again, "refused").await.expect(201);
        let (view, _) = read(&day, &decision).await;
        assert_eq!(view["ratification"]["status"], "refused", "{view}");
        assert_eq!(view["ratification"]["ratifiedOn"], Value::Null);
    }

    async fn a_decision_that_is_not_ratified_in_time_is_overdue(database: &TestDatabase) {
        let day = anytown(database, TODAY).await;
        let (decision, _) = waiting(&day).await;
        drop(day);
        let later = anytown(database, "2026-03-13T09:30:00Z").await;
        let late =
            json!(later.by(Role::PanelAdministrator).tasks("kind=action&overdue=true").await);
        assert_eq!(codes(&late), ["move_item_not_reached", "ratify_urgent_decision"]);
        assert_eq!(late[1]["decisionId"], decision.as_str(), "{late}");
        assert_eq!(late[1]["status"], "overdue");
    }
);

on_both_databases!(
    async fn a_damaged_withdrawal_is_an_error_and_not_a_decision_in_force(database: &TestDatabase) {
        let day = Day::at(database, "derby", TODAY).await;
        let body = urgent(&case(&day, "CH-1").await, "special_guardianship_support", "approved");
        let made = day.post(Role::HeadOfService, "/urgent-decisions", &body).await.expect(201);
        let path = format!("/decisions/{}", id(&made.json()));
        day.get(Role::HeadOfService, &path).await.expect(200);

        database.run(r#"UPDATE decisions SET details = '{"withdrawal": "Invented text"}'"#).await;

        let answer = day.get(Role::HeadOfService, &path).await.expect(500);
        assert!(!answer.text.contains("Invented"), "{}", answer.text);
    }
);
