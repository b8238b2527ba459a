//! What a manager downloads from a server is in words, and says which children it is about.

use permanence_api::auth::Role;
use serde_json::json;

use super::council::{Workbook, folder_of, import, report};
use super::managers::{case, each, first_week, listed, second_week, user};
use super::on;
use crate::databases::TestDatabase;
use crate::support::{Callers, Client, id, text};

async fn workbook(reader: &Client, query: &str) -> Workbook {
    let path = format!("/overdue-children?workbook=true&{query}");
    let (headers, bytes) = reader.get(&path).download().await;
    assert!(headers["content-type"].to_str().unwrap().ends_with("spreadsheetml.sheet"));
    Workbook::of(bytes)
}

async fn heading(reader: &Client, query: &str) -> String {
    let page = reader.get(&format!("/overdue-children?pageOne=true&{query}")).await.expect(200);
    let (_, rest) = page.text.split_once("<h1>Permanence for children in care: ").unwrap();
    rest.split_once("</h1>").unwrap().0.to_owned()
}

#[tokio::test]
async fn the_workbook_has_names_and_every_agreed_action() {
    let database = &TestDatabase::sqlite();
    let day = first_week(database).await;
    let (head, child) = (day.by(Role::HeadOfService).any_version(), case(&day, "M1").await);
    head.patch(&format!("/cases/{child}"), json!({ "givenName": "Wren" })).ok().await;
    let mut ids = Vec::new();
    for (words, due_on) in
        [("Visit.", "2026-03-04"), ("Ask the aunt.", "2026-03-06"), ("=Book it.", "2026-03-20")]
    {
        let action = json!({ "caseId": child, "description": words, "dueOn": due_on });
        ids.push(id(&head.post("/actions", action).created().await));
    }
    head.post(&format!("/follow-ups/{}/completion", ids[0]), json!({})).ok().await;

    let day = on(database, "2026-03-09").await;
    let head = day.by(Role::HeadOfService);
    let book = workbook(&head, "list=breaches&socialWorker=ash&names=full").await;
    let columns = ["Known as", "Legal status", "Social worker", "Agreed"];
    assert_eq!(
        book.lines("Breaches of the law", &columns),
        ["Wren | Care order | Zoe Ash | Late: due 6 March 2026. Social worker: Ask the aunt.\n\
        By 20 March 2026. Social worker: =Book it.\nDone on 2 March 2026. Social worker: Visit."]
    );
    let about = book.lines("About", &["Item", "Value"]);
    assert!(about.contains(&"Limited to | social worker Zoe Ash".to_owned()), "{about:?}");
    let nameless = format!("{:?}", workbook(&head, "").await.0);
    assert!(nameless.contains("M1") && !nameless.contains("Wren") && !nameless.contains("aunt"));
    for other in ["pageOne=true", "fillIn=true"] {
        head.get(&format!("/overdue-children?workbook=true&{other}")).await.expect(400);
    }
}

#[tokio::test]
async fn each_workbook_has_the_rows_of_its_list_and_no_hidden_child() {
    let database = &TestDatabase::sqlite();
    let day = second_week(database).await;
    let (head, hidden) = (day.by(Role::HeadOfService).any_version(), case(&day, "M1").await);
    let restriction = json!({ "restricted": true, "reason": "Known to staff." });
    head.put(&format!("/cases/{hidden}/restriction"), restriction).ok().await;
    let reader = user(&day, "clerk", Role::PanelAdministrator);
    let lists = "overdue due_soon new resolved accepted missing_data not_in_files tracker \
        waiting_longest questions breaches in_care no_permanent_home to_do";
    for list in lists.split(' ') {
        let book = workbook(&reader, &format!("list={list}&limit=1")).await;
        let rows = book.lines(book.0[0].name, &["Reference"]);
        assert_eq!(rows, listed(&reader, &format!("list={list}")).await, "{list}");
        let all = format!("{:?}", book.0);
        assert!(!all.contains("M1") && all.contains("hidden from you"), "{all}");
    }

    workbook(&user(&day, "analyst", Role::DataAnalyst), "socialWorker=birch&list=in_care").await;
    for (reference, reads) in [("M3", 1), ("M2", 0)] {
        let path = format!("/audit-events?caseId={}&actor=analyst", case(&day, reference).await);
        assert_eq!(day.get(Role::DataProtectionOfficer, &path).items().await.len(), reads);
    }
}

#[tokio::test]
async fn a_page_names_its_filters_and_has_actions_of_children_on_no_list() {
    let database = &TestDatabase::sqlite();
    let day = first_week(database).await;
    let head = day.by(Role::HeadOfService);
    for (query, words) in [
        ("", "City of Bradford Metropolitan District Council"),
        ("team=north&team=south", "team north or south"),
        ("team=north&socialWorker=ash", "team north, social worker Zoe Ash"),
        ("withoutWorker=true&stage=settled", "no social worker, stage: settled"),
    ] {
        assert_eq!(heading(&head, query).await, words);
    }
    let worker = user(&day, "birch", Role::SocialWorker);
    assert_eq!(heading(&worker, "").await, "cases that Bo Birch may see");
    assert_eq!(heading(&worker, "mine=true").await, "children of Bo Birch");

    let settled = case(&day, "M5").await;
    let action =
        json!({ "caseId": settled, "description": "Renew the passport.", "dueOn": "2026-03-06" });
    head.post("/actions", action).created().await;
    let day = on(database, "2026-03-09").await;
    let page = day.get(Role::HeadOfService, "/overdue-children?pageOne=true&names=full").await;
    let (before, others) = page.text.split_once("Agreed for other children").unwrap();
    assert!(before.contains("Agreed and late: 1.") && !before.contains("passport"), "{before}");
    assert!(others.contains(">M5<") && others.contains("Renew the passport."), "{others}");
}

