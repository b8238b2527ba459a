//! Generates random histories of care, and checks that their timelines agree with what the generator did.

use chrono::{Days, NaiveDate};
use permanence_core::care::{
    CareHistory, Episode, FactSource, PlanEntry, PlanSource, Timeline, facts,
};
use permanence_core::scope::Scope;
use proptest::prelude::*;
use proptest::test_runner::RngSeed;
use serde_json::json;

const SCOPES: [Scope; 6] = [
    Scope::TimeInCare,
    Scope::Plan,
    Scope::Placement,
    Scope::AdoptivePlacement,
    Scope::LongTermPlacement,
    Scope::EarlyPermanencePlacement,
];

fn day(number: u64) -> NaiveDate {
    NaiveDate::from_ymd_opt(2020, 1, 1).unwrap() + Days::new(number)
}

/// An event in a generated history, some days after the previous event.
#[derive(Debug, Clone, Copy)]
enum LifeEvent {
    Moves(&'static str),
    NewStatus,
    GoesHomeAndReturns,
    Plans(&'static str),
}

fn turns() -> impl Strategy<Value = Vec<(u64, LifeEvent)>> {
    let turn = prop_oneof![
        prop::sample::select(vec!["U6", "U4", "U5", "A6", "K2", "P1"]).prop_map(LifeEvent::Moves),
        Just(LifeEvent::NewStatus),
        Just(LifeEvent::GoesHomeAndReturns),
        prop::sample::select(vec!["adoption", "return_home", "permanent_fostering"])
            .prop_map(LifeEvent::Plans),
    ];
    prop::collection::vec((2..300_u64, turn), 0..12)
}

#[derive(Debug, Default)]
struct Life {
    history: CareHistory,
    plans: Vec<PlanEntry>,
    admissions: Vec<NaiveDate>,
    last_move: NaiveDate,
    option: Option<&'static str>,
    today: u64,
}

impl Life {
    fn of(turns: &[(u64, LifeEvent)]) -> Self {
        let (mut life, mut placement) = (Self::default(), "U6");
        life.begin("S", placement);
        for (wait, turn) in turns {
            life.today += wait;
            match *turn {
                LifeEvent::Moves(to) => {
                    placement = to;
                    life.end("X1").begin("P", placement);
                }
                LifeEvent::NewStatus => life.end("X1").begin("L", placement),
                LifeEvent::GoesHomeAndReturns => {
                    life.end("E4A").today += wait;
                    life.begin("S", placement);
                }
                LifeEvent::Plans(option) => {
                    life.option = Some(option);
                    let source = if wait % 2 == 0 { PlanSource::Event } else { PlanSource::Record };
                    life.plans.push(PlanEntry::new(
                        source,
                        FactSource::Api,
                        day(life.today),
                        life.option,
                    ));
                }
            }
        }
        life
    }

    fn begin(&mut self, start: &str, placement: &str) {
        let (on, status) = (day(self.today), ["C1", "C2"][self.history.episodes.len() % 2]);
        let episode = json!({ "startedOn": on, "start": start, "legalStatus": status, "placement": placement });
        self.history.episodes.push(serde_json::from_value(episode).unwrap());
        if start == "S" {
            self.admissions.push(on);
            self.option = None;
        }
        if start != "L" {
            self.last_move = on;
        }
    }

    fn end(&mut self, reason: &str) -> &mut Self {
        let last = self.history.episodes.last_mut().unwrap();
        (last.ended_on, last.end) =
            (Some(day(self.today)), serde_json::from_value(json!(reason)).unwrap());
        self
    }

    fn timeline(&self) -> Timeline {
        Timeline::of(&self.history, &[], day(self.today)).with_plans(self.plans.clone())
    }
}

proptest! {
    #![proptest_config(ProptestConfig { rng_seed: RngSeed::Fixed(7), cases: 200, ..ProptestConfig::default() })]

    #[test]
    fn the_spans_are_those_of_the_life_and_follow_each_other(turns in turns()) {
        let life = Life::of(&turns);
        let timeline = life.timeline();
        let times = timeline.times_in_care();
        prop_assert_eq!(times.iter().map(|it| it.started_on).collect::<Vec<_>>(), life.admissions);
        let episodes: Vec<Episode> = times.iter().flat_map(|it| it.episodes.clone()).collect();
        prop_assert_eq!(&episodes, &life.history.episodes);
        prop_assert_eq!(timeline.plan().and_then(|plan| plan.option()), life.option);
        for time in times {
            prop_assert!(time.placements.windows(2).all(|it| it[0].ended_on == Some(it[1].started_on)));
            prop_assert!(time.legal_statuses.windows(2).all(|it| it[0].ended_on == Some(it[1].started_on)));
            prop_assert!(time.plans.windows(2).all(|it| it[0].ended_on == Some(it[1].started_on) && it[0].option() != it[1].option()));
            prop_assert_eq!(time.placements.last().unwrap().ended_on, time.ended_on);
        }
        let (facts, now) = (facts(&life.history, day(life.today)), timeline.in_care().unwrap());
        prop_assert_eq!(facts.get("became_looked_after_on").unwrap().value.day(), Some(now.started_on));
        prop_assert_eq!(facts.get("placement_started_on").unwrap().value.day(), Some(life.last_move));
        prop_assert_eq!(now.placements.last().unwrap().started_on, life.last_move);
    }

    #[test]
    fn an_earlier_time_in_care_changes_nothing(turns in turns()) {
        let mut life = Life::of(&turns);
        let (whole, began) = (life.timeline(), *life.admissions.last().unwrap());
        life.history.episodes.retain(|it| it.started_on >= began);
        life.plans.retain(|it| it.on >= began);
        let alone = life.timeline();
        prop_assert_eq!(whole.plan_facts(), alone.plan_facts());
        let left_on = whole.times_in_care().iter().filter_map(|it| it.ended_on).max();
        for (scope, on) in SCOPES.into_iter().flat_map(|it| (0..=life.today).step_by(5).map(move |on| (it, day(on)))) {
            prop_assert!(whole.counts(Scope::Child, on));
            prop_assert!(Some(on) > left_on || !whole.counts(scope, on));
            prop_assert!(on < began || whole.counts(scope, on) == alone.counts(scope, on));
        }
    }

    #[test]
    fn what_is_recorded_today_counts_and_what_has_ended_never_counts_again(turns in turns(), some in 0..12_usize) {
        let (then, now) = (Life::of(&turns[..some.min(turns.len())]), Life::of(&turns));
        let (earlier, later) = (then.timeline(), now.timeline());
        for scope in SCOPES {
            prop_assert!(later.counts(scope, day(now.today)));
            prop_assert!((0..=then.today).step_by(5).all(|on| earlier.counts(scope, day(on)) || !later.counts(scope, day(on))));
        }
    }

    #[test]
    fn neither_the_order_of_records_nor_a_second_source_matters(turns in turns()) {
        let mut life = Life::of(&turns);
        let (once, copy) = (life.timeline(), life.history.clone());
        life.history.episodes.reverse();
        life.plans.reverse();
        prop_assert_eq!(Timeline::of(&life.history, &[copy], day(life.today)).with_plans(life.plans), once);
    }
}

#[test]
fn a_match_belongs_to_the_coming_placement_of_its_kind() {
    let counts = |scope, placements: &[&'static str]| {
        let moves: Vec<_> = placements.iter().map(|to| (30, LifeEvent::Moves(to))).collect();
        Life::of(&moves).timeline().counts(scope, day(10))
    };
    assert!(counts(Scope::AdoptivePlacement, &["U6", "A6"]));
    assert!(!counts(Scope::AdoptivePlacement, &["A6", "U6"]));
    assert!(!counts(Scope::AdoptivePlacement, &["A6", "A6"]));
    assert!(counts(Scope::LongTermPlacement, &["U4"]));
    assert!(!counts(Scope::LongTermPlacement, &["U6"]));
    assert!(!counts(Scope::LongTermPlacement, &["U4", "U4"]));
    assert!(!counts(Scope::Placement, &["U4"]));
    assert!(counts(Scope::Plan, &["A6", "U6"]), "a breakdown does not end the plan");
}
