//! The warnings of drift. They are good practice and not law: a small rulebook that every council gets, with limits that it can change.
//!
//! A council's rulebook changes a limit with a clause that has the warning's id and the value `limit`.

use std::borrow::Cow;
use std::sync::LazyLock;

use chrono::NaiveDate;
use serde::Deserialize;
use serde_json::{Value, json};

use super::course::{Course, LEGAL_STATUS};
use super::progress::RESIDENTIAL;
use super::unseen::unseen;
use super::{Progress, Wait, WaitState, length, long_date};
use crate::calendar::Offset;
use crate::care::Timeline;
use crate::contract::fact;
use crate::evaluator::{Extent, evaluate_several};
use crate::rulebook::{Clause, ClauseKind, Council, Policy};
use crate::{
    Capability, ClauseId, Code, FactName, FactValue, Facts, Finding, NoCodedRules, Question,
};

const PREFIX: &str = "PRACTICE-";
const LIMIT: &str = "limit";
/// The limit that turns a warning off.
const OFF: &str = "off";

/// The facts that the rules read as they are.
const SHARED: [&str; 3] = [LEGAL_STATUS, fact::PLACEMENT_TYPE, "revocation_application_on"];

#[derive(Deserialize)]
struct File {
    council: Council,
    facts: Value,
    warnings: Vec<Warning>,
}

/// A clause and its rule. In both, `{limit}` stands for the clause's value.
#[derive(Deserialize)]
struct Warning {
    clause: Clause,
    rule: Value,
}

// The embedded rulebook of the warnings. A test of this module shows that it is valid.
static FILE: LazyLock<Option<File>> =
    LazyLock::new(|| serde_json::from_str(include_str!("practice.json")).ok());
static USUAL: LazyLock<Option<Policy>> = LazyLock::new(|| rulebook(|_| None));

