//! Asks the law and the policy about children: on the day of the list, and at the end of its window.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::child::Child;
use permanence_cases::facts::contradictions::Contradiction;
use permanence_core::care::Timeline;
use permanence_core::evaluator::Extent;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Outlook, Practice, Progress, Situation, Window};
use permanence_core::{Answer, Capability, FactName, Finding};
use permanence_host::plugins::{Asked, Council, EvaluateError};
use permanence_service::calendar::Calendar;
use permanence_service::fact_sheet::not_accepted;
use permanence_service::{CouncilContext, ServiceError};

use super::sources::all_known_to;
use super::unchecked::{Reach, Unchecked};

/// What the law, the policy and the warnings of drift say about a child.
pub(crate) struct Evaluated {
    pub outlook: Outlook,
    pub progress: Option<Progress>,
    pub warnings: Vec<Finding>,
    pub unchecked: Unchecked,
    pub timeline: Timeline,
    pub all_known_to: Option<NaiveDate>,
    pub contradiction: Option<Contradiction>,
}

/// The sittings that the questions of a day need.
pub(crate) async fn calendar(
    context: &CouncilContext,
    as_of: chrono::NaiveDate,
) -> Result<Calendar, ServiceError> {
    Calendar::of(context, context.policy(as_of)?, &[Capability::Exceptions], as_of).await
}

/// One for each child, in the same order. It is computed on the current thread.
pub(crate) fn evaluate(
    context: &CouncilContext,
    calendar: &Calendar,
    children: &[Child],
    window: Window,
) -> Result<Vec<Evaluated>, ServiceError> {
    let (council, policy) = (&context.council, context.policy(window.as_of)?);
    let practice = Practice::of(policy).ok_or(EvaluateError::ServerFault)?;
    let asked = children.iter().map(|child| questions(council, policy, calendar, child, window));
    let asked: Vec<ChildQuestions> = asked.collect::<Result<_, _>>()?;
    let now: Vec<&Asked> = asked.iter().map(|it| &it.now).collect();
    let ahead: Vec<&Asked> =
        asked.iter().map(|it| &it.ahead).filter(|_| window.weeks > 0).collect();
    let wanted = [(Capability::Exceptions, Extent::Findings)];
    let now = council.evaluate_several_here(wanted, &now)?;
    let mut ahead = council.evaluate_several_here(wanted, &ahead)?.into_iter();
    let seen = asked.into_iter().zip(now).map(|(child, [Answer { mut findings, .. }])| {
        findings.extend(not_accepted(policy, Capability::Exceptions, &child.rejected));
        let ahead = ahead.next().map(|[answer]| answer.findings).unwrap_or_default();
        let unchecked = child.unchecked(&findings, policy);
        let (facts, timeline) = (&child.now.question.facts, child.timeline);
        let progress = Progress::of(facts, &timeline, window.as_of);
        let warnings =
            progress.iter().flat_map(|it| practice.findings(it, facts, &timeline, window.as_of));
        Evaluated {
            warnings: warnings.collect(),
            progress,
            unchecked,
            outlook: Outlook { situation: child.situation, findings, ahead },
            timeline,
            all_known_to: child.all_known_to,
            contradiction: child.contradiction,
        }
    });
    Ok(seen.collect())
}

/// What the list asks about a child.
pub(crate) struct ChildQuestions {
    pub situation: Situation,
    /// The facts whose values the dictionary does not accept.
    pub rejected: BTreeSet<FactName>,
    /// On the day of the list.
    pub now: Asked,
    /// At the end of its window.
    pub ahead: Asked,
    timeline: Timeline,
    reach: Reach,
    all_known_to: Option<NaiveDate>,
    contradiction: Option<Contradiction>,
}

impl ChildQuestions {
    pub(crate) fn unchecked(&self, findings: &[Finding], policy: &Policy) -> Unchecked {
        self.reach.unchecked(findings, &self.rejected, policy)
    }
}

/// The questions to an edition, with the facts of its dictionary and the council's settings.
pub(crate) fn questions(
    council: &Council,
    policy: &Policy,
    calendar: &Calendar,
    child: &Child,
    window: Window,
) -> Result<ChildQuestions, ServiceError> {
    let sheet = child.open_work(policy.dictionary(), window.as_of)?;
    let (mut facts, rejected) = sheet.facts_and_rejected();
    calendar.add_to(policy, &mut facts);
    let mut situation = Situation::of(&facts);
    situation.known_to = sheet.complete.synced_to.or(situation.known_to);
    if situation.is_involved.is_none() && begins_after(child, window.as_of) {
        situation.is_involved = Some(false);
    }
    let edition = policy.rulebook.edition.id.clone();
    let now = Asked { edition, ..council.ask(window.as_of, facts) };
    let mut ahead = now.clone();
    ahead.question.as_of = window.day_ahead(&situation);
    Ok(ChildQuestions {
        situation,
        rejected,
        now,
        ahead,
        reach: Reach::of(&sheet),
        all_known_to: all_known_to(&sheet),
        contradiction: sheet.contradiction(),
        timeline: sheet.timeline,
    })
}

/// Whether all records of the child's care are later than a day.
fn begins_after(child: &Child, day: NaiveDate) -> bool {
    let listed = child.listed.iter().flat_map(|list| &list.facts).filter_map(|it| it.holds_from);
    let days = child.events.iter().filter_map(|event| event.started_on).chain(listed);
    days.min().is_some_and(|first| first > day)
}
