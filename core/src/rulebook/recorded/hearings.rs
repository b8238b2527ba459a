//! Works out which of a child's panel hearings count for a deadline in the short rulebook format. A hearing stops counting when
//! its plan ends, the child leaves its carers, or a later refusal takes its decision back.

use chrono::NaiveDate;
use serde_json::{Value, json};

use super::Recorded;
use crate::care::{About, Timeline, is_same_plan};
use crate::code::Code;
use crate::contract::code::{is_favourable, is_unfavourable};
use crate::contract::fact;
use crate::contract::hearings::{HearingFact, is_agreement};
use crate::contract::record::{Record, RecordKind, UPGRADED, day};
use crate::facts::Dictionary;
use crate::scope::{Scope, Scoped};

/// A child's records as of a day.
pub struct Hearings<'a> {
    records: &'a [&'a Record],
    dictionary: &'a Dictionary,
    timeline: &'a Timeline,
    as_of: NaiveDate,
}

/// A hearing that an entry of `recorded` selects.
struct SelectedHearing<'a> {
    record: &'a Record,
    /// The day that decides to which span it belongs.
    day: NaiveDate,
    /// The scope of the hearing's request if the entry names the request, and else the time in care.
    scope: Scope,
    /// The day on which the child left the hearing's carers, or the panel took its decision back.
    lost_on: Option<NaiveDate>,
}

