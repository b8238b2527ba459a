//! Asks the council's policy every question on which a child's tasks depend.
//! The answers are collected first, so that the functions in `kinds/` need no IO.

use std::collections::BTreeMap;

use chrono::{Days, NaiveDate};
use permanence_cases::facts::child::Child;
use permanence_cases::facts::prepared::OpenWork;
use permanence_cases::facts::stated::PanelOrFormRecord;
use permanence_cases::merged::entered_at;
use permanence_cases::protections::causes::RestrictionCause;
use permanence_core::care::Timeline;
use permanence_core::contract::Papers;
use permanence_core::contract::fact;
use permanence_core::evaluation::FollowUp as Asked;
use permanence_core::evaluation::Severity;
use permanence_core::mechanism::{Due, Mechanism};
use permanence_core::outcomes::allowed;
use permanence_core::rulebook::{Creates, Policy, ProcessStep, Rule};
use permanence_core::tasks::ComesBack;
use permanence_core::weekly::{Assessment, Outlook, Situation, Window};
use permanence_core::{Answer, Capability, Code, Effect, Facts};
use permanence_service::access::chairs::means_the_chair;
use permanence_service::case_people::is_same_post;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use permanence_store::ids::BookingId;
use serde::Deserialize as _;

use super::file::ChildFile;
use crate::bookings::item::Item;
use crate::bookings::record::{Booking, BookingStatus, recommendation_of};
use crate::due_work::postponed::overdue_requests;
use crate::sittings::record::Sitting;
use crate::sittings::record::SittingStatus;
use crate::tasks::record::WantedTask;
use crate::tasks::service::{Draft, Origin};

const LOG_TARGET: &str = "permanence_api::panel::tasks::settle";

/// An event that starts a task (its "occasion") is ignored if it was longer than this before the case was entered.
/// The fact `steps_tracked_from` overrides this limit.
pub(super) const HISTORY: Days = Days::new(60);

/// What the policy says about one child today.
#[derive(Default)]
pub(super) struct PolicyAnswers {
    /// False if the child's facts cannot be read. Only the tasks about access are then planned.
    pub(super) has_facts: bool,
    pub(super) timeline: Timeline,
    /// The tasks that rules require because of an event in the child's records.
    pub(super) occasions: Vec<WantedTask>,
    pub(super) papers: Vec<MissingPapers>,
    /// The bookings on a coming sitting whose request has been decided outside panel, with that day.
    pub(super) decided_outside: Vec<(BookingId, NaiveDate)>,
    /// The bookings on a coming sitting about carers whom the child may have left, with the day of the move.
    pub(super) carers_left: Vec<(BookingId, NaiveDate)>,
    /// The tasks that a sibling's form about the same carers has made unnecessary, with the day of that form.
    pub(super) done_by_sibling: Vec<(Code, NaiveDate)>,
    /// The post that decides on the recommendation of a booking.
    pub(super) deciders: Vec<(BookingId, Code)>,
    /// Whether the child is overdue on the weekly list. It is computed only for a restricted case.
    pub(super) is_overdue: bool,
}

/// What the papers of a booking on a coming sitting lack.
pub(super) struct MissingPapers {
    pub(super) booking_id: BookingId,
    /// The entries of the checklist for which no paper has arrived.
    pub(super) documents: Vec<Code>,
    /// The posts that the policy names as their authors, each with its entries.
    pub(super) authors: BTreeMap<Code, Vec<Code>>,
    /// Each paper that awaits an approval, with the post that has to give it.
    pub(super) approvals: Vec<(Code, Code)>,
    /// For each post that has to approve papers, the version of their text.
    pub(super) text_versions: Vec<(Code, String)>,
    pub(super) due_on: Option<NaiveDate>,
    /// The lawyer's post, if the item has a finding for it.
    pub(super) advice_from: Option<Code>,
}

impl PolicyAnswers {
    pub(super) async fn ask(
        context: &CouncilContext,
        file: &ChildFile<'_>,
    ) -> Result<Self, ServiceError> {
        let mut answers = match Self::from_facts(context, file).await {
            Err(ServiceError::Invalid(_) | ServiceError::Refused(_)) => {
                tracing::warn!(target: LOG_TARGET, council = %context.caller.council, "the tasks of a child were left out: their facts cannot be read");
                Self::default()
            }
            other => other?,
        };
        if file.case.restricted {
            answers.is_overdue = match is_overdue(context, file).await {
                // An open case that cannot be checked counts as overdue, so that a second person looks at it.
                Err(ServiceError::Invalid(_) | ServiceError::Refused(_)) => file.is_open(),
                other => other?,
            };
        }
        Ok(answers)
    }

