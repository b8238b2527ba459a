//! [`Tracked`]: what the weekly list shows about a child beyond overdue duties. That is the stage on the way to a
//! permanent home, the warnings of drift, and the questions about the records.

use chrono::NaiveDate;
use permanence_core::Finding;
use permanence_core::care::EndReason;
use permanence_core::weekly::{
    Assessment, AssessmentPart, Basis, Outlook, Practice, PresentCircumstances, Progress, Reason,
    Stage, Wait, WaitState, Window,
};
use permanence_pages::timeline::Timeline;

use super::outlook::Evaluated;
use super::picture::picture;
use super::service::latest_report;
use super::snapshot::Topic;
use super::sources::GAPS;
use crate::steps::UNLISTED_PLACEMENT;
use crate::weekly::store::ReportOn;

const PLAN: &str = "permanence_plan";
const MOVES: &str = "repeated_moves";

#[derive(Default)]
pub struct Tracked {
    /// The child's stage and plan; `None` unless the child is in care.
    pub progress: Option<Progress>,
    pub wait: Option<Wait>,
    /// The order with which the child left care last time, if it gave them a permanent home.
    pub(crate) earlier_order: Option<&'static str>,
    /// Descriptions of the data that the warnings need and that no file contains.
    pub(crate) unavailable: Vec<&'static str>,
    /// The last day of the oldest data on which the child's results depend.
    pub(crate) all_known_to: Option<NaiveDate>,
    /// The stage as a reason.
    pub(crate) stage: Option<Reason>,
    /// The warnings of drift, the most important first.
    pub(crate) waiting: Vec<Reason>,
    /// The first day of the longest of these waits.
    pub(crate) waiting_since: Option<NaiveDate>,
    /// The warnings that are accepted until a review date.
    pub(crate) accepted: Vec<Reason>,
    /// Probable gaps in the record.
    pub(crate) questions: Vec<Reason>,
    /// The drawn timeline. It is made only for a child whom the weekly page names.
    pub(crate) picture: Option<Box<Timeline>>,
}

impl Tracked {
    /// Builds it from a child's evaluation. `now` is the assessment under the law and the policy.
    pub(crate) fn of(
        evaluated: &Evaluated,
        now: &Assessment,
        window: Window,
        reports: &[ReportOn],
    ) -> Self {
        let Assessment { overdue: mut warnings, mut accepted, .. } =
            assess_warnings(evaluated, window, reports);
        for reasons in [&mut warnings, &mut accepted] {
            reasons.sort_by_key(|reason| {
                evaluated.warnings.iter().position(|it| it.code == reason.code)
            });
            for reason in reasons {
                reason.part = AssessmentPart::Warning;
            }
        }
        let (asked, waiting): (Vec<_>, Vec<_>) =
            warnings.into_iter().partition(|it| it.matter == Practice::SAME_CARER);
        let open =
            evaluated.warnings.iter().filter(|it| waiting.iter().any(|own| own.code == it.code));
        let mut tracked = Self {
            stage: evaluated.progress.as_ref().and_then(Progress::reason),
            progress: evaluated.progress.clone(),
            wait: evaluated.wait.clone(),
            earlier_order: earlier_order(evaluated),
            unavailable: evaluated.unavailable.clone(),
            all_known_to: evaluated.all_known_to,
            waiting_since: open.filter_map(|it| it.since).min(),
            waiting,
            accepted,
            questions: [questions(evaluated.progress.as_ref(), now), asked].concat(),
            picture: None,
        };
        if tracked.is_named(now) {
            let born = evaluated.outlook.situation.date_of_birth;
            tracked.picture = picture(&evaluated.timeline, born, window.as_of).map(Box::new);
        }
        tracked
    }

    /// The matter whose step is also that of the child's stage.
    pub(super) fn pressing<'a>(&'a self, now: &'a Assessment) -> Option<&'a Reason> {
        let asked = self.questions.iter().find(|it| it.matter == Practice::SAME_CARER);
        self.waiting.first().or(now.overdue.first()).or(asked)
    }

    /// The warning about one slow step, such as the wait for adopters, that explains the child's long overall wait.
    /// `None` if the child has lost a home, because that is the explanation then.
    pub(super) fn slow_step(&self) -> Option<&Reason> {
        let is_step = |it: &&Reason| it.matter != Practice::WHOLE_WAIT && it.matter != MOVES;
        self.waiting.iter().find(is_step).filter(|_| !self.has_lost_home())
    }

    /// Whether the weekly page names the child.
    pub(crate) fn is_named(&self, now: &Assessment) -> bool {
        !(self.waiting.is_empty() && self.questions.is_empty() && now.overdue.is_empty())
    }

