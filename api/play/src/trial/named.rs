//! The table of `permanence rulebook check`. A child meets a clause, and then something changes, such as the placement or the
//! plan. The table shows whether the clause is due again. An officer can judge such scenarios better than a count.

use chrono::{NaiveDate, TimeDelta};
use itertools::{Itertools as _, iproduct};
use permanence_cases::facts::child::Child;
use permanence_core::care::{LegalStatus, Placement};
use permanence_core::mechanism::Mechanism;
use permanence_core::{ClauseId, Code, FactName, PermanenceOption, Question};
use serde_json::json;

use super::cases::TrialCases;
use super::records::{add_event, without_records};
use super::steps::{StaffEntry, facts_that_meet};
use super::{is_technical, is_unknown};
use crate::Failure;

// The days of a life, counted from the first admission.
const EARLY_MOVES: [i64; 3] = [30, 50, 70];
const REVIEWS: [i64; 2] = [20, 100];
const ENTERED: i64 = 130;
const DONE: i64 = 131;
const GOES_HOME: i64 = 200;
const CHANGE: i64 = 300;
const ASKED: [i64; 3] = [360, 700, 1_400];
/// Days by which [`DONE`] and all later days are postponed. The second try is for a step that does not count if it is too early.
const DELAYS: [i64; 2] = [0, 730];
/// The age in days at that admission, and whether the child moves often: two schoolchildren, a baby and three teenagers.
const CHILDREN: [(i64, bool); 6] =
    [(2_200, false), (2_200, true), (30, false), (4_800, false), (5_750, false), (6_120, false)];

#[derive(Clone, Copy, PartialEq)]
enum Scenario {
    NotDone,
    Stays,
    Breakdown,
    PlannedMove,
    Returns,
    NewPlan,
    NewStatus,
    Refused,
}

/// The scenarios in which the step was taken, each with the title of its column.
const AFTER_THE_STEP: [(Scenario, &str); 7] = [
    (Scenario::Stays, "no change"),
    (Scenario::PlannedMove, "planned move"),
    (Scenario::Breakdown, "breakdown"),
    (Scenario::Returns, "back in care"),
    (Scenario::NewPlan, "new plan"),
    (Scenario::NewStatus, "new status"),
    (Scenario::Refused, "refused later"),
];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Listing {
    Listed,
    Unknown,
    NextRound,
    NotListed,
}

/// One row of the table: whether a clause lists the child in each scenario.
pub struct Row(ClauseId, Vec<Option<Listing>>);

/// The lines of a table of clauses and scenarios.
pub fn table(rows: &[Row]) -> Vec<String> {
    let width = rows.iter().map(|it| it.0.as_str().len()).max().unwrap_or_default();
    let line = |first: &str, cells: Vec<&str>| {
        let padded = cells
            .iter()
            .zip(AFTER_THE_STEP)
            .map(|(cell, (_, title))| format!("{cell:0$}", title.len().max("next round".len())));
        format!("{first:width$}  {}", padded.format("  ")).trim_end().to_owned()
    };
    let word = |listing: &Option<Listing>| match listing {
        Some(Listing::Listed) => "due again",
        Some(Listing::Unknown) => "unknown",
        Some(Listing::NextRound) => "next round",
        Some(Listing::NotListed) => "not due",
        None => "-",
    };
    let rows =
        rows.iter().map(|Row(id, listings)| line(id.as_str(), listings.iter().map(word).collect()));
    std::iter::once(line("", AFTER_THE_STEP.map(|it| it.1).to_vec())).chain(rows).collect()
}

/// A child to whom the clause may apply.
struct SampleChild<'a> {
    cases: &'a TrialCases<'a>,
    /// The records that meet the clause.
    steps: &'a [StaffEntry<'a>],
    /// The records without which the clause does not apply.
    others: &'a [StaffEntry<'a>],
    delay: i64,
    age: i64,
    has_moved: bool,
    status: LegalStatus,
    placement: Placement,
    option: &'a str,
}

/// `None` if no child is found whom the clause lists until the step is taken.
pub(super) fn row(cases: &TrialCases<'_>) -> Result<Option<Row>, Failure> {
    let (policy, values) = (cases.trial.policy, &cases.values);
    let sources = |name: FactName| {
        policy.dictionary().derived_from(name.as_str()).map_or(vec![name], <[_]>::to_vec)
    };
    let met: Vec<FactName> = cases
        .rules
        .iter()
        .flat_map(|rule| facts_that_meet(policy, rule))
        .flat_map(sources)
        .collect();
    let [steps, others]: [Vec<StaffEntry<'_>>; 2] = [true, false].map(|is_met| {
        let names = cases.reads.iter().filter(|it| !is_technical(it) && met.contains(it) == is_met);
        names.filter_map(|name| StaffEntry::for_fact(policy, name)).collect()
    });
    if !cases.is_about_children || cases.is_about_carers() || !cases.is_short || steps.is_empty() {
        return Ok(None);
    }
    let named = values.named(Some("options"));
    let options = named
        .iter()
        .map(Code::as_str)
        .take(1)
        .chain([PermanenceOption::PERMANENT_FOSTERING.code()]);
    let statuses = values
        .statuses()
        .into_iter()
        .take(1)
        .chain([LegalStatus::InterimCareOrder, LegalStatus::PlacementOrder]);
    let placements =
        values.placements().pop().into_iter().chain([Placement::Foster, Placement::FosterLongTerm]);
    // The other records can also be those that end the clause.
    let others = [&others[..], &[]].into_iter().dedup();
    for (delay, others, option, status, placement, (age, has_moved)) in
        iproduct!(DELAYS, others, options.dedup(), statuses, placements, CHILDREN)
    {
        let sample = SampleChild {
            cases,
            steps: &steps,
            others,
            delay,
            age,
            has_moved,
            status,
            placement,
            option,
        };
        if sample.listing(Scenario::NotDone)? == Listing::Listed
            && sample.listing(Scenario::Stays)? > Listing::Unknown
        {
            return sample.row().map(Some);
        }
    }
    Ok(None)
}

