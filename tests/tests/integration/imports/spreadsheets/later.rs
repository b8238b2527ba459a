//! A tracker meets what other sources said after it.

use super::*;
use crate::on_both_servers;

fn table(content: &str) -> Value {
    json!({ "files": [text("tracker.csv", content)] })
}

/// An extract in which the child has had this worker since a day.
fn extract(worker: &str, since: &str) -> Value {
    let episodes = "clae_cla_episode_id,clae_person_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,\
        clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason\ne1,P7,2025-01-10,S,,\n";
    let involvements = format!(
        "invo_involvements_id,invo_person_id,invo_professional_id,invo_professional_role_id,invo_professional_team,\
        invo_involvement_start_date,invo_involvement_end_date\ni-{worker},P7,{worker},Allocated Worker,team-{worker},{since},\n"
    );
    json!({ "files": [
        text("ssd_person.csv", "pers_person_id,pers_dob,pers_sex\nP7,2020-05-04,F\n"),
        text("ssd_cla_episodes.csv", episodes),
        text("ssd_involvements.csv", &involvements),
    ] })
}

on_both_servers!(
    async fn an_unchanged_row_does_not_bring_the_former_worker_back(app: &TestApp) {
        let analyst = User::of(app, Role::DataAnalyst);
        let tracker = table("reference,socialWorker,team\nP7,sw1,team-sw1\n");
        analyst.import(extract("sw1", "2025-01-10")).await;
        analyst.import(tracker.clone()).await;
        analyst.import(extract("sw2", "2026-02-25")).await;
        let done = analyst.import(tracker).await;
        assert_eq!(analyst.cases().await, ["P7 sw2 team-sw2"]);
        let older = done.issues.iter().filter(|it| it["action"] == "value_not_used");
        assert_eq!((done.counts(), older.count()), ([0, 0, 0], 2));
        analyst.import(table("reference,socialWorker,startedOn\nP7,sw1,01/03/2026\n")).await;
        assert_eq!(analyst.cases().await, ["P7 sw1 team-sw2"]);
    }

    async fn what_a_system_syncs_stays(app: &TestApp) {
        let analyst = User::analyst(app).await;
        analyst.import(table("reference,team,givenName\n1002,north,Robin\n")).await;
        let child = json!({ "id": "x2", "reference": "1002", "team": "north", "givenName": "Robin", "careEvents": [] });
        let system = User::of(app, Role::IntegrationClient);
        system.0.post("/external/case_system/cases", json!({ "cases": [child] })).await.expect(200);
        let done = analyst.import(table("reference,team,givenName\n1002,south,Rob\n")).await;
        assert_eq!(done.problems(), ["2 team value_synced", "2 givenName value_synced"]);
        assert_eq!(done.counts(), [0, 0, 0]);
    }

    async fn a_worker_is_found_however_an_accent_is_stored_and_none_clears_the_team(app: &TestApp) {
        let analyst = User::analyst(app).await;
        analyst.import(table("userId,name,team\nsw1,Zo\u{eb} Fern,north\n")).await;
        analyst.import(table("reference,socialWorker\n1002,Zoe\u{308} Fern\n1003,sw1\n")).await;
        analyst.import(table("reference,socialWorker\n1003,none\n")).await;
        assert_eq!(analyst.cases().await, ["001001 - -", "1002 sw1 north", "1003 - -"]);
    }

    async fn a_hidden_sheet_is_read_only_if_it_is_named(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let file = workbook(&[
            ("(Old)", "Child|Team\n1002|old\n1003|old"),
            ("Now", "Child|Team\n1002|new"),
        ]);
        let entry =
            json!({ "table": "allocations", "columns": { "reference": "Child", "team": "Team" } });
        let mut body = json!({ "files": [file], "mapping": [entry] });
        assert_eq!(analyst.import(body.clone()).await.problems(), ["- - sheet_hidden"]);
        assert_eq!(analyst.cases().await, ["001001 - -", "1002 - new", "1003 - -"]);
        body["mapping"][0]["sheet"] = json!("(Old)");
        analyst.import(body).await;
        assert_eq!(analyst.cases().await, ["001001 - -", "1002 - old", "1003 - old"]);
    }

    async fn a_plan_belongs_to_one_time_in_care(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let plan =
            |day: &str| table(&format!("reference,fact,value\n1002,permanencePlanOn,{day}\n"));
        analyst.import(table("reference,fact,value\n1002,dateOfBirth,04/05/2022\n")).await;
        assert_eq!(analyst.import(plan("01/03/2019")).await.problems(), ["2 value date_invalid"]);
        assert_eq!(analyst.import(plan("01/03/2025")).await.problems(), ["2 value before_care"]);
        assert_eq!(analyst.import(plan("01/06/2025")).await.problems(), [""; 0]);
        let is_missing = async || {
            analyst
                .0
                .get("/overdue-children?fillIn=true")
                .await
                .text
                .contains("1002,permanencePlanOn,")
        };
        assert!(!is_missing().await);

        let back =
            "1002,14/04/2025,S,C2,N1,U6,PR1,01/07/2025,E4A,,\n1002,01/08/2025,S,C2,N1,U6,PR1,,,,";
        let mut later = returns();
        later["content"] = json!(EPISODES.replace("1002,14/04/2025,S,E1,N1,U6,PR1,,,,", back));
        analyst.import(json!({ "files": [later] })).await;
        analyst.import(plan("01/06/2025")).await;
        assert!(is_missing().await);
        let path = format!("{}/facts/permanencePlanOn", analyst.path("/cases", "1002").await);
        analyst.0.get(&path).await.expect(404);
        let put = app.client("derby", Role::PanelAdministrator).request(Method::PUT, &path);
        assert!(put.json(&json!({ "value": "2025-10-01" })).send().await.status < 300);
        assert!(!is_missing().await);
    }
);
