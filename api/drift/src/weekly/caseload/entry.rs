//! Builds an [`Entry`] for each child: the findings, reasons and next steps on one day. The list of findings and the
//! weekly list both read these entries, so each child is evaluated once.

use std::collections::HashMap;
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_cases::facts::prepared::{OpenWork, PreparedChild};
use permanence_cases::imported::confirmed_end;
use permanence_cases::record::{Case, CaseStatus};
use permanence_core::care::{ADULT_AGE, CareState, EndReason};
use permanence_core::code::snake;
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook;
use permanence_core::weekly::{Assessment, Difference, Reason, Situation, Window};
use permanence_core::{Certainty, Code, Finding};
use permanence_returns::LastRow;
use permanence_service::board::CaseFindings;
use permanence_service::{CouncilContext, ServiceError, case_people};
use permanence_store::ids::{CaseId, ExceptionReportId};

use crate::steps::sight::StepVisibility;
use crate::steps::store_dropped::{DroppedTask, dropped_tasks};
use crate::steps::{ChosenStep, StepInputs};
use crate::weekly::families::SiblingLinks;
use crate::weekly::notes::CarriedFromLastReport;
use crate::weekly::outlook::{CouncilRecords, EvaluatedCases, evaluate};
use crate::weekly::snapshot::Topic;
use crate::weekly::sources;
use crate::weekly::steps::{Reasons, Steps};
use crate::weekly::store::{ReportOn, is_of_law, reports_on};
use crate::weekly::tracked::Tracked;
use crate::weekly::unchecked::Unchecked;

/// A child on one day, with their findings and the reasons for each list.
pub struct Entry {
    /// The case without its `details`, which no list shows.
    pub case: Case,
    /// Whether the lists have the case: it was open on their day, or it is closed and the child may be in care.
    pub is_listed: bool,
    /// Whether its findings are among the council's: the case is open today, or was closed by the day of the list and is in doubt.
    pub(crate) is_in_caseload: bool,
    /// Whether the child is listed or is known to have left care. Only then does a reason that has gone count as
    /// resolved.
    pub(crate) is_accounted_for: bool,
    /// Whether an exception report can be made on one of its findings or warnings.
    pub(crate) is_reportable: bool,
    /// Whether a running sync leaves the child out.
    pub(super) is_left_out: bool,
    /// The day from which the case is closed and free of doubt until its records change, if that is certain. The entry is
    /// then also that of later days.
    pub(crate) rests_from: Option<NaiveDate>,
    pub(crate) care: CareState,
    /// The day on which a manager confirmed an end of care that was in doubt.
    pub(crate) end_confirmed_on: Option<NaiveDate>,
    /// Why the latest time in care ended.
    pub(crate) end: Option<EndReason>,
    pub(crate) kin: SiblingLinks,
    /// The posts in which the case names a member of staff, besides the social worker.
    pub(crate) named_posts: Vec<Code>,
    pub situation: Situation,
    pub(crate) judged: CaseFindings,
    /// The child's exception reports, the latest first.
    pub(crate) reports: Vec<ReportOn>,
    /// The matters whose accepted delay has ended early, each with what happened to the child.
    pub overtaken: Vec<(Code, Difference)>,
    pub(crate) dropped: Vec<DroppedTask>,
    pub(crate) now: Assessment,
    pub tracked: Tracked,
    pub(crate) unchecked: Unchecked,
    /// The child's row of Annex A list 8, which `permanence report` carries to its next run. A server has it in the
    /// database.
    pub(crate) last_row: Option<Box<LastRow>>,
    steps: Steps,
}

impl Entry {
    /// The child's duties, warnings and questions, accepted or not.
    pub fn matters(&self) -> impl Iterator<Item = (Topic, &Reason)> {
        self.tracked.matters(&self.now)
    }

    /// The step of one of the child's reasons; `None` for a reason of an earlier day.
    pub(crate) fn step(&self, reason: &Reason, sight: &StepVisibility) -> Option<&ChosenStep> {
        Some(sight.shown(self.steps.get(reason)?, &self.case))
    }

