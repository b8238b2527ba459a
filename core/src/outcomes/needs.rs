//! Finds the facts that a booking or a decision must state, by running the rules on it and collecting their refusals and missing
//! values. These facts become the fields of its form.

use std::collections::BTreeSet;

use serde_json::{Map, Value, json};

use crate::code::{ClauseId, Code, FactName};
use crate::condition::{Condition, Test};
use crate::contract::code::RECOMMENDATION_MISSING;
use crate::contract::fact;
use crate::contract::record::RecordKind;
use crate::evaluation::{Capability, Effect, Question};
use crate::facts::{FactType, FactValue, Facts};
use crate::mechanism::{Checklist, ClosedList, Context, Mechanism};
use crate::rulebook::{Policy, Recorded, Rule};

/// The capabilities whose rules can refuse a request.
pub(super) type Capabilities = &'static [Capability];

/// A fact that a request lacks.
#[derive(Debug, Clone, PartialEq)]
pub(super) struct Need {
    pub(super) fact: FactName,
    /// The values that the rule accepts; empty if it accepts any.
    pub(super) values: Vec<Value>,
    /// Whether the request is refused without it.
    pub(super) is_required: bool,
}

/// What the rules say about one outcome and one decision maker.
#[derive(Debug, Clone)]
pub(super) struct Verdict {
    /// Whether every applicable list of outcomes contains this outcome; `None` if no list applies.
    pub(super) is_listed: Option<bool>,
    pub(super) may_decide: bool,
    pub(super) lacks_recommendation: bool,
    pub(super) needs: Vec<Need>,
    pub(super) clauses: Vec<ClauseId>,
    /// Whether there is no sitting and no booking, so that the request itself has to name any papers and people.
    is_outside_panel: bool,
}

impl Verdict {
    pub(super) fn of(policy: &Policy, capabilities: Capabilities, question: &Question) -> Self {
        let question = policy.with_derived(rules(policy, capabilities), question);
        Self::within(&Context::new(policy, question.as_of, &question.facts), capabilities)
    }

    /// Adds the facts that a rule requires only after some answer to the form, as optional ones.
    pub(super) fn follow_answers(
        &mut self,
        policy: &Policy,
        capabilities: Capabilities,
        question: &Question,
    ) {
        let mut triggers: BTreeSet<FactName> = BTreeSet::new();
        for rule in rules(policy, capabilities).filter(|_| !self.needs.is_empty()) {
            let mut read: BTreeSet<FactName> = BTreeSet::new();
            rule.concerns.iter().chain(&rule.when).for_each(|it| it.facts(&mut read));
            if let Mechanism::ClosedList(list) = &rule.rule {
                list.needed_when.iter().for_each(|it| it.facts(&mut read));
            }
            triggers.extend(read);
        }
        // Each need is followed once, with the answers that led to it.
        let mut open: Vec<(Need, Question)> =
            self.needs.iter().map(|it| (it.clone(), question.clone())).collect();
        while let Some((need, question)) = open.pop() {
            for answer in
                answers(policy, &need, &question).filter(|_| triggers.contains(&need.fact))
            {
                let mut further = Self::of(policy, capabilities, &answer).needs;
                further.retain(|it| it.is_required && !self.asks_for(&it.fact));
                open.extend(further.iter().map(|it| (it.clone(), answer.clone())));
                self.offer(further);
            }
        }
    }

    /// Adds what another way of answering needs, as optional facts.
    pub(super) fn offer(&mut self, mut needs: Vec<Need>) {
        needs.retain(|it| !self.asks_for(&it.fact));
        self.needs.extend(needs.into_iter().map(|it| Need { is_required: false, ..it }));
    }

    fn asks_for(&self, fact: &FactName) -> bool {
        self.needs.iter().any(|it| it.fact == *fact)
    }

    fn within(context: &Context<'_>, capabilities: Capabilities) -> Self {
        let mut verdict = Self {
            is_listed: None,
            may_decide: true,
            lacks_recommendation: false,
            needs: Vec::new(),
            clauses: Vec::new(),
            is_outside_panel: capabilities.contains(&Capability::UrgentDecision),
        };
        let applies =
            |rule: &&Rule| rule.concerns.iter().chain(&rule.when).all(|it| it.holds(context));
        for rule in rules(context.policy(), capabilities).filter(applies) {
            match &rule.rule {
                Mechanism::ClosedList(list) => verdict.closed_list(context, rule, list),
                Mechanism::Checklist(list) => verdict.checklist(context, rule, list),
                Mechanism::MustBeRecorded(it) if it.flag.is_some() => {
                    verdict.condition(context, rule, &it.requires, it.flag.as_ref(), it.effect);
                }
                Mechanism::Requirements(it) => {
                    for one in &it.all {
                        let code = Some(&one.reason);
                        verdict.condition(context, rule, &one.requires, code, it.effect);
                    }
                }
                _ => {}
            }
        }
        verdict
    }

