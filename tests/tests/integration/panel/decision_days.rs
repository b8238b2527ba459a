//! A panel decides on the day of its sitting or later. A decision of an authorised officer alone follows its own rules.

use permanence_api::auth::Role;
use serde_json::json;

use super::{MATCH_PAPERS, book, booking, case, submit};
use crate::journeys::panel::refused;
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

on_both_databases!(
    async fn a_decision_is_not_dated_before_its_sitting(database: &TestDatabase) {
        let before = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let sittings = before.make_sittings("2026-03-01", "2026-03-31").await;
        let body =
            booking(&case(&before, "CH-1").await, &sittings[0].1, "permanent_fostering_match");
        let item = id(&book(&before, &body).await);
        submit(&before, &item, &MATCH_PAPERS).await;
        let (path, decide) = (format!("/bookings/{item}"), format!("/bookings/{item}/decision"));
        let mut body =
            json!({ "outcome": "approved", "rationale": "The carers meet the child's needs." });
        let fault = |code: &str| vec![("/decidedOn".to_owned(), code.to_owned())];
        // The sitting is ahead, so no date is right.
        for on in [json!(null), json!("2025-11-26"), json!("2026-03-02"), json!("2026-03-25")] {
            body["decidedOn"] = on;
            let wrong = before.change(Role::PanelChair, &path, &decide, &body).await;
            assert_eq!(
                (wrong.status, wrong.faults()),
                (422, fault("in_the_future")),
                "{}",
                wrong.text
            );
        }
        let sitting = format!("/sittings/{}", sittings[0].1);
        let shown = before.get(Role::PanelChair, &sitting).ok().await;
        assert_eq!(shown["sitting"]["status"], "scheduled");
        drop(before);

        let later = Day::at(database, "derby", "2026-03-27T09:30:00Z").await;
        for (on, code) in [("2026-03-24", "out_of_order"), ("2026-03-28", "in_the_future")] {
            body["decidedOn"] = on.into();
            let wrong = later.change(Role::PanelChair, &path, &decide, &body).await;
            assert_eq!((wrong.status, wrong.faults()), (422, fault(code)), "{}", wrong.text);
        }
        body["decidedOn"] = "2026-03-25".into();
        later.change(Role::PanelChair, &path, &decide, &body).await.expect(201);
        let shown = later.get(Role::PanelChair, &sitting).ok().await;
        assert_eq!(shown["sitting"]["status"], "held");
    }

    async fn east_ridings_head_decides_alone_on_applications_only(database: &TestDatabase) {
        let day = Day::at(database, "east-riding", "2026-03-02T09:30:00Z").await;
        let mut body = json!({
            "caseId": case(&day, "CH-1").await, "requestType": "special_guardianship_application",
            "decidedBy": "head_of_childrens_social_care", "outcome": "supported",
            "rationale": "The child has lived there for two years."
        });
        let made = day.post(Role::HeadOfService, "/urgent-decisions", &body).created().await;
        assert_eq!((&made["outcome"], &made["kind"]), (&json!("supported"), &json!("urgent")));
        body["decidedBy"] = "team_manager".into();
        let wrong = day.post(Role::HeadOfService, "/urgent-decisions", &body).await;
        refused(&wrong, "decision_maker_not_authorised", "ERY-DECISION-02");
        assert!(
            wrong.faults().iter().any(|(pointer, _)| pointer == "/decidedBy"),
            "{}",
            wrong.text
        );
        body["decidedBy"] = "head_of_childrens_social_care".into();
        body["requestType"] = "special_guardianship_support".into();
        let wrong = day.post(Role::HeadOfService, "/urgent-decisions", &body).await;
        refused(&wrong, "outcome_not_allowed", "ERY-DECISION-02");
    }

    async fn a_timescale_is_a_date_or_a_text(database: &TestDatabase) {
        let day = Day::at(database, "somerset", "2026-03-26T16:00:00Z").await;
        let made =
            json!({ "heldOn": "2026-03-26", "startTime": "14:00", "reason": "An extra one." });
        let made = day.post(Role::PanelAdministrator, "/sittings", &made).created().await;
        let sitting = id(&made["made"][0]);
        for (reference, timescale) in [("CH-1", "Before the summer."), ("CH-2", "2026-06-30")] {
            let body = booking(&case(&day, reference).await, &sitting, "placement_move");
            let path = format!("/bookings/{}", id(&book(&day, &body).await));
            let decide = format!("{path}/decision");
            let mut body = json!({ "outcome": "ratified", "rationale": "The move is right.", "timescale": " " });
            let wrong = day.change(Role::PanelChair, &path, &decide, &body).await;
            refused(&wrong, "action_plan_timescale_missing", "SOM-DECISION-02");
            assert_eq!(wrong.faults()[0].0, "/timescale", "{}", wrong.text);
            body["timescale"] = timescale.into();
            let made = day.change(Role::PanelChair, &path, &decide, &body).await.expect(201).json();
            assert_eq!(made["timescale"], timescale);
        }
    }
);
