//! The people whom a letter names: the child, the addressees, the chair and those who get a copy. They come from the records,
//! so that nobody types them again.

use std::collections::BTreeMap;

use itertools::Itertools as _;
use permanence_cases::facts::child::child_load;
use permanence_cases::service::visible;
use permanence_core::code::camel;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::contract::{Output, fact};
use permanence_core::facts::{Dictionary, FactValue};
use permanence_core::{Code, Facts};
use permanence_service::case_people::{self, CasePerson};
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::CaseScope;
use serde_json::{Map, Value, json};

use super::carers::DecisionCarers;
use crate::attendance::record::Attendance;
use crate::bookings::item::Item;
use crate::bookings::record::Booking;
use crate::decisions::record::{Decision, on_behalf_of};
use crate::people::names::{Names, attendee_names};
use crate::posts::chair::chair_of;
use crate::tasks::distribution::roles_in;
use crate::tasks::record::{FollowUpKind, TaskDetails};
use crate::tasks::service::Draft;

/// The names that one letter prints.
#[derive(Debug, Clone, Default)]
pub(crate) struct People {
    pub(super) child: Option<String>,
    pub(super) addressees: Vec<String>,
    /// The carers whom the decision is about, if this letter may name them.
    pub(super) carers: Vec<String>,
    /// Whether the letter is addressed to carers whom its decision does not name.
    lacks_carers: bool,
    pub(super) chair: Option<String>,
    pub(super) chair_post: Option<Code>,
    /// The roles that get a copy, each with the names that are on record.
    pub(super) copies: Vec<(Code, Vec<String>)>,
}

impl People {
    /// The people of the letter with this code and these details.
    pub(crate) async fn load(
        context: &CouncilContext,
        decision: &Decision,
        code: &Code,
        details: &TaskDetails,
    ) -> Result<Self, ServiceError> {
        let (policy, today) = (context.policy(decision.decided_on)?, context.services.today());
        let all = CaseScope::all();
        let mut people = Self::default();
        let mut by_role: BTreeMap<String, Vec<String>> = BTreeMap::new();
        let (child, facts, booking) = if let Some(id) = decision.booking_id {
            let item = Item::load(context, &all, id).await?;
            let item = item.with_siblings(context, policy).await?.unwrap_or(item);
            let names = attendee_names(context, &item.attendance).await?;
            let there: Vec<&Attendance> = item.attended().collect();
            let chair =
                chair_of(policy, &item.sitting, item.booking.session.as_ref(), &there, &names);
            if let Some((post, name)) = chair {
                (people.chair_post, people.chair) = (Some(post), name);
            }
            // A person who attends the whole sitting, or for a sibling who lives elsewhere, need not be this child's carer or worker.
            let siblings = item.with_same_carers(context).await?;
            let cases = visible(
                &context.services,
                &context.caller,
                siblings.iter().map(|it| it.case_id).collect(),
            )
            .await?;
            let shares = |booking: &&Booking| {
                cases.iter().any(|case| case.id == booking.case_id && !case.restricted)
            };
            let own: Vec<_> = siblings.iter().filter(shares).map(|it| it.id).chain([id]).collect();
            for entry in
                item.attended().filter(|entry| entry.booking_id.is_some_and(|id| own.contains(&id)))
            {
                let known = by_role.entry(entry.role.to_string()).or_default();
                known.extend(names.get(&entry.id).cloned());
            }
            let facts = item.facts(policy, today)?.into_facts();
            (item.child, facts, Some(item.booking))
        } else {
            let id = decision.case_id;
            let read =
                context.read(async |conn, council| child_load(conn, council, &all, id).await);
            let child = read.await?.ok_or(ServiceError::NotFound)?;
            let facts = child.facts(policy.dictionary(), today)?;
            (child, facts, None)
        };
        let (case, attended) = (&child.case, by_role.clone());
        for (role, name) in policy.rulebook.letter(code).into_iter().flat_map(|it| &it.names) {
            let found = named(&facts, name.as_str());
            if !found.is_empty() {
                by_role.insert(role.to_string(), found);
            }
        }
        let references = case_people::of(case).into_iter().filter_map(|one| one.person);
        let known = Names::load(context, [], [], references).await?;
        let placed_on = facts.date("placement_started_on");
        let (addressees, copies) =
            (roles_in(details, Output::Addressees), roles_in(details, Output::Copies));
        for role in addressees.iter().chain(&copies) {
            let mut named = case_people::in_role(case, role.as_str(), today);
            named.retain(|one| !one.is_former_carer(placed_on));
            let name = |one: CasePerson| {
                one.name.or_else(|| Some(known.by_reference(&one.person?)?.to_owned()))
            };
            let named: Vec<String> = named.into_iter().filter_map(name).collect();
            if !named.is_empty() {
                by_role.insert(role.to_string(), named);
            }
        }
        // A letter from an earlier release went to the case's carers.
        // It must be rebuilt the same way, so that it can be compared with what was sent.
        let is_earlier = is_of_earlier_version(details);
        let heard =
            DecisionCarers::of(context, decision, booking.as_ref(), &child, placed_on).await?;
        if let Some(heard) = heard.filter(|_| !is_earlier) {
            people.lacks_carers = heard.lacks(policy, &addressees);
            people.carers = heard.address(policy, &addressees, &copies, &attended, &mut by_role);
        }
        let of = |role: &Code| by_role.get(role.as_str()).cloned().unwrap_or_default();
        people.addressees = addressees.iter().flat_map(of).unique().collect();
        people.copies = copies.iter().map(|it| (it.clone(), of(it))).collect();
        people.child =
            (case.given_name.is_some() || case.family_name.is_some()).then(|| case.full_name());
        people.chair = people.chair.take().or_else(|| chair_who_decided(decision));
        people.fill_gaps(&facts);
        people.state(&decision.details.facts.clone().unwrap_or_default());
        Ok(people)
    }

