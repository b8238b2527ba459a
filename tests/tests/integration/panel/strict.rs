//! What strict mode refuses beyond the councils' own stories, and what the same requests do without it.

use std::path::Path;

use permanence_api::stories::{self, Book};

use crate::support::councils;

#[test]
fn only_strict_mode_refuses_a_post_that_is_not_held_and_an_outcome_that_is_not_offered() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("data/strict");
    let mut books = Vec::new();
    for code in ["bradford", "dudley"] {
        let council = councils().get(code).unwrap().clone();
        let mut book = Book::at(&council, &folder.join(format!("{code}.yaml"))).unwrap();
        book.files.extend(Book::of(&council).files);
        books.extend([Book { strict: true, ..book.clone() }, book]);
    }
    let reports = stories::run(&books, false).unwrap();
    let failures: Vec<_> =
        reports.iter().flat_map(|it| &it.outcomes).map(|it| it.failure.as_deref()).collect();
    assert_eq!(failures, [None; 4]);
}
