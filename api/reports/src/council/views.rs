//! Calculated reports as the API returns them.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::record::Case;
use permanence_cases::views::ChildName;
use permanence_core::Finding;
use permanence_http::values::texts;
use permanence_service::small_numbers::coarse;
use permanence_store::ids::CaseId;
use uuid::Uuid;

use super::figures::{Calculated, Figure, Group, shown};

/// A report with its figures for a period.
#[dto]
pub struct ReportFigures {
    /// Code of the report.
    #[rule(len(1, 80))]
    #[schema(example = "panel_activity")]
    pub report: String,
    /// Title of the report.
    #[rule(len(1, 8000))]
    #[schema(example = "Activity of the panels")]
    pub title: String,
    /// First day of the period.
    #[schema(example = "2025-04-01")]
    pub from_on: NaiveDate,
    /// Last day of the period.
    #[schema(example = "2026-03-31")]
    pub to_on: NaiveDate,
    /// Edition of the policy that was applied: the one in force on the last day.
    #[rule(len(1, 80))]
    #[schema(example = "2025")]
    pub edition: String,
    /// Clauses that require the report.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-REPORT-01"]))]
    pub clauses: Vec<String>,
    /// Whether numbers of children are rounded up to a multiple of 5, as strict access requires for callers who read only some
    /// cases or none.
    pub rounded: bool,
    /// Figures, in groups.
    #[rule(items(0, 100))]
    pub groups: Vec<FigureGroup>,
    /// Findings of the policy on the report, such as a missing reason. Only for callers who may read all cases.
    #[rule(items(0, 10000))]
    pub findings: Vec<Finding>,
}

/// Figures on one subject.
#[dto]
pub struct FigureGroup {
    /// Title.
    #[rule(len(1, 8000))]
    #[schema(example = "Decisions by outcome")]
    pub title: String,
    /// Figures.
    #[rule(items(0, 500))]
    pub figures: Vec<FigureView>,
}

/// A figure of a report.
#[dto]
pub struct FigureView {
    /// Code.
    #[rule(len(1, 500))]
    #[schema(example = "outcome_approved")]
    pub code: String,
    /// Label.
    #[rule(len(1, 8000))]
    #[schema(example = "Approved")]
    pub label: String,
    /// Number. Null if it is small and the caller may not see the children behind it, or if a small number could be derived
    /// from it.
    #[schema(example = 12)]
    pub count: Option<u64>,
    /// What was counted, if it has names of its own, such as months.
    #[rule(items(0, 10000))]
    #[schema(example = json!([]))]
    pub entries: Vec<String>,
    /// The children behind it, as far as the caller may see them; null unless `children=true` is sent.
    #[rule(items(0, 100000))]
    pub children: Option<Vec<CountedChild>>,
}

/// A child behind a figure.
#[dto]
pub struct CountedChild {
    /// Id of the case.
    pub case_id: Uuid,
    /// The child.
    pub child: ChildName,
}

/// What a caller may see of a report.
#[derive(Debug, Default)]
pub(crate) struct Reader {
    /// Cases that the caller may see, among those behind the figures.
    pub(crate) cases: HashMap<CaseId, Case>,
    /// Whether the caller may see all cases of the council.
    pub(crate) all: bool,
    /// Whether to list the children.
    pub(crate) listed: bool,
    pub(crate) rounded: bool,
}

impl Reader {
    /// Whether the caller may see every child behind a figure.
    fn sees(&self, figure: &Figure) -> bool {
        let children = figure.children.as_deref().unwrap_or_default();
        let all = children.iter().all(|id| self.cases.contains_key(id));
        all && (self.all || !children.is_empty())
    }

    /// The counts of a group that the caller may see.
    pub(crate) fn counts(&self, group: &Group) -> Vec<Option<u64>> {
        let counts = shown(group, |figure| self.sees(figure)).into_iter().zip(&group.figures);
        let rounded = |(count, figure): (Option<u64>, &Figure)| match self.rounded
            && figure.children.is_some()
        {
            true => count.map(|count| coarse(count, true)),
            false => count,
        };
        counts.map(rounded).collect()
    }
}

impl ReportFigures {
    pub(crate) fn new(report: &Calculated, reader: &Reader) -> Self {
        let group = |group: &Group| {
            let counts = reader.counts(group);
            let figures = group.figures.iter().zip(counts);
            FigureGroup {
                title: group.title.clone(),
                figures: figures.map(|(figure, count)| view(figure, count, reader)).collect(),
            }
        };
        Self {
            report: report.code.clone(),
            title: report.title.clone(),
            from_on: report.period.from,
            to_on: report.period.to,
            edition: report.edition.clone(),
            clauses: texts(&report.clauses),
            rounded: reader.rounded,
            groups: report.groups.iter().map(group).collect(),
            findings: if reader.all { report.findings.clone() } else { Vec::new() },
        }
    }
}

fn view(figure: &Figure, count: Option<u64>, reader: &Reader) -> FigureView {
    let child = |id: &CaseId| {
        let case = reader.cases.get(id)?;
        Some(CountedChild { case_id: case.id.into(), child: ChildName::from(case) })
    };
    let children = figure.children.as_ref().filter(|_| reader.listed);
    FigureView {
        code: figure.code.clone(),
        label: figure.label.clone(),
        count,
        entries: figure.entries.clone(),
        children: children.map(|children| children.iter().filter_map(child).collect()),
    }
}
