//! SQLite finds the records of one child by an index, and does not read the whole council for them.

use std::collections::BTreeSet;
use std::sync::{Mutex, PoisonError};

use diesel::connection::{Instrumentation, InstrumentationEvent, set_default_instrumentation};
use diesel::sql_types::{Nullable, Text};
use diesel::{Connection as _, RunQueryDsl as _, SqliteConnection};
use permanence_api::auth::Role;
use serde_json::json;

use crate::databases::TestDatabase;
use crate::support::TestApp;

/// The queries of all SQLite connections of this process, each with its values.
static QUERIES: Mutex<BTreeSet<String>> = Mutex::new(BTreeSet::new());

struct Recorder;

impl Instrumentation for Recorder {
    fn on_connection_event(&mut self, event: InstrumentationEvent<'_>) {
        if let InstrumentationEvent::StartQuery { query, .. } = event {
            let mut queries = QUERIES.lock().unwrap_or_else(PoisonError::into_inner);
            queries.insert(query.to_string());
        }
    }
}

#[tokio::test]
async fn one_childs_records_are_found_by_an_index() {
    set_default_instrumentation(|| Some(Box::new(Recorder))).expect("it is set once");
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let token = app.token("derby", Role::HeadOfService);
    let base = "/v1/councils/derby";
    let body = json!({ "reference": "one" });
    let id = app.post(&format!("{base}/cases")).token(&token).json(&body).created().await["id"]
        .as_str()
        .expect("an id")
        .to_owned();
    for path in [
        format!("cases/{id}"),
        format!("cases/{id}/history"),
        format!("cases/{id}/care-events"),
        format!("cases/{id}/facts"),
        format!("cases/{id}/timeline"),
        format!("cases/{id}/checkpoints"),
        format!("cases/{id}/form-submissions"),
        format!("tasks?caseId={id}"),
        format!("tasks?caseId={id}&kind=letter&status=completed"),
        format!("bookings?caseId={id}"),
        format!("decisions?caseId={id}"),
        format!("exceptions?caseId={id}"),
        format!("exception-reports?caseId={id}"),
        format!("tracker-entries?caseId={id}"),
    ] {
        app.get(&format!("{base}/{path}")).token(&token).send().await.expect(200);
    }
    // Values are printed as SQLite receives them: an id as its bytes.
    let own = uuid::Uuid::parse_str(&id).expect("an id");
    let (bytes, text) = (format!("{:?}", own.as_bytes()), own.to_string());
    let queries = QUERIES.lock().unwrap_or_else(PoisonError::into_inner).clone();
    let of_the_child: Vec<&str> = queries
        .iter()
        .filter(|query| query.contains(&bytes) || query.contains(&text))
        .filter_map(|query| query.split(" -- binds").next())
        .filter(|query| query.starts_with("SELECT") && query.contains("`case_id` ="))
        .collect();
    assert!(of_the_child.len() >= 8, "{of_the_child:#?}\n{:?}", queries.iter().next_back());
    let mut conn = SqliteConnection::establish(app.database().url()).expect("the file opens");
    for query in of_the_child {
        let plan = plan(&mut conn, query);
        // Of the imports only the latest is read, in the order of the key.
        let reads_the_council =
            |step: &&String| step.ends_with("(council=?)") && !step.starts_with("SEARCH imports ");
        assert!(!plan.iter().any(|step| reads_the_council(&step)), "{query}\n{plan:#?}");
    }
}

#[tokio::test]
async fn every_index_has_statistics() {
    let without = "SELECT indexes.name AS line FROM sqlite_schema AS tables \
        JOIN pragma_index_list(tables.name) AS indexes \
        LEFT JOIN sqlite_stat1 AS known ON known.tbl = tables.name \
            AND known.idx = CASE WHEN indexes.origin = 'pk' AND tables.sql LIKE '%WITHOUT ROWID%' \
                THEN tables.name ELSE indexes.name END \
        WHERE tables.type = 'table' AND tables.name NOT LIKE '\\_\\_%' ESCAPE '\\' AND known.stat IS NULL";
    assert_eq!(TestDatabase::sqlite().lines(without).await, Vec::<String>::new());
}

/// The steps of SQLite's plan for a statement, with null for each parameter.
pub(crate) fn plan(conn: &mut SqliteConnection, query: &str) -> Vec<String> {
    #[derive(diesel::QueryableByName)]
    struct Step {
        #[diesel(sql_type = Text)]
        detail: String,
    }
    let mut explained = diesel::sql_query(format!("EXPLAIN QUERY PLAN {query}")).into_boxed();
    let numbered = (1..).take_while(|number| query.contains(&format!("${number}"))).count();
    for _ in 0..query.matches('?').count() + numbered {
        explained = explained.bind::<Nullable<Text>, _>(None::<String>);
    }
    let steps: Vec<Step> = explained.load(conn).expect("a plan");
    steps.into_iter().map(|step| step.detail).collect()
}
