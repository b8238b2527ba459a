//! A few named lives, and whether a clause lists the child in each. An officer can judge these, but not a count.

use chrono::{NaiveDate, TimeDelta};
use itertools::{Itertools as _, iproduct};
use permanence_cases::facts::child::Child;
use permanence_core::care::{LegalStatus, Placement};
use permanence_core::mechanism::Mechanism;
use permanence_core::{ClauseId, Code, FactName, PermanenceOption, Question};
use serde_json::json;

use super::cases::Cases;
use super::records::{add, without_records};
use super::steps::{Step, meeting};
use super::{is_technical, is_unknown};
use crate::cli::Failure;

// The days of a life, counted from the first admission.
const EARLY_MOVES: [i64; 3] = [30, 50, 70];
const REVIEWS: [i64; 2] = [20, 100];
const ENTERED: i64 = 130;
const DONE: i64 = 131;
const GOES_HOME: i64 = 200;
const CHANGE: i64 = 300;
const ASKED: [i64; 3] = [360, 700, 1_400];
/// The days from [`DONE`] on come so much later in a second try, for a step that does not count before its time.
const DELAYS: [i64; 2] = [0, 730];
/// The age in days at that admission, and whether the child moves often: two schoolchildren, a baby and three teenagers.
const CHILDREN: [(i64, bool); 6] =
    [(2_200, false), (2_200, true), (30, false), (4_800, false), (5_750, false), (6_120, false)];

#[derive(Clone, Copy, PartialEq)]
enum Life {
    NotDone,
    Stays,
    Breakdown,
    PlannedMove,
    Returns,
    NewPlan,
    NewStatus,
    Refused,
}

/// The lives in which the step was taken, each with the title of its column.
const AFTER_THE_STEP: [(Life, &str); 7] = [
    (Life::Stays, "no change"),
    (Life::PlannedMove, "planned move"),
    (Life::Breakdown, "breakdown"),
    (Life::Returns, "back in care"),
    (Life::NewPlan, "new plan"),
    (Life::NewStatus, "new status"),
    (Life::Refused, "refused later"),
];

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Fate {
    Listed,
    Unknown,
    NextRound,
    NotListed,
}

/// What a clause does in each life.
pub(in crate::cli::rulebook) struct Row(ClauseId, Vec<Option<Fate>>);

/// The lines of a table of clauses and lives.
pub(in crate::cli::rulebook) fn table(rows: &[Row]) -> Vec<String> {
    let width = rows.iter().map(|it| it.0.as_str().len()).max().unwrap_or_default();
    let line = |first: &str, cells: Vec<&str>| {
        let padded = cells
            .iter()
            .zip(AFTER_THE_STEP)
            .map(|(cell, (_, title))| format!("{cell:0$}", title.len().max("next round".len())));
        format!("{first:width$}  {}", padded.format("  ")).trim_end().to_owned()
    };
    let word = |fate: &Option<Fate>| match fate {
        Some(Fate::Listed) => "due again",
        Some(Fate::Unknown) => "unknown",
        Some(Fate::NextRound) => "next round",
        Some(Fate::NotListed) => "not due",
        None => "-",
    };
    let rows =
        rows.iter().map(|Row(id, fates)| line(id.as_str(), fates.iter().map(word).collect()));
    std::iter::once(line("", AFTER_THE_STEP.map(|it| it.1).to_vec())).chain(rows).collect()
}

/// A child to whom the clause may apply.
struct Setting<'a> {
    cases: &'a Cases<'a>,
    /// The records that meet the clause.
    steps: &'a [Step<'a>],
    /// Those that it needs in order to apply.
    others: &'a [Step<'a>],
    delay: i64,
    age: i64,
    has_moved: bool,
    status: LegalStatus,
    placement: Placement,
    option: &'a str,
}

