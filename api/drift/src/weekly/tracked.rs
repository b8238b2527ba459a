//! What the list by stage and the weekly page say about a child: the stage, the warnings of drift, and the questions about the record.

use chrono::NaiveDate;
use permanence_core::Finding;
use permanence_core::care::EndReason;
use permanence_core::weekly::{
    Assessment, AssessmentPart, Basis, Outlook, Practice, Present, Progress, Reason, Stage, Wait,
    WaitState, Window,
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
    /// `None` unless the child is in care.
    pub progress: Option<Progress>,
    pub wait: Option<Wait>,
    /// The order with which the child left care last time, if it gave them a permanent home.
    pub(crate) earlier_order: Option<&'static str>,
    /// What the warnings need and no file shows.
    pub(crate) unseen: Vec<&'static str>,
    /// The last day of the oldest data on which the child's results depend.
    pub(crate) all_known_to: Option<NaiveDate>,
    /// The stage as a reason.
    pub(crate) stage: Option<Reason>,
    /// The warnings, the most telling first.
    pub(crate) waiting: Vec<Reason>,
    /// The first day of the longest of these waits.
    pub(crate) waiting_since: Option<NaiveDate>,
    /// The warnings that are accepted until a review date.
    pub(crate) accepted: Vec<Reason>,
    /// Probable gaps in the record.
    pub(crate) questions: Vec<Reason>,
    /// Only for a child whom the weekly page names.
    pub(crate) picture: Option<Box<Timeline>>,
}

impl Tracked {
    /// `now` is the assessment under the law and the policy.
    pub(crate) fn of(
        seen: &Evaluated,
        now: &Assessment,
        window: Window,
        reports: &[ReportOn],
    ) -> Self {
        let Assessment { overdue: mut warnings, mut accepted, .. } =
            assess_warnings(seen, window, reports);
        for reasons in [&mut warnings, &mut accepted] {
            reasons
                .sort_by_key(|reason| seen.warnings.iter().position(|it| it.code == reason.code));
            for reason in reasons {
                reason.part = AssessmentPart::Warning;
            }
        }
        let (asked, waiting): (Vec<_>, Vec<_>) =
            warnings.into_iter().partition(|it| it.matter == Practice::SAME_CARER);
        let open = seen.warnings.iter().filter(|it| waiting.iter().any(|own| own.code == it.code));
        let mut tracked = Self {
            stage: seen.progress.as_ref().and_then(Progress::reason),
            progress: seen.progress.clone(),
            wait: seen.wait.clone(),
            earlier_order: earlier_order(seen),
            unseen: seen.unseen.clone(),
            all_known_to: seen.all_known_to,
            waiting_since: open.filter_map(|it| it.since).min(),
            waiting,
            accepted,
            questions: [questions(seen.progress.as_ref(), now), asked].concat(),
            picture: None,
        };
        if tracked.is_named(now) {
            let born = seen.outlook.situation.date_of_birth;
            tracked.picture = picture(&seen.timeline, born, window.as_of).map(Box::new);
        }
        tracked
    }

    /// The matter whose step is also that of the child's stage.
    pub(super) fn pressing<'a>(&'a self, now: &'a Assessment) -> Option<&'a Reason> {
        let asked = self.questions.iter().find(|it| it.matter == Practice::SAME_CARER);
        self.waiting.first().or(now.overdue.first()).or(asked)
    }

    /// The warning that is the same delay as the whole wait, unless that wait is news in itself.
    pub(super) fn slow_step(&self) -> Option<&Reason> {
        let is_step = |it: &&Reason| it.matter != Practice::WHOLE_WAIT && it.matter != MOVES;
        self.waiting.iter().find(is_step).filter(|_| !self.has_lost_home())
    }

    /// Whether the weekly page names the child.
    pub(crate) fn is_named(&self, now: &Assessment) -> bool {
        !(self.waiting.is_empty() && self.questions.is_empty() && now.overdue.is_empty())
    }

    /// `None` unless the child is in care.
    pub(crate) fn present(&self) -> Option<&Present> {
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

/// The whole wait and a slow step are the same delay, so a report on one counts for the other.
fn assess_warnings(seen: &Evaluated, window: Window, reports: &[ReportOn]) -> Assessment {
    let warnings = &seen.warnings[..];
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
        now.overdue.iter().filter(|it| is_settled && it.matter == PLAN).map(|it| Reason {
            message: "No plan is recorded, although the placement is long-term. Was one agreed?"
                .to_owned(),
            ..it.clone()
        });
    let gaps = now
        .unknown
        .iter()
        .filter(|it| it.basis == Basis::Records && !GAPS.contains(&it.code.as_str()))
        .cloned();
    let unlisted = now.unknown.iter().filter(|it| it.code == UNLISTED_PLACEMENT).map(|it| Reason {
        message: "The child is under 16, in a type of placement that the law does not list. Is it lawful?".to_owned(),
        ..it.clone()
    });
    unlisted.chain(gaps).chain(no_plan).collect()
}

fn earlier_order(seen: &Evaluated) -> Option<&'static str> {
    match seen.timeline.times_in_care().iter().rfind(|it| it.ended_on.is_some())?.end? {
        end if end.is_adoption() => Some("an adoption order"),
        end if end.is_special_guardianship() => Some("a special guardianship order"),
        EndReason::ChildArrangementsOrder => Some("a child arrangements order"),
        _ => None,
    }
}
