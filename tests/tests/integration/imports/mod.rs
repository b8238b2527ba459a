//! Returns are imported completely, everything that is not used is reported, and importing the same files again changes
//! nothing.

mod file_formats;
mod folders;
mod forms;
mod history;
mod interrupted;
mod leaving_care;
mod matching;
mod oversize;
mod past_decisions;
mod refresh;
pub(crate) mod sources;
mod spreadsheets;
mod ssd_extracts;
mod sync;
mod undo;
mod units;

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use permanence_api::auth::Role;
use permanence_api::demo::{InventOptions, invent};
use permanence_api::store::audit::{audit_check, audit_head};
use permanence_api::store::{Conn, StoreError};
use permanence_core::CouncilCode;
use serde_json::{Value, json};

use crate::on_both_servers;
use crate::support::{Answered, TestApp, id};

pub(crate) const IMPORTS: &str = "/v1/councils/derby/imports";

/// The returns of an invented council with this many children, and their number of rows.
pub(crate) fn invented(children: u32) -> (Vec<Value>, u64) {
    let invented = invent(&InventOptions::new(children, "2026-03-31".parse().unwrap()));
    let rows = invented.files.iter().map(|file| file.text.lines().count() - 1);
    let rows = u64::try_from(rows.sum::<usize>()).unwrap();
    let files = invented.files.iter();
    let files = files.map(|file| {
        json!({ "name": file.name, "content": STANDARD.encode(&file.text), "encoding": "base64" })
    });
    (files.collect(), rows)
}

/// Files with the errors that files of real councils contain.
pub(crate) fn untidy() -> Vec<Value> {
    let rows = "689661,01/05/2024,S,C2,N1,U6,PR1,,X1,,,extra\n689661,*DUMMY*,S,XX,N1,U6,PR1,,,,\n\
                689662,03/06/2024,Q,C2,N1,,PR1,01/02/2025,E4A,,,,\n689662,03/05/2024,S,C2,N1,U6,PR1,01/07/2024,X1,,SC9\n";
    let xml = "<EXPSSDA903><CHILD><HEADER><CHILDID>689663</CHILDID><SEX>2</SEX><DOB>11/07/2015</DOB><DUC>11/07/2033</DUC>\
               <SDQ_SCORE>3</SDQ_SCORE><AMISSING><MISSING>M</MISSING><MIS_START>01/09/2024</MIS_START></AMISSING></HEADER>\
               <EPISODE><DECOM>01/08/2024</DECOM><RNE>S</RNE><LS>E1</LS><PL>A5</PL><REC>X1</REC></EPISODE></CHILD></EXPSSDA903>";
    texts(&[
        (
            "header.csv",
            "CHILD,SEX,DOB,ETHNIC,UPN,UNKNOWN\n689661,1,11/07/2015,WBRI,,x\n689661,1,11/07/2015,WBRI,,\n689661,2,12/07/2015,WBRI,,\n689662,9,x,,,\n",
        ),
        ("episodes.csv", &episodes(rows)),
        ("whole.xml", xml),
        ("oc2.csv", "CHILD,DOB,SDQ_SCORE,CONVICTED\n689661,11/07/2015,12,0\n"),
        ("oc3.csv", "CHILD,DOB,IN_TOUCH,ACTIV,ACCOM\n689661,11/07/2015,YES,F1,B1\n"),
        ("DoLo.csv", "CHILD,DOB,DOLO_START,DOLO_END\n689661,11/07/2015,01/06/2024,01/05/2024\n"),
        (
            "social workers.csv",
            "CHILD,DOB,SW_ID,SW_DECOM,SW_DEC,SW_REASON\n689661,11/07/2015,AB1,01/06/2024,,WRONG\n",
        ),
        ("rules.csv", "Rule code,Rule message\n101,Sex is not valid\n102,x\n"),
    ])
}

pub(crate) fn texts(files: &[(&str, &str)]) -> Vec<Value> {
    files.iter().map(|(name, content)| json!({ "name": name, "content": content })).collect()
}

pub(crate) async fn send(app: &TestApp, body: &Value) -> Answered {
    app.client("derby", Role::IntegrationClient).post("/imports", body).await
}

