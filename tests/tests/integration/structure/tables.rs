//! Tables in documents that are generated from the code.
//!
//! After a change of the code, `PERMANENCE_WRITE_PAGES=1 cargo test -p permanence-tests tables` writes them again.

use std::fmt::Debug;

use permanence_api::auth::{Reach, Right, Role, reach};
use permanence_api::problem::ProblemCode;
use permanence_core::life_cycle::{
    BookingState, DecisionState, ExceptionReportState, LifeCycle, MinutesState, PaperState,
    TaskState,
};

use super::root;

/// Checks the part of a document between `<!-- generated: {name} -->` and `<!-- end -->`, or writes it.
#[track_caller]
pub(super) fn assert_generated(document: &str, name: &str, table: &str) {
    let path = root().join(document);
    let text = std::fs::read_to_string(&path).expect("the document is there");
    let begin = format!("<!-- generated: {name} -->\n");
    let (before, rest) = text.split_once(&begin).expect("the document has the mark");
    let (current, after) = rest.split_once("<!-- end -->").expect("the part has an end");
    if std::env::var_os("PERMANENCE_WRITE_PAGES").is_some() {
        let whole = format!("{before}{begin}{table}<!-- end -->{after}");
        std::fs::write(&path, whole).expect("the document can be written");
        return;
    }
    assert_eq!(
        current, table,
        "{document}: set PERMANENCE_WRITE_PAGES=1, run this test, and commit the document"
    );
}

fn codes(rights: &[Right]) -> String {
    rights.iter().map(|right| format!("`{}`", right.as_str())).collect::<Vec<_>>().join(", ")
}

#[test]
fn the_documented_problem_codes_are_those_of_the_code() {
    let rows = ProblemCode::ALL
        .iter()
        .map(|code| format!("| {} | `{}` | {} |\n", code.status(), code.as_str(), code.about()));
    let table =
        format!("| Status | `code` | Cause |\n| --- | --- | --- |\n{}", rows.collect::<String>());
    assert_generated("docs/api.md", "problem codes", &table);
}

#[test]
fn the_documented_roles_are_those_of_the_code() {
    let scopes = [
        (Reach::COUNCIL, "all"),
        (Reach::TEAMS, "own and teams'"),
        (Reach::OWN, "own"),
        (Reach::SITTINGS, "own sittings'"),
    ];
    let mut table = "| Role | Cases in scope | Permissions |\n| --- | --- | --- |\n".to_owned();
    for role in Role::ALL {
        for (scope, name) in &scopes {
            // The matrix has the widest reach of a chair, which the server limits to their own sittings.
            let of = |right: Right| match reach(*role, right) {
                widest if *role == Role::PanelChair && !widest.is_none() => Reach::SITTINGS,
                other => other,
            };
            let held = |right: &&Right| **right != Right::PolicyRead && of(**right) == *scope;
            let rights: Vec<Right> = Right::ALL.iter().filter(held).copied().collect();
            if !rights.is_empty() {
                table += &format!("| `{}` | {name} | {} |\n", role.as_str(), codes(&rights));
            }
        }
    }
    assert_generated("docs/permissions.md", "roles", &table);
}

#[test]
fn the_documented_permissions_are_those_of_the_code() {
    let rows =
        Right::ALL.iter().map(|right| format!("| `{}` | {} |\n", right.as_str(), right.about()));
    let table = format!(
        "| Permission | Allows the caller to |\n| --- | --- |\n{}",
        rows.collect::<String>()
    );
    assert_generated("docs/permissions.md", "permissions", &table);
}

/// A table, because the manual at `/docs/` draws no diagrams.
fn life_cycle<S: LifeCycle<Move: Debug> + Debug>() -> String {
    let rows = S::TABLE.iter().map(|(change, from, to)| {
        let from: Vec<String> = from.iter().map(|it| format!("`{it:?}`")).collect();
        format!("| `{change:?}` | {} | `{to:?}` |\n", from.join(", "))
    });
    format!(
        "A new record is `{:?}`.\n\n| Change | From | To |\n| --- | --- | --- |\n{}",
        S::FIRST,
        rows.collect::<String>()
    )
}

#[test]
fn the_documented_life_cycles_are_those_of_the_code() {
    for (name, table) in [
        ("booking", life_cycle::<BookingState>()),
        ("paper", life_cycle::<PaperState>()),
        ("decision", life_cycle::<DecisionState>()),
        ("minutes", life_cycle::<MinutesState>()),
        ("follow-up", life_cycle::<TaskState>()),
        ("exception report", life_cycle::<ExceptionReportState>()),
    ] {
        assert_generated("docs/life-cycles.md", name, &table);
    }
}
