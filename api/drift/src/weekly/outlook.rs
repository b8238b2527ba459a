//! Evaluates the law, the council's policy and the warnings of drift for the children on the weekly list.
//!
//! Each child is evaluated twice: for the day of the list, and for the end of the window that "due soon" looks ahead
//! to.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_cases::facts::absence::Absent;
use permanence_cases::facts::child::Child;
use permanence_cases::syncs::{Syncs, is_quiet};
use permanence_core::care::{CareState, Involvement, Timeline};
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::evaluator::Extent;
use permanence_core::rulebook::{Policy, ProcessStep};
use permanence_core::weekly::{
    Assessment, Outlook, Practice, Progress, Reason, Situation, Wait, Window,
};
use permanence_core::{Answer, Capability, FactName, FactValue, Facts, Finding};
use permanence_host::plugins::{Council, EditionQuestion, EvaluateError};
use permanence_panel::due_work::postponed::{OverdueRequests, overdue_requests};
use permanence_service::calendar::Calendar;
use permanence_service::fact_sheet::not_accepted;
use permanence_service::{CouncilContext, ServiceError};

use super::earlier::was_open;
use super::families::SiblingLinks;
use super::service::assess;
use super::sources::{absence, gap_in_episode, question};
use super::store::ReportOn;
use super::unchecked::{SourceReach, Unchecked, take_earlier_steps};
use super::undated;
use crate::steps::remedy::Remedies;

/// What the law, the policy and the warnings of drift say about a child.
pub(crate) struct Evaluated {
    pub outlook: Outlook,
    pub progress: Option<Progress>,
    pub wait: Option<Wait>,
    pub warnings: Vec<Finding>,
    /// Descriptions of the data that the warnings need and that no file contains.
    pub unavailable: Vec<&'static str>,
    pub kin: SiblingLinks,
    pub unchecked: Unchecked,
    pub timeline: Timeline,
    pub all_known_to: Option<NaiveDate>,
    pub care: CareState,
    /// The doubts about the records, and the gaps in them.
    of_records: Vec<Reason>,
    pub remedies: Remedies,
    /// Whether a running sync leaves the child out. Their question then depends on how many others it leaves out.
    pub is_left_out: bool,
    /// Whether the case was open, or is closed and in doubt.
    pub is_listed: bool,
    /// See [`Sheet::rests_from`](permanence_cases::facts::sheet::Sheet::rests_from).
    pub rests_from: Option<NaiveDate>,
    /// The facts from the child's own records, if the case is open.
    pub own_facts: Option<Facts>,
}

impl Evaluated {
    /// The findings as reasons, with the doubts about the records.
    pub(crate) fn assess(&self, window: Window, reports: &[ReportOn]) -> Assessment {
        let mut assessment = assess(&self.outlook, window, reports);
        assessment.unknown.extend(self.of_records.iter().cloned());
        assessment
    }
}

/// The records of the whole council that the evaluation of a child needs, loaded once for a batch of children.
pub(crate) struct CouncilRecords {
    calendar: Calendar,
    overdue: OverdueRequests,
    syncs: Syncs,
}