/// `None` if no child is found whom the clause lists until the step is taken.
pub(super) fn row(cases: &Cases<'_>) -> Result<Option<Row>, Failure> {
    let (policy, values) = (cases.trial.policy, &cases.values);
    let sources = |name: FactName| {
        policy.dictionary().derived_from(name.as_str()).map_or(vec![name], <[_]>::to_vec)
    };
    let met: Vec<FactName> =
        cases.rules.iter().flat_map(|rule| meeting(policy, rule)).flat_map(sources).collect();
    let [steps, others]: [Vec<Step<'_>>; 2] = [true, false].map(|is_met| {
        let names = cases.reads.iter().filter(|it| !is_technical(it) && met.contains(it) == is_met);
        names.filter_map(|name| Step::giving(policy, name)).collect()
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
        let setting = Setting {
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
        if setting.fate(Life::NotDone)? == Fate::Listed
            && setting.fate(Life::Stays)? > Fate::Unknown
        {
            return setting.row().map(Some);
        }
    }
    Ok(None)
}

impl Setting<'_> {
    fn row(&self) -> Result<Row, Failure> {
        let can_be_lived = |life: Life| life != Life::Refused || self.refusals().next().is_some();
        let fates =
            AFTER_THE_STEP.map(|(life, _)| can_be_lived(life).then(|| self.fate(life)).transpose());
        Ok(Row(self.cases.clause.id.clone(), fates.into_iter().try_collect()?))
    }

    fn refusals(&self) -> impl Iterator<Item = Step<'_>> {
        self.steps.iter().filter_map(|it| it.refused(self.cases.trial.policy))
    }

    fn day(&self, number: i64) -> NaiveDate {
        self.cases.trial.as_of
            + TimeDelta::days(number + if number >= DONE { self.delay } else { 0 })
    }

    fn fate(&self, life: Life) -> Result<Fate, Failure> {
        let (Cases { trial, rules, clause, .. }, child) = (self.cases, self.child(life)?);
        let last_done = self.day(if life == Life::Refused { CHANGE } else { DONE });
        let next_round = rules.iter().find_map(|rule| match &rule.rule {
            Mechanism::DueDate(due) if life != Life::NotDone => due.then_every?.from(last_done),
            _ => None,
        });
        let mut fate = Fate::NotListed;
        for as_of in ASKED.map(|number| self.day(number)) {
            let facts = child.open_work(trial.policy.dictionary(), as_of)?.facts();
            let verdict = trial.survey.verdict(&clause.id, &Question { as_of, facts })?;
            if verdict.fires {
                return Ok(if next_round.is_some() && verdict.due_on == next_round {
                    Fate::NextRound
                } else {
                    Fate::Listed
                });
            } else if is_unknown(&verdict) {
                fate = Fate::Unknown;
            }
        }
        Ok(fate)
    }

    /// Each life ends with the status, the plan and the kind of placement of the setting, so that the clause applies at its end.
    fn child(&self, life: Life) -> Result<Child, Failure> {
        let mut child = without_records(self.day(-self.age))?;
        self.add_episodes(&mut child, life);
        let mut options = [PermanenceOption::RETURN_HOME, PermanenceOption::FAMILY_AND_FRIENDS]
            .map(PermanenceOption::code)
            .into_iter();
        let first =
            options.find(|it| life == Life::NewPlan && *it != self.option).unwrap_or(self.option);
        let second = matches!(life, Life::NewPlan | Life::Returns).then_some((CHANGE, self.option));
        for (number, option) in [(0, first)].into_iter().chain(second) {
            add(
                &mut child,
                "permanence_plan",
                (Some(self.day(number)), None),
                json!({ "option": option }),
            );
        }
        let mut take = |steps: &[Step<'_>], number: i64| {
            steps.iter().for_each(|it| it.take(&mut child, self.day(number)))
        };
        for admitted in [0].into_iter().chain((life == Life::Returns).then_some(CHANGE)) {
            for number in REVIEWS.into_iter().filter(|_| !self.steps.contains(&Step::REVIEW)) {
                take(&[Step::REVIEW], admitted + number);
            }
            take(self.others, admitted + ENTERED);
        }
        if life != Life::NotDone {
            take(self.steps, DONE);
        }
        if life == Life::Refused {
            take(&Vec::from_iter(self.refusals()), CHANGE);
        }
        Ok(child)
    }

    /// The codes are those of the SSDA903 return.
    fn add_episodes(&self, child: &mut Child, life: Life) {
        let mut statuses = [LegalStatus::Section20, LegalStatus::PoliceProtection].into_iter();
        let status = statuses
            .find(|it| life == Life::NewStatus && *it != self.status)
            .unwrap_or(self.status);
        // Each has its first day, its start, the reason of a move to it, and its placement.
        let mut episodes = vec![(0, "S", None, self.placement)];
        episodes.extend(
            EARLY_MOVES
                .iter()
                .filter(|_| self.has_moved)
                .map(|day| (*day, "P", Some("CARPL"), self.placement)),
        );
        episodes.extend(match life {
            Life::Breakdown => Some((CHANGE, "P", Some("CREQB"), self.placement)),
            Life::PlannedMove => Some((CHANGE, "P", Some("CARPL"), self.placement)),
            Life::Returns => Some((CHANGE, "S", None, self.placement)),
            Life::NewStatus => Some((CHANGE, "L", None, self.placement)),
            Life::NotDone | Life::Stays | Life::NewPlan | Life::Refused => None,
        });
        for (index, (first, start, _, placement)) in episodes.iter().copied().enumerate() {
            let next = episodes.get(index + 1);
            let (last, end) =
                next.map(|it| if it.1 == "S" { (GOES_HOME, "E4A") } else { (it.0, "X1") }).unzip();
            let details = json!({
                "start": start, "legalStatus": if first < CHANGE { status } else { self.status }, "placement": placement,
                "end": end, "placementChange": next.and_then(|it| it.2),
            });
            add(child, "episode", (Some(self.day(first)), last.map(|it| self.day(it))), details);
        }
    }
}
