//! Small counts in a report.

use permanence_reports::council::figures::{Figure, Group, shown};

fn group(counts: &[u64]) -> Group {
    let figure = |count: &u64| Figure {
        code: count.to_string(),
        label: String::new(),
        count: *count,
        is_known: true,
        entries: Vec::new(),
        is_list: false,
        children: Some(Vec::new()),
    };
    Group {
        title: String::new(),
        clauses: Vec::new(),
        figures: counts.iter().map(figure).collect(),
    }
}

#[test]
fn small_counts_are_hidden_and_cannot_be_derived() {
    let hidden = |counts: &[u64]| shown(&group(counts), |_| false);
    assert_eq!(hidden(&[0, 5, 12]), [Some(0), Some(5), Some(12)]);
    assert_eq!(hidden(&[3, 0, 7, 12]), [None, Some(0), None, Some(12)]);
    assert_eq!(hidden(&[13, 1, 12]), [None, None, Some(12)], "the total, and not its larger part");
    assert_eq!(hidden(&[3, 1, 7]), [None, None, Some(7)]);
    assert_eq!(hidden(&[4]), [None]);
    assert_eq!(shown(&group(&[3, 1, 7]), |_| true), [Some(3), Some(1), Some(7)]);
}
