//! The weekly list of children who need attention. This file sorts the findings on a child into overdue, accepted, due soon and
//! unknown, with one reason for each matter (a group of clauses on one subject).
//!
//! The other files of this folder work out each child's stage on the permanence tracker, their wait for a permanent home, and the
//! warnings of drift.

mod circumstances;
mod course;
mod losses;
mod past;
mod practice;
mod progress;
mod rank;
mod reason;
mod situation;
mod timescale;
mod unseen;
mod wait;

use std::collections::BTreeMap;

use chrono::{Days, NaiveDate};

pub use circumstances::{Circumstances, Difference, PresentCircumstances};
pub use losses::lost_homes;
pub use past::{PastWait, Retrospect, WaitLimits};
pub use practice::Practice;
pub use progress::{Progress, Stage};
pub use rank::Rank;
pub use reason::{AssessmentPart, Basis, Reason, length, long_date};
pub use situation::Situation;
pub use unseen::fact_of_unseen;
pub use wait::{Wait, WaitState};

use crate::evaluation::Severity;
use crate::{Certainty, Code, Effect, Finding};

/// The day of a list, and how far it looks ahead.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Window {
    /// The day of the list.
    pub as_of: NaiveDate,
    /// Number of weeks in which a time limit is due soon.
    pub weeks: u8,
}

/// What the rules say about a child.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Outlook {
    /// The child on the day of the list.
    pub situation: Situation,
    /// The findings of that day.
    pub findings: Vec<Finding>,
    /// The findings on [`Window::day_ahead`], if nothing happens until then.
    pub ahead: Vec<Finding>,
}

/// The latest exception report on a finding.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Reported {
    /// The day of the report.
    pub on: NaiveDate,
    /// The review date, if the delay was accepted. The finding is on the list again from this day.
    pub accepted_until: Option<NaiveDate>,
}

/// The reasons for which a child is on each list, the most important first.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct Assessment {
    /// Time limits that are known to have run out.
    pub overdue: Vec<Reason>,
    /// Time limits that have run out, but whose delay is accepted until a review date.
    pub accepted: Vec<Reason>,
    /// Time limits that end within the window, or have just ended after the last day of the data.
    pub due_soon: Vec<Reason>,
    /// Questions that the records cannot settle.
    pub unknown: Vec<Reason>,
}

impl Window {
    /// The usual number of weeks.
    pub const WEEKS: u8 = 4;

    /// The last due date that counts as soon.
    pub fn last_day(self) -> NaiveDate {
        self.as_of.checked_add_days(self.length()).unwrap_or(self.as_of)
    }

    /// The day on which every limit of the window has run out. Duties end at 18, so it is before that birthday.
    pub fn day_ahead(self, child: &Situation) -> NaiveDate {
        let after = self.last_day().succ_opt().unwrap_or(self.as_of);
        let last_as_child = child.adult_on().and_then(|day| day.pred_opt());
        last_as_child.map_or(after, |last| after.min(last).max(self.as_of))
    }

    fn length(self) -> Days {
        Days::new(7 * u64::from(self.weeks))
    }

    /// Whether a due date is at most the length of the window before or after the day of the list.
    fn is_near(self, due: NaiveDate) -> bool {
        let first = self.as_of.checked_sub_days(self.length()).unwrap_or(self.as_of);
        (first..=self.last_day()).contains(&due)
    }
}

impl Reported {
    /// Whether the report is about this delay, and not about an earlier delay with the same code.
    pub fn covers(self, finding: &Finding) -> bool {
        finding.ran_out_on.is_none_or(|day| day <= self.on)
    }
}

