//! One child's life, and the records that a case system keeps of it.

use chrono::{Months, NaiveDate};
use permanence_api::demo::{InventedChild, Plan, Turn};
use permanence_core::care::{CodedValue, EndReason, Episode};
use serde_json::{Value, json};

use super::staff::Person;
use super::step::Child;
use super::truth::{self, InCare};

const ISSUED: &str = "proceedingsIssuedOn";

impl Child {
    /// The word in the child's reference, name and texts, by which any copy of them is found.
    pub fn marker(self) -> String {
        format!("INVENTED{self:?}")
    }

    pub fn adult_on(self) -> NaiveDate {
        self.born() + Months::new(18 * 12)
    }

    pub fn born(self) -> NaiveDate {
        ["2024-01-31", "2018-11-05", "2010-09-20"][self as usize].parse().expect("a day")
    }
}

#[derive(Debug, Clone)]
pub struct Life {
    pub child: Child,
    pub invented: InventedChild,
    pub turns: Vec<(NaiveDate, Turn)>,
    pub worker: u8,
    pub applied_on: Option<NaiveDate>,
    /// The day of issue that the worker last recorded. It stays when new proceedings begin.
    pub issued_on: Option<NaiveDate>,
    /// The days of leaving care on which the plan was ended too.
    pub plans_ended: Vec<NaiveDate>,
    pub lives_with_sibling: Option<bool>,
    /// The day on which the siblings came back into care together. They then get a new record; the first one has no date.
    pub reunited_on: Option<NaiveDate>,
}

impl Life {
    pub fn new(child: Child) -> Self {
        Self {
            child,
            invented: InventedChild::new(child.marker(), child.born(), child as u64),
            turns: Vec::new(),
            worker: u8::from(child == Child::C),
            applied_on: None,
            issued_on: None,
            plans_ended: Vec::new(),
            lives_with_sibling: None,
            reunited_on: None,
        }
    }

    pub fn take(&mut self, turn: Turn, day: NaiveDate) {
        assert!(self.invented.take(turn, day), "{turn:?} does not fit");
        self.turns.push((day, turn));
    }

    pub fn in_care(&self) -> Option<InCare> {
        truth::in_care(&self.turns)
    }

    /// The foster carer. The name has the day of the move, so only siblings who came together have the same.
    pub fn carer(&self) -> Option<String> {
        let care = self.in_care().filter(|it| it.is_fostered)?;
        Some(format!("Robin Heath{}", care.with_carers_since.format("%y%m%d")))
    }

    pub fn left_on(&self) -> Option<NaiveDate> {
        self.invented.episodes().last()?.ended_on
    }

    pub fn has_short_breaks(&self) -> bool {
        self.turns.last().is_some_and(|(_, turn)| *turn == Turn::ShortBreak)
    }

    pub fn adoptions(&self) -> usize {
        self.turns.iter().filter(|(_, turn)| *turn == Turn::AdoptionOrder).count()
    }

    pub fn last_day_of(&self, wanted: Turn) -> Option<NaiveDate> {
        self.turns.iter().rfind(|(_, turn)| *turn == wanted).map(|(day, _)| *day)
    }

    /// The members of the case.
    pub fn case(&self) -> Value {
        let (marker, worker) = (self.child.marker(), Person::Worker(self.worker));
        json!({
            "reference": marker, "givenName": "Wren", "familyName": format!("{marker}SON"),
            "dateOfBirth": self.child.born(), "socialWorker": worker.subject(), "team": worker.team(),
        })
    }

    /// The care events, as `createCareEvent` takes them.
    pub fn events(&self) -> Vec<Value> {
        let mut events: Vec<Value> = self.invented.episodes().iter().map(episode).collect();
        for (day, _) in self.turns.iter().filter(|(_, turn)| *turn == Turn::Review) {
            let details = json!({ "note": format!("{} took part.", self.child.marker()) });
            events.push(event("review", *day, None, details));
        }
        for (day, ended, plan) in self.plans() {
            events.push(event("permanence_plan", day, ended, json!({ "option": option(plan) })));
        }
        for decision in self.invented.adoption_decisions() {
            let details = json!({ "reversalReason": decision.reversal_reason });
            events.push(event(
                "placed_for_adoption",
                decision.decided_on,
                decision.reversed_on,
                details,
            ));
        }
        if let Some(together) = self.lives_with_sibling {
            let details = json!({ "person": "The sibling", "livesWithChild": together });
            events.push(
                json!({ "kind": "sibling", "startedOn": self.reunited_on, "details": details }),
            );
        }
        events
    }

    /// Each plan with its first day, and with its last day if that was recorded.
    pub fn plans(&self) -> Vec<(NaiveDate, Option<NaiveDate>, Plan)> {
        let plans = self.turns.iter().filter_map(|(day, turn)| match turn {
            Turn::Plan(plan) => Some((*day, *plan)),
            _ => None,
        });
        let leavings =
            self.invented.episodes().iter().filter(|it| it.end != Some(EndReason::NextEpisode));
        let end = |day: NaiveDate| {
            let next = plans.clone().map(|(next, _)| next).find(|next| *next > day);
            match leavings.clone().filter_map(|it| it.ended_on).find(|left| *left > day) {
                Some(left) if next.is_none_or(|next| left < next) => {
                    self.plans_ended.contains(&left).then_some(left)
                }
                _ => next,
            }
        };
        plans.clone().map(|(day, plan)| (day, end(day), plan)).collect()
    }

    /// The facts that no care event has, so that the worker sets them by name.
    pub fn facts(&self) -> [(&'static str, Option<NaiveDate>); 3] {
        [
            ("matchedOn", self.last_day_of(Turn::PlacedForAdoption)),
            ("adoptionApplicationLodgedOn", self.applied_on),
            (ISSUED, self.issued_on),
        ]
    }

    /// The facts of the life, without those of an earlier placement or earlier proceedings.
    pub fn current_facts(&self) -> [(&'static str, Option<NaiveDate>); 3] {
        let care = self.in_care().expect("in care");
        self.facts().map(|(name, day)| match name {
            ISSUED => (name, day.filter(|_| day == care.interim_order_on)),
            _ => (name, day.filter(|day| *day >= care.with_carers_since)),
        })
    }
}

/// Carers with whom the child does not live. Their names have the child's marker, so they must be hidden and removed with the child.
pub fn invented_carers(child: Child, day: NaiveDate) -> Vec<String> {
    ["Sam", "Alex"].map(|name| format!("{name} {}{}", child.marker(), day.format("%y%m%d"))).into()
}

pub fn episode(episode: &Episode) -> Value {
    let details = json!({
        "start": episode.start.map(CodedValue::code),
        "legalStatus": episode.legal_status.map(CodedValue::code),
        "placement": episode.placement.map(CodedValue::code),
        "provider": episode.provider.map(CodedValue::code),
        "end": episode.end.map(CodedValue::code),
        "placementChange": episode.placement_change,
    });
    event("episode", episode.started_on, episode.ended_on, details)
}

pub fn event(kind: &str, started: NaiveDate, ended: Option<NaiveDate>, details: Value) -> Value {
    json!({ "kind": kind, "startedOn": started, "endedOn": ended, "details": details })
}

pub fn option(plan: Plan) -> &'static str {
    match plan {
        Plan::Home => "return_home",
        Plan::Fostering => "permanent_fostering",
        Plan::Guardianship => "special_guardianship",
        Plan::Adoption => "adoption",
    }
}
