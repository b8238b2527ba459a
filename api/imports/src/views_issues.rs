//! API views of an import's report.

use permanence_api_macros::dto;
use uuid::Uuid;

use crate::record::ImportIssue;

/// Severity of an issue.
#[dto(code)]
pub enum IssueSeverity {
    /// Data could not be used.
    Error,
    /// Data contradicts itself or the rules of the return, but was used.
    Warning,
    /// Information only.
    Notice,
}

/// An issue in the report: what was wrong and what was done. Apart from `reference` and the usual words of a legal status, it
/// never contains a value from the files.
#[dto(from(issue: &ImportIssue))]
pub struct ImportIssueView {
    /// File name; null if the issue is not about a file.
    #[rule(len(1, 1000))]
    #[schema(example = "2024-25-episodes.csv")]
    pub file: Option<String>,
    /// Row number; the header is row 1. In XML, the number of the record within its table. Null if the issue is about the whole
    /// file.
    #[rule(range(1, 100000000))]
    #[schema(example = 17)]
    #[value(issue.line)]
    pub row: Option<i64>,
    /// Column name. If the issue is not about a file: the table, or the field that a user corrected.
    #[rule(len(1, 200))]
    #[schema(example = "DECOM")]
    #[value(issue.field.clone())]
    pub column: Option<String>,
    /// The rule: a number of the department's validation rules, or a name defined by this server. The guide "Codes" at `/docs/`
    /// lists them.
    #[rule(len(1, 50))]
    #[schema(example = "141")]
    pub rule: String,
    /// Severity.
    #[value(IssueSeverity::from_code(&issue.severity).unwrap_or(IssueSeverity::Notice))]
    pub severity: IssueSeverity,
    /// The action taken, such as `row_not_used` or `kept_as_it_stands`.
    #[rule(len(1, 50))]
    #[schema(example = "row_not_used")]
    pub action: String,
    /// Description of the problem.
    #[rule(len(1, 500))]
    #[schema(example = "The day on which the episode began is not a date.")]
    pub message: String,
    /// The related case.
    pub case_id: Option<Uuid>,
    /// The reference of a child whose row was refused, as long as the child has no case. Null without the permission
    /// `imports.write`.
    #[rule(len(1, 100))]
    #[schema(example = json!(null))]
    pub reference: Option<String>,
}
