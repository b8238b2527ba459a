//! A list of restricted records arrives with the children.

use super::*;
use crate::on_both_databases;

mod waiting;

const BY_LEGACY_ID: &str = "restricted_legacy_id";
pub(super) const BY_PERSON_ID: &str = "restricted_person_id";

impl Extract {
    pub(super) fn restricting(mut self, heading: &str, ids: &[&str]) -> Self {
        self.0.insert("restricted", format!("{heading}\n{}\n", ids.join("\n")));
        self
    }
}

/// Children with the person ids 1, 2 and so on. Each has the next one's person id as the legacy id.
pub(super) fn children(count: usize) -> Extract {
    let rows = |row: fn(usize) -> String| (1..=count).map(row).collect::<String>();
    let people = rows(|it| format!("{it},{},F,2015-01-{:02}\n", it + 1, it % 28 + 1));
    let episodes = rows(|it| format!("e{it},{it},c{it},2025-12-01,S,,\n"));
    Extract(BTreeMap::from([
        (
            "person",
            format!(
                "pers_person_id,pers_legacy_id,pers_sex,pers_dob\n{people}900,901,M,1980-01-01\n"
            ),
        ),
        (
            "episodes",
            format!(
                "clae_cla_episode_id,clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,\
            clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason\n{episodes}"
            ),
        ),
    ]))
}

impl Council {
    async fn restricted(&self) -> Vec<String> {
        let cases = self.list("/restricted-cases?").await;
        let mut references: Vec<_> = cases.iter().map(|it| text(&it["reference"])).collect();
        references.sort();
        references
    }

    /// Returns the problem of an import that must store nothing.
    async fn held(&self, extract: &Extract, day: u32) -> String {
        let (system, feed) = (self.by(Role::IntegrationClient), self.feed().await);
        let body = json!({ "kind": "ssd", "files": extract.files(day) });
        let import = system.follow(&system.post("/imports", body).await.expect(202)).await;
        assert_eq!((&import["status"], self.feed().await), (&json!("failed"), feed), "{import}");
        text(&import["problem"])
    }
}

