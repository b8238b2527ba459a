//! Puts derived facts in order when a policy is loaded, and works them out in that order for a question.

use std::borrow::Cow;
use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Value, json};

use super::check::Fault;
use super::{Derived, check, kind, known_from};
use crate::code::FactName;
use crate::evaluation::{ClauseAnswer, Effect, Question};
use crate::facts::{Dictionary, FactDefinition, FactValue};
use crate::mechanism::{Context, Mechanism};
use crate::rulebook::{IfUnknown, Policy, Rule, Rulebook};

type Definitions = BTreeMap<FactName, Derived>;

/// The derived facts that a rule reads, in the order in which to work them out. A [`Policy`] fills it in; it is not part of a
/// rulebook's text.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Plan {
    /// The derived facts that the rule names.
    named: BTreeSet<FactName>,
    /// The derived facts that decide whether the rule runs, each after the facts that it reads.
    pub(crate) to_run: Vec<FactName>,
    /// All derived facts that the rule needs, each after the facts that it reads.
    pub(crate) all: Vec<FactName>,
    /// The facts from which these derived facts are worked out.
    underlying: BTreeSet<FactName>,
    /// The names that are only members of the entries under `for_each`.
    members: BTreeSet<FactName>,
}

/// Adds the derived facts to the dictionary, and returns the problems with their places.
pub(crate) fn define(all: &Definitions, dictionary: &mut Dictionary) -> Vec<(String, Fault)> {
    if all.len() > Derived::MAX_FACTS {
        let text = format!("an edition can have at most {} derived facts", Derived::MAX_FACTS);
        return vec![("derived".to_owned(), (None, text))];
    }
    let mut problems = Vec::new();
    let mut add = |name: &FactName, fault: Fault| problems.push((format!("derived {name}"), fault));
    let mut waiting: BTreeMap<&FactName, BTreeSet<&FactName>> = BTreeMap::new();
    let mut faulty: BTreeSet<&FactName> = BTreeSet::new();
    for (name, derived) in all {
        if *name == "as_of" || dictionary.by_wire_name(&name.camel()).is_some() {
            let text = "there is already a fact with this name, or with it as an older name: choose another";
            let text = match dictionary.vocabulary().facts().get(name) {
                Some(shared) => format!(
                    "{text}. It is built in, like all that the manual lists in long-form.md, and means: {}",
                    shared.means.trim_end_matches('.')
                ),
                None => text.to_owned(),
            };
            add(name, (None, text));
            faulty.insert(name);
        } else {
            waiting.insert(name, derived.named_facts().collect());
        }
    }
    // The depth and the number of joined lists of each fact without a problem.
    let mut sizes: BTreeMap<&FactName, (usize, usize)> = BTreeMap::new();
    while let Some((name, circle)) = next(&waiting) {
        let (Some(reads), Some(derived)) = (waiting.remove(name), all.get(name)) else { break };
        let size = |name: &FactName| sizes.get(name).copied().unwrap_or((0, 1));
        let depth = reads.iter().map(|name| size(name).0).max().unwrap_or(0) + 1;
        let chosen = derived.chosen().map(|name| size(name).1).max().unwrap_or(1);
        let lists = derived.lists().iter().map(|name| size(name).1).sum::<usize>().max(chosen);
        let (mut own, mut named) = (check::keys(derived), Vec::new());
        // If a fact reads a derived fact with a mistake, only that mistake is reported.
        let follows = reads.iter().any(|name| faulty.contains(name));
        if !circle.is_empty() {
            let path: Vec<&str> = circle.iter().map(|name| name.as_str()).collect();
            own.push(format!(
                "it is worked out from itself: {} reads {name}",
                path.join(" reads ")
            ));
        } else if own.is_empty() && !follows {
            named = check::names(derived, dictionary);
            if depth > Derived::MAX_DEPTH {
                own.push(format!("derived facts can be at most {} deep", Derived::MAX_DEPTH));
            }
            if lists > Derived::MAX_LISTS {
                own.push(format!("it joins more than {} lists", Derived::MAX_LISTS));
            }
        }
        if follows || !own.is_empty() || !named.is_empty() {
            faulty.insert(name);
        } else {
            sizes.insert(name, (depth, lists));
        }
        own.into_iter().map(|text| (None, text)).chain(named).for_each(|fault| add(name, fault));
        let of_lists = derived.lists().iter().filter(|_| derived.reports_unknown());
        let sources = reads.into_iter().flat_map(|name| dictionary.sources(name)).cloned();
        let from: BTreeSet<FactName> = sources.chain(first_days(of_lists, dictionary)).collect();
        let mut means = derived.means.clone();
        if !from.is_empty() {
            let names: Vec<String> = from.iter().map(FactName::camel).collect();
            means = format!("{means} The rules work it out from {}.", names.join(", "));
        }
        let (kind, means) = (kind::of(derived, dictionary), means.trim().to_owned());
        // Events after `as_of` were already left out when the fact was worked out, so its value is kept even if it is a later
        // day.
        let fact = FactDefinition { kind, means, planned: true, aliases: Vec::new() };
        dictionary.add_derived(name.clone(), fact, from.into_iter().collect());
    }
    problems
}

