//! The results of rules that the server acts on, such as whether a panel is quorate. A rulebook can give them names of its own,
//! so this module finds them in an answer under any name.

use std::collections::BTreeMap;

use serde_json::Value;

use super::{Reading, fact};
use crate::code::{ClauseId, Code, FactName, snake};
use crate::evaluation::{Answer, Capability};
use crate::mechanism::{Checklist, Mechanism};
use crate::rulebook::{OLDER_NAMES_OF_DUE_ON, Policy, Rule, Rulebook};

/// A result that the server acts on.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Output {
    /// Whether the panel is quorate.
    Quorate,
    /// The papers that a booking requires.
    RequiredPapers,
    /// The required papers that have not arrived.
    MissingPapers,
    /// The optional papers that have not arrived.
    OptionalPapers,
    /// Whether a booking is on the list of its sitting.
    ItemStatus,
    /// Whether the panel hears a type of request.
    InRemit,
    /// The sitting to which a deferred booking moves.
    TargetSitting,
    /// The role that decides.
    DecidedBy,
    /// The role responsible for an action that the panel sets.
    Responsible,
    /// To whom progress on such an action is reported.
    ReportedTo,
    /// Where it is reported.
    ReportedAt,
    /// The content that a letter lacks.
    MissingContent,
    /// The roles that still have to sign an exception report.
    MissingSignatures,
    /// Whether a reader may see legally privileged text.
    PrivilegedVisible,
    /// The roles to which a letter is addressed.
    Addressees,
    /// The roles that receive a copy of it.
    Copies,
    /// The required recipients to whom minutes have not been sent.
    MissingRecipients,
    /// Whether a role may receive minutes.
    DisclosureAllowed,
}

impl Output {
    /// All of them.
    pub const ALL: [Self; 18] = [
        Self::Quorate,
        Self::RequiredPapers,
        Self::MissingPapers,
        Self::OptionalPapers,
        Self::ItemStatus,
        Self::InRemit,
        Self::TargetSitting,
        Self::DecidedBy,
        Self::Responsible,
        Self::ReportedTo,
        Self::ReportedAt,
        Self::MissingContent,
        Self::MissingSignatures,
        Self::PrivilegedVisible,
        Self::Addressees,
        Self::Copies,
        Self::MissingRecipients,
        Self::DisclosureAllowed,
    ];

    /// The standard name of the result in answers. Every rule can return it under this name, also a coded rule.
    pub const fn name(self) -> &'static str {
        match self {
            Self::Quorate => "quorate",
            Self::RequiredPapers => "requiredDocuments",
            Self::MissingPapers => "missingDocuments",
            Self::OptionalPapers => "optionalMissing",
            Self::ItemStatus => "itemStatus",
            Self::InRemit => "inRemit",
            Self::TargetSitting => "targetPanelOn",
            Self::DecidedBy => "decidedBy",
            Self::Responsible => "responsible",
            Self::ReportedTo => "reportedTo",
            Self::ReportedAt => "reportedAt",
            Self::MissingContent => "missingFields",
            Self::MissingSignatures => "missingSignatures",
            Self::PrivilegedVisible => "privilegedNoteVisible",
            Self::Addressees => "to",
            Self::Copies => "cc",
            Self::MissingRecipients => "missingRecipients",
            Self::DisclosureAllowed => "disclosureAllowed",
        }
    }

    /// The name that a rule gives this result, if the rule's mechanism computes it.
    fn named_by<'a>(self, policy: &Policy, rule: &'a Rule) -> Option<&'a FactName> {
        let is_of = |capability| policy.rules(capability).any(|own| std::ptr::eq(own, rule));
        match &rule.rule {
            Mechanism::Checklist(list) => {
                let of_papers = checks(list, fact::DOCUMENTS) && is_of(Capability::Paperwork);
                let names = &list.returns;
                match self {
                    Self::RequiredPapers if of_papers => names.required.as_ref(),
                    Self::MissingPapers if of_papers => names.missing.as_ref(),
                    Self::OptionalPapers if of_papers => names.optional_missing.as_ref(),
                    Self::MissingSignatures if checks(list, fact::SIGNATURES) => {
                        names.missing.as_ref()
                    }
                    Self::MissingContent if policy.has_topic(&rule.clauses, "letter") => {
                        names.missing.as_ref()
                    }
                    _ => None,
                }
            }
            Mechanism::TargetSitting(target) if self == Self::TargetSitting => {
                target.returns.target.as_ref().filter(|_| is_of(Capability::Booking))
            }
            _ => None,
        }
    }

    /// Whether a rule returns it, under any name.
    pub(super) fn is_returned_by(self, policy: &Policy, rule: &Rule) -> bool {
        let mut names = rule.returns().into_iter().chain(rule.states.keys().cloned());
        self.named_by(policy, rule).is_some() || names.any(|name| name.is_camel(self.name()))
    }

    /// Its value in an answer. Lists under several names are joined.
    pub fn value(self, policy: &Policy, answer: &Answer) -> Reading<Value> {
        let names = || policy.names().of(self);
        let mut reading = Reading::NoRule;
        for name in names() {
            reading = match (reading, answer.results.get(name)) {
                // The evaluator leaves out a result on which rules disagree, and keeps its clauses.
                (_, None) if answer.because.contains_key(name) => return Reading::Conflicting,
                (reading, None) | (reading @ Reading::Known(_), Some(Value::Null)) => reading,
                (_, Some(Value::Null)) => Reading::Unknown,
                (Reading::Known(Value::Array(mut list)), Some(Value::Array(more))) => {
                    let new: Vec<&Value> = more.iter().filter(|it| !list.contains(it)).collect();
                    list.extend(new.into_iter().cloned());
                    Reading::Known(Value::Array(list))
                }
                (Reading::Known(known), Some(value)) if known != *value => {
                    return Reading::Conflicting;
                }
                (_, Some(value)) => Reading::Known(value.clone()),
            };
        }
        reading
    }

    /// Its value as a code.
    pub fn code(self, policy: &Policy, answer: &Answer) -> Reading<Code> {
        self.value(policy, answer).and_then(|value| as_code(&value))
    }

    /// Its value as a list of codes. A list with anything else in it is unknown, not shorter.
    pub fn codes(self, policy: &Policy, answer: &Answer) -> Reading<Vec<Code>> {
        self.value(policy, answer).and_then(|list| list.as_array()?.iter().map(as_code).collect())
    }

    /// The clauses that returned it.
    pub fn clauses(self, policy: &Policy, answer: &Answer) -> Vec<ClauseId> {
        let cited = policy.names().of(self).filter_map(|name| answer.because.get(name));
        cited.flatten().cloned().collect()
    }

    /// Its value according to each clause that returned it.
    pub fn by_clause(self, policy: &Policy, answer: &Answer) -> Vec<(ClauseId, Value)> {
        let mut all = Vec::new();
        for (clause, mut results) in answer.results_by_clause() {
            let values = policy.names().of(self).filter_map(|name| results.remove(name));
            all.extend(values.map(|value| (clause.clone(), value)));
        }
        all
    }
}

