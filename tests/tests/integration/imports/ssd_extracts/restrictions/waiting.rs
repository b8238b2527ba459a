//! A new case stays restricted until a good list has cleared it.

use super::*;
use crate::on_both_databases;

const HEAD: Role = Role::HeadOfService;
const GOOD: &[&str] = &["2", "3", "4"];

/// Thirty children, and one who arrives with the reference 78, a worker and a team.
fn with_newcomer() -> Extract {
    let mut night = children(30)
        .add("person", "77,78,F,2016-05-04")
        .add("episodes", "e77,77,c77,2026-03-02,S,,");
    let heading = "invo_involvements_id,invo_person_id,invo_professional_id,invo_professional_role_id,\
        invo_professional_team,invo_involvement_start_date,invo_involvement_end_date";
    night.0.insert("involvements", format!("{heading}\ni77,77,worker-7,CW,north,2026-03-02,\n"));
    night
}

fn without_list() -> Extract {
    Extract(BTreeMap::from([("restricted", "no_restricted_list\n".to_owned())]))
}

impl Council {
    async fn with_a_list(database: &TestDatabase) -> Self {
        let council = Self::empty(database, &[]).await;
        let report = council.partial(&children(30).restricting(BY_LEGACY_ID, GOOD), 2).await;
        assert!(!report.has("cases_waiting") && !report.has("restrictions_unmatched"));
        council
    }

    async fn later(database: &TestDatabase, day: u32) -> Self {
        let now = format!("2026-03-{day}T09:00:00Z");
        Self(TestApp::with(database.clone(), councils(), &now, &[]).await)
    }

    async fn is_open_to_the_lawyer(&self, reference: &str) -> bool {
        let path = format!("/cases?reference={reference}");
        !self.get(Role::LegalAdviser, &path).items().await.is_empty()
    }

    async fn listed(&self, reference: &str) -> Value {
        let all = self.list("/restricted-cases?").await;
        all.into_iter().find(|it| it["reference"] == reference).unwrap_or_default()
    }

    async fn causes(&self, reference: &str) -> Vec<String> {
        let listed = self.listed(reference).await;
        listed["restrictions"]
            .as_array()
            .into_iter()
            .flatten()
            .map(|it| text(&it["cause"]))
            .collect()
    }

    async fn set_restricted(&self, reference: &str, restricted: bool) {
        let path = format!("/cases/{}/restriction", text(&self.listed(reference).await["caseId"]));
        let body = json!({ "restricted": restricted, "reason": "As agreed." });
        self.put(HEAD, &path, body).if_match("*").await.expect(200);
    }

    /// The codes of the head of service's tasks about restrictions and access, but for those about the listed children.
    async fn access_tasks(&self) -> Vec<String> {
        let mut tasks = self.list("/tasks?mine=true&").await;
        tasks.retain(|it| !GOOD.iter().any(|listed| it["reference"] == *listed));
        let codes = tasks.iter().map(|it| text(&it["followUp"]["code"]));
        codes.filter(|it| it.starts_with("check_") || it == "give_case_access").collect()
    }
}

