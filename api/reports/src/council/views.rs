//! Calculated reports as the API returns them.

use std::collections::{HashMap, HashSet};

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::record::Case;
use permanence_cases::views::ChildName;
use permanence_core::Finding;
use permanence_http::values::texts;
use permanence_service::small_numbers::coarse;
use permanence_store::ids::CaseId;
use uuid::Uuid;

use super::figures::{CalculatedReport, Figure, Group, Note, shown};

/// A report with its figures for a period.
#[dto(from(report: &CalculatedReport, access: &ReportAccess))]
pub struct ReportFigures {
    /// Code of the report.
    #[rule(len(1, 80))]
    #[schema(example = "panel_activity")]
    #[value(report.code.clone())]
    pub report: String,
    /// Title of the report.
    #[rule(len(1, 8000))]
    #[schema(example = "Activity of the panels")]
    pub title: String,
    /// First day of the period.
    #[schema(example = "2025-04-01")]
    #[value(report.period.from)]
    pub from_on: NaiveDate,
    /// Last day of the period.
    #[schema(example = "2026-03-31")]
    #[value(report.period.to)]
    pub to_on: NaiveDate,
    /// The team whose children it counts; null for the whole council.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// What a reader must know about how it counts, such as the cases that it omits. Show them with the figures.
    #[rule(items(0, 20))]
    #[schema(example = json!([]))]
    pub remarks: Vec<String>,
    /// Edition of the policy that was applied: the one in force on the last day.
    #[rule(len(1, 80))]
    #[schema(example = "2025")]
    pub edition: String,
    /// Clauses that require the report.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-REPORT-01"]))]
    pub clauses: Vec<String>,
    /// Whether numbers of children are rounded up to a multiple of 5, as the council's are for callers who read only
    /// some cases or none.
    #[value(access.rounded)]
    pub rounded: bool,
    /// Figures, in groups.
    #[rule(items(0, 100))]
    #[value(report.groups.iter().map(|it| group(report, it, access)).collect())]
    pub groups: Vec<FigureGroup>,
    /// What people wrote for the report, such as feedback on a tracker, as far as the caller may read it.
    #[rule(items(0, 100000))]
    #[value(access.notes(report).map(|it| ReportNote::new(it, report, access)).collect())]
    pub notes: Vec<ReportNote>,
    /// Findings of the policy on the report, such as a missing reason. Only for callers who may read all cases that it counts.
    #[rule(items(0, 10000))]
    #[value(if access.all { report.findings.clone() } else { Vec::new() })]
    pub findings: Vec<Finding>,
}

/// A text that a user wrote for a report.
#[dto(from(note: &Note, report: &CalculatedReport, access: &ReportAccess))]
pub struct ReportNote {
    /// What it is about: a section of a tracker, or an indicator.
    #[rule(len(1, 8000))]
    #[schema(example = "In residential care")]
    pub subject: String,
    /// Date of the text.
    #[schema(example = "2026-03-10")]
    pub written_on: NaiveDate,
    /// Role of its author, in words.
    #[rule(len(1, 200))]
    #[schema(example = "Service manager")]
    pub written_by: Option<String>,
    /// Id of the case; null if the text is about the council.
    pub case_id: Option<Uuid>,
    /// The child.
    #[value(note.case_id.and_then(|id| access.cases.get(&id)).map(ChildName::from))]
    pub child: Option<ChildName>,
    /// The text.
    #[rule(len(0, 30000))]
    #[schema(example = "A foster family has been found.")]
    pub text: String,
    /// Clauses that ask for it.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-REPORT-01"]))]
    #[value(texts(&report.clauses))]
    pub clauses: Vec<String>,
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
#[dto(from(figure: &Figure, group: &Group, count: Option<u64>, children: Option<Vec<CountedChild>>))]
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
    /// from it. Also null if it is not known.
    #[schema(example = 12)]
    #[value(count)]
    pub count: Option<u64>,
    /// False if the report omits the cases that the figure is about, as a team's report does for adoptions.
    pub is_known: bool,
    /// Clauses that give the figure.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-REPORT-01"]))]
    #[value(texts(&group.clauses))]
    pub clauses: Vec<String>,
    /// What was counted, if it has names of its own, such as months.
    #[rule(items(0, 10000))]
    #[schema(example = json!([]))]
    pub entries: Vec<String>,
    /// The children behind it, as far as the caller may see them; null unless `children=true` is sent.
    #[rule(items(0, 100000))]
    #[value(children)]
    pub children: Option<Vec<CountedChild>>,
}

