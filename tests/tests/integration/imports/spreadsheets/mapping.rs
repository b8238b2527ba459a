//! Mistakes in a mapping, and files that need one.

use reqwest::multipart::{Form, Part};

use super::*;
use crate::on_both_servers;

const TRACKER: &str =
    "Wren Example|private\nChild ID|Allocated SW|Date|Date\n1001|sw-1|01/09/2025|01/01/2027";

on_both_servers!(
    async fn a_mistake_in_a_mapping_is_an_error_of_the_request(app: &TestApp) {
        let analyst = User::of(app, Role::DataAnalyst);
        let (id, worker) = ("Child ID", "Allocated SW");
        for (entry, pointer, advice) in [
            (
                json!({ "columns": { "reference": id, "socialWorker": "Alocated SW" } }),
                "columns/socialWorker",
                "`Allocated SW`",
            ),
            (
                json!({ "columns": { "reference": id, "socialWorker": "Who" } }),
                "columns/socialWorker",
                "Child ID, Allocated SW",
            ),
            (
                json!({ "columns": { "reference": id, "socialworker": worker } }),
                "columns/socialworker",
                "`socialWorker`",
            ),
            (
                json!({ "columns": { "reference": "Number", "team": "Unit" } }),
                "columns/reference",
                "first 50 rows",
            ),
            (
                json!({ "columns": { "socialWorker": worker } }),
                "columns/reference",
                "needs this column",
            ),
            (json!({ "columns": { "reference": id, "endedOn": "Date" } }), "columns/endedOn", "#2"),
            (
                json!({ "columns": { "reference": id, "team": worker }, "sheet": "Traker" }),
                "sheet",
                "`Tracker`",
            ),
            (
                json!({ "columns": { "reference": id, "team": worker }, "file": "other.xlsx" }),
                "file",
                "No file",
            ),
            (
                json!({ "columns": { "reference": id, "team": worker }, "fixed": { "team": "a" } }),
                "fixed/team",
                "only once",
            ),
            (
                json!({ "table": "facts", "columns": { "reference": id, "value": worker }, "fixed": { "fact": "mathcedOn" } }),
                "fixed/fact",
                "`matchedOn`",
            ),
        ] {
            let mut entry = entry;
            entry.as_object_mut().unwrap().entry("table").or_insert(json!("allocations"));
            let body = json!({ "files": [workbook(&[("Tracker", TRACKER)])], "mapping": [entry] });
            let problem = analyst.send(body).await.problem(422, "invalid");
            let error = &problem["errors"][0];
            assert_eq!(error["pointer"], format!("/mapping/0/{pointer}"), "{problem}");
            assert!(error["message"].as_str().unwrap().contains(advice), "{problem}");
            assert!(!problem.to_string().contains("Wren"), "{problem}");
        }
        assert_eq!(analyst.0.get("/imports").ok().await["items"], json!([]));
    }

    async fn a_form_has_the_mapping_as_a_part(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let send = async |mapping: &str| {
            let file = Part::text(TRACKER.replace('|', ";")).file_name("tracker.csv");
            let form = Form::new().text("kind", "tables").part("files", file);
            let form = form.text("mapping", mapping.to_owned());
            let request = analyst.0.request(Method::POST, "/imports");
            request.raw(|request| request.multipart(form)).await
        };
        let pointer = |answer: Answered| answer.expect(422).faults().remove(0).0;
        assert_eq!(pointer(send("[{").await), "/mapping");
        assert_eq!(pointer(send(r#"[{"table": "allocation"}]"#).await), "/mapping/0/table");
        let mapping = r#"[{"table": "allocations", "fixed": {"team": "north"}, "columns":
            {"reference": "child id", "socialWorker": "Allocated SW", "startedOn": "Date#1", "endedOn": "Date#2"}}]"#;
        let done = analyst.follow(send(mapping).await).await;
        assert_eq!(done.problems(), ["3 Allocated SW person_unknown"]);
        assert_eq!(analyst.cases().await[0], "001001 sw-1 north");
    }

    async fn a_file_that_is_not_recognised_says_how_to_map_it(app: &TestApp) {
        let analyst = User::analyst(app).await;
        // A list that only shows the worker does not allocate.
        let list = text("list.csv", "Reference,Social worker,Reason\n1002,sw-1,No plan\n");
        let done =
            analyst.import(json!({ "files": [list, workbook(&[("Tracker", TRACKER)])] })).await;
        assert_eq!(done.import["result"]["rowsUsed"], 0);
        let messages = lines(&done.issues, &["message"]);
        assert!(
            messages.len() == 2 && messages.iter().all(|it| it.contains("mapping")),
            "{messages:?}"
        );
    }

    async fn cells_that_have_moved_are_not_imported(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let open = text("a.csv", "reference,team\n1001,\"north\n1002,south\n1003,east\n");
        let comma = text("b.csv", "reference,socialWorker,team\n1002,Ashdown, Rowan,north\n");
        let done = analyst.import(json!({ "files": [open, comma] })).await;
        assert_eq!(done.problems(), ["2 - quotation_mark_open", "2 - row_too_long"]);
        assert_eq!(done.counts(), [0, 0, 0]);
    }
);
