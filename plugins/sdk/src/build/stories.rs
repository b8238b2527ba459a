//! Reads the stories of a rulebook (scripted API requests that prove its clauses) into the built document, so that
//! `permanence coverage` can run them anywhere.

use std::collections::BTreeSet;
use std::path::{Path, PathBuf};

use permanence_core::ClauseId;
use permanence_core::rulebook::CouncilPolicy;
use permanence_core::story::{Stories, needs_clearing};

use super::examples::{Example, answer};
use super::files;
use super::problem::RulebookProblem;
use super::report::Report;
use super::yaml::Node;
use crate::cases::Case;

/// The folder of the stories, next to the rulebook folder.
pub(super) fn folder(rulebook: &Path) -> PathBuf {
    rulebook.with_file_name("stories")
}

/// The folder that the entry `stories` names, or else the one next to a rulebook folder.
pub(super) fn named(files: &[Node], rulebook: &Path, report: &mut Report) -> Option<PathBuf> {
    let Some(entry) = super::only(files, "stories", report) else {
        return Some(folder(rulebook)).filter(|folder| rulebook.is_dir() && folder.is_dir());
    };
    let folder = entry.at.file.with_file_name(report.read::<String>(entry)?);
    if !folder.is_dir() {
        report.error(&entry.at, format!("stories: {} is not a folder.", folder.display()));
    }
    Some(folder)
}

/// Reads the files as text. Their content is checked when they are run, because that needs the description of the API.
pub(super) fn read(
    policy: &CouncilPolicy,
    folder: &Path,
    examples: &[Example],
) -> Result<Stories, RulebookProblem> {
    let mut paths = files::yaml_files(folder).map_err(|error| files::unreadable(folder, &error))?;
    paths.retain(|path| path.parent() == Some(folder));
    let names = paths.iter().map(|path| path.file_stem().unwrap_or_default().to_string_lossy());
    let files = names.map(String::from).zip(files::texts(&paths)?).collect();
    let mut findings: BTreeSet<ClauseId> = BTreeSet::new();
    for Example { case, .. } in examples {
        if !findings.contains(&case.clause) && raises(policy, case) {
            findings.insert(case.clause.clone());
        }
    }
    Ok(Stories { files, findings })
}

/// Whether a worked case has a flag or a block. A build cannot run coded rules, so for those every finding counts that is not an
/// action.
fn raises(policy: &CouncilPolicy, case: &Case) -> bool {
    let Some(edition) = policy.on(case.as_of).filter(|_| case.has_finding()) else { return false };
    match answer(edition, case) {
        Ok(answer) => answer.findings.iter().any(|finding| needs_clearing(finding.effect)),
        Err(_) => {
            let actions = edition.dictionary().vocabulary().lists().get("actions");
            let codes = actions.iter().flat_map(|list| list.codes.keys());
            let is_action = |code: &String| codes.clone().any(|it| it.as_str() == code);
            !case.findings.iter().flatten().all(is_action)
        }
    }
}
