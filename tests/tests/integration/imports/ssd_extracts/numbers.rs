//! Correcting the table of staff corrects who sees which children.

use super::*;
use crate::on_both_databases;

/// S1's worker has the number 4101, and S2's has 4102.
pub(super) fn numbered() -> Extract {
    extract().replace("worker-1", "4101").replace("worker-2", "4102")
}

impl Council {
    /// Takes rows of a user id, a number and a last day.
    async fn staff(&self, rows: &[&str]) -> Report {
        let rows: String = rows.iter().map(|row| format!("{row},{} Madeup\n", &row[..3])).collect();
        let content = format!("User ID,Registration number,Left on,Name\n{rows}");
        self.send(vec![json!({ "name": "staff.csv", "content": content })], &[]).await
    }

    /// Imports the children again, and returns the workers of S1 and S2.
    async fn workers(&self) -> [String; 2] {
        self.complete(&numbered(), 2).await;
        [text(&self.case("S1").await["socialWorker"]), text(&self.case("S2").await["socialWorker"])]
    }

    pub(super) async fn children_of(&self, user: &str) -> Vec<String> {
        let cases = self.0.user("bradford", user, Role::SocialWorker, &[]).all("/cases").await;
        cases.iter().map(|it| text(&it["reference"])).collect()
    }
}

on_both_databases!(
    async fn swapped_numbers_are_put_right_and_an_undo_swaps_them_back(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.staff(&["ann,4102,", "bob,4101,"]).await;
        assert_eq!(council.workers().await, ["bob", "ann"]);
        let mended = council.staff(&["ann,4101,", "bob,4102,"]).await;
        assert_eq!(mended.problems(), [""; 0]);
        council.undo(&mended).await;
        assert_eq!(council.workers().await, ["bob", "ann"]);

        council.staff(&["ann,4101,", "bob,4102,"]).await;
        assert_eq!(council.workers().await, ["ann", "bob"]);
        assert_eq!(
            [council.children_of("ann").await, council.children_of("bob").await],
            [["S1"], ["S2"]]
        );
    }

    async fn a_worker_has_the_children_of_both_their_numbers(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        assert_eq!(council.staff(&["ann,4101; 4102,"]).await.problems(), [""; 0]);
        assert_eq!(council.workers().await, ["ann", "ann"]);
        assert_eq!(council.children_of("ann").await.len(), 2);
        let again = council.staff(&["ann,4102;4101;,"]).await;
        assert_eq!(again.import["result"]["recordsChanged"], 0);

        // The second number was a colleague's, who gets it only when the first row lets it go.
        assert_eq!(council.staff(&["bob,4102;4103,"]).await.problems(), ["already_used"]);
        assert_eq!(council.workers().await, ["ann", "ann"]);
        assert_eq!(council.staff(&["ann,4101,", "bob,4102;4103,"]).await.problems(), [""; 0]);
        council.complete(&numbered(), 9).await;
        assert_eq!(
            [council.children_of("ann").await, council.children_of("bob").await],
            [["S1"], ["S2"]]
        );
    }

    async fn a_number_passes_on_only_from_someone_who_has_let_it_go(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.staff(&["ann,4101,", "bob,4102,"]).await;
        for rows in
            [&["cat,4101,"][..], &["ann,4101,", "cat,4101,"], &["ann,4101,2026-03-20", "cat,4101,"]]
        {
            assert_eq!(council.staff(rows).await.problems(), ["already_used"], "{rows:?}");
            assert_eq!(council.workers().await, ["ann", "bob"]);
        }
        for _ in 0..2 {
            let report = council.staff(&["ann,4101,2026-03-16", "cat,4101,"]).await;
            assert_eq!(report.problems(), [""; 0]);
            assert_eq!(council.workers().await, ["cat", "bob"]);
        }
        assert_eq!(council.children_of("ann").await, [""; 0]);

        // The leaver's row is deleted before the successor comes, who is then taken back.
        council.staff(&["bob,4102,2026-03-01"]).await;
        assert!(council.complete(&numbered(), 2).await.has("person_unknown"));
        let successor = council.staff(&["dan,4102,"]).await;
        council.undo(&successor).await;
        assert_eq!(council.workers().await, ["cat", "bob"]);
        assert_eq!(council.staff(&["dan,4102,", "cat,,", "eve,4101,"]).await.problems(), [""; 0]);
        assert_eq!(council.workers().await, ["eve", "dan"]);
    }

    async fn a_number_in_two_new_rows_or_in_a_wrong_row_gives_no_access(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let report = council.staff(&["ann,4101,", "bob,4101,", "cat,4102,"]).await;
        assert_eq!(report.problems(), ["already_used"; 2]);
        assert_eq!(council.workers().await, ["4101", "cat"]);

        assert_eq!(council.staff(&["cat,,"]).await.problems(), ["value_without_effect"]);
        assert_eq!(council.staff(&["cat,none,"]).await.problems(), [""; 0]);
        assert_eq!(council.workers().await, ["4101", "4102"]);
    }

    async fn an_unknown_number_is_named_and_the_former_worker_loses_the_child(
        database: &TestDatabase,
    ) {
        let council = Council::empty(database, &[]).await;
        council.staff(&["ann,4101,", "bob,4102,"]).await;
        assert!(!council.complete(&numbered(), 2).await.has("person_unknown"));
        let report =
            council.complete(&numbered().replace("4101", "4199").replace("4102", "SW77"), 3).await;
        let message = text(&report.line("person_unknown")["message"]);
        assert!(
            message.contains("sees them: 2.") && message.ends_with("4199 (1), SW77 (1)."),
            "{message}"
        );
        assert!(
            council.children_of("ann").await.is_empty()
                && council.children_of("bob").await.is_empty()
        );

        let report = council.complete(&numbered().replace("4101", "Robin Private"), 4).await;
        assert!(text(&report.line("person_unknown")["message"]).ends_with(": 1 not shown."));
    }
);