/// Sends files and waits until the import has finished.
pub(crate) async fn import(app: &TestApp, files: Vec<Value>) -> Value {
    let answer = send(app, &json!({ "kind": "ssda903", "files": files })).await.expect(202);
    assert_eq!(answer.header("retry-after"), "1");
    finished(app, answer.header("location")).await
}

pub(crate) async fn finished(app: &TestApp, location: &str) -> Value {
    app.client("derby", Role::HeadOfService).finished(location).await
}

pub(crate) async fn issues(app: &TestApp, import: &Value, query: &str) -> Vec<Value> {
    let path = format!("/imports/{}/issues?limit=200{query}", id(import));
    app.client("derby", Role::HeadOfService).all(&path).await
}

/// Asserts that every row of every file was used or reported.
pub(crate) async fn assert_adds_up(app: &TestApp, import: &Value) {
    assert_eq!(import["status"], "succeeded", "{import}");
    let result = &import["result"];
    let number = |value: &Value| value.as_u64().unwrap();
    assert_eq!(
        number(&result["rowsRead"]),
        number(&result["rowsUsed"]) + number(&result["rowsNotUsed"])
    );
    let mut refused = 0;
    for issue in issues(app, import, "").await {
        refused += match issue["action"].as_str().unwrap() {
            "row_not_used" => 1,
            "file_not_used" | "table_not_kept" => {
                let message = issue["message"].as_str().unwrap();
                let rows = message.rsplit("Rows: ").next().unwrap().trim_end_matches('.');
                rows.parse::<u64>().unwrap_or(0)
            }
            _ => 0,
        };
    }
    assert_eq!(number(&result["rowsNotUsed"]), refused);
    for section in result["sections"].as_array().unwrap() {
        assert_eq!(
            number(&section["rowsRead"]),
            number(&section["rowsUsed"]) + number(&section["rowsNotUsed"]),
            "{section}"
        );
    }
}

const HEADING: &str =
    "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,URN\n";

pub(crate) fn episodes(rows: &str) -> String {
    format!("{HEADING}{rows}")
}

