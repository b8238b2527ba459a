//! Builds the issues of an import's report, and gives each a position so that the report is sorted by file and row.

use std::collections::HashMap;

use permanence_core::care::Doubt;
use permanence_returns::PlanDoubt;
use permanence_returns::format::Table;
use permanence_returns::report::{Action, Issue, Rule, Severity};
use permanence_store::ids::CaseId;

use crate::record::ImportIssue;

/// An issue of the report that is not stored yet, and so has no position.
#[derive(Debug, Clone)]
pub struct Line {
    /// Reference of the child whom the issue is about.
    child: Option<String>,
    /// Position of its table, for files with several tables.
    table: i64,
    /// The issue; its case and position are not known yet.
    pub text: ImportIssue,
}

/// Assigns positions to issues, so that the report is sorted by file and row, independent of the order in which issues are written.
#[derive(Debug, Clone)]
pub struct IssuePositions {
    files: Vec<String>,
    /// Positions of names that were looked up before: sheets of a workbook and files of an archive have names of their own.
    known: HashMap<String, i64>,
}

/// Number of bits of a position for the table, the row and the issue number.
const TABLE: u32 = 6;
const ROW: u32 = 29;
const NUMBER: u32 = 19;
const MAX_MESSAGE: usize = 500;
/// File position of issues that are not about a file: they come last.
const NO_FILE: i64 = 511;

impl IssuePositions {
    /// Positions in a report on these files.
    pub fn of<'a>(names: impl Iterator<Item = &'a str>) -> Self {
        Self { files: names.map(str::to_owned).collect(), known: HashMap::new() }
    }

    /// Position of a file, or of the archive or workbook that contains it.
    fn file(&mut self, name: &str) -> i64 {
        if let Some(place) = self.known.get(name) {
            return *place;
        }
        let holding =
            self.files.iter().zip(0..).filter(|(file, _)| name.starts_with(file.as_str()));
        let place = holding.max_by_key(|(file, _)| file.len()).map_or(NO_FILE, |(_, place)| place);
        self.known.insert(name.to_owned(), place);
        place
    }

    /// Assigns a position to an issue.
    ///
    /// `number` counts all issues in the order in which they are written, so that two issues about the same row have different
    /// positions.
    pub fn put(
        &mut self,
        line: Line,
        number: i64,
        case_of: &HashMap<String, CaseId>,
    ) -> ImportIssue {
        let file = line.text.file.as_ref().map(|name| self.file(name));
        let row = line.text.line.unwrap_or_default();
        let parts = [(file.unwrap_or(NO_FILE), TABLE), (line.table, ROW), (row, NUMBER)];
        let seq = parts.into_iter().fold(0, |seq, (part, next)| (seq | part) << next);
        let case_id = line.text.case_id.or_else(|| case_of.get(line.child.as_ref()?).copied());
        let is_lost = case_id.is_none() && line.text.is_refusal();
        ImportIssue {
            seq: seq | (number & ((1 << NUMBER) - 1)),
            case_id,
            reference: line.child.filter(|_| is_lost),
            ..line.text
        }
    }
}

impl Line {
    /// An issue about a whole case, defined by this service.
    pub fn of_case(
        reference: &str,
        rule: &str,
        severity: &str,
        action: &str,
        message: &str,
    ) -> Self {
        Self {
            child: Some(reference.to_owned()),
            table: 0,
            text: ImportIssue {
                rule: rule.to_owned(),
                severity: severity.to_owned(),
                action: action.to_owned(),
                message: message.to_owned(),
                ..ImportIssue::default()
            },
        }
    }

    /// Replaces the rule id and the message, for issues that `permanence-returns` does not define.
    pub(crate) fn saying(mut self, rule: &str, message: &str) -> Self {
        self.text.rule = rule.to_owned();
        self.text.message = message.chars().take(MAX_MESSAGE).collect();
        self
    }

    /// The same issue, linked to this case.
    pub(crate) const fn about(mut self, case: CaseId) -> Self {
        self.text.case_id = Some(case);
        self
    }

    pub(crate) fn into_issue(self) -> ImportIssue {
        self.text
    }

    pub(crate) fn severity(&self) -> &str {
        &self.text.severity
    }

    /// Reference of the child whom the issue is about.
    pub(crate) fn child(&self) -> Option<&str> {
        self.child.as_deref()
    }
}

impl From<Issue> for Line {
    fn from(issue: Issue) -> Self {
        let mut message = issue.rule.text().to_owned();
        message.extend(issue.rows.map(|rows| format!(" Rows: {rows}.")));
        message.extend(issue.closest.map(|(table, heading)| {
            let table = table.name();
            format!(" The closest known heading is {heading} of the table {table}. Rename the column, or name it in a mapping.")
        }));
        let table = issue.table.filter(|_| issue.file.is_empty());
        Self {
            child: issue.child,
            table: issue.table.map_or(0, |table| table as i64 + 1),
            text: ImportIssue {
                seq: 0,
                file: (!issue.file.is_empty()).then_some(issue.file),
                line: issue.row.map(i64::from),
                field: issue.column.or_else(|| Some(table?.name().to_owned())),
                rule: issue.rule.id().to_owned(),
                severity: issue.severity.as_str().to_owned(),
                action: issue.action.as_str().to_owned(),
                message,
                case_id: None,
                reference: None,
            },
        }
    }
}

