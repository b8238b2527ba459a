use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::{CLIENT, Council, HEAD, NEXT_WEEK, episode};
use crate::on_both_databases;
use crate::support::{Callers, NOW, id};

const AUTOMATIC: &[(&str, &str)] = &[("SEALING", "automatic")];
const ADOPTED: Option<(&str, &str)> = Some(("2026-02-10", "E11"));

const HEADER: &str = "CHILD,SEX,DOB\nOLD,1,01/02/2019\nNEW,2,01/02/2021\n";
const EPISODES: &str = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n\
    OLD,01/05/2024,S,E1,N1,A6,PR1,05/06/2025,E11\nNEW,01/05/2024,S,E1,N1,A6,PR1,10/02/2026,E12\n";
const DECISIONS: &str = "CHILD,DATE_PLACED,DATE_PLACED_CEASED,REASON_PLACED_CEASED\n\
    OLD,01/05/2024,,\nNEW,01/05/2024,,\n";
const RETURN: [(&str, &str); 3] =
    [("header.csv", HEADER), ("episodes.csv", EPISODES), ("placed_for_adoption.csv", DECISIONS)];

/// The cases whose sealing is proposed to this role.
async fn proposed(council: &Council, role: Role) -> Vec<Value> {
    let tasks = council.get(role, "/tasks?mine=true&limit=200").items().await;
    let own = tasks.iter().map(|task| &task["followUp"]);
    own.filter(|it| it["code"] == "seal_adopted_case").map(|it| it["caseId"].clone()).collect()
}

async fn is_restricted(council: &Council, case: &str) -> bool {
    council.get(HEAD, &format!("/cases/{case}/restriction")).ok().await["restricted"] == true
}