    /// The step of the reason that has this finding.
    pub(crate) fn step_on(&self, finding: &Finding, sight: &StepVisibility) -> Option<&ChosenStep> {
        self.step(self.reasons().of_finding(finding)?, sight)
    }

    /// The report that accepts a reason's delay. It may be on another matter, because the whole wait and the slow step
    /// within it are accepted together.
    pub(crate) fn report_that_accepts(&self, reason: &Reason) -> Option<ExceptionReportId> {
        let until = Some(reason.accepted_until?);
        let mut all = self.reports.iter().filter(|it| it.dates.accepted_until == until);
        Some(all.clone().find(|it| *it.matter() == reason.matter).or(all.next())?.id)
    }

    /// The latest report that accepted a delay which is no longer accepted.
    pub(crate) fn report_that_accepted(
        &self,
        reason: &Reason,
        as_of: NaiveDate,
    ) -> Option<ExceptionReportId> {
        let is_about = |report: &&ReportOn| {
            *report.matter() == reason.matter
                && report.dates.on <= as_of
                && Some(report.dates.on) >= reason.due_on
        };
        let mut all = self.reports.iter().filter(is_about);
        let found = all.find(|it| it.dates.accepted_until.is_some() && !it.is_withdrawn);
        found.filter(|_| reason.accepted_until.is_none()).map(|it| it.id)
    }

    pub(in crate::weekly) fn reasons(&self) -> Reasons<'_> {
        Reasons { now: &self.now, tracked: &self.tracked }
    }

    /// Whether the child has a duty, a warning, a question or missing data.
    #[must_use]
    pub fn is_on_a_list(&self) -> bool {
        self.matters().next().is_some()
            || self.now.unknown.iter().any(|it| !self.unchecked.has_reason(it))
    }

    /// Whether the child has disappeared from the files or the sync.
    pub(crate) fn is_absent(&self) -> bool {
        self.tracked.questions.iter().any(sources::is_absence)
    }

    /// Whether the child has gone from the files or was closed, without an end of care.
    #[must_use]
    pub fn is_out_of_sight(&self) -> bool {
        !self.is_accounted_for || self.is_absent()
    }

    /// Whether the records leave open if a matter still applies.
    #[must_use]
    pub fn may_have(&self, matter: &Code) -> bool {
        self.is_out_of_sight() || self.now.unknown.iter().any(|it| it.matter == *matter)
    }
}

/// Whether an exception report can be written on a finding. An undecided finding qualifies only if it is from the
/// council's policy and lacks only facts about the child's progress, which the report's author knows.
pub(crate) fn can_be_reported(finding: &Finding) -> bool {
    finding.certainty != Certainty::CannotBeKnown
        || (finding.ran_out_on.is_some()
            && finding.missing.iter().all(|it| rulebook::ProcessStep::is_progress(&snake(it)))
            && !finding.missing.is_empty()
            && !is_of_law(&finding.clauses))
}

