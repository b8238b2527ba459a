//! `listCodes` has a label for every code: those of the recorded responses, of the description, and of the source.

use std::collections::BTreeSet;

use permanence_api::auth::Role;
use regex::Regex;
use serde_json::Value;

use crate::databases::TestDatabase;
use crate::support::{Callers as _, Day, Spec, councils, text};

/// Fields with a word that a user or a council chose, and parts that repeat a request or describe one.
const NOT_CODES: &str = "actor askedBy assigneeRef by cancelledBy completedBy content council councils createdBy decidedBy draftedBy
    grantedBy id ids person personRef placedBy recordedBy reference releasedBy requestedBy schema socialWorker subject
    submittedBy system team user withdrawnBy";

pub(super) const RECORDED: &str = include_str!("../../../../../openapi/responses.json");

/// The labelled codes of all included councils; the recorded responses come from several.
async fn labelled() -> BTreeSet<String> {
    let (database, mut all) = (TestDatabase::sqlite(), BTreeSet::new());
    for council in councils().iter() {
        let code = council.code().to_string().leak();
        let day = Day::at(&database, code, "2026-03-02T09:00:00Z").await;
        let lists = day.by(Role::SocialWorker).all("/codes?limit=7").await;
        let names: Vec<String> = lists.iter().map(|it| text(&it["name"])).collect();
        let place = |name: &str| names.iter().position(|it| it == name).expect("a list");
        assert!(place("units") < place("import_issues") && place("stages") == names.len() - 1);
        let codes = lists[place("ssda903_legal_status")]["codes"].as_array().expect("codes");
        assert!(
            codes.iter().any(|it| it["code"] == "L3" && it["label"] == "Child assessment order")
        );
        let codes = lists.iter().flat_map(|it| it["codes"].as_array().expect("codes"));
        let decision = codes.clone().find(|it| it["code"] == "placed_for_adoption");
        assert_eq!(decision.expect("a kind of event")["label"], "Decision to place for adoption");
        all.extend(codes.filter(|it| it["label"] != "").map(|it| text(&it["code"])));
    }
    all
}

/// Collects the texts that look like codes, each with its field.
fn collect(value: &Value, field: &str, found: &mut BTreeSet<(String, String)>) {
    match value {
        _ if NOT_CODES.split_whitespace().any(|it| it == field) => {}
        // The facts that a clause reads are a schema.
        Value::Object(fields) if fields.contains_key("properties") => {}
        Value::Object(fields) => fields.iter().for_each(|(name, it)| collect(it, name, found)),
        Value::Array(all) => all.iter().for_each(|it| collect(it, field, found)),
        Value::String(word) => {
            let is_code = word.chars().all(|it| it.is_ascii_lowercase() || it == '_')
                || word.starts_with("permanence.");
            found.extend((is_code && !word.is_empty()).then(|| (word.clone(), field.to_owned())));
        }
        _ => {}
    }
}

/// The codes that a pattern finds in the files below a path.
fn in_files(path: &str, pattern: &str) -> Vec<(String, String)> {
    let pattern = Regex::new(pattern).expect("a pattern");
    let mut found = Vec::new();
    for file in crate::structure::texts_below(path) {
        found.extend(pattern.captures_iter(&file).map(|it| (it[1].to_owned(), path.to_owned())));
    }
    assert!(!found.is_empty(), "{path}");
    found
}

#[tokio::test]
async fn every_code_has_a_label() {
    let (recorded, mut found): (Value, _) =
        (serde_json::from_str(RECORDED).expect("JSON"), BTreeSet::new());
    for (operation, exchange) in recorded.as_object().expect("exchanges") {
        if !["listCodes", "listCouncils", "getCouncil"].contains(&operation.as_str()) {
            collect(&exchange["response"], operation, &mut found);
        }
    }
    let description = Spec::of_this_build().document().to_string();
    for list in description.split(r#""x-extensible-enum":["#).skip(1) {
        let codes = list.split(']').next().expect("a list").split(',');
        found.extend(
            codes.map(|it| (it.trim_matches('"').to_owned(), "the description".to_owned())),
        );
    }
    found.extend(in_files("docs/codes.md", r"(?m)^\| `(\w+)` \|"));
    found.extend(in_files("core/src/care/state/doubt.rs", r#"=> \(\s*"(\w+)""#));
    found.extend(in_files("core/src/weekly/practice.json", r#""(?:flag|matter)": "(\w+)""#));
    found.extend(in_files("core/src/statute/england.json", r#""matter": "(\w+)""#));
    found.extend(in_files("api", r#"Finding::new\(Code::new\("(\w+)"\)"#));
    let mail = in_files("api/panel/src/mail/text.rs", r#"\("([a-z_]+)", "[A-Z]"#);
    found.extend(mail.into_iter().map(|(code, place)| (format!("permanence.mail.{code}"), place)));
    let labelled = labelled().await;
    found.retain(|(code, _)| !labelled.contains(code));
    assert!(found.is_empty(), "add these to api/policy/src/dictionary/server_codes.rs: {found:?}");
}