/// The warnings with the limits of one edition of a council's policy.
#[derive(Debug, Clone)]
pub struct Practice(Cow<'static, Policy>);

impl Practice {
    /// The matter of the warning that the whole [`Wait`] is too long.
    pub const WHOLE_WAIT: &'static str = "permanent_home";
    /// The matter of the warning that a child has been with one carer for years, but the placement is not coded as long-term.
    pub const SAME_CARER: &'static str = "same_carer";

    /// The warnings with the default limits. `None` only if the embedded rulebook is invalid.
    pub fn usual() -> Option<Self> {
        USUAL.as_ref().map(Cow::Borrowed).map(Self)
    }

    /// The warnings with the limits of an edition.
    pub fn of(policy: &Policy) -> Option<Self> {
        let own = |id: &ClauseId| policy.clause(id)?.values.get(LIMIT);
        match all().any(|warning| own(&warning.clause.id).is_some()) {
            true => rulebook(own).map(Cow::Owned).map(Self),
            false => Self::usual(),
        }
    }

    /// The clauses and rules of the warnings that are not turned off.
    pub fn policy(&self) -> &Policy {
        &self.0
    }

    /// Whether a clause is a warning.
    pub fn has(clause: &ClauseId) -> bool {
        all().any(|warning| warning.clause.id == *clause)
    }

    /// The names under which a rulebook sets the limits, such as `placement_order`.
    pub fn names() -> Vec<String> {
        all().map(Warning::name).collect()
    }

    /// The clause with which a council's rulebook sets the limit of a warning; `None` for an unknown name.
    pub fn clause(name: &str, limit: &Value) -> Option<Clause> {
        let clause = all().find(|warning| warning.name() == name)?.clause_with(limit);
        Some(Clause { kind: ClauseKind::Text, ..clause })
    }

    /// The mistake in a clause that sets the limit of a warning, if there is one.
    pub(crate) fn problem(clause: &Clause) -> Option<String> {
        let usual = all().find(|warning| warning.clause.id == clause.id)?.limit();
        let limit = clause.values.get(LIMIT).unwrap_or(&Value::Null);
        if limit == OFF {
            return None;
        }
        if usual.is_number() {
            let is_count = limit.as_u64().is_some_and(|count| (1..=100).contains(&count));
            return (!is_count).then(|| "the limit is a number from 1 to 100, or off".to_owned());
        }
        match Offset::read(limit.as_str().unwrap_or_default()) {
            Ok(period) => (period.amount < 0).then(|| "the limit must not be negative".to_owned()),
            Err(text) => Some(format!("the limit is a period or off: {text}")),
        }
    }

    /// The child's time in care without a permanent home, against these limits.
    pub fn wait(
        &self,
        progress: &Progress,
        facts: &Facts,
        timeline: &Timeline,
        as_of: NaiveDate,
    ) -> Wait {
        Wait::of(progress, &Course { facts, timeline, as_of }, |name| self.limit(name))
    }

    /// The period of the warning with this name, unless it is turned off.
    pub(super) fn limit(&self, name: &str) -> Option<Offset> {
        let id = format!("{PREFIX}{}", name.to_uppercase().replace('_', "-"));
        Offset::read(self.0.clause(&id.parse().ok()?)?.values.get(LIMIT)?.as_str()?).ok()
    }

    /// What the warnings depend on and the child's files do not show, as words that can follow "Not checked:".
    pub fn not_checked(
        progress: &Progress,
        facts: &Facts,
        timeline: &Timeline,
        as_of: NaiveDate,
    ) -> Vec<&'static str> {
        unseen(progress, &Course { facts, timeline, as_of })
    }

    /// The warnings about a child in care, the most important first. No warning says that something is absent if the records
    /// cannot show it.
    pub fn findings(
        &self,
        progress: &Progress,
        facts: &Facts,
        timeline: &Timeline,
        as_of: NaiveDate,
    ) -> Vec<Finding> {
        let child = Course { facts, timeline, as_of };
        let wait = self.wait(progress, facts, timeline, as_of);
        let question = Question { as_of, facts: input(progress, &wait, &child) };
        let wanted = [(Capability::Exceptions, Extent::Findings)];
        // None of the rules is coded, so this cannot fail.
        let answers = evaluate_several(&self.0, wanted, &[&question], &NoCodedRules);
        let answers = answers.into_iter().flatten().flatten();
        let mut findings: Vec<Finding> = answers.flat_map(|answer| answer.findings).collect();
        for finding in &mut findings {
            adapt(finding, progress, &wait, &child);
            finding.message =
                filled(&finding.message, &question, child.may_be_later(progress.stage));
            finding.known_to = facts.date(fact::RECORDS_KNOWN_TO);
            // The rule of a warning is in neither the law nor the council's policy, so it has no id.
            finding.rule = None;
        }
        findings.sort_by_key(|it| {
            let is_whole = it.matter.as_ref().is_some_and(|it| it == Self::WHOLE_WAIT);
            let place = all().position(|warning| it.clauses.contains(&warning.clause.id));
            place.filter(|_| !is_whole || progress.unreviewed_loss_on.is_none())
        });
        findings
    }
}

impl Warning {
    fn name(&self) -> String {
        self.clause.id.as_str().trim_start_matches(PREFIX).to_lowercase().replace('-', "_")
    }

    fn limit(&self) -> &Value {
        self.clause.values.get(LIMIT).unwrap_or(&Value::Null)
    }

    fn clause_with(&self, limit: &Value) -> Clause {
        let words = limit.as_str().map_or(limit.to_string(), |it| it.replace("calendar_", ""));
        let says = match words.as_str() {
            OFF => format!("The warning {} is turned off.", self.name()),
            _ => self.clause.says.replace("{limit}", &words.replace('_', " ")),
        };
        let values = [(FactName::known(LIMIT), limit.clone())].into();
        Clause { says, values, ..self.clause.clone() }
    }
}