/// The next fact to define: one that reads none of the remaining facts. If there is none, a fact that depends on itself, with the
/// chain of facts that leads back to it.
fn next<'a>(
    waiting: &BTreeMap<&'a FactName, BTreeSet<&'a FactName>>,
) -> Option<(&'a FactName, Vec<&'a FactName>)> {
    let mut path: Vec<&FactName> = Vec::new();
    let mut on_path: BTreeSet<&FactName> = BTreeSet::new();
    let mut name: &FactName = waiting.keys().next()?;
    while on_path.insert(name) {
        path.push(name);
        match waiting.get(name)?.iter().find(|read| waiting.contains_key(**read)) {
            Some(read) => name = read,
            None => return Some((name, Vec::new())),
        }
    }
    Some((name, path.into_iter().skip_while(|other| *other != name).collect()))
}

/// The facts that give the days from which these lists are complete.
fn first_days<'a>(
    lists: impl Iterator<Item = &'a FactName>,
    dictionary: &'a Dictionary,
) -> impl Iterator<Item = FactName> {
    let names = lists.map(known_from).filter(|name| dictionary.get(name).is_some());
    names.filter_map(|name| FactName::new(name).ok())
}

/// Appends the derived facts among these to an order, each after the facts that it reads.
fn order<'a>(
    names: impl IntoIterator<Item = &'a FactName>,
    all: &Definitions,
    into: &mut Vec<FactName>,
) {
    for name in names {
        if let Some(derived) = all.get(name).filter(|_| !into.contains(name)) {
            order(derived.named_facts().collect::<Vec<_>>(), all, into);
            into.push(name.clone());
        }
    }
}

/// Gives each rule of a checked rulebook its plan.
pub(crate) fn resolve(rulebook: &mut Rulebook, dictionary: &Dictionary) {
    let plan = |rule: &Rule| {
        let mut plan = Plan::default();
        if let (Mechanism::DueDate(due), IfUnknown::Report) = (&rule.rule, rule.if_unknown) {
            plan.underlying.extend(first_days(due.met_facts(), dictionary));
        }
        if let Some(each) = &rule.for_each {
            plan.members = each.members(dictionary);
            plan.members.retain(|name| dictionary.get(name.as_str()).is_none());
            let lists = each.of.as_slice().iter().filter(|_| rule.if_unknown == IfUnknown::Report);
            plan.underlying.extend(first_days(lists, dictionary));
        }
        if rulebook.derived.is_empty() {
            return plan;
        }
        let mut gates = BTreeSet::new();
        rule.concerns.iter().chain(&rule.when).for_each(|it| it.facts(&mut gates));
        order(&gates, &rulebook.derived, &mut plan.to_run);
        plan.named = rulebook.named_for_papers(rule);
        rule.named_facts(&mut plan.named);
        plan.named.extend(rule.creates.as_ref().and_then(|it| it.occasion.clone()));
        plan.named.retain(|name| rulebook.derived.contains_key(name));
        order(&plan.named, &rulebook.derived, &mut plan.all);
        plan.underlying.extend(plan.named.iter().flat_map(|it| dictionary.sources(it)).cloned());
        plan
    };
    let plans: Vec<Plan> = rulebook.rules.iter().map(plan).collect();
    for (rule, plan) in rulebook.rules.iter_mut().zip(plans) {
        rule.plan = plan;
    }
}