/// A child behind a figure.
#[dto]
pub struct CountedChild {
    /// Id of the case.
    pub case_id: Uuid,
    /// The child.
    pub child: ChildName,
    /// Why the child has no permanence decision, in a report that asks for it.
    #[rule(len(1, 20000))]
    #[schema(example = "The carers' assessment is not finished.")]
    pub reason: Option<String>,
}

/// What a caller may see of a report.
#[derive(Debug, Default)]
pub(crate) struct ReportAccess {
    /// Cases that the caller may see, among those behind the figures.
    pub(crate) visible: HashSet<CaseId>,
    /// The records of the `visible` cases, if the response can name a child: in a list, or beside a note.
    pub(crate) cases: HashMap<CaseId, Case>,
    /// Cases that are hidden only by the seal after an adoption, if the caller's roles cover all cases.
    /// They are counted exactly, and not named.
    pub(crate) sealed: HashSet<CaseId>,
    /// Whether the caller may see all cases that are counted, apart from sealed ones that the report does not count.
    pub(crate) all: bool,
    /// Whether to list the children.
    pub(crate) listed: bool,
    pub(crate) rounded: bool,
    /// The subset of `cases` whose tracker entries and exception reports the caller may read.
    pub(crate) texts: HashSet<CaseId>,
    /// Whether the caller may read every form about the council.
    pub(crate) forms: bool,
}

impl ReportAccess {
    /// The notes of a report that the caller may read.
    pub(crate) fn notes<'a>(
        &'a self,
        report: &'a CalculatedReport,
    ) -> impl Iterator<Item = &'a Note> {
        let may_read = move |id: CaseId| self.texts.contains(&id);
        report.notes.iter().filter(move |note| note.case_id.map_or(self.forms, may_read))
    }

    /// The children behind a figure whom the caller may see, longest in care first.
    pub(crate) fn children(&self, report: &CalculatedReport, figure: &Figure) -> Vec<&Case> {
        let behind = figure.children.iter().flatten();
        let mut cases: Vec<&Case> = behind.filter_map(|id| self.cases.get(id)).collect();
        cases.sort_by_key(|case| (report.looked_after_since.get(&case.id), case.reference.clone()));
        cases
    }

    /// Why a child has no permanence decision, in words; `None` if the report does not ask.
    pub(crate) fn reason<'a>(&self, report: &'a CalculatedReport, id: CaseId) -> Option<&'a str> {
        Some(match report.reasons.as_ref()?.get(&id) {
            Some(reason) if self.texts.contains(&id) => reason,
            Some(_) => "Not shown",
            None => "No reason is recorded",
        })
    }

    /// Whether the caller may count every child behind a figure.
    fn sees(&self, figure: &Figure) -> bool {
        let children = figure.children.as_deref().unwrap_or_default();
        let all = children.iter().all(|id| self.visible.contains(id) || self.sealed.contains(id));
        all && (self.all || !children.is_empty())
    }

    /// The counts of a group that the caller may see.
    pub(crate) fn counts(&self, group: &Group) -> Vec<Option<u64>> {
        let counts = shown(group, |figure| self.sees(figure));
        // A mean or a percentage would give away a number that is hidden or rounded.
        let is_exact = !self.rounded && counts.iter().all(Option::is_some);
        let seen = |(count, figure): (Option<u64>, &Figure)| match figure.children {
            _ if !figure.is_known => None,
            Some(_) if self.rounded => count.map(coarse),
            _ => count.filter(|_| is_exact || !figure.is_ratio()),
        };
        counts.into_iter().zip(&group.figures).map(seen).collect()
    }
}

fn group(report: &CalculatedReport, group: &Group, access: &ReportAccess) -> FigureGroup {
    let figures = group.figures.iter().zip(access.counts(group)).map(|(figure, count)| {
        FigureView::new(figure, group, count, children(report, figure, access))
    });
    FigureGroup { title: group.title.clone(), figures: figures.collect() }
}

/// The children behind a figure whom the reader may see, if they are to be listed.
fn children(
    report: &CalculatedReport,
    figure: &Figure,
    access: &ReportAccess,
) -> Option<Vec<CountedChild>> {
    let child = |id: &CaseId| {
        let case = access.cases.get(id)?;
        let reasons = report.reasons.as_ref().filter(|_| access.texts.contains(id));
        let reason = reasons.and_then(|reasons| reasons.get(id)).cloned();
        Some(CountedChild { case_id: case.id.into(), child: ChildName::from(case), reason })
    };
    let children = figure.children.as_ref().filter(|_| access.listed)?;
    Some(children.iter().filter_map(child).collect())
}
