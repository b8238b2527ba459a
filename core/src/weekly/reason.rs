//! One reason for which a child is on the weekly list. It combines the findings of one matter (a group of clauses on one subject)
//! into a message, a due date and a next step.

use chrono::{Datelike as _, NaiveDate};
use serde::{Deserialize, Serialize};

use crate::lists::distinct;
use crate::rulebook::RuleId;
use crate::{Certainty, ClauseId, Code, Finding, statute};

/// Where a reason comes from: a duty in `law`, the council's own `policy`, or a gap in the child's basic `records`.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "openapi", derive(utoipa::ToSchema))]
#[serde(rename_all = "snake_case")]
pub enum Basis {
    /// The records lack what all rules need.
    Records,
    /// A legal duty.
    Law,
    /// The council's policy.
    Policy,
}

/// The part of a child's assessment that a reason is in.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum AssessmentPart {
    /// A duty that is overdue, or whose delay is accepted.
    Duty,
    /// A duty whose time limit is near.
    DueSoon,
    /// Missing data, or a question about the records.
    Unknown,
    /// A warning of drift.
    Warning,
    /// The child's stage.
    Stage,
}

/// A reason for which a child is on a list.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Reason {
    /// The part of the assessment. Together with the matter and the code, it identifies a reason of a child.
    pub part: AssessmentPart,
    /// What it is about.
    pub matter: Code,
    /// Code of its main finding.
    pub code: Code,
    /// Where the main finding comes from.
    pub basis: Basis,
    /// The reason as a sentence.
    pub message: String,
    /// The clauses of all its findings, those of the main finding first.
    pub clauses: Vec<ClauseId>,
    /// The last day in time.
    pub due_on: Option<NaiveDate>,
    /// How sure it is.
    pub certainty: Certainty,
    /// The last day of the data that it rests on.
    pub known_to: Option<NaiveDate>,
    /// What to do, if a rule or the server says so.
    pub next_step: Option<String>,
    /// The rule that gives the next step, or else the rule of the main finding.
    pub rule: Option<RuleId>,
    /// The day on which the clock of the main finding started.
    pub since: Option<NaiveDate>,
    /// The role that is to take the next step, if a rule names one.
    pub owner: Option<Code>,
    /// The facts that would settle it.
    pub missing: Vec<String>,
    /// The review date of an accepted delay.
    pub accepted_until: Option<NaiveDate>,
}

impl Reason {
    /// Number of days after the due date; `None` if there is no due date, or it has not passed.
    pub fn days_overdue(&self, as_of: NaiveDate) -> Option<u32> {
        u32::try_from((as_of - self.due_on?).num_days()).ok().filter(|days| *days > 0)
    }

    /// Combines the findings of one matter. The main one is that of the law, otherwise the one that was due first.
    pub fn of(findings: &[&Finding], part: AssessmentPart, as_of: NaiveDate) -> Option<Self> {
        let mut findings = findings.to_vec();
        findings.sort_by_key(|it| (basis(it, as_of), due_on(it).unwrap_or(NaiveDate::MAX)));
        let main = *findings.first()?;
        let with_step = findings.iter().copied().find(|it| it.next_step.is_some()).unwrap_or(main);
        Some(Self {
            part,
            matter: matter(main).clone(),
            code: main.code.clone(),
            basis: basis(main, as_of),
            message: main.message.clone(),
            clauses: distinct(findings.iter().flat_map(|it| &it.clauses).cloned()),
            due_on: due_on(main),
            certainty: main.certainty,
            known_to: main.known_to,
            next_step: with_step.next_step.clone(),
            rule: with_step.rule,
            since: main.since,
            owner: findings.iter().find_map(|it| it.responsible_role.clone()),
            missing: distinct(findings.iter().flat_map(|it| &it.missing).cloned()),
            accepted_until: None,
        })
    }

    /// Rewords the reason as a reminder, because a rule's own message speaks of a limit that has already run out.
    pub(super) fn due_soon(self, as_of: NaiveDate) -> Self {
        let Some(due) = self.due_on else { return self };
        let (label, day) = (self.matter.label(), long_date(due));
        if due < as_of {
            let message = format!(
                "{label}: the time limit ended on {day}, too recently for the data to show whether it was met."
            );
            return Self { message, ..self };
        }
        let message = format!("{label}: the time limit ends on {day}.");
        Self { message, missing: Vec::new(), ..self }
    }
}

/// A date as people write it, such as "2 March 2026".
pub fn long_date(day: NaiveDate) -> String {
    day.format("%-d %B %Y").to_string()
}

/// The time between two days as people say it, such as "2 years 3 months" or "5 weeks". It is rounded down.
pub fn length(from: NaiveDate, to: NaiveDate) -> String {
    let month_of = |day: NaiveDate| i64::from(day.year()) * 12 + i64::from(day.month());
    let months = month_of(to) - month_of(from) - i64::from(to.day() < from.day());
    let days = (to - from).num_days().max(0);
    let counted = |count: i64, unit: &str| match count {
        1 => format!("1 {unit}"),
        _ => format!("{count} {unit}s"),
    };
    match (months / 12, months % 12) {
        _ if days < 14 => counted(days, "day"),
        (0, ..3) => counted(days / 7, "week"),
        (0, months) => counted(months, "month"),
        (years, 0) => counted(years, "year"),
        (years, months) => format!("{} {}", counted(years, "year"), counted(months, "month")),
    }
}

pub(super) fn matter(finding: &Finding) -> &Code {
    finding.matter.as_ref().unwrap_or(&finding.code)
}

pub(super) fn due_on(finding: &Finding) -> Option<NaiveDate> {
    // With a limit of zero, the due date is the day of the event, not the day before it.
    let at_once = finding.since.filter(|day| Some(*day) == finding.ran_out_on);
    finding.due_on.max(at_once).or_else(|| finding.ran_out_on?.pred_opt().max(finding.since))
}

pub(super) fn basis(finding: &Finding, as_of: NaiveDate) -> Basis {
    let is_law = |id: &ClauseId| statute::on(as_of).is_some_and(|law| law.clause(id).is_some());
    if finding.clauses.iter().any(is_law) { Basis::Law } else { Basis::Policy }
}
