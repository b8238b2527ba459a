//! The national exports have the council's own ids, and report each child who cannot be sent.

use permanence_api::auth::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::receivers::{dataset_accepts, department_accepts};
use crate::on_both_servers;
use crate::support::{Client, Demo, TestApp};

fn case_system(app: &TestApp) -> Client {
    app.client("derby", Role::IntegrationClient)
}

async fn import(app: &TestApp, files: &[(&str, &str)]) -> Value {
    let files = files.iter().map(|(name, text)| json!({ "name": name, "content": text }));
    case_system(app).import_files(files.collect::<Value>()).await["result"].take()
}

async fn state(app: &TestApp, reference: &str, system: &str, id: &str) {
    let (path, body) =
        (format!("/external/{system}/cases/{id}"), json!({ "reference": reference }));
    case_system(app).put(&path, body).await.expect(200);
}

/// Creates a case with a decision on adoption, and with ids as `(system, id)`.
async fn decided(app: &TestApp, reference: &str, ids: &[(&str, &str)], referral: Option<&str>) {
    let ids: Value = ids.iter().map(|(system, id)| json!({ "system": system, "id": id })).collect();
    let body = json!({ "reference": reference, "externalRefs": ids });
    let case = case_system(app).post("/cases", body).created().await;
    let path = format!("/cases/{}/care-events", case["id"].as_str().expect("an id"));
    let details = referral.map_or(json!({}), |id| json!({ "referral": id }));
    let body =
        json!({ "kind": "placed_for_adoption", "startedOn": "2025-05-01", "details": details });
    case_system(app).post(&path, body).await.expect(201);
}

async fn adoptions(app: &TestApp) -> Value {
    let export = case_system(app).get("/exports/csc-adoptions").ok().await;
    department_accepts(&export);
    export
}

/// The entries of `unsent` as `reference cause`, sorted.
fn unsent(export: &Value) -> Vec<String> {
    let entries = export["unsent"].as_array().expect("a list").iter();
    let text = |value: &Value| value.as_str().expect("a text").to_owned();
    let mut all: Vec<String> =
        entries.map(|one| format!("{} {}", text(&one["reference"]), text(&one["cause"]))).collect();
    all.sort();
    all
}

fn episodes<'a>(export: &'a Value, id: &str) -> &'a Value {
    let mut children = export["children"].as_array().expect("children").iter();
    let child = children.find(|child| child["la_child_id"] == id);
    &child.unwrap_or_else(|| panic!("no {id} in {export}"))["social_care_episodes"]
}

fn episode(id: &str, decided_on: &str) -> Value {
    json!({ "social_care_episode_id": id, "adoption": { "initial_decision_date": decided_on, "purge": false } })
}

const EPISODES: &str = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n";
const DECISIONS: &str = "CHILD,DOB,DATE_PLACED,DATE_PLACED_CEASED,REASON_PLACED_CEASED\n";

