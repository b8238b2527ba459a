//! Actions on their own, created by a user or from a table.

use super::*;
use crate::on_both_databases;

const OWN: &str = "code=other_action";

/// The text, status and due date of each action.
async fn actions(office: &Office, filter: &str) -> Vec<String> {
    let line = |it: &Value| {
        let what = text(&it["details"], "description");
        format!("{what}: {} {}", text(it, "status"), text(it, "dueOn"))
    };
    office
        .by(Role::PanelAdministrator)
        .tasks(&format!("{OWN}{filter}"))
        .await
        .iter()
        .map(line)
        .collect()
}

on_both_databases!(
    async fn an_action_on_its_own_lasts_until_a_user_ends_it(database: &TestDatabase) {
        let office = Office::on(database, "derby", MONDAY).await;
        let (case, worker) = (office.fostered("CH-1").await, Role::SocialWorker);
        let person =
            office.by(Role::PanelAdministrator).person("social_worker", "Rowan Ashdown").id().await;
        let body = json!({
            "caseId": case, "description": "Visit the aunt.", "assigneeRef": "social_worker", "dueOn": "2026-03-05",
            "externalRefs": [{ "system": "case_system", "id": "T-1" }]
        });
        let made = office.post(Role::TeamManager, "/actions", body.clone()).created().await;
        assert_eq!(made["assigneeName"], "Rowan Ashdown");
        let again = office.post(Role::TeamManager, "/actions", body).await.expect(409);
        assert_eq!(again.faults(), [("/externalRefs/0".to_owned(), "already_used".to_owned())]);
        let feed =
            office.post(Role::PanelAdministrator, "/calendar-feeds", json!({ "personId": person }));
        let feed = feed.await.expect(201).json();
        let calendar = office.app.get(&text(&feed, "path")).send().await.expect(200).text;
        assert!(
            calendar.contains("VALUE=DATE:20260305") && !calendar.contains("aunt"),
            "{calendar}"
        );
        drop(office);

        let office = Office::on(database, "derby", A_WEEK_LATER).await;
        let tasks = office.list(worker, "/tasks?mine=true").await;
        let task = tasks.iter().find(|it| it["followUp"]["id"] == made["id"]).expect("the task");
        assert_eq!(task["followUp"]["status"], "overdue");
        let overview = office.get(worker, &format!("/cases/{case}/overview")).ok().await;
        assert!(overview.to_string().contains("Visit the aunt."), "{overview}");
        let path = format!("/follow-ups/{}", id(&made));
        let change = json!({ "description": "Visit the uncle.", "dueOn": "2026-03-20", "responsibleRole": "team_manager" });
        let changed = office.patch(worker, &path, change).ok().await;
        assert_eq!(changed["responsibleRole"], "team_manager");
        let reason = json!({ "to": "head_of_service", "reason": "No reply." });
        office.post(worker, &format!("{path}/escalation"), reason).await.expect(200);
        let notice = &office.by(Role::HeadOfService).tasks("kind=notice&code=escalated").await[0];
        let path = format!("/follow-ups/{}", id(notice));
        let refused = office.patch(worker, &path, json!({ "description": "Other." })).await;
        assert_eq!(refused.faults(), [("/description".to_owned(), "not_allowed".to_owned())]);

        let reason = json!({ "reason": "left_care" });
        let path = format!("/cases/{case}/closure");
        office.put(worker, &path, &reason).await.expect(200);
        assert_eq!(actions(&office, "").await, ["Visit the uncle.: open 2026-03-20"]);
        let body = json!({ "caseId": case, "description": "Too late." });
        office.post(worker, "/actions", body).await.expect(409);
        office
            .post(worker, &format!("/follow-ups/{}/completion", id(&made)), json!({}))
            .await
            .expect(200);
        assert_eq!(
            office.by(Role::HeadOfService).tasks("kind=notice&status=open").await,
            Vec::<Value>::new()
        );
    }

    async fn an_action_needs_its_case_in_scope_or_access_to_all(database: &TestDatabase) {
        let office = Office::on(database, "bradford", MONDAY).await;
        let admin = Role::PanelAdministrator;
        let other = office.post(admin, "/cases", json!({ "reference": "CH-2" })).created().await;
        for (body, pointer, code) in [
            (json!({ "description": "Book a room." }), "/caseId", "required"),
            (json!({ "description": "Visit.", "caseId": id(&other) }), "/caseId", "not_found"),
            (json!({ "description": " " }), "/description", "required"),
            (
                json!({ "description": "Visit.", "responsibleRole": "caretaker" }),
                "/responsibleRole",
                "unknown_code",
            ),
            (
                json!({ "description": "Visit.", "assigneeRef": "sw-9" }),
                "/assigneeRef",
                "not_found",
            ),
        ] {
            let refused = office.post(Role::SocialWorker, "/actions", body).await.expect(422);
            assert_eq!(refused.faults(), [(pointer.to_owned(), code.to_owned())]);
        }
        let body = json!({ "description": "Book a room.", "dueOn": "2026-03-04" });
        let made = office.post(Role::HeadOfService, "/actions", body).created().await;
        drop(office);

        let office = Office::on(database, "bradford", A_WEEK_LATER).await;
        let has_it = |tasks: Vec<Value>| tasks.iter().any(|it| it["followUp"]["id"] == made["id"]);
        assert!(has_it(office.list(admin, "/tasks?mine=true").await));
        assert!(!has_it(office.list(Role::SocialWorker, "/tasks").await));
        let path = format!("/follow-ups/{}/cancellation", id(&made));
        office.post(admin, &path, json!({ "reason": "Online." })).await.expect(200);
        assert!(!has_it(office.list(admin, "/tasks").await));
    }

    async fn a_later_table_updates_actions_and_ends_an_edit_with_a_new_value(
        database: &TestDatabase,
    ) {
        let office = Office::on(database, "somerset", MONDAY).await;
        let case = office.fostered("CH-1").await;
        office.by(Role::PanelAdministrator).person("social_worker", "Rowan Ashdown").id().await;
        office.by(Role::PanelAdministrator).person("sw-2", "Ellis Marlow").id().await;
        let heading = "reference,description,owner,dueOn,status,completedOn\n";
        let rows = "CH-1,Visit,Rowan Ashdown,10/03/2026,,\nCH-1,Write,,11/03/2026,open,\nCH-1,Ring,,12/03/2026,,\n\
            CH-1,Old,,,completed,\nCH-1,Lost,Sam Unknown,,,\nCH-1,Ring,,12/03/2026,,\n";
        let first = office.table(&format!("{heading}{rows}")).await;
        let expected = [
            "5 completedOn action_finished",
            "6 owner person_unknown",
            "7 description row_repeated",
        ];
        assert_eq!(office.rules(&first).await, expected);
        let open = ["Visit: open 2026-03-10", "Write: open 2026-03-11", "Ring: open 2026-03-12"];
        assert_eq!(actions(&office, "").await, open);
        let before = office.changes(&case).await;
        let again = office.table(&format!("{heading}{rows}")).await;
        assert_eq!(office.changes(&case).await, before);
        office.undo(&again).await;

        let rows = "CH-1,Visit,Ellis Marlow,10/03/2026,,01/03/2026\nCH-1,Write,,18/03/2026,,\nCH-1,Ring,,19/03/2026,,\n";
        let later = office.table(&format!("{heading}{rows}")).await;
        let moved = [
            "Visit: completed_on_time 2026-03-10",
            "Write: open 2026-03-18",
            "Ring: open 2026-03-19",
        ];
        assert_eq!(actions(&office, "").await, moved);
        assert_eq!(
            office.by(Role::HeadOfService).tasks(OWN).await[0]["assigneeName"],
            "Ellis Marlow"
        );
        let before = office.changes(&case).await;
        let fewer = office.table(&format!("{heading}CH-1,Visit,,,,\nCH-1,Ring,,,,\n")).await;
        assert_eq!(office.changes(&case).await, before, "an empty cell changes nothing");
        office.undo(&fewer).await;
        office.undo(&later).await;
        assert_eq!(actions(&office, "").await, open);
        office.undo(&first).await;
        assert_eq!(actions(&office, "&status=open").await, Vec::<String>::new());

        office.table(&format!("{heading}CH-1,Write,,11/03/2026,,\n")).await;
        let write =
            office.by(Role::SocialWorker).tasks(&format!("{OWN}&status=open")).await.remove(0);
        let path = format!("/follow-ups/{}", id(&write));
        office.patch(Role::SocialWorker, &path, json!({ "dueOn": "2026-03-25" })).await.expect(200);
        office.table(&format!("{heading}CH-1,Write,,11/03/2026,,\n")).await;
        assert_eq!(actions(&office, "&status=open").await, ["Write: open 2026-03-25"]);
        office.table(&format!("{heading}CH-1,Write,,18/03/2026,,\n")).await;
        assert_eq!(actions(&office, "&status=open").await, ["Write: open 2026-03-18"]);
    }
);
