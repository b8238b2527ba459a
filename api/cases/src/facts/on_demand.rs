//! Derives the facts that are computed only if a council's rules read them, such as the list of placements or the date
//! of the first review. They follow from the facts that a [`Sheet`] already has.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_core::care::{
    Account, CareHistory, CareValue, EndReason, FactSource, LegalStatus, PlacementGroup,
    Placements, SourcedValue, SpanChange, Stay,
};
use permanence_core::contract::fact;
use permanence_core::contract::record::{RecordKind, THIS_BOOKING};
use permanence_core::option::PermanenceOption;
use serde_json::{Value, json};

use super::sheet::Sheet;
use crate::care_history::kinds::CareEventKind;
use crate::care_history::record::CareEvent;

/// Collects the further facts that follow from a sheet.
struct OnDemandFacts<'a> {
    sheet: &'a Sheet<'a>,
    accounts: Vec<Account>,
}

/// The source to which a fact is attributed, and the last day of that source's data.
#[derive(Clone, Copy)]
struct FactOrigin {
    by: FactSource,
    known_on: NaiveDate,
}

impl Sheet<'_> {
    /// Computes the further facts that the dictionary [wants](permanence_core::facts::Dictionary::wants).
    pub(super) fn on_demand(&self) -> Vec<Account> {
        let mut derived = OnDemandFacts { sheet: self, accounts: Vec::new() };
        let mut meetings = self.events(CareEventKind::PlanningMeeting);
        meetings.retain(|(on, _)| self.counts(fact::PLANNING_MEETINGS, *on));
        let lists = [fact::PLACEMENT_MOVES_KNOWN_FROM, fact::PLACEMENTS_KNOWN_FROM];
        if lists.iter().any(|name| self.dictionary.wants(name)) {
            derived.placements(&self.history);
        }
        let began = derived.day(fact::BECAME_LOOKED_AFTER_ON);
        let last = meetings
            .last()
            .filter(|(on, _)| Some(*on) >= began && self.counts(fact::PERMANENCE_ACHIEVED, *on));
        derived.permanence(last.map(|(_, event)| *event));
        let days: CareValue = meetings.iter().map(|(on, _)| *on).collect();
        match meetings.is_empty() {
            true => derived.set_default(
                fact::PLANNING_MEETINGS,
                CareValue::List(Vec::new()),
                FactSource::Api,
            ),
            false => derived.set(
                fact::PLANNING_MEETINGS,
                days,
                FactOrigin { by: FactSource::Api, known_on: self.as_of },
            ),
        }
        derived.first_review();
        derived.panel();
        derived.legal_status();
        derived.long_term();
        derived.span_changes();
        derived.accounts
    }
}

impl<'a> OnDemandFacts<'a> {
    fn set(
        &mut self,
        name: &str,
        value: impl Into<CareValue>,
        FactOrigin { by, known_on }: FactOrigin,
    ) {
        if self.sheet.dictionary.wants(name) {
            let sourced = SourcedValue { value: value.into(), known_on, may_be_earlier: false };
            self.accounts.push(Account { by, facts: BTreeMap::from([(name.into(), sourced)]) });
        }
    }

    /// Sets the default for a child without a record. Any source overrides it.
    fn set_default(&mut self, name: &str, value: CareValue, by: FactSource) {
        if !self.sheet.settled.contains_key(name) {
            self.set(name, value, FactOrigin { by, known_on: self.sheet.as_of });
        }
    }