on_both_servers!(
    async fn a_payload_is_sent_back_with_its_ids(app: &TestApp) {
        let adoption = json!({ "initial_decision_date": "2025-03-01", "matched_date": "2025-05-30", "placed_date": "2025-06-20", "purge": false });
        let placements = json!([
            { "child_looked_after_placement_id": "p1", "start_date": "2025-01-10", "start_reason": "S", "placement_type": "U6",
              "end_date": "2025-06-20", "end_reason": "X1" },
            { "child_looked_after_placement_id": "p2", "start_date": "2025-06-20", "start_reason": "P", "placement_type": "A6",
              "end_date": "2025-12-15", "end_reason": "E11" },
        ]);
        let payload = json!([{
            "la_child_id": "Child7",
            "child_details": { "date_of_birth": "2022-05-04", "uasc_flag": false },
            "social_care_episodes": [
                { "social_care_episode_id": "earlier" },
                { "social_care_episode_id": "ref_7-b", "child_looked_after_placements": placements, "adoption": adoption },
            ],
        }]);
        import(app, &[("payload.json", &payload.to_string())]).await;
        let export = adoptions(app).await;
        assert_eq!(
            episodes(&export, "Child7"),
            &json!([{ "social_care_episode_id": "ref_7-b", "adoption": adoption }])
        );
        assert_eq!((&export["complete"], &export["unsent"]), (&json!(true), &json!([])));
    }

    /// The first child was in care twice. The return has the same reversed decision as the extract.
    async fn each_decision_of_an_extract_is_sent_under_its_referral(app: &TestApp) {
        let returned = format!("{EPISODES}7001,10/01/2022,S,C2,N1,U6,PR1,20/12/2022,E4A\n");
        let decisions = format!("{DECISIONS}7001,04/05/2020,01/03/2022,01/09/2022,RD2\n");
        import(app, &[("episodes.csv", &returned), ("decisions.csv", &decisions)]).await;
        let people = "pers_person_id,pers_dob,pers_sex\n7001,2020-05-04,F\n7002,2021-06-05,M\n";
        let in_care = "clae_cla_episode_id,clae_person_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,\
            clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason,clae_referral_id\n\
            e1,7001,2022-01-10,S,2022-12-20,E4A,r1\ne2,7001,2025-01-10,S,,,r2\ne3,7002,2025-01-10,S,,,-1\n";
        let steps = "perm_person_id,perm_adm_decision_date,perm_placement_order_date,perm_decision_reversed_date,perm_decision_reversed_reason\n\
            7001,2022-03-01,,2022-09-01,RD2\n7001,2025-05-01,2025-06-01,,\n7002,2025-05-01,,,\n";
        let files = [("person.csv", people), ("episodes.csv", in_care), ("steps.csv", steps)];
        import(app, &files).await;
        let export = adoptions(app).await;
        let removed = json!({ "social_care_episode_id": "r1", "adoption": { "purge": true } });
        assert_eq!(episodes(&export, "7001"), &json!([removed, episode("r2", "2025-05-01")]));
        assert_eq!(unsent(&export), ["7002 episode_id_missing"]);

        let table = case_system(app).get("/exports/ssd-permanence").await.expect(200).text;
        let rows = dataset_accepts(&table);
        let rows = rows.iter().filter(|row| row["perm_person_id"] == "7001");
        assert_eq!(
            json!(rows.collect::<Vec<_>>()),
            json!([
                { "perm_table_id": "7001-2022-03-01", "perm_person_id": "7001", "perm_adm_decision_date": "2022-03-01",
                  "perm_decision_reversed_date": "2022-09-01", "perm_decision_reversed_reason": "RD2" },
                { "perm_table_id": "7001-2025-05-01", "perm_person_id": "7001", "perm_adm_decision_date": "2025-05-01",
                  "perm_placement_order_date": "2025-06-01" },
            ])
        );
        assert_eq!(import(app, &[("ssd_permanence.csv", &table)]).await["rowsUsed"], 3);
    }

    /// The records of child 1 begin with a move. The order of child 2 still applies, and that of child 3 was revoked.
    async fn a_decision_has_one_row_with_the_dates_that_are_known(app: &TestApp) {
        let returned = format!(
            "{EPISODES}1,10/03/2025,P,E1,N1,A6,PR1,20/10/2025,E11\n\
            2,10/04/2025,S,C1,N1,U6,PR1,10/06/2025,X1\n2,10/06/2025,L,E1,N1,U6,PR1,,\n\
            3,10/04/2025,S,C1,N1,U6,PR1,10/06/2025,X1\n3,10/06/2025,L,E1,N1,U6,PR1,10/11/2025,X1\n\
            3,10/11/2025,L,C2,N1,U6,PR1,,\n"
        );
        let reversed = "04/05/2020,21/05/2025,21/08/2025,RD2";
        let decisions = format!("{DECISIONS}2,{reversed}\n3,{reversed}\n");
        let adopted = "CHILD,DOB,DATE_INT,DATE_MATCH,FOSTER_CARE,NB_ADOPTR,SEX_ADOPTR,LS_ADOPTR\n\
            1,04/05/2020,21/08/2024,14/02/2025,0,2,MF,L11\n";
        let files =
            [("episodes.csv", &*returned), ("decisions.csv", &*decisions), ("ad1.csv", adopted)];
        import(app, &files).await;
        let table = case_system(app).get("/exports/ssd-permanence").await.expect(200).text;
        let mut rows = dataset_accepts(&table);
        rows.sort_by(|one, other| one["perm_table_id"].cmp(&other["perm_table_id"]));
        let columns = ["perm_table_id", "perm_placement_order_date", "perm_matched_date"];
        let rows: Value = rows.iter().map(|row| json!(columns.map(|it| row.get(it)))).collect();
        assert_eq!(
            rows,
            json!([
                ["1-2024-08-21", null, "2025-02-14"],
                ["2-2025-05-21", "2025-06-10", null],
                ["3-2025-05-21", "2025-06-10", null],
            ])
        );
        state(app, "1", "social_care_episode_id", "R1").await;
        let export = adoptions(app).await;
        assert_eq!(episodes(&export, "1")[0]["adoption"]["matched_date"], "2025-02-14");
    }

    async fn a_withdrawn_decision_is_purged_unless_another_takes_its_place(app: &TestApp) {
        decided(app, "A1", &[], Some("R1")).await;
        decided(app, "B1", &[], None).await;
        let admin = app.client("derby", Role::PanelAdministrator);
        let mut paths = Vec::new();
        for reference in ["A1", "B1"] {
            let case = case_system(app).get(&format!("/cases?reference={reference}")).ok().await;
            let path =
                format!("/cases/{}/care-events", case["items"][0]["id"].as_str().expect("an id"));
            let event = case_system(app).get(&path).ok().await;
            let id = event["items"][0]["id"].as_str().expect("an id");
            let asked = admin.request(Method::PATCH, &format!("/v1/councils/derby{path}/{id}"));
            let body = json!({ "withdrawnOn": "2026-03-02", "why": "A mistake." });
            asked.if_match("*").merge_patch(&body).send().await.expect(200);
            paths.push(path);
        }
        let export = adoptions(app).await;
        let removed = json!({ "social_care_episode_id": "R1", "adoption": { "purge": true } });
        assert_eq!(episodes(&export, "A1"), &json!([removed]));
        assert_eq!((&export["complete"], &export["unsent"]), (&json!(true), &json!([])));
        assert!(
            dataset_accepts(
                &case_system(app).get("/exports/ssd-permanence").await.expect(200).text
            )
            .is_empty()
        );

        let body = json!({ "kind": "placed_for_adoption", "startedOn": "2025-06-02", "details": { "referral": "R1" } });
        case_system(app).post(&paths[0], body).await.expect(201);
        assert_eq!(episodes(&adoptions(app).await, "A1"), &json!([episode("R1", "2025-06-02")]));
    }

    async fn a_council_with_only_returns_states_the_ids_and_gets_batches(app: &TestApp) {
        let (mut returned, mut decisions) = (EPISODES.to_owned(), DECISIONS.to_owned());
        for child in 1..=101 {
            returned += &format!("{child},10/04/2025,S,C2,N1,U6,PR1,,\n");
            decisions += &format!("{child},04/05/2020,21/05/2025,,\n");
        }
        // This child got a special guardian after the decision was reversed.
        returned += "102,10/04/2025,S,C2,N1,U6,PR1,20/12/2025,E45\n";
        decisions += "102,04/05/2020,21/05/2025,21/08/2025,RD2\n";
        let files = [("episodes.csv", &*returned), ("decisions.csv", &*decisions)];
        import(app, &files).await;
        let export = adoptions(app).await;
        assert_eq!((&export["children"], &export["complete"]), (&json!([]), &json!(false)));
        assert_eq!(unsent(&export).len(), 102);
        let remedy = export["unsent"][0]["remedy"].as_str().expect("a remedy");
        assert!(remedy.contains("`social_care_episode_id`"), "{remedy}");

        for child in 1..=102 {
            state(app, &child.to_string(), "social_care_episode_id", &format!("R{child}")).await;
        }
        import(app, &files).await;
        let export = adoptions(app).await;
        let batches = export["batches"].as_array().expect("batches").iter();
        let sizes: Vec<_> = batches.map(|one| one["children"].as_array().map(Vec::len)).collect();
        assert_eq!((sizes, &export["complete"]), (vec![Some(100), Some(2)], &json!(true)));
        assert_eq!(episodes(&export, "7"), &json!([episode("R7", "2025-05-21")]));
        assert_eq!(episodes(&export, "102")[0]["adoption"], json!({ "purge": true }));
        let rows = dataset_accepts(
            &case_system(app).get("/exports/ssd-permanence").await.expect(200).text,
        );
        let orders: Vec<_> =
            rows.iter().filter_map(|row| row.get("perm_permanence_order_type")).collect();
        assert_eq!(orders, ["Special Guardianship"]);
    }

    async fn references_stay_unchanged_or_the_child_is_reported(app: &TestApp) {
        let (long, longest, too_long) = ("L".repeat(21), "M".repeat(48), "N".repeat(49));
        for reference in ["CH-1-23", "CH-12-3", "CH123", &long, &longest, &too_long, "=1"] {
            decided(app, reference, &[], Some("R1")).await;
        }
        let (child, referral) = ("la_child_id", "social_care_episode_id");
        decided(app, "A-1", &[], None).await;
        decided(app, "B1", &[], Some("R/1")).await;
        decided(app, "C1", &[(referral, "R2"), (referral, "R3")], Some("R1")).await;
        decided(app, "D1", &[(child, "D2"), (child, "D3")], Some("R1")).await;
        decided(app, "E1", &[], Some("R1")).await;
        decided(app, "F1", &[(child, "E1")], Some("R1")).await;
        state(app, "CH-12-3", child, "CH1203").await;
        state(app, "CH-12-3", referral, "R9").await;
        let export = adoptions(app).await;
        assert_eq!(export["children"].as_array().map(Vec::len), Some(2));
        assert_eq!(episodes(&export, "CH123"), &json!([episode("R1", "2025-05-01")]));
        assert_eq!(episodes(&export, "CH1203"), &json!([episode("R9", "2025-05-01")]));
        assert_eq!(
            unsent(&export),
            [
                "=1 child_id_invalid",
                "=1 reference_invalid",
                "A-1 child_id_invalid",
                "A-1 episode_id_missing",
                "B1 episode_id_invalid",
                "C1 episode_id_ambiguous",
                "CH-1-23 child_id_invalid",
                "D1 child_id_ambiguous",
                "E1 child_id_shared",
                "F1 child_id_shared",
                &format!("{long} child_id_invalid"),
                &format!("{longest} child_id_invalid"),
                &format!("{too_long} child_id_invalid"),
                &format!("{too_long} reference_invalid"),
            ]
        );
        let table = case_system(app).get("/exports/ssd-permanence").await.expect(200);
        assert_eq!(table.header("export-complete"), "false");
        let rows = dataset_accepts(&table.text);
        let mut sent: Vec<&str> = rows.iter().map(|row| &*row["perm_person_id"]).collect();
        sent.sort_unstable();
        assert_eq!(
            sent,
            ["A-1", "B1", "C1", "CH-1-23", "CH-12-3", "CH123", "D1", "E1", "F1", &long, &longest]
        );

        let others =
            app.client("derby", Role::SocialWorker).get("/exports/csc-adoptions").await.json();
        assert_eq!(others["unsent"], json!([]), "the report is within the caller's scope");
    }
);

