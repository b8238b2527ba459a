//! Rows with the wrong day, child or owner, and actions that come round again.

use super::*;
use crate::on_both_databases;

/// The text of each action on its own in the caller's list of tasks.
async fn mine(office: &Office, role: Role) -> Vec<String> {
    let tasks = office.list(role, "/tasks?mine=true").await;
    let own = tasks.iter().map(|it| &it["followUp"]).filter(|it| it["code"] == "other_action");
    own.map(|it| text(&it["details"], "description")).collect()
}

on_both_databases!(
    async fn a_hearing_of_an_earlier_time_in_care_is_reported_and_meets_nothing(
        database: &TestDatabase,
    ) {
        let office = Office::on(database, "dudley", MONDAY).await;
        let case = office.fostered("CH-1").await;
        let details = json!({ "start": "S", "legalStatus": "V2", "placement": "U6", "end": "E4A" });
        let earlier = json!({ "kind": "episode", "startedOn": "2024-01-08", "endedOn": "2024-06-03", "details": details });
        office
            .post(Role::SocialWorker, &format!("/cases/{case}/care-events"), earlier)
            .await
            .expect(201);
        let row = |day: &str| {
            format!(
                "reference,decidedOn,requestType,outcome\nCH-1,{day},early_permanence_consideration,agreed\n"
            )
        };
        let findings =
            async || office.get(Role::DataAnalyst, "/exceptions").ok().await["items"].to_string();
        let import = office.table(&row("15/01/2024")).await;
        assert_eq!(office.rules(&import).await, ["2 decidedOn before_care"]);
        let found = findings().await;
        assert!(
            found.contains("early_permanence_panel_overdue")
                && !found.contains("first_planning_meeting_"),
            "{found}"
        );
        // This hearing prepared the admission.
        let import = office.table(&row("30/12/2024")).await;
        assert_eq!(office.rules(&import).await, ["2 decidedOn before_care"]);
        assert!(!findings().await.contains("early_permanence_panel_overdue"));
    }

    async fn an_id_that_moves_to_another_child_is_not_stored_twice(database: &TestDatabase) {
        let office = Office::on(database, "derby", MONDAY).await;
        office.fostered("CH-1").await;
        let other = office.fostered("CH-2").await;
        let row = |child: &str| {
            format!(
                "id,reference,decidedOn,outcome,description\nD1,{child},14/01/2026,approved,Visit\n"
            )
        };
        office.table(&row("CH-1")).await;
        let moved = office.table(&row("CH-2")).await;
        assert_eq!(office.rules(&moved).await, ["2 id id_of_other_child"; 2]);
        let (head, reason) = (Role::HeadOfService, json!({ "reason": "Another child." }));
        let decision = id(&office.list(head, "/decisions").await[0]);
        let action = id(&office.by(head).tasks("code=other_action").await[0]);
        let said = json!(office.issues(&moved).await).to_string();
        assert!(said.contains(&decision) && said.contains(&action), "{said}");
        office
            .post(head, &format!("/decisions/{decision}/withdrawal"), reason.clone())
            .await
            .expect(200);
        office.post(head, &format!("/follow-ups/{action}/cancellation"), reason).await.expect(200);
        assert_eq!(office.table(&row("CH-2")).await["result"]["recordsCreated"], 2);
        assert_eq!(
            office.by(head).tasks("code=other_action&status=open").await[0]["caseId"],
            other
        );
    }

    async fn a_completed_action_that_is_due_again_is_a_new_one(database: &TestDatabase) {
        let office = Office::on(database, "derby", MONDAY).await;
        office.fostered("CH-1").await;
        let rows = |due: &str| {
            format!(
                "id,reference,description,dueOn,status\n,CH-1,Visit,{due},open\nA1,CH-1,Ring,{due},open\n"
            )
        };
        let all =
            async |office: &Office| office.by(Role::SocialWorker).tasks("code=other_action").await;
        office.table(&rows("20/02/2026")).await;
        for action in all(&office).await {
            let path = format!("/follow-ups/{}/completion", id(&action));
            office.post(Role::SocialWorker, &path, json!({})).await.expect(200);
        }
        drop(office);

        let office = Office::on(database, "derby", A_WEEK_LATER).await;
        for (due, created) in
            [("20/02/2026", 0), ("13/04/2026", 2), ("13/04/2026", 0), ("14/04/2026", 0)]
        {
            assert_eq!(
                office.table(&rows(due)).await["result"]["recordsCreated"],
                created,
                "{due}"
            );
        }
        let line = |it: &Value| format!("{} {}", text(it, "status"), text(it, "dueOn"));
        let (late, open) = ("completed_late 2026-02-20", "open 2026-04-14");
        assert_eq!(Vec::from_iter(all(&office).await.iter().map(line)), [late, late, open, open]);
    }

    async fn an_action_is_on_a_list_if_its_owner_cannot_see_it(database: &TestDatabase) {
        let office = Office::on(database, "derby", MONDAY).await;
        let (case, admin) = (office.fostered("CH-1").await, Role::PanelAdministrator);
        office.table("userId,name,leftOn\nsw-2,Ellis Marlow,\nsw-3,Kit Moss,27/02/2026\n").await;
        let import = office.table("reference,description,owner\nCH-1,Visit,sw-2\n").await;
        assert_eq!(office.rules(&import).await, ["2 owner owner_not_worker"]);
        let body = json!({ "caseId": case, "description": "Ring", "assigneeRef": "sw-2" });
        office.post(admin, "/actions", body).await.expect(201);
        let body = json!({ "description": "Train", "assigneeRef": "sw-2", "responsibleRole": "social_worker" });
        let made = office.post(admin, "/actions", body).created().await;
        assert_eq!(mine(&office, Role::SocialWorker).await, ["Visit", "Ring"]);
        assert_eq!(mine(&office, admin).await, ["Visit", "Ring", "Train"], "sw-2 has no account");

        let has_left = [("/assigneeRef".to_owned(), "has_left".to_owned())];
        let body = json!({ "description": "Write", "assigneeRef": "sw-3" });
        assert_eq!(office.post(admin, "/actions", body.clone()).await.faults(), has_left);
        let path = format!("/follow-ups/{}", id(&made));
        assert_eq!(office.patch(admin, &path, body).await.faults(), has_left);
    }
);
