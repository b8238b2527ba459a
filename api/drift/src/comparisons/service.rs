//! Compares two policies on the same facts or on a caseload: those of two councils, two editions of one policy, or the
//! active rules and a draft.
//!
//! Another council's rules are public; its cases are not, and this module never reads them.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::compare::{Change, Comparison};
use permanence_core::contract::NamedDay;
use permanence_core::evaluation::Question;
use permanence_core::rulebook::Policy;
use permanence_core::{Answer, Capability, Code, FactError, Facts, Finding, compare};
use permanence_host::plugins::{self, Council, EditionQuestion, EvaluateError};
use permanence_policy::evaluations::service as evaluations;
use permanence_service::{Caller, CouncilContext, Fault, ServiceError, Services};
use permanence_store::CaseScope;
use permanence_store::ids::CaseId;
use serde_json::{Map, Value};

use super::changes::Changes;
use super::draft::POINTER;
use crate::findings::service::caseload;

/// One of the two policies.
#[derive(Clone)]
pub struct Side {
    pub council: Arc<Council>,
    pub edition: String,
}

/// Two policies and the capabilities to evaluate.
#[derive(Clone)]
pub struct PolicyPair {
    /// The caller's council.
    pub own: Side,
    pub other: Side,
    pub as_of: NaiveDate,
    pub capabilities: Vec<Capability>,
}

/// A date result that differs between the policies.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct DayDiffers {
    pub name: String,
    /// Date under the caller's policy; `None` if it returns none.
    pub own: Option<NamedDay>,
    pub other: Option<NamedDay>,
}

/// Facts that one policy could not read, by name, each with its error code.
pub type Unread = BTreeMap<String, String>;

/// Result of comparing two policies on the same facts.
#[derive(Debug, Clone)]
pub struct FactsCompared {
    pub findings: Comparison,
    pub days: Vec<DayDiffers>,
    pub unread_by_own: Unread,
    pub unread_by_other: Unread,
}

#[derive(Debug, Clone)]
pub struct CaseCompared {
    pub case_id: CaseId,
    pub reference: String,
    pub findings: Comparison,
}

/// Result of comparing two policies on part of a caseload.
#[derive(Debug, Clone, Default)]
pub struct CaseloadCompared {
    pub cases: usize,
    pub differing: Vec<CaseCompared>,
    /// Number of findings by code and kind of change; `None` counts the unchanged ones.
    pub counts: BTreeMap<Code, BTreeMap<Option<Change>, usize>>,
    /// Facts of any case that the other policy could not read.
    pub unread_by_other: Unread,
    /// The last case of this page; `None` if there are no more.
    pub next: Option<CaseId>,
}

/// Result of comparing the active rules with a draft on the caseload.
#[derive(Debug)]
pub struct DraftCompared {
    /// The edition of the draft that was compared, and those after it.
    pub edition: String,
    pub later_editions: Vec<String>,
    pub changes: Changes,
}

impl PolicyPair {
    /// The active side of a comparison with a draft, which is evaluated like the weekly list and the due dates of a case.
    pub fn of_draft(own: Side, as_of: NaiveDate) -> Self {
        let capabilities = vec![Capability::Exceptions, Capability::Checkpoints];
        Self { other: own.clone(), own, as_of, capabilities }
    }
}

impl Side {
    /// Selects an edition by id, or the edition in force on a day.
    ///
    /// # Errors
    ///
    /// [`ServiceError::Invalid`] at the pointer if the council has no such edition.
    pub fn new(
        council: &Arc<Council>,
        edition: Option<&str>,
        as_of: NaiveDate,
        pointer: &str,
    ) -> Result<Self, ServiceError> {
        let policy = evaluations::edition(council, edition, as_of).map_err(|_| {
            let message = "The council has no edition with this id.";
            ServiceError::invalid(pointer, "unknown_edition", message)
        })?;
        Ok(Self { council: Arc::clone(council), edition: policy.rulebook.edition.id.clone() })
    }

    fn policy(&self) -> Result<&Policy, ServiceError> {
        let policy = self.council.policy().edition(&self.edition);
        policy.ok_or(ServiceError::NotFound)
    }

    fn asked(&self, as_of: NaiveDate, facts: Facts) -> EditionQuestion {
        EditionQuestion { edition: self.edition.clone(), question: Question { as_of, facts } }
    }
}

