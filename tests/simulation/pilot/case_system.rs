//! The council's case system: thirty invented children, whose records are imported once and then synced.

use chrono::{Days, Months, NaiveDate};
use permanence_api::demo::{InventedChild, Plan, Turn};
use permanence_core::care::Placement;
use permanence_tests::support::Random;
use serde_json::{Value, json};

use super::office::WORKERS;
use crate::driver::routes::{finish, sync, synced};
use crate::driver::server::{Server, items, text};
use crate::fault::Outcome;
use crate::model::life::{episode, event, option};
use crate::model::staff::Person::{Lawyer, Manager, ReviewingOfficer, System, Worker};
use crate::model::world::FIRST_DAY;

const CHILDREN: usize = 30;
/// The others arrive only by sync.
const IMPORTED: usize = 25;

/// What has happened to a child before the first day.
#[derive(Clone, Copy)]
struct History {
    age: u32,
    months_in_care: u32,
    /// Each turn with the number of months after the child came into care.
    turns: &'static [(u32, Turn)],
}

const HISTORIES: [History; 10] = {
    use Turn::{CareOrder, InterimOrder, LongTermMatch, Moves, PlacedForAdoption, PlacementOrder};
    const FOSTERING: Turn = Turn::Plan(Plan::Fostering);
    const ADOPTION: Turn = Turn::Plan(Plan::Adoption);
    const HOME: Turn = Turn::Plan(Plan::Home);
    const GUARDIANSHIP: Turn = Turn::Plan(Plan::Guardianship);
    [
        History { age: 9, months_in_care: 22, turns: &[(3, FOSTERING), (6, CareOrder)] },
        History {
            age: 7,
            months_in_care: 24,
            turns: &[(3, HOME), (6, CareOrder), (9, Moves(Placement::Parents))],
        },
        History { age: 3, months_in_care: 7, turns: &[(1, InterimOrder), (3, HOME)] },
        History {
            age: 2,
            months_in_care: 16,
            turns: &[(1, InterimOrder), (3, ADOPTION), (7, PlacementOrder)],
        },
        History {
            age: 2,
            months_in_care: 15,
            turns: &[
                (1, InterimOrder),
                (3, ADOPTION),
                (7, PlacementOrder),
                (12, PlacedForAdoption),
            ],
        },
        History {
            age: 3,
            months_in_care: 20,
            turns: &[(2, Moves(Placement::Relative)), (3, GUARDIANSHIP), (6, CareOrder)],
        },
        History {
            age: 12,
            months_in_care: 30,
            turns: &[(3, FOSTERING), (6, CareOrder), (12, LongTermMatch)],
        },
        History { age: 5, months_in_care: 3, turns: &[] },
        History {
            age: 14,
            months_in_care: 14,
            turns: &[(3, FOSTERING), (6, CareOrder), (9, Moves(Placement::ChildrensHome))],
        },
        History { age: 10, months_in_care: 5, turns: &[(3, HOME)] },
    ]
};

/// The places of the histories that break no limit of the law. Long-term fostering is the most frequent.
const IN_TIME: [usize; 6] = [6, 0, 6, 9, 8, 5];

#[derive(Clone)]
pub struct Child {
    pub reference: String,
    /// The id of the case, from the first sync on.
    pub case_id: String,
    pub worker: u8,
    /// Whether the sync fails to send the child.
    pub is_left_out: bool,
    pub born: NaiveDate,
    pub invented: InventedChild,
    pub reviews: Vec<NaiveDate>,
    pub plans: Vec<(NaiveDate, Plan)>,
    oddity: Option<Oddity>,
}

/// Records that are unusual and true. They arrive only by sync.
#[derive(Clone, Copy, PartialEq)]
enum Oddity {
    /// The first two episodes overlap by a day, which is too long ago for a question.
    OldOverlap,
    /// A second review followed the latest one after three days.
    SecondReview(NaiveDate),
    /// The child left care on this day, with a reason that is for older children.
    LeftYoung(NaiveDate),
}

impl Child {
    /// A child who has not been in care.
    pub fn new(number: usize, age: u32, random: &mut Random) -> Self {
        let (reference, born) =
            (format!("{}", 7001 + number), FIRST_DAY - Months::new(age * 12 + 5));
        let mut child = Self {
            invented: InventedChild::new(reference.clone(), born, number as u64),
            worker: random.below(WORKERS.into()) as u8,
            case_id: String::new(),
            is_left_out: false,
            reviews: Vec::new(),
            plans: Vec::new(),
            oddity: None,
            reference,
            born,
        };
        let worker = Worker(child.worker);
        child.invented.allocate(worker.team().expect("a team").to_owned(), worker.subject());
        child
    }

