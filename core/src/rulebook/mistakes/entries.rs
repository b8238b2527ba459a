//! Finds mistakes in a rulebook's definitions of codes and facts, and in its letters, trackers, reports and duties.

use std::collections::BTreeSet;

use super::Checker;
use super::types::parts;
use super::words::is_slip;
use crate::code::{Code, FactName};
use crate::facts::FactType;
use crate::scope::Scoped;
use crate::vocabulary::{CodeList, Vocabulary};

pub(super) fn check(found: &mut Checker<'_>) {
    let rulebook = found.rulebook;
    code_lists(found);
    for (name, fact) in &rulebook.facts {
        found.at(format!("fact {name}"));
        kind(&fact.kind, found);
    }
    for (name, derived) in &rulebook.derived {
        found.at(format!("derived {name}"));
        if !found.has_mistake(&found.place) {
            found.conditions_on(derived.lists(), derived.conditions());
        }
    }
    for letter in &rulebook.letters {
        found.at(format!("letter {}", letter.code));
        found.listed("roles", letter.names.keys());
    }
    for tracker in &rulebook.trackers {
        found.at(format!("tracker {}", tracker.code));
        let mut seen = BTreeSet::new();
        for section in &tracker.sections {
            once(&section.code, "sections", &mut seen, found);
            found.listed("roles", &section.lead);
        }
        found.conditions(tracker.conditions().map(|(_, when)| when));
    }
    let mut seen = BTreeSet::new();
    for report in &rulebook.reports {
        found.at(format!("report {}", report.code));
        once(&report.code, "reports", &mut seen, found);
        found.parties(report.written_by.iter().chain(&report.recipients));
    }
    for duty in &rulebook.duties {
        found.at(format!("duty {}", duty.code));
        found.parties([&duty.responsible]);
    }
    for (index, filing) in rulebook.filing.iter().enumerate() {
        found.at(format!("filing {}", index + 1));
        found.parties(&filing.responsible);
    }
}

/// No two entries may have the same code.
pub(super) fn once<'a>(
    code: &'a Code,
    entries: &str,
    seen: &mut BTreeSet<&'a Code>,
    found: &mut Checker<'_>,
) {
    if !seen.insert(code) {
        found.about(code, format!("{code} is the code of two {entries}. Give each its own."));
    }
}

/// Checks that each name with a scope exists. A misspelt name would silently leave the right one with the default scope.
fn scopes(what: Scoped, list: &CodeList, found: &mut Checker<'_>) {
    let (names, rulebook) = (list.codes.keys(), found.rulebook);
    match what {
        Scoped::Facts => FactName::all(names.map(Code::as_str)).for_each(|name| found.fact(&name)),
        Scoped::Forms => found.all_among(names, "a form", rulebook.forms.iter().map(|it| &it.code)),
        Scoped::Requests => found.listed("request_types", names),
        Scoped::Tasks => names.for_each(|code| found.task_code(code)),
    }
}

fn code_lists(found: &mut Checker<'_>) {
    let shared = Vocabulary::shared();
    for (name, list) in &found.rulebook.codes {
        found.at(format!("codes {name}"));
        if let Some(what) = Scoped::ALL.into_iter().find(|what| *name == what.list()) {
            scopes(what, list, found);
        }
        let Some(known) = shared.list(name) else {
            let names = shared.lists().keys();
            if let Some(meant) = names.clone().find(|it| is_slip(name.as_str(), it.as_str())) {
                found.unknown(name, "a shared code list", &[meant], "");
            }
            continue;
        };
        let groups = known.codes.values().flat_map(|entry| &entry.group);
        for group in list.codes.values().flat_map(|entry| &entry.group) {
            if groups.clone().all(|it| it != group)
                && let Some(meant) = groups.clone().find(|it| is_slip(group.as_str(), it.as_str()))
            {
                found.unknown(group, &format!("a group of {name}"), &[meant], "");
            }
        }
    }
}

/// The code lists and facts that a type names must exist.
fn kind(of: &FactType, found: &mut Checker<'_>) {
    match of {
        FactType::Code(Some(list)) | FactType::Entries { list: Some(list), .. } => {
            found.list(list);
        }
        FactType::Tells(members) => members.values().for_each(|fact| found.fact(fact)),
        _ => {}
    }
    parts(of).into_iter().for_each(|(_, part)| kind(part, found));
}
