//! What the tracker and page one say about a child: the stage, the warnings of drift, and the questions about the record.

use chrono::NaiveDate;
use permanence_core::weekly::{Assessment, Basis, Outlook, Progress, Reason, Stage, Window};
use permanence_pages::timeline::Timeline;

use super::outlook::Evaluated;
use super::picture::picture;
use super::service::assess;
use crate::weekly::store::ReportOn;

const PLAN: &str = "permanence_plan";

#[derive(Default)]
pub struct Tracked {
    /// `None` unless the child is in care.
    pub progress: Option<Progress>,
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
    /// Only for a child whom page one names.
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
        let warnings = Outlook { findings: seen.warnings.clone(), ..Outlook::default() };
        let Assessment { overdue: mut waiting, accepted, .. } = assess(&warnings, window, reports);
        waiting.sort_by_key(|reason| seen.warnings.iter().position(|it| it.code == reason.code));
        let open = seen.warnings.iter().filter(|it| waiting.iter().any(|own| own.code == it.code));
        let pressing = waiting.first().or(now.overdue.first());
        let mut tracked = Self {
            stage: seen.progress.as_ref().and_then(|progress| progress.reason(pressing)),
            progress: seen.progress.clone(),
            all_known_to: seen.all_known_to,
            waiting_since: open.filter_map(|it| it.since).min(),
            waiting,
            accepted,
            questions: questions(seen.progress.as_ref(), now),
            picture: None,
        };
        if tracked.is_named(now) {
            let born = seen.outlook.situation.date_of_birth;
            tracked.picture = picture(&seen.timeline, born, window.as_of).map(Box::new);
        }
        tracked
    }

    /// Whether page one names the child.
    pub(crate) fn is_named(&self, now: &Assessment) -> bool {
        !(self.waiting.is_empty() && self.questions.is_empty() && now.overdue.is_empty())
    }

    /// Whether an overdue matter is more likely a gap in the record.
    pub fn is_question(&self, reason: &Reason) -> bool {
        self.questions.iter().any(|it| it.matter == reason.matter)
    }
}

fn questions(progress: Option<&Progress>, now: &Assessment) -> Vec<Reason> {
    let is_settled =
        progress.is_some_and(|it| it.stage == Stage::Settled && it.has_plan != Some(true));
    let no_plan =
        now.overdue.iter().filter(|it| is_settled && it.matter == PLAN).map(|it| Reason {
            message: "No plan is recorded, although the placement is long-term. Was one agreed?"
                .to_owned(),
            next_step: "Record the plan, or agree one at the next review.".to_owned(),
            ..it.clone()
        });
    let gaps = now.unknown.iter().filter(|it| it.basis == Basis::Records).cloned();
    gaps.chain(no_plan).collect()
}