impl SampleChild<'_> {
    fn row(&self) -> Result<Row, Failure> {
        let can_be_lived =
            |life: Scenario| life != Scenario::Refused || self.refusals().next().is_some();
        let listings = AFTER_THE_STEP
            .map(|(life, _)| can_be_lived(life).then(|| self.listing(life)).transpose());
        Ok(Row(self.cases.clause.id.clone(), listings.into_iter().try_collect()?))
    }

    fn refusals(&self) -> impl Iterator<Item = StaffEntry<'_>> {
        self.steps.iter().filter_map(|it| it.refused(self.cases.trial.policy))
    }

    fn day(&self, number: i64) -> NaiveDate {
        self.cases.trial.as_of
            + TimeDelta::days(number + if number >= DONE { self.delay } else { 0 })
    }

    fn listing(&self, life: Scenario) -> Result<Listing, Failure> {
        let (TrialCases { trial, rules, clause, .. }, child) = (self.cases, self.child(life)?);
        let last_done = self.day(if life == Scenario::Refused { CHANGE } else { DONE });
        let next_round = rules.iter().find_map(|rule| match &rule.rule {
            Mechanism::DueDate(due) if life != Scenario::NotDone => due.then_every?.from(last_done),
            _ => None,
        });
        let mut listing = Listing::NotListed;
        for as_of in ASKED.map(|number| self.day(number)) {
            let facts = child.open_work(trial.policy.dictionary(), as_of)?.facts();
            let verdict = trial.survey.verdict(&clause.id, &Question { as_of, facts })?;
            if verdict.fires {
                return Ok(if next_round.is_some() && verdict.due_on == next_round {
                    Listing::NextRound
                } else {
                    Listing::Listed
                });
            } else if is_unknown(&verdict) {
                listing = Listing::Unknown;
            }
        }
        Ok(listing)
    }

    /// Builds the child's records. Each scenario ends with this sample's status, plan and kind of placement,
    /// so that the clause applies at its end.
    fn child(&self, life: Scenario) -> Result<Child, Failure> {
        let mut child = without_records(self.day(-self.age))?;
        self.add_episodes(&mut child, life);
        let mut options = [PermanenceOption::RETURN_HOME, PermanenceOption::FAMILY_AND_FRIENDS]
            .map(PermanenceOption::code)
            .into_iter();
        let first = options
            .find(|it| life == Scenario::NewPlan && *it != self.option)
            .unwrap_or(self.option);
        let second =
            matches!(life, Scenario::NewPlan | Scenario::Returns).then_some((CHANGE, self.option));
        for (number, option) in [(0, first)].into_iter().chain(second) {
            add_event(
                &mut child,
                "permanence_plan",
                Some(self.day(number)),
                None,
                json!({ "option": option }),
            );
        }
        let mut take = |steps: &[StaffEntry<'_>], number: i64| {
            steps.iter().for_each(|it| it.take(&mut child, self.day(number)))
        };
        for admitted in [0].into_iter().chain((life == Scenario::Returns).then_some(CHANGE)) {
            for number in REVIEWS.into_iter().filter(|_| !self.steps.contains(&StaffEntry::REVIEW))
            {
                take(&[StaffEntry::REVIEW], admitted + number);
            }
            take(self.others, admitted + ENTERED);
        }
        if life != Scenario::NotDone {
            take(self.steps, DONE);
        }
        if life == Scenario::Refused {
            take(&Vec::from_iter(self.refusals()), CHANGE);
        }
        Ok(child)
    }

    /// The codes are those of the SSDA903 return.
    fn add_episodes(&self, child: &mut Child, life: Scenario) {
        let mut statuses = [LegalStatus::Section20, LegalStatus::PoliceProtection].into_iter();
        let status = statuses
            .find(|it| life == Scenario::NewStatus && *it != self.status)
            .unwrap_or(self.status);
        // Each episode has its first day, its start, the reason of a move to it, and its placement.
        let mut episodes = vec![(0, "S", None, self.placement)];
        episodes.extend(
            EARLY_MOVES
                .iter()
                .filter(|_| self.has_moved)
                .map(|day| (*day, "P", Some("CARPL"), self.placement)),
        );
        episodes.extend(match life {
            Scenario::Breakdown => Some((CHANGE, "P", Some("CREQB"), self.placement)),
            Scenario::PlannedMove => Some((CHANGE, "P", Some("CARPL"), self.placement)),
            Scenario::Returns => Some((CHANGE, "S", None, self.placement)),
            Scenario::NewStatus => Some((CHANGE, "L", None, self.placement)),
            Scenario::NotDone | Scenario::Stays | Scenario::NewPlan | Scenario::Refused => None,
        });
        for (index, (first, start, _, placement)) in episodes.iter().copied().enumerate() {
            let next = episodes.get(index + 1);
            let (last, end) =
                next.map(|it| if it.1 == "S" { (GOES_HOME, "E4A") } else { (it.0, "X1") }).unzip();
            let details = json!({
                "start": start, "legalStatus": if first < CHANGE { status } else { self.status }, "placement": placement,
                "end": end, "placementChange": next.and_then(|it| it.2),
            });
            add_event(
                child,
                "episode",
                Some(self.day(first)),
                last.map(|it| self.day(it)),
                details,
            );
        }
    }
}