on_both_databases!(
    async fn a_new_case_and_an_old_one_are_restricted_and_only_a_person_lifts_that(
        database: &TestDatabase,
    ) {
        let council = Council::empty(database, &[]).await;
        let listing = |ids: &[&str]| extract().restricting(BY_LEGACY_ID, ids);
        let report = council.complete(&listing(&["S2"]), 2).await;
        assert!(text(&report.line("cases_restricted")["message"]).ends_with("restricted: 1."));
        let manager = council.0.user("bradford", "manager", Role::TeamManager, &["north"]);
        let seen: Vec<_> =
            manager.all("/cases").await.iter().map(|it| text(&it["reference"])).collect();
        assert_eq!(seen, ["S1"]);
        let worker = council.0.user("bradford", "worker-2", Role::SocialWorker, &[]);
        assert_eq!(worker.all("/cases").await[0]["reference"], "S2");

        let path = council.path("S3").await;
        let report = council.complete(&listing(&["S2", "s3"]), 3).await;
        assert_eq!(council.restricted().await, ["S2", "S3"]);
        let undo = format!("/imports/{}/undo", text(&report.import["id"]));
        council
            .post(Role::IntegrationClient, &undo, json!({ "reason": "A mistake." }))
            .await
            .expect(409);
        let feed = council.feed().await;
        council.complete(&listing(&["S2", "S3"]), 4).await;
        assert_eq!(council.feed().await, feed);

        let lift = json!({ "restricted": false, "reason": "The relative has left." });
        council
            .put(Role::HeadOfService, &format!("{path}/restriction"), lift)
            .if_match("*")
            .await
            .expect(200);
        council.complete(&listing(&["S2", "S3"]), 5).await;
        council.complete(&extract(), 6).await;
        assert!(council.complete(&listing(&[]), 7).await.has("restrictions_unmatched"));
        council.complete(&listing(&["S2", "S3"]), 8).await;
        assert_eq!(council.restricted().await, ["S2"]);

        council.complete(&listing(&["S2"]), 9).await;
        council.complete(&listing(&["S3"]), 10).await;
        assert_eq!(council.restricted().await, ["S2", "S3"]);

        // Only those who manage access get the list, and not a case from which they are excluded.
        council.get(Role::PanelAdministrator, "/restricted-cases").await.expect(403);
        council.by(Role::HeadOfService).person("aunt", "Hollis Invented").create().await;
        let exclusion = json!({ "person": "aunt", "excluded": true, "reason": "A relative." });
        council.post(Role::HeadOfService, &format!("{path}/access"), exclusion).created().await;
        let aunt = council.0.user("bradford", "aunt", Role::HeadOfService, &[]);
        let listed = aunt.all("/restricted-cases").await;
        assert_eq!(listed.iter().map(|it| &it["reference"]).collect::<Vec<_>>(), ["S2"]);
    }

    async fn the_heading_says_which_id_the_list_has(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.partial(&children(12).restricting(BY_PERSON_ID, &["3"]), 2).await;
        council.partial(&children(12).restricting(BY_LEGACY_ID, &["007"]), 3).await;
        assert_eq!(council.restricted().await, ["4", "7"]);

        // The list alone finds the cases by their stored ids.
        for (heading, id) in [(BY_PERSON_ID, "1"), (BY_LEGACY_ID, "9")] {
            council.partial(&Extract(BTreeMap::new()).restricting(heading, &[id]), 4).await;
        }
        assert_eq!(council.restricted().await, ["2", "4", "7", "9"]);
    }

    async fn a_list_is_doubted_if_it_has_no_one_whom_the_files_know(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        for (day, (ids, is_doubted)) in
            (2..).zip([(&[][..], true), (&["901", "5555"], false), (&["5555", "NULL"], true)])
        {
            let report = council.partial(&children(4).restricting(BY_LEGACY_ID, ids), day).await;
            assert_eq!(report.has("restrictions_unmatched"), is_doubted, "{ids:?}");
        }
        let report =
            council.partial(&children(4).restricting(BY_LEGACY_ID, &["2", "1.2E+11"]), 6).await;
        assert_eq!(report.line("child_shortened")["severity"], "error");
        let mut sections = report.import["result"]["sections"].as_array().unwrap().iter();
        let list = sections.find(|it| it["table"] == "restricted_records").unwrap();
        assert_eq!([&list["rowsRead"], &list["rowsUsed"]], [2, 1], "{list}");
        assert_eq!(council.restricted().await, ["2"]);
    }

    async fn an_implausible_or_unreadable_list_holds_back_everything(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let ids: Vec<String> = (1..=30).map(|it| it.to_string()).collect();
        let first = |count: usize| {
            let ids: Vec<&str> = ids.iter().take(count).map(String::as_str).collect();
            children(60).restricting(BY_PERSON_ID, &ids)
        };
        assert!(council.held(&first(16), 2).await.contains("would restrict 16 of 60 cases"));
        let misnamed = children(60).restricting("person", &["1"]);
        assert!(council.held(&misnamed, 2).await.contains("restricted.csv cannot be read"));

        // The first list brings the restrictions of many years. Ten more in one night are not plausible.
        council.partial(&first(15), 2).await;
        assert!(council.held(&first(25), 3).await.contains("would restrict 10 of 60 cases"));
        assert_eq!(council.restricted().await.len(), 15);
        council.send(first(25).files(3), &["confirm"]).await;
        council.partial(&first(26), 4).await;
        assert_eq!(council.restricted().await.len(), 26);
    }

    async fn a_held_import_names_all_that_its_confirmation_would_accept(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.partial(&children(60).restricting(BY_PERSON_ID, &["60"]), 2).await;
        let ids: Vec<String> = (1..=12).map(|it| it.to_string()).collect();
        let mut night = children(60)
            .restricting(BY_PERSON_ID, &ids.iter().map(String::as_str).collect::<Vec<_>>());
        for child in 20..50 {
            night = night.replace(
                &format!("c{child},2025-12-01,S,,"),
                &format!("c{child},2025-12-01,S,2026-03-02,E4A"),
            );
        }
        assert!(
            council.held(&night, 3).await.ends_with("first read the report: many_children_leave.")
        );
        assert_eq!(council.restricted().await, ["61"]);
    }

    async fn a_child_whom_the_list_cannot_name_is_a_warning(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.partial(&children(30), 2).await;
        let newcomer = children(30)
            .add("person", "77,NULL,F,2016-05-04")
            .add("episodes", "e77,77,c77,2026-03-02,S,,");
        let report = council.partial(&newcomer.clone().restricting(BY_LEGACY_ID, &["2"]), 3).await;
        assert!(
            text(&report.line("restrictions_unmatched")["message"]).contains("pers_legacy_id: 1.")
        );
        let report = council.partial(&newcomer.restricting(BY_PERSON_ID, &["1"]), 4).await;
        assert!(!report.has("restrictions_unmatched"));
    }

    async fn a_restricted_child_whose_rows_are_refused_is_not_named(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let broken =
            children(8).replace("c2,2025-12-01", "c2,soon").replace("c5,2025-12-01", "c5,soon");
        let files = broken.restricting(BY_PERSON_ID, &["2"]).files(2);
        let body = json!({ "kind": "ssd", "files": files, "dryRun": true });
        let system = council.by(Role::IntegrationClient);
        let import = system.import(&body).await;
        let issues =
            system.all(&format!("/imports/{}/issues?severity=error", text(&import["id"]))).await;
        let named: Vec<_> = issues.iter().filter_map(|it| it["reference"].as_str()).collect();
        assert!(issues.len() > named.len() && !named.is_empty(), "{issues:#?}");
        assert!(named.iter().all(|it| *it == "6"), "{named:?}");
    }
);
