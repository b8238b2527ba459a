//! `docs/codes.md` lists the codes of field errors, imports and syncs.
//!
//! Most are strings beside their message, so they are read from the source. `PERMANENCE_WRITE_PAGES=1` adds a row for a new
//! one; write its meaning on the page.

use std::collections::BTreeSet;

use permanence_returns::report::Rule;
use regex::Regex;

use super::tables::assert_generated;
use super::{Source, assert_none, root, server_sources, sources};

const PAGE: &str = "docs/codes.md";

/// Files whose codes and sentences are not errors of the API.
const OTHER_FILES: [&str; 7] = [
    "api/src/",
    "api/play/",
    "api/store/",
    "api/host/src/batch/",
    "/export/glossary.rs",
    "metrics.rs",
    "/bookings/warnings.rs",
];

/// Names of fields and actions that stand before a message, as a code does.
const NOT_CODES: [&str; 10] = [
    "cases",
    "child_not_used",
    "columns",
    "description",
    "file",
    "id",
    "reference",
    "restricted",
    "sheet",
    "status",
];

/// The files that write the report of an import or a sync.
fn reports_issues(file: &Source) -> bool {
    let Some(path) = file.path.strip_prefix("api/imports/src/") else {
        return file.path == "api/cases/src/care_history/remarks.rs";
    };
    ["report.rs", "sync/", "tables/", "work/"].iter().any(|start| path.starts_with(start))
        && !["sync/routes.rs", "tables/check.rs", "tables/mapping.rs"].contains(&path)
}

fn codes_in(files: &[Source]) -> BTreeSet<String> {
    let literal = r#""([a-z][a-z0-9_]+)""#;
    let (code, argument) =
        (format!("(?:{literal}|([A-Z][A-Z_]+))"), r"(?:[^,();]|\([^()]*\))*,\s*");
    let second =
        "Fault::new|FieldError::body|Line::of_case|invalid|conflict_at|bad_query|fault|refuse|warn";
    let places = [
        format!(r"(?:refusal|warning|conflict|saying| refuse)\(\s*{literal}[,)]"),
        format!(r"(?:{second})\({argument}{code}\s*[,)]"),
        format!(r"FieldError::at\({argument}{argument}{code},"),
        format!(r#"{literal},\s*&?(?:(?:format!\(\s*)?"[A-Z`][^"]*\."|message)"#),
    ];
    let places = places.map(|pattern| Regex::new(&pattern).expect("a pattern"));
    let mut found = BTreeSet::new();
    for file in files {
        let constant = |name: &str| {
            let start = format!("const {name}: &str = \"");
            let value =
                std::iter::once(file).chain(files).find_map(|it| it.text.split_once(&start));
            value?.1.split('"').next()
        };
        let text: String = file.code_lines().map(|(_, line)| line).collect();
        for place in places.iter().flat_map(|pattern| pattern.captures_iter(&text)) {
            let code = place.get(1).map(|it| it.as_str()).or_else(|| constant(&place[2]));
            found.extend(code.filter(|code| !NOT_CODES.contains(code)).map(str::to_owned));
        }
    }
    found
}

/// Checks or writes a table of codes, with the meanings that the page has.
fn assert_listed(name: &str, codes: &BTreeSet<String>) {
    let page = std::fs::read_to_string(root().join(PAGE)).expect("the page");
    let (_, part) = page.split_once(&format!("generated: {name}")).expect("the mark");
    let (mut table, mut unexplained) =
        ("| Code | Meaning |\n| --- | --- |\n".to_owned(), Vec::new());
    for code in codes {
        let start = format!("| `{code}` | ");
        let mut rows = part.lines().take_while(|line| *line != "<!-- end -->");
        let meaning = rows.find_map(|row| row.strip_prefix(&start)).unwrap_or("|");
        if meaning == "|" {
            unexplained.push(format!("{PAGE}: write the meaning of `{code}`"));
        }
        table += &format!("{start}{meaning}\n");
    }
    assert_generated(PAGE, name, &table);
    assert_none(&unexplained);
}

#[test]
fn every_code_of_a_field_error_an_import_or_a_sync_is_listed() {
    let rows = Rule::ALL.iter().map(|rule| {
        format!("| `{}` | {} | {} |\n", rule.id(), rule.severity().as_str(), rule.text())
    });
    let table =
        format!("| Code | Severity | Meaning |\n| --- | --- | --- |\n{}", rows.collect::<String>());
    assert_generated(PAGE, "rules of imports", &table);

    let refuses =
        |file: &Source| ["Rejection", "FactError"].iter().any(|it| file.text.contains(it));
    let files =
        server_sources().into_iter().chain(sources("core/src", "rs").into_iter().filter(refuses));
    let files = files.filter(|file| !OTHER_FILES.iter().any(|part| file.path.contains(part)));
    let (of_imports, others): (Vec<_>, Vec<_>) = files.partition(reports_issues);
    let mut issues = codes_in(&of_imports);
    issues.retain(|code| Rule::ALL.iter().all(|rule| rule.id() != code));
    assert_listed("other issues", &issues);
    assert_listed("field errors", &codes_in(&others));
}

#[test]
fn a_code_is_found_in_each_place() {
    let text = r#"const FULL: &str = "full";
        ServiceError::invalid(format!("/{}", name), FULL, why);
        FieldError::at(Place::Query, "/limit", "large", why);
        SyncIssue::refusal("twice", member, why);
        let (code, why) = ("early", "It is too early.");"#;
    let found = codes_in(&[Source::planted("api/cases/src/x.rs", text)]);
    assert_eq!(Vec::from_iter(found), ["early", "full", "large", "twice"]);
}
