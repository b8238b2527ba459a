//! References, ids and codes are read alike by hand, by sync and by file, and those that were stored with padding are still found.

use super::*;
use crate::on_both_servers;
use crate::support::id;

/// Stands for two spaces until [`pad_stored`] replaces it.
const PAD: &str = "~~";

/// Gives the stored values the padding that releases up to 1.1.0 kept.
async fn pad_stored(app: &TestApp) {
    let document = if app.database().is_postgres() { "jsonb" } else { "text" };
    for (table, column, kind) in [
        ("cases", "reference", "text"),
        ("cases", "service", "text"),
        ("cases", "details", document),
        ("external_refs", "external_id", "text"),
        ("care_events", "source_key", "text"),
        ("care_events", "details", document),
        ("people", "reference", "text"),
    ] {
        let padded = format!("CAST(replace(CAST({column} AS text), '{PAD}', '  ') AS {kind})");
        app.database().run(&format!("UPDATE {table} SET {column} = {padded}")).await;
    }
}

/// The child of [`import_return`], with this after each id.
fn padded(pad: &str) -> Value {
    let events =
        [episode(&format!("1{pad}"), "2023-10-01"), review(&format!("1{pad}"), "2025-10-21")];
    json!({
        "id": format!("7{pad}"), "reference": format!("000504{pad}"), "dateOfBirth": "2018-06-11",
        "service": format!("children_in_care{pad}"), "careEvents": events
    })
}

fn clerk(app: &TestApp) -> Client {
    app.client("derby", Role::PanelAdministrator)
}

async fn case_count(app: &TestApp) -> usize {
    head(app).all("/cases").await.len()
}

/// The ids of the cases that the list and the search find.
async fn found(app: &TestApp, reference: &str) -> Vec<String> {
    let query = reference.replace(' ', "%20");
    let listed = head(app).get(&format!("/cases?reference={query}")).items().await;
    let searched =
        head(app).post("/cases/searches", json!({ "reference": reference })).items().await;
    assert_eq!(listed, searched);
    listed.iter().map(id).collect()
}

async fn has_import_warned(app: &TestApp) -> bool {
    let import = system(app).get("/imports").items().await.remove(0);
    let path = format!("/imports/{}/issues?rule=case_similar", id(&import));
    !system(app).get(&path).items().await.is_empty()
}