    /// Fills in the names that are still missing from the child's facts, such as the answers on a form.
    fn fill_gaps(&mut self, facts: &Facts) {
        if self.addressees.is_empty() {
            self.addressees = named(facts, fact::ADDRESSEE_NAMES);
        }
        self.chair = self.chair.take().or_else(|| named(facts, fact::PANEL_CHAIR_NAME).pop());
        self.child = self.child.take().or_else(|| named(facts, fact::CHILD_NAME).pop());
    }

    /// Overrides the recorded names with those that a request states.
    /// They may be nested in a fact that describes the whole letter.
    pub(crate) fn state(&mut self, facts: &Map<String, Value>) {
        let stated = |name: &str| {
            let name = camel(name);
            let value = facts.get(&name).or_else(|| facts.values().find_map(|it| it.get(&name)));
            value.map(texts).unwrap_or_default()
        };
        let addressees = stated(fact::ADDRESSEE_NAMES);
        if !addressees.is_empty() {
            self.addressees = addressees;
        }
        self.chair = stated(fact::PANEL_CHAIR_NAME).pop().or(self.chair.take());
        self.child = stated(fact::CHILD_NAME).pop().or(self.child.take());
    }

    /// The names that are known, as facts by their API names.
    pub(crate) fn facts(&self) -> Map<String, Value> {
        let addressees = Some(&self.addressees).filter(|names| !names.is_empty());
        let all = [
            (fact::CHILD_NAME, json!(self.child)),
            (fact::ADDRESSEE_NAMES, json!(addressees)),
            (fact::PANEL_CHAIR_NAME, json!(self.chair)),
        ];
        let known = all.into_iter().filter(|(_, value)| !value.is_null());
        known.map(|(name, value)| (camel(name), value)).collect()
    }

    /// The facts of a question about the letter, with these names.
    pub(crate) fn added_to(&self, facts: Facts, dictionary: &Dictionary) -> Facts {
        let mut sheet = FactSheet::from(facts);
        sheet.read(&self.facts(), dictionary);
        sheet.into_facts()
    }
}

/// Whether a letter was issued by a release in which decisions did not name their carers and their maker, and has not been reopened.
pub(super) fn is_of_earlier_version(letter: &TaskDetails) -> bool {
    letter.marks.issued_sha256.is_some()
        && letter.marks.issued_for.is_none()
        && letter.reopened_on.is_none()
        && letter.sent_to.is_some()
}

/// Updates the list of missing content on a new decision's letters.
/// Names that are on record are removed, and the addressees are added if they are carers whom no one has named.
pub(crate) async fn without_known_names(
    context: &CouncilContext,
    decision: &Decision,
    mut drafts: Vec<Draft>,
) -> Result<Vec<Draft>, ServiceError> {
    for draft in &mut drafts {
        if draft.kind != FollowUpKind::Letter {
            continue;
        }
        let people = People::load(context, decision, &draft.code, &draft.details).await?;
        let known = people.facts();
        if people.lacks_carers && people.addressees.is_empty() {
            let missing = draft.details.other.entry(Output::MissingContent.name());
            if let Value::Array(missing) = missing.or_insert_with(|| json!([]))
                && !missing.contains(&json!(fact::ADDRESSEE_NAMES))
            {
                missing.push(json!(fact::ADDRESSEE_NAMES));
            }
        }
        if let Some(Value::Array(missing)) =
            draft.details.other.get_mut(Output::MissingContent.name())
        {
            missing.retain(|name| !name.as_str().is_some_and(|it| known.contains_key(&camel(it))));
        }
    }
    Ok(drafts)
}

/// Leaves out a name that is not a text, such as `true`. A letter cannot print it, so it must not count as stated.
pub(super) fn with_printable_names(facts: &Map<String, Value>) -> Map<String, Value> {
    let names = [fact::CHILD_NAME, fact::ADDRESSEE_NAMES, fact::PANEL_CHAIR_NAME].map(camel);
    let is_kept =
        |name: &String, value: &mut Value| !names.contains(name) || !texts(value).is_empty();
    let mut facts = facts.clone();
    facts.retain(is_kept);
    facts.values_mut().filter_map(Value::as_object_mut).for_each(|it| it.retain(is_kept));
    facts
}

/// The person for whom a decision was recorded, or the chair who recorded it.
fn chair_who_decided(decision: &Decision) -> Option<String> {
    let recorder = decision.details.recorded_by.clone();
    let chair = recorder.filter(|it| it.role.as_deref() == Some(PANEL_CHAIR));
    let name = decision.details.decided_by_name.clone();
    name.or_else(|| on_behalf_of(decision)).or_else(|| chair?.name)
}

fn named(facts: &Facts, name: &str) -> Vec<String> {
    facts.get(name).map(FactValue::to_json).as_ref().map(texts).unwrap_or_default()
}

fn texts(value: &Value) -> Vec<String> {
    match value {
        Value::String(text) if !text.trim().is_empty() => vec![text.clone()],
        Value::Array(entries) => entries.iter().flat_map(texts).collect(),
        _ => Vec::new(),
    }
}
