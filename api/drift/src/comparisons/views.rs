//! API views of a policy comparison.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::compare::{Change, Difference};
use permanence_core::contract::NamedDay;
use permanence_core::{Capability, Code, Finding};
use permanence_http::values::{number, texts};
use uuid::Uuid;

use super::service::{
    CaseCompared, CaseloadCompared, DayDiffers, DraftCompared, FactsCompared, PolicyPair, Side,
    Unread,
};
use super::views_draft::DraftComparison;

/// How a finding differs under the other policy.
#[dto(code)]
pub enum FindingChange {
    /// Only the other policy returns it.
    Appears,
    /// Only this council's policy returns it.
    Vanishes,
    /// Both return it, with different dates.
    Moves,
    /// Both return it with the same dates, but with a different effect, severity or certainty.
    Changes,
}

/// One of the two policies.
#[dto(from(side: &Side))]
pub struct ComparedSide {
    /// Council code.
    #[rule(len(1, 80))]
    #[schema(example = "anytown")]
    #[value(side.council.code().to_string())]
    pub council: String,
    /// The edition that was evaluated.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub edition: String,
}

/// A finding that differs between the two policies; each side cites its own clauses.
#[dto(from(difference: Difference))]
pub struct FindingDifference {
    /// Code of the finding, or of a group of codes that differ only in name.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_plan_missing")]
    pub code: String,
    /// How it differs under the other policy.
    pub change: FindingChange,
    /// The finding under this council's policy; null for `appears`.
    #[value(difference.own)]
    pub own: Option<Finding>,
    /// The finding under the other policy; null for `vanishes`.
    #[value(difference.other)]
    pub other: Option<Finding>,
}

/// A date result that differs between the two policies.
#[dto(from(day: DayDiffers))]
pub struct DayDifference {
    /// Name of the result.
    #[rule(len(1, 80))]
    #[schema(example = "planDueOn")]
    pub name: String,
    /// Date under this council's policy; null if it returns none.
    pub own: Option<ComparedDay>,
    /// Date under the other policy; null if it returns none.
    pub other: Option<ComparedDay>,
}

/// A date with the clauses that produced it.
#[dto(from(day: NamedDay))]
pub struct ComparedDay {
    /// The date.
    pub on: NaiveDate,
    /// Local time with its offset, if the result is a date and time.
    #[rule(len(1, 40))]
    #[schema(example = "2026-03-05T13:00:00+00:00")]
    #[value(day.at)]
    pub local_time: Option<String>,
    /// Clauses that produced it.
    #[rule(items(0, 200))]
    #[schema(example = json!(["ANY-CHECKPOINT-01"]))]
    pub clauses: Vec<String>,
}

/// A fact that one of the policies could not read.
#[dto]
pub struct UnreadFact {
    /// Name of the fact.
    #[rule(len(1, 200))]
    #[schema(example = "anchorDate")]
    pub fact: String,
    /// Reason: `unknown_fact`, `wrong_type`, `unknown_code` or `too_long`.
    #[rule(len(1, 80))]
    #[schema(example = "unknown_fact")]
    pub code: String,
}

/// Number of findings with one code, by kind of change.
#[dto]
pub struct CodeComparison {
    /// Code of the findings.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_plan_missing")]
    pub code: String,
    /// Findings that only the other policy returns.
    #[schema(example = 4)]
    pub appears: u32,
    /// Findings that only this council's policy returns.
    #[schema(example = 2)]
    pub vanishes: u32,
    /// Findings with different dates.
    #[schema(example = 7)]
    pub moves: u32,
    /// Findings with the same dates, but a different effect, severity or certainty.
    #[schema(example = 0)]
    pub changes: u32,
    /// Findings that are the same under both.
    #[schema(example = 12)]
    pub unchanged: u32,
}

/// A case whose findings differ.
#[dto(from(case: CaseCompared))]
pub struct CaseComparison {
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's own reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Findings that differ.
    #[rule(items(1, 1000))]
    #[value(views(case.findings.differences))]
    pub differences: Vec<FindingDifference>,
}

/// Comparison of two policies on one page of the caseload.
#[dto]
pub struct CaseloadComparison {
    /// Number of open cases on this page.
    #[schema(example = 50)]
    pub cases: u32,
    /// Counts for this page, by code. Add up the pages for the whole caseload.
    #[rule(items(0, 1000))]
    pub by_code: Vec<CodeComparison>,
    /// Cases on this page whose findings differ.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub differing: Vec<CaseComparison>,
    /// Cursor of the next page, to be sent as `cursor` with the same body; null on the last page.
    #[rule(len(1, 2000))]
    #[schema(example = json!(null))]
    pub next_cursor: Option<String>,
}