on_both_databases!(
    async fn a_task_proposes_sealing_while_it_is_needed(database: &TestDatabase) {
        let council = Council::new(database).await;
        let case = council.case("CH-1", Some("2020-05-04")).await;
        // This restriction and its end had nothing to do with the adoption.
        let earlier = Council::with(database, "2025-09-01T09:00:00Z", &[]).await;
        earlier.restrict(&case, true).await;
        earlier.restrict(&case, false).await;
        let wrong = council.episode(&case, "2024-01-10", ADOPTED).await;
        assert_eq!(proposed(&council, HEAD).await, [case.as_str()]);
        assert!(proposed(&council, Role::SocialWorker).await.is_empty());
        council.withdraw(&wrong).await;
        assert!(proposed(&council, HEAD).await.is_empty());

        council.episode(&case, "2024-01-11", ADOPTED).await;
        council
            .put(HEAD, &format!("/cases/{case}/closure"), json!({ "reason": "Left care." }))
            .await
            .expect(200);
        assert_eq!(proposed(&council, HEAD).await, [case.as_str()]);
        council.restrict(&case, true).await;
        let actions =
            council.by(Role::SocialWorker).tasks(&format!("kind=action&caseId={case}")).await;
        let own = actions.iter().filter(|it| it["code"] == "seal_adopted_case");
        let ends: Vec<&Value> = own.map(|it| &it["details"]["cancelledBecause"]).collect();
        assert_eq!(ends, ["no_longer_needed"; 2]);

        council.restrict(&case, false).await;
        let later = Council::with(database, NEXT_WEEK, &[]).await;
        assert!(proposed(&later, HEAD).await.is_empty());
    }

    async fn one_cancellation_ends_the_proposal(database: &TestDatabase) {
        let council = Council::with(database, NOW, &[]).await;
        let case = council.case("CH-1", Some("2020-05-04")).await;
        council.episode(&case, "2024-01-10", ADOPTED).await;
        let tasks = council.by(HEAD).tasks("code=seal_adopted_case").await;
        let path = format!("/follow-ups/{}/cancellation", tasks[0]["id"].as_str().expect("an id"));
        let why = json!({ "reason": "The order is under appeal." });
        council.post(HEAD, &path, why).await.expect(200);
        let later = Council::with(database, NEXT_WEEK, &[]).await;
        assert!(proposed(&later, HEAD).await.is_empty());
    }

    async fn automatic_sealing_leaves_doubtful_cases_to_a_person(database: &TestDatabase) {
        let council = Council::with(database, NOW, &[("SEALING", "off")]).await;
        let case = council.case("CH-1", Some("2020-05-04")).await;
        council.episode(&case, "2024-01-10", ADOPTED).await;
        let back = council.case("CH-2", Some("2015-05-04")).await;
        council.episode(&back, "2016-01-10", Some(("2018-02-12", "E12"))).await;
        council.episode(&back, "2025-11-10", None).await;
        let undated = council.case("CH-3", Some("2020-05-04")).await;
        council
            .put(HEAD, &format!("/cases/{undated}/closure"), json!({ "reason": "Adopted." }))
            .await
            .expect(200);
        let (unborn, future) =
            (council.case("CH-4", Some("2020-05-04")).await, council.case("CH-5", None).await);
        for (case, day) in [(&unborn, "1925-01-05"), (&future, "2027-01-05")] {
            let fact = council
                .by(HEAD)
                .request(Method::PUT, &format!("/cases/{case}/facts/adoptionOrderOn"));
            assert!(fact.json(&json!({ "value": day })).send().await.status < 300);
        }
        assert_eq!(council.retention(&unborn).await["missing"], "adoption_order_on");
        assert!(proposed(&council, HEAD).await.is_empty());
        assert!(!is_restricted(&council, &case).await);

        let council = Council::with(database, NOW, AUTOMATIC).await;
        let mut found = proposed(&council, HEAD).await;
        found.sort_by_key(Value::to_string);
        assert_eq!(found, [back, undated, unborn]);
        assert!(!is_restricted(&council, &future).await);
        let history = format!("/cases/{case}/history");
        council.get(Role::PanelAdministrator, &history).await.expect(404);
        council.get(Role::SocialWorker, &history).await.expect(200);
        let events = council.get(CLIENT, &format!("/events?caseId={case}")).items().await;
        assert_eq!(events.last().unwrap()["data"]["restricted"], true);

        council.restrict(&case, false).await;
        let later = Council::with(database, NEXT_WEEK, AUTOMATIC).await;
        assert_eq!(proposed(&later, HEAD).await.len(), 3);
        assert!(!is_restricted(&later, &case).await);
    }

    async fn a_first_import_proposes_only_recent_adoptions(database: &TestDatabase) {
        let council = Council::new(database).await;
        let import = council.import(&RETURN).await;
        let new = id(&council.get(HEAD, "/cases?reference=NEW").items().await[0]);
        assert_eq!(proposed(&council, HEAD).await, [new]);
        assert_eq!(council.references(HEAD, "adopted=true").await, ["NEW", "OLD"]);

        let reason = json!({ "reason": "The wrong files." });
        council.post(CLIENT, &format!("{import}/undo"), reason).await.expect(202);
        council.by(CLIENT).poll(60, &import, |it| it["undo"]["status"] == "succeeded").await;
        assert!(proposed(&council, HEAD).await.is_empty());
    }

    async fn a_sealed_child_is_still_counted_and_imported(database: &TestDatabase) {
        let council = Council::with(database, NOW, AUTOMATIC).await;
        // A report hides numbers below five from a caller who cannot see the children.
        let six = |file: &str| {
            let (heading, rows) = file.split_once('\n').unwrap();
            let copy = |to: &str| {
                rows.replace("OLD", &format!("OLD{to}")).replace("NEW", &format!("NEW{to}"))
            };
            format!("{heading}\n{}", ["A", "B", "C"].map(copy).concat())
        };
        let [header, episodes, decisions] = [HEADER, EPISODES, DECISIONS].map(six);
        let placed = ("placed_for_adoption.csv", decisions.as_str());
        council.import(&[("header.csv", &header), ("episodes.csv", &episodes), placed]).await;
        let counted = async || {
            let report = council.get(HEAD, "/reports/national_measures").ok().await;
            let groups = report["groups"].as_array().unwrap().iter();
            let mut all = groups.flat_map(|group| group["figures"].as_array().unwrap());
            all.find(|figure| figure["code"] == "a10_counted").unwrap()["count"].clone()
        };
        assert_eq!(counted().await, 6);

        assert!(proposed(&council, HEAD).await.is_empty());
        assert!(council.references(HEAD, "adopted=true").await.is_empty());
        assert_eq!(counted().await, 6);
        assert_eq!(council.get(CLIENT, "/exports/csc-adoptions").await.json()["complete"], false);
        let rows = council.get(CLIENT, "/exports/ssd-permanence").await;
        assert_eq!(rows.header("export-complete"), "false");

        let more = format!("{header}NEXT,1,01/02/2022\n");
        let episodes = format!("{episodes}NEXT,01/02/2026,S,C2,N1,U6,PR1,,\n");
        council.import(&[("header.csv", &more), ("episodes.csv", &episodes)]).await;
        assert_eq!(council.references(HEAD, "").await, ["NEXT"]);
    }

    async fn a_synced_adoption_is_sealed(database: &TestDatabase) {
        let council = Council::with(database, NOW, AUTOMATIC).await;
        let sync = async |end| {
            let mut event = episode("2024-01-10", end);
            event["id"] = json!("311");
            let child = json!({ "id": "5230", "reference": "CH-1", "dateOfBirth": "2020-05-04", "careEvents": [event] });
            let path = "/external/case_system/cases";
            council.post(CLIENT, path, json!({ "cases": [child] })).await.expect(200);
            proposed(&council, HEAD).await;
        };
        sync(None).await;
        let case = id(&council.get(HEAD, "/cases").items().await[0]);
        for _ in 0..2 {
            sync(ADOPTED).await;
            assert!(is_restricted(&council, &case).await);
        }
    }
);