/// Evaluates children. Each comes back beside their entry, with the facts that were derived for it.
pub(super) async fn entries(
    context: &CouncilContext,
    mut children: Vec<Child>,
    window: Window,
    whom: EvaluatedCases,
    carried: Option<CarriedFromLastReport<'_>>,
) -> Result<Vec<(Entry, PreparedChild)>, ServiceError> {
    let ids: Vec<CaseId> = children.iter().map(|it| it.case.id).collect();
    let has_dropped =
        |child: &&Child| child.records_of(RecordKind::FollowUp).any(|it| it.record.is_dropped());
    let with_dropped: Vec<CaseId> =
        children.iter().filter(has_dropped).map(|it| it.case.id).collect();
    let load = context.work().list(async move |conn, it| {
        let dropped = dropped_tasks(conn, &it.council, &with_dropped, window.as_of).await?;
        reports_on(conn, &it.council, &ids).await.map(|reports| (reports, dropped))
    });
    let (mut reports, mut dropped) = load.await?;
    let mut last_rows = HashMap::new();
    for (child, carried) in children.iter_mut().zip(carried.iter().cycle()) {
        reports.entry(child.case.id).or_default().extend(carried.reports(child));
        last_rows.extend(carried.remember(child).map(|it| (child.case.id, Box::new(it))));
    }
    let panels = CouncilRecords::load(context, &children, window.as_of).await?;
    let compute = context.off_the_async_threads(move |context| {
        let policy = context.policy(window.as_of)?;
        let edition = policy.rulebook.edition.id.as_str().into();
        let evaluated =
            evaluate(context, &panels, &children, window, context.services.today(), whom)?;
        let entries = children.into_iter().zip(evaluated).map(|(mut child, evaluated)| {
            let (made, progress) =
                (reports.remove(&child.case.id).unwrap_or_default(), evaluated.progress.as_ref());
            let reports = ReportOn::in_force(&made, progress, window.as_of);
            let overtaken = made.iter().filter_map(|it| {
                Some((it.matter().clone(), it.overtaken_by(progress, window.as_of)?))
            });
            let overtaken = overtaken.collect();
            let (is_listed, situation) = (evaluated.is_listed, &evaluated.outlook.situation);
            let is_closed_later = child.case.closed_on > Some(window.as_of);
            let is_in_caseload = child.case.status == CaseStatus::Open
                || (is_listed && !is_closed_later)
                || whom == EvaluatedCases::All;
            let has_left = matches!(evaluated.care, CareState::Left(_) | CareState::ShortBreaks)
                || situation.age(window.as_of).is_some_and(|age| age >= ADULT_AGE);
            let (mut now, mut tracked) = (Assessment::default(), Tracked::default());
            if is_listed {
                now = evaluated.assess(window, &reports);
                now.unknown.extend(sources::not_used(&child, situation));
                tracked = Tracked::of(&evaluated, &now, window, &reports);
            }
            let dropped = dropped.remove(&child.case.id).unwrap_or_default();
            let inputs = StepInputs {
                child: &child,
                policy,
                as_of: window.as_of,
                timeline: &evaluated.timeline,
                progress,
                wait: evaluated.wait.as_ref(),
                remedies: evaluated.remedies,
                dropped: &dropped,
            };
            let reasons = Reasons { now: &now, tracked: &tracked };
            let steps = Steps::of(reasons, &inputs);
            let is_reportable =
                evaluated.outlook.findings.iter().chain(&evaluated.warnings).any(can_be_reported);
            let unchecked = if is_listed { evaluated.unchecked } else { Unchecked::default() };
            let mut outlook = evaluated.outlook;
            let is_accounted_for = has_left || is_listed;
            let confirmed =
                evaluated.care.left_on().and_then(|_| confirmed_end(&child.case, &child.details));
            let end_confirmed_on = confirmed.map(|(it, _)| it.on);
            let people =
                case_people::on_day(case_people::stored(&child.case.details), window.as_of);
            let staff = people.into_iter().filter(|it| it.staff().is_some());
            let details = child.case.details.take();
            let case = child.case.clone();
            child.case.details = details;
            outlook.findings.retain(|_| is_in_caseload);
            outlook.findings.shrink_to_fit();
            let judged = CaseFindings { edition: Arc::clone(&edition), findings: outlook.findings };
            // Reports and dropped tasks count from their own days, and a sync's silence grows with each day.
            let rests_from = evaluated
                .rests_from
                .filter(|_| made.is_empty() && !has_dropped(&&child) && !evaluated.is_left_out);
            let entry = Entry {
                rests_from,
                last_row: last_rows.remove(&case.id),
                case,
                is_listed,
                is_in_caseload,
                is_accounted_for,
                is_reportable,
                is_left_out: evaluated.is_left_out,
                care: evaluated.care,
                end_confirmed_on,
                end: evaluated.timeline.times_in_care().last().and_then(|it| it.end),
                kin: evaluated.kin,
                named_posts: staff.map(|it| it.role).collect(),
                situation: outlook.situation,
                judged,
                reports: made,
                overtaken,
                dropped,
                now,
                tracked,
                unchecked,
                steps,
            };
            let work =
                evaluated.own_facts.map(|facts| OpenWork { facts, timeline: evaluated.timeline });
            (entry, PreparedChild { child, work })
        });
        Ok(entries.collect())
    });
    compute.await
}
