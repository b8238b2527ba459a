//! The order of the issues in an import's report.

use std::collections::HashMap;

use permanence_imports::report::{IssuePositions, Line};

fn at(file: &str, row: Option<i64>) -> Line {
    let mut line = Line::of_case("7", "141", "error", "row_not_used", "No date.");
    line.text.file = (!file.is_empty()).then(|| file.to_owned());
    line.text.line = row;
    line
}

#[test]
fn issues_are_sorted_by_file_and_row_regardless_of_write_order() {
    let mut places = IssuePositions::of(["b.csv", "a.csv"].into_iter());
    let lines = [
        at("", None),
        at("a.csv", Some(2)),
        at("b.csv", Some(1_000_000)),
        at("b.csv", Some(9)),
        at("b.csv", None),
        at("b.csv", Some(9)),
    ];
    let mut placed: Vec<(i64, usize)> = lines
        .into_iter()
        .enumerate()
        .map(|(at, line)| (places.put(line, i64::try_from(at).unwrap(), &HashMap::new()).seq, at))
        .collect();
    placed.sort_unstable();
    let order: Vec<usize> = placed.iter().map(|(_, at)| *at).collect();
    assert_eq!(order, [4, 3, 5, 2, 1, 0]);
    assert!(placed.iter().all(|(seq, _)| *seq >= 0));
}
