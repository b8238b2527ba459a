//! The clauses that could not be checked for one child, as the child's overview returns them: why not, and what would
//! let them be checked.

use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_cases::facts::sheet::Sheet;
use permanence_core::code::{camel, snake};
use permanence_core::contract::fact;
use permanence_core::evaluation::{Question, Severity};
use permanence_core::evaluator::not_started;
use permanence_core::rulebook::{self, Policy};
use permanence_core::weekly::{AssessmentPart, Reason, fact_of_unseen, long_date};
use permanence_core::{Certainty, Code, Effect, FactName, Finding};

use super::lists::Entry;
use super::undated;
use crate::steps::remedy::Remedies;
use crate::steps::views::NextStep;
use crate::steps::{ChosenStep, StepInputs};

/// Why a clause is not checked. Treat an unknown cause like `not_in_records`.
#[dto(code)]
pub enum NotCheckedCause {
    /// Its time limit has no first day yet.
    NotStarted,
    /// The child's records do not show the facts that it needs.
    NotInRecords,
    /// It asks for a form or a record that the council keeps in its case system. No one has to copy it.
    InCaseSystem,
    /// It was due before staff began to record such steps here.
    BeforeFirstDay,
}

/// Something that applies to the child, and cannot put them on a list.
#[dto]
pub struct NotChecked {
    /// Why it is not checked.
    pub cause: NotCheckedCause,
    /// Id of the clause; null for what only the warnings of long waits need.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-DEADLINE-01")]
    pub clause: Option<String>,
    /// What the clause says, or what is not checked.
    #[rule(len(1, 20000))]
    #[schema(example = "The adoption plan is written within two weeks of the first meeting.")]
    pub says: String,
    /// The cause as a sentence, for staff.
    #[rule(len(1, 2000))]
    #[schema(
        example = "Its time limit has not started, because \"First meeting on\" is not recorded."
    )]
    pub why: String,
    /// What would start or settle it; null if no record would.
    pub step: Option<NextStep>,
}

