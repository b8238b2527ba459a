//! A council loads 120 children with years of history, and reads its lists before anyone has worked.

mod records;

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use chrono::{Days, Months, NaiveDate};
use permanence_api::auth::Role;
use serde_json::{Value, json};

use self::records::{Child, Records};
use crate::databases::TestDatabase;
use crate::support::{TestApp, own_councils, text, tutorial};

const FIRST_DAY: &str = "2026-09-07";

/// The matters in which a child is overdue under the law.
const OF_THE_LAW: [&str; 2] = ["permanence_plan", "unregistered_accommodation"];

static RECORDS: LazyLock<Records> = LazyLock::new(|| Records::invent(day(FIRST_DAY)));

#[derive(Debug, Clone, Copy, PartialEq)]
enum Way {
    Returns,
    Ssd,
    Sync,
}

/// A child's reference, their list, and the matter.
type Row = (String, &'static str, String);

/// What the head of service reads.
struct Morning {
    rows: BTreeSet<Row>,
    stages: BTreeMap<String, String>,
}

fn day(text: &str) -> NaiveDate {
    text.parse().unwrap()
}

async fn load(council: &str, way: Way) -> TestApp {
    let code = council.to_uppercase().replace('-', "_");
    let tracked = format!("PERMANENCE__COUNCILS__{code}__STEPS_TRACKED_FROM");
    let settings = [(tracked.as_str(), FIRST_DAY)];
    let councils = if council == "anytown" { tutorial() } else { own_councils() };
    let now = format!("{FIRST_DAY}T07:00:00Z");
    let app = TestApp::with(TestDatabase::sqlite(), councils, &now, &settings).await;
    let system = app.client(council, Role::IntegrationClient);
    let errors = match way {
        Way::Returns => system.import_files(&RECORDS.returns).await["result"]["errors"].take(),
        Way::Ssd => {
            let body = json!({ "kind": "ssd", "complete": true, "files": RECORDS.ssd() });
            system.import(&body).await["result"]["errors"].take()
        }
        Way::Sync => {
            system.post("/external/lcs/cases", RECORDS.sync()).ok().await["notUsed"].take()
        }
    };
    assert_eq!(errors, 0, "{way:?}");
    app
}

async fn read(council: &str, way: Way) -> Morning {
    let app = load(council, way).await;
    let head = app.client(council, Role::HeadOfService);
    let tasks = head.all("/tasks?limit=200").await;
    let of_children: Vec<&Value> =
        tasks.iter().filter(|it| !it["followUp"]["caseId"].is_null()).collect();
    assert_eq!(of_children, [&Value::Null; 0], "{way:?}");
    let mut rows = BTreeSet::new();
    for list in ["overdue", "missing_data"] {
        for row in head.all(&format!("/overdue-children?limit=200&list={list}")).await {
            let further = row["furtherReasons"].as_array().unwrap();
            let reasons = [&row["reason"]].into_iter().chain(further);
            rows.extend(reasons.map(|it| (text(&row["reference"]), list, text(&it["matter"]))));
        }
    }
    let tracker = head.all("/overdue-children?limit=200&list=tracker").await;
    let stages = tracker.iter().map(|row| (text(&row["reference"]), text(&row["stage"])));
    Morning { rows, stages: stages.collect() }
}

impl Child {
    /// The first day of the present legal status or placement, if it has this code.
    fn since(&self, column: &str, code: &str) -> Option<NaiveDate> {
        let present = self.episodes.iter().rev().take_while(|it| it[column] == code);
        present.last().map(|it| day(&it["DECOM"]))
    }

    /// The lists and matters that must name the child, worked out from the records alone.
    fn late_in(&self, council: &str, way: Way) -> Vec<(&'static str, &'static str)> {
        let today = RECORDS.extracted_on;
        let months = |since: Option<NaiveDate>, limit| {
            since.is_some_and(|on| on + Months::new(limit) < today)
        };
        let weeks = |since: Option<NaiveDate>, limit: u64| {
            since.is_some_and(|on| on + Days::new(7 * limit) < today)
        };
        let (adopters, order) = (self.since("PLACE", "A6"), self.since("LS", "E1"));
        let waits_for_adopters = order.filter(|_| adopters.is_none());
        let has_no_application = match council {
            "bradford" => weeks(adopters, 26),
            "somerset" => months(adopters, 6),
            _ => false,
        };
        // A sync cannot say that there is no match.
        let unmatched = if way == Way::Sync { "missing_data" } else { "overdue" };
        let all = [
            (months(self.reviews.last().map(|on| day(on)), 6), "overdue", "statutory_review"),
            (self.plan().is_none() && self.reviews.len() > 1, "overdue", "permanence_plan"),
            (weeks(self.since("LS", "C1"), 26), "missing_data", "care_proceedings"),
            (way != Way::Returns && has_no_application, "missing_data", "adoption_application"),
            (council == "somerset" && months(waits_for_adopters, 6), unmatched, "adoption_match"),
            (council == "bradford" && weeks(waits_for_adopters, 26), "overdue", "adoption_match"),
        ];
        all.into_iter().filter(|it| it.0).map(|(_, list, matter)| (list, matter)).collect()
    }
}

/// `overdue` are all the matters of the policy in which a child is overdue: none is a step of the council.
async fn first_morning(council: &str, overdue: &[&str]) {
    let mut mornings = Vec::new();
    for way in [Way::Returns, Way::Ssd, Way::Sync] {
        let morning = read(council, way).await;
        assert_eq!(morning.stages.len(), 120, "{way:?}");
        let listed: BTreeSet<&String> = morning.rows.iter().map(|row| &row.0).collect();
        assert!(listed.len() <= 30, "{way:?}: {} children: {:?}", listed.len(), morning.rows);
        for child in &RECORDS.children {
            for (list, matter) in child.late_in(council, way) {
                let row = (child.reference.clone(), list, matter.to_owned());
                assert!(morning.rows.contains(&row), "{way:?} lacks {row:?}: {:?}", morning.rows);
            }
        }
        let is_expected = |it: &str| OF_THE_LAW.contains(&it) || overdue.contains(&it);
        let others = morning.rows.iter().filter(|row| row.1 == "overdue" && !is_expected(&row.2));
        assert_eq!(others.collect::<Vec<_>>(), Vec::<&Row>::new(), "{way:?}");
        mornings.push(morning);
    }
    let [returns, ssd, sync] = mornings.try_into().ok().unwrap();
    for (way, other) in [(Way::Ssd, ssd), (Way::Sync, sync)] {
        // Returns only count a late application to the court, and a sync cannot say that there is no match. `late_in` has these rows.
        let is_lacking = |row: &&Row| {
            row.2 == "adoption_application"
                || (way == Way::Sync && council == "somerset" && row.2 == "adoption_match")
        };
        let rows: Vec<&Row> =
            returns.rows.symmetric_difference(&other.rows).filter(|it| !is_lacking(it)).collect();
        assert!(rows.is_empty(), "{way:?} and the returns differ: {rows:?}");
        let stages = returns.stages.iter().zip(&other.stages).filter(|(one, other)| one != other);
        assert_eq!(stages.collect::<Vec<_>>(), [], "{way:?}");
    }
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn in_bradford() {
    first_morning("bradford", &["adoption_match", "placement_with_parents"]).await;
}

#[tokio::test]
async fn in_derby() {
    first_morning("derby", &["connected_person_order"]).await;
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn in_dudley() {
    first_morning("dudley", &[]).await;
}

#[tokio::test]
async fn in_east_riding() {
    first_morning("east-riding", &[]).await;
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn in_somerset() {
    first_morning("somerset", &["adoption_match"]).await;
}

#[tokio::test]
#[ignore = "takes long: run ./test --release"]
async fn with_the_rulebook_of_the_tutorial() {
    first_morning("anytown", &[]).await;
}