/// Compares two policies on facts from the request.
///
/// A fact that only one policy can read is ignored by the other and reported; a fact that neither can read is an error.
pub async fn facts(
    two: &PolicyPair,
    members: &Map<String, Value>,
) -> Result<FactsCompared, ServiceError> {
    let (own, own_faults) = read_each(members, two.own.policy()?);
    let (other, other_faults) = read_each(members, two.other.policy()?);
    let read_by_none = own_faults
        .iter()
        .filter(|(name, _)| other_faults.contains_key(*name))
        .map(|(_, error)| error);
    let period_of = |side: &Side, facts: &Facts| -> Result<Option<FactError>, ServiceError> {
        let dictionary = side.policy()?.dictionary();
        Ok(facts.period_fault(members, dictionary, two.as_of))
    };
    let too_long = period_of(&two.own, &own)?.or(period_of(&two.other, &other)?);
    let refused: Vec<Fault> = read_by_none.chain(&too_long).map(evaluations::fault_of).collect();
    if !refused.is_empty() {
        return Err(ServiceError::Invalid(refused));
    }
    let own = answers_to_facts(&two.own, two.as_of, &two.capabilities, own).await?;
    let other = answers_to_facts(&two.other, two.as_of, &two.capabilities, other).await?;
    Ok(FactsCompared {
        findings: compared(two, &own, &other)?,
        days: days(&by_name(&two.own, &own), &by_name(&two.other, &other)),
        unread_by_own: names(own_faults),
        unread_by_other: names(other_faults),
    })
}

/// Compares two policies on the open cases in the caller's scope, starting after a given case.
///
/// # Errors
///
/// Database and plugin errors. A failure never shortens the list of differences.
pub async fn cases(
    services: &Services,
    caller: &Caller,
    two: &PolicyPair,
    after: Option<CaseId>,
    limit: u16,
) -> Result<CaseloadCompared, ServiceError> {
    let children = caseload(services, caller, after, i64::from(limit)).await?;
    let mut result = CaseloadCompared { cases: children.len(), ..CaseloadCompared::default() };
    let (mut own, mut other) = (Vec::new(), Vec::new());
    let dictionary = two.own.policy()?.dictionary();
    for child in &children {
        let facts = child.open_work(dictionary, two.as_of)?.facts();
        let (read, faults) = read_each(&facts.to_json(), two.other.policy()?);
        result.unread_by_other.extend(names(faults));
        own.push(two.own.asked(two.as_of, facts));
        other.push(two.other.asked(two.as_of, read));
    }
    let own = answers_to_each(&two.own, &two.capabilities, own).await?;
    let other = answers_to_each(&two.other, &two.capabilities, other).await?;
    for ((child, own), other) in children.iter().zip(own).zip(other) {
        let findings = compared(two, &own, &other)?;
        result.count(&findings);
        if !findings.differences.is_empty() {
            result.differing.push(CaseCompared {
                case_id: child.case.id,
                reference: child.case.reference.clone(),
                findings,
            });
        }
    }
    if children.len() == usize::from(limit) {
        result.next = children.last().map(|child| child.case.id);
    }
    Ok(result)
}

/// Compares the caller's own side with a draft, on the open cases that are in the caller's scope and in each of `scopes`.
///
/// # Errors
///
/// [`ServiceError::Invalid`] for a faulty draft; database and plugin errors.
pub async fn draft(
    context: &CouncilContext,
    scopes: Vec<CaseScope>,
    two: &PolicyPair,
    document: Value,
    edition: Option<&str>,
) -> Result<DraftCompared, ServiceError> {
    let council = Arc::clone(&context.council);
    let read = plugins::draft::in_turn(move || plugins::draft::read(document, &council, POINTER));
    let editions = read.await?.map_err(ServiceError::Invalid)?;
    let draft = edition.map_or(editions.on(two.as_of), |id| editions.edition(id));
    let draft = draft.ok_or_else(|| {
        let message = "The draft has no edition with this id.";
        ServiceError::invalid("/against/edition", "unknown_edition", message)
    })?;
    let edition = draft.rulebook.edition.id.clone();
    let ids = editions.editions().iter().map(|it| it.rulebook.edition.id.clone());
    let later_editions = ids.skip_while(|id| *id != edition).skip(1).collect();
    let active = two.own.policy()?.clone();
    let changes = super::draft::compare(context, scopes, two.as_of, active, draft.clone()).await?;
    Ok(DraftCompared { edition, later_editions, changes })
}

