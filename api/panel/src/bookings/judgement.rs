//! Asks the council's policy about an agenda item.
//! The result, a [`Judgement`], has the item's checklist of papers, its deadlines, its findings and its status.

use chrono::{DateTime, NaiveDate, Utc};
use itertools::Itertools as _;
use permanence_cases::assessment::{add_new, is_problem};
use permanence_core::contract::{NamedDay, Output, Papers, Reading, fact};
use permanence_core::evaluation::{FollowUp, FollowUpKind, Question};
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Capability, Code, Finding};
use permanence_service::calendar::Calendar;
use permanence_service::codes::label;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};

use super::approvals::unconfirmed;
use super::item::Item;
use super::terms::PAPERS_DUE;
use super::{carers_left, damaged_papers, unknown_papers};
use crate::papers::record::{Paper, text_version};
use crate::posts::record::OnBehalf;
use crate::posts::record::post_warning;
use crate::sittings::deadlines::in_date_order;
use crate::unusual::Unusual;

/// What the policy is asked about an item.
pub(super) const CAPABILITIES: [Capability; 4] =
    [Capability::Paperwork, Capability::Booking, Capability::FollowUp, Capability::Routing];

/// The policy's assessment of an item as of a day.
#[derive(Debug, Clone)]
pub struct Judgement {
    pub as_of: NaiveDate,
    pub edition: String,
    pub checklist: Vec<ChecklistEntry>,
    pub papers_complete: bool,
    /// The required papers that have not arrived, if the policy says so.
    pub missing_papers: Option<Vec<Code>>,
    /// The last day on which papers are in time.
    pub papers_due_on: Option<NaiveDate>,
    pub dates: Vec<NamedDay>,
    /// Status according to the policy, if it gives one.
    pub item_status: Option<Code>,
    /// The notices that the policy requires, each on its due date.
    pub notices: Vec<FollowUp>,
    pub paperwork: Answer,
    pub booking: Answer,
    pub routing: Answer,
    pub findings: Vec<Finding>,
    /// The day on which the child left the carers whom the booking may be about.
    pub carers_left_on: Option<NaiveDate>,
    /// Topics that the policy does not cover.
    pub silent: Vec<String>,
    /// What is unusual about the request that has just changed the item.
    pub(crate) warnings: Vec<Unusual>,
    papers: Vec<Paper>,
    /// Each paper that awaits an approval, with the post that has to give it.
    pub(crate) awaited_approvals: Vec<(Code, Code)>,
    /// What the policy was asked.
    pub(super) question: Question,
}

impl Judgement {
    /// All papers of the item. [`Paper::record`] and [`Paper::case_id`] say where each is stored.
    #[must_use]
    pub fn papers(&self) -> &[Paper] {
        &self.papers
    }

    /// The version of the text of the papers for these entries of the checklist.
    pub(crate) fn text_version<'a>(&self, entries: impl IntoIterator<Item = &'a Code>) -> String {
        let papers = entries.into_iter().flat_map(|entry| {
            self.papers.iter().filter(move |it| Papers::serves(&it.document, entry))
        });
        text_version(papers)
    }

    /// Takes the deadline for papers, and all that depends on it, from `given`: the assessment for the day that was first planned.
    /// This applies to an item that was moved to an earlier day.
    fn with_deadline_of(mut self, mut given: Self) -> Self {
        let is_deadline = |day: &NamedDay| PAPERS_DUE.contains(&day.name.as_str());
        given.dates.retain(is_deadline);
        given.dates.extend(self.dates.into_iter().filter(|day| !is_deadline(day)));
        given.dates.sort_by_key(|day| day.on);
        given.notices.retain(|notice| notice.removes_from_list);
        self.notices.retain(|notice| !notice.removes_from_list);
        given.notices.extend(self.notices);
        // Findings that arise only from the planned day are dropped, so that they do not make the item look late.
        let of_day = [&given.booking, &given.routing].map(|answer| &answer.findings);
        given.findings.retain(|one| {
            self.findings.iter().any(|real| real.code == one.code)
                || of_day.iter().all(|findings| !findings.contains(one))
        });
        given.carers_left_on = self.carers_left_on;
        Self { booking: self.booking, routing: self.routing, question: self.question, ..given }
    }
}