impl CouncilRecords {
    pub(crate) async fn load(
        context: &CouncilContext,
        children: &[Child],
        as_of: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let today = context.services.today();
        let mut syncs = Syncs::default();
        if children.iter().any(|it| it.may_be_quiet(as_of.min(today))) {
            let read = context
                .work()
                .list(async move |conn, it| Syncs::load(conn, &it.council, today).await);
            syncs = Box::pin(read).await?;
        }
        Ok(Self {
            syncs,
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

/// Which children the rules are evaluated for.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum EvaluatedCases {
    All,
    /// Only the children whom the lists include. The others, such as most closed cases, get no findings.
    Listed,
}

/// Evaluates the children on the current thread, and returns the results in the same order. `today` is the day on
/// which their records are read.
pub(crate) fn evaluate(
    context: &CouncilContext,
    CouncilRecords { calendar, overdue, syncs }: &CouncilRecords,
    children: &[Child],
    window: Window,
    today: NaiveDate,
    whom: EvaluatedCases,
) -> Result<Vec<Evaluated>, ServiceError> {
    let (council, policy) = (&context.council, context.policy(window.as_of)?);
    let practice = Practice::of(policy).ok_or(EvaluateError::ServerFault)?;
    let asked =
        children.iter().map(|child| questions(council, policy, calendar, child, window, today));
    let mut asked: Vec<ChildQuestions> = asked.collect::<Result<_, _>>()?;
    if let Ok(name) = FactName::new(ProcessStep::WITH_EARLIER) {
        for child in &mut asked {
            child.now.question.facts.insert(name.clone(), FactValue::Boolean(true));
        }
    }
    let is_asked = |child: &ChildQuestions| {
        child.is_listed || (whom == EvaluatedCases::All && !child.is_carer)
    };
    let listed = asked.iter().filter(|it| is_asked(it));
    let now: Vec<&EditionQuestion> = listed.clone().map(|it| &it.now).collect();
    let ahead: Vec<&EditionQuestion> =
        listed.map(|it| &it.ahead).filter(|_| window.weeks > 0).collect();
    let wanted = [(Capability::Exceptions, Extent::Findings)];
    let mut now = council.evaluate_several_here(wanted, &now)?.into_iter();
    let mut ahead = council.evaluate_several_here(wanted, &ahead)?.into_iter();
    let (needs_day, chosen_on) = (undated::needs_day(policy), camel(fact::OPTION_CHOSEN_ON));
    let evaluated = asked.into_iter().zip(children).map(|(mut child, Child { case, .. })| {
        let of = |answer: Option<[Answer; 1]>| answer.map(|[it]| it.findings).unwrap_or_default();
        let (mut findings, ahead) = match is_asked(&child) {
            true => (of(now.next()), of(ahead.next())),
            false => (Vec::new(), Vec::new()),
        };
        findings.extend(not_accepted(policy, Capability::Exceptions, &child.rejected));
        let earlier = take_earlier_steps(&child.now.question, &mut findings);
        let mut unchecked = child.unchecked(&findings, policy);
        unchecked.add_earlier_steps(&earlier);
        if whom == EvaluatedCases::All {
            unchecked.earlier = earlier;
        }
        let is_named = || findings.iter().any(|it| it.missing.contains(&chosen_on));
        if needs_day && child.reach.has_later_undated_plan(&child.now.question.facts) && !is_named()
        {
            child.of_records.extend(undated::gap(&child.situation));
        }
        let is_counted =
            needs_day && child.reach.has_earlier_undated_plan(&child.now.question.facts);
        let absent = child.absent.as_ref().filter(|it| it.is_question(syncs));
        child.of_records.extend(absent.and_then(|it| absence(it, &child.situation)));
        child.remedies.is_absent = absent.is_some();
        // A report from files has no feed to end.
        child.remedies.has_quiet_feed &= !context.services.store.is_temporary();
        findings.extend(
            overdue.get(&case.id).filter(|_| child.is_listed).into_iter().flatten().cloned(),
        );
        let progress = child.progress();
        let (facts, timeline) = (&child.now.question.facts, child.timeline);
        let warnings =
            progress.iter().flat_map(|it| practice.findings(it, facts, &timeline, window.as_of));
        Evaluated {
            warnings: warnings.collect(),
            wait: progress.as_ref().map(|it| practice.wait(it, facts, &timeline, window.as_of)),
            unavailable: progress
                .iter()
                .flat_map(|it| Practice::not_checked(it, facts, &timeline, window.as_of))
                .chain(is_counted.then_some(undated::NOT_CHECKED))
                .collect(),
            kin: child.kin,
            progress,
            unchecked,
            outlook: Outlook { situation: child.situation, findings, ahead },
            timeline,
            all_known_to: child.all_known_to,
            care: child.care,
            of_records: child.of_records,
            remedies: child.remedies,
            is_left_out: child.absent.is_some() && syncs.is_running(),
            is_listed: child.is_listed,
            rests_from: child.rests_from,
            own_facts: child.own_facts,
        }
    });
    Ok(evaluated.collect())
}

/// The policy questions about one child, with what their results are combined with.
pub(crate) struct ChildQuestions {
    pub situation: Situation,
    /// The facts whose values the dictionary does not accept.
    pub rejected: BTreeSet<FactName>,
    /// The question for the day of the list.
    pub now: EditionQuestion,
    /// The question for the end of the list's window.
    pub ahead: EditionQuestion,
    timeline: Timeline,
    reach: SourceReach,
    kin: SiblingLinks,
    all_known_to: Option<NaiveDate>,
    care: CareState,
    of_records: Vec<Reason>,
    remedies: Remedies,
    absent: Option<Absent>,
    is_listed: bool,
    rests_from: Option<NaiveDate>,
    own_facts: Option<Facts>,
    /// Whether the case is a carer's, to which no rule about children applies.
    is_carer: bool,
}

impl ChildQuestions {
    pub(crate) fn progress(&self) -> Option<Progress> {
        Progress::of(&self.now.question.facts, &self.timeline, self.now.question.as_of)
    }

    pub(crate) fn unchecked(&self, findings: &[Finding], policy: &Policy) -> Unchecked {
        self.reach.unchecked(&self.now.question, findings, &self.rejected, policy)
    }
}

/// Builds the questions about a child for one edition of the policy, with the facts of its dictionary and the
/// council's settings.
pub(crate) fn questions(
    council: &Council,
    policy: &Policy,
    calendar: &Calendar,
    child: &Child,
    window: Window,
    today: NaiveDate,
) -> Result<ChildQuestions, ServiceError> {
    let sheet = child.open_work(policy.dictionary(), window.as_of)?;
    let (mut facts, rejected) = sheet.facts_and_rejected();
    let own_facts = child.case.closed_on.is_none().then(|| facts.clone());
    calendar.add_to(policy, &mut facts);
    let mut situation = Situation::of(&facts);
    situation.known_to = sheet.complete.episodes.to.or(situation.known_to);
    if situation.is_involved.is_none() && begins_after(child, window.as_of) {
        situation.is_involved = Some(false);
    }
    let care = sheet.care_with(&facts, today);
    let doubts = sheet.doubts(care).into_iter();
    let mut of_records: Vec<Reason> = doubts.filter_map(|it| question(it, &situation)).collect();
    let involvement = Involvement::of(&facts, window.as_of);
    let gaps = sheet.gaps_in_episode(involvement).into_iter();
    of_records.extend(gaps.filter_map(|name| gap_in_episode(name, &situation)));
    let day = window.as_of.min(today);
    let (absent, mut remedies) = (sheet.absent(&facts, day), Remedies::of(&sheet, care));
    remedies.has_quiet_feed =
        sheet.complete.is_fed && sheet.complete.episodes.to.is_some_and(|to| is_quiet(to, day));
    let edition = policy.rulebook.edition.id.clone();
    let now = EditionQuestion { edition, ..council.ask(window.as_of, facts) };
    let (mut ahead, is_carer) = (now.clone(), child.is_stated_carer());
    ahead.question.as_of = window.day_ahead(&situation);
    Ok(ChildQuestions {
        situation,
        rejected,
        now,
        ahead,
        reach: SourceReach::of(&sheet),
        kin: SiblingLinks::of(&sheet),
        all_known_to: sheet.all_known_to(),
        care,
        of_records,
        remedies,
        absent,
        is_listed: !is_carer && (was_open(&child.case, window.as_of) || care.doubt().is_some()),
        is_carer,
        rests_from: sheet.rests_from(care),
        own_facts,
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
