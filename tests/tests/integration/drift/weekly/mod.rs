//! The weekly list, from a council's files to the children who need action.

mod causes;
mod changes;
mod council;
mod downloads;
mod dropped;
mod files;
mod law_and_policy;
mod list;
mod managers;
mod measure;
mod meeting;
mod news;
mod notes;
mod other_tools;
mod report;
mod second_week;
mod set_aside;
mod sheet;
mod steps;
mod tracker;
mod well_run;

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Day};

/// A child in care since 3 March 2025: reference, date of birth, latest review, plan, day of leaving, team and worker.
type Child = [&'static str; 7];

const PLAN: &str = "Long-term fostering";

/// On 2 March 2026 a baby's review is 20 days overdue and a teenager's 60, and a third child has no plan. Further reviews
/// fell due on 28 February and fall due on 20 March. The last child is in time.
const CHILDREN: [Child; 6] = [
    ["0071", "01/02/2025", "10/08/2025", PLAN, "", "north", "test-social_worker"],
    ["0072", "01/02/2011", "01/07/2025", PLAN, "", "north", "sw-2"],
    ["0073", "01/02/2016", "15/12/2025", "", "", "=south", "sw-3"],
    ["0074", "01/02/2016", "28/08/2025", PLAN, "", "=south", "sw-3"],
    ["0075", "01/02/2016", "20/09/2025", PLAN, "", "=south", "sw-3"],
    ["0076", "01/02/2016", "15/12/2025", PLAN, "", "=south", "sw-3"],
];

/// List 8 of Annex A.
fn list_8(children: &[Child]) -> String {
    let head = "Child Unique ID,Date of Birth,Date of Latest Statutory Review,What is the permanence plan for this child?,\
        Date Ceased to be Looked After,Allocated Team,Allocated Worker,Reason Ceased to be Looked After,\
        Date Started to be Looked After,Start date of current legal status,Child's Legal Status,\
        Start Date of Most Recent Placement,Placement Type,Placement Provider\n";
    let row = |child: &Child| {
        let reason = if child[4].is_empty() { "" } else { "E4A" };
        format!("{},{reason},03/03/2025,03/03/2025,C2,03/03/2025,U4,PR1\n", child.join(","))
    };
    head.to_owned() + &children.iter().map(row).collect::<String>()
}

async fn on(database: &TestDatabase, day: &str) -> Day {
    Day::at(database, "bradford", &format!("{day}T09:30:00Z")).await
}

async fn import(day: &Day, drawn_on: &str, children: &[Child]) {
    let file = json!({ "name": format!("List 8 {drawn_on}.csv"), "content": list_8(children) });
    let import = day.by(Role::IntegrationClient).import_files([file]).await;
    assert_eq!(import["result"]["rowsUsed"], children.len(), "{import}");
}

/// The council on 2 March 2026, with a list that is three days old.
async fn first_week(database: &TestDatabase) -> Day {
    let day = on(database, "2026-03-02").await;
    import(&day, "2026-02-27", &CHILDREN).await;
    day
}

async fn page(day: &Day, role: Role, query: &str) -> Value {
    day.get(role, &format!("/overdue-children?{query}")).ok().await
}

fn references(page: &Value) -> Vec<&str> {
    page["items"].as_array().unwrap().iter().map(|it| it["reference"].as_str().unwrap()).collect()
}
