use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::{CLIENT, Council, HEAD, NEXT_WEEK, episode};
use crate::on_both_databases;
use crate::support::{Callers, id, text};

const ADOPTED: Option<(&str, &str)> = Some(("2026-02-10", "E11"));

const HEADER: &str = "CHILD,SEX,DOB\nOLD,1,01/02/2019\nNEW,2,01/02/2021\n";
const EPISODES: &str = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n\
    OLD,01/05/2024,S,E1,N1,A6,PR1,05/06/2025,E11\nNEW,01/05/2024,S,E1,N1,A6,PR1,10/02/2026,E12\n";
const DECISIONS: &str = "CHILD,DATE_PLACED,DATE_PLACED_CEASED,REASON_PLACED_CEASED\n\
    OLD,01/05/2024,,\nNEW,01/05/2024,,\n";
const RETURN: [(&str, &str); 3] =
    [("header.csv", HEADER), ("episodes.csv", EPISODES), ("placed_for_adoption.csv", DECISIONS)];

/// The cases about which this role has a task with this code.
async fn asked(council: &Council, role: Role, code: &str) -> Vec<Value> {
    let tasks = council.get(role, "/tasks?mine=true&limit=200").items().await;
    let own = tasks.iter().map(|task| &task["followUp"]);
    own.filter(|it| it["code"] == code).map(|it| it["caseId"].clone()).collect()
}

async fn proposed(council: &Council, role: Role) -> Vec<Value> {
    asked(council, role, "seal_adopted_case").await
}

/// A child who was adopted, and is back in care. Returns the case, and the path of the adoption.
async fn returned(council: &Council, reference: &str) -> (String, String) {
    let case = council.case(reference, Some("2015-05-04")).await;
    council.episode(&case, "2025-11-10", None).await;
    let adoption = council.episode(&case, "2016-01-10", Some(("2018-02-12", "E12"))).await;
    (case, adoption)
}

async fn undo(council: &Council, import: &str) {
    let reason = json!({ "reason": "The wrong files." });
    council.post(CLIENT, &format!("{import}/undo"), reason).await.expect(202);
    council.by(CLIENT).poll(60, import, |it| it["undo"]["status"] == "succeeded").await;
}

/// The ids of the restricted cases, in the order of their references.
async fn restricted(council: &Council) -> Vec<String> {
    let mut all = council.get(HEAD, "/restricted-cases").items().await;
    all.sort_by_key(|it| it["reference"].to_string());
    all.iter().map(|it| text(&it["caseId"])).collect()
}

async fn is_restricted(council: &Council, case: &str) -> bool {
    council.get(HEAD, &format!("/cases/{case}/restriction")).ok().await["restricted"] == true
}

