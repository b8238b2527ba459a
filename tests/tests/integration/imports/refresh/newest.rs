//! The newest complete file says who is in care, and an edit ends when the files change its value.

use super::*;
use crate::on_both_databases;
use crate::support::id;

fn list(day: &str, children: &[&str]) -> Files {
    let heading = "Child Unique ID,Date Started to be Looked After,Date of Latest Statutory Review,Date Ceased to be Looked After,Allocated Worker\n";
    let rows: Vec<String> =
        children.iter().map(|it| format!("{it},2024-11-18,2025-08-28,,sw-1\n")).collect();
    Files::default().with("list 8.csv", heading, &rows.concat()).under(day)
}

impl Council {
    /// The children who are no longer in the files, and the number who are checked.
    async fn absent(&self) -> Value {
        let page =
            self.0.by(Role::HeadOfService).get("/overdue-children?list=not_in_files").ok().await;
        let mut names: Vec<_> =
            page["items"].as_array().unwrap().iter().map(|it| it["reference"].as_str()).collect();
        names.sort_unstable();
        json!([names, page["summary"]["checked"]])
    }
}

on_both_databases!(
    async fn a_child_whom_the_newest_list_lacks_is_a_question(database: &TestDatabase) {
        let council = Council::on(database).await;
        let head = council.0.by(Role::HeadOfService);
        head.case("BY-HAND").id().await;
        council.import(&good().and(list("2026-06-01", &["K2", "K4"]))).await;
        assert_eq!(council.absent().await, json!([["K1"], 4]));
        let questions = head.all("/overdue-children?list=questions").await;
        assert!(questions.iter().any(|it| it["reference"] == "K1"));
        // A refused row shows that the child is there.
        council
            .import(&list("2026-06-08", &["K1", "K2", "K4"]).replace("K4,2024-11-18", "K4,soon"))
            .await;
        assert_eq!(council.absent().await, json!([[], 4]));

        let filtered = list("2026-06-15", &["K2"]);
        council.import(&filtered).await.line("many_children_missing");
        assert_eq!(council.absent().await, json!([[], 4]));
        council.send(&filtered, true).await;
        assert_eq!(council.absent().await, json!([["K1", "K4"], 4]));
        let path = format!("/cases/{}/care-events", id(&head.find_case("K1").await));
        head.post(&path, json!({ "kind": "review", "startedOn": "2026-06-22" })).created().await;
        assert_eq!(council.absent().await, json!([["K4"], 4]));
    }

    async fn a_list_with_a_later_start_opens_a_case_that_was_closed_since(database: &TestDatabase) {
        let council = Council::on(database).await;
        council.import(&list("2026-06-01", &["K2"])).await;
        let (head, path) = (council.0.by(Role::HeadOfService), council.path("K2").await);
        let closure = json!({ "reason": "Went home." });
        head.put(&format!("{path}/closure"), closure).if_match("*").ok().await;
        council.import(&list("2026-06-08", &["K2"])).await;
        assert_eq!(council.case("K2").await["status"], "closed");
        council.import(&list("2026-06-29", &["K2"]).replace("2024-11-18", "2026-06-22")).await;
        assert_eq!(council.case("K2").await["status"], "open");
    }

    async fn an_edited_fact_is_a_conflict_until_the_table_has_another_value(
        database: &TestDatabase,
    ) {
        let council = Council::on(database).await;
        let head = council.0.by(Role::HeadOfService);
        let table = |on: &str| {
            Files::default().with(
                "facts.csv",
                "reference,fact,value\n",
                &format!("K2,permanencePlanOn,{on}\n"),
            )
        };
        council.import(&good().and(table("2025-09-01"))).await;
        let case = id(&head.find_case("K2").await);
        head.fact(&case, "permanencePlanOn", "2025-09-08").if_match("*").ok().await;
        council.import(&table("2025-09-01")).await;
        let listed = head.all("/conflicts").await.remove(0);
        assert_eq!(
            [&listed["member"], &listed["value"], &listed["sourceValue"]],
            ["facts.permanencePlanOn", "2025-09-08", "2025-09-01"]
        );
        council.import(&table("2025-09-15")).await;
        assert!(head.all("/conflicts").await.is_empty());
    }

    async fn an_edit_is_a_conflict_until_the_files_have_another_value(database: &TestDatabase) {
        let council = Council::on(database).await;
        let head = council.0.by(Role::HeadOfService);
        let files = |day| good().and(list(day, &["K1", "K2", "K4"]));
        council.import(&files("2026-06-01")).await;
        let path = format!("/cases/{}", id(&head.find_case("K4").await));
        head.patch(&path, json!({ "socialWorker": "cover", "dateOfBirth": "2015-08-20" }))
            .if_match("*")
            .ok()
            .await;
        council.import(&files("2026-06-08")).await;
        let row = |it: &Value| json!([it["member"], it["value"], it["sourceValue"]]);
        assert_eq!(
            head.all("/conflicts").await.iter().map(row).collect::<Value>(),
            json!([["socialWorker", "cover", "sw-1"], ["dateOfBirth", "2015-08-20", "2015-08-19"]])
        );
        // An import with another date is undone, which brings the edit back.
        let system = council.0.by(Role::IntegrationClient);
        council.import(&files("2026-06-09").replace("2015-08-19", "2015-08-22")).await;
        let wrong = system.all("/imports").await.into_iter().max_by_key(id).unwrap();
        system.undo_import(&wrong, "A wrong file.").await;
        council.import(&files("2026-06-10")).await;
        assert_eq!(head.get(&path).ok().await["dateOfBirth"], "2015-08-20");
        council
            .import(
                &files("2026-06-15").replace("sw-1", "sw-3").replace("2015-08-19", "2015-08-21"),
            )
            .await;
        let case = head.get(&path).ok().await;
        assert_eq!([&case["socialWorker"], &case["dateOfBirth"]], ["sw-3", "2015-08-21"]);
        assert!(head.all("/conflicts").await.is_empty());
    }
);
