//! One edition of a policy, checked and indexed for the evaluator.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::Arc;

use chrono::NaiveDate;

use super::{
    Clause, Council, Limit, Panel, PolicyDocument, Problem, ProcessStep, Rule, Rulebook, check,
    reads, unstated,
};
use crate::code::{ClauseId, Code, FactName};
use crate::contract::{Names, fact, name_papers};
use crate::derived;
use crate::evaluation::Capability;
use crate::evaluator::REVIEWS_KNOWN_TO;
use crate::facts::{Dictionary, Facts};
use crate::lists::add_new;
use crate::mechanism::{Coded, Combined};
use crate::story::Stories;
use crate::vocabulary::Vocabulary;

/// Names of results that mean the same as `due_on`, the last day in time.
pub(crate) const OLDER_NAMES_OF_DUE_ON: &[&str] = &["due", "due_date"];

/// All editions of a council's policy, checked.
#[derive(Debug, Clone)]
pub struct CouncilPolicy {
    /// The council whose policy it is.
    pub council: Council,
    /// The stories that prove its clauses.
    pub stories: Stories,
    editions: Vec<Policy>,
}

impl CouncilPolicy {
    /// Checks every edition, that their dates neither overlap nor leave gaps, and that their rules state their tasks.
    pub fn new(document: PolicyDocument) -> Result<Self, Vec<Problem>> {
        let unstated: Vec<Problem> =
            document.editions.iter().flat_map(unstated::problems).collect();
        match Self::archived(document) {
            Ok(policy) if unstated.is_empty() => Ok(policy),
            Ok(_) => Err(unstated),
            Err(problems) => Err([problems, unstated].concat()),
        }
    }

    /// Loads a policy that was in service earlier, for reading and not for evaluation. A policy stored before 2.0 need not state
    /// its tasks.
    pub fn archived(document: PolicyDocument) -> Result<Self, Vec<Problem>> {
        let mut problems = check::editions(&document);
        let mut editions = Vec::with_capacity(document.editions.len());
        for rulebook in document.editions {
            match Policy::new(&document.council, rulebook) {
                Ok(policy) => editions.push(policy),
                Err(found) => problems.extend(found),
            }
        }
        if problems.is_empty() {
            Ok(Self { council: document.council, stories: document.stories, editions })
        } else {
            Err(problems)
        }
    }

    /// The editions, oldest first; there is at least one.
    pub fn editions(&self) -> &[Policy] {
        &self.editions
    }

    /// The edition of that id.
    pub fn edition(&self, id: &str) -> Option<&Policy> {
        self.editions.iter().find(|policy| policy.rulebook.edition.id == id)
    }

    /// The edition that applies to a day: the newest whose first day is not later; the first one for all earlier days.
    pub fn on(&self, day: NaiveDate) -> Option<&Policy> {
        self.editions
            .iter()
            .rev()
            .find(|policy| policy.rulebook.edition.effective_from.is_none_or(|from| from <= day))
            .or_else(|| self.editions.first())
    }
}

/// One edition, checked and indexed.
#[derive(Debug, Clone)]
pub struct Policy {
    /// The council whose policy it is.
    pub council: Council,
    /// The edition.
    pub rulebook: Rulebook,
    dictionary: Dictionary,
    by_capability: BTreeMap<Capability, Vec<usize>>,
    facts_by_capability: BTreeMap<Capability, BTreeSet<FactName>>,
    clauses: HashMap<ClauseId, usize>,
    coded_reads: HashMap<Code, BTreeSet<FactName>>,
    limits: Vec<Option<Limit>>,
    combined: HashMap<String, Combined>,
    names: Names,
}

/// Facts about the calendar and the reliability of a question; every rule may read them.
pub(crate) const SURROUNDINGS: [&str; 4] = ["anchor_date", "lower_bounds", "panel", "panel_dates"];