    /// A child whose history may put them on the weekly list.
    pub fn with_history(number: usize, random: &mut Random) -> Self {
        Self::from_history(HISTORIES[number % HISTORIES.len()], true, number, random)
    }

    /// One of the majority, who have had their reviews and their plan in time.
    pub fn in_time(number: usize, random: &mut Random) -> Self {
        Self::from_history(HISTORIES[IN_TIME[number % IN_TIME.len()]], false, number, random)
    }

    fn from_history(
        history: History,
        may_miss_review: bool,
        number: usize,
        random: &mut Random,
    ) -> Self {
        let History { age, months_in_care: months, turns } = history;
        let entered = FIRST_DAY - Months::new(months) - Days::new(random.below(28) as u64);
        let mut child = Self::new(number, age, random);
        // Every third child has missed the latest review.
        let last =
            FIRST_DAY - Days::new(if may_miss_review && random.below(3) == 0 { 120 } else { 7 });
        let reviews = (0..).map(|count| entered + Days::new(18 + 85 * count));
        let mut all: Vec<(NaiveDate, Turn)> =
            reviews.take_while(|day| *day < last).map(|day| (day, Turn::Review)).collect();
        all.extend(turns.iter().map(|(month, turn)| (entered + Months::new(*month), *turn)));
        all.sort_by_key(|(day, _)| *day);
        for (day, turn) in [(entered, Turn::Enters)].into_iter().chain(all) {
            child.take(turn, day);
        }
        child
    }

    fn invent(number: usize, random: &mut Random) -> Self {
        let mut child = Self::with_history(number, random);
        child.oddity = match number {
            26 => Some(Oddity::OldOverlap),
            28 => child.reviews.last().map(|on| Oddity::SecondReview(*on + Days::new(3))),
            29 => Some(Oddity::LeftYoung(FIRST_DAY - Days::new(2))),
            _ => None,
        };
        child
    }

    /// Returns whether the turn fits the child's life.
    pub fn take(&mut self, turn: Turn, day: NaiveDate) -> bool {
        let is_repeated = match turn {
            Turn::Review => self.reviews.last() == Some(&day),
            Turn::Plan(_) => self.plans.last().is_some_and(|(on, _)| *on == day),
            _ => false,
        };
        let fits = !is_repeated && self.invented.take(turn, day);
        match turn {
            Turn::Review if fits => self.reviews.push(day),
            Turn::Plan(plan) if fits => self.plans.push((day, plan)),
            _ => {}
        }
        fits || is_repeated
    }

    pub fn is_in_care(&self) -> bool {
        !matches!(self.oddity, Some(Oddity::LeftYoung(_)))
            && self.invented.episodes().last().is_some_and(|it| it.ended_on.is_none())
    }

    /// Whether the records are of a kind that a manager has to confirm.
    pub fn is_unusual(&self) -> bool {
        let mut pairs = self.reviews.iter().zip(self.reviews.iter().skip(1));
        let has_close_reviews = pairs.any(|(one, next)| (*next - *one).num_days() <= 7);
        has_close_reviews || self.oddity.is_some_and(|it| it != Oddity::OldOverlap)
    }

    pub fn has_review_before(&self, day: NaiveDate) -> bool {
        self.reviews.iter().any(|on| *on < day)
    }

    pub fn was_reviewed_last_week(&self, today: NaiveDate) -> bool {
        self.reviews.iter().any(|on| (1..=7).contains(&(today - *on).num_days()))
    }

    fn lives_with_relatives(&self) -> bool {
        self.invented.episodes().last().is_some_and(|it| it.placement == Some(Placement::Relative))
    }