fn as_code(value: &Value) -> Option<Code> {
    Code::new(value.as_str()?).ok()
}

fn checks(list: &Checklist, fact: &str) -> bool {
    list.given.iter().any(|given| given == fact)
}

/// The names that one edition gives to results, in camel case.
#[derive(Debug, Clone, Default)]
pub(crate) struct Names {
    outputs: BTreeMap<Output, Vec<String>>,
    /// Results of the mechanisms that compute dates.
    pub(super) dates: Vec<String>,
}

impl Names {
    pub(crate) fn new(policy: &Policy) -> Self {
        let mut names = Self::default();
        for rule in &policy.rulebook.rules {
            for output in Output::ALL {
                let Some(name) = output.named_by(policy, rule).map(FactName::camel) else {
                    continue;
                };
                if !names.of(output).any(|known| known == name) {
                    names.outputs.entry(output).or_default().push(name);
                }
            }
            if let Mechanism::DueDate(_)
            | Mechanism::CutOff(_)
            | Mechanism::Threshold(_)
            | Mechanism::TargetSitting(_) = rule.rule
            {
                // An answer also has these results under `dueOn`.
                let own = rule.rule.returns().into_iter();
                let own = own.filter(|name| !OLDER_NAMES_OF_DUE_ON.contains(&name.as_str()));
                names.dates.extend(own.map(|name| name.camel()));
            }
        }
        names.dates.sort();
        names.dates.dedup();
        names
    }

    fn of(&self, output: Output) -> impl Iterator<Item = &str> {
        let own = self.outputs.get(&output).into_iter().flatten().map(String::as_str);
        std::iter::once(output.name()).chain(own)
    }
}

/// Gives the checklists the standard result names, if no rule on paperwork names a result for the missing papers.
pub(crate) fn name_papers(rulebook: &mut Rulebook, of_paperwork: &[usize]) {
    let usual = |output: Output| FactName::new(snake(output.name())).ok();
    let names_them = |rule: &Rule| match &rule.rule {
        Mechanism::Checklist(list) if checks(list, fact::DOCUMENTS) => {
            list.returns.missing.is_some()
        }
        other => other.returns().iter().any(|name| name.is_camel(Output::MissingPapers.name())),
    };
    if of_paperwork.iter().filter_map(|at| rulebook.rules.get(*at)).any(names_them) {
        return;
    }
    for at in of_paperwork {
        if let Some(Mechanism::Checklist(list)) = rulebook.rules.get_mut(*at).map(|it| &mut it.rule)
            && checks(list, fact::DOCUMENTS)
        {
            let names = &mut list.returns;
            names.missing = usual(Output::MissingPapers);
            names.required = names.required.take().or_else(|| usual(Output::RequiredPapers));
            names.optional_missing =
                names.optional_missing.take().or_else(|| usual(Output::OptionalPapers));
        }
    }
}
