//! Writes the invented histories as lists 8 and 10 of Annex A.

use chrono::NaiveDate;
use permanence_core::care::{CollectionYear, Placement};

use super::chance::Chance;
use super::life::Life;
use super::returns::{code, day, line};
use super::{InventOptions, InventedFile, before, months_after};

const LIST_8: &str = "Child Unique ID,Date of Birth,Date Started to be Looked After,\
    Start Date of Current Legal Status,Child's Legal Status,Date of Latest Statutory Review,\
    Date of Last Social Work Visit,What is the permanence plan for this child?,Date Ceased to be Looked After,\
    Reason Ceased to be Looked After,Start Date of Most Recent Placement,Placement Type,Placement Provider,\
    Allocated Team,Allocated Worker\r\n";

const LIST_10: &str = "Child Unique ID,Date of Birth,Date the Child Entered Care,\
    Date of Decision that Child Should be Placed for Adoption,Date of Placement Order,\
    Date of Matching Child and Prospective Adopters,Date Placed for Adoption,Date of Adoption Order,\
    Date of Decision that Child Should No Longer be Placed for Adoption\r\n";

/// The workers of one team.
const FIRST_NAMES: [&str; 6] = ["Alex", "Bea", "Chris", "Dana", "Eli", "Fran"];

/// Each team with the surname of its workers.
const TEAMS: [(&str, &str); 5] = [
    ("North", "Example"),
    ("East", "Sample"),
    ("South", "Specimen"),
    ("West", "Placeholder"),
    ("Central", "Invented"),
];

const CHILDREN_PER_WORKER: u32 = 19;

/// List 8 includes the children who left care in the last six months, list 10 those of the last twelve.
pub(super) fn write(
    lives: &[Life],
    options: &InventOptions,
    chance: &mut Chance,
) -> [InventedFile; 2] {
    let (mut list_8, mut list_10) = (LIST_8.to_owned(), LIST_10.to_owned());
    let has_families = lives.iter().any(|life| life.family.is_some());
    if has_families {
        list_10.insert_str(0, "Family identifier,");
    }
    for life in lives {
        let is_listed =
            |months| life.left_on().is_none_or(|left| months_after(left, months) >= options.as_of);
        if is_listed(6) {
            looked_after(&mut list_8, life, options, chance);
        }
        if is_listed(12) {
            adoption(&mut list_10, life, has_families);
        }
    }
    [(8, list_8), (10, list_10)].map(|(number, text)| InventedFile {
        name: format!("annex-a-list-{number}-on-{}.csv", options.as_of),
        text,
        year: CollectionYear::holding(options.as_of),
    })
}

fn looked_after(text: &mut String, life: &Life, options: &InventOptions, chance: &mut Chance) {
    let Some(last) = life.episodes.last() else { return };
    let visited = before(last.ended_on.unwrap_or(options.as_of), chance.between(0, 27));
    let (team, worker) = life.allocation.clone().unwrap_or_else(|| {
        allocation(chance.between(0, u64::from(options.children / CHILDREN_PER_WORKER)))
    });
    line(
        text,
        &[
            &life.reference,
            &day(life.born),
            &day(life.started_on()),
            &cell(life.legal_status_since()),
            code(last.legal_status),
            &cell(life.reviews.last().copied().filter(|held| *held >= life.started_on())),
            &day(visited.max(life.started_on())),
            life.plan.unwrap_or_default(),
            &cell(last.ended_on),
            code(last.end),
            &day(life.placed_on()),
            code(last.placement),
            code(last.provider),
            &team,
            &worker,
        ],
    );
}

fn adoption(text: &mut String, life: &Life, has_families: bool) {
    let (Some(decision), Some(last)) = (life.adoption_decision(), life.episodes.last()) else {
        return;
    };
    if has_families {
        text.extend([life.family.as_deref().unwrap_or_default(), ","]);
    }
    let is_placed = last.placement == Some(Placement::AdoptiveOrder);
    line(
        text,
        &[
            &life.reference,
            &day(life.born),
            &day(life.started_on()),
            &day(decision.decided_on),
            &cell(life.placement_order_on()),
            &cell(life.matched_on),
            &cell(is_placed.then_some(last.started_on)),
            &cell(last.ended_on.filter(|_| last.end.is_some_and(|end| end.is_adoption()))),
            &cell(decision.reversed_on),
        ],
    );
}

/// The team and the name of a worker. A large council uses the names again, with a number.
pub(super) fn allocation(worker: u64) -> (String, String) {
    let worker = usize::try_from(worker).unwrap_or(0);
    let team = worker / FIRST_NAMES.len();
    let first = FIRST_NAMES.get(worker % FIRST_NAMES.len()).copied().unwrap_or_default();
    let (area, surname) = TEAMS.get(team % TEAMS.len()).copied().unwrap_or_default();
    let number = match team / TEAMS.len() {
        0 => String::new(),
        round => format!(" {}", round + 1),
    };
    (format!("{area}{number}"), format!("{first} {surname}{number}"))
}

fn cell(date: Option<NaiveDate>) -> String {
    date.map(day).unwrap_or_default()
}
