//! Data from several sources about one child is stored separately. One value is in effect, and a person can override
//! it.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::support::{Answered, Callers, Day};

const EPISODES: &str = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,HOME_POST,PL_POST,URN\r\n\
    A1,01/05/2023,S,V2,N1,U6,PR1,,,,,,SC1\r\nA2,01/05/2023,S,V2,N1,U6,PR1,01/02/2025,E4A,,,,SC2\r\n";

const LIST_8: &str = "Child Unique ID,Date of Birth,Date Started to be Looked After,Start date of current legal status,Child's Legal Status,Date of Latest Statutory Review,Date Ceased to be Looked After,Reason Ceased to be Looked After,Start Date of Most Recent Placement,Placement Type,Placement Provider\r\n";

async fn import(day: &Day, name: &str, content: &str) -> Value {
    let mut file = json!({ "name": name, "content": content });
    if content.starts_with("CHILD,") {
        file["collectionYear"] = json!("2024-25");
    }
    day.by(Role::IntegrationClient).import_files([file]).await
}

async fn list(day: &Day, drawn: &str, rows: &str) -> Value {
    let name = format!("list 8 {drawn}.csv");
    import(day, &name, &format!("{LIST_8}{rows}")).await
}

pub(crate) async fn undo(day: &Day, import: &Value) {
    day.by(Role::IntegrationClient).undo_import(import, "The list of another team.").await;
}

async fn case(day: &Day, reference: &str) -> Value {
    day.by(Role::HeadOfService).find_case(reference).await
}

async fn fact(day: &Day, reference: &str, name: &str) -> Answered {
    let case = case(day, reference).await;
    let id = case["id"].as_str().expect("an id");
    day.get(Role::HeadOfService, &format!("/cases/{id}/facts/{name}")).await
}