impl<'a> Hearings<'a> {
    /// Reads the hearings among a child's records. Records of other kinds are ignored.
    pub fn new(
        records: &'a [&'a Record],
        dictionary: &'a Dictionary,
        timeline: &'a Timeline,
        as_of: NaiveDate,
    ) -> Self {
        Self { records, dictionary, timeline, as_of }
    }

    /// The day of the last decision that agreed a match of this type, unless the child has left those carers or the decision was
    /// taken back.
    pub fn matched_on(&self, request: &str) -> Option<NaiveDate> {
        let all = self.agreements().filter(|it| it.record.text("requestType") == Some(request));
        all.filter(|it| it.lost_on.is_none()).map(|it| it.record.date).max()
    }

    /// The day of the last decision on a match of this type with the present carers, if it was a refusal.
    pub fn refused_on(&self, request: &str) -> Option<NaiveDate> {
        let refusals = self.records.iter().filter(|record| {
            record.kind == RecordKind::Decision
                && record.text("requestType") == Some(request)
                && self.is_last_word(record, is_unfavourable)
                && About::of(record) != About::NextCarers
                && self.timeline.counts(Scope::Placement, record.date)
        });
        refusals.map(|it| it.date).max().filter(|_| self.matched_on(request).is_none())
    }

    /// The last day of the present time in care on which the child lost a match or a permanent home.
    pub fn match_ended_on(&self) -> Option<NaiveDate> {
        let since = self.timeline.in_care()?.started_on;
        let lost = self.agreements().filter(|it| it.scope.follows_carers());
        let lost = lost.filter_map(|it| it.lost_on).filter(|on| *on > since);
        lost.chain(self.timeline.home_lost_on()).max()
    }

    /// The day on which a panel refused what a record had agreed. A refusal of something else takes nothing back.
    pub(super) fn taken_back_on(&self, agreed: &Record) -> Option<NaiveDate> {
        let is_later_refusal = |record: &&&Record| {
            self.is_last_word(record, is_unfavourable)
                && record.date >= agreed.date
                && ["requestType", fact::PANEL]
                    .iter()
                    .all(|name| record.text(name) == agreed.text(name))
                && !self.is_about_other(record, agreed)
        };
        self.records.iter().filter(is_later_refusal).map(|it| it.date).min()
    }

    /// The value of one of the facts that the short format generates for a deadline. `start` is the first day of the deadline's
    /// span.
    pub(super) fn value<'e>(
        &self,
        hearing_fact: HearingFact,
        entries: impl Iterator<Item = &'e Recorded>,
        start: Option<NaiveDate>,
    ) -> Option<Value> {
        let (mut days, mut lost_on) = (Vec::new(), None);
        for entry in entries {
            let is_agreed = entry.fact.as_ref().is_some_and(|it| is_agreement(it.as_str()));
            let is_named = entry.only.contains_key(fact::REQUEST_TYPE);
            let selected =
                self.records.iter().filter(|it| entry.selects(it, self.dictionary, self.as_of));
            for heard in selected.map(|it| self.heard(it, is_named, is_agreed)) {
                let counts = match (hearing_fact, &entry.since) {
                    (HearingFact::Upgraded, _) => heard.record.members.contains_key(UPGRADED),
                    (_, None) => true,
                    (_, Some(span)) => start.is_some_and(|start| {
                        let is_by_first_day = hearing_fact == HearingFact::AlsoBefore;
                        self.is_of_span(&heard, span.as_str(), start, is_by_first_day, is_agreed)
                    }),
                };
                if counts {
                    lost_on = lost_on.max(heard.lost_on);
                    let held_on = heard.record.members.get("panelDate").and_then(day);
                    days.extend(held_on.filter(|_| heard.lost_on.is_none()));
                }
            }
        }
        days.sort_unstable();
        match hearing_fact {
            HearingFact::InSpan | HearingFact::AlsoBefore | HearingFact::Upgraded => {
                Some(json!(days))
            }
            HearingFact::LostOn => Some(json!(lost_on)),
            HearingFact::Unheard | HearingFact::Unrepeated => None,
        }
    }

    fn agreements(&self) -> impl Iterator<Item = SelectedHearing<'a>> {
        let decisions = self.records.iter().filter(|it| it.kind == RecordKind::Decision);
        let agreed = decisions.filter(|it| self.is_last_word(it, is_favourable));
        agreed.map(|it| self.heard(it, true, true))
    }

    fn heard(&self, record: &'a Record, is_named: bool, is_agreed: bool) -> SelectedHearing<'a> {
        let day = record.day_in_timeline(self.dictionary, self.as_of);
        let scope = if is_named { record.scope(self.dictionary) } else { Scope::TimeInCare };
        let is_for_next = |first: &&Record| {
            let first_day = first.day_in_timeline(self.dictionary, self.as_of);
            first.text("requestType") == record.text("requestType")
                && first.kind == record.kind
                && self.timeline.is_for_next_placement(scope, first_day, day)
        };
        let about = About::of(record);
        let ended_on = self.timeline.ended_on(scope, day, about);
        let ended_on = ended_on
            .filter(|_| about == About::PresentCarers || !self.records.iter().any(is_for_next));
        let refused_on = is_agreed.then(|| self.taken_back_on(record)).flatten();
        SelectedHearing {
            record,
            day,
            scope,
            lost_on: ended_on.into_iter().chain(refused_on).min(),
        }
    }

    /// Whether a record is a panel's decision, or a recommendation that is not decided yet, whose outcome passes `has_outcome`.
    fn is_last_word(&self, record: &Record, has_outcome: fn(&Dictionary, &Code) -> bool) -> bool {
        let is_decided = || record.get("decision_on", self.dictionary, self.as_of).is_some();
        let outcome = || record.effective_outcome(self.dictionary, self.as_of);
        (record.kind == RecordKind::Decision
            || (record.kind == RecordKind::Recommendation && !is_decided()))
            && record.date <= self.as_of
            && record.members.get("outsidePanel") != Some(&Value::Bool(true))
            && outcome().is_some_and(|it| has_outcome(self.dictionary, &it))
    }

    /// Whether a refusal says that it is about another plan or other carers than an agreement. If in doubt, both are about the
    /// same.
    fn is_about_other(&self, refusal: &Record, agreed: &Record) -> bool {
        let in_force = |it: &Record| self.timeline.plan_on(it.date).and_then(|plan| plan.option());
        let has_moved =
            self.timeline.next_home(agreed.date).is_some_and(|it| it.started_on < refusal.date);
        let is_awaited = About::of(agreed) == About::NextCarers && !has_moved;
        match About::of(refusal) {
            About::Unsaid => false,
            About::PresentCarers => is_awaited,
            About::NextCarers => !is_awaited,
            About::Plan(refused) => {
                let own = self.option_of(agreed).or_else(|| in_force(agreed));
                !own.into_iter().chain(in_force(refusal)).any(|it| is_same_plan(it, refused))
            }
        }
    }

    /// The option that a record names, or that begins the code of its request, as in `special_guardianship_support`.
    fn option_of(&self, record: &'a Record) -> Option<&'a str> {
        if let About::Plan(option) = About::of(record) {
            return Some(option);
        }
        let (request, options) =
            (record.text("requestType")?, self.dictionary.vocabulary().lists().get("options")?);
        let begins = |option: &&str| {
            request
                .strip_prefix(*option)
                .is_some_and(|rest| rest.is_empty() || rest.starts_with('_'))
        };
        options.codes.keys().map(Code::as_str).find(begins)
    }

    /// Whether a hearing was about the plan, placement or legal status that began on `start`. `is_by_first_day` says that the
    /// deadline falls on or before that day, and `is_agreed` that only favourable outcomes count.
    fn is_of_span(
        &self,
        heard: &SelectedHearing<'a>,
        span: &str,
        start: NaiveDate,
        is_by_first_day: bool,
        is_agreed: bool,
    ) -> bool {
        let (timeline, day, about) = (self.timeline, heard.day, About::of(heard.record));
        let time = timeline.times_in_care().last();
        // What is decided before an admission is about the coming time in care.
        let prepares_admission = (is_by_first_day || is_agreed)
            && time.is_none_or(|it| it.started_on >= start)
            && !timeline.is_before_latest_care(day);
        let is_match = heard.scope.follows_carers();
        match span {
            fact::PLACEMENT_STARTED_ON if about == About::NextCarers => {
                timeline.next_home(day).is_some_and(|it| it.started_on >= start)
            }
            fact::PLACEMENT_STARTED_ON => {
                let request = heard.record.text("requestType");
                let scope = request.and_then(|it| self.dictionary.scope(Scoped::Requests, it));
                let is_for_these = scope.filter(|it| it.follows_carers()).is_some_and(|scope| {
                    heard.lost_on.is_none()
                        && (is_match || timeline.ended_on(scope, day, about).is_none())
                });
                day >= start || prepares_admission || is_for_these
            }
            fact::LEGAL_STATUS_STARTED_ON => {
                let earlier =
                    time.into_iter().flat_map(|it| &it.legal_statuses).map(|it| it.started_on);
                let previous = earlier.filter(|on| *on < start && is_by_first_day).max();
                day >= previous.unwrap_or(start) || prepares_admission
            }
            _ if is_match => !timeline.is_before_latest_care(day),
            fact::OPTION_CHOSEN_ON => timeline.is_about_plan(day, self.option_of(heard.record)),
            _ => day >= start || prepares_admission,
        }
    }
}
