//! Imports follow a merge, whichever references the files have.

use serde_json::{Value, json};

use super::{A_WEEK_LATER, Office, text};
use crate::on_both_databases;
use crate::support::{NOW, id};

/// A child in a return: the reference, and the days of the reviews.
type Child<'a> = (&'a str, &'a [&'a str]);

const BOTH: [Child<'static>; 2] = [("100", &["02/06/2025"]), ("200", &["01/09/2025"])];
const ALL_CARE: [&str; 3] = ["episode 2025-05-06", "review 2025-06-02", "review 2025-09-01"];

async fn import(day: &Office, children: &[Child<'_>]) -> Value {
    let mut header = "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\n".to_owned();
    let mut episodes = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n".to_owned();
    let mut reviews = "CHILD,DOB,REVIEW,REVIEW_CODE\n".to_owned();
    for (child, days) in children {
        header += &format!("{child},2,04/05/2017,WBRI,,,\n");
        episodes += &format!("{child},06/05/2025,S,C2,N1,U6,PR1,,\n");
        reviews.extend(days.iter().map(|day| format!("{child},04/05/2017,{day},PN1\n")));
    }
    // The same files again would only return the last import.
    header += &"\n".repeat(day.feed().await.len());
    let files = [("header.csv", header), ("episodes.csv", episodes), ("reviews.csv", reviews)].map(
        |(name, content)| json!({ "name": name, "collectionYear": "2025-26", "content": content }),
    );
    day.system().import_files(files).await
}

async fn rules(day: &Office, import: &Value) -> Vec<String> {
    let path = format!("/imports/{}/issues?limit=200", id(import));
    let page = day.system().get(&path).ok().await;
    page["items"].as_array().unwrap().iter().map(|it| text(&it["rule"]).to_owned()).collect()
}

async fn case_of(day: &Office, reference: &str) -> String {
    id(&day.list(&format!("/cases?reference={reference}")).await[0])
}

on_both_databases!(
    async fn the_next_returns_find_the_remaining_case(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        import(&day, &BOTH).await;
        let (case, duplicate) = (case_of(&day, "100").await, case_of(&day, "200").await);
        let review = &day.list(&format!("/cases/{duplicate}/care-events?kind=review")).await[0];
        let path = format!("/cases/{duplicate}/care-events/{}", id(review));
        day.head().patch_json(&path, json!({ "startedOn": "2025-09-02" })).await.expect(200);
        assert_eq!(day.list("/overdue-children").await.len(), 2);
        let merged = day.merge(&case, &duplicate).await.expect(200).json();
        assert_eq!(merged["moved"], json!([{ "kind": "care_event", "count": 1 }]));
        assert_eq!(merged["notMoved"].as_array().unwrap().len(), 1, "the episode");

        let day = Office::at(database, A_WEEK_LATER).await;
        let corrected = [ALL_CARE[0], ALL_CARE[1], "review 2025-09-02"];
        let both = import(&day, &BOTH).await;
        let both = rules(&day, &both).await;
        assert!(both.contains(&"former_reference".to_owned()), "{both:?}");
        assert_eq!(day.care(&case).await, corrected);
        for reference in ["0200", "100"] {
            let one = import(&day, &[(reference, &["02/06/2025", "01/09/2025"])]).await;
            let rules = rules(&day, &one).await;
            assert!(rules.contains(&"correction_kept".to_owned()), "{rules:?}");
            assert!(!rules.iter().any(|rule| rule.contains("absent")), "{rules:?}");
            assert_eq!(day.care(&case).await, corrected);
        }
        assert_eq!(day.list("/cases").await.len(), 2);
        for path in ["/overdue-children", "/exceptions", "/exports/ssd-permanence"] {
            let list = day.head().get(path).await.expect(200);
            assert!(!list.text.contains(&duplicate), "{path}");
        }
        assert_eq!(day.list("/overdue-children").await.len(), 1);

        day.undo(&duplicate).await.expect(200);
        import(&day, &BOTH).await;
        assert_eq!(day.care(&case).await, ALL_CARE[..2]);
        assert_eq!(day.care(&duplicate).await, [corrected[0], corrected[2]]);
        assert_eq!(day.list("/overdue-children").await.len(), 2);
    }

    async fn a_case_that_a_user_created_takes_over_an_imported_one(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let case = day.case("CH-1", json!({})).await;
        import(&day, &BOTH[1..]).await;
        let findings = async |case: &str| {
            let all = day.list(&format!("/exceptions?caseId={case}")).await;
            all.iter().map(|it| it["finding"]["code"].clone()).collect::<Vec<_>>()
        };
        let duplicate = case_of(&day, "200").await;
        let (own, overdue) = (findings(&case).await, findings(&duplicate).await);
        assert_ne!(own, overdue);
        let merged = day.merge(&case, &duplicate).await.expect(200).json();
        assert_eq!(merged["filled"], json!(["dateOfBirth", "sex"]));
        assert_eq!(findings(&case).await, overdue);

        let day = Office::at(database, A_WEEK_LATER).await;
        let next = import(&day, &[("200", &["02/06/2025", "01/09/2025"])]).await;
        assert_eq!(next["result"]["casesCreated"], 0);
        assert_eq!(day.care(&case).await, ALL_CARE);
    }

    async fn a_table_finds_the_records_where_they_are_now(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let (case, duplicate) = (day.case("A", json!({})).await, day.case("B", json!({})).await);
        let table = async |reference: &str, due_on: &str| {
            let content = format!("Child,Task,Due\n{reference},Visit the carers,{due_on}\n");
            let columns = json!({ "reference": "Child", "description": "Task", "dueOn": "Due" });
            let body = json!({
                "kind": "tables", "files": [{ "name": "tasks.csv", "content": content }],
                "mapping": [{ "table": "actions", "columns": columns }]
            });
            day.system().import(&body).await;
        };
        let due = async |case: &str| {
            let actions = day.head().tasks(&format!("kind=action&caseId={case}")).await;
            let own =
                actions.iter().filter(|it| it["details"]["description"] == "Visit the carers");
            own.map(|it| text(&it["dueOn"]).to_owned()).collect::<Vec<_>>()
        };
        table("B", "2026-04-01").await;
        day.merge(&case, &duplicate).await.expect(200);
        table("B", "2026-04-02").await;
        assert_eq!(due(&case).await, ["2026-04-02"]);
        day.undo(&duplicate).await.expect(200);
        table("A", "2026-04-03").await;
        assert_eq!([due(&case).await, due(&duplicate).await], [["2026-04-03"], ["2026-04-02"]]);
    }

    async fn an_import_is_undone_only_after_the_merge(database: &TestDatabase) {
        let day = Office::at(database, NOW).await;
        let first = import(&day, &BOTH).await;
        let (case, duplicate) = (case_of(&day, "100").await, case_of(&day, "200").await);
        day.merge(&case, &duplicate).await.expect(200);
        let path = format!("/imports/{}/undo", id(&first));
        let undo = async || day.system().post(&path, json!({ "reason": "Wrong files." })).await;
        assert_eq!(undo().await.expect(409).faults()[0].1, "later_change");
        day.undo(&duplicate).await.expect(200);
        day.system().follow_undo(&undo().await.expect(202)).await;
        for one in [&case, &duplicate] {
            assert_eq!(day.care(one).await, [""; 0]);
        }
    }
);
