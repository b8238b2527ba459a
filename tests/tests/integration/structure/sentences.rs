//! The screens show the server's refusals and warnings as they are, so these have no code and no name of a field.

use std::sync::LazyLock;

use regex::Regex;

use super::{Source, sources};
use crate::support::plain_words::code_in;

/// The subjects whose operations the screens' forms call.
const OF_FORMS: [&str; 4] = ["cases", "panel", "drift", "case-file"];

/// The files whose refusals are about a query, or about an operation or a value that no form has.
const FOR_PROGRAMS: [&str; 7] = [
    "api/cases/src/care_history/remarks.rs",
    "api/case-file/src/merge/",
    "api/case-file/src/redactions/",
    "api/case-file/src/verification/",
    "api/drift/src/comparisons/",
    "api/drift/src/trackers/routes",
    "api/drift/src/weekly/routes",
];

/// Words of the other sentences that only a program can get.
const NOT_FOR_STAFF: [&str; 7] = [
    "Send either ",
    "Change either ",
    "Send a code of the list ",
    "`sameCarers` needs ",
    "The form must have exactly one part",
    "`listFacts` has the names",
    "Send `Accept: ",
];

static PATTERNS: LazyLock<[Regex; 3]> = LazyLock::new(|| {
    [r#"(?s)"((?:[^"\\]|\\.)*)""#, r"(?s)^[A-Z`{].* .*[.?]$", r"\{[^}]*\}|\\n"]
        .map(|it| Regex::new(it).unwrap())
});

/// The texts in quotes that are whole sentences, without their placeholders.
fn sentences(file: &Source) -> Vec<String> {
    let lines = file.code_lines().map(|(_, line)| line);
    let code: Vec<&str> = lines.filter(|it| !it.trim_start().starts_with("#[")).collect();
    let code = code.join("\n").replace("'\"'", "");
    let [quoted, sentence, filled] = &*PATTERNS;
    let texts = quoted.captures_iter(&code).map(|it| it[1].to_owned());
    texts.filter(|it| sentence.is_match(it)).map(|it| filled.replace_all(&it, " ").into()).collect()
}

fn faults(files: &[Source]) -> Vec<String> {
    let mut faults = Vec::new();
    for file in files.iter().filter(|it| !FOR_PROGRAMS.iter().any(|own| it.path.starts_with(own))) {
        for text in sentences(file) {
            let code = code_in(&text).filter(|_| !NOT_FOR_STAFF.iter().any(|it| text.contains(it)));
            faults.extend(code.map(|code| format!("{} has {code}: {text}", file.path)));
        }
    }
    faults
}

#[test]
fn no_sentence_that_a_form_can_get_has_a_code() {
    let files: Vec<Source> =
        OF_FORMS.iter().flat_map(|it| sources(&format!("api/{it}/src"), "rs")).collect();
    assert!(files.iter().flat_map(sentences).count() > 500);
    let found = faults(&files);
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_field_in_a_refusal_is_found() {
    let code = r#"let all = ["Give the {held_on} day.", "Give a startTime, too.", "/startTime"];"#;
    let found = faults(&[Source::planted("api/panel/src/a.rs", code)]);
    assert_eq!(found, ["api/panel/src/a.rs has startTime: Give a startTime, too."]);
}
