//! The stories next to the rulebook, which the plugin contains so that `permanence coverage` can run them anywhere.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};
use std::{fs, io};

use permanence_core::rulebook::CouncilPolicy;
use permanence_core::story::{Stories, needs_clearing};
use permanence_core::{ClauseId, Facts, NoCodedRules, Question};

use super::problem::RulebookProblem;
use crate::cases::Case;

/// The folder of the stories, next to the rulebook folder.
pub(super) fn folder(rulebook: &Path) -> PathBuf {
    rulebook.with_file_name("stories")
}

/// Reads the files as text. Their content is checked when they are run, because that needs the description of the API.
pub(super) fn read(
    policy: &CouncilPolicy,
    rulebook: &Path,
) -> Result<Stories, Vec<RulebookProblem>> {
    let folder = folder(rulebook);
    if !folder.is_dir() {
        return Ok(Stories::default());
    }
    let files = texts(&folder)
        .map_err(|error| vec![RulebookProblem::of(&folder, format!("cannot be read: {error}"))])?;
    let cases = Case::read(&super::examples::folder(rulebook)).unwrap_or_default();
    let mut findings: BTreeSet<ClauseId> = BTreeSet::new();
    for case in cases {
        if !findings.contains(&case.clause) && raises(policy, &case) {
            findings.insert(case.clause);
        }
    }
    Ok(Stories { files, findings })
}

fn texts(folder: &Path) -> io::Result<BTreeMap<String, String>> {
    let mut files = BTreeMap::new();
    for entry in fs::read_dir(folder)? {
        let path = entry?.path();
        let is_yaml = path.extension().is_some_and(|it| it == "yaml" || it == "yml");
        if let Some(name) = path.file_stem().filter(|_| is_yaml) {
            files.insert(name.to_string_lossy().into_owned(), fs::read_to_string(&path)?);
        }
    }
    Ok(files)
}

/// Whether a worked case has a flag or a block. A build cannot run coded rules, so each of their findings counts that
/// is not an action.
fn raises(policy: &CouncilPolicy, case: &Case) -> bool {
    let expects = case.findings.as_ref().is_some_and(|findings| !findings.is_empty());
    let Some(edition) = policy.on(case.as_of).filter(|_| expects) else { return false };
    let Ok(facts) = Facts::read(&case.request().facts, edition.dictionary()) else { return false };
    let question = Question { as_of: case.as_of, facts };
    match permanence_core::evaluate_clause(edition, &case.clause, &question, &NoCodedRules) {
        Ok(answer) => answer.findings.iter().any(|finding| needs_clearing(finding.effect)),
        Err(_) => {
            let actions = edition.dictionary().vocabulary().lists().get("actions");
            let codes = actions.iter().flat_map(|list| list.codes.keys());
            let is_action = |code: &String| codes.clone().any(|it| it.as_str() == code);
            !case.findings.iter().flatten().all(is_action)
        }
    }
}