on_both_databases!(
    async fn the_latest_source_is_in_effect_and_the_others_are_shown(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        import(&day, "episodes.csv", EPISODES).await;
        list(
            &day,
            "2025-11-10",
            "A1,04/05/2017,01/05/2023,02/06/2025,C2,15/09/2025,,,01/05/2023,U6,PR1\r\n",
        )
        .await;
        let status = fact(&day, "A1", "legalStatus").await.expect(200).json();
        assert_eq!(
            (&status["value"], &status["source"], &status["knownOn"]),
            (&json!("care_order"), &json!("annex_a"), &json!("2025-11-10")),
            "{status}"
        );
        assert_eq!(status["others"][0]["value"], "section_20", "{status}");
        assert_eq!(status["others"][0]["source"], "ssda903", "{status}");
        let id = case(&day, "A1").await["id"].as_str().expect("an id").to_owned();
        let page = day.get(Role::HeadOfService, &format!("/cases/{id}/facts?limit=200")).ok().await;
        let names: Vec<&str> = page["items"]
            .as_array()
            .expect("facts")
            .iter()
            .filter_map(|it| it["name"].as_str())
            .collect();
        assert!(names.contains(&"reviews") && names.is_sorted(), "{names:?}");
    }

    async fn a_person_overrides_the_values_of_the_sources(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        list(&day, "2025-11-10", "A1,,01/05/2023,02/06/2025,C2,,,,01/05/2023,U6,PR1\r\n").await;
        let listed = fact(&day, "A1", "becameLookedAfterOn").await.expect(200);
        let id = case(&day, "A1").await["id"].as_str().expect("an id").to_owned();
        let path = day.path(&format!("/cases/{id}/facts/becameLookedAfterOn"));
        let put = |etag: &str| {
            day.put(Role::HeadOfService, &path, json!({ "value": "2023-04-28" })).if_match(etag)
        };
        let said = put(listed.etag()).ok().await;
        assert_eq!((&said["value"], &said["source"]), (&json!("2023-04-28"), &json!("api")));
        assert_eq!(
            said["others"],
            json!([{ "source": "annex_a", "value": "2023-05-01", "knownOn": "2025-11-10" }])
        );
        put(listed.etag()).send().await.problem(412, "version_conflict");
        list(&day, "2026-01-10", "A1,,01/05/2023,02/06/2025,C2,,,,01/05/2023,U6,PR1\r\n").await;
        let still = fact(&day, "A1", "becameLookedAfterOn").await.expect(200).json();
        assert_eq!(still["value"], "2023-04-28", "{still}");
    }

    async fn a_source_replaces_only_its_own_data(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        import(&day, "episodes.csv", EPISODES).await;
        let listed =
            list(&day, "2025-11-10", "A1,,01/05/2023,02/06/2025,C2,,,,01/05/2023,U6,PR1\r\n").await;
        assert_eq!(
            (&listed["result"]["eventsWithdrawn"], &listed["result"]["eventsChanged"]),
            (&json!(0), &json!(0))
        );
        // An older list is imported late, and then the return is imported again.
        list(&day, "2025-08-01", "A1,,01/05/2023,01/05/2023,V2,,,,01/05/2023,U6,PR1\r\n").await;
        let again = import(&day, "episodes.csv", &EPISODES.replace("SC1", "SC9")).await;
        assert_eq!(again["result"]["eventsWithdrawn"], 0, "{again}");
        let status = fact(&day, "A1", "legalStatus").await.expect(200).json();
        assert_eq!(
            (&status["value"], &status["knownOn"]),
            (&json!("care_order"), &json!("2025-11-10")),
            "{status}"
        );
        list(&day, "2026-02-01", "A1,,01/05/2023,20/01/2026,E1,,,,01/05/2023,U6,PR1\r\n").await;
        let status = fact(&day, "A1", "legalStatus").await.expect(200).json();
        assert_eq!(status["value"], "placement_order", "{status}");
    }

    async fn undoing_a_list_restores_what_was_known_before(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        import(&day, "episodes.csv", EPISODES).await;
        let first =
            list(&day, "2025-08-01", "A1,,01/05/2023,02/06/2025,C2,,,,01/05/2023,U6,PR1\r\n").await;
        let rows = "A1,,01/05/2023,20/10/2025,E1,,,,01/05/2023,U6,PR1\r\nA3,04/05/2017,01/05/2023,01/05/2023,C2,,,,01/05/2023,U4,PR1\r\n";
        let second = list(&day, "2025-11-10", rows).await;
        let status = async || {
            let fact = fact(&day, "A1", "legalStatus").await.expect(200).json();
            (fact["value"].clone(), fact["source"].clone(), fact["knownOn"].clone())
        };
        assert_eq!(
            status().await,
            (json!("placement_order"), json!("annex_a"), json!("2025-11-10"))
        );
        undo(&day, &second).await;
        assert_eq!(status().await, (json!("care_order"), json!("annex_a"), json!("2025-08-01")));
        assert_eq!(case(&day, "A3").await["closedReason"], "import_undone");
        undo(&day, &first).await;
        assert_eq!(status().await, (json!("section_20"), json!("ssda903"), json!("2025-03-31")));

        let chain = day.get(Role::Auditor, "/audit-chain").ok().await;
        assert_eq!(chain["intact"], true, "{chain}");
        let id = case(&day, "A1").await["id"].as_str().expect("an id").to_owned();
        let history =
            day.get(Role::HeadOfService, &format!("/cases/{id}/history?limit=200")).ok().await;
        let of_lists = history["items"]
            .as_array()
            .expect("changes")
            .iter()
            .filter(|change| change["subjectKind"] == "source_facts");
        let operations: Vec<&str> =
            of_lists.filter_map(|change| change["operation"].as_str()).collect();
        assert_eq!(
            operations,
            ["undoImport", "undoImport", "createImport", "createImport"],
            "{history}"
        );
        let undone =
            day.get(Role::HeadOfService, &format!("/cases/{id}/history?limit=1")).ok().await;
        assert_eq!(
            undone["items"][0]["differences"]
                .as_array()
                .expect("differences")
                .iter()
                .find(|it| it["pointer"] == "/knownOn")
                .expect("a difference")["before"],
            "2025-08-01",
            "{undone}"
        );
    }

    async fn a_list_opens_closes_and_reopens_cases_like_a_return(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        import(&day, "episodes.csv", EPISODES).await;
        assert_eq!(case(&day, "A2").await["status"], "closed");
        let rows = "A1,,01/05/2023,01/05/2023,V2,,03/10/2025,E4A,01/05/2023,U6,PR1\r\n\
            A2,,05/09/2025,05/09/2025,V2,,,,05/09/2025,U6,PR1\r\nA3,04/05/2017,01/05/2023,01/05/2023,C2,,,,01/05/2023,U4,PR1\r\n";
        list(&day, "2025-11-10", rows).await;
        let (left, back, new) =
            (case(&day, "A1").await, case(&day, "A2").await, case(&day, "A3").await);
        assert_eq!(
            (&left["status"], &left["closedOn"]),
            (&json!("closed"), &json!("2025-10-03")),
            "{left}"
        );
        assert_eq!(back["status"], "open", "{back}");
        assert_eq!(
            (&new["source"], &new["dateOfBirth"]),
            (&json!("annex_a"), &json!("2017-05-04")),
            "{new}"
        );
    }

    async fn an_import_of_any_source_is_in_the_history_and_can_be_undone(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        let list_8 = format!("{LIST_8}A1,,01/05/2023,02/06/2025,C2,,,,01/05/2023,U6,PR1\r\n");
        let list_10 = "Child Unique ID,Date of Birth,Date the Child Entered Care,Date of Decision that Child Should be Placed for Adoption,Date of Placement Order,Date of Matching Child and Prospective Adopters,Date Placed for Adoption,Date of Adoption Order,Date of Decision that Child Should No Longer be Placed for Adoption\r\nA1,,01/05/2023,10/04/2025,02/06/2025,,,,\r\n";
        let mut imports = Vec::new();
        for (name, content) in [
            ("episodes.csv", EPISODES),
            ("list 8 2025-11-10.csv", &list_8),
            ("list 10 2025-11-10.csv", list_10),
            ("extract 2025-11-10.json", &extract("2025-06-02").to_string()),
            ("payload 2025-11-10.json", &payload().to_string()),
        ] {
            imports.push(import(&day, name, content).await);
        }
        let id = case(&day, "A1").await["id"].as_str().expect("an id").to_owned();
        let changes = async || {
            let chain = day.get(Role::Auditor, "/audit-chain").ok().await;
            assert_eq!(chain["intact"], true, "{chain}");
            let page =
                day.get(Role::HeadOfService, &format!("/cases/{id}/history?limit=200")).ok().await;
            page["items"].as_array().expect("changes").len()
        };
        let mut before = changes().await;
        for done in imports.iter().rev() {
            undo(&day, done).await;
            let after = changes().await;
            assert!(after > before, "nothing was undone: {done}");
            before = after;
        }
        assert_eq!(case(&day, "A1").await["closedReason"], "import_undone");
    }

    async fn drift_is_evaluated_with_facts_from_a_list(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        list(&day, "2025-11-10", "A3,04/05/2017,01/05/2023,01/05/2023,C2,,,,01/05/2023,U4,PR1\r\n")
            .await;
        let page = day.get(Role::HeadOfService, "/exceptions?limit=200").ok().await;
        let items = page["items"].as_array().expect("exceptions");
        assert!(items.iter().any(|item| item["reference"] == "A3"), "{page}");
    }

    async fn records_of_a_data_extract_become_events_of_that_source(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:30:00Z").await;
        import(&day, "episodes.csv", EPISODES).await;
        let first =
            import(&day, "extract 2025-11-10.json", &extract("2025-06-02").to_string()).await;
        assert_eq!(
            (&first["result"]["eventsCreated"], &first["result"]["eventsWithdrawn"]),
            (&json!(3), &json!(0)),
            "{first}"
        );
        let id = case(&day, "A1").await["id"].as_str().expect("an id").to_owned();
        let events =
            day.get(Role::HeadOfService, &format!("/cases/{id}/care-events?limit=200")).ok().await;
        let of = |source: &str| {
            events["items"]
                .as_array()
                .expect("events")
                .iter()
                .filter(|it| it["source"] == source)
                .count()
        };
        assert_eq!((of("ssda903"), of("ssd")), (1, 3), "{events}");
        // The return is imported again, followed by a later extract with a corrected date.
        let again = import(&day, "episodes.csv", &EPISODES.replace("SC1", "SC9")).await;
        assert_eq!(again["result"]["eventsWithdrawn"], 0, "{again}");
        let corrected =
            import(&day, "extract 2026-01-10.json", &extract("2025-06-09").to_string()).await;
        assert_eq!(
            (&corrected["result"]["eventsCreated"], &corrected["result"]["eventsWithdrawn"]),
            (&json!(1), &json!(1)),
            "{corrected}"
        );
        let late =
            import(&day, "extract 2025-08-10.json", &extract("2025-06-02").to_string()).await;
        assert_eq!(
            (&late["result"]["eventsCreated"], &late["result"]["eventsWithdrawn"]),
            (&json!(0), &json!(0)),
            "{late}"
        );
    }
);

