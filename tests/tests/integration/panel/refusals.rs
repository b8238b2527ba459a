//! Refusals that the councils' own stories do not show.

use std::path::Path;

use permanence_api::routes::API;
use permanence_api::stories::{self, Book};

use crate::support::councils;

#[test]
fn a_post_that_is_not_held_and_an_outcome_that_is_not_offered_are_refused() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("data/refusals");
    let mut books = Vec::new();
    for code in ["bradford", "dudley"] {
        let council = councils().get(code).unwrap().clone();
        let mut book = Book::at(&council, &folder.join(format!("{code}.yaml"))).unwrap();
        book.files.extend(Book::of(&council).files);
        books.push(book);
    }
    let reports = stories::run(&API, &books, false).unwrap();
    let failures: Vec<_> =
        reports.iter().flat_map(|it| &it.outcomes).map(|it| it.failure.as_deref()).collect();
    assert_eq!(failures, [None; 2]);
}
