//! Reads which clauses a plugin's stories claim to prove, for the officers' page. `permanence coverage` runs the stories, and
//! fails if a claim does not hold.

use std::collections::{BTreeMap, BTreeSet};

use permanence_core::ClauseId;
use permanence_core::story::{Claims, Stories};
use serde::Deserialize;
use serde_json::{Map, Value};

#[derive(Deserialize)]
struct File {
    title: Option<String>,
    steps: Vec<Map<String, Value>>,
}

/// The titles and the claims of the stories, by their names.
#[derive(Default)]
pub(crate) struct Claimed {
    pub titles: BTreeMap<String, String>,
    pub claims: BTreeMap<String, Claims>,
}

pub(crate) fn read(stories: &Stories) -> Result<Claimed, String> {
    let mut files: BTreeMap<&str, File> = BTreeMap::new();
    for (name, text) in &stories.files {
        let file = serde_saphyr::from_str(text).map_err(|error| format!("{name}.yaml: {error}"))?;
        files.insert(name, file);
    }
    let mut claimed = Claimed::default();
    for (name, file) in &files {
        if let Some(title) = &file.title {
            claimed.titles.insert((*name).to_owned(), title.clone());
            claimed.claims.insert((*name).to_owned(), claims(name, &files));
        }
    }
    Ok(claimed)
}

/// The claims of a story and of the files that it includes.
fn claims(story: &str, files: &BTreeMap<&str, File>) -> Claims {
    let mut claims = Claims::default();
    let mut read: BTreeSet<String> = BTreeSet::new();
    let mut open: Vec<String> = vec![story.to_owned()];
    while let Some(name) = open.pop() {
        let Some(file) = files.get(name.as_str()) else { continue };
        if !read.insert(name) {
            continue;
        }
        for step in &file.steps {
            open.extend(step.get("include").and_then(Value::as_str).map(str::to_owned));
            claims.gives.extend(clauses(step.get("gives")));
            claims.finds.extend(clauses(step.get("finds")));
            claims.finds.extend(clauses(step.get("refused")));
            claims.clears.extend(clauses(step.get("clears")));
        }
    }
    claims
}

fn clauses(claim: Option<&Value>) -> Vec<ClauseId> {
    let ids: Vec<&str> = match claim {
        Some(Value::Object(by_clause)) => by_clause.keys().map(String::as_str).collect(),
        Some(Value::Array(ids)) => ids.iter().filter_map(Value::as_str).collect(),
        Some(Value::String(id)) => vec![id.as_str()],
        _ => Vec::new(),
    };
    ids.into_iter().filter_map(|id| ClauseId::new(id).ok()).collect()
}
