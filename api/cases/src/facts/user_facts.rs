//! Decides whether a fact that a user set on the case (`Child::said`) still applies. Such a fact ends with its scope,
//! such as the placement, or when a record replaces it.

use std::borrow::Cow;

use chrono::NaiveDate;
use permanence_core::care::{
    CareValue, ChosenFact, FactSource, GROUPS, SettledFacts, SourcedValue,
};
use permanence_core::contract::fact;
use permanence_core::contract::record::day;
use permanence_core::option::PermanenceOption;
use permanence_core::scope::{Scope, Scoped};
use permanence_core::statute::proceedings;
use permanence_service::ServiceError;
use permanence_service::fact_sheet::local_day;

use super::extension::EXTENDED_TO;
use super::record::{CaseFact, FROM_TABLE};
use super::sheet::Sheet;
use crate::care_history::record::CareEvent;
use crate::facts::child::Child;

/// The facts that hold the first day of a time in care or a placement. A user can correct them to an earlier day.
const STARTS: [&str; 2] = [fact::BECAME_LOOKED_AFTER_ON, fact::PLACEMENT_STARTED_ON];

/// The day as of which a user stated a fact.
pub(crate) fn entered_on(said: &CaseFact) -> NaiveDate {
    said.dated_on.unwrap_or_else(|| local_day(said.recorded_at))
}

impl Child {
    /// The facts from the `sources`, plus any admission or move that a user set as a fact and that the sources lack.
    pub(super) fn with_user_state<'a>(
        &self,
        sources: &'a SettledFacts,
        as_of: NaiveDate,
    ) -> Cow<'a, SettledFacts> {
        let mut facts = Cow::Borrowed(sources);
        for said in self.said.iter().filter(|it| it.dated_on.is_none_or(|on| on <= as_of)) {
            let (name, known) = (said.name.as_str(), sources.get(said.name.as_str()));
            let is_later = day(&said.value) > known.and_then(|it| it.sourced.value.day());
            let is_only =
                known.is_none() && [fact::LOOKED_AFTER, fact::PLACEMENT_TYPE].contains(&name);
            let is_change = STARTS.contains(&name) || name == fact::RETURNED_FROM_ADOPTERS_ON;
            if is_only || (is_later && is_change) {
                let sourced = SourcedValue {
                    value: (&said.value).into(),
                    known_on: entered_on(said),
                    may_be_earlier: false,
                };
                facts.to_mut().insert(name.into(), ChosenFact { by: FactSource::Api, sourced });
            }
        }
        facts
    }
}

impl Sheet<'_> {
    pub(super) fn choose_user_facts(&mut self) -> Result<(), ServiceError> {
        self.said.clear();
        for said in &self.child.said {
            if !self.has_ended(said) && !self.is_replaced(said)? {
                self.said.push(said);
            }
        }
        // A table or an earlier release can have stored an impossible extension. Without it, the weekly list asks again.
        let is_impossible = |set: &&CaseFact| {
            let to = (set.name == EXTENDED_TO).then(|| day(&set.value)).flatten();
            to.is_some_and(|to| self.fault_of_extension(to, local_day(set.recorded_at)).is_some())
        };
        if let Some(place) = self.said.iter().position(is_impossible) {
            self.said.remove(place);
        }
        Ok(())
    }

    /// Whether the scope of a fact that a user set, such as the placement, has ended. A date is placed by its value,
    /// any other value by the day on which it was set.
    fn has_ended(&self, said: &CaseFact) -> bool {
        let (name, entered_on, timeline) = (said.name.as_str(), entered_on(said), &self.timeline);
        let scope = self.dictionary.scope(Scoped::Facts, name).unwrap_or_default();
        let on = match day(&said.value) {
            Some(on) if STARTS.contains(&name) && said.source != FROM_TABLE => on.max(entered_on),
            Some(on) if self.dictionary.get(name).is_some_and(|it| it.planned) => {
                on.min(entered_on)
            }
            on => on.unwrap_or(entered_on),
        };
        // A fact about the child's state is out of date if it was set before an admission, but not if it was set since the end of care.
        let is_state =
            GROUPS.iter().any(|group| group.contains(&name)) && day(&said.value).is_none();
        let is_order = PermanenceOption::order_facts().contains(&name);
        let is_of_plan = [fact::HAS_PERMANENCE_PLAN, fact::PERMANENCE_PLAN_ON].contains(&name);
        match timeline.times_in_care().last() {
            _ if proceedings::is_of_earlier(name, day(&said.value).unwrap_or(on), timeline) => true,
            _ if name == fact::OPTION_CHOSEN_ON && self.child.has_replaced_dated_plan(timeline) => {
                true
            }
            Some(time) if (is_state || is_order) && on < time.started_on => true,
            Some(time) if is_state && time.ended_on.is_some_and(|end| end <= on) => false,
            _ if is_of_plan && timeline.is_before_latest_care(on) => true,
            _ if is_of_plan && timeline.plan().is_none() => !timeline.counts(Scope::Plan, on),
            _ => !timeline.counts(scope, on),
        }
    }

    fn is_replaced(&self, said: &CaseFact) -> Result<bool, ServiceError> {
        let name = said.name.as_str();
        let own = self.value_of(said);
        let recorded = self.settled.get(name).filter(|it| Some(&it.sourced.value) != own);
        let Some(ChosenFact { by, sourced }) = recorded.filter(|it| !it.sourced.value.is_none())
        else {
            return Ok(false);
        };
        if name == fact::OPTION && !said.value.is_null() {
            return Ok(said.source == FROM_TABLE || entered_on(said) <= self.as_of);
        }
        if is_not_yet(&sourced.value) || sourced.value.as_list().is_some_and(<[_]>::is_empty) {
            return Ok(false);
        }
        // An imported table of facts shows one day. Its values must not hide what users record, and its "none" must
        // not hide any record.
        if said.source == FROM_TABLE {
            return Ok(said.value.is_null() || (!by.is_import() && !sourced.may_be_earlier));
        }
        Ok(own.is_some_and(is_not_yet)
            && (sourced.value.day() > Some(entered_on(said))
                || !self.was_on_record(said, &sourced.value)?))
    }

    /// Whether the records already had `value` when a user set the fact to "none". If so, the user meant to overrule
    /// them.
    fn was_on_record(&self, said: &CaseFact, value: &CareValue) -> Result<bool, ServiceError> {
        let mut then = Child { said: Vec::new(), ..self.child.clone() };
        // A match is added to an event or a row that exists already.
        let is_match = said.name == fact::MATCHED_ON;
        let stored_at =
            |event: &CareEvent| if is_match { event.updated_at } else { event.created_at };
        then.listed.retain(|row| !is_match || row.recorded_at <= said.recorded_at);
        then.events.retain(|event| stored_at(event) <= said.recorded_at);
        then.stated.retain(|record| record.recorded_at() <= said.recorded_at);
        Ok(then.sheet(self.dictionary, self.as_of)?.value(said.name.as_str()) == Some(value))
    }
}

fn is_not_yet(value: &CareValue) -> bool {
    matches!(value, CareValue::None | CareValue::Answer(false))
}