    async fn from_facts(
        context: &CouncilContext,
        file: &ChildFile<'_>,
    ) -> Result<Self, ServiceError> {
        let work = file.prepared.map(|it| it.open_work(file.policy.dictionary(), file.today));
        let mut answers = Self { has_facts: true, ..Self::default() };
        if let Some((child, work)) = file.child().zip(work.transpose()?) {
            let OpenWork { facts, timeline } = work.into_owned();
            (answers.occasions, answers.timeline) =
                (occasions(context, file, child, facts).await?, timeline);
        }
        for booking in file.bookings.iter().filter(|it| is_coming(file, it)) {
            match Box::pin(Item::load(context, &CaseScope::all(), booking.id)).await {
                Err(ServiceError::NotFound) => {}
                item => Box::pin(answers.add_item(context, file, &item?)).await?,
            }
        }
        for booking in
            file.bookings.iter().filter(|it| it.is_listed() && recommendation_of(it).is_some())
        {
            let Some(sitting) = file.panel.sittings.get(&booking.sitting_id) else { continue };
            let post = decider(context, sitting, booking)?;
            answers.deciders.extend(post.map(|it| (booking.id, it)));
        }
        Ok(answers)
    }

    async fn add_item(
        &mut self,
        context: &CouncilContext,
        file: &ChildFile<'_>,
        item: &Item,
    ) -> Result<(), ServiceError> {
        let (said, booking_id) =
            (Box::pin(item.judge(context, file.today)).await?, item.booking.id);
        let awaited = || said.awaited_approvals.iter();
        let of_post =
            |post: &Code| said.text_version(awaited().filter(|it| it.1 == *post).map(|it| &it.0));
        let text_versions = awaited().map(|(_, post)| (post.clone(), of_post(post))).collect();
        let (mut documents, approvals) =
            (said.missing_papers.unwrap_or_default(), said.awaited_approvals);
        documents.retain(|entry| !approvals.iter().any(|(paper, _)| Papers::serves(paper, entry)));
        let open = said
            .findings
            .iter()
            .filter(|it| it.effect == Effect::Flag && it.severity != Severity::Information);
        let advice_from = open
            .filter_map(|it| it.responsible_role.clone())
            .find(|it| is_same_post(it.as_str(), Role::LegalAdviser.as_str()));
        // A booking that was taken off the agenda gets no tasks for its papers, because they would not bring it back.
        if item.booking.status != BookingStatus::RemovedFromList {
            self.papers.push(MissingPapers {
                booking_id,
                documents,
                authors: authors(item.edition(context)?, &said.paperwork),
                approvals,
                text_versions,
                due_on: said.papers_due_on,
                advice_from,
            });
        }
        self.carers_left.extend(said.carers_left_on.map(|on| (booking_id, on)));
        self.decided_outside
            .extend(item.decided_outside_on(file.policy).map(|on| (booking_id, on)));
        let Some(child) = file.child().filter(|_| !self.occasions.is_empty()) else {
            return Ok(());
        };
        let Some(joint) = item.with_siblings(context, file.policy).await? else { return Ok(()) };
        let shared = joint.child.stated.get(item.child.stated.len()..).unwrap_or_default();
        let Some(at) = shared.iter().map(PanelOrFormRecord::recorded_at).max() else {
            return Ok(());
        };
        let child = Child { stated: [&child.stated, shared].concat(), ..child.clone() };
        let facts = child.open_work(file.policy.dictionary(), file.today)?.facts();
        let left = occasions(context, file, &child, facts).await?;
        let done = self.occasions.iter().filter(|own| left.iter().all(|it| it.code != own.code));
        self.done_by_sibling.extend(done.map(|it| (it.code.clone(), local_day(at))));
        Ok(())
    }
}

fn authors(policy: &Policy, paperwork: &Answer) -> BTreeMap<Code, Vec<Code>> {
    let of_rule = |rule: &Rule| {
        let Mechanism::Checklist(list) = &rule.rule else { return None };
        let result = paperwork.results.get(&list.returns.missing_by.as_ref()?.camel())?;
        BTreeMap::<Code, Vec<Code>>::deserialize(result).ok()
    };
    policy.rules(Capability::Paperwork).filter_map(of_rule).flatten().collect()
}

/// Whether a booking of an open case waits for a sitting that is still to be held.
fn is_coming(file: &ChildFile<'_>, booking: &Booking) -> bool {
    let sitting = file.panel.sittings.get(&booking.sitting_id);
    booking.is_active()
        && file.is_open()
        && sitting
            .is_some_and(|it| it.held_on >= file.today && it.status == SittingStatus::Scheduled)
}

pub(super) fn rules_with_occasion(policy: &Policy) -> impl Iterator<Item = (&Rule, &Creates)> {
    let rules = policy.rulebook.rules.iter();
    let stated = rules.filter_map(|rule| Some((rule, rule.creates.as_ref()?)));
    stated.filter(|(_, creates)| creates.occasion.is_some())
}

