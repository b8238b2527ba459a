//! The places in which staff record that a step is done, such as a form, a task or the care history, and the search
//! for the place that supplies a given fact.

use permanence_cases::care_events::kinds::CareEventKind;
use permanence_core::contract::fact;
use permanence_core::contract::record::RecordKind;
use permanence_core::rulebook::{About, Form, Policy, Recorded};
use permanence_core::vocabulary::Supplier;
use permanence_core::{Code, FactName};
use serde_json::Value;

use super::StepInputs;

/// Where staff record something. If several places supply a fact, the earlier variant is preferred: the policy's own
/// form comes before a general record.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) enum RecordingPlace {
    /// Any one of these forms.
    Forms(Vec<Code>),
    /// The child's open task with one of these codes; without codes, any task that the panel set.
    Tasks(Vec<Code>),
    /// A new entry on this tracker.
    Tracker(Code),
    /// The child's present entry on this tracker.
    TrackerEntry(Code),
    /// The care history that staff keep here.
    CareEvent(CareEventKind),
    /// The case system, from which files or a sync bring this kind of event.
    CaseSystem(Option<CareEventKind>),
    /// The files or the sync themselves.
    Feed,
    /// A decision outside panel on this type of request.
    Decision(Code),
    /// The case's own fields.
    Case,
    /// These facts, which staff set directly on the case.
    Facts(Vec<FactName>),
}

impl RecordingPlace {
    /// The record from which a fact is read; `None` if there is none that staff could simply add, as for an order of the court.
    pub(super) fn of_record(name: &FactName, inputs: &StepInputs<'_>) -> Option<Self> {
        let policy = inputs.policy;
        let entries = |kind: RecordKind| {
            let all = policy.rulebook.recorded.iter();
            all.filter(move |it| it.from == kind && it.fact.as_ref() == Some(name))
        };
        let some = |codes: Vec<Code>| (!codes.is_empty()).then_some(codes);
        let named = |kind, member| some(entries(kind).flat_map(|it| codes(it, member)).collect());
        let event = || {
            let stated = named(RecordKind::CareEvent, "kind");
            let stated = stated.and_then(|it| CareEventKind::parse(it.first()?.as_str()));
            stated.or_else(|| event_giving(name, policy)).map(|it| inputs.remedies.place_of(it))
        };
        (some(forms_read_for(name, policy)).map(Self::Forms))
            .or_else(|| named(RecordKind::FollowUp, "code").map(Self::Tasks))
            .or_else(|| entries(RecordKind::TrackerEntry).find_map(|it| tracker(it, policy)))
            .or_else(event)
            .or_else(|| some(forms_with_field(name, policy)).map(Self::Forms))
    }
}

/// Whether, under this rulebook, recording a statutory review completes the tasks with this code.
#[must_use]
pub fn is_done_by_review(task: &str, policy: &Policy) -> bool {
    policy.rulebook.recorded.iter().any(|entry| {
        entry.from == RecordKind::CareEvent
            && entry.completes.iter().any(|it| *it == *task)
            && codes(entry, "kind").iter().any(|it| *it == *CareEventKind::Review.as_str())
    })
}

/// The forms about a case that give a fact in any way.
pub(super) fn forms_giving(name: &FactName, policy: &Policy) -> Vec<Code> {
    [forms_read_for(name, policy), forms_with_field(name, policy)].concat()
}

fn forms_read_for(name: &FactName, policy: &Policy) -> Vec<Code> {
    let all = policy.rulebook.recorded.iter();
    let entries = all.filter(|it| it.from == RecordKind::Form && it.fact.as_ref() == Some(name));
    forms(policy, |form| entries.clone().any(|entry| is_read_by(form, entry, name)))
}

fn forms_with_field(name: &FactName, policy: &Policy) -> Vec<Code> {
    forms(policy, |form| is_of_child(name) && has_field(form, name))
}

fn forms(policy: &Policy, gives: impl Fn(&Form) -> bool) -> Vec<Code> {
    let all = policy.rulebook.forms.iter().filter(|it| it.about == About::Case && gives(it));
    all.map(|it| it.code.clone()).collect()
}

/// The types of request of the panel from whose hearings a fact is read, if a hearing of any of them gives it.
pub(super) fn panel_giving<'a>(name: &FactName, policy: &'a Policy) -> Option<&'a [Code]> {
    let is_of_hearings = |entry: &&Recorded| {
        (entry.from, entry.fact.as_ref()) == (RecordKind::Decision, Some(name))
            && entry.only.get("outside_panel") == Some(&Value::Bool(false))
            && codes(entry, "request_type").is_empty()
    };
    let named = codes(policy.rulebook.recorded.iter().find(is_of_hearings)?, "panel");
    let panel = policy.rulebook.panels.iter().find(|it| named.contains(&it.code))?;
    Some(&panel.request_types)
}

/// Whether staff have to set a fact directly on the case, because no record supplies it.
pub(super) fn is_set_by_name(name: &FactName, policy: &Policy) -> bool {
    let dictionary = policy.dictionary();
    let supplier = dictionary.vocabulary().supplier(name.as_str());
    is_of_child(name)
        && dictionary.get(name.as_str()).is_some()
        && supplier.is_none_or(|it| it == Supplier::AdoptionList)
        && policy.rulebook.recorded.iter().all(|it| it.fact.as_ref() != Some(name))
}

/// Whether a fact is about the child, and not about a request, a sitting or the case's own fields.
fn is_of_child(name: &FactName) -> bool {
    !fact::OF_THE_OCCASION.contains(&name.as_str()) && !fact::OF_CASE.contains(&name.as_str())
}

/// The codes that an entry's `where` has for a member.
fn codes(entry: &Recorded, member: &str) -> Vec<Code> {
    let all = match entry.only.get(member) {
        Some(Value::Array(all)) => all.as_slice(),
        one => one.map_or(&[][..], std::slice::from_ref),
    };
    all.iter().filter_map(|it| Code::new(it.as_str()?).ok()).collect()
}

fn has_field(form: &Form, name: &FactName) -> bool {
    form.fields().any(|(field, _)| name.is_camel(field))
}

fn is_read_by(form: &Form, entry: &Recorded, name: &FactName) -> bool {
    let named = codes(entry, "form");
    let field = entry.dated_by.as_ref().or(entry.member.as_ref()).unwrap_or(name);
    if named.is_empty() { has_field(form, field) } else { named.contains(&form.code) }
}

/// The tracker from which an entry of `recorded` reads its fact, if joining the tracker is enough to supply that fact.
fn tracker(entry: &Recorded, policy: &Policy) -> Option<RecordingPlace> {
    let first = || policy.rulebook.trackers.first().map(|it| it.code.clone());
    let code = codes(entry, "tracker").into_iter().next().or_else(first)?;
    entry.member.as_ref().is_none_or(|it| *it == "date").then_some(RecordingPlace::Tracker(code))
}

/// The kind of event from which the server itself takes a fact.
fn event_giving(name: &FactName, policy: &Policy) -> Option<CareEventKind> {
    let name = name.as_str();
    match policy.dictionary().vocabulary().supplier(name) {
        _ if name.ends_with("assessment_completed_on") => Some(CareEventKind::Assessment),
        Some(Supplier::CareEvents) if name.contains("planning_meeting") => {
            Some(CareEventKind::PlanningMeeting)
        }
        Some(Supplier::CareEvents | Supplier::Plans) => Some(CareEventKind::PermanencePlan),
        Some(Supplier::CareHistory) if name == fact::REVIEWS || name.ends_with("_review_on") => {
            Some(CareEventKind::Review)
        }
        _ => None,
    }
}
