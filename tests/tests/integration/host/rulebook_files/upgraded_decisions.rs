//! A decision from before an upgrade could not say what it was about, so it goes on meeting the clause that it met.

use std::fs;
use std::path::Path;

use permanence_api::auth::Role::{PanelAdministrator, PanelChair, SocialWorker};
use serde_json::json;

use super::{Anytown, Home};
use crate::on_both_databases;
use crate::support::{Callers, id};

async fn hear(server: &Anytown, case: &str, day: &str, outcome: &str) {
    let clerk = server.by(PanelAdministrator).any_version();
    let sitting = clerk.sitting(day).id().await;
    let request =
        json!({ "caseId": case, "sittingId": sitting, "requestType": "permanence_plan_tracking" });
    let booking = id(&clerk.post("/bookings", request).created().await["booking"]);
    let chair = json!({ "role": "head_of_service", "capacity": "member", "personRef": "test" });
    let present = json!({ "present": [chair] });
    clerk.put(&format!("/sittings/{sitting}/attendance"), present).ok().await;
    let decision = json!({ "outcome": outcome, "rationale": "The panel heard the case." });
    server
        .by(PanelChair)
        .any_version()
        .post(&format!("/bookings/{booking}/decision"), decision)
        .created()
        .await;
}

async fn is_overdue(server: &Anytown) -> bool {
    server.read("/exceptions").await.to_string().contains("ANY-PLAN")
}

on_both_databases!(
    async fn an_upgrade_makes_no_met_clause_overdue_but_a_refusal_does(database: &TestDatabase) {
        let (home, root) = (Home::new(), Path::new(env!("CARGO_MANIFEST_DIR")));
        let policy = root.join("data/policies/hearings/anytown.yaml");
        let built = permanence_plugin::build::compile(&policy).unwrap();
        home.list(&[&home.write("anytown.rulebook.json", built)]);
        let on = |day: &str| {
            home.serve(database, &[("PERMANENCE__CLOCK__FIXED", &format!("{day}T12:00:00Z"))])
        };
        let plan = |day: &str, option: &str| json!({ "kind": "permanence_plan", "startedOn": day, "details": { "option": option } });

        let server = on("2026-03-03");
        let episode = json!({ "kind": "episode", "startedOn": "2026-02-02", "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } });
        let child = json!({ "reference": "CH-1", "dateOfBirth": "2013-06-01" });
        let case = id(&server.by(SocialWorker).post("/cases", child).created().await);
        let events = format!("/cases/{case}/care-events");
        for event in [episode, plan("2026-02-02", "return_home")] {
            server.by(SocialWorker).post(&events, event).created().await;
        }
        hear(&server, &case, "2026-03-03", "approved").await;
        drop(server);

        let server = on("2026-05-05");
        server.by(SocialWorker).post(&events, plan("2026-03-23", "adoption")).created().await;
        assert!(is_overdue(&server).await);
        drop(server);

        let kind = if database.is_postgres() { "postgres" } else { "sqlite" };
        // The later migration has an index on a column that the earlier one adds.
        let (cover, index) = ("000030_loans_and_cover", "000036_indexes_for_access");
        for (name, way) in [(index, "down"), (cover, "down"), (cover, "up"), (index, "up")] {
            let file = root.join(format!("../migrations/{kind}/2026-12-31-{name}/{way}.sql"));
            database.run(&fs::read_to_string(file).unwrap()).await;
        }
        let server = on("2026-05-05");
        assert!(!is_overdue(&server).await);
        hear(&server, &case, "2026-05-05", "rejected").await;
        drop(server);
        assert!(is_overdue(&on("2026-07-01")).await);
    }
);
