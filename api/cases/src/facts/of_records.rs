//! Derives facts from a child's meetings, assessments, matches, forms, bookings and decisions, in the same way under
//! every policy.
//!
//! `events`, `forms` and `panel` each return an `Account`, the facts of one source, which `sheet.rs` weighs against
//! the others.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::care::{Account, CareValue, FactSource, GROUPS, SourcedValue};
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::contract::record::{RecordKind, day};
use permanence_core::rulebook::{Hearings, Recorded};
use permanence_core::scope::Scoped;
use permanence_service::codes::postpones_in;
use serde_json::{Map, Value, json};

use super::sheet::Sheet;
use super::stated::RulebookRecord;
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;
use crate::care_history::values::MATCHED_ON;

const MATCH: &str = "permanent_fostering_match";
const MATCH_APPROVED_ON: &str = "match_approved_on";

pub(super) fn events(sheet: &Sheet<'_>) -> Account {
    let mut facts = AccountBuilder::new(sheet, FactSource::Api);
    let began = sheet.day(fact::BECAME_LOOKED_AFTER_ON);
    let mut meetings = sheet.events(CareEventKind::PlanningMeeting);
    meetings.retain(|(on, _)| Some(*on) >= began);
    for (on, _) in meetings.iter().rev() {
        facts.set(fact::FIRST_PLANNING_MEETING_ON, *on, *on);
        facts.last(fact::LAST_PLANNING_MEETING_ON, *on);
        facts.last(fact::PLANNING_MEETING_ON, *on);
    }
    for (on, event) in sheet.events(CareEventKind::Assessment) {
        let Some(kind) = event.details.get("assessment").and_then(Value::as_str) else { continue };
        let done = event.ended_on.unwrap_or(on);
        fact::assessed_on(kind).iter().for_each(|name| facts.last(name, done));
        if let Some(outcome) = event.details.get(fact::OUTCOME).filter(|it| !it.is_null()) {
            facts.set(&fact::outcome_of(kind), outcome, done);
        }
    }
    if let Some(on) = matched_on(sheet) {
        facts.set(fact::MATCHED_ON, on, on);
    }
    facts.account
}

/// The date of the match on the latest adoption decision in force. Without a match the fact stays unknown, because
/// some sources never report matches.
fn matched_on(sheet: &Sheet<'_>) -> Option<NaiveDate> {
    let mut decisions = sheet.events(CareEventKind::PlacedForAdoption);
    decisions.retain(|(_, it)| it.ended_on.is_none_or(|on| on > sheet.as_of));
    let (latest, _) = *decisions.last()?;
    // Files take over from a sync that has stopped.
    let is_replaced = |event: &CareEvent| {
        let mut imports = sheet.accounts.iter().filter(|it| it.by.is_import());
        imports.any(|it| it.facts.contains_key(fact::MATCHED_ON))
            && sheet.child.imported().has_stopped(event)
    };
    let matches = decisions.iter().filter_map(|(decided_on, event)| {
        let on = day(event.details.get(MATCHED_ON)?)?;
        // Another source may date the same decision later, but not after its match.
        (on <= sheet.as_of && on.max(*decided_on) >= latest && !is_replaced(event)).then_some(on)
    });
    matches.max()
}

/// The facts from submitted forms. A date applies from that date on, any other value from the day on which the form
/// was completed.
pub(super) fn forms(sheet: &Sheet<'_>) -> Account {
    let mut facts = AccountBuilder::new(sheet, FactSource::Form);
    let forms = sheet.child.records_of(RecordKind::Form).sorted_by_key(|form| form.at);
    for RulebookRecord { record: form, .. } in forms {
        for (wire, value) in
            form.members.iter().filter(|(it, value)| *it != "form" && !value.is_null())
        {
            let Some((name, _)) = sheet.dictionary.by_wire_name(wire) else { continue };
            let name = name.as_str();
            // Care episodes record the placement and the legal status better than a form that mentions them.
            let of_history = GROUPS.iter().any(|group| group.contains(&name));
            let holds = day(value).is_some() || (!of_history && form.date <= sheet.as_of);
            let (scope, on) = form.scope_and_day_of(name, value, sheet.dictionary, sheet.as_of);
            if holds && !fact::OF_THE_OCCASION.contains(&name) && sheet.timeline.counts(scope, on) {
                facts.insert(name, value, form.date);
            }
        }
    }
    facts.account
}