on_both_databases!(
    async fn the_request_that_stores_an_adoption_seals_the_case(database: &TestDatabase) {
        let council = Council::new(database).await;
        let (typed, edited, stated) = (
            council.case("CH-1", Some("2020-05-04")).await,
            council.case("CH-2", Some("2020-05-04")).await,
            council.case("CH-3", Some("2020-05-04")).await,
        );
        // This restriction and its end had nothing to do with the adoption.
        council.restrict(&typed, true).await;
        council.restrict(&typed, false).await;
        let open = council.episode(&edited, "2024-01-10", None).await;
        assert_eq!(council.references(Role::LegalAdviser, "").await, ["CH-1", "CH-2", "CH-3"]);

        council.episode(&typed, "2024-01-10", ADOPTED).await;
        let end = json!({ "endedOn": "2026-02-10", "details": { "end": "E12" } });
        council.patch(HEAD, &open, end).await.expect(200);
        let fact = format!("/cases/{stated}/facts/adoptionOrderOn");
        let fact = council.0.client("derby", HEAD).request(Method::PUT, &fact);
        assert!(fact.json(&json!({ "value": "2026-02-10" })).send().await.status < 300);

        assert!(council.references(Role::LegalAdviser, "").await.is_empty());
        assert_eq!(council.references(Role::SocialWorker, "").await, ["CH-1", "CH-2", "CH-3"]);
        let listed = council.get(HEAD, "/restricted-cases").items().await;
        let seal = json!([{ "cause": "adoption", "restrictedOn": "2026-03-02" }]);
        assert_eq!(listed.iter().map(|it| &it["restrictions"]).collect::<Vec<_>>(), [&seal; 3]);
        let events = council.get(CLIENT, &format!("/events?caseId={typed}")).items().await;
        assert_eq!(events.last().unwrap()["data"]["restricted"], true);
        assert!(proposed(&council, HEAD).await.is_empty());

        council.restrict(&edited, false).await;
        let later = Council::with(database, NEXT_WEEK, &[]).await;
        later.patch(HEAD, &open, json!({ "details": { "end": "E11" } })).await.expect(200);
        assert!(proposed(&later, HEAD).await.is_empty());
        assert!(!is_restricted(&later, &edited).await);
    }

    async fn a_withdrawn_adoption_keeps_the_seal_and_asks_the_head(database: &TestDatabase) {
        let council = Council::new(database).await;
        let case = council.case("CH-1", Some("2020-05-04")).await;
        let wrong = council.episode(&case, "2024-01-10", ADOPTED).await;
        assert!(asked(&council, HEAD, "check_seal").await.is_empty());
        let body = json!({ "withdrawnOn": "2026-03-02", "why": "Entered for the wrong child." });
        council.patch(Role::SocialWorker, &wrong, body).await.expect(200);
        assert!(is_restricted(&council, &case).await);
        assert_eq!(asked(&council, HEAD, "check_seal").await, [case.as_str()]);
        council.restrict(&case, false).await;
        assert!(asked(&council, HEAD, "check_seal").await.is_empty());

        // That was no decision about the order, which was true after all.
        let again = council.episode(&case, "2024-01-11", ADOPTED).await;
        assert!(is_restricted(&council, &case).await);
        let body = json!({ "withdrawnOn": "2026-03-02", "why": "Entered twice." });
        council.patch(Role::SocialWorker, &again, body).await.expect(200);
        let task = council.get(HEAD, "/tasks?mine=true&code=check_seal").items().await.remove(0);
        assert_eq!(task["followUp"]["operations"], json!(["completeTask"]));
        council.post(HEAD, &format!("/follow-ups/{}/completion", id(&task)), json!({})).ok().await;
        assert!(asked(&council, HEAD, "check_seal").await.is_empty());
        assert!(is_restricted(&council, &case).await);
    }

    async fn an_order_for_a_child_who_stays_in_care_reaches_the_head(database: &TestDatabase) {
        let council = Council::new(database).await;
        let case = council.case("CH-1", Some("2020-05-04")).await;
        council.episode(&case, "2026-02-20", None).await;
        let clerk = council.0.client("derby", Role::PanelAdministrator);
        clerk.fact(&case, "adoptionOrderOn", "2026-02-27").success().await;
        assert_eq!(asked(&council, HEAD, "oversee_restricted_child").await, [case.as_str()]);
    }

    async fn ending_the_wait_for_a_list_keeps_the_seal(database: &TestDatabase) {
        let council = Council::new(database).await;
        let list = ("restricted.csv", "restricted_legacy_id\nUNKNOWN\n");
        council.import(&[("header.csv", HEADER), ("episodes.csv", EPISODES), list]).await;
        let case = restricted(&council).await.remove(0);
        council.restrict(&case, false).await;
        assert!(council.references(Role::LegalAdviser, "").await.is_empty());
        council.restrict(&case, false).await;
        assert_eq!(council.references(Role::LegalAdviser, "").await, ["NEW"]);
    }

    async fn a_task_proposes_sealing_while_it_is_needed(database: &TestDatabase) {
        let council = Council::new(database).await;
        let (case, wrong) = returned(&council, "CH-1").await;
        assert_eq!(proposed(&council, HEAD).await, [case.as_str()]);
        assert!(proposed(&council, Role::SocialWorker).await.is_empty());
        council.withdraw(&wrong).await;
        assert!(proposed(&council, HEAD).await.is_empty());

        council.episode(&case, "2016-01-11", Some(("2018-02-12", "E12"))).await;
        assert_eq!(proposed(&council, HEAD).await, [case.as_str()]);
        council.restrict(&case, true).await;
        council
            .post(
                HEAD,
                &format!("/cases/{case}/access"),
                json!({ "person": "test-head_of_service", "reason": "Oversight." }),
            )
            .created()
            .await;
        let actions = council.by(HEAD).tasks(&format!("kind=action&caseId={case}")).await;
        let own = actions.iter().filter(|it| it["code"] == "seal_adopted_case");
        let ends: Vec<&Value> = own.map(|it| &it["details"]["cancelledBecause"]).collect();
        assert_eq!(ends, ["no_longer_needed"; 2]);

        council.restrict(&case, false).await;
        let later = Council::with(database, NEXT_WEEK, &[]).await;
        assert!(proposed(&later, HEAD).await.is_empty());
    }

    async fn one_cancellation_ends_the_proposal(database: &TestDatabase) {
        let council = Council::new(database).await;
        returned(&council, "CH-1").await;
        let tasks = council.by(HEAD).tasks("code=seal_adopted_case").await;
        let path = format!("/follow-ups/{}/cancellation", tasks[0]["id"].as_str().expect("an id"));
        let why = json!({ "reason": "The team must work with the child." });
        council.post(HEAD, &path, why).await.expect(200);
        let later = Council::with(database, NEXT_WEEK, &[]).await;
        assert!(proposed(&later, HEAD).await.is_empty());
    }

    async fn doubtful_cases_are_left_to_a_person(database: &TestDatabase) {
        let council = Council::new(database).await;
        let (back, _) = returned(&council, "CH-2").await;
        let undated = council.case("CH-3", Some("2020-05-04")).await;
        council.close(&undated, "Adopted.").await;
        let (unborn, future) =
            (council.case("CH-4", Some("2020-05-04")).await, council.case("CH-5", None).await);
        let fact = council
            .by(HEAD)
            .request(Method::PUT, &format!("/cases/{unborn}/facts/adoptionOrderOn"));
        assert!(fact.json(&json!({ "value": "1925-01-05" })).send().await.status < 300);
        let details = json!({ "legalStatus": "E1", "placement": "A6", "end": "E11" });
        let episode = json!({ "kind": "episode", "startedOn": "2025-06-02", "endedOn": "2026-03-10", "details": details });
        council.by(HEAD).post(&format!("/cases/{future}/care-events"), episode).created().await;
        assert_eq!(council.retention(&unborn).await["missing"], "adoption_order_on");
        let mut found = proposed(&council, HEAD).await;
        found.sort_by_key(Value::to_string);
        assert_eq!(found, [back, undated, unborn]);
        assert!(restricted(&council).await.is_empty());

        let later = Council::with(database, NEXT_WEEK, &[]).await;
        later.0.run_jobs().await.unwrap();
        assert_eq!(restricted(&later).await, [future]);
        assert_eq!(proposed(&later, HEAD).await.len(), 3);
    }

    async fn an_import_seals_at_once_and_can_still_be_undone(database: &TestDatabase) {
        let council = Council::new(database).await;
        let import = council.import(&RETURN).await;
        assert!(council.references(Role::LegalAdviser, "").await.is_empty());
        assert_eq!(restricted(&council).await.len(), 2);
        assert!(council.get(HEAD, "/tasks?mine=true").items().await.is_empty());
        undo(&council, &import).await;
        assert!(council.references(Role::LegalAdviser, "").await.is_empty());
        assert!(council.get(HEAD, "/tasks?mine=true").items().await.is_empty());
    }

    async fn an_undo_opens_the_existing_case_that_its_import_sealed(database: &TestDatabase) {
        let council = Council::new(database).await;
        let in_care = EPISODES.replace("10/02/2026,E12", ",");
        council.import(&[("header.csv", HEADER), ("episodes.csv", &in_care)]).await;
        let files = [("header.csv", HEADER), ("episodes.csv", EPISODES)];
        let import = council.import(&files).await;
        assert!(council.references(Role::LegalAdviser, "").await.is_empty());
        undo(&council, &import).await;
        assert_eq!(council.references(Role::LegalAdviser, "status=open").await, ["NEW"]);

        // The server has lifted that seal, and no person.
        let import = council.import(&files).await;
        let [new, _] = restricted(&council).await.try_into().unwrap();
        council.restrict(&new, true).await;
        let reason = json!({ "reason": "The wrong files." });
        council.post(CLIENT, &format!("{import}/undo"), reason).await.expect(409);
    }

    async fn the_case_system_exports_a_sealed_child_but_no_restricted_one(database: &TestDatabase) {
        let council = Council::new(database).await;
        council.import(&RETURN).await;
        let table = async |role: Role| council.get(role, "/exports/ssd-permanence").await;
        let whole = table(CLIENT).await;
        assert_eq!((whole.text.lines().count(), whole.header("export-complete")), (3, "true"));
        let json = council.get(CLIENT, "/exports/csc-adoptions").ok().await;
        assert_eq!((json["unsent"].as_array().unwrap().len(), &json["warning"]), (2, &Value::Null));
        // The remedy works on a sealed case, and shows nothing else of it. No other id does.
        let state = async |system: &str| {
            let path = format!("/external/{system}/cases/R1");
            council.0.client("derby", CLIENT).put(&path, json!({ "reference": "OLD" })).await
        };
        state("case_system").await.expect(409);
        let stated = state("social_care_episode_id").await.expect(200).json();
        assert_eq!([&stated["dateOfBirth"], &stated["sex"]], [&Value::Null; 2]);
        let json = council.get(CLIENT, "/exports/csc-adoptions").ok().await;
        assert_eq!(json["children"][0]["la_child_id"], "OLD");
        let of_head = table(HEAD).await;
        assert!(of_head.text.lines().count() == 1 && of_head.text.contains("Incomplete: "));
        assert_eq!(council.get(HEAD, "/exceptions/summary").ok().await["complete"], true);

        let [new, old] = restricted(&council).await.try_into().unwrap();
        council.restrict(&new, true).await;
        let part = table(CLIENT).await;
        let lines: Vec<&str> = part.text.lines().collect();
        assert!(lines.len() == 2 && lines[0].contains("Incomplete: ") && lines[1].contains("OLD"));
        assert!(part.header("content-disposition").contains("_incomplete.csv"));
        let fixed = council.by(CLIENT).header("accept", "text/csv; columns=fixed");
        let fixed = fixed.get("/exports/ssd-permanence").await;
        assert_eq!(fixed.text.lines().next(), whole.text.lines().next());
        let json = council.get(CLIENT, "/exports/csc-adoptions").ok().await;
        assert!(
            text(&json["warning"]).starts_with("Incomplete") && !json.to_string().contains("NEW")
        );

        let exclusion = json!({ "person": "test-integration_client", "excluded": true, "reason": "A court's order." });
        council.post(HEAD, &format!("/cases/{old}/access"), exclusion).created().await;
        assert_eq!(table(CLIENT).await.text.lines().count(), 1);
    }

    async fn a_sealed_child_is_still_counted_and_imported(database: &TestDatabase) {
        let council = Council::new(database).await;
        let four = |file: &str| {
            let (heading, rows) = file.split_once('\n').unwrap();
            let copy = |to: &str| {
                rows.replace("OLD", &format!("OLD{to}")).replace("NEW", &format!("NEW{to}"))
            };
            format!("{heading}\n{}", ["A", "B"].map(copy).concat())
        };
        let [header, episodes, decisions] = [HEADER, EPISODES, DECISIONS].map(four);
        let placed = ("placed_for_adoption.csv", decisions.as_str());
        council.import(&[("header.csv", &header), ("episodes.csv", &episodes), placed]).await;
        let counted = async || {
            let report = council.get(HEAD, "/reports/national_measures").ok().await;
            let groups = report["groups"].as_array().unwrap().iter();
            let mut all = groups.flat_map(|group| group["figures"].as_array().unwrap());
            all.find(|figure| figure["code"] == "a10_counted").unwrap()["count"].clone()
        };
        assert_eq!(counted().await, 4);

        assert!(proposed(&council, HEAD).await.is_empty());
        assert!(council.references(HEAD, "adopted=true").await.is_empty());
        assert!(!council.get(HEAD, "/reports/national_measures").await.text.contains("NEWA"));
        // A small number is hidden once a person has restricted one of its children.
        council.restrict(&restricted(&council).await[0], true).await;
        assert_eq!(counted().await, Value::Null);

        let more = format!("{header}NEXT,1,01/02/2022\n");
        let episodes = format!("{episodes}NEXT,01/02/2026,S,C2,N1,U6,PR1,,\n");
        council.import(&[("header.csv", &more), ("episodes.csv", &episodes)]).await;
        assert_eq!(council.references(HEAD, "").await, ["NEXT"]);
    }

    async fn a_synced_adoption_is_sealed(database: &TestDatabase) {
        let council = Council::new(database).await;
        let sync = async |end| {
            let mut event = episode("2024-01-10", end);
            event["id"] = json!("311");
            let child = json!({ "id": "5230", "reference": "CH-1", "dateOfBirth": "2020-05-04", "careEvents": [event] });
            let path = "/external/case_system/cases";
            council.post(CLIENT, path, json!({ "cases": [child] })).await.expect(200);
        };
        sync(None).await;
        let case = id(&council.get(HEAD, "/cases").items().await[0]);
        for _ in 0..2 {
            sync(ADOPTED).await;
            assert!(is_restricted(&council, &case).await);
        }
    }
);