impl Rulebook {
    /// The shared facts and codes with its own, without the derived facts.
    pub(super) fn dictionary(&self) -> Dictionary {
        let vocabulary = Vocabulary::shared().with_lists(&self.codes_with_panels());
        let mut dictionary = Dictionary::new(vocabulary, &self.facts)
            .with_older_forms(&self.older_forms)
            .with_recorded(&self.recorded);
        self.free_own_names(&mut dictionary);
        for rule in &self.rules {
            for name in rule.rule.works().answers() {
                if !self.derived.contains_key(&name) {
                    dictionary.add_answer(name);
                }
            }
            for (name, kind) in rule.rule.works().of_attendees() {
                dictionary.add_member(fact::PRESENT, name, &kind);
                dictionary.add_member(fact::ATTENDED, name, &kind);
            }
        }
        // A rulebook that is older than these shared facts may use their names with a meaning of its own.
        let is_own =
            |name: &str| fact::OF_TIMELINE.contains(&name) || fact::ON_DEMAND.contains(&name);
        dictionary.keep_shared_types(self.facts.keys().filter(|name| !is_own(name.as_str())));
        dictionary
    }

    /// Removes the shared facts whose names the rulebook already uses for a derived fact or as an older name.
    fn free_own_names(&self, dictionary: &mut Dictionary) {
        let aliases = self.facts.values().flat_map(|fact| &fact.aliases);
        for name in self.derived.keys().chain(aliases) {
            let is_newer =
                fact::OF_TIMELINE.contains(&name.as_str()) || *name == fact::UNDATED_PLAN_SEEN_ON;
            if is_newer && !self.facts.contains_key(name) {
                dictionary.remove(name.as_str());
            }
        }
    }

    /// The yes-or-no results that are combined if several rules return them.
    pub(super) fn combined(&self) -> impl Iterator<Item = (&FactName, Combined)> {
        self.rules.iter().flat_map(|rule| {
            let stated = rule.complete.iter().map(|name| (name, Combined::All));
            stated.chain(rule.rule.works().combined())
        })
    }
}

impl Policy {
    /// Checks one edition; every problem is reported.
    pub fn new(council: &Council, mut rulebook: Rulebook) -> Result<Self, Vec<Problem>> {
        let mut dictionary = rulebook.dictionary();
        let problems = check::fatal(&rulebook, &mut dictionary).problems();
        if !problems.is_empty() {
            return Err(problems);
        }
        super::matters::separate(&mut rulebook.rules);
        derived::resolve(&mut rulebook, &dictionary);
        dictionary.after_care = reads::after_care(&rulebook);
        dictionary.wanted = reads::on_demand(&rulebook);
        let clauses: HashMap<ClauseId, usize> =
            rulebook.clauses.iter().map(|clause| clause.id.clone()).zip(0..).collect();
        let mut by_capability: BTreeMap<Capability, Vec<usize>> = BTreeMap::new();
        for (index, rule) in rulebook.rules.iter().enumerate() {
            let cited =
                rule.clauses.iter().filter_map(|id| rulebook.clauses.get(*clauses.get(id)?));
            let own = cited.filter_map(Clause::capability);
            let all: BTreeSet<Capability> = own.chain(rule.also.iter().copied()).collect();
            for capability in all {
                by_capability.entry(capability).or_default().push(index);
            }
        }
        name_papers(
            &mut rulebook,
            by_capability.get(&Capability::Paperwork).map_or(&[], Vec::as_slice),
        );
        let facts_by_capability = reads::by_capability(&rulebook, &by_capability);
        let mut coded_reads: HashMap<Code, BTreeSet<FactName>> = HashMap::new();
        let limits = Limit::of_rules(&rulebook, &by_capability);
        for (rule, limit) in rulebook.rules.iter().zip(&limits) {
            if let Some(coded) = rule.rule.coded() {
                let reads = coded_reads.entry(coded.name.clone()).or_default();
                rule.facts(reads);
                // The evaluator itself allows for the last day of the data. A coded rule that saw that day would also doubt
                // limits that ran out before it.
                if limit.as_ref().is_some_and(|it| it.is_drift && it.reads.contains("reviews")) {
                    reads.remove(REVIEWS_KNOWN_TO);
                }
                reads.extend(FactName::all(SURROUNDINGS));
            }
        }
        let combined = rulebook.combined().map(|(name, how)| (name.camel(), how)).collect();
        let mut policy = Self {
            council: council.clone(),
            combined,
            rulebook,
            dictionary,
            by_capability,
            facts_by_capability,
            clauses,
            coded_reads,
            limits,
            names: Names::default(),
        };
        policy.names = Names::new(&policy);
        if policy.looks_past_moves() {
            policy.dictionary.of_policy = Some(Arc::new(policy.clone()));
        }
        Ok(policy)
    }

