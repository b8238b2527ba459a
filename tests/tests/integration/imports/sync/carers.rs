//! A sync or a table names a carer by name, or by an id of their person record.

use super::*;
use crate::on_both_servers;

async fn add_carer(app: &TestApp, id: &str, reference: Option<&str>, name: &str) {
    let person = json!({ "reference": reference, "name": name, "kind": "carer" });
    system(app).put(&format!("/external/lcs/people/{id}"), person).success().await;
}

/// The reference and the name that the case has for each carer.
async fn carers(app: &TestApp) -> Value {
    let case = head(app).find_case("CH-1").await;
    let people = case["people"].as_array().unwrap().iter();
    let carers = people.filter(|it| it["role"] == "foster_carer");
    carers.map(|it| json!([it["person"], it["name"]])).collect()
}

fn with_carers(carers: &str) -> Value {
    let mut sent = child(1);
    sent["carers"] = carers.into();
    sent
}

on_both_servers!(
    async fn a_sync_looks_up_the_id_of_a_carer(app: &TestApp) {
        add_workers(app).await;
        add_carer(app, "C77", Some("carer-77"), "Robin Heath").await;
        add_carer(app, "C78", None, "Sam Heath").await;
        let sent = with_carers("C77; C78; Jo Marsh");
        assert_eq!(issues(&sync(app, &sent).await), [""; 0]);
        let expected = json!([["carer-77", null], ["lcs:C78", null], [null, "Jo Marsh"]]);
        assert_eq!(carers(app).await, expected);
        let again = sync(app, &sent).await;
        assert_eq!(again["status"], "unchanged");
        let overview = head(app).get(&format!("{}/overview", case_path(&again))).ok().await;
        assert_eq!(overview["case"]["people"][1]["name"], "Robin Heath");
        app.user("derby", "carer-77", Role::SocialWorker, &[])
            .get(&case_path(&again))
            .await
            .expect(404);
    }

    async fn an_unknown_id_has_a_warning_until_the_carer_has_a_record(app: &TestApp) {
        add_workers(app).await;
        let sent = with_carers("C77");
        assert_eq!(issues(&sync(app, &sent).await), ["person_unknown carers"]);
        assert_eq!(carers(app).await, json!([[null, "C77"]]));
        add_carer(app, "C77", Some("C77"), "Robin Heath").await;
        assert_eq!(issues(&sync(app, &sent).await), [""; 0]);
        assert_eq!(carers(app).await, json!([["C77", null]]));
    }

    async fn a_table_looks_it_up_too(app: &TestApp) {
        head(app).case("CH-1").create().await;
        add_carer(app, "C77", Some("carer-77"), "Robin Heath").await;
        for (cell, expected) in [("C77", &[][..]), ("C99", &["person_unknown"])] {
            let content = format!("reference,carers\nCH-1,{cell}\n");
            let file = json!({ "name": "allocations.csv", "content": content });
            let import = system(app).import_files([file]).await;
            let path = format!("/imports/{}/issues", import["id"].as_str().unwrap());
            let mut issues = system(app).all(&path).await;
            issues.retain(|it| it["severity"] != "notice");
            assert_eq!(
                issues.iter().map(|it| it["rule"].clone()).collect::<Value>(),
                json!(expected)
            );
            assert_eq!(carers(app).await, json!([["carer-77", null]]));
        }
    }
);
