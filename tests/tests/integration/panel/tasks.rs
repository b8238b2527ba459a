//! The to-do list: open follow-ups of all kinds, with the child and the operation that completes each.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::case;
use crate::on_both_databases;
use crate::support::{Callers, Day};

on_both_databases!(
    async fn open_work_of_all_kinds_is_one_list(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let child = case(&day, "T-1").await;
        let body = json!({ "caseId": child, "requestType": "special_guardianship_support", "decidedBy": "head_of_service",
            "outcome": "approved", "rationale": "The carers cannot wait for the panel.", "reason": "The carers move this week." });
        day.post(Role::HeadOfService, "/urgent-decisions", &body).await.expect(201);
        let (sitting, worker) = (
            day.by(Role::PanelAdministrator).sitting("2026-03-25").id().await,
            day.by(Role::HeadOfService),
        );
        worker.booking(&child, &sitting, "permanent_fostering_match").create().await;
        let day = Day::at(database, "derby", "2026-03-11T09:30:00Z").await;
        let list = async |role, query: &str| {
            let page = day.get(role, &format!("/tasks?limit=200{query}")).ok().await;
            page["items"].as_array().unwrap().clone()
        };
        day.by(Role::PanelAdministrator).appoint_chair("test-panel_chair").await;
        let all = list(Role::HeadOfService, "").await;
        let kinds: std::collections::BTreeSet<&str> =
            all.iter().filter_map(|it| it["followUp"]["kind"].as_str()).collect();
        assert!(kinds.contains("action") && kinds.contains("notice"), "{kinds:?}");
        assert!(all.iter().all(|it| it["followUp"]["code"] != "minutes"), "no panel sat");
        let due: Vec<Option<&str>> =
            all.iter().map(|it| it["followUp"]["dueOn"].as_str()).collect();
        let key = |day: &Option<&str>| (day.is_none(), day.unwrap_or_default().to_owned());
        assert!(due.is_sorted_by_key(key), "{due:?}");
        let is_of_council = |it: &Value| {
            it["followUp"]["details"]["periodFrom"].is_string()
                || it["followUp"]["code"] == "appoint_chair"
        };
        assert!(all.iter().all(|it| (it["reference"] == "T-1") != is_of_council(it)), "{all:?}");

        let own = list(Role::PanelChair, "&mine=true").await;
        let role = |it: &Value| it["followUp"]["responsibleRole"].clone();
        // Derby's chair is appointed in the post of a head of service.
        let is_chairs = |it: &&Value| role(it) == "panel_chair" || role(it) == "head_of_service";
        assert!(own.iter().all(|it| is_chairs(&it)), "{own:?}");
        assert_eq!(own.len(), all.iter().filter(is_chairs).count());
        let named = all.iter().map(role).find(Value::is_string).expect("a responsible role");
        let of_role =
            list(Role::HeadOfService, &format!("&role={}", named.as_str().unwrap())).await;
        assert!(!of_role.is_empty() && of_role.iter().all(|it| role(it) == named));

        let is_plain_action = |it: &&Value| {
            it["followUp"]["kind"] == "action" && it["nextOperation"] == "completeTask"
        };
        let task = all.iter().find(is_plain_action).unwrap();
        let evidence = json!([{ "title": "Visit", "reference": "DOC-1" }]);
        day.by(Role::HeadOfService)
            .complete(&task["followUp"], json!({ "evidence": evidence }))
            .ok()
            .await;
        let rest = list(Role::HeadOfService, "").await;
        assert_eq!(rest.len(), all.len() - 1);
        assert!(list(Role::HeadOfService, "&overdue=true").await.is_empty());

        let done = list(Role::HeadOfService, "&status=completed&kind=action").await;
        let done = done.iter().find(|it| it["id"] == task["id"]).expect("the completed task");
        assert_eq!(done["followUp"]["details"]["evidence"], evidence);

        let head = day.by(Role::HeadOfService);
        let every = head.tasks("").await;
        for name in ["code", "caseId", "bookingId", "sittingId", "decisionId"] {
            let value = every.iter().find_map(|it| it[name].as_str()).unwrap_or(&sitting);
            for kind in ["action", "letter", "record", "distribution", "notice"] {
                let filters = format!("kind={kind}&{name}={value}");
                let mut expected = every.clone();
                expected.retain(|it| it["kind"] == kind && it[name] == value);
                assert_eq!(head.tasks(&filters).await, expected, "{filters}");
            }
        }
    }
);
