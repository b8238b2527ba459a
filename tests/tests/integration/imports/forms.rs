//! A return that is sent as a multipart form gives the same import and the same errors as one sent as JSON, at any
//! size.

use permanence_api::auth::Role;
use reqwest::Method;
use reqwest::multipart::{Form, Part};
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::imports::{
    IMPORTS, assert_adds_up, episodes, finished, import, issues, send, texts, untidy,
};
use crate::on_both_servers;
use crate::support::{Answered, NOW, TestApp, councils, wait_until};

fn form(files: &[(&str, &str)]) -> Form {
    files.iter().fold(Form::new().text("kind", "ssda903"), |form, (name, content)| {
        let part = Part::text((*content).to_owned()).file_name((*name).to_owned());
        form.part("files", part)
    })
}

async fn send_form(app: &TestApp, form: Form, key: &str) -> Answered {
    let client = app.client("derby", Role::IntegrationClient);
    let request = client.request(Method::POST, IMPORTS);
    let request = if key.is_empty() { request } else { request.key(key) };
    request.raw(|request| request.multipart(form)).send().await
}

async fn chunks(app: &TestApp) -> Vec<String> {
    let sql = if app.database().is_postgres() {
        "SELECT seq::text AS line FROM import_chunks"
    } else {
        "SELECT CAST(seq AS TEXT) AS line FROM import_chunks"
    };
    app.database().lines(sql).await
}

/// The report without ids, which differ between imports.
async fn report(app: &TestApp, import: &Value) -> Vec<Value> {
    let mut lines = issues(app, import, "").await;
    lines.iter_mut().for_each(|line| line["caseId"] = Value::Null);
    lines
}

on_both_servers!(
    async fn a_form_gives_the_same_import_as_json(app: &TestApp) {
        let rows = episodes("7,01/05/2024,S,C2,N1,U6,PR1,,\n");
        let sent = send_form(app, form(&[("2024/episodes.csv", &rows)]), "").await.expect(202);
        assert_eq!(sent.header("retry-after"), "1");
        let done = finished(app, sent.header("location")).await;
        assert_adds_up(app, &done).await;
        assert_eq!(done["result"]["casesCreated"], 1, "{done}");
        assert_eq!(done["files"][0]["name"], "2024/episodes.csv");
        let again = import(app, texts(&[("2024/episodes.csv", &rows)])).await;
        assert_eq!(again["id"], done["id"], "the same content returns the existing import");
    }

    async fn a_dry_run_has_the_same_report_and_totals_as_the_import(app: &TestApp) {
        let files = untidy();
        let trial = json!({ "kind": "ssda903", "dryRun": true, "files": files });
        let trial = send(app, &trial).await.expect(202);
        let trial = finished(app, trial.header("location")).await;
        let client = app.client("derby", Role::HeadOfService);
        let cases = client.get("/cases").ok().await;
        assert_eq!(cases["items"], json!([]), "a dry run stores no cases");
        let real = import(app, files).await;
        assert_eq!(trial["result"], real["result"]);
        let lines = report(app, &trial).await;
        assert!(!lines.is_empty());
        assert_eq!(lines, report(app, &real).await);
    }

    async fn large_files_arrive_complete_and_are_deleted_after_the_import(app: &TestApp) {
        let rows: String =
            (1..60_000).map(|child| format!("{child},01/02/2024,03/02/2024\n")).collect();
        let table = format!("CHILD,DOLO_START,DOLO_END\n{rows}");
        assert!(table.len() > 1 << 20);
        let dry = form(&[("orders.csv", &table), ("empty.csv", "")]).text("dryRun", "true");
        let sent = send_form(app, dry, "").await.expect(202);
        let done = finished(app, sent.header("location")).await;
        assert_eq!(done["result"]["rowsRead"], 59_999, "{done}");
        assert_eq!(
            (&done["files"][0]["bytes"], &done["files"][1]["bytes"]),
            (&json!(table.len()), &json!(0))
        );
        // The chunks are deleted after the import has finished.
        wait_until(20, async || match chunks(app).await.is_empty() {
            true => Ok(()),
            false => Err("the files are still in the database".to_owned()),
        })
        .await;
    }

    async fn a_key_gives_the_first_answer_again(app: &TestApp) {
        let dry = |content| form(&[("a.csv", content)]).text("dryRun", "true");
        let first = send_form(app, dry("CHILD,DOLO_START\n"), "k-1").await.expect(202);
        let again = send_form(app, dry("CHILD,DOLO_START\n"), "k-1").await.expect(202);
        assert_eq!(
            (first.json(), first.header("location")),
            (again.json(), again.header("location"))
        );
        send_form(app, dry("CHILD,DOLO_END\n"), "k-1").await.problem(422, "key_reused");
    }

    async fn all_errors_of_a_form_are_returned_together(app: &TestApp) {
        let wrong = form(&[("a.csv", "CHILD\n"), (&"b".repeat(1_001), "CHILD\n")])
            .text("dryRun", "perhaps")
            .text("colour", "red");
        let refused = send_form(app, wrong, "").await;
        refused.problem(422, "invalid");
        let pointers: Vec<String> =
            refused.faults().into_iter().map(|(pointer, _)| pointer).collect();
        assert_eq!(pointers, ["/files/1/name", "/dryRun", ""]);
        send_form(app, form(&[("a.csv", "x"), ("a.csv", "y")]), "").await.problem(422, "invalid");
        send_form(app, Form::new().text("kind", "ssda903"), "").await.problem(422, "invalid");
        send_form(app, Form::new().part("files", Part::text("x").file_name("a.csv")), "")
            .await
            .problem(422, "invalid");
        let client = app.client("derby", Role::SocialWorker);
        client
            .request(Method::POST, IMPORTS)
            .raw(|request| request.multipart(form(&[("a.csv", "x")])))
            .await
            .problem(403, "forbidden");
        assert!(chunks(app).await.is_empty(), "nothing of a rejected form is stored");
    }

    async fn a_file_name_can_be_a_long_path_without_control_characters(app: &TestApp) {
        let body = |name: &str| json!({ "kind": "ssda903", "dryRun": true, "files": [{ "name": name, "content": "CHILD\n" }] });
        send(app, &body(&"é".repeat(1_000))).await.expect(202);
        for name in ["é".repeat(1_001), "a\u{0}.csv".to_owned(), "a\n.csv".to_owned()] {
            let refused = send(app, &body(&name)).await;
            refused.problem(422, "invalid");
            assert_eq!(refused.faults()[0].0, "/files/0/name");
        }
    }
);

#[tokio::test]
async fn a_form_over_the_size_limit_is_rejected() {
    let limit = [("PERMANENCE__SERVER__FORM_LIMIT", "1000")];
    let app = TestApp::with(TestDatabase::sqlite(), councils(), NOW, &limit).await;
    let large = "x".repeat(2_000);
    send_form(&app, form(&[("a.csv", &large)]), "").await.problem(413, "payload_too_large");
    assert!(chunks(&app).await.is_empty());
}