on_both_servers!(
    async fn a_padded_sync_and_a_file_give_one_case(app: &TestApp) {
        let made = sync(app, &padded("  ")).await;
        assert_eq!([&made["id"], &made["status"]], ["7  ", "created"]);
        let mut spreadsheet = padded("");
        spreadsheet["reference"] = "000504.0".into();
        spreadsheet["careEvents"][0]["details"]["placement"] = format!("{:20}", "u6").into();
        for child in [padded("  "), padded("\u{a0}"), spreadsheet] {
            let result = sync(app, &child).await;
            assert_eq!((&result["status"], issues(&result)), (&json!("unchanged"), vec![]));
        }
        let case = head(app).get(&case_path(&made)).ok().await;
        assert_eq!(
            [&case["reference"], &case["externalRefs"][0]["id"], &case["service"]],
            ["000504", "7", "children_in_care"]
        );
        import_return(app).await;
        assert_eq!(case_count(app).await, 1);
        assert!(!has_import_warned(app).await);
    }

    async fn a_reference_of_only_spaces_is_missing(app: &TestApp) {
        let made = sync(app, &child(1)).await;
        let mut blank = child(1);
        blank["reference"] = "      ".into();
        assert_eq!(issues(&sync(app, &blank).await), ["missing_member reference"]);
        assert_eq!(head(app).get(&case_path(&made)).ok().await["reference"], "CH-1");
    }

    async fn values_by_hand_are_read_as_those_of_a_file(app: &TestApp) {
        let new = json!({
            "reference": " 000504\u{a0}", "socialWorker": "sw-1 ", "team": "north ",
            "externalRefs": [{ "system": "lcs", "id": "7 " }],
            "people": [{ "role": "team_manager", "person": " tm-1" }]
        });
        let case = clerk(app).post("/cases", new).created().await;
        assert_eq!(
            [&case["reference"], &case["team"], &case["people"][1]["person"]],
            ["000504", "north", "tm-1"]
        );
        assert_eq!(found(app, "000504  ").await, [id(&case)]);
        assert_eq!(head(app).get("/cases?team=north%20").items().await.len(), 1);
        assert_eq!(system(app).get("/external/lcs/cases/%207").ok().await["id"], case["id"]);
        clerk(app).post("/cases", json!({ "reference": "000504 " })).await.expect(409);

        let worker = app.user("derby", "sw-1", Role::SocialWorker, &[]);
        let path = format!("/cases/{}/care-events", id(&case));
        let new = json!({
            "kind": "episode", "startedOn": "2023-10-01", "externalRefs": [{ "system": "lcs", "id": "1 " }],
            "details": { "start": "s", "legalStatus": "C2 ", "placement": " u4", "provider": "NULL" }
        });
        let event = worker.post(&path, &new).created().await;
        assert_eq!(
            event["details"],
            json!({ "start": "S", "legalStatus": "C2", "placement": "U4" })
        );
        worker.post(&path, &new).await.expect(409);
        let change = json!({ "details": { "placement": "u6 " } });
        let changed = worker.edit(&format!("{path}/{}", id(&event)), change).await.expect(200);
        assert_eq!(changed.json()["details"]["placement"], "U6");

        let synced = sync(app, &padded("")).await;
        assert_eq!((&synced["caseId"], &synced["eventsCreated"]), (&case["id"], &json!(1)));
    }

    async fn an_exclusion_applies_to_a_padded_user_id(app: &TestApp) {
        let path = case_path(&sync(app, &child(1)).await);
        add_workers(app).await;
        let exclusion = json!({ "person": "sw-1 ", "excluded": true, "reason": "A relative." });
        head(app).post(&format!("{path}/access"), exclusion).created().await;
        app.user("derby", "sw-1", Role::SocialWorker, &[]).get(&path).await.expect(404);
    }

    async fn a_case_stored_with_padding_is_found_by_every_way_in(app: &TestApp) {
        let made = sync(app, &padded(PAD)).await;
        pad_stored(app).await;
        let (case, before) = (made["caseId"].as_str().unwrap(), events(app, &made).await);
        for pad in ["  ", "", " "] {
            let result = sync(app, &padded(pad)).await;
            assert_eq!((&result["caseId"], issues(&result)), (&made["caseId"], vec![]));
            assert_eq!(events(app, &made).await, before);

            let (body, path) = (
                json!({ "reference": format!("000504{pad}") }),
                format!("/external/lcs/cases/7{}", pad.replace(' ', "%20")),
            );
            assert_eq!(found(app, &format!("000504{pad}")).await, [case]);
            assert_eq!(system(app).get(&path).ok().await["id"], case);
            let put = system(app).put(&path, &body).ok().await;
            assert_eq!(put["externalRefs"], json!([{ "system": "lcs", "id": "7  " }]));
            let second = clerk(app).post("/cases", &body).await.expect(409);
            assert!(second.header("location").ends_with(case));
            let refs = json!([{ "system": "lcs", "id": format!("7{pad}") }]);
            let same_id = json!({ "reference": "CH-2", "externalRefs": refs });
            clerk(app).post("/cases", same_id).await.expect(409);
        }
        import_return(app).await;
        let body = json!({ "reference": "000504" });
        assert_eq!(system(app).put("/external/iro/cases/1", &body).ok().await["id"], case);
        assert_eq!(case_count(app).await, 1);

        let other = format!("/cases/{}", clerk(app).case("CH-3").id().await);
        clerk(app).edit(&other, &body).await.expect(409);
        let cleaned = clerk(app).edit(&case_path(&made), &body).await.expect(200);
        assert_eq!(cleaned.json()["reference"], "000504");
    }

    async fn padding_before_a_stored_value_is_ignored_too(app: &TestApp) {
        let mut child = padded("");
        (child["id"], child["reference"]) =
            (format!("{PAD}7").into(), format!("{PAD}000504").into());
        let made = sync(app, &child).await;
        pad_stored(app).await;
        import_return(app).await;
        assert_eq!(sync(app, &padded("")).await["caseId"], made["caseId"]);
        assert_eq!(system(app).get("/external/lcs/cases/7").ok().await["id"], made["caseId"]);
        assert_eq!((found(app, "000504").await.len(), case_count(app).await), (1, 1));
    }

    async fn a_sync_keeps_a_child_with_a_padded_id_up_to_date(app: &TestApp) {
        send(app, json!({ "cases": [padded(PAD)], "extractedOn": "2026-01-05" })).await;
        pad_stored(app).await;
        sync(app, &padded("  ")).await;
        let older = json!({ "cases": [padded("  ")], "extractedOn": "2026-02-02" });
        assert_eq!(issues(&send(app, older).await[0]), ["extract_older extractedOn"]);
    }

    async fn a_corrected_reference_outlasts_the_padded_one(app: &TestApp) {
        let mut child = padded(PAD);
        let made = sync(app, &child).await;
        correct(app, &case_path(&made), json!({ "reference": "CH-9" })).await;
        pad_stored(app).await;
        child = padded("  ");
        assert_eq!(issues(&sync(app, &child).await), ["correction_kept reference"]);
        assert_eq!(head(app).get(&case_path(&made)).ok().await["reference"], "CH-9");
    }

    async fn two_cases_that_differ_in_padding_both_work_until_they_are_merged(app: &TestApp) {
        let (first, second) = (sync(app, &padded(PAD)).await, sync(app, &padded("")).await);
        pad_stored(app).await;
        let both = send(app, json!({ "cases": [padded("  "), padded("")] })).await;
        for (result, (made, pad)) in both.iter().zip([(&first, "  "), (&second, "")]) {
            let case = made["caseId"].as_str().unwrap();
            assert_eq!(result["caseId"], case);
            assert_eq!(issues(result), ["case_similar null"]);
            let reference = format!("000504{pad}");
            assert_eq!(found(app, &reference).await, [case]);
            let refs = json!([{ "system": "lcs", "id": format!("7{pad}") }, { "system": "iro", "id": case }]);
            let change = json!({ "reference": reference, "externalRefs": refs });
            clerk(app).edit(&case_path(made), change).await.expect(200);
        }
        import_return(app).await;
        assert!(has_import_warned(app).await);
        assert_eq!(case_count(app).await, 2);

        let name = |id| json!({ "system": "lcs", "id": id });
        let merge =
            json!({ "caseRef": name("7"), "duplicateRef": name("7  "), "reason": "One child." });
        head(app).post("/case-merges", merge).success().await;
        let result = sync(app, &padded("")).await;
        assert_eq!(result["caseId"], second["caseId"]);
        assert!(!issues(&result).contains(&"case_similar null".to_owned()));
        assert_eq!(found(app, "000504  ").await, found(app, "000504").await);
    }

    async fn a_person_stored_with_padding_gets_no_second_record(app: &TestApp) {
        let person = |pad| json!({ "reference": format!("sw-1{pad}"), "name": "Rowan Example", "kind": "staff" });
        let made = clerk(app).post("/people", person(PAD)).created().await;
        pad_stored(app).await;
        assert_eq!(clerk(app).get("/people?reference=sw-1").items().await.len(), 1);
        for (path, pad) in [("/external/hr/people/1%20", "  "), ("/external/hr/people/1", "")] {
            let put = system(app).put(path, person(pad)).ok().await;
            assert_eq!((&put["id"], &put["reference"]), (&made["id"], &json!("sw-1")));
            assert_eq!(put["externalRefs"], json!([{ "system": "hr", "id": "1" }]));
        }
    }
);
