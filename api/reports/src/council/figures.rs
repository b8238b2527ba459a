//! The types of a calculated report and its figures, and the rule that hides small numbers which could identify a child.

use std::collections::HashMap;

use chrono::NaiveDate;
use permanence_core::calendar::Period;
use permanence_core::contract::code::is_median;
use permanence_core::{ClauseId, Finding};
use permanence_service::small_numbers::SMALLEST;
use permanence_store::ids::CaseId;

/// The suffixes of the codes of means and percentages.
/// They cannot clash with the codes of a policy's figures, which are in camel case.
pub(super) const MEAN: &str = "_mean_days";
pub(super) const PERCENT: &str = "_percent";

/// A report with its figures.
#[derive(Debug, Clone, PartialEq)]
pub struct CalculatedReport {
    pub code: String,
    pub title: String,
    pub period: Period,
    /// `None` for the whole council.
    pub team: Option<String>,
    /// Remarks on how the report counts, such as which children it omits.
    pub remarks: Vec<String>,
    pub edition: String,
    /// Clauses that require the report.
    pub clauses: Vec<ClauseId>,
    pub groups: Vec<Group>,
    /// Findings of the policy on the report.
    pub findings: Vec<Finding>,
    /// The roles that receive the report, in words.
    pub recipients: Vec<String>,
    /// Whether the report's page names children by default.
    pub names_children: bool,
    pub notes: Vec<Note>,
    /// The first day of each child's latest period of care.
    pub looked_after_since: HashMap<CaseId, StartOfCare>,
    /// Why children have no permanence decision, if the report asks for that.
    pub reasons: Option<HashMap<CaseId, String>>,
}

/// The first day of a period of care.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct StartOfCare {
    pub on: NaiveDate,
    /// Whether care may have begun before this day, which is only the first on record.
    pub may_be_earlier: bool,
}

/// A text that a user wrote for a report.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Note {
    pub subject: String,
    pub written_on: NaiveDate,
    /// The role of its author, in words.
    pub written_by: Option<String>,
    /// The child whom it is about; `None` for the text of a form about the council.
    pub case_id: Option<CaseId>,
    pub text: String,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Group {
    pub title: String,
    /// Clauses that give its figures.
    pub clauses: Vec<ClauseId>,
    pub figures: Vec<Figure>,
}

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Figure {
    pub code: String,
    pub label: String,
    pub count: u64,
    /// False if the report omits the cases that the figure is about. `count` then means nothing.
    pub is_known: bool,
    /// The names of what was counted, if that is not children; for example, the months without a report.
    pub entries: Vec<String>,
    /// Whether the figure is the length of a list, which cannot be compared with the other figures of its group.
    pub is_list: bool,
    /// The children whom the figure counts; `None` if it does not count children or their records.
    pub children: Option<Vec<CaseId>>,
}

impl Group {
    /// A group whose figures no clause gives.
    pub(super) fn new(title: &str, figures: Vec<Figure>) -> Self {
        Self { title: title.to_owned(), clauses: Vec::new(), figures }
    }
}

impl Figure {
    /// A figure on children or their records.
    pub fn of_children(
        code: impl Into<String>,
        label: impl Into<String>,
        cases: impl IntoIterator<Item = CaseId>,
    ) -> Self {
        let mut children: Vec<CaseId> = cases.into_iter().collect();
        let count = children.len() as u64;
        children.sort_unstable();
        children.dedup();
        Self { count, children: Some(children), ..Self::of_others(code, label, 0) }
    }

    /// Whether the figure is a mean or a percentage of the children in its group.
    pub(super) fn is_ratio(&self) -> bool {
        self.children.is_none() && [MEAN, PERCENT].iter().any(|end| self.code.ends_with(end))
    }

    /// A figure that is not about children.
    pub fn of_others(code: impl Into<String>, label: impl Into<String>, count: usize) -> Self {
        let (code, label, count) = (code.into(), label.into(), count as u64);
        let entries = Vec::new();
        Self { code, label, count, is_known: true, entries, is_list: false, children: None }
    }

    pub(super) fn not_known(code: String, label: &str) -> Self {
        Self { is_known: false, ..Self::of_others(code, label, 0) }
    }

    /// Whether the figure is small enough to identify a child.
    /// A median is one child's value, so for it the number of children decides.
    fn is_small(&self) -> bool {
        let children = self.children.as_ref().filter(|_| is_median(&self.code));
        (1..SMALLEST).contains(&children.map_or(self.count, |it| it.len() as u64))
    }
}

/// The counts of a group as a caller may see them: small numbers of children are hidden from those who may not see the
/// children. If that hides one count only, the total would give it away. So the group's total is hidden too, or else the next
/// smallest count. The total is the safer choice, because another report can have one of its parts.
#[must_use]
pub fn shown(group: &Group, sees: impl Fn(&Figure) -> bool) -> Vec<Option<u64>> {
    let is_open = |figure: &Figure| figure.children.is_none() || sees(figure);
    let mut counts: Vec<Option<u64>> = group
        .figures
        .iter()
        .map(|figure| (is_open(figure) || !figure.is_small()).then_some(figure.count))
        .collect();
    if counts.iter().filter(|count| count.is_none()).count() == 1 {
        let others = group.figures.iter().zip(&mut counts);
        let others =
            others.filter(|(figure, count)| !is_open(figure) && count.is_some_and(|it| it > 0));
        let sum: u64 = group.figures.iter().map(|figure| figure.count).sum();
        if let Some((_, count)) = others.min_by_key(|(it, _)| (2 * it.count != sum, it.count)) {
            *count = None;
        }
    }
    counts
}