fn all() -> impl Iterator<Item = &'static Warning> {
    FILE.iter().flat_map(|file| &file.warnings)
}

fn rulebook<'a>(own_limit: impl Fn(&ClauseId) -> Option<&'a Value>) -> Option<Policy> {
    let (file, mut clauses, mut rules) = (FILE.as_ref()?, Vec::new(), Vec::new());
    for warning in &file.warnings {
        let limit = own_limit(&warning.clause.id).unwrap_or(warning.limit());
        if limit != OFF {
            let rule = warning.rule.to_string().replace("\"{limit}\"", &limit.to_string());
            rules.push(serde_json::from_str::<Value>(&rule).ok()?);
            clauses.push(warning.clause_with(limit));
        }
    }
    let edition = json!({ "id": "practice", "title": file.council.name });
    let rulebook =
        json!({ "edition": edition, "facts": file.facts, "clauses": clauses, "rules": rules });
    // Parse from text: `from_value` would compile the large rulebook deserialiser a second time.
    Policy::new(&file.council, serde_json::from_str(&rulebook.to_string()).ok()?).ok()
}

/// The facts of `practice.json`. A child without a date of birth counts as the youngest.
fn input(progress: &Progress, wait: &Wait, child: &Course<'_>) -> Facts {
    let moves = i64::try_from(child.recent_moves().count()).unwrap_or(i64::MAX);
    let admitted_at = progress.in_care_since.and_then(|on| child.age_on(on));
    let days = [
        ("stage_since", progress.since),
        ("legal_status_since", child.status_since()),
        ("adoption_given_up_on", child.adoption_given_up_on().max(child.status_since())),
        ("plan_due_on", child.plan_due_on()),
        ("home_due_on", wait.late_after),
        ("with_carer_since", child.placed_on()),
        ("first_recent_move_on", child.recent_moves().next()),
    ];
    let days = days.into_iter().filter_map(|(name, day)| Some((name, day?)));
    let bounds = days.clone().filter(|(_, day)| child.may_be_earlier(*day));
    let bounds = bounds.map(|(name, _)| FactValue::Code(FactName::known(name).to_code()));
    let others = [
        (fact::LOWER_BOUNDS, FactValue::List(bounds.collect())),
        ("stage", progress.stage.code().map_or(FactValue::None, FactValue::Code)),
        ("plan_is_adoption", FactValue::Boolean(child.is_for_adoption())),
        ("has_home", FactValue::Boolean(wait.state == WaitState::HasHome)),
        ("home_is_unconfirmed", FactValue::Boolean(wait.state == WaitState::Unconfirmed)),
        ("is_settling", FactValue::Boolean(progress.is_settling)),
        ("age_at_admission", FactValue::Integer(admitted_at.unwrap_or(0).into())),
        ("recent_moves", FactValue::Integer(moves.max(child.listed_moves().unwrap_or(0)))),
    ];
    let shared = SHARED.map(|it| (it, child.facts.get(it).cloned().unwrap_or(FactValue::None)));
    let all = days.map(|(name, day)| (name, FactValue::Date(day))).chain(others).chain(shared);
    all.map(|(name, value)| (FactName::known(name), value)).collect()
}

