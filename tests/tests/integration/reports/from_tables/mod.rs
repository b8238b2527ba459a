//! Reports on a council that sends only SSD tables.

mod audiences;
mod policies;

use std::fmt::Write as _;

use permanence_api::auth::Role;
use serde_json::{Map, Value, json};

use crate::databases::TestDatabase;
use crate::support::{Callers, Client, Day, id, text};

const HEAD: Role = Role::HeadOfService;
const MANAGER: Role = Role::TeamManager;
const FEBRUARY: &str = "periodFrom=2026-02-01&periodTo=2026-02-28";
const MARCH: &str = "periodFrom=2026-03-01&periodTo=2026-03-31";

/// The first day of an episode, its reason, its legal status and its placement.
type Episode = [&'static str; 4];

const LONG_TERM: &[Episode] = &[["2021-05-04", "S", "C2", "U4"]];
const WAITING: &[Episode] = &[["2024-01-08", "S", "C2", "U6"]];
const RECODED: &[Episode] = &[WAITING[0], ["2026-03-20", "T", "C2", "U4"]];
const OVERWRITTEN: &[Episode] = &[["2024-01-08", "S", "C2", "U4"]];
const MOVED: &[Episode] = &[WAITING[0], ["2026-02-10", "P", "C2", "K2"]];
const NEW: &[Episode] = &[["2026-02-25", "S", "V2", "U6"]];
const ADOPTED: &[Episode] = &[
    ["2024-06-03", "S", "C1", "U6"],
    ["2025-01-06", "L", "E1", "U6"],
    ["2025-04-07", "P", "E1", "A6"],
];

/// The rows of each table.
#[derive(Default)]
struct Tables {
    people: String,
    episodes: String,
    statuses: String,
    placements: String,
    permanence: String,
    involvements: String,
}

impl Tables {
    fn add(&mut self, child: &str, team: &str, episodes: &[Episode], adopted_on: Option<&str>) {
        writeln!(self.people, "{child},Robin,Madeup{child},F,2017-04-09").unwrap();
        for (place, [on, reason, status, placement]) in episodes.iter().enumerate() {
            let next = episodes.get(place + 1).map(|it| (it[0], "X1"));
            let (end, why) = next.or(adopted_on.map(|on| (on, "E11"))).unwrap_or_default();
            let key = format!("{child}-{place}");
            writeln!(self.episodes, "e{key},{child},c{child},{on},{reason},{end},{why},p{key}")
                .unwrap();
            writeln!(self.statuses, "{child},{status},{on},{end}").unwrap();
            writeln!(self.placements, "p{key},c{child},{on},{placement},{end}").unwrap();
        }
        if let Some(on) = adopted_on {
            let steps = "2024-11-04,2025-01-06,2025-03-07,2025-04-07";
            writeln!(self.permanence, "a{child},{child},{steps},,{on},Adoption").unwrap();
        }
        let first = episodes[0][0];
        writeln!(self.involvements, "i{child},{child},sw-{team},Allocated Worker,{team},{first},")
            .unwrap();
    }

    /// | Children | Team | |
    /// | --- | --- | --- |
    /// | L1 to L6 | north | with long-term foster carers since 2021 |
    /// | W1 to W4 | north | with short-term carers since 2024; W1 has this history |
    /// | M1 | north | moved to a children's home in February |
    /// | N1 | north | came into care in February |
    /// | S1, S2 | south | with short-term carers since 2024 |
    /// | A1 to A6 | north | matched 60 days after the placement order; five adopted in January, one in February |
    fn of_town(first: &[Episode]) -> Self {
        let mut town = Self::default();
        for number in 1..=6 {
            town.add(&format!("L{number}"), "north", LONG_TERM, None);
            let adopted_on = if number == 6 { "2026-02-12" } else { "2026-01-15" };
            town.add(&format!("A{number}"), "north", ADOPTED, Some(adopted_on));
        }
        for (child, episodes) in [("W1", first), ("M1", MOVED), ("N1", NEW)] {
            town.add(child, "north", episodes, None);
        }
        for (child, team) in
            [("W2", "north"), ("W3", "north"), ("W4", "north"), ("S1", "south"), ("S2", "south")]
        {
            town.add(child, team, WAITING, None);
        }
        town
    }

    /// Starts the council's server on a day, and imports the tables as a complete extract.
    async fn send(&self, database: &TestDatabase, council: &'static str, on: &str) -> Day {
        let tables = [
            ("pers_person_id,pers_forename,pers_surname,pers_sex,pers_dob", &self.people),
            (
                "clae_cla_episode_id,clae_person_id,clae_cla_id,clae_cla_episode_start_date,\
                clae_cla_episode_start_reason,clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason,\
                clae_cla_placement_id",
                &self.episodes,
            ),
            (
                "lega_person_id,lega_legal_status,lega_legal_status_start_date,lega_legal_status_end_date",
                &self.statuses,
            ),
            (
                "clap_cla_placement_id,clap_cla_id,clap_cla_placement_start_date,clap_cla_placement_type,\
                clap_cla_placement_end_date",
                &self.placements,
            ),
            (
                "perm_table_id,perm_person_id,perm_adm_decision_date,perm_placement_order_date,perm_matched_date,\
                perm_placed_for_adoption_date,perm_decision_reversed_date,perm_permanence_order_date,\
                perm_permanence_order_type",
                &self.permanence,
            ),
            (
                "invo_involvements_id,invo_person_id,invo_professional_id,invo_professional_role_id,\
                invo_professional_team,invo_involvement_start_date,invo_involvement_end_date",
                &self.involvements,
            ),
        ];
        let files = tables.iter().map(|(columns, rows)| {
            json!({ "name": format!("{on}/{}.csv", &columns[..4]), "content": format!("{columns}\n{rows}") })
        });
        let day = Day::at(database, council, &format!("{on}T09:00:00Z")).await;
        let body = json!({ "kind": "ssd", "complete": true, "files": files.collect::<Vec<_>>() });
        day.by(Role::IntegrationClient).import(&body).await;
        day
    }
}

/// The council on its first day, 2 March 2026.
async fn town(database: &TestDatabase, council: &'static str) -> Day {
    Tables::of_town(WAITING).send(database, council, "2026-03-02").await
}

async fn case_path(day: &Day, reference: &str) -> String {
    format!("/cases/{}", id(&day.by(HEAD).find_case(reference).await))
}

fn figures(report: &Value) -> impl Iterator<Item = &Value> {
    let groups = report["groups"].as_array().unwrap();
    groups.iter().flat_map(|group| group["figures"].as_array().unwrap())
}

/// The counts of a report, by their codes.
async fn counts(reader: &Client, path: &str) -> Value {
    let report = reader.get(&format!("/reports/{path}")).ok().await;
    let all = figures(&report).map(|it| (text(&it["code"]), it["count"].clone()));
    Value::Object(all.collect::<Map<_, _>>())
}