/// One child in the format of the department's API.
fn payload() -> Value {
    json!([{
        "la_child_id": "A1",
        "child_details": { "date_of_birth": "2017-05-04", "sex": "F", "uasc_flag": false },
        "social_care_episodes": [{
            "social_care_episode_id": "s1",
            "child_looked_after_placements": [
                { "child_looked_after_placement_id": "p1", "start_date": "2023-05-01", "start_reason": "S", "placement_type": "U6" },
            ],
            "adoption": { "initial_decision_date": "2024-03-01", "matched_date": "2024-05-30" },
        }],
    }])
}

/// Two episodes and a review. The second episode begins with a care order.
fn extract(ordered: &str) -> Value {
    let episode = |from: &str, reason: &str, to: Value| {
        json!({ "clae_person_id": "A1", "clae_cla_id": "c1", "clae_cla_episode_start_date": from,
            "clae_cla_episode_start_reason": reason, "clae_cla_episode_ceased_date": to,
            "clae_cla_episode_ceased_reason": to.is_string().then_some("X1") })
    };
    json!({
        "ssd_cla_episodes": [episode("2023-05-01", "S", json!(ordered)), episode(ordered, "L", Value::Null)],
        "ssd_legal_status": [
            { "lega_person_id": "A1", "lega_legal_status": "V2", "lega_legal_status_start_date": "2023-05-01", "lega_legal_status_end_date": ordered },
            { "lega_person_id": "A1", "lega_legal_status": "C2", "lega_legal_status_start_date": ordered, "lega_legal_status_end_date": null },
        ],
        "ssd_cla_reviews": [
            { "clar_cla_id": "c1", "clar_cla_review_date": "2023-05-24", "clar_cla_review_cancelled": "N" },
        ],
    })
}
