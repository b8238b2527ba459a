//! Finds the action that meets a rule of the law or the policy. A rule can state where its duty is recorded. Otherwise
//! the place is derived from the facts that meet the rule.

use permanence_cases::care_events::kinds::CareEventKind;
use permanence_core::condition::Condition;
use permanence_core::contract::code::REQUEST_OVERDUE;
use permanence_core::contract::code::task::{BOOK_AGAIN, FIND_SITTING, NOT_REACHED};
use permanence_core::contract::fact;
use permanence_core::contract::record::RecordKind;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::{Policy, ProcessStep, RecordedIn, Rule};
use permanence_core::weekly::Reason;
use permanence_core::{Code, FactName};

use super::place::{RecordingPlace, is_set_by_name, panel_giving};
use super::work::REPORT;
use super::{Action, StepInputs, WhyBook};

/// The action that the reason's rule asks for; `None` if the rule does not show what would meet it.
pub(super) fn action(reason: &Reason, inputs: &StepInputs<'_>) -> Option<Action> {
    if reason.code == REQUEST_OVERDUE {
        let codes = [BOOK_AGAIN, FIND_SITTING, NOT_REACHED].into_iter();
        let codes = codes.filter_map(|it| Code::new(it).ok());
        return Some(Action::Record(RecordingPlace::Tasks(codes.collect())));
    }
    let rule = inputs.rule_of(reason)?;
    match &rule.book_as {
        requests if requests.iter().any(|it| *it == *REPORT) => Some(Action::WriteReport),
        requests if !requests.is_empty() => Some(Action::Book(requests.clone(), WhyBook::Rule)),
        _ => rule.recorded_in().map_or_else(|| derived(rule, inputs), |it| stated(it, inputs)),
    }
}

/// The fact to set, if the rule's `recorded_in` names a fact.
pub(super) fn stated_fact(rule: &Rule) -> Option<FactName> {
    match rule.recorded_in()? {
        RecordedIn::Fact(name) => Some(name),
        _ => None,
    }
}

fn stated(place: RecordedIn, inputs: &StepInputs<'_>) -> Option<Action> {
    Some(Action::Record(match place {
        RecordedIn::Fact(name) => RecordingPlace::Facts(vec![name]),
        RecordedIn::Form(code) => RecordingPlace::Forms(vec![code]),
        RecordedIn::CareEvent(kind) => {
            inputs.remedies.place_of(CareEventKind::parse(kind.as_str())?)
        }
        RecordedIn::Tasks(codes) => RecordingPlace::Tasks(codes),
        RecordedIn::Tracker(code) => RecordingPlace::Tracker(code),
        RecordedIn::TrackerEntry(code) => RecordingPlace::TrackerEntry(code),
        RecordedIn::Decision(request) => RecordingPlace::Decision(request),
        RecordedIn::ExceptionReport => return Some(Action::WriteReport),
        RecordedIn::AcceptedDelay => return Some(Action::AcceptDelay(None)),
    }))
}

/// Derives the action from the facts that meet the rule. In order of preference: write an exception report, add a
/// record that supplies such a fact, book a hearing, or set the facts on the case.
fn derived(rule: &Rule, inputs: &StepInputs<'_>) -> Option<Action> {
    let policy = inputs.policy;
    let ways = ways_to_meet(rule, policy);
    let mut all = ways.iter().flatten();
    if all.clone().any(|name| is_from_reports(name, policy)) {
        return Some(Action::WriteReport);
    }
    let heard_as = || {
        let requests = ways.iter().flatten().find_map(|name| panel_giving(name, policy))?;
        let requests = requests.iter().filter(|it| **it != *REPORT).cloned().collect::<Vec<_>>();
        (!requests.is_empty()).then_some(Action::Book(requests, WhyBook::Rule))
    };
    let by_name = || {
        let mut ways = ways.iter().filter(|it| !it.is_empty());
        let way = ways.find(|way| way.iter().all(|it| is_set_by_name(it, policy)))?;
        Some(Action::Record(RecordingPlace::Facts(way.iter().copied().cloned().collect())))
    };
    let record = all.find_map(|name| RecordingPlace::of_record(name, inputs));
    record.map(Action::Record).or_else(heard_as).or_else(by_name)
}

fn is_from_reports(name: &FactName, policy: &Policy) -> bool {
    let mut entries = policy.rulebook.recorded.iter();
    entries.any(|it| it.from == RecordKind::ExceptionReport && it.fact.as_ref() == Some(name))
}

/// Each way to meet a rule, as the facts that it needs. A derived fact is replaced by each of its sources.
fn ways_to_meet<'a>(rule: &'a Rule, policy: &'a Policy) -> Vec<Vec<&'a FactName>> {
    let mut starts: Vec<&FactName> = Vec::new();
    let mut ways: Vec<Vec<&FactName>> = match &rule.rule {
        Mechanism::DueDate(due) => {
            starts.extend(due.from.iter().map(|it| &it.fact));
            let days = due.met_by.iter().chain(due.met_in.iter().map(|it| &it.list));
            days.map(|it| vec![it]).chain(due.met_when.iter().flat_map(ways_of)).collect()
        }
        Mechanism::MustBeRecorded(it) => ways_of(&it.requires),
        Mechanism::Checklist(it) => it.given.iter().map(|it| vec![it]).collect(),
        _ => Vec::new(),
    };
    // A recurring duty without such facts is met by recording its start again.
    if ways.is_empty() && rule.step != Some(ProcessStep::Once) {
        ways.extend(starts.drain(..).map(|it| vec![it]));
    }
    let dictionary = policy.dictionary();
    let sources = |name: &'a FactName| {
        dictionary.derived_from(name.as_str()).unwrap_or(std::slice::from_ref(name))
    };
    let mut starts: Vec<&FactName> = starts.into_iter().flat_map(sources).collect();
    // Each meeting or hearing of a series also starts the time for the next one.
    if matches!(&rule.rule, Mechanism::DueDate(due) if due.then_every.is_some()) {
        starts.retain(|start| {
            ![fact::PLANNING_MEETINGS, fact::REVIEWS].contains(&start.as_str())
                && panel_giving(start, policy).is_none()
        });
    }
    let expand = |way: Vec<&'a FactName>| match way.as_slice() {
        [name] if dictionary.derived_from(name.as_str()).is_some() => {
            let own = sources(name).iter().filter(|it| !starts.contains(it));
            own.map(|it| vec![it]).collect()
        }
        _ => vec![way],
    };
    ways.into_iter().flat_map(expand).collect()
}

fn ways_of(condition: &Condition) -> Vec<Vec<&FactName>> {
    match condition {
        Condition::Any(any) => any.iter().flat_map(ways_of).collect(),
        Condition::All(all) => {
            let mut needed: Vec<&FactName> = Vec::new();
            for name in all.iter().filter_map(|it| ways_of(it).into_iter().next()).flatten() {
                needed.extend((!needed.contains(&name)).then_some(name));
            }
            vec![needed]
        }
        Condition::Not(inner) => ways_of(inner),
        Condition::Fact(name, _) | Condition::Member(name, _) => vec![vec![name]],
    }
}