/// Comparison of two policies on the same facts or on the same caseload.
#[dto]
pub struct PolicyComparison {
    /// Date of the evaluation.
    pub as_of: NaiveDate,
    /// This council's policy.
    pub own: ComparedSide,
    /// The other policy.
    pub other: ComparedSide,
    /// The capabilities that were evaluated.
    #[rule(items(1, 13))]
    pub capabilities: Vec<Capability>,
    /// Findings that differ for the facts; empty for a caseload.
    #[rule(items(0, 1000))]
    pub differences: Vec<FindingDifference>,
    /// Codes of the findings that are the same for the facts; empty for a caseload.
    #[rule(items(0, 1000))]
    #[schema(example = json!(["permanence_plan_missing"]))]
    pub unchanged: Vec<String>,
    /// Date results that differ for the facts; empty for a caseload.
    #[rule(items(0, 1000))]
    pub days: Vec<DayDifference>,
    /// Facts that this council's policy could not read.
    #[rule(items(0, 1000))]
    pub unread_by_own: Vec<UnreadFact>,
    /// Facts that the other policy could not read. Findings that depend on them cannot appear on its side.
    #[rule(items(0, 1000))]
    pub unread_by_other: Vec<UnreadFact>,
    /// Comparison of the caseload; null if facts or a draft were compared.
    pub caseload: Option<CaseloadComparison>,
    /// What the draft would change; absent without `against.draft`.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub draft: Option<DraftComparison>,
}

impl PolicyComparison {
    fn between(two: &PolicyPair) -> Self {
        Self {
            as_of: two.as_of,
            own: ComparedSide::from(&two.own),
            other: ComparedSide::from(&two.other),
            capabilities: two.capabilities.clone(),
            differences: Vec::new(),
            unchanged: Vec::new(),
            days: Vec::new(),
            unread_by_own: Vec::new(),
            unread_by_other: Vec::new(),
            caseload: None,
            draft: None,
        }
    }

    pub(crate) fn of_facts(two: &PolicyPair, compared: FactsCompared) -> Self {
        Self {
            differences: views(compared.findings.differences),
            unchanged: texts(&compared.findings.unchanged),
            days: compared.days.into_iter().map(DayDifference::from).collect(),
            unread_by_own: unread(compared.unread_by_own),
            unread_by_other: unread(compared.unread_by_other),
            ..Self::between(two)
        }
    }

    pub fn of_draft(two: &PolicyPair, compared: DraftCompared) -> Self {
        Self {
            other: ComparedSide { edition: compared.edition, ..ComparedSide::from(&two.own) },
            draft: Some(DraftComparison::new(compared.changes, compared.later_editions)),
            ..Self::between(two)
        }
    }

    pub(crate) fn of_caseload(
        two: &PolicyPair,
        compared: CaseloadCompared,
        next_cursor: Option<String>,
    ) -> Self {
        let by_code = compared.counts.into_iter();
        let caseload = CaseloadComparison {
            cases: number(compared.cases),
            by_code: by_code.map(|(code, counts)| CodeComparison::new(&code, &counts)).collect(),
            differing: compared.differing.into_iter().map(CaseComparison::from).collect(),
            next_cursor,
        };
        Self {
            unread_by_other: unread(compared.unread_by_other),
            caseload: Some(caseload),
            ..Self::between(two)
        }
    }
}

fn views(differences: Vec<Difference>) -> Vec<FindingDifference> {
    differences.into_iter().map(FindingDifference::from).collect()
}

fn unread(facts: Unread) -> Vec<UnreadFact> {
    facts.into_iter().map(|(fact, code)| UnreadFact { fact, code }).collect()
}

impl From<Change> for FindingChange {
    fn from(change: Change) -> Self {
        match change {
            Change::Appears => Self::Appears,
            Change::Vanishes => Self::Vanishes,
            Change::Moves => Self::Moves,
            Change::Changes => Self::Changes,
        }
    }
}

impl CodeComparison {
    fn new(code: &Code, counts: &BTreeMap<Option<Change>, usize>) -> Self {
        let of = |change| number(counts.get(&change).copied().unwrap_or_default());
        Self {
            code: code.to_string(),
            appears: of(Some(Change::Appears)),
            vanishes: of(Some(Change::Vanishes)),
            moves: of(Some(Change::Moves)),
            changes: of(Some(Change::Changes)),
            unchanged: of(None),
        }
    }
}
