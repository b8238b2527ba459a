//! Writes the result of `permanence coverage` as text.

use std::collections::BTreeMap;
use std::io::Write;

use permanence_core::rulebook::ClauseKind;
use permanence_core::story::Standing;

use super::clauses::{CouncilCoverage, figures};
use crate::Failure;

/// Which clauses are listed below the table.
#[derive(Debug, Clone, Copy)]
pub struct Listing {
    /// List every clause with its implementation and its story.
    pub every_clause: bool,
    /// Only one story was run, so list the clauses that it proves, and not all those that it does not.
    pub is_one_story: bool,
}

/// Writes the table, and the failures after it, so that they are the last lines on the screen.
pub(super) fn write(
    covered: &[CouncilCoverage],
    unmet: &BTreeMap<String, String>,
    listing: Listing,
    out: &mut impl Write,
) -> Result<(), Failure> {
    for outcome in covered.iter().flat_map(CouncilCoverage::outcomes) {
        write!(out, "{}", outcome.transcript)?;
    }
    write!(out, "{:<16} {:>9} {:>9} {:>9} {:>9}", "council", "rule", "data", "text", "all")?;
    if covered.iter().any(|it| it.report.is_some()) {
        write!(out, " {:>9} {:>13} {:>11}", "enforced", "only answers", "not proved")?;
    }
    writeln!(out)?;
    for it in covered {
        row(&it.council, &[it], unmet, out)?;
    }
    let all: Vec<&CouncilCoverage> = covered.iter().collect();
    row("all", &all, unmet, out)?;
    if listing.every_clause {
        list_clauses(covered, out)?;
    }
    for (clause, why) in unmet {
        writeln!(out, "not implemented: {clause}: {why}")?;
    }
    for report in covered.iter().filter_map(|it| it.report.as_ref()) {
        for (clause, standing) in &report.standings {
            match standing {
                Standing::Enforced { .. } if listing.is_one_story => {
                    writeln!(out, "enforced: {clause}")?;
                }
                Standing::NotProved { reason } if !listing.is_one_story => {
                    writeln!(out, "not proved: {clause}: {reason}")?;
                }
                _ => {}
            }
        }
    }
    for it in covered {
        for warning in it.outcomes().iter().filter_map(|outcome| outcome.warning.as_ref()) {
            writeln!(out, "\nwarning: {}, {warning}", it.council)?;
        }
        for failure in it.outcomes().iter().filter_map(|outcome| outcome.failure.as_ref()) {
            writeln!(out, "\nfailed: {}, {failure}", it.council)?;
        }
    }
    Ok(())
}

fn row(
    name: &str,
    covered: &[&CouncilCoverage],
    unmet: &BTreeMap<String, String>,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let share = |kind: Option<ClauseKind>| {
        let clauses = || covered.iter().flat_map(|it| &it.clauses);
        let of_kind = || clauses().filter(|met| kind.is_none_or(|kind| met.kind == kind));
        let met = of_kind().filter(|met| !unmet.contains_key(met.clause.as_str()));
        format!("{}/{}", met.count(), of_kind().count())
    };
    write!(
        out,
        "{name:<16} {:>9} {:>9} {:>9} {:>9}",
        share(Some(ClauseKind::Rule)),
        share(Some(ClauseKind::Data)),
        share(Some(ClauseKind::Text)),
        share(None),
    )?;
    if covered.iter().any(|it| it.report.is_some()) {
        let [enforced, only_answers, not_proved] = figures(covered);
        write!(out, " {enforced:>9} {only_answers:>13} {not_proved:>11}")?;
    }
    Ok(writeln!(out)?)
}

fn list_clauses(covered: &[CouncilCoverage], out: &mut impl Write) -> Result<(), Failure> {
    for it in covered {
        writeln!(out, "\n{}, edition {}", it.council, it.edition)?;
        for met in &it.clauses {
            let clause = met.clause.to_string();
            for link in &met.by {
                let by = serde_json::to_value(link.by)?;
                let (by, entries) = (by.as_str().unwrap_or_default(), link.entries.join(", "));
                writeln!(out, "  {clause:<24} {by:<9} {} {entries}", link.target)?;
            }
            let (by, what) = match it.standing(&met.clause) {
                Some(Standing::Enforced { story }) => ("story", story),
                Some(Standing::OnlyAnswers { reason }) => ("answers", reason),
                Some(Standing::NotProved { .. }) | None => continue,
            };
            writeln!(out, "  {clause:<24} {by:<9} {what}")?;
        }
    }
    Ok(())
}
