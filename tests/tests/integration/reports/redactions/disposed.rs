//! A source does not bring a disposed child back unnoticed, and a child in care always gets a case.

use super::*;
use crate::on_both_databases;

const CLIENT: Role = Role::IntegrationClient;

/// The status and the action of `child_disposed`.
async fn sync(server: &impl Server, reference: &str, born_on: &str, has_left: bool) -> Value {
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let mut episode =
        json!({ "id": "e", "kind": "episode", "startedOn": "2025-05-06", "details": details });
    if has_left {
        (episode["endedOn"], episode["details"]["end"]) = (json!("2025-09-01"), json!("E4A"));
    }
    let child = json!({ "id": reference, "reference": reference, "dateOfBirth": born_on, "careEvents": [episode] });
    let done =
        server.by(CLIENT).post("/external/lcs/cases", json!({ "cases": [child] })).ok().await;
    let result = &done["results"][0];
    json!([result["status"], action(result["issues"].as_array().expect("issues"))])
}

/// The action of `child_disposed`.
async fn import(server: &impl Server) -> Value {
    let header = "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\n004711,2,04/05/2017,WBRI,,,\n";
    let episodes = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,HOME_POST,PL_POST,URN\n\
        004711,06/05/2025,S,C2,N1,U6,PR1,01/09/2025,E4A,,,,\n";
    let files = [("header.csv", header), ("episodes.csv", episodes)].map(
        |(name, content)| json!({ "name": name, "collectionYear": "2025-26", "content": content }),
    );
    let done = server.by(CLIENT).import_files(files).await;
    assert_eq!(done["status"], "succeeded", "{done}");
    let path = format!("/imports/{}/issues", done["id"].as_str().unwrap());
    action(&server.by(CLIENT).all(&path).await)
}

fn action(issues: &[Value]) -> Value {
    json!(issues.iter().find(|it| it["rule"] == "child_disposed").map(|it| &it["action"]))
}

on_both_databases!(
    async fn only_a_child_in_care_or_another_child_gets_a_new_case(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        for reference in ["4711", "4712"] {
            let (case, _) = server.child(reference).await;
            server.close(&case).await;
            server.redact(&of_case(&case, "legal_obligation")).await;
        }
        assert_eq!(import(&server).await, "child_not_used");
        assert_eq!(
            sync(&server, "4711", "2017-05-04", true).await,
            json!(["refused", "child_not_used"])
        );
        let left = tables(database).await;
        assert!(left["cases"].is_empty() && left["care_events"].is_empty());

        let warned = json!(["created", "kept_as_it_stands"]);
        assert_eq!(sync(&server, "4711", "2017-05-04", false).await, warned);
        assert_eq!(sync(&server, "4713", "2017-05-04", true).await, json!(["created", null]));
        // One date of birth in 256 has the mark of the disposed child's.
        for born_on in ["2012-01-01", "2012-01-02", "2012-01-03", "2012-01-04"] {
            if sync(&server, "4712", born_on, true).await == warned {
                return;
            }
        }
        panic!("another child gets no case");
    }
);