    pub(crate) fn names(&self) -> &Names {
        &self.names
    }

    pub(crate) fn has_topic(&self, clauses: &[ClauseId], topic: &str) -> bool {
        clauses.iter().filter_map(|id| self.clause(id)).any(|clause| clause.topic == topic)
    }

    /// The facts that a question may contain.
    pub fn dictionary(&self) -> &Dictionary {
        &self.dictionary
    }

    /// A clause.
    pub fn clause(&self, id: &ClauseId) -> Option<&Clause> {
        self.clauses.get(id).and_then(|index| self.rulebook.clauses.get(*index))
    }

    /// The rules that answer questions of a capability, in the order of the rulebook.
    pub fn rules(&self, capability: Capability) -> impl Iterator<Item = &Rule> {
        self.by_capability
            .get(&capability)
            .into_iter()
            .flatten()
            .filter_map(|index| self.rulebook.rules.get(*index))
    }

    /// The rules of several capabilities in the order of the rulebook, each once, with the capabilities that it belongs
    /// to.
    pub fn rules_of_several<const N: usize>(
        &self,
        capabilities: [Capability; N],
    ) -> Vec<(&Rule, [bool; N])> {
        // The indices of each capability's rules are sorted.
        let own = capabilities.map(|it| self.by_capability.get(&it).map_or(&[][..], Vec::as_slice));
        let mut all = own.concat();
        all.sort_unstable();
        all.dedup();
        let belongs = |index: usize| own.map(|own| own.binary_search(&index).is_ok());
        let rule = |index: usize| Some((self.rulebook.rules.get(index)?, belongs(index)));
        all.into_iter().filter_map(rule).collect()
    }

    /// The rules that implement a clause.
    pub fn rules_of(&self, clause: &ClauseId) -> impl Iterator<Item = &Rule> {
        self.rulebook.rules.iter().filter(move |rule| rule.clauses.contains(clause))
    }

    /// The types of request under which to book a case that has a finding with these clauses and this matter.
    pub fn requests_to_book(&self, clauses: &[ClauseId], matter: Option<&Code>) -> &[Code] {
        let booking = self.rulebook.rules.iter().filter(|rule| !rule.book_as.is_empty());
        let mut of_matter =
            booking.filter(|rule| rule.matter.is_none() || rule.matter.as_ref() == matter);
        let rule = of_matter.find(|rule| rule.clauses.iter().any(|id| clauses.contains(id)));
        rule.map_or(&[], |rule| rule.book_as.as_slice())
    }

    /// The entry for a rule of this edition, if it is about due dates or drift.
    pub(crate) fn limit(&self, rule: &Rule) -> Option<&Limit> {
        self.limits.get(self.rulebook.rules.element_offset(rule)?)?.as_ref()
    }

    /// How the results of several rules under this name in camel case are combined, if a rule or mechanism defines
    /// that.
    pub(crate) fn combined(&self, name: &str) -> Option<Combined> {
        self.combined.get(name).copied()
    }

    /// Whether questions of a capability need the plugin's own code.
    pub fn needs_code(&self, capability: Capability) -> bool {
        self.rules(capability).any(|rule| rule.rule.coded().is_some())
    }

