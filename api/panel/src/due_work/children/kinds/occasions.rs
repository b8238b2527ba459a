//! The follow-ups that rules create for a child outside any booking or decision: those with an `occasion`.

use chrono::{Days, NaiveDate};
use permanence_cases::facts::sheet::Sheet;
use permanence_cases::facts::stated::Stated;
use permanence_cases::merged::entered_at;
use permanence_core::Effect;
use permanence_core::evaluation::FollowUp as Asked;
use permanence_core::mechanism::{Due, Mechanism};
use permanence_core::rulebook::{Creates, Policy, Rule, Step};
use permanence_service::fact_sheet::local_day;
use permanence_service::{CouncilContext, ServiceError};

use super::caused::{Returns, Wanted};
use super::file::File;
use crate::follow_ups::record::{FollowUp, FollowUpState};
use crate::follow_ups::service::{Draft, Origin};

/// Without `steps_tracked_from`, an occasion is history if it was longer than this before the case was entered.
pub(super) const HISTORY: Days = Days::new(60);

pub(super) fn rules_with_occasion(policy: &Policy) -> impl Iterator<Item = (&Rule, &Creates)> {
    let rules = policy.rulebook.rules.iter();
    let stated = rules.filter_map(|rule| Some((rule, rule.creates.as_ref()?)));
    stated.filter(|(_, creates)| creates.occasion.is_some())
}

/// Asks the rules whose occasion has come for this child.
pub(super) async fn wanted(
    context: &CouncilContext,
    file: &File,
    sheet: Option<&Sheet<'_>>,
    today: NaiveDate,
) -> Result<Vec<Wanted>, ServiceError> {
    let policy = context.policy(today)?;
    let mut wanted: Vec<Wanted> = Vec::new();
    let can_apply = file.is_open() && rules_with_occasion(policy).next().is_some();
    let Some((child, sheet)) = file.child.as_ref().zip(sheet).filter(|_| can_apply) else {
        return Ok(wanted);
    };
    let asked = context.council.ask(today, sheet.facts());
    let facts = &asked.question.facts;
    let entered_on = local_day(entered_at(&file.case));
    let from = facts.date(Step::TRACKED_FROM).or(entered_on.checked_sub_days(HISTORY));
    let start = facts.date(Step::TRACKED_FROM).unwrap_or(entered_on);
    let origin = Origin { case_id: Some(file.case.id), ..Origin::default() };
    let mut without_history = None;
    if child.stated.iter().any(Stated::is_history) {
        let mut child = child.clone();
        child.stated.retain(|record| !record.is_history());
        without_history =
            Some(context.council.ask(today, child.open_work(policy.dictionary(), today)?.facts()));
    }
    for (rule, creates) in rules_with_occasion(policy) {
        // A decision that is history can show that an occasion is old, but is never an occasion itself.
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

            let is_same =
                |it: &&mut Wanted| it.draft.kind == draft.kind && it.draft.code == draft.code;
            match wanted.iter_mut().find(is_same) {
                Some(known) => {
                    known.on = known.on.max(on);
                    known.draft.add(draft);
                }
                None => wanted.push(Wanted { draft, origin, on, returns: Returns::Never }),
            }
        }
    }
    Ok(wanted)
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

/// Whether a booking or a decision already has the same follow-up for this occasion.
pub(super) fn is_required_by_panel(known: &FollowUp, draft: &Draft, on: NaiveDate) -> bool {
    let details = known.details();
    let was_cancelled = details.cancelled_by.is_some() && local_day(known.updated_at) >= on;
    (known.kind, &known.code) == (draft.kind, &draft.code)
        && details.occasion_on.is_none()
        && (known.status == FollowUpState::Open || known.completed_on >= Some(on) || was_cancelled)
}