    pub fn option(&self) -> Option<&'static str> {
        self.plans.last().map(|(_, plan)| option(*plan))
    }

    pub fn has_new_plan(&self) -> bool {
        self.plans.last().is_some_and(|(on, _)| *on >= FIRST_DAY)
    }

    pub fn has_plan(&self, plan: Plan) -> bool {
        self.plans.last().is_some_and(|(_, last)| *last == plan)
    }

    pub fn lives_with_planned_relatives(&self) -> bool {
        self.lives_with_relatives() && self.has_plan(Plan::Guardianship)
    }

    fn record(&self) -> Value {
        let mut events: Vec<Value> = self.invented.episodes().iter().map(episode).collect();
        match self.oddity {
            Some(Oddity::OldOverlap) => {
                let end = self.invented.episodes()[0].ended_on;
                events[0]["endedOn"] = json!(end.map(|on| on + Days::new(1)));
            }
            Some(Oddity::SecondReview(on)) => events.push(event("review", on, None, json!({}))),
            Some(Oddity::LeftYoung(on)) => {
                events[0]["endedOn"] = json!(on);
                events[0]["details"]["end"] = json!("E5");
            }
            None => {}
        }
        events.extend(self.reviews.iter().map(|day| event("review", *day, None, json!({}))));
        for (place, (day, plan)) in self.plans.iter().enumerate() {
            // Some workers choose the wider name for the same plan.
            let is_wider = *plan == Plan::Guardianship && self.reference.as_str() > "7020";
            let option = if is_wider { "family_and_friends" } else { option(*plan) };
            let ended = self.plans.get(place + 1).map(|(next, _)| *next);
            events.push(event("permanence_plan", *day, ended, json!({ "option": option })));
        }
        events.extend(self.invented.adoption_decisions().iter().map(|it| {
            let details = json!({ "reversalReason": it.reversal_reason });
            event("placed_for_adoption", it.decided_on, it.reversed_on, details)
        }));
        let worker = Worker(self.worker);
        let case = json!({
            "reference": self.reference, "givenName": "Wren", "familyName": "Example", "dateOfBirth": self.born,
            "socialWorker": worker.subject(), "team": worker.team(), "teamManager": Manager(self.worker % 2).subject(),
            "reviewingOfficer": ReviewingOfficer.subject(), "lawyer": Lawyer.subject(),
        });
        synced(&self.reference, case, events)
    }
}

pub struct CaseSystem {
    pub children: Vec<Child>,
}

impl CaseSystem {
    pub fn invent(random: &mut Random) -> Self {
        Self { children: (0..CHILDREN).map(|number| Child::invent(number, random)).collect() }
    }

    pub fn child(&mut self, case_id: &Value) -> Option<&mut Child> {
        self.children.iter_mut().find(|it| *case_id == it.case_id)
    }

    pub fn worker_of(&self, case_id: &Value) -> u8 {
        self.children.iter().find(|it| *case_id == it.case_id).map_or(0, |it| it.worker)
    }

    /// Something happens to a child in care, such as a move or a new plan. Returns the ids of the cases that have changed.
    pub fn live_on(&mut self, today: NaiveDate, random: &mut Random) -> Vec<String> {
        let (child, yesterday) = (&mut self.children[random.below(CHILDREN)], today - Days::new(1));
        let turn = *random.one_of(Turn::ALL);
        let has_changed = today > FIRST_DAY
            && child.is_in_care()
            && !child.is_left_out
            && child.take(turn, yesterday);
        Vec::from_iter(has_changed.then(|| child.case_id.clone()))
    }

    /// Imports the returns of four years, and Annex A. An earlier import had one more child, whom the case system has lost.
    pub async fn import(&self, server: &Server) -> Outcome {
        let mut lost = InventedChild::new("7099".to_owned(), FIRST_DAY - Months::new(150), 99);
        lost.allocate(Worker(0).team().expect("a team").to_owned(), Worker(0).subject());
        lost.take(Turn::Enters, FIRST_DAY - Days::new(70));
        import(server, vec![lost], FIRST_DAY - Days::new(60)).await?;
        let children = self.children.iter().take(IMPORTED).map(|it| it.invented.clone());
        import(server, children.collect(), FIRST_DAY).await
    }

    pub async fn sync(&mut self, server: &Server) -> Outcome {
        let sent: Vec<&mut Child> = self.children.iter_mut().filter(|it| !it.is_left_out).collect();
        let results = sync(server, sent.iter().map(|it| it.record()).collect()).await?;
        for (child, result) in sent.into_iter().zip(items(&results)) {
            // The case system does not learn the id of a restricted case.
            if let Some(id) = result["caseId"].as_str() {
                id.clone_into(&mut child.case_id);
            }
        }
        Ok(())
    }
}

async fn import(server: &Server, children: Vec<InventedChild>, as_of: NaiveDate) -> Outcome {
    let files: Vec<Value> = InventedChild::files(children, as_of, 4)
        .iter()
        .map(|file| json!({ "name": format!("{as_of}/{}", file.name), "content": file.text }))
        .collect();
    let body = json!({ "kind": "ssda903", "files": files });
    let import = server.post(System, "/imports", body).send().await?;
    finish(server, &format!("/imports/{}", text(&import["id"])), "").await
}
