//! Builds the result of a finished import from its counts and the totals of its tables.

use permanence_core::care::Coverage;
use permanence_returns::report::Section;

use crate::progress::Progress;
use crate::service::ImportResult;

pub(crate) fn result_of(
    sections: &[Section],
    read: &Coverage,
    progress: &Progress,
    coverage: Coverage,
) -> ImportResult {
    let written = &progress.checkpoint;
    let counts = written.counts;
    let sum = |of: fn(&Section) -> u32| sections.iter().map(of).sum();
    ImportResult {
        rows_read: sum(|section| section.read),
        rows_used: sum(|section| section.used),
        rows_not_used: sum(|section| section.not_used),
        children: progress.children,
        cases_created: counts.cases_created,
        cases_updated: counts.cases_updated,
        cases_closed: counts.cases_closed,
        cases_reopened: counts.cases_reopened,
        events_created: counts.events_created,
        events_changed: counts.events_changed,
        events_withdrawn: counts.events_withdrawn,
        records_created: counts.records_created,
        records_changed: counts.records_changed,
        errors: written.errors,
        warnings: written.warnings,
        notices: written.notices,
        collection_years: read.episodes.iter().map(ToString::to_string).collect(),
        sections: sections.to_vec(),
        coverage,
    }
}