/// The demo has only returns, so the ids of the referrals have to be stated.
pub(super) async fn every_child_is_sent_after_the_remedy(demo: &Demo) {
    let get = async |path: &str| demo.client("derby").get(path).send().await.expect(200);
    let mut sent = 0;
    for council in get("/v1/councils").await.json()["items"].as_array().expect("councils") {
        let base = format!("/v1/councils/{}", council["code"].as_str().expect("a code"));
        let path = format!("{base}/exports/csc-adoptions");
        let before = get(&path).await.json();
        for (id, one) in before["unsent"].as_array().expect("a list").iter().enumerate() {
            let system = one["remedy"].as_str().and_then(|text| text.split('`').nth(1));
            let path = format!("{base}/external/{}/cases/X{id}", system.expect("a system"));
            let body = json!({ "reference": one["reference"] });
            demo.client("derby").request(Method::PUT, &path).json(&body).send().await.expect(200);
        }
        let export = get(&path).await.json();
        department_accepts(&export);
        assert_eq!(export["unsent"], json!([]));
        sent += export["children"].as_array().expect("children").len();
        assert!(
            !dataset_accepts(&get(&format!("{base}/exports/ssd-permanence")).await.text).is_empty()
        );
    }
    assert!(sent >= 10, "only {sent} children");
}
