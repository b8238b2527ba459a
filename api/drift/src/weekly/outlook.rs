//! Asks the law and the policy about children: on the day of the list, and at the end of its window.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::child::Child;
use permanence_core::care::{CareState, Doubt, Timeline};
use permanence_core::contract::fact;
use permanence_core::evaluator::Extent;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Assessment, Outlook, Practice, Progress, Situation, Wait, Window};
use permanence_core::{Answer, Capability, FactName, Finding};
use permanence_host::plugins::{Asked, Council, EvaluateError};
use permanence_panel::due_work::postponed::{OverdueRequests, overdue_requests};
use permanence_service::calendar::Calendar;
use permanence_service::fact_sheet::not_accepted;
use permanence_service::{CouncilContext, ServiceError};

use super::earlier::was_open;
use super::families::Kin;
use super::service::assess;
use super::sources::{all_known_to, question};
use super::store::ReportOn;
use super::unchecked::{Reach, Unchecked};

/// What the law, the policy and the warnings of drift say about a child.
pub(crate) struct Evaluated {
    pub outlook: Outlook,
    pub progress: Option<Progress>,
    pub wait: Option<Wait>,
    pub warnings: Vec<Finding>,
    /// What the warnings need and no file shows.
    pub unseen: Vec<&'static str>,
    pub kin: Kin,
    pub unchecked: Unchecked,
    pub timeline: Timeline,
    pub all_known_to: Option<NaiveDate>,
    pub care: CareState,
    doubts: Vec<Doubt>,
    /// Whether the case was open, or is closed and in doubt.
    pub is_listed: bool,
}

impl Evaluated {
    /// The findings as reasons, with the doubts about the records.
    pub(crate) fn assess(&self, window: Window, reports: &[ReportOn]) -> Assessment {
        let mut assessment = assess(&self.outlook, window, reports);
        let situation = &self.outlook.situation;
        assessment.unknown.extend(self.doubts.iter().filter_map(|it| question(*it, situation)));
        assessment
    }
}

/// What the panels' records add to the questions of a day.
pub(crate) struct OfPanels {
    calendar: Calendar,
    overdue: OverdueRequests,
}

impl OfPanels {
    pub(crate) async fn load(
        context: &CouncilContext,
        children: &[Child],
        as_of: NaiveDate,
    ) -> Result<Self, ServiceError> {
        Ok(Self {
            calendar: Calendar::of(
                context,
                context.policy(as_of)?,
                &[Capability::Exceptions],
                as_of,
            )
            .await?,
            overdue: overdue_requests(context, children, as_of).await?,
        })
    }
}

/// Whom the rules are asked about.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Whom {
    All,
    /// The others get no findings. Most closed cases are among them.
    Listed,
}

/// One for each child, in the same order, as it is seen on the day `today`. It is computed on the current thread.
pub(crate) fn evaluate(
    context: &CouncilContext,
    OfPanels { calendar, overdue }: &OfPanels,
    children: &[Child],
    (window, today): (Window, NaiveDate),
    whom: Whom,
) -> Result<Vec<Evaluated>, ServiceError> {
    let (council, policy) = (&context.council, context.policy(window.as_of)?);
    let practice = Practice::of(policy).ok_or(EvaluateError::ServerFault)?;
    let asked =
        children.iter().map(|child| questions(council, policy, calendar, child, (window, today)));
    let asked: Vec<ChildQuestions> = asked.collect::<Result<_, _>>()?;
    let is_asked = |child: &ChildQuestions| child.is_listed || whom == Whom::All;
    let listed = asked.iter().filter(|it| is_asked(it));
    let now: Vec<&Asked> = listed.clone().map(|it| &it.now).collect();
    let ahead: Vec<&Asked> = listed.map(|it| &it.ahead).filter(|_| window.weeks > 0).collect();
    let wanted = [(Capability::Exceptions, Extent::Findings)];
    let mut now = council.evaluate_several_here(wanted, &now)?.into_iter();
    let mut ahead = council.evaluate_several_here(wanted, &ahead)?.into_iter();
    let seen = asked.into_iter().zip(children).map(|(child, Child { case, .. })| {
        let of = |answer: Option<[Answer; 1]>| answer.map(|[it]| it.findings).unwrap_or_default();
        let (mut findings, ahead) = match is_asked(&child) {
            true => (of(now.next()), of(ahead.next())),
            false => (Vec::new(), Vec::new()),
        };
        findings.extend(not_accepted(policy, Capability::Exceptions, &child.rejected));
        let unchecked = child.unchecked(&findings, policy);
        findings.extend(
            overdue.get(&case.id).filter(|_| child.is_listed).into_iter().flatten().cloned(),
        );
        let (facts, timeline) = (&child.now.question.facts, child.timeline);
        let progress = Progress::of(facts, &timeline, window.as_of);
        let warnings =
            progress.iter().flat_map(|it| practice.findings(it, facts, &timeline, window.as_of));
        Evaluated {
            warnings: warnings.collect(),
            wait: progress.as_ref().map(|it| practice.wait(it, facts, &timeline, window.as_of)),
            unseen: progress
                .iter()
                .flat_map(|it| Practice::not_checked(it, facts, &timeline, window.as_of))
                .collect(),
            kin: child.kin,
            progress,
            unchecked,
            outlook: Outlook { situation: child.situation, findings, ahead },
            timeline,
            all_known_to: child.all_known_to,
            care: child.care,
            doubts: child.doubts,
            is_listed: child.is_listed,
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
    kin: Kin,
    all_known_to: Option<NaiveDate>,
    care: CareState,
    doubts: Vec<Doubt>,
    is_listed: bool,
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
    (window, today): (Window, NaiveDate),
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
    let care = sheet.care(today);
    Ok(ChildQuestions {
        situation,
        rejected,
        now,
        ahead,
        reach: Reach::of(&sheet),
        kin: Kin::of(&sheet),
        all_known_to: all_known_to(&sheet),
        care,
        doubts: sheet.doubts(care),
        is_listed: was_open(&child.case, window.as_of) || care.doubt().is_some(),
        timeline: sheet.timeline,
    })
}

/// Whether all records of the child's care are later than a day.
fn begins_after(child: &Child, day: NaiveDate) -> bool {
    let facts = child.listed.iter().flat_map(|list| &list.facts);
    // The row of a short break that is booked has only the date of birth from an earlier day.
    let has_breaks = facts.clone().any(|it| it.name == fact::SHORT_BREAKS_STARTED_ON);
    let listed = facts.filter(|it| !has_breaks || it.name != fact::DATE_OF_BIRTH);
    let listed = listed.filter_map(|it| it.holds_from);
    let days = child.events.iter().filter_map(|event| event.started_on).chain(listed);
    days.min().is_some_and(|first| first > day)
}