    /// The child's present circumstances; `None` unless the child is in care.
    pub(crate) fn present(&self) -> Option<&PresentCircumstances> {
        self.progress.as_ref().map(|it| &it.present)
    }

    /// Whether the child has a permanent home, and no warning says that they still wait for something.
    pub fn is_settled(&self) -> bool {
        self.state() == Some(WaitState::HasHome) && self.waiting.is_empty()
    }

    /// Whether the child has lost a permanent home, and no review has followed.
    pub(crate) fn has_lost_home(&self) -> bool {
        self.progress.as_ref().is_some_and(|it| it.unreviewed_loss_on.is_some())
    }

    /// The whole wait in words, while the child has no permanent home.
    #[must_use]
    pub fn waiting_for(&self) -> Option<String> {
        self.wait.as_ref().filter(|it| it.state == WaitState::Waiting).map(|it| it.words.clone())
    }

    pub fn state(&self) -> Option<WaitState> {
        self.wait.as_ref().map(|it| it.state)
    }

    /// Each matter once, accepted or not. A duty that is shown as a question is still a duty.
    pub(crate) fn matters<'a>(
        &'a self,
        now: &'a Assessment,
    ) -> impl Iterator<Item = (Topic, &'a Reason)> {
        let duties = now.overdue.iter().chain(&now.accepted).map(|it| (Topic::Duty, it));
        let warnings = self.waiting.iter().chain(&self.accepted);
        let topic = |it: &Reason| {
            if it.matter == Practice::SAME_CARER { Topic::Question } else { Topic::Wait }
        };
        let questions = self
            .questions
            .iter()
            .filter(|it| now.overdue.iter().all(|duty| duty.matter != it.matter));
        duties
            .chain(warnings.map(move |it| (topic(it), it)))
            .chain(questions.map(|it| (Topic::Question, it)))
    }

    /// Whether an overdue matter counts as a breach of the law.
    pub(super) fn is_breach(&self, reason: &Reason) -> bool {
        reason.basis == Basis::Law && !self.is_question(reason)
    }

    /// Whether an overdue matter is more likely a gap in the record.
    pub fn is_question(&self, reason: &Reason) -> bool {
        self.questions.iter().any(|it| it.matter == reason.matter)
    }
}

/// Sorts the warnings into open and accepted. The overall wait and a slow step within it are the same delay, so a
/// report on either counts for both.
fn assess_warnings(evaluated: &Evaluated, window: Window, reports: &[ReportOn]) -> Assessment {
    let warnings = &evaluated.warnings[..];
    let is =
        |finding: &Finding, matter: &str| finding.matter.as_ref().is_some_and(|it| it == matter);
    let outlook = Outlook { findings: warnings.to_vec(), ..Outlook::default() };
    Assessment::of(&outlook, window, |finding| {
        let is_same_delay = |other: &&Finding| {
            let either = |matter| is(finding, matter) || is(other, matter);
            either(Practice::WHOLE_WAIT) && !either(MOVES)
        };
        let all = warnings.iter().filter(is_same_delay).chain([finding]);
        all.filter_map(|it| latest_report(it, window, reports)).max_by_key(|it| it.on)
    })
}

fn questions(progress: Option<&Progress>, now: &Assessment) -> Vec<Reason> {
    let is_settled = progress.is_some_and(|it| {
        (it.stage == Stage::Settled || it.is_settling) && it.has_plan != Some(true)
    });
    let no_plan =
        now.overdue.iter().filter(|it| is_settled && it.matter == PLAN).map(|duty| Reason {
            message: "No plan is recorded, although the placement is long-term. Was one agreed?"
                .to_owned(),
            ..duty.clone()
        });
    let gaps = now
        .unknown
        .iter()
        .filter(|it| it.basis == Basis::Records && !GAPS.contains(&it.code.as_str()))
        .cloned();
    let unlisted = now.unknown.iter().filter(|it| it.code == UNLISTED_PLACEMENT).map(|reason| Reason {
        message: "The child is under 16, in a type of placement that the law does not list. Is it lawful?".to_owned(),
        ..reason.clone()
    });
    unlisted.chain(gaps).chain(no_plan).collect()
}

fn earlier_order(evaluated: &Evaluated) -> Option<&'static str> {
    match evaluated.timeline.times_in_care().iter().rfind(|it| it.ended_on.is_some())?.end? {
        end if end.is_adoption() => Some("an adoption order"),
        end if end.is_special_guardianship() => Some("a special guardianship order"),
        EndReason::ChildArrangementsOrder => Some("a child arrangements order"),
        _ => None,
    }
}