    /// The facts of a question that a coded rule receives: those that it declares, those of its conditions, and those
    /// that every rule may read. Undeclared facts are hidden from it, so a clause's schema is a complete list of its
    /// inputs.
    pub fn facts_for(&self, coded: &Coded, facts: &Facts) -> Facts {
        self.facts_for_if(coded, facts, |_| true)
    }

    /// Like [`Self::facts_for`], but only the facts that are wanted.
    pub fn facts_for_if(
        &self,
        coded: &Coded,
        facts: &Facts,
        is_wanted: impl Fn(&FactName) -> bool,
    ) -> Facts {
        let Some(reads) = self.coded_reads.get(&coded.name) else { return Facts::default() };
        let known = |name: &FactName| Some((name.clone(), facts.get(name.as_str())?.clone()));
        let read: Facts = reads.iter().filter(|it| is_wanted(it)).filter_map(known).collect();
        read.into_declared(&self.dictionary)
    }

    /// The panel of that code, or the first one.
    pub fn panel(&self, code: Option<&str>) -> Option<&Panel> {
        match code {
            Some(code) => self.rulebook.panels.iter().find(|panel| panel.code == *code),
            None => self.rulebook.panels.first(),
        }
    }

    /// The facts that a clause's rules read.
    pub fn facts_of(&self, clause: &ClauseId) -> BTreeSet<FactName> {
        let mut facts = BTreeSet::new();
        for rule in self.rules_of(clause) {
            rule.facts(&mut facts);
            facts.extend(reads::of_its_papers(&self.rulebook, rule));
        }
        facts
    }

    /// Whether a rule of a capability reads a fact.
    pub fn capability_reads(&self, capability: Capability, fact: &FactName) -> bool {
        self.facts_by_capability.get(&capability).is_some_and(|facts| facts.contains(fact))
    }

    /// The results that a clause's rules return.
    pub fn returns_of(&self, clause: &ClauseId) -> Vec<FactName> {
        let mut names = Vec::new();
        for rule in self.rules_of(clause) {
            let fixed = rule.fixed_results().map(|(name, _)| name.clone());
            add_new(&mut names, rule.returns().into_iter().chain(fixed));
        }
        let is_due = |name: &FactName| OLDER_NAMES_OF_DUE_ON.contains(&name.as_str());
        if names.iter().any(is_due) {
            add_new(&mut names, [FactName::known("due_on")]);
        }
        names
    }
}

impl Rule {
    /// The facts that it reads. For a rule of a [`Policy`], derived facts are replaced by those that they come from.
    pub fn facts(&self, into: &mut BTreeSet<FactName>) {
        let mut own = BTreeSet::new();
        self.named_facts(&mut own);
        self.plan.replace(&mut own);
        if own.contains(fact::AGE) {
            own.extend(FactName::new(fact::DATE_OF_BIRTH).ok());
        }
        into.extend(own);
    }

    /// The facts that it names, derived ones included.
    pub fn named_facts(&self, into: &mut BTreeSet<FactName>) {
        let creates = self.creates.iter().filter_map(|creates| creates.when.as_ref());
        let own = self.when.iter().chain(&self.concerns).chain(&self.certain_when);
        let unmet = self.unmet.iter().filter_map(|unmet| unmet.when.as_ref());
        for condition in own.chain(creates).chain(unmet).chain(&self.drift_ends_when) {
            condition.facts(into);
        }
        into.extend(self.settled_by.iter().cloned());
        into.extend(self.step.and_then(|_| FactName::new(ProcessStep::TRACKED_FROM).ok()));
        into.extend(self.repeats.values().cloned());
        self.for_each.iter().for_each(|each| each.facts(into));
        self.rule.works().facts(into);
    }

    /// The results that it computes: those of its mechanism, and those that repeat a fact.
    pub fn returns(&self) -> Vec<FactName> {
        self.rule.returns().into_iter().chain(self.repeats.keys().cloned()).collect()
    }
}
