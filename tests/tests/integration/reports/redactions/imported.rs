//! Imports work as before on a case from which something was removed.

use super::*;
use crate::on_both_databases;
use crate::support::wait_until;

const CLIENT: Role = Role::IntegrationClient;

/// Imports one child, and returns the path of the import.
async fn import(server: &impl Server, placement: &str) -> String {
    let header = "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\n4711,2,04/05/2017,WBRI,,,\n";
    let episodes = format!(
        "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,HOME_POST,PL_POST,URN\n4711,06/05/2025,S,C2,N1,{placement},PR1,,,,,,\n"
    );
    let file = |name: &str, content: &str| json!({ "name": name, "collectionYear": "2025-26", "content": content });
    let files = [file("header.csv", header), file("episodes.csv", &episodes)];
    format!("/imports/{}", server.by(CLIENT).import_files(files).await["id"].as_str().unwrap())
}

async fn first(server: &impl Server, list: &str) -> String {
    server.by(HEAD).get(list).await.json()["items"][0]["id"].as_str().expect("an id").to_owned()
}

fn of_earlier(case: &str, record: &str) -> Value {
    json!({ "caseId": case, "scope": "earlier_versions", "recordId": record, "reason": "entered_in_error" })
}

on_both_databases!(
    async fn a_correction_survives_the_removal_of_the_wrong_value(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        import(&server, "U6").await;
        let case = first(&server, "/cases").await;
        server.correct(&format!("/cases/{case}"), json!({ "dateOfBirth": "2018-06-07" })).await;
        server.redact(&of_earlier(&case, &case)).await;

        let last = import(&server, "U3").await;
        assert_eq!(
            server.by(HEAD).get(&format!("/cases/{case}")).await.json()["dateOfBirth"],
            "2018-06-07"
        );
        assert!(!server.history(&case).await.contains("2017-05-04"));

        server
            .redact(&of_earlier(
                &case,
                &first(&server, &format!("/cases/{case}/care-events")).await,
            ))
            .await;
        let undo = server
            .by(CLIENT)
            .post(&format!("{last}/undo"), json!({ "reason": "Wrong file." }))
            .await;
        assert_eq!(undo.expect(409).faults()[0].1, "redacted");
    }

    async fn a_redaction_does_not_block_the_undo_of_an_import(database: &TestDatabase) {
        let app = start(database).await;
        let server = (&app, "derby");
        let import = import(&server, "U6").await;
        let case = first(&server, "/cases").await;
        let event = first(&server, &format!("/cases/{case}/care-events")).await;
        server.redact(&json!({ "caseId": case, "scope": "record", "recordId": event, "reason": "wrong_child" })).await;
        server
            .by(CLIENT)
            .post(&format!("{import}/undo"), json!({ "reason": "Wrong file." }))
            .await
            .expect(202);
        wait_until(60, async || {
            let read = server.by(HEAD).get(&format!("/cases/{case}")).await.json();
            (read["status"] == "closed").then_some(()).ok_or_else(|| read.to_string())
        })
        .await;
        server.redact(&of_case(&case, "wrong_child")).await;
        assert!(!stored(database).await.contains("2017-05-04"));
    }
);