/// The facts from panels: hearings and outcomes so far, the approval or refusal of a match, and the date of the next
/// booked sitting.
pub(super) fn panel(sheet: &Sheet<'_>) -> Account {
    let mut facts = AccountBuilder::new(sheet, FactSource::Panel);
    let mut heard = Vec::new();
    for named in sheet.child.records_of(RecordKind::Decision) {
        let record = &named.record;
        let is_heard =
            record.members.get("outsidePanel") != Some(&json!(true)) && record.date <= sheet.as_of;
        let Some(forum) = named.forum().filter(|_| is_heard) else { continue };
        let held_on = named.held_on().unwrap_or(record.date);
        let mut hearing = request_of(named);
        hearing.insert(camel(fact::HEARD_ON), json!(held_on));
        heard.push((held_on, Value::Object(hearing)));
        // A panel that only postpones an item has not considered the child yet.
        let outcome = record.text(fact::OUTCOME).and_then(|it| Code::new(it).ok());
        if outcome.is_some_and(|it| !postpones_in(sheet.dictionary, &it)) {
            fact::heard_by(forum).iter().for_each(|name| facts.last(name, held_on));
        }
    }
    // A rulebook can define `match_approved_on` itself, and its definition then applies.
    let is_own = |it: &Recorded| it.fact.as_ref().is_some_and(|name| *name == *MATCH_APPROVED_ON);
    if let Some(on) = sheet.of_hearings(|it| it.matched_on(MATCH))
        && !sheet.dictionary.recorded().iter().any(is_own)
    {
        facts.insert(MATCH_APPROVED_ON, on, on);
    }
    if let Some(on) = sheet.of_hearings(|it| it.refused_on(MATCH)) {
        facts.insert(fact::MATCH_REFUSED_ON, on, on);
    }
    facts.list(fact::PANEL_HEARINGS, heard);
    facts.list(fact::PANEL_DECISIONS, sheet.decisions());
    let booked =
        sheet.child.records_of(RecordKind::Booking).filter(|it| it.record.date <= sheet.as_of);
    if let Some(next) =
        booked.filter_map(RulebookRecord::held_on).filter(|on| *on >= sheet.as_of).min()
    {
        facts.insert(fact::PANEL_DATE, next, sheet.as_of);
    }
    if sheet.is_carer() {
        facts.insert(fact::LOOKED_AFTER, false, sheet.as_of);
    }
    facts.account
}

fn request_of(named: &RulebookRecord) -> Map<String, Value> {
    let name = camel(fact::REQUEST_TYPE);
    Map::from_iter(named.record.members.get(&name).map(|asked| (name, asked.clone())))
}

impl<'a> Sheet<'a> {
    /// The entries of `panel_decisions` with their days, also those of earlier times in care.
    pub fn decisions(&self) -> Vec<(NaiveDate, Value)> {
        let entry = |named: &RulebookRecord| {
            let mut entry = request_of(named);
            entry.insert(camel(fact::OUTCOME), json!(named.record.text(fact::OUTCOME)));
            entry.insert(camel(fact::DECIDED_ON), json!(named.record.date));
            // Without the null, a rule could not know that no panel made the decision.
            if named.forum().is_some() || self.dictionary.wants(fact::PANEL_DECISIONS) {
                entry.insert(camel(fact::FORUM), json!(named.forum()));
            }
            (named.record.date, Value::Object(entry))
        };
        let made = self.child.records_of(RecordKind::Decision);
        made.filter(|named| named.record.date <= self.as_of).map(entry).collect()
    }

    pub(super) fn of_hearings<T>(&self, ask: impl FnOnce(&Hearings<'_>) -> T) -> T {
        let decisions: Vec<_> =
            self.child.records_of(RecordKind::Decision).map(|it| &it.record).collect();
        ask(&Hearings::new(&decisions, self.dictionary, &self.timeline, self.as_of))
    }

    /// The care events of a kind so far, in the order of their days.
    pub(super) fn events(&self, kind: CareEventKind) -> Vec<(NaiveDate, &'a CareEvent)> {
        (self.child.events.iter())
            .filter(|event| event.kind == kind.as_str() && event.withdrawn_on.is_none())
            .filter_map(|event| Some((event.started_on.or(event.ended_on)?, event)))
            .filter(|(on, _)| *on <= self.as_of)
            .sorted_by_key(|(on, event)| (*on, event.id))
            .collect()
    }

    /// Whether a value of this fact that is dated `on` still applies: its scope, such as the placement, has not ended.
    pub(super) fn counts(&self, name: &str, on: NaiveDate) -> bool {
        self.timeline.counts(self.dictionary.scope(Scoped::Facts, name).unwrap_or_default(), on)
    }
}

/// Collects the facts of one source. A value is left out if its scope, such as the placement, has ended.
struct AccountBuilder<'a> {
    sheet: &'a Sheet<'a>,
    account: Account,
}

impl<'a> AccountBuilder<'a> {
    const fn new(sheet: &'a Sheet<'a>, by: FactSource) -> Self {
        Self { sheet, account: Account { by, facts: BTreeMap::new() } }
    }

    fn insert(&mut self, name: &str, value: impl Into<CareValue>, known_on: NaiveDate) {
        let sourced = SourcedValue {
            value: value.into(),
            known_on: known_on.min(self.sheet.as_of),
            may_be_earlier: false,
        };
        self.account.facts.insert(name.into(), sourced);
    }

    fn set(&mut self, name: &str, value: impl Into<CareValue>, on: NaiveDate) {
        if self.sheet.counts(name, on) {
            self.insert(name, value, on);
        }
    }

    /// Sets a date unless a later one is set.
    fn last(&mut self, name: &str, on: NaiveDate) {
        if self.account.facts.get(name).is_none_or(|fact| fact.known_on <= on) {
            self.set(name, on, on);
        }
    }

    fn list(&mut self, name: &str, mut entries: Vec<(NaiveDate, Value)>) {
        entries.retain(|(on, _)| self.sheet.counts(name, *on));
        entries.sort_by_key(|(on, _)| *on);
        if let Some(last) = entries.last().map(|(on, _)| *on) {
            self.insert(name, entries.iter().map(|(_, entry)| entry).collect::<CareValue>(), last);
        }
    }
}