on_both_databases!(
    async fn a_faulty_list_leaves_a_new_case_closed_and_a_good_one_clears_it(
        database: &TestDatabase,
    ) {
        let council = Council::with_a_list(database).await;
        let faulty: [(&str, Option<&[&str]>); 6] = [
            ("missing", None),
            ("empty", Some(&[])),
            ("unknown ids", Some(&["5555"])),
            ("another kind of id", Some(&["9"])),
            ("an unreadable id", Some(&["2", "3", "4", "7.8E+11"])),
            ("a query that failed", Some(&["2", "3", "4", "Transaction was deadlocked"])),
        ];
        let mut night = children(30);
        for (number, (fault, ids)) in (1..).zip(faulty) {
            let (person, reference) = (100 + 2 * number, (101 + 2 * number).to_string());
            night = night
                .add("person", &format!("{person},{reference},F,2016-05-04"))
                .add("episodes", &format!("e{person},{person},c{person},2026-03-02,S,,"));
            let files =
                ids.map_or(night.clone(), |ids| night.clone().restricting(BY_LEGACY_ID, ids));
            let report = council.partial(&files, 2 + number).await;
            assert!(text(&report.line("cases_waiting")["message"]).contains(": 1."), "{fault}");
            assert!(!council.is_open_to_the_lawyer(&reference).await, "{fault}");
            assert_eq!(
                council.listed(&reference).await["restrictions"],
                json!([{ "cause": "awaiting_list", "restrictedOn": TODAY }])
            );
        }

        council.set_restricted("105", true).await;
        let good = night.restricting(BY_LEGACY_ID, &["2", "3", "4", "9", "103"]);
        let report = council.partial(&good, 9).await;
        assert!(text(&report.line("cases_cleared")["message"]).ends_with(": 5."));
        assert_eq!(council.restricted().await, ["103", "105", "2", "3", "4", "9"]);
        assert_eq!(council.causes("103").await, ["case_system"]);
        assert_eq!(council.causes("105").await, ["person"]);
        assert!(council.is_open_to_the_lawyer("107").await);
    }

    async fn the_worker_sees_a_waiting_child_and_the_head_is_asked_after_three_days(
        database: &TestDatabase,
    ) {
        let council = Council::with_a_list(database).await;
        council.partial(&with_newcomer(), 3).await;
        let worker = council.0.user("bradford", "worker-7", Role::SocialWorker, &[]);
        assert_eq!(worker.all("/cases").await[0]["reference"], "78");
        let manager =
            |it: &Council| it.0.user("bradford", "manager", Role::TeamManager, &["north"]);
        assert!(manager(&council).all("/cases").await.is_empty());
        assert!(Council::later(database, 18).await.access_tasks().await.is_empty());

        let later = Council::later(database, 19).await;
        assert_eq!(later.access_tasks().await, ["check_waiting_cases"]);
        let task = later.list("/tasks?code=check_waiting_cases&").await.remove(0);
        let path = format!("/follow-ups/{}/cancellation", text(&task["followUp"]["id"]));
        let reason = json!({ "reason": "Not mine." });
        let refused = later.post(Role::PanelAdministrator, &path, reason).if_match("*").await;
        assert!(refused.expect(422).text.contains("access.manage"));

        // The list alone is enough.
        later.partial(&Extract(BTreeMap::new()).restricting(BY_LEGACY_ID, GOOD), 19).await;
        assert_eq!(manager(&later).all("/cases").await[0]["reference"], "78");
        assert!(later.access_tasks().await.is_empty());
    }

    async fn a_first_list_that_is_empty_raises_one_task_and_can_be_confirmed(
        database: &TestDatabase,
    ) {
        let council = Council::empty(database, &[]).await;
        let empty = children(30).restricting(BY_LEGACY_ID, &[]);
        let report = council.partial(&empty, 2).await;
        assert_eq!(report.line("restrictions_unmatched")["action"], "held_back");
        assert_eq!(council.restricted().await.len(), 30);
        // They name no worker.
        assert_eq!(council.access_tasks().await, ["check_waiting_cases"]);

        // Waiting cases count as open for a list that names everyone.
        let ids: Vec<String> = (1..=30).map(|it| it.to_string()).collect();
        let ids: Vec<&str> = ids.iter().map(String::as_str).collect();
        let problem = council.held(&children(30).restricting(BY_PERSON_ID, &ids), 3).await;
        assert!(problem.contains("would restrict 30 of 30"), "{problem}");

        council.send(empty.files(4), &["confirm"]).await;
        let report = council.partial(&with_newcomer().restricting(BY_LEGACY_ID, &[]), 5).await;
        assert!(!report.has("restrictions_unmatched"));
        assert!(council.restricted().await.is_empty() && council.access_tasks().await.is_empty());
    }

    async fn a_child_without_the_id_of_the_list_waits_until_they_have_one(database: &TestDatabase) {
        let council = Council::with_a_list(database).await;
        let lacking = with_newcomer().replace("77,78,", "77,NULL,").restricting(BY_LEGACY_ID, GOOD);
        council.partial(&lacking, 3).await;
        council.partial(&Extract(BTreeMap::new()).restricting(BY_LEGACY_ID, GOOD), 4).await;
        assert_eq!(council.causes("77").await, ["awaiting_list"]);
        council.partial(&with_newcomer().restricting(BY_LEGACY_ID, GOOD), 5).await;
        assert_eq!(council.restricted().await, GOOD);
    }

    async fn nothing_waits_if_it_is_typed_or_synced_or_the_council_sends_no_list(
        database: &TestDatabase,
    ) {
        let council = Council::with_a_list(database).await;
        council.by(Role::PanelAdministrator).case("TYPED").id().await;
        let child = json!({ "id": "5230", "reference": "SYNCED" });
        let sync = json!({ "cases": [child] });
        council
            .post(Role::IntegrationClient, "/external/case_system/cases", sync)
            .await
            .expect(200);
        assert_eq!(council.restricted().await, GOOD);

        let report = council.partial(&without_list(), 3).await;
        assert_eq!(report.problems(), ["restrictions_stopped"]);
        let report = council.partial(&with_newcomer(), 4).await;
        assert!(!report.has("cases_waiting"));
        assert_eq!(council.restricted().await, GOOD);
    }

    async fn an_import_with_waiting_cases_can_be_undone(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let report = council.partial(&children(6).restricting(BY_LEGACY_ID, &["5555"]), 2).await;
        assert_eq!(council.access_tasks().await, ["check_waiting_cases"]);
        council.undo(&report).await;
        assert!(!council.is_open_to_the_lawyer("2").await);
        council.partial(&children(6).restricting(BY_LEGACY_ID, &["2"]), 3).await;
        assert_eq!(council.restricted().await, ["2"]);
        assert_eq!(council.case("3").await["status"], "open");
    }

    async fn a_chair_in_the_post_of_the_head_does_not_get_the_task(database: &TestDatabase) {
        let Council(app) = Council::empty(database, &[]).await;
        let files = children(6).restricting(BY_LEGACY_ID, &["5555"]).files(2);
        let body = json!({ "kind": "ssd", "files": files });
        app.client("derby", Role::IntegrationClient).import(&body).await;
        let term = json!({
            "role": "head_of_service_specialist_services", "personRef": "rowan", "name": "Rowan Ashdown", "fromOn": "2020-01-01",
        });
        app.client("derby", Role::PanelAdministrator).post("/members", term).created().await;

        let path = "/tasks?mine=true&code=check_waiting_cases";
        assert_eq!(app.client("derby", HEAD).all(path).await.len(), 1);
        assert!(app.user("derby", "rowan", Role::PanelChair, &[]).all(path).await.is_empty());
    }

    async fn each_import_that_restricts_open_cases_raises_one_task(database: &TestDatabase) {
        let council = Council::with_a_list(database).await;
        let own = async || council.list("/tasks?mine=true&code=check_imported_restrictions&").await;
        let listing =
            |more: &[&str]| with_newcomer().restricting(BY_LEGACY_ID, &[GOOD, more].concat());
        council.partial(&listing(&["78"]), 3).await;
        assert!(own().await.is_empty());

        council.partial(&listing(&["78", "5", "6"]), 4).await;
        council.partial(&listing(&["78", "5", "6"]), 5).await;
        council.partial(&listing(&["78", "5", "6", "7"]), 6).await;
        let tasks = own().await;
        assert_eq!(tasks.len(), 2);
        assert!(text(&tasks[0]["followUp"]["details"]["description"]).contains("them: 2."));

        let id = text(&tasks[0]["followUp"]["id"]);
        let completion = format!("/follow-ups/{id}/completion");
        council.post(HEAD, &completion, json!({})).if_match("*").success().await;
        council.set_restricted("7", false).await;
        let later = Council::later(database, 30).await;
        assert!(later.list("/tasks?code=check_imported_restrictions&").await.is_empty());
    }
);