    fn closed_list(&mut self, context: &Context<'_>, rule: &Rule, list: &ClosedList) {
        let allowed = list.allowed_in(context);
        let given = context.code(&list.fact);
        let is_needed = || list.needed_when.as_ref().is_some_and(|when| when.holds(context));
        let is_met = match given {
            Some(code) => allowed.contains(code),
            None => context.value(&list.fact).is_some() || !is_needed(),
        };
        let blocks = list.effect == Effect::Block;
        if list.fact == fact::OUTCOME {
            self.is_listed = Some(is_met && self.is_listed != Some(false));
            self.clauses.extend(rule.clauses.iter().cloned());
        } else if list.fact == fact::DECIDED_BY
            || (self.is_outside_panel && list.fact == fact::REQUEST_TYPE)
        {
            self.may_decide &= is_met || !blocks;
        } else if !is_met {
            let values = allowed.iter().map(|code| json!(code)).collect();
            self.add(context, rule, Need { fact: list.fact.clone(), values, is_required: blocks });
        }
    }

    fn checklist(&mut self, context: &Context<'_>, rule: &Rule, list: &Checklist) {
        // Papers and people are separate records, so they are not asked for as facts of the form.
        let is_required = list.effect == Effect::Block && list.flag.is_some();
        if let Some(fact) = list.given.iter().find(|it| is_of_other_record(it)) {
            let missing = list.missing(context).into_iter();
            let values: Vec<Value> = missing.map(|it| json!(it.split('|').next())).collect();
            if !values.is_empty() {
                self.add(context, rule, Need { fact: fact.clone(), values, is_required });
            }
            return;
        }
        for entry in list.missing(context) {
            // Of several alternatives the first is asked for.
            if let Ok(fact) = FactName::new(entry.split('|').next().unwrap_or_default()) {
                self.add(context, rule, Need { fact, values: Vec::new(), is_required });
            }
        }
    }

    fn condition(
        &mut self,
        context: &Context<'_>,
        rule: &Rule,
        requires: &Condition,
        code: Option<&Code>,
        effect: Effect,
    ) {
        if requires.holds(context) {
            return;
        }
        let blocks = effect == Effect::Block;
        let mut read: BTreeSet<FactName> = BTreeSet::new();
        requires.facts(&mut read);
        let is_about_request =
            self.is_outside_panel && read.iter().all(|it| *it == fact::REQUEST_TYPE);
        if read.contains(fact::DECIDED_BY) || is_about_request {
            self.may_decide &= !blocks;
        } else if code.is_some_and(|code| *code == RECOMMENDATION_MISSING)
            && gives_recommendations(context.policy())
        {
            self.lacks_recommendation |= blocks;
            self.clauses.extend(rule.clauses.iter().cloned());
        } else {
            for need in wanted(requires, context).unwrap_or_default() {
                self.add(context, rule, Need { is_required: blocks, ..need });
            }
            for fact in indirect_unknowns(requires, context).into_iter().filter(|_| blocks) {
                self.add(context, rule, Need { fact, values: Vec::new(), is_required: false });
            }
        }
    }

    fn add(&mut self, context: &Context<'_>, rule: &Rule, need: Need) {
        let policy = context.policy();
        let is_list =
            [fact::DOCUMENTS, fact::PRESENT, fact::ATTENDED].contains(&need.fact.as_str());
        let is_stated = self.is_outside_panel && is_list && need.is_required;
        if (is_of_other_record(&need.fact) && !is_stated)
            || policy.dictionary().get(need.fact.as_str()).is_none()
            || policy.rulebook.derived.contains_key(&need.fact)
        {
            return;
        }
        self.clauses.extend(rule.clauses.iter().cloned());
        let recommends = |it: &&Recorded| it.from == RecordKind::Recommendation;
        let mut recorded = policy.dictionary().recorded().iter().filter(recommends);
        if recorded.any(|it| it.fact.as_ref() == Some(&need.fact)) {
            self.lacks_recommendation |= need.is_required;
        } else if let Some(known) = self.needs.iter_mut().find(|it| it.fact == need.fact) {
            known.is_required |= need.is_required;
            if known.values.is_empty() || is_stated {
                let new: Vec<Value> =
                    need.values.into_iter().filter(|it| !known.values.contains(it)).collect();
                known.values.extend(new);
            }
        } else {
            self.needs.push(need);
        }
    }
}

/// The rules of these capabilities.
pub(super) fn rules(policy: &Policy, capabilities: Capabilities) -> impl Iterator<Item = &Rule> {
    capabilities.iter().flat_map(|capability| policy.rules(*capability))
}