impl CaseloadCompared {
    fn count(&mut self, findings: &Comparison) {
        let changed = findings.differences.iter().map(|it| (&it.code, Some(it.change)));
        let same = findings.unchanged.iter().map(|code| (code, None));
        for (code, change) in changed.chain(same) {
            let of_code = self.counts.entry(code.clone()).or_default();
            *of_code.entry(change).or_default() += 1;
        }
    }
}

fn compared(
    two: &PolicyPair,
    own: &[Answer],
    other: &[Answer],
) -> Result<Comparison, ServiceError> {
    let findings = |answers: &[Answer]| -> Vec<Finding> {
        answers.iter().flat_map(|answer| answer.findings.clone()).collect()
    };
    let vocabulary = two.own.policy()?.dictionary().vocabulary();
    Ok(compare::findings(vocabulary, &findings(own), &findings(other)))
}

/// Reads facts one by one, so that one unknown fact does not hide the others.
fn read_each(
    members: &Map<String, Value>,
    policy: &Policy,
) -> (Facts, BTreeMap<String, FactError>) {
    let (mut facts, mut faults) = (Facts::default(), BTreeMap::new());
    for (name, value) in members {
        let one = Map::from_iter([(name.clone(), value.clone())]);
        match Facts::read(&one, policy.dictionary()) {
            Ok(read) => {
                for (name, value) in read.iter() {
                    facts.insert(name.clone(), value.clone());
                }
            }
            Err(errors) => faults.extend(errors.into_iter().map(|error| (name.clone(), error))),
        }
    }
    (facts, faults)
}

fn names(faults: BTreeMap<String, FactError>) -> Unread {
    faults.into_iter().map(|(name, error)| (name, error.code.to_owned())).collect()
}

async fn answers_to_facts(
    side: &Side,
    as_of: NaiveDate,
    capabilities: &[Capability],
    facts: Facts,
) -> Result<Vec<Answer>, ServiceError> {
    let mut answers = Vec::with_capacity(capabilities.len());
    for capability in capabilities {
        let asked = side.asked(as_of, facts.clone());
        answers.push(evaluations::put(&side.council, *capability, asked).await?);
    }
    Ok(answers)
}

/// The answers of all capabilities for each question.
async fn answers_to_each(
    side: &Side,
    capabilities: &[Capability],
    asked: Vec<EditionQuestion>,
) -> Result<Vec<Vec<Answer>>, ServiceError> {
    let mut answers: Vec<Vec<Answer>> = asked.iter().map(|_| Vec::new()).collect();
    for capability in capabilities {
        let batch = side.council.evaluate_batch(*capability, asked.clone());
        let given = match batch.await {
            Ok(given) => given,
            // Evaluate the cases one by one, so that one case with unusable facts does not hide the others.
            Err(EvaluateError::Refused { .. }) => {
                let mut given = Vec::with_capacity(asked.len());
                for one in &asked {
                    given.push(evaluations::put(&side.council, *capability, one.clone()).await?);
                }
                given
            }
            Err(error) => return Err(error.into()),
        };
        for (answers, answer) in answers.iter_mut().zip(given) {
            answers.push(answer);
        }
    }
    Ok(answers)
}

type DaysByName = BTreeMap<String, Vec<NamedDay>>;

/// Date results that differ between the answers.
fn days(own: &DaysByName, other: &DaysByName) -> Vec<DayDiffers> {
    let all: BTreeSet<&String> = own.keys().chain(other.keys()).collect();
    let mut differing = Vec::new();
    for name in all {
        let none = Vec::new();
        let (mine, theirs) = (own.get(name).unwrap_or(&none), other.get(name).unwrap_or(&none));
        let told = |days: &[NamedDay]| -> BTreeSet<_> {
            days.iter().map(|day| (day.on, day.at.clone())).collect()
        };
        if told(mine) == told(theirs) {
            continue;
        }
        differing.extend((0..mine.len().max(theirs.len())).map(|index| DayDiffers {
            name: name.clone(),
            own: mine.get(index).cloned(),
            other: theirs.get(index).cloned(),
        }));
    }
    differing
}

fn by_name(side: &Side, answers: &[Answer]) -> DaysByName {
    let mut named = DaysByName::new();
    let Some(policy) = side.council.policy().edition(&side.edition) else { return named };
    for day in answers.iter().flat_map(|answer| NamedDay::all(policy, answer)) {
        let days = named.entry(day.name.clone()).or_default();
        if !days.contains(&day) {
            days.push(day);
        }
    }
    named
}