/// One paper on an item's checklist, and whether it has arrived.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChecklistEntry {
    /// Code of the paper; alternatives are joined by `|`.
    pub document: Code,
    pub required: bool,
    pub received_at: Option<DateTime<Utc>>,
    /// Whether the paper was received after the deadline.
    pub late: bool,
    pub approvals: Vec<Code>,
}

impl Item {
    pub async fn judge(
        &self,
        context: &CouncilContext,
        as_of: NaiveDate,
    ) -> Result<Judgement, ServiceError> {
        self.judge_with_calendar(context, as_of, None).await
    }

    /// As [`Self::judge`], but reuses the calendar of the item's edition if it is loaded already.
    pub(super) async fn judge_with_calendar(
        &self,
        context: &CouncilContext,
        as_of: NaiveDate,
        calendar: Option<Calendar>,
    ) -> Result<Judgement, ServiceError> {
        let calendar = match calendar {
            Some(calendar) => calendar,
            None => Calendar::of(context, self.edition(context)?, &CAPABILITIES, as_of).await?,
        };
        let item = self.with_all_papers(context, as_of).await?;
        let judgement = item.judgement(context, &calendar, as_of).await?;
        let Some(day) = self.booking.details.papers_due_as_for else { return Ok(judgement) };
        let mut later = item.into_owned();
        later.sitting.held_on = day;
        Ok(judgement.with_deadline_of(later.judgement(context, &calendar, as_of).await?))
    }

    /// Asks the policy about the item.
    async fn ask(
        &self,
        context: &CouncilContext,
        calendar: &Calendar,
        as_of: NaiveDate,
        mut facts: FactSheet,
    ) -> Result<[Answer; 4], ServiceError> {
        let policy = self.edition(context)?;
        let ask = |facts: FactSheet| {
            context.ask_with(policy, calendar, CAPABILITIES, as_of, facts.into_facts())
        };
        let Some(last) = self.sent_papers().map(|paper| paper.received_at).max() else {
            return ask(facts).await;
        };
        let answers = ask(facts.clone()).await?;
        let papers = answers.first().map(|answer| Papers::of(policy, answer));
        let Some(Papers { required, .. }) = papers.filter(Papers::is_complete) else {
            return Ok(answers);
        };
        // `submitted_at` is the time of the last required paper, and is known only once the papers are complete.
        let needed = self
            .sent_papers()
            .filter(|paper| required.iter().any(|entry| Papers::serves(&paper.document, entry)));
        facts
            .moment(fact::SUBMITTED_AT, needed.map(|paper| paper.received_at).max().or(Some(last)));
        ask(facts).await
    }