/// The tasks of the rules whose occasion has come for this child. An occasion is the event from which a rule's task is due.
async fn occasions(
    context: &CouncilContext,
    file: &ChildFile<'_>,
    child: &Child,
    facts: Facts,
) -> Result<Vec<WantedTask>, ServiceError> {
    let (policy, today) = (file.policy, file.today);
    if !file.is_open() || rules_with_occasion(policy).next().is_none() {
        return Ok(Vec::new());
    }
    let asked = context.council.ask(today, facts);
    let facts = &asked.question.facts;
    let entered_on = local_day(entered_at(file.case));
    let from = facts.date(ProcessStep::TRACKED_FROM).or(entered_on.checked_sub_days(HISTORY));
    let start = facts.date(ProcessStep::TRACKED_FROM).unwrap_or(entered_on);
    let mut found: Vec<(Draft, NaiveDate)> = Vec::new();
    let mut without_history = None;
    if child.stated.iter().any(PanelOrFormRecord::is_history) {
        let mut child = child.clone();
        child.stated.retain(|record| !record.is_history());
        without_history =
            Some(context.council.ask(today, child.open_work(policy.dictionary(), today)?.facts()));
    }
    for (rule, creates) in rules_with_occasion(policy) {
        // An imported past decision can show that an occasion is old, but never starts a task itself.
        let days = std::iter::once(&asked).chain(&without_history).map(|asked| {
            let name = creates.occasion.as_ref()?;
            policy.with_derived([rule], &asked.question).facts.date(name.as_str())
        });
        let on = days.min().flatten();
        let is_current = |on: &NaiveDate| Some(*on) >= from || is_due_from(rule, *on, start);
        let (Some(on), Some(clause)) = (on.filter(is_current), rule.clauses.first()) else {
            continue;
        };
        let answer = context.council.evaluate_clause(clause, asked.clone()).await?;
        let is_action = |one: &Asked| {
            let mut findings = answer.findings.iter();
            findings.any(|it| it.effect == Effect::CreateAction && it.code == one.code)
                && (rule.rule.coded().is_some() || rule.can_create(&one.code))
        };
        let is_own = |one: &&Asked| {
            one.kind == creates.kind
                && creates.code.as_ref().map_or_else(|| is_action(one), |code| one.code == *code)
        };
        for one in answer.follow_ups.iter().filter(is_own) {
            let mut draft = Draft::from(one);
            draft.clauses.clone_from(&rule.clauses);
            // A new occasion can have a time limit that counts from years ago, such as from the second review.
            if draft.due_on.is_some() && draft.due_on < facts.date(ProcessStep::TRACKED_FROM) {
                draft.due_on = draft.due_on.max(Some(on));
            }
            match found.iter_mut().find(|(it, _)| (it.kind, &it.code) == (draft.kind, &draft.code))
            {
                Some((known, since)) => {
                    *since = on.max(*since);
                    known.add(draft);
                }
                None => found.push((draft, on)),
            }
        }
    }
    let origin = Origin::from(file.case);
    Ok(found.into_iter().map(|(draft, on)| draft.since(on, origin, ComesBack::Never)).collect())
}

/// Whether every action of a rule is due on or after `start`, however long ago its occasion was.
fn is_due_from(rule: &Rule, occasion: NaiveDate, start: NaiveDate) -> bool {
    let Mechanism::CreateActions(created) = &rule.rule else { return false };
    let name = rule.creates.as_ref().and_then(|creates| creates.occasion.as_ref());
    created.actions.iter().all(|action| {
        matches!(&action.due, Some(Due::After { fact, offset })
            if Some(fact) == name && offset.from(occasion) >= Some(start))
    })
}

/// Whether the weekly list has the child as overdue. A closed case that is in doubt counts too, because its worker may have closed it.
/// So does a sealed one, because a wrong code can look like an adoption.
async fn is_overdue(context: &CouncilContext, file: &ChildFile<'_>) -> Result<bool, ServiceError> {
    let (today, Some(child)) = (file.today, file.child()) else { return Ok(false) };
    let sheet = child.open_work(file.policy.dictionary(), today)?;
    let is_in_doubt = sheet.care(today).doubt().is_some();
    let is_sealed = file.case.restriction(RestrictionCause::Adoption).is_some();
    if !file.is_open() || (is_in_doubt && is_sealed) {
        return Ok(is_in_doubt);
    }
    let (facts, _) = sheet.facts_and_rejected();
    let situation = Situation::of(&facts);
    let mut findings = context.ask(Capability::Exceptions, today, facts).await?.findings;
    findings.extend(
        Box::pin(overdue_requests(context, std::slice::from_ref(child), today))
            .await?
            .into_values()
            .flatten(),
    );
    let outlook = Outlook { situation, findings, ahead: Vec::new() };
    Ok(!Assessment::of(&outlook, Window { as_of: today, weeks: 0 }, |_| None).overdue.is_empty())
}

/// The post that can grant what the panel has recommended, unless that is the panel itself.
fn decider(
    context: &CouncilContext,
    sitting: &Sitting,
    booking: &Booking,
) -> Result<Option<Code>, ServiceError> {
    let (mut sheet, on) = (FactSheet::default(), sitting.held_on);
    sheet
        .code(fact::PANEL, Some(&sitting.panel))
        .code(fact::FORUM, Some(&sitting.panel))
        .code(fact::REQUEST_TYPE, Some(&booking.request_type))
        .day(fact::DECIDED_ON, Some(on));
    let question = context.council.ask(on, sheet.into_facts()).question;
    let granting = allowed(context.policy(on)?, &question).into_iter().filter(|it| it.favourable);
    Ok(granting.flat_map(|it| it.decided_by).next().filter(|it| !means_the_chair(it.as_str())))
}