impl NotChecked {
    /// The unchecked clauses of a child, sorted by cause. `question` has the child's facts, and `notes` are the
    /// findings of the policy's other rules on those facts.
    #[must_use]
    pub fn all<'a>(
        child: &'a Entry,
        sheet: &Sheet<'_>,
        question: &Question,
        notes: impl Iterator<Item = &'a Finding>,
        policy: &Policy,
    ) -> Vec<Self> {
        if !child.is_listed {
            return Vec::new();
        }
        let inputs = &StepInputs {
            child: sheet.child,
            policy,
            as_of: sheet.as_of,
            timeline: &sheet.timeline,
            progress: child.tracked.progress.as_ref(),
            wait: child.tracked.wait.as_ref(),
            remedies: Remedies::of(sheet, child.care),
            dropped: &child.dropped,
        };
        let (found, in_care) = (&child.judged.findings, child.tracked.progress.is_some());
        let waiting = if in_care { not_started(policy, question) } else { Vec::new() };
        let is_note = |it: &&Finding| it.severity == Severity::Information;
        let is_hidden = |it: &&Finding| {
            it.certainty == Certainty::CannotBeKnown && child.unchecked.has_matter(matter(it))
        };
        let (earlier, unknown): (Vec<_>, Vec<_>) =
            found.iter().filter(|it| is_hidden(it) && !is_note(it)).partition(|finding| {
                finding.rule.and_then(|id| id.rule(policy)).is_some_and(|rule| rule.step.is_some())
                    && question.facts.date(rulebook::ProcessStep::TRACKED_FROM).is_some()
                    && !rulebook::ProcessStep::would_be_recorded(&question.facts, finding)
            });
        // The rules on plans and routes also give advice as information.
        let is_about_form = |it: &&Finding| {
            let reason = Reason::of(&[it], AssessmentPart::Unknown, sheet.as_of);
            reason.and_then(|it| ChosenStep::to_meet(&it, inputs)).is_some_and(|it| it.is_form())
        };
        let forms = found.iter().chain(notes.filter(is_note).filter(is_about_form));
        let forms = forms.filter(|it| is_note(it) && it.effect == Effect::Flag);
        let all = (waiting.iter().map(|it| (NotCheckedCause::NotStarted, it)))
            .chain(unknown.into_iter().map(|it| (NotCheckedCause::NotInRecords, it)))
            .chain(forms.map(|it| (NotCheckedCause::InCaseSystem, it)))
            .chain(
                (earlier.into_iter().chain(&child.unchecked.earlier))
                    .map(|it| (NotCheckedCause::BeforeFirstDay, it)),
            );
        // Leave out the clauses for which the child is already on a list.
        let rows = child.listed_reasons().flat_map(|(_, it)| &it.clauses).collect_vec();
        let all = all.filter(|(_, it)| it.clauses.first().is_some_and(|id| !rows.contains(&id)));
        let clauses = all.filter_map(|(cause, finding)| Self::of_clause(cause, finding, inputs));
        let mut all = clauses.unique_by(|it| it.clause.clone()).collect_vec();
        all.extend(
            child.tracked.unavailable.iter().filter_map(|words| Self::of_warning(words, inputs)),
        );
        all.sort_by_key(|it| it.cause as u8);
        all
    }

    fn of_clause(
        cause: NotCheckedCause,
        finding: &Finding,
        inputs: &StepInputs<'_>,
    ) -> Option<Self> {
        let (policy, reason) =
            (inputs.policy, Reason::of(&[finding], AssessmentPart::Unknown, inputs.as_of)?);
        let (supply, meet) =
            (|| ChosenStep::to_supply(&reason, inputs), || ChosenStep::to_meet(&reason, inputs));
        let labels = || {
            let names = finding.missing.iter().filter_map(|it| FactName::new(snake(it)).ok());
            let names = names.filter(|it| *it != rulebook::ProcessStep::TRACKED_FROM).take(2);
            names.map(|it| format!("\"{}\"", policy.dictionary().label(&it))).join(" or ")
        };
        let (why, step) = match cause {
            // Any other event that starts a time limit, such as a placement, needs no step from staff.
            NotCheckedCause::NotStarted => (
                format!("Its time limit does not start until {} is recorded.", labels()),
                Some(supply()?),
            ),
            NotCheckedCause::NotInRecords => {
                let names = Some(labels()).filter(|it| !it.is_empty());
                let names = names.unwrap_or_else(|| "whether it was done".to_owned());
                (format!("The records do not show {names}."), supply().or_else(meet))
            }
            NotCheckedCause::InCaseSystem => (
                format!("{} If the case system has it, no one needs to copy it.", finding.message),
                Some(meet().or_else(supply)?),
            ),
            NotCheckedCause::BeforeFirstDay => {
                let when = reason.due_on.map(|on| format!(" on {},", long_date(on)));
                let when = when.unwrap_or_default();
                let why = format!("It was due{when} before staff began to record such steps here.");
                (why, meet().or_else(supply))
            }
        };
        let clause = policy.clause(finding.clauses.first()?)?;
        Some(Self {
            cause,
            clause: Some(clause.id.to_string()),
            says: clause.says.clone(),
            why,
            step: step.map(|it| NextStep::new(&it, policy)),
        })
    }

    fn of_warning(words: &str, inputs: &StepInputs<'_>) -> Option<Self> {
        let of_plan = (words == undated::NOT_CHECKED).then_some(fact::OPTION_CHOSEN_ON);
        let mut finding = Finding::new(Code::new("not_in_records").ok()?, Effect::Flag, words);
        finding.missing.extend(fact_of_unseen(words).or(of_plan).map(camel));
        let step = ChosenStep::to_supply(
            &Reason::of(&[&finding], AssessmentPart::Unknown, inputs.as_of)?,
            inputs,
        );
        let (first, rest) = words.split_at_checked(1)?;
        Some(Self {
            cause: NotCheckedCause::NotInRecords,
            clause: None,
            says: format!("{}{rest}.", first.to_uppercase()),
            why: match of_plan {
                Some(_) => "The council's files do not show the day of this child's plan.",
                None => "The council's files do not show this.",
            }
            .to_owned(),
            step: step.map(|it| NextStep::new(&it, inputs.policy)),
        })
    }
}

fn matter(finding: &Finding) -> &Code {
    finding.matter.as_ref().unwrap_or(&finding.code)
}
