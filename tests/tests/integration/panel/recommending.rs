//! The stories of an invented council whose panels count people, and whose fostering panel only recommends.

use std::any::Any;
use std::path::Path;
use std::sync::Arc;

use permanence_api::plugins::from_document;
use permanence_api::routes::API;
use permanence_api::stories::{self, Book, Report};
use permanence_core::story::Standing;

use crate::databases::TestDatabase;

fn book() -> Book {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("data/policies/recommending/rulebook");
    let document = permanence_plugin::build::compile(&folder).unwrap();
    Book::of(&Arc::new(from_document(&document).unwrap()))
}

#[track_caller]
fn assert_proved(report: &Report) {
    let failures = report.outcomes.iter().filter_map(|outcome| outcome.failure.as_ref());
    let failures: Vec<String> = failures.map(ToString::to_string).collect();
    assert!(failures.is_empty(), "\n{}", failures.join("\n\n"));
    let enforced = report.standings.values().filter(|it| matches!(it, Standing::Enforced { .. }));
    assert_eq!(enforced.count(), 6, "{:?}", report.standings);
}

#[test]
fn the_stories_prove_every_rule_on_sqlite() {
    assert_proved(&stories::run(&API, &[book()], false).unwrap()[0]);
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn the_stories_prove_every_rule_on_postgres() {
    let database = || -> Result<(String, Box<dyn Any>), String> {
        let database = TestDatabase::postgres();
        Ok((database.url().to_owned(), Box::new(database)))
    };
    assert_proved(&stories::run_on_databases(&API, &[book()], false, &database).unwrap()[0]);
}
