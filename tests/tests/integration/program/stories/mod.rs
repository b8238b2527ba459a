//! Every council's stories pass on both databases, and prove what its officers' page says.

mod command;
mod plain_words;
mod wrong;

use std::any::Any;
use std::path::PathBuf;

use permanence_api::routes::API;
use permanence_api::stories::{self, Book, Report, Variation};
use permanence_core::story::Standing;

use crate::databases::TestDatabase;
use crate::support::councils;

fn folder(council: &str) -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../plugins").join(council)
}

fn books() -> Vec<Book> {
    councils().iter().map(Book::of).collect()
}

#[track_caller]
fn assert_pass(books: &[Book], reports: &[Report]) {
    let mut failures = Vec::new();
    for (book, report) in books.iter().zip(reports) {
        let failed =
            report.outcomes.iter().filter_map(|it| it.failure.as_ref().or(it.warning.as_ref()));
        failures.extend(failed.map(|failure| format!("{}, {failure}", book.council.code())));
    }
    assert!(failures.is_empty(), "\n{}", failures.join("\n\n"));
    assert!(reports.iter().any(|report| !report.outcomes.is_empty()));
}

#[test]
fn every_story_passes_on_sqlite_and_proves_what_the_officers_page_says() {
    let books = books();
    let reports = stories::run_with_variations(&API, &books, false, &|_, _| false).unwrap();
    assert_pass(&books, &reports);
    let mut untrue = Vec::new();
    for (book, report) in books.iter().zip(&reports) {
        let page = std::fs::read_to_string(folder(book.council.code().as_str()).join("POLICY.md"));
        let page = page.unwrap();
        for (clause, standing) in &report.standings {
            let heading = format!("{clause}\n");
            let section = page.split("\n### ").find(|section| section.starts_with(&heading));
            let says = match standing {
                Standing::Enforced { story } => format!("shows (`stories/{story}.yaml`)"),
                Standing::OnlyAnswers { .. } => "**Only answers a question.**".to_owned(),
                Standing::NotProved { .. } => "**Not proved**".to_owned(),
            };
            if !section.is_some_and(|section| section.contains(&says)) {
                untrue.push(format!("the page differs on {clause}: {standing:?}"));
            }
        }
    }
    assert!(untrue.is_empty(), "\n{}", untrue.join("\n"));
}

/// `coverage --variations` runs every variation of every story.
#[test]
#[ignore = "takes long: run ./test --release"]
fn every_story_passes_in_the_usual_variation_and_one_other() {
    let (books, all) = (books(), Variation::all());
    let share = |story: &str, it: Variation| {
        it == Variation::Moved
            || it == all[1 + story.bytes().map(usize::from).sum::<usize>() % (all.len() - 1)]
    };
    assert_pass(&books, &stories::run_with_variations(&API, &books, false, &share).unwrap());
}

#[test]
#[ignore = "needs PostgreSQL: run ./test --all"]
fn every_story_passes_on_postgres() {
    let database = || -> Result<(String, Box<dyn Any>), String> {
        let database = TestDatabase::postgres();
        let url = database.url().to_owned();
        let keeper: Box<dyn Any> = Box::new(database);
        Ok((url, keeper))
    };
    let books = books();
    assert_pass(&books, &stories::run_on_databases(&API, &books, false, &database).unwrap());
}

#[test]
fn each_plugin_contains_the_stories_of_its_folder() {
    for book in books() {
        let stories = folder(book.council.code().as_str()).join("stories");
        let files = Book::at(&book.council, &stories).map(|it| it.files).unwrap_or_default();
        assert!(files == book.files, "{} differs from the built plugin", stories.display());
    }
}