/// Fits the words of a warning to the child's stage, and to what the records can show.
fn adapt(finding: &mut Finding, progress: &Progress, wait: &Wait, child: &Course<'_>) {
    // A due date must not be earlier than the event that caused the warning.
    finding.due_on = match finding.code.as_str() {
        "long_without_permanent_home" => finding.due_on.max(progress.unreviewed_loss_on),
        "repeated_moves" => finding.due_on.max(child.recent_moves().last()),
        _ => finding.due_on,
    };
    let message = match finding.code.as_str() {
        "long_without_permanent_home" => &whole_wait(finding, progress, wait),
        "placement_order_without_plan" if child.is_plan_contested() => {
            "The records disagree: the plan is not adoption, but a placement order, made {legal_status_since} ago, is in force."
        }
        "long_wait_for_adopters" if child.facts.is_absent(fact::MATCHED_ON) => {
            "On a placement order for {legal_status_since}, and not yet placed with adopters."
        }
        "adoption_plan_without_order" if child.facts.is_absent("adoption_consent_on") => {
            "The plan is adoption, but for {stage_since} there has been no placement order."
        }
        "long_wait_after_match" if !child.is_for_adoption() => {
            finding.matter = Code::new("long_term_match").ok();
            finding.next_step = Some("Make the placement long-term, as a new episode with the same carers, or end the match.".to_owned());
            "Matched with long-term carers {stage_since} ago, but the placement is not recorded as long-term."
        }
        "long_wait_for_family"
            if child.plans(&["residential"])
                && child.lives_in(&RESIDENTIAL)
                && child.placed_on().and_then(|on| child.age_on(on)).is_some() =>
        {
            finding.next_step = Some("Review whether the child can live in a family. Then change the plan, or accept the delay.".to_owned());
            "In residential care for {with_carer_since}, since before the age of 11."
        }
        "long_wait_for_family" if !progress.may_plan_fostering() => {
            finding.next_step = Some("Find and assess the home that the plan names, and accept the delay until then. Or change the plan.".to_owned());
            return;
        }
        "repeated_moves" if child.listed_moves().is_some() => {
            "{recent_moves} moves in the last twelve months."
        }
        _ => return,
    };
    message.clone_into(&mut finding.message);
}

/// Sets the step of the warning about the whole wait, and returns its message.
fn whole_wait(finding: &mut Finding, progress: &Progress, wait: &Wait) -> String {
    let times = (wait.times > 1).then(|| format!(", over {} times in care", wait.times));
    let waited = format!(
        "In care without a permanent home for {}{}.",
        wait.words,
        times.unwrap_or_default()
    );
    let (step, role, message) = match (progress.unreviewed_loss_on, wait.home_counts_from) {
        (Some(on), _) => (
            "Hold a statutory review of the plan.".to_owned(),
            "social_worker",
            format!("Lost a permanent home on {}.", long_date(on)),
        ),
        (None, Some(on)) => (
            format!(
                "Check that this home will last, and accept the delay until {}.",
                long_date(on)
            ),
            "team_manager",
            format!("{waited} An earlier home ended, so this one counts after six months."),
        ),
        (None, None) => (progress.next_step().0.to_owned(), progress.next_step().1, waited),
    };
    finding.since = Some(wait.since);
    (finding.next_step, finding.responsible_role) = (Some(step), Code::new(role).ok());
    message
}

/// Fills in a message: the name of a number in braces becomes its value, and the name of a date the time since then.
fn filled(message: &str, question: &Question, may_be_later: bool) -> String {
    let bounds = question.facts.list(fact::LOWER_BOUNDS);
    question.facts.iter().fold(message.to_owned(), |message, (name, value)| {
        let words = match value {
            FactValue::Date(day) if may_be_later && name == "stage_since" => {
                format!("up to {}", length(*day, question.as_of))
            }
            FactValue::Date(day) if bounds.contains(&FactValue::Code(name.to_code())) => {
                format!("at least {}", length(*day, question.as_of))
            }
            FactValue::Date(day) => length(*day, question.as_of),
            other => other.to_json().to_string(),
        };
        message.replace(&format!("{{{name}}}"), &words)
    })
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use super::*;

    #[test]
    fn the_embedded_rulebook_is_valid_with_any_limit_off() {
        let count = Practice::usual().unwrap().policy().rulebook.rules.len();
        assert_eq!(count, Practice::names().len());
        let off = json!(OFF);
        for warning in all() {
            assert_eq!(Practice::problem(&warning.clause), None);
            let rest = rulebook(|id| (*id == warning.clause.id).then_some(&off)).unwrap();
            assert_eq!(rest.rulebook.rules.len(), count - 1);
        }
    }
}
