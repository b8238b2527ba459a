use reqwest::Method;
use serde_json::{Value, json};

use super::{Council, HEAD, NEXT_WEEK, OFFICER};
use crate::on_both_databases;
use crate::support::{Callers, id};

async fn kept(council: &Council, case: &str) -> Value {
    let found = council.retention(case).await;
    json!([found["basis"], found["retainUntil"], found["missing"]])
}

on_both_databases!(
    async fn the_period_and_its_tag_follow_the_records(database: &TestDatabase) {
        let council = Council::new(database).await;
        let case = council.case("CH-1", Some("2016-02-29")).await;
        let path = format!("/cases/{case}");
        let first = council.get(HEAD, &path).await;
        assert_eq!(first.etag(), "\"v1\"");
        assert_eq!(kept(&council, &case).await, json!(["birth", "2091-03-01", null]));
        let again =
            async |tag: &str| council.get(HEAD, &path).header("if-none-match", tag).send().await;

        let wrong = council.episode(&case, "2020-01-10", Some(("2024-06-03", "E2"))).await;
        let second = again(first.etag()).await.expect(200);
        assert_eq!(kept(&council, &case).await, json!(["death", "2039-06-03", null]));
        again(second.etag()).await.expect(304);
        let later = council.episode(&case, "2025-01-10", None).await;
        assert_eq!(kept(&council, &case).await[0], "birth", "the child is in care");
        council.withdraw(&later).await;
        let review = json!({ "kind": "review", "startedOn": "2025-01-10" });
        let review = council.post(HEAD, &format!("{path}/care-events"), review).await.expect(201);
        assert_eq!(kept(&council, &case).await[0], "birth", "the child had a review");
        council.withdraw(&format!("{path}/care-events/{}", id(&review.json()))).await;
        council.withdraw(&wrong).await;
        again(second.etag()).await.expect(200);

        council.admit(&case).await;
        council.episode(&case, "2020-01-11", Some(("2024-06-04", "E11"))).await;
        council.episode(&case, "2025-08-01", None).await;
        let adopted = council.get(HEAD, &path).await;
        let retention = adopted.json()["retention"].clone();
        assert_eq!(kept(&council, &case).await, json!(["adoption", "2124-06-04", null]));
        assert_eq!(retention["countsFrom"], "2024-06-04");
        assert!(retention["citation"].as_str().unwrap().ends_with("2005/888), regulation 6"));
        let overview = council.get(HEAD, &format!("{path}/overview")).await.json();
        assert_eq!(overview["case"]["retention"], retention);
        let patch = council.by(HEAD).request(Method::PATCH, &path).if_match(adopted.etag());
        let changed = patch.merge_patch(&json!({ "team": "north" })).send().await.expect(200);
        assert_eq!(changed.json()["retention"], retention);

        let longer = Council::with(database, NEXT_WEEK, &[("YEARS_FROM_ADOPTION", "125")]).await;
        let read = longer.get(HEAD, &path).header("if-none-match", changed.etag());
        let found = read.ok().await["retention"].clone();
        assert_eq!(found["retainUntil"], "2149-06-04");
        assert_eq!((&found["years"], &found["statutoryYears"]), (&json!(125), &json!(100)));
    }

    async fn a_missing_date_keeps_a_case_without_end(database: &TestDatabase) {
        let council = Council::new(database).await;
        let unknown = council.case("CH-1", None).await;
        assert_eq!(kept(&council, &unknown).await, json!(["birth", null, "date_of_birth"]));

        let undated = json!(["adoption", null, "adoption_order_on"]);
        let closed = council.case("CH-2", Some("2017-05-04")).await;
        council.close(&closed, "Adopted.").await;
        assert_eq!(kept(&council, &closed).await, undated);
        let home = council.case("CH-4", Some("2017-05-04")).await;
        council.episode(&home, "2020-01-10", Some(("2021-01-10", "E4A"))).await;
        council.close(&home, "Adopted.").await;
        assert_eq!(kept(&council, &home).await[0], "birth");

        let case = council.case("CH-3", Some("2017-05-04")).await;
        let event = json!({ "kind": "adoption", "startedOn": "2024-01-10" });
        council.post(HEAD, &format!("/cases/{case}/care-events"), event).await.expect(201);
        assert_eq!(kept(&council, &case).await, undated);
        council.admit(&case).await;
        let fact =
            council.by(HEAD).request(Method::PUT, &format!("/cases/{case}/facts/adoptionOrderOn"));
        let set = fact.json(&json!({ "value": "2025-02-03" })).send().await;
        assert!(set.status < 300, "{}", set.text);
        assert_eq!(kept(&council, &case).await, json!(["adoption", "2125-02-03", null]));
        assert_eq!(council.references(OFFICER, "disposalDueOn=2999-01-01").await, ["CH-4"]);
        council.close(&case, "Left care.").await;
        assert_eq!(council.references(OFFICER, "disposalDueOn=2125-02-03").await, ["CH-4"]);
        assert_eq!(council.references(OFFICER, "disposalDueOn=2999-01-01").await, ["CH-3", "CH-4"]);
    }

    async fn an_imported_list_gives_the_day_of_the_order(database: &TestDatabase) {
        let council = Council::new(database).await;
        let list = "Child Unique ID,Date of Birth,Date Started to be Looked After,Start date of current legal status,\
            Child's Legal Status,Date of Latest Statutory Review,Date Ceased to be Looked After,Reason Ceased to be Looked After,\
            Start Date of Most Recent Placement,Placement Type,Placement Provider\n\
            A1,01/02/2016,01/05/2023,02/06/2024,E1,,05/11/2025,E11,01/05/2025,A6,PR1\n\
            A2,01/02/2016,01/05/2023,02/06/2024,C2,,,,01/05/2023,U6,PR1\n";
        council.import(&[("list 8 2026-01-10.csv", list)]).await;
        let sealed = council.get(HEAD, "/restricted-cases").items().await;
        council.admit(sealed[0]["caseId"].as_str().unwrap()).await;
        let adopted = council.get(OFFICER, "/cases?adopted=true").items().await;
        assert_eq!(adopted.len(), 1);
        assert_eq!(adopted[0]["retention"]["retainUntil"], "2125-11-05");
        assert_eq!(council.references(OFFICER, "adopted=false").await, ["A2"]);
    }

    async fn the_officer_lists_the_cases_that_are_due(database: &TestDatabase) {
        let council = Council::new(database).await;
        let old = council.case("CH-1", Some("1950-06-01")).await;
        let younger = council.case("CH-2", Some("1950-03-02")).await;
        council.merge(&younger, &council.case("CH-6", Some("1951-03-02")).await).await;
        let died = council.case("CH-3", Some("2000-01-01")).await;
        council.episode(&died, "2005-01-10", Some(("2010-06-03", "E2"))).await;
        let adopted = council.case("CH-4", Some("1950-06-01")).await;
        let twin = council.case("CH-5", Some("1950-06-01")).await;
        council.admit(&twin).await;
        council.episode(&twin, "1951-01-10", Some(("1952-06-03", "E12"))).await;
        // The duplicate's episode stays with it, because this one began on the same day.
        council.episode(&adopted, "1951-01-10", Some(("1958-01-01", "E2"))).await;
        council.merge(&adopted, &twin).await;
        for case in [&old, &younger, &died, &adopted] {
            council.close(case, "Left care.").await;
        }
        for case in [&adopted, &twin] {
            assert_eq!(kept(&council, case).await, json!(["adoption", "2052-06-03", null]));
        }
        assert_eq!(council.references(OFFICER, "disposalDueOn=2026-03-02").await, ["CH-1", "CH-3"]);

        let (mut seen, mut cursor) = (Vec::new(), Some(String::new()));
        while let Some(after) = cursor {
            let path = format!("/cases?disposalDueOn=2060-01-01&limit=1&sort=reference{after}");
            let page = council.get(OFFICER, &path).ok().await;
            seen.push(page["items"][0]["reference"].clone());
            cursor = page["nextCursor"].as_str().map(|next| format!("&cursor={next}"));
        }
        assert_eq!(seen, ["CH-1", "CH-2", "CH-3", "CH-4"]);

        council.restrict(&old, true).await;
        let due = council.get(OFFICER, "/cases?disposalDueOn=2026-03-02").items().await;
        assert_eq!(due.iter().map(id).collect::<Vec<_>>(), [died]);
    }
);
