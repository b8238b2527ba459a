//! One token takes an analyst from the files to the weekly list and back.

use permanence_play::invented::{InventOptions, well_run};

use super::*;
use crate::on_both_databases;

on_both_databases!(
    async fn an_analyst_imports_reads_the_list_and_undoes(database: &TestDatabase) {
        let office = Office::on(database, "derby", MONDAY).await;
        let invented = well_run(&InventOptions::new(30, MONDAY.parse().unwrap()));
        let files = invented.files.iter().map(|it| json!({ "name": it.name, "content": it.text }));
        let body = json!({ "kind": "ssda903", "files": files.collect::<Value>() });
        office.post(Role::PerformanceAnalyst, "/imports", body.clone()).await.expect(403);
        office.get(Role::PerformanceAnalyst, "/overdue-children").await.expect(403);

        let import = office.by(Role::DataAnalyst).import(&body).await;
        office.issues(&import).await;
        let path = "/overdue-children?list=tracker";
        let tracker = office.list(Role::DataAnalyst, path).await;
        let of_case = format!("/cases/{}", text(&tracker[0], "caseId"));
        let case = office.get(Role::DataAnalyst, &of_case).ok().await;
        let request = office.get(Role::DataAnalyst, path);
        let csv = request.header("accept", "text/csv").await.expect(200);
        assert!(csv.text.contains(&text(&case, "reference")), "{}", csv.text);

        office.patch(Role::DataAnalyst, &of_case, json!({ "team": "south" })).await.expect(403);
        office.get(Role::DataAnalyst, "/decisions").await.expect(200);
        office.undo(&import).await;
        assert_eq!(office.list(Role::DataAnalyst, "/cases?status=open").await, Vec::<Value>::new());
    }
);
