//! Lists the reports that a rulebook asks for: those that it defines, and each clause about reporting that no definition covers.

use permanence_core::Capability;
use permanence_core::rulebook::{Clause, Report, Rulebook};

/// Source of a report.
#[derive(Debug, Clone, Copy)]
pub enum ReportSource<'a> {
    /// A definition in the rulebook.
    Report(&'a Report),
    /// A clause on reports that no definition covers.
    Clause(&'a Clause),
}

/// Every report of a rulebook, including clauses without a definition.
#[must_use]
pub fn definitions(rulebook: &Rulebook) -> Vec<ReportSource<'_>> {
    let taken_up =
        |clause: &Clause| rulebook.reports.iter().any(|report| report.clauses.contains(&clause.id));
    let on_reports = |clause: &&Clause| {
        matches!(clause.topic.as_str(), "report" | "kpi")
            || clause.capability() == Some(Capability::Reports)
    };
    let alone = rulebook.clauses.iter().filter(on_reports).filter(|clause| !taken_up(clause));
    rulebook
        .reports
        .iter()
        .map(ReportSource::Report)
        .chain(alone.map(ReportSource::Clause))
        .collect()
}
