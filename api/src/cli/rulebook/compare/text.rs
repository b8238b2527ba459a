//! The comparison with a draft as a short report for an officer.

use std::fmt;
use std::io::{Result, Write};

use chrono::NaiveDate;
use permanence_core::Finding;
use permanence_core::code::snake;
use permanence_core::weekly::long_date;
use permanence_imports::summary::counted;
use serde::Deserialize;

/// Maximum number of children printed for the whole list, and for one change under a clause.
const MAX_OF_LIST: usize = 50;
const MAX_OF_CLAUSE: usize = 5;

const NOT_COMPARED: [(&str, &str); 3] = [
    ("changed_code", "new or changed rules in code, whose effect is not known"),
    ("coded", "rules in code, which give their active answers on both sides"),
    ("other_subject", "changes that are not about a child's time limits"),
];

const REACHES_BACK: &str = "These changes have no first day, so they also apply to past sittings and decisions. \
    To avoid that, date the value, such as { initially: 3, 2026-03-10: 4 }.";

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
pub(super) struct Comparison {
    as_of: NaiveDate,
    own: Side,
    other: Side,
    draft: Draft,
}

#[derive(Deserialize)]
struct Side {
    edition: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Draft {
    cases: usize,
    overdue: Count,
    due_soon: Count,
    missing_data: Count,
    joining: Vec<ListedChild>,
    leaving: Vec<ListedChild>,
    clauses: Vec<Clause>,
    silent: Vec<SilentClause>,
    not_compared: Vec<NotCompared>,
    later_editions: Vec<String>,
}

#[derive(Deserialize)]
struct Count {
    active: usize,
    draft: usize,
}

#[derive(Deserialize)]
struct ListedChild {
    reference: String,
    clauses: Vec<String>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Clause {
    clause: String,
    missing_facts: Vec<MissingFact>,
    becomes_overdue: usize,
    no_longer_overdue: usize,
    moved: usize,
    children: Vec<ChangedChild>,
}

#[derive(Deserialize)]
struct MissingFact {
    fact: String,
    children: Count,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct ChangedChild {
    reference: String,
    change: String,
    active_due_on: Option<NaiveDate>,
    draft_due_on: Option<NaiveDate>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct SilentClause {
    clause: String,
    is_new: bool,
    facts_of_no_child: Vec<String>,
}

#[derive(Deserialize)]
struct NotCompared {
    clause: String,
    reason: String,
}

impl fmt::Display for Count {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.active == self.draft {
            true => write!(f, "{}, unchanged", self.active),
            false => write!(f, "{} instead of {}", self.draft, self.active),
        }
    }
}

pub(super) fn write(
    comparison: &Comparison,
    first_edition: Option<&str>,
    out: &mut impl Write,
) -> Result<()> {
    let Comparison { as_of, own, other, draft } = comparison;
    writeln!(
        out,
        "Draft edition {} against active edition {}, as of {}, for {}.",
        other.edition,
        own.edition,
        long_date(*as_of),
        counted(draft.cases, "open case", "open cases")
    )?;
    for id in &draft.later_editions {
        writeln!(out, "The draft has a later edition; compare it with --edition {id}.")?;
    }
    writeln!(out, "\nWith the draft")?;
    writeln!(out, "  overdue: {}", draft.overdue)?;
    writeln!(out, "  due soon: {}", draft.due_soon)?;
    writeln!(out, "  with missing data: {}", draft.missing_data)?;
    for (title, children) in [("Join", &draft.joining), ("Leave", &draft.leaving)] {
        let lines =
            children.iter().map(|it| format!("{}: {}", it.reference, it.clauses.join(", ")));
        let lines = first(lines, children.len(), MAX_OF_LIST);
        section(out, &format!("{title} the list of overdue children"), &lines)?;
    }
    let changes: Vec<_> = draft.clauses.iter().map(|it| (&it.clause, it.lines(*as_of))).collect();
    if changes.iter().all(|(_, lines)| lines.is_empty()) {
        writeln!(out, "\nNo compared clause changes anything for these children.")?;
    }
    for (clause, lines) in changes {
        section(out, clause, &lines)?;
    }
    let (new, old): (Vec<&SilentClause>, Vec<&SilentClause>) =
        draft.silent.iter().partition(|it| it.is_new);
    let old: Vec<&str> = old.iter().map(|it| it.clause.as_str()).collect();
    let old = (!old.is_empty()).then(|| format!("as with the active rules: {}", old.join(", ")));
    let silent = new.iter().map(|it| {
        let facts: Vec<String> = it.facts_of_no_child.iter().map(|fact| snake(fact)).collect();
        match facts.is_empty() {
            true => it.clause.clone(),
            false => format!("{}: no child has {}", it.clause, facts.join(", ")),
        }
    });
    section(out, "Clauses that apply to no child", &silent.chain(old).collect::<Vec<_>>())?;
    let not_compared = NOT_COMPARED.iter().filter_map(|(reason, words)| {
        let clauses = draft.not_compared.iter().filter(|it| it.reason == *reason);
        let clauses: Vec<&str> = clauses.map(|it| it.clause.as_str()).collect();
        (!clauses.is_empty()).then(|| format!("{words}: {}", clauses.join(", ")))
    });
    let reaches_back = first_edition == Some(other.edition.as_str())
        && draft.not_compared.iter().any(|it| it.reason != "coded");
    let note = reaches_back.then(|| REACHES_BACK.to_owned());
    section(out, "Not compared", &not_compared.chain(note).collect::<Vec<_>>())
}

impl Clause {
    /// What changes; nothing if it is the same for all children.
    fn lines(&self, as_of: NaiveDate) -> Vec<String> {
        let mut lines = Vec::new();
        let with = |change: &str| -> Vec<&ChangedChild> {
            self.children.iter().filter(|it| it.change == change).collect()
        };
        let has_passed = |it: &&ChangedChild| it.draft_due_on.is_some_and(|day| day < as_of);
        let (passed, in_time): (Vec<&ChangedChild>, Vec<&ChangedChild>) =
            with("no_longer_overdue").into_iter().partition(has_passed);
        let lacks_more = |it: &MissingFact| {
            it.fact != Finding::NEWER_DATA && it.children.draft > it.children.active
        };
        let cleared = match self.missing_facts.iter().any(lacks_more) {
            true => "no longer known to be overdue",
            false => "no longer overdue",
        };
        for (words, count, children) in [
            ("newly overdue", self.becomes_overdue, with("becomes_overdue")),
            (cleared, self.no_longer_overdue.saturating_sub(passed.len()), in_time),
            ("past the new date, but not known to be overdue", passed.len(), passed),
            ("with another date", self.moved, with("date_moves")),
        ] {
            if count > 0 {
                lines.push(format!("{} {words}", counted(count, "child", "children")));
                let shown =
                    first(children.into_iter().map(ChangedChild::line), count, MAX_OF_CLAUSE);
                lines.extend(shown.iter().map(|line| format!("  {line}")));
            }
        }
        let differs = |it: &MissingFact| it.children.active != it.children.draft;
        if !lines.is_empty() || self.missing_facts.iter().any(differs) {
            lines.extend(self.missing_facts.iter().map(|it| {
                let is_old = it.fact == Finding::NEWER_DATA;
                let fact = if is_old { "newer data".to_owned() } else { snake(&it.fact) };
                format!("cannot be known without {fact}: {}", it.children)
            }));
        }
        lines
    }
}

impl ChangedChild {
    fn line(&self) -> String {
        let reference = &self.reference;
        match (self.draft_due_on.map(long_date), self.active_due_on.map(long_date)) {
            (Some(draft), Some(now)) if draft != now => {
                format!("{reference}: due {draft} instead of {now}")
            }
            (Some(draft), _) => format!("{reference}: due {draft}"),
            (None, Some(now)) => format!("{reference}: no date instead of {now}"),
            (None, None) => reference.clone(),
        }
    }
}

/// The first lines of `count`, and the number of the others.
fn first(lines: impl Iterator<Item = String>, count: usize, most: usize) -> Vec<String> {
    let mut lines: Vec<String> = lines.take(most).collect();
    if count > lines.len() {
        lines.push(format!("and {} more; see --json", count - lines.len()));
    }
    lines
}

fn section(out: &mut impl Write, title: &str, lines: &[String]) -> Result<()> {
    if !lines.is_empty() {
        writeln!(out, "\n{title}")?;
    }
    lines.iter().try_for_each(|line| writeln!(out, "  {line}"))
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use serde_json::json;

    use super::*;

    fn report(first_edition: &str) -> String {
        let count = json!({ "active": 2, "draft": 0 });
        let child = |reference: &str, due: &str| json!({ "reference": reference, "change": "no_longer_overdue", "activeDueOn": "2025-09-30", "draftDueOn": due });
        let clause = json!({ "clause": "ANY-PLAN-01", "missingFacts": [], "becomesOverdue": 0, "noLongerOverdue": 2,
            "moved": 0, "children": [child("CH-1", "2026-03-03"), child("CH-2", "2026-03-02")] });
        let draft = json!({ "cases": 2, "overdue": count, "dueSoon": count, "missingData": count, "joining": [],
            "leaving": [], "clauses": [clause], "silent": [], "laterEditions": [],
            "notCompared": [{ "clause": "ANY-QUORUM-01", "reason": "other_subject" }] });
        let answer = json!({ "asOf": "2026-03-03", "own": { "edition": "1" }, "other": { "edition": "2" }, "draft": draft });
        let mut out = Vec::new();
        write(&serde_json::from_value(answer).unwrap(), Some(first_edition), &mut out).unwrap();
        String::from_utf8(out).unwrap()
    }

    #[test]
    fn a_child_whose_new_date_has_passed_is_not_called_in_time() {
        let report = report("1");
        assert!(report.contains("1 child no longer overdue\n    CH-1"), "{report}");
        assert!(
            report.contains("1 child past the new date, but not known to be overdue\n    CH-2")
        );
    }

    #[test]
    fn only_a_change_of_the_first_edition_reaches_back() {
        assert!(report("2").contains(REACHES_BACK) && !report("1").contains(REACHES_BACK));
    }
}