    fn value(&self, name: &str) -> Option<&'a CareValue> {
        self.sheet.value(name)
    }

    fn day(&self, name: &str) -> Option<NaiveDate> {
        self.sheet.day(name).filter(|day| *day <= self.sheet.as_of)
    }

    fn exact_day(&self, name: &str) -> Option<NaiveDate> {
        let is_bound = self.sheet.settled.get(name).is_some_and(|it| it.sourced.may_be_earlier);
        self.day(name)
            .filter(|_| !is_bound || self.sheet.user_facts_in_force().any(|it| it.name == name))
    }

    /// The source of a fact, and the last day of its data. Facts that are derived from it inherit both.
    fn source(&self, name: &str) -> FactOrigin {
        let fact =
            self.sheet.settled.get(name).or_else(|| self.sheet.settled.get(fact::LOOKED_AFTER));
        fact.map_or(FactOrigin { by: FactSource::Api, known_on: self.sheet.as_of }, |settled| {
            FactOrigin { by: settled.by, known_on: settled.sourced.known_on }
        })
    }

    fn placements(&mut self, history: &CareHistory) {
        let Some(placements) = self.present_placements(history) else { return };
        let source = self.source(fact::PLACEMENT_STARTED_ON);
        let moves: CareValue = placements.moves().map(|on| self.move_on(on)).collect();
        self.set(fact::PLACEMENT_MOVES, moves, source);
        self.set(
            fact::PLACEMENTS,
            placements.stays.iter().map(entry).collect::<CareValue>(),
            source,
        );
        if let Some(from) = placements.known_from {
            self.set(fact::PLACEMENT_MOVES_KNOWN_FROM, from, source);
            self.set(fact::PLACEMENTS_KNOWN_FROM, from, source);
        }
    }

    fn move_on(&self, on: NaiveDate) -> CareValue {
        let mut members = vec![(fact::MOVED_ON, on.into())];
        if self.sheet.dictionary.wants(fact::FOLLOWS_BREAKDOWN) {
            let mut homes = self.sheet.timeline.in_care().into_iter().flat_map(|it| &it.placements);
            let follows_breakdown = homes.any(|it| it.started_on == on && it.follows_breakdown);
            members.push((fact::FOLLOWS_BREAKDOWN, follows_breakdown.into()));
        }
        CareValue::Record(members)
    }

    fn present_placements(&self, history: &CareHistory) -> Option<Placements> {
        let days = [fact::BECAME_LOOKED_AFTER_ON, fact::PLACEMENT_STARTED_ON];
        let is_in_care = self.value(fact::LOOKED_AFTER).and_then(CareValue::answer);
        if !is_in_care.unwrap_or_else(|| days.iter().any(|name| self.day(name).is_some())) {
            return Some(Placements::default());
        }
        let began = self.exact_day(fact::BECAME_LOOKED_AFTER_ON);
        let of_episodes = Placements::on(history, self.sheet.as_of, began);
        // A list or a user may name a placement that the episodes do not have.
        let is_new = |on: &NaiveDate| {
            of_episodes.is_none() || history.episodes.iter().all(|it| it.started_on < *on)
        };
        let Some(started_on) = self.day(fact::PLACEMENT_STARTED_ON).filter(is_new) else {
            return of_episodes;
        };
        let mut placements = of_episodes.unwrap_or_default();
        if placements.stays.is_empty() {
            let stay = Stay { started_on, ended_on: None, placement: None, is_move: false };
            placements.stays.push(stay);
        }
        if began != Some(started_on) {
            placements.doubt_to(started_on);
        }
        Some(placements)
    }

    fn permanence(&mut self, last_meeting: Option<&CareEvent>) {
        let name = fact::PERMANENCE_ACHIEVED;
        let since = self.day(fact::BECAME_LOOKED_AFTER_ON);
        let is_ordered = |order: &&str| self.day(order) > since;
        let latest = self.sheet.timeline.times_in_care().last();
        let is_home = self.value(fact::LOOKED_AFTER).is_some_and(|it| *it == false)
            && latest.is_some_and(|time| time.end == Some(EndReason::HomePlanned));
        let outcome = last_meeting.and_then(|event| event.details.get(fact::OUTCOME));
        if outcome.is_some_and(|outcome| outcome == name) {
            self.set(name, true, FactOrigin { by: FactSource::Api, known_on: self.sheet.as_of });
        } else if is_home || PermanenceOption::order_facts().iter().any(is_ordered) {
            self.set(name, true, self.source(fact::LOOKED_AFTER));
        } else if self.value(fact::MATCHED).is_some_and(|it| *it == true) {
            self.set(name, true, self.source(fact::MATCHED));
        } else if !self.sheet.settled.contains_key(name) {
            self.set(name, false, self.source(fact::LOOKED_AFTER));
        }
    }

    /// Sets the date of the first review. It stays unknown unless the reviews are on record from the first day in
    /// care.
    fn first_review(&mut self) {
        let Some(reviews) = self.value(fact::REVIEWS).and_then(CareValue::as_list) else { return };
        let first = reviews.first().and_then(CareValue::review);
        let is_whole = self.day(fact::REVIEWS_KNOWN_FROM).is_none();
        let is_unset = !self.sheet.settled.contains_key(fact::FIRST_STATUTORY_REVIEW_ON);
        let source = self.source(fact::REVIEWS);
        match first {
            Some(first) if first.number == Some(1) || is_whole => {
                self.set(fact::FIRST_STATUTORY_REVIEW_ON, first.on, source);
            }
            None if is_whole && reviews.is_empty() && is_unset => {
                self.set(fact::FIRST_STATUTORY_REVIEW_ON, CareValue::None, source);
            }
            _ => {}
        }
    }

    /// Sets the first day of the present legal status: the date of its order if that is known, or else the date from
    /// the episodes, if they have the same status.
    fn legal_status(&mut self) {
        let name = fact::LEGAL_STATUS_STARTED_ON;
        if !self.sheet.dictionary.wants(name) {
            return;
        }
        let is_present = |status: LegalStatus| {
            self.value(fact::LEGAL_STATUS).is_some_and(|it| it == status.fact())
        };
        let of_episodes = self.sheet.timeline.in_care().and_then(|time| {
            let last = time.legal_statuses.last().filter(|it| is_present(it.status))?;
            let is_cut = time.may_be_earlier || time.started_on < last.started_on;
            Some((last.started_on, is_cut && time.legal_statuses.len() == 1))
        });
        let orders = [
            (LegalStatus::InterimCareOrder, fact::INTERIM_CARE_ORDER_ON),
            (LegalStatus::PlacementOrder, fact::PLACEMENT_ORDER_ON),
        ];
        let order = orders.into_iter().find(|(status, _)| is_present(*status));
        let of_order = order.and_then(|(_, order)| Some((self.exact_day(order)?, false)));
        if let Some((on, may_be_earlier)) = of_order.or(of_episodes) {
            let FactOrigin { by, known_on } = self.source(fact::LEGAL_STATUS);
            let sourced = SourcedValue { value: on.into(), known_on, may_be_earlier };
            self.accounts.push(Account { by, facts: BTreeMap::from([(name.into(), sourced)]) });
        }
    }

    fn long_term(&mut self) {
        if self.sheet.dictionary.wants(fact::MATCH_ENDED_ON) {
            let lost_on = self.sheet.of_hearings(|it| it.match_ended_on());
            self.set(
                fact::MATCH_ENDED_ON,
                lost_on,
                FactOrigin { by: FactSource::Api, known_on: self.sheet.as_of },
            );
        }
        let time = self.sheet.timeline.in_care();
        let coded = time.and_then(|it| it.long_term_since());
        if let Some(on) = coded.and(coded.max(self.day(fact::PLACEMENT_STARTED_ON))) {
            let recoded_on = self.sheet.child.imported().recoded_long_term_on;
            let on =
                recoded_on.filter(|day| *day <= self.sheet.as_of).map_or(on, |day| day.max(on));
            self.set(fact::LONG_TERM_SINCE, on, self.source(fact::PLACEMENT_STARTED_ON));
        }
    }

    fn span_changes(&mut self) {
        let entry = |it: &SpanChange| json!({ "span": it.of, "previousStartedOn": it.previous_started_on, "preparedFrom": it.prepared_from });
        if self.sheet.dictionary.wants(fact::SPAN_CHANGES) {
            let changes: CareValue =
                self.sheet.timeline.last_changes().map(|it| CareValue::from(&entry(it))).collect();
            self.set(
                fact::SPAN_CHANGES,
                changes,
                FactOrigin { by: FactSource::Api, known_on: self.sheet.as_of },
            );
        }
    }

    fn panel(&mut self) {
        let (dictionary, as_of) = (self.sheet.dictionary, self.sheet.as_of);
        self.set_default(fact::PANEL_DECISIONS, CareValue::List(Vec::new()), FactSource::Panel);
        let recommended =
            (self.sheet.child.records_of(RecordKind::Recommendation).map(|it| &it.record))
                .filter(|it| {
                    it.date <= as_of && self.sheet.timeline.counts(it.scope(dictionary), it.date)
                })
                .filter(|it| it.get("postponed", dictionary, as_of) != Some(Value::Bool(true)))
                .filter(|it| it.get(THIS_BOOKING, dictionary, as_of) != Some(Value::Bool(false)));
        match recommended.map(|record| record.date).max() {
            Some(on) => self.set(
                fact::RECOMMENDED_ON,
                on,
                FactOrigin { by: FactSource::Panel, known_on: on },
            ),
            None => self.set_default(fact::RECOMMENDED_ON, CareValue::None, FactSource::Panel),
        }
    }
}

fn entry(stay: &Stay) -> CareValue {
    let kind = stay.placement.map(|it| it.group()).and_then(PlacementGroup::fact);
    let mut members =
        vec![(fact::STARTED_ON, stay.started_on.into()), (fact::ENDED_ON, stay.ended_on.into())];
    members.extend(kind.map(|kind| (fact::PLACEMENT_TYPE, CareValue::code(kind))));
    CareValue::Record(members)
}
