//! Derived facts and repeating deadlines on stored records.

use std::any::Any;
use std::path::Path;
use std::sync::Arc;

use permanence_api::plugins::from_document;
use permanence_api::routes::API;
use permanence_api::stories::{self, Book, Report};

use crate::databases::TestDatabase;

fn book() -> Book {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("data/derived");
    let document = permanence_plugin::build::compile(&folder.join("rulebook")).unwrap();
    Book::at(&Arc::new(from_document(&document).unwrap()), &folder.join("stories")).unwrap()
}

#[track_caller]
fn assert_passes(reports: &[Report]) {
    let failures: Vec<_> = reports[0].outcomes.iter().map(|it| it.failure.as_deref()).collect();
    assert_eq!(failures, [None]);
}

#[test]
fn the_story_passes_on_sqlite() {
    assert_passes(&stories::run(&API, &[book()], false).unwrap());
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn the_story_passes_on_postgres() {
    let database = || -> Result<(String, Box<dyn Any>), String> {
        let database = TestDatabase::postgres();
        Ok((database.url().to_owned(), Box::new(database)))
    };
    assert_passes(&stories::run_on_databases(&API, &[book()], false, &database).unwrap());
}