/// An issue about a case, or about one field of the case or of its records.
pub(crate) fn of_rule(reference: &str, rule: Rule, action: Action, member: Option<&str>) -> Line {
    let mut line =
        Line::of_case(reference, rule.id(), rule.severity().as_str(), action.as_str(), rule.text());
    line.text.field = member.map(str::to_owned);
    line
}

/// The issue for a child whose reference matches several cases, none of which is changed.
pub(crate) fn several_cases(reference: &str) -> Line {
    Line::of_case(
        reference,
        "case_ambiguous",
        "error",
        "child_not_used",
        "Several cases match this child: their references differ only in leading zeros or capital letters. None of them was changed.",
    )
}

/// The issue for two stored cases whose references or ids differ only in surrounding spaces, as an earlier release allowed.
pub(crate) fn padded_twin(reference: &str) -> Line {
    let message = "Another case has this reference or id, apart from the spaces around it. If it is the same child, merge the two cases.";
    let (severity, action) = (Severity::Warning.as_str(), Action::KeptAsItStands.as_str());
    Line::of_case(reference, "case_similar", severity, action, message)
}

/// The issue for a contradiction in a child's records. The weekly list shows the same contradiction as a question.
pub(crate) fn of_doubt(reference: &str, doubt: Doubt) -> Line {
    let message = format!("{} {}", doubt.message(), doubt.next_step());
    let (severity, action) = (Severity::Warning.as_str(), Action::KeptAsItStands.as_str());
    Line::of_case(reference, doubt.code(), severity, action, &message)
}

/// The issue for a table of an SSD extract that lacks rows to which episodes refer.
pub(crate) fn unlinked(table: Table, children: u32) -> Line {
    let missing = match table {
        Table::SsdClaPlacement => "placement",
        Table::SsdLegalStatus => "legal status on its first day",
        _ => "person",
    };
    let advice = match table {
        Table::SsdClaPlacement => {
            "Check that the extract has every type of placement: some leave out K3 and Z11 to Z14."
        }
        _ => "Check the filter and the dates of that table.",
    };
    let name = table.name();
    let message =
        format!("Children with an episode whose {missing} is not in {name}: {children}. {advice}");
    let issue = Issue::of_file("", Rule::ChildNotLinked, Action::KeptAsItStands);
    Line::from(Issue { table: Some(table), severity: Severity::Warning, ..issue })
        .saying("episode_not_linked", &message)
}

/// The issue for a table of an SSD extract that has a change which the child's open episode lacks.
pub(crate) fn outdated(reference: &str, table: Table) -> Line {
    let what = if table == Table::SsdClaPlacement { "placement" } else { "legal status" };
    let name = table.name();
    let message = format!(
        "The child's {what} in {name} has changed since the open episode began. The change is not used until ssd_cla_episodes has an episode that begins with it."
    );
    let issue = Issue::of_file("", Rule::ChildNotLinked, Action::ValueNotUsed);
    let child = Some(reference.to_owned());
    Line::from(Issue { table: Some(table), severity: Severity::Warning, child, ..issue })
        .saying("episode_out_of_date", &message)
}

/// The issue for an SSD extract that is declared complete, but cannot be trusted to show which children have no plan.
pub(crate) fn plan_doubt(doubt: PlanDoubt, file: &str) -> Line {
    let (rule, message) = match doubt {
        PlanDoubt::Absent => (
            "plans_absent",
            "The extract has no usable row of ssd_cla_care_plan, so it cannot show which children have no plan. Export that table too.",
        ),
        PlanDoubt::Incomplete => (
            "plans_incomplete",
            "The last row of the table is cut off or unusable, or a row belongs to no known child, so the table cannot show which children have no plan. Export it again.",
        ),
        PlanDoubt::Implausible => (
            "plans_implausible",
            "The table has no plan for an unusual share of the children who need one, so they are not listed as overdue. Check the export, or confirm the import if they have no plan.",
        ),
    };
    let issue = Issue::of_file(file, Rule::CompleteNotUsed, Action::KeptAsItStands);
    Line::from(Issue { table: Some(Table::SsdClaCarePlan), ..issue }).saying(rule, message)
}

/// The issue for a social worker in a file who is not among the council's staff.
pub(crate) fn unknown_worker(reference: &str) -> Line {
    let message = "No person has the name or registration number of this child's worker, so that worker does not see the child. Add it to the staff.";
    let (severity, action) = (Severity::Warning.as_str(), Action::ValueNotUsed.as_str());
    let mut line = Line::of_case(reference, "person_unknown", severity, action, message);
    line.text.field = Some("socialWorker".to_owned());
    line
}

/// The issue for a post, such as social worker, in which several people have an allocation without an end date.
pub(crate) fn open_rows(reference: &str, member: &str) -> Line {
    let message = "The child has open rows of several people for this post. The person who has the case keeps it until their row ends. End the other rows in the case system.";
    of_rule(reference, Rule::RowContradicted, Action::ValueNotUsed, Some(member))
        .saying(Rule::RowContradicted.id(), message)
}

/// The issue for a record or text that a redaction has removed, and that the source has sent again.
pub(crate) fn redacted(reference: &str, field: &str, action: Action) -> Line {
    let message = "A redaction has removed this record, or a text in it, so that was not stored again. Correct the source.";
    let mut line = Line::of_case(
        reference,
        "data_redacted",
        Severity::Warning.as_str(),
        action.as_str(),
        message,
    );
    line.text.field = Some(field.to_owned());
    line
}