    async fn judgement(
        &self,
        context: &CouncilContext,
        calendar: &Calendar,
        as_of: NaiveDate,
    ) -> Result<Judgement, ServiceError> {
        let policy = self.edition(context)?;
        let facts = self.facts(policy, as_of)?;
        let [paperwork, booking, after, routing] =
            self.ask(context, calendar, as_of, facts.clone()).await?;
        let panel = policy.panel(Some(self.sitting.panel.as_str()));
        let own = panel.and_then(|panel| panel.papers_due(self.sitting.held_on));
        let papers_due_on = own.as_ref().map(|day| day.on);
        let days = [&paperwork, &booking, &after].map(|answer| NamedDay::all(policy, answer));
        let dates = in_date_order(days.into_iter().flatten().chain(own));
        let late = |at| panel.is_some_and(|panel| panel.is_late(self.sitting.held_on, at));
        let silent = paperwork.silent.iter().chain(&booking.silent).unique().cloned().collect();
        let answers = [&paperwork, &booking, &after].into_iter();
        let asked = answers.flat_map(|answer| &answer.follow_ups);
        let notices = asked.filter(|one| one.kind == FollowUpKind::Notice).cloned().collect();
        let papers = Papers::of(policy, &paperwork);
        let mut findings = paperwork.findings.clone();
        add_new(&mut findings, &booking.findings);
        findings.extend(unknown_papers::warning(policy, &self.papers));
        findings.extend(damaged_papers::warning(policy, self));
        findings.extend(self.posts_not_held(policy));
        findings.extend(self.decided_outside(policy));
        let carers_left_on = self.carers_left_on(policy, as_of)?;
        findings.extend(carers_left_on.and_then(carers_left::finding));
        findings.extend(super::carers::question(policy, &self.booking));
        findings.extend(self.question_on_carers(context).await?);
        add_new(&mut findings, routing.findings.iter().filter(|finding| is_problem(finding)));
        let mut rules = policy.rules(Capability::Paperwork);
        let needs_none = rules.all(|rule| rule.is_for_other_panels(&self.sitting.panel))
            || (papers.required.is_empty() && papers.missing == Reading::NoRule);
        let latest = self.sent_papers().rev().unique_by(|paper| &paper.document);
        let arrived = latest.map(|it| (&it.document, it.approvals.as_slice())).collect_vec();
        let awaited_approvals = Papers::awaited_approvals(policy, &paperwork, &arrived);
        let papers_complete = (papers.is_complete() || needs_none) && awaited_approvals.is_empty();
        Ok(Judgement {
            awaited_approvals,
            as_of,
            edition: paperwork.edition.clone(),
            checklist: self.checklist(&papers, late),
            papers_complete,
            missing_papers: papers.missing.known(),
            papers_due_on,
            dates,
            item_status: Output::ItemStatus.code(policy, &paperwork).known(),
            findings,
            carers_left_on,
            silent,
            notices,
            paperwork,
            booking,
            routing,
            warnings: Vec::new(),
            papers: self.papers.clone(),
            question: context.council.ask(as_of, facts.into_facts()).question,
        })
    }

    /// The notes that a user acted for another post, when keeping the item on the agenda or recording legal advice.
    pub(super) fn on_behalf(&self) -> Vec<OnBehalf> {
        let mut notes = self.booking.details.on_behalf.clone();
        notes.retain(|_| self.booking.maintained_by_chair);
        notes.extend(self.advice.iter().filter_map(|advice| advice.details.on_behalf.clone()));
        notes
    }

    /// The warnings on what was recorded with the booking by a user who does not hold the post.
    fn posts_not_held(&self, policy: &Policy) -> Vec<Finding> {
        let mut findings: Vec<Finding> = self.on_behalf().iter().filter_map(post_warning).collect();
        findings.dedup();
        for (paper, note) in unconfirmed(&self.papers) {
            let Some(mut finding) = post_warning(&note) else { continue };
            let (paper, post) = (label(policy, paper.as_str()), label(policy, note.post.as_str()));
            finding.message = format!(
                "{paper}: an approval was recorded by a user who does not hold the post ({post})."
            );
            findings.push(finding);
        }
        findings
    }

    fn checklist(
        &self,
        papers: &Papers,
        late: impl Fn(DateTime<Utc>) -> bool,
    ) -> Vec<ChecklistEntry> {
        let entry = |(document, required): (Code, bool)| {
            let paper =
                self.sent_papers().rfind(|paper| Papers::serves(&paper.document, &document));
            ChecklistEntry {
                required,
                received_at: paper.map(|paper| paper.received_at),
                late: paper.is_some_and(|paper| late(paper.received_at)),
                approvals: paper.map(|paper| paper.approvals.clone()).unwrap_or_default(),
                document,
            }
        };
        let received = self.sent_papers().map(|paper| &paper.document);
        papers.checklist(received).into_iter().map(entry).collect()
    }
}