impl Plan {
    /// Replaces each derived fact in a set by the facts that it is worked out from.
    pub(crate) fn replace(&self, facts: &mut BTreeSet<FactName>) {
        facts.retain(|name| !self.named.contains(name) && !self.members.contains(name));
        facts.extend(self.underlying.iter().cloned());
    }

    /// Shows the derived values in the findings of the rule, and names as missing only facts that a user can enter.
    pub(crate) fn explain(&self, context: &Context<'_>, answer: &mut ClauseAnswer) {
        for name in &self.named {
            for finding in &mut answer.findings {
                let wire = name.camel();
                if finding.missing.contains(&wire) {
                    finding.missing.retain(|missing| *missing != wire);
                    finding.lacks(context.would_settle(name));
                }
                // The evidence of an action becomes the details of its task.
                if finding.effect != Effect::CreateAction
                    && let Some(value) = evidence(name, context)
                {
                    finding.evidence.entry(wire).or_insert(value);
                }
            }
        }
    }
}

/// The value of a derived fact for a finding. Texts and lists are left out, because they may name a person.
fn evidence(name: &FactName, context: &Context<'_>) -> Option<Value> {
    match context.facts().get(name.as_str()) {
        Some(FactValue::None | FactValue::Text(_) | FactValue::List(_) | FactValue::Record(_)) => {
            None
        }
        Some(value) => Some(value.to_json()),
        None => {
            let (least, most) = context.facts().doubt(name.as_str())?.range?;
            Some(json!({ "atLeast": least, "atMost": (most < i64::MAX).then_some(most) }))
        }
    }
}

/// A question with the derived facts that were needed so far. It is copied when the first one is added.
pub(crate) struct Deriving<'a> {
    pub(crate) question: Cow<'a, Question>,
    done: Vec<FactName>,
}

impl<'a> Deriving<'a> {
    pub(crate) fn new(question: Cow<'a, Question>) -> Self {
        Self { question, done: Vec::new() }
    }

    pub(crate) fn context<'c>(&'c self, policy: &'c Policy) -> Context<'c> {
        Context::new(policy, self.question.as_of, &self.question.facts)
    }

    /// Works out these derived facts, in the order given.
    pub(crate) fn add(&mut self, policy: &Policy, names: &[FactName]) {
        for name in names {
            if !self.done.contains(name)
                && let Some(derived) = policy.rulebook.derived.get(name)
            {
                self.done.push(name.clone());
                let (value, doubt) = derived.work_out(name, &self.context(policy));
                self.question.to_mut().facts.set_derived(name, value, doubt);
            }
        }
    }
}

impl Policy {
    /// A question with the derived facts that these rules of the policy read. The evaluator does this itself; it is needed
    /// to make a [`Context`] for their conditions elsewhere.
    pub fn with_derived<'q, 'r>(
        &self,
        rules: impl IntoIterator<Item = &'r Rule>,
        question: &'q Question,
    ) -> Cow<'q, Question> {
        let mut deriving = Deriving::new(Cow::Borrowed(question));
        rules.into_iter().for_each(|rule| deriving.add(self, &rule.plan.all));
        deriving.question
    }

    /// A question with the derived ones among these facts.
    pub(crate) fn with_derived_facts<'q>(
        &self,
        named: &BTreeSet<FactName>,
        question: &'q Question,
    ) -> Cow<'q, Question> {
        let (mut deriving, mut names) = (Deriving::new(Cow::Borrowed(question)), Vec::new());
        order(named, &self.rulebook.derived, &mut names);
        deriving.add(self, &names);
        deriving.question
    }
}
