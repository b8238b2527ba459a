//! The council of `permanence sandbox --england`: England's proportions, three teams, last week's files and this week's.

use std::collections::BTreeMap;

use chrono::TimeDelta;
use itertools::Itertools as _;
use serde_json::{Value, json};

use super::instance::Setup;
use super::people::{OTHER, TEAM, without_allocations};
use crate::Failure;
use crate::invented::{InventOptions, InventedFile, invented_names, like_england_earlier};
use crate::remote::{Content, FileToSend};
use crate::staff::Staff;

/// The default number of children of this council.
pub const ENGLAND_CHILDREN: u32 = 150;

/// How long the council has recorded its own process steps. If this were much longer, every repeating meeting would be overdue.
pub(super) const TRACKED: TimeDelta = TimeDelta::weeks(5);

const THIRD_TEAM: &str = "east";
const WORKER: &str = "social_worker";
const MANAGER: &str = "team_manager";
const OFFICER: &str = "independent_reviewing_officer";

/// The user id and the team of each worker.
const WORKERS: [(&str, &str); 9] = [
    (WORKER, TEAM),
    OTHER,
    ("social_worker_3", THIRD_TEAM),
    ("social_worker_4", TEAM),
    ("social_worker_5", OTHER.1),
    ("social_worker_6", THIRD_TEAM),
    ("social_worker_7", TEAM),
    ("social_worker_8", OTHER.1),
    ("social_worker_9", THIRD_TEAM),
];
const MANAGERS: [(&str, &str); 3] =
    [(MANAGER, TEAM), ("team_manager_2", OTHER.1), ("team_manager_3", THIRD_TEAM)];
const OFFICERS: [&str; 2] = [OFFICER, "independent_reviewing_officer_2"];

const GIVEN_NAMES: [&str; 10] =
    ["Nico", "Ollie", "Pat", "Quinn", "Ray", "Sam", "Toni", "Val", "Wyn", "Yael"];
const FAMILY_NAMES: [&str; 3] = ["Placeholder", "Invented", "Makebelieve"];

/// The bodies of `createPerson` for the staff whom the small sandbox lacks.
pub(super) fn further_staff() -> Vec<Value> {
    let workers = WORKERS.iter().skip(2).map(|(id, team)| (*id, Some(*team), WORKER));
    let managers = MANAGERS.iter().skip(1).map(|(id, team)| (*id, Some(*team), MANAGER));
    let officers = OFFICERS.iter().skip(1).map(|id| (*id, None, OFFICER));
    let names = GIVEN_NAMES.iter().zip(FAMILY_NAMES.iter().cycle());
    let person = |((id, team, post), (given, family))| {
        json!({
            "reference": id, "name": format!("{given} {family}"), "kind": "staff", "team": team, "roles": [post],
            "email": format!("{id}@anytown.example"),
        })
    };
    workers.chain(managers).chain(officers).zip(names).map(person).collect()
}

/// Imports the files of a week ago at that time, and then today's, so that the list has a week to compare with.
pub(super) async fn import(
    setup: &Setup,
    staff: &Staff,
    options: &InventOptions,
) -> Result<(), Failure> {
    let now = like_england_earlier(options, 0);
    // The drifting children come first, so that each team has some. The first two are siblings.
    let drifting = now.drifting.iter().map(|(child, _)| child.as_str());
    let children = drifting.chain(listed(&now.files)).unique().collect_vec();
    let rows = allocations(&children, children.get(..2).unwrap_or_default());
    for (days, files) in [(7, like_england_earlier(options, 7).files), (0, now.files.clone())] {
        setup.set_clock(setup.settings.start - TimeDelta::days(days));
        let table: String = listed(&files).iter().filter_map(|it| rows.get(*it)).cloned().collect();
        let table = FileToSend {
            name: "allocations.csv".to_owned(),
            content: Content::Bytes(format!("{HEADINGS}\n{table}").into_bytes()),
            year: None,
        };
        let files = files.into_iter().map(without_allocations).map(FileToSend::from);
        staff.import(&files.chain([table]).collect_vec()).await?;
    }
    Ok(())
}

/// The references in Annex A list 8.
fn listed(files: &[InventedFile]) -> Vec<&str> {
    let rows =
        files.iter().filter(|it| it.name.contains("list-8")).flat_map(|it| it.text.lines().skip(1));
    rows.filter_map(|row| row.split(',').next()).collect()
}

const HEADINGS: &str =
    "reference,givenName,familyName,socialWorker,team,teamManager,reviewingOfficer";

/// Each child's row in the table of allocations. The siblings share all but their given names.
fn allocations(children: &[&str], siblings: &[&str]) -> BTreeMap<String, String> {
    let (mut rows, mut of_siblings) = (BTreeMap::new(), None);
    let staff = WORKERS.iter().cycle().zip(OFFICERS.iter().cycle());
    // The second sibling takes the first one's family name, so no later child may have that name.
    let taken = invented_names().next_tuple().map(|((_, family), (given, _))| (given, family));
    let names = invented_names().filter(|name| Some(*name) != taken);
    for ((child, (given, family)), ((worker, team), officer)) in
        children.iter().zip(names).zip(staff)
    {
        let manager = MANAGERS.iter().find(|(_, own)| own == team).map_or("", |(id, _)| id);
        let mut shared = format!("{family},{worker},{team},{manager},{officer}");
        if siblings.contains(child) {
            shared = of_siblings.get_or_insert(shared).clone();
        }
        rows.insert((*child).to_owned(), format!("{child},{given},{shared}\n"));
    }
    rows
}