on_both_servers!(
    async fn five_years_are_imported_completely_and_only_once(app: &TestApp) {
        let (files, rows) = invented(120);
        let first = import(app, files.clone()).await;
        assert_adds_up(app, &first).await;
        let result = &first["result"];
        assert_eq!((&result["rowsRead"], &result["rowsUsed"]), (&json!(rows), &json!(rows)));
        assert_eq!(
            result["collectionYears"],
            json!(["2021-22", "2022-23", "2023-24", "2024-25", "2025-26"])
        );
        assert_eq!(result["casesCreated"], result["children"]);
        assert_eq!(
            first["progress"],
            json!({ "children": result["children"], "childrenDone": result["children"] })
        );

        let again = import(app, files).await;
        assert_eq!(again["id"], first["id"], "the same content returns the existing import");

        let council = CouncilCode::new("derby").unwrap();
        let store = app.database().store().await;
        let checked = store
            .list(async move |conn: &mut Conn| {
                let head = audit_head(conn, &council).await?.unwrap();
                let checked = audit_check(conn, &council, None, head.seq).await?;
                Ok::<_, StoreError>((head, checked))
            })
            .await
            .unwrap();
        assert_eq!(checked.1.broken_at, None);
        assert_eq!(checked.1.good_until, checked.0);
    }

    async fn the_usable_part_of_a_faulty_return_is_imported(app: &TestApp) {
        let done = import(app, untidy()).await;
        assert_adds_up(app, &done).await;
        assert_eq!(
            (&done["result"]["rowsRead"], &done["result"]["casesCreated"]),
            (&json!(18), &json!(3))
        );
        let lines = issues(app, &done, "").await;
        for (file, row, rule) in [
            ("header.csv", json!(1), "column_unknown"),
            ("header.csv", json!(3), "row_repeated"),
            ("header.csv", json!(4), "row_contradicted"),
            ("header.csv", json!(5), "102"),
            ("episodes.csv", json!(2), "row_too_long"),
            ("episodes.csv", json!(3), "141"),
            ("episodes.csv", json!(4), "143"),
            ("episodes.csv", json!(4), "501"),
            ("DoLo.csv", json!(2), "liberty_order_end_invalid"),
            ("social workers.csv", json!(2), "SW13STG1"),
            ("rules.csv", Value::Null, "file_not_recognised"),
            ("oc2.csv", Value::Null, "table_not_kept"),
        ] {
            let is_there = lines
                .iter()
                .any(|line| line["file"] == file && line["row"] == row && line["rule"] == rule);
            assert!(is_there, "{file} {row} {rule}: {lines:#?}");
        }
    }

    async fn importing_a_year_again_replaces_that_year(app: &TestApp) {
        let first = episodes("007,01/05/2023,S,V2,N1,U6,PR1,,\n8,01/05/2023,S,C2,N1,U6,PR1,,\n");
        let done = import(app, texts(&[("2023.csv", &first)])).await;
        assert_eq!(
            (&done["result"]["casesCreated"], &done["result"]["eventsCreated"]),
            (&json!(2), &json!(2))
        );

        let corrected = episodes("007,01/05/2023,S,C2,N1,U6,PR1,,\n");
        let body = json!({ "kind": "ssda903", "confirm": true, "files": texts(&[("2023.csv", &corrected)]) });
        let done = finished(app, send(app, &body).await.expect(202).header("location")).await;
        let counts =
            ["casesCreated", "casesUpdated", "eventsCreated", "eventsChanged", "eventsWithdrawn"]
                .map(|name| done["result"][name].as_u64().unwrap());
        assert_eq!(counts, [0, 0, 0, 1, 1]);

        let done = import(app, texts(&[("2023.csv", &first)])).await;
        let counts = ["casesCreated", "eventsCreated", "eventsChanged", "eventsWithdrawn"]
            .map(|name| done["result"][name].as_u64().unwrap());
        assert_eq!(counts, [0, 0, 2, 0], "the withdrawn event is active again");

        let client = app.client("derby", Role::HeadOfService);
        let cases = client.get("/cases?reference=007").ok().await;
        assert_eq!(cases["items"][0]["source"], "ssda903", "a reference is text");
    }

    async fn an_import_does_not_overwrite_what_a_person_recorded(app: &TestApp) {
        let client = app.client("derby", Role::HeadOfService);
        let case = json!({ "reference": "7", "dateOfBirth": "2015-02-01" });
        let case = client.post("/cases", &case).created().await;
        let header = "CHILD,SEX,DOB,ETHNIC\n7,F,02/01/2015,WBRI\n";
        let files = texts(&[
            ("header.csv", header),
            ("episodes.csv", &episodes("7,01/05/2024,S,C2,N1,U6,PR1,,\n")),
        ]);
        let done = import(app, files).await;
        let found = issues(app, &done, "&rule=203").await;
        assert_eq!(
            (&found[0]["caseId"], &found[0]["action"]),
            (&case["id"], &json!("value_not_used"))
        );
        let path = format!("/v1/councils/derby/cases/{}", case["id"].as_str().unwrap());
        let kept = client.get(&path).ok().await;
        assert_eq!((&kept["dateOfBirth"], &kept["sex"]), (&json!("2015-02-01"), &json!("female")));
    }

    async fn a_dry_run_stores_only_its_report(app: &TestApp) {
        let body = json!({
            "kind": "ssda903", "dryRun": true,
            "files": texts(&[("episodes.csv", &episodes("7,01/05/2024,S,C9,N1,U6,PR1,,\n,01/05/2024,S,C2,N1,U6,PR1,,\n"))]),
        });
        let answer = send(app, &body).await.expect(202);
        let done = finished(app, answer.header("location")).await;
        assert_adds_up(app, &done).await;
        assert_eq!(done["result"]["casesCreated"], 1, "the totals are those of a real import");
        let lines: Vec<_> = issues(app, &done, "")
            .await
            .iter()
            .map(|issue| (issue["row"].clone(), issue["rule"].clone()))
            .collect();
        assert_eq!(lines, [(json!(2), json!("144")), (json!(3), json!("child_missing"))]);
        assert!(issues(app, &done, "&severity=notice").await.is_empty());
        let client = app.client("derby", Role::HeadOfService);
        let cases = client.get("/cases").ok().await;
        assert_eq!(cases["items"], json!([]));
    }

    async fn a_key_gives_the_first_answer_again(app: &TestApp) {
        let client = app.client("derby", Role::IntegrationClient);
        let ask = async |content: &str| {
            let body =
                json!({ "kind": "ssda903", "dryRun": true, "files": texts(&[("a.csv", content)]) });
            client.post(IMPORTS, &body).key("k-1").await
        };
        let first = ask("CHILD,DOLO_START\n").await.expect(202);
        let again = ask("CHILD,DOLO_START\n").await.expect(202);
        assert_eq!(
            (first.json(), first.header("location")),
            (again.json(), again.header("location"))
        );
        ask("CHILD,DOLO_END\n").await.problem(422, "key_reused");
    }

    async fn an_invalid_import_is_rejected_with_the_place_of_the_error(app: &TestApp) {
        let file = json!({ "name": "a.csv", "content": "CHILD\n" });
        for (files, pointer, code) in [
            (json!([]), "/files", "too_few"),
            (json!([file, file]), "/files/1/name", "not_unique"),
            (
                json!([{ "name": "a.csv", "content": "%", "encoding": "base64" }]),
                "/files/0/content",
                "not_base64",
            ),
            (
                json!([{ "name": "a.csv", "content": "x", "collectionYear": "2024-26" }]),
                "/files/0/collectionYear",
                "invalid_value",
            ),
        ] {
            let answer = send(app, &json!({ "kind": "ssda903", "files": files })).await;
            answer.problem(422, "invalid");
            let faults = answer.faults();
            assert_eq!(faults[0].0, pointer, "{faults:?}");
            if code != "too_few" {
                assert_eq!(faults[0].1, code);
            }
        }
        let client = app.client("derby", Role::SocialWorker);
        client.post(IMPORTS, json!({})).await.problem(403, "forbidden");
        let unknown = format!("{IMPORTS}/01980f0e-8a70-7c55-9d36-1b1f5a8f0c11");
        app.get(&unknown)
            .token(&app.token("derby", Role::HeadOfService))
            .send()
            .await
            .problem(404, "not_found");
    }

    async fn an_import_that_another_process_abandoned_is_finished(app: &TestApp) {
        // A process started this import and ended: its status is `running`, but nobody works on it.
        let files = texts(&[("episodes.csv", &episodes("7,01/05/2024,S,C2,N1,U6,PR1,,\n"))]);
        let store = app.database().store().await;
        let council = CouncilCode::new("derby").unwrap();
        let long_ago = chrono::DateTime::from_timestamp(1_700_000_000, 0).unwrap();
        let left = permanence_api::imports::record::Import {
            id: permanence_api::store::ids::ImportId::generate(),
            kind: "ssda903".to_owned(),
            status: permanence_api::imports::record::ImportStatus::Running,
            dry_run: false,
            content_hash: "0".to_owned(),
            files: vec![permanence_api::imports::record::ImportFile {
                name: "episodes.csv".to_owned(),
                bytes: 1,
                collection_year: None,
                content: Some(STANDARD.encode(files[0]["content"].as_str().unwrap())),
            }],
            progress: json!({ "children": 0, "childrenDone": 0 }),
            result: json!({}),
            problem: None,
            created_by: "somebody".to_owned(),
            version: 2,
            created_at: long_ago,
            updated_at: long_ago,
            finished_at: None,
        };
        let id = left.id;
        store
            .write(async move |tx: &mut permanence_api::store::Tx| {
                permanence_api::imports::store::import_create_in_txn(tx, &council, &left).await
            })
            .await
            .unwrap();
        // Any other import starts the worker.
        let trial = json!({ "kind": "ssda903", "dryRun": true, "files": files });
        send(app, &trial).await.expect(202);
        let done = finished(app, &format!("{IMPORTS}/{id}")).await;
        assert_adds_up(app, &done).await;
        assert_eq!(done["result"]["casesCreated"], 1);
    }
);