/// The question with each answer that a user might give for a fact.
fn answers<'a>(
    policy: &'a Policy,
    need: &'a Need,
    question: &'a Question,
) -> impl Iterator<Item = Question> + 'a {
    let usual = || vec![json!(true), json!(false), json!(question.as_of)];
    let values = if need.values.is_empty() { usual() } else { need.values.clone() };
    values.into_iter().filter_map(|value| {
        let sent = Map::from_iter([(need.fact.camel(), value)]);
        let value = Facts::read(&sent, policy.dictionary()).ok()?.get(need.fact.as_str())?.clone();
        let mut answered = question.clone();
        answered.facts.insert(need.fact.clone(), value);
        Some(answered)
    })
}

/// The unknown facts on which a failing condition depends without testing them directly: the inputs of a derived fact, and the
/// facts that it is compared with.
fn indirect_unknowns(condition: &Condition, context: &Context<'_>) -> Vec<FactName> {
    let policy = context.policy();
    match condition {
        _ if condition.holds(context) => Vec::new(),
        Condition::All(all) => all.iter().flat_map(|it| indirect_unknowns(it, context)).collect(),
        Condition::Any(any) => {
            any.iter().take(1).flat_map(|it| indirect_unknowns(it, context)).collect()
        }
        Condition::Member(..) => Vec::new(),
        Condition::Fact(..) | Condition::Not(_) => {
            let Some(tested) = wanted(condition, context) else { return Vec::new() };
            let mut read: BTreeSet<FactName> = BTreeSet::new();
            condition.facts(&mut read);
            read.retain(|name| {
                policy.rulebook.derived.contains_key(name)
                    || tested.iter().all(|it| it.fact != *name)
            });
            let is_simple = |it: &FactName| {
                let kind = policy.dictionary().get(it.as_str()).map(|it| &it.kind);
                !matches!(kind, Some(FactType::List(_) | FactType::Entries { .. }))
            };
            let sources = read.iter().flat_map(|it| sources_of(it, context));
            let is_unknown =
                |it: &FactName| matches!(context.value(it), None | Some(FactValue::None));
            sources.filter(|it| is_unknown(it) && is_simple(it)).collect()
        }
    }
}

/// The fact itself, or those from which it is derived.
fn sources_of(name: &FactName, context: &Context<'_>) -> Vec<FactName> {
    match context.policy().rulebook.derived.get(name) {
        Some(derived) => derived.named_facts().flat_map(|it| sources_of(it, context)).collect(),
        None => vec![name.clone()],
    }
}

/// Whether the rules see recommendations. If they do not, the decision has to state the facts of one.
fn gives_recommendations(policy: &Policy) -> bool {
    policy.dictionary().recorded().iter().any(|it| it.from == RecordKind::Recommendation)
}

/// Whether the server takes a fact from the sitting or the booking, so that a decision cannot supply it.
fn is_of_other_record(name: &FactName) -> bool {
    [fact::OF_SITTING, fact::OF_BOOKING, &[fact::FORUM, fact::OUTCOME, fact::SIGNATURES]]
        .into_iter()
        .any(|names| names.contains(&name.as_str()))
}

/// The facts with which a condition would hold; `None` if stating facts cannot make it hold.
fn wanted(condition: &Condition, context: &Context<'_>) -> Option<Vec<Need>> {
    if condition.holds(context) {
        return Some(Vec::new());
    }
    match condition {
        Condition::All(all) => {
            let each: Option<Vec<Vec<Need>>> = all.iter().map(|it| wanted(it, context)).collect();
            each.map(|needs| needs.concat())
        }
        // The form asks for the first alternative. Other alternatives that need only the same fact add their values to its
        // choices.
        Condition::Any(any) => {
            let mut ways = any.iter().filter_map(|it| wanted(it, context));
            let mut first = ways.next()?;
            if let [need] = first.as_mut_slice() {
                for way in ways {
                    match way.as_slice() {
                        [other] if other.fact == need.fact && !need.values.is_empty() => {
                            need.values.extend(other.values.iter().cloned());
                        }
                        _ => {}
                    }
                }
            }
            Some(first)
        }
        Condition::Not(not) => match &**not {
            Condition::Fact(name, Test::Known(false)) => {
                wanted(&Condition::Fact(name.clone(), Test::Known(true)), context)
            }
            _ => None,
        },
        Condition::Fact(name, test) | Condition::Member(name, test) => {
            let values: Vec<Value> = match test {
                Test::Absent(true) | Test::Known(false) | Test::Yes(false) => return None,
                Test::Is(value) => vec![json!(value)],
                Test::OneOf(values) => values.iter().map(|value| json!(value)).collect(),
                Test::Contains(code) => vec![json!(code)],
                _ => Vec::new(),
            };
            Some(vec![Need { fact: name.clone(), values, is_required: false }])
        }
    }
}