#[tokio::test]
async fn the_table_of_missing_facts_names_the_worker() {
    let database = &TestDatabase::sqlite();
    let day = on(database, "2026-03-02").await;
    import(&day, "K2 | 2023-01-10 | Adoption | 2024-06-03 S C1 U6", "2026-02-27").await;
    let clerk = day.by(Role::PanelAdministrator).any_version();
    clerk.person("ash", "Zoe Ash").set("roles", ["social_worker"]).create().await;
    let path = format!("/cases/{}", case(&day, "K2").await);
    clerk.patch(&path, json!({ "socialWorker": "ash" })).ok().await;
    let table = clerk.get("/overdue-children?fillIn=true").await.expect(200).text;
    let rows: Vec<&str> = table.lines().skip(1).collect();
    assert!(!rows.is_empty() && rows.iter().all(|it| it.ends_with(",Zoe Ash")), "{table}");

    let filled = table.replace(",,,,,Zoe Ash", ",none,,,,Zoe Ash");
    assert_ne!(filled, table);
    let file = json!({ "name": "missing.csv", "content": filled });
    day.by(Role::IntegrationClient).import_files([file]).await;
    assert_eq!(clerk.get(&path).ok().await["socialWorker"], "ash");
}

#[tokio::test]
async fn the_figures_and_the_changes_follow_every_filter_of_the_list() {
    let database = &TestDatabase::sqlite();
    let day = second_week(database).await;
    let reader = user(&day, "olive", Role::IndependentReviewingOfficer);
    let changes = reader.all("/weekly-changes").await;
    for (filter, children) in [
        ("mine=true", 2),
        ("stage=settled", 3),
        ("withoutWorker=true", 2),
        ("withoutTeam=true", 1),
        ("team=north&socialWorker=ash", 2),
    ] {
        let own = listed(&reader, &format!("list=in_care&{filter}")).await;
        let figures = reader.get(&format!("/weekly-figures?{filter}")).ok().await;
        assert_eq!(own.len(), children, "{filter}");
        assert_eq!(figures["counts"]["inCare"], children, "{filter}");
        let expected = changes.iter().filter(|it| own.contains(&text(&it["reference"])));
        let found = reader.all(&format!("/weekly-changes?{filter}")).await;
        assert_eq!(found, expected.cloned().collect::<Vec<_>>(), "{filter}");
    }
    let refused = reader.get("/weekly-figures?teams=north&stage=lost").await.expect(400).json();
    let errors: Vec<_> = each(&refused["errors"]).map(|it| text(&it["pointer"])).collect();
    assert_eq!(errors, ["/teams", "/stage"]);
    assert!(text(&refused["errors"][0]["message"]).contains("socialWorker, team"), "{refused}");
}

#[tokio::test]
async fn each_team_and_worker_has_last_weeks_counts() {
    let database = &TestDatabase::sqlite();
    let day = second_week(database).await;
    let before = on(database, "2026-03-02").await;
    let then = before.get(Role::HeadOfService, "/weekly-figures").ok().await;
    assert!(each(&then["teams"]).all(|it| it["earlier"].is_null()), "{then}");
    let now = day.get(Role::HeadOfService, "/weekly-figures").ok().await;
    let in_care = each(&now["teams"]).map(|it| [&it["counts"]["inCare"], &it["earlier"]["inCare"]]);
    assert_eq!(json!(in_care.collect::<Vec<_>>()), json!([[4, 4], [2, 2], [1, 0]]));
    for (now, then) in each(&now["teams"]).zip(each(&then["teams"])) {
        assert_eq!(now["earlier"], then["counts"]);
        let earlier = each(&now["workers"]).map(|it| &it["earlier"]);
        assert!(earlier.eq(each(&then["workers"]).map(|it| &it["counts"])), "{now}");
    }
}

#[tokio::test]
async fn a_servers_workbook_has_the_cells_that_the_command_writes() {
    let children = "K1 | 2019-05-01 | Return home | 2023-05-01 S C2 U6, 2025-06-02";
    let folder = folder_of(children);
    report(&folder, "--as-of 2026-03-02 --council bradford --out week.xlsx");
    let written = Workbook::open(&folder);
    let day = on(&TestDatabase::sqlite(), "2026-03-02").await;
    import(&day, children, "2026-02-27").await;
    for (list, sheet) in [("overdue", "Action now"), ("waiting_longest", "Waiting longest")] {
        let served = workbook(&day.by(Role::HeadOfService), &format!("list={list}")).await;
        let (name, mut columns) = (served.0[0].name, served.0[0].head.clone());
        // Only a server has actions, and knows last week without an earlier report.
        columns.retain(|it| !["Agreed", "New"].contains(it));
        assert_eq!(served.0[0].rows.len(), 1);
        assert_eq!(served.lines(name, &columns), written.lines(sheet, &columns));
    }
}