impl Assessment {
    /// Sorts the findings on a child. `report` returns the latest report on a finding.
    pub fn of(
        outlook: &Outlook,
        window: Window,
        report: impl Fn(&Finding) -> Option<Reported>,
    ) -> Self {
        let as_of = window.as_of;
        let is_of_law = |finding: &Finding| reason::basis(finding, as_of) == Basis::Law;
        let mut assessment = Self::default();
        for findings in by_matter(outlook.findings.iter().filter(|it| is_known(it))) {
            let Some(reason) = Reason::of(&findings, AssessmentPart::Duty, as_of) else { continue };
            let mut accepted_until = review_date(findings.iter().copied(), &report);
            // A finding of the law counts as accepted only if the report was on a finding of the law.
            if reason.basis == Basis::Law {
                let of_law = findings.iter().copied().filter(|it| is_of_law(it));
                accepted_until = accepted_until.min(review_date(of_law, &report));
            }
            let accepted_until = accepted_until.filter(|until| as_of < *until);
            match accepted_until {
                Some(_) => assessment.accepted.push(Reason { accepted_until, ..reason }),
                None => assessment.overdue.push(reason),
            }
        }
        // A delay that is accepted under the policy does not hide a coming limit of the law.
        let is_listed = |finding: &Finding| {
            let is_same = |it: &&Reason| it.matter == *reason::matter(finding);
            let accepted = assessment.accepted.iter().find(is_same);
            assessment.overdue.iter().any(|it| is_same(&it))
                || accepted.is_some_and(|it| it.basis == Basis::Law || !is_of_law(finding))
        };
        let soon = outlook.ahead.iter().chain(&outlook.findings).filter(|finding| {
            reason::due_on(finding).is_some_and(|due| {
                let is_open =
                    finding.missing == [Finding::NEWER_DATA] || (is_known(finding) && due >= as_of);
                is_open && window.is_near(due) && !is_listed(finding)
            })
        });
        // The earliest limit of a matter is the one to meet, whether the law or the policy sets it.
        let soon = by_matter(soon)
            .into_iter()
            .filter_map(|it| Reason::of(&earliest(it), AssessmentPart::DueSoon, as_of));
        let soon: Vec<Reason> = soon.collect();
        // A delay under the policy does not hide an unknown finding of the law on the same matter.
        let is_asked = |reason: &Reason| {
            let mut late = assessment.overdue.iter().chain(&assessment.accepted);
            !late.any(|late_reason| {
                late_reason.matter == reason.matter
                    && (late_reason.basis == Basis::Law || reason.basis != Basis::Law)
            })
        };
        let unknown = by_matter(outlook.findings.iter().filter(|it| !is_known(it)));
        let unknown = unknown
            .iter()
            .filter_map(|findings| Reason::of(findings, AssessmentPart::Unknown, as_of));
        let unknown: Vec<Reason> = unknown.filter(is_asked).collect();
        assessment.due_soon = soon.into_iter().map(|reason| reason.due_soon(as_of)).collect();
        assessment.unknown = outlook.situation.gaps(as_of);
        assessment.unknown.extend(unknown);
        for reasons in [&mut assessment.overdue, &mut assessment.accepted, &mut assessment.unknown]
        {
            reasons.sort_by_key(|reason| (reason.basis, reason.due_on.unwrap_or(NaiveDate::MAX)));
        }
        assessment.due_soon.sort_by_key(|reason| (reason.due_on, reason.basis));
        assessment
    }

    /// The overdue reasons that were not late in an earlier assessment. A delay whose acceptance has ended is not new.
    pub fn new_since(&self, earlier: &Self) -> Vec<Reason> {
        self.overdue.iter().filter(|it| !earlier.is_late(&it.matter)).cloned().collect()
    }

    /// The delays in the assessment of an earlier day that have since ended. A delay that has only become unknown has not ended.
    pub fn resolved_since(&self, earlier: &Self, day: NaiveDate) -> Vec<Reason> {
        let late = earlier.overdue.iter().chain(&earlier.accepted);
        late.filter(|it| self.has_resolved(&it.matter, day)).cloned().collect()
    }

    /// Whether a matter that was late on an earlier day is known to have ended.
    pub fn has_resolved(&self, matter: &Code, day: NaiveDate) -> bool {
        let is_in_doubt = self.unknown.iter().any(|unknown| {
            (unknown.basis == Basis::Records
                && situation::DECIDE_DUTIES.iter().any(|name| unknown.missing == [*name]))
                || (unknown.matter == *matter && unknown.due_on.is_none_or(|due| due < day))
        });
        !self.is_late(matter) && !is_in_doubt
    }

    fn is_late(&self, matter: &Code) -> bool {
        self.overdue.iter().chain(&self.accepted).any(|reason| reason.matter == *matter)
    }
}

fn is_known(finding: &Finding) -> bool {
    finding.certainty != Certainty::CannotBeKnown
}

/// The review date of the latest report on some findings of one matter; `None` if another limit has run out since that report.
fn review_date<'a>(
    mut findings: impl Iterator<Item = &'a Finding> + Clone,
    report: impl Fn(&Finding) -> Option<Reported>,
) -> Option<NaiveDate> {
    let latest = findings.clone().filter_map(report).max_by_key(|it| (it.on, it.accepted_until))?;
    latest.accepted_until.filter(|_| findings.all(|it| latest.covers(it)))
}

/// The findings that ask for action, grouped by matter.
fn by_matter<'a>(findings: impl Iterator<Item = &'a Finding>) -> Vec<Vec<&'a Finding>> {
    let mut groups: BTreeMap<&Code, Vec<&Finding>> = BTreeMap::new();
    for finding in findings {
        if finding.severity != Severity::Information && finding.effect != Effect::Reason {
            groups.entry(reason::matter(finding)).or_default().push(finding);
        }
    }
    groups.into_values().collect()
}

fn earliest(mut findings: Vec<&Finding>) -> Vec<&Finding> {
    let first = findings.iter().filter_map(|finding| reason::due_on(finding)).min();
    findings.retain(|finding| reason::due_on(finding) == first);
    findings
}

#[cfg(test)]
mod tests;
