//! Sends the same records as a sync, or as the tables that Liquidlogic's queries give.

use std::collections::BTreeMap;

use chrono::{Days, NaiveDate};
use permanence_api::demo::Plan;
use permanence_core::care::{AdoptionDecision, LegalStatus, Placement};
use serde_json::{Value, json};

use super::lives::Lives;
use crate::driver::routes::{finish, sync, synced};
use crate::driver::server::{Server, text};
use crate::fault::Outcome;
use crate::model::life::{episode, event, option};
use crate::model::staff::Person::{self, ReviewingOfficer, System, Worker};
use crate::pilot::case_system::Child;

pub async fn send_sync(server: &Server, lives: &Lives) -> Outcome {
    sync(server, lives.children.iter().map(record).collect()).await.map(drop)
}

/// The rows of each table.
pub type Tables = BTreeMap<&'static str, Vec<Value>>;

pub fn tables_of(lives: &Lives) -> Tables {
    let mut tables = Tables::new();
    for child in lives.children.iter().chain([&lives.restricted]) {
        for (table, row) in rows(child, lives.start_of_row(child)) {
            tables.entry(table).or_default().push(row);
        }
        let handover = lives.handovers.get(&child.reference).copied();
        tables.entry("involvements").or_default().extend(involvements(child, handover));
    }
    tables
        .insert("restricted", vec![json!({ "restricted_person_id": lives.restricted.reference })]);
    tables
}

/// Four children in five have an assessment in their first month in care.
pub fn assessments(lives: &Lives, today: NaiveDate) -> Vec<Value> {
    let assessed =
        lives.children.iter().enumerate().filter(|(number, _)| number % 5 != number / 10 % 5);
    let row = |(_, child): (usize, &Child)| {
        let (id, began_on) = (&child.reference, child.invented.episodes()[0].started_on);
        let done_on = Some(began_on + Days::new(30)).filter(|on| *on <= today);
        json!({
            "cina_assessment_id": format!("{id}-1"), "cina_person_id": id, "cina_assessment_start_date": began_on,
            "cina_assessment_auth_date": done_on,
        })
    };
    assessed.map(row).collect()
}

pub async fn send_tables(server: &Server, tables: Tables, today: NaiveDate) -> Outcome {
    let file = |(table, rows): (&str, Vec<Value>)| json!({ "name": format!("{today}/{table}.csv"), "content": csv_of(&rows) });
    let files: Vec<Value> = tables.into_iter().map(file).collect();
    let body = json!({ "kind": "ssd", "complete": true, "storeNames": true, "files": files });
    let import = server.post(System, "/imports", body).send().await?;
    finish(server, &format!("/imports/{}", text(&import["id"])), "").await
}

fn record(child: &Child) -> Value {
    let mut events: Vec<Value> = child.invented.episodes().iter().map(episode).collect();
    events.extend(child.reviews.iter().map(|day| event("review", *day, None, json!({}))));
    for (place, (day, plan)) in child.plans.iter().enumerate() {
        // The care plan of the SSD has no box for special guardianship, only one for relatives and friends.
        let option = if *plan == Plan::Guardianship { "family_and_friends" } else { option(*plan) };
        let ended = child.plans.get(place + 1).map(|(next, _)| *next);
        events.push(event("permanence_plan", *day, ended, json!({ "option": option })));
    }
    events.extend(child.invented.adoption_decisions().iter().map(|it| {
        let details =
            json!({ "reversalReason": it.reversal_reason, "matchedOn": placed_on(child, it) });
        event("placed_for_adoption", it.decided_on, it.reversed_on, details)
    }));
    let worker = Worker(child.worker);
    let case = json!({
        "reference": child.reference, "givenName": "Wren", "familyName": "Example", "dateOfBirth": child.born,
        "socialWorker": worker.subject(), "team": worker.team(), "reviewingOfficer": ReviewingOfficer.subject(),
    });
    synced(&child.reference, case, events)
}

/// The last move to adopters after a decision. The match is on the same day.
fn placed_on(child: &Child, decision: &AdoptionDecision) -> Option<NaiveDate> {
    let episodes = child.invented.episodes().iter();
    let placed = episodes.filter(|it| it.placement == Some(Placement::AdoptiveOrder));
    let days = placed.map(|it| it.started_on);
    days.filter(|on| *on >= decision.decided_on && decision.reversed_on.is_none_or(|end| *on < end))
        .max()
}

/// The child's rows, each with its table. Only the active care plan has a row, with the latest answers.
fn rows(child: &Child, plan_started_on: Option<NaiveDate>) -> Vec<(&'static str, Value)> {
    let (id, episodes) = (&child.reference, child.invented.episodes());
    let mut all = vec![(
        "person",
        json!({ "pers_person_id": id, "pers_forename": "Wren", "pers_surname": "Example", "pers_sex": "F", "pers_dob": child.born }),
    )];
    for it in episodes {
        let (from, to, codes) = (it.started_on, it.ended_on, episode(it)["details"].take());
        let key = format!("{id}-{from}");
        all.push(("cla_episodes", json!({
            "clae_cla_episode_id": key, "clae_person_id": id, "clae_cla_id": id, "clae_cla_placement_id": key,
            "clae_cla_episode_start_date": from, "clae_cla_episode_start_reason": codes["start"],
            "clae_cla_episode_ceased_date": to, "clae_cla_episode_ceased_reason": codes["end"],
        })));
        all.push((
            "legal_status",
            json!({
                "lega_person_id": id, "lega_legal_status": codes["legalStatus"],
                "lega_legal_status_start_date": from, "lega_legal_status_end_date": to,
            }),
        ));
        all.push(("cla_placement", json!({
            "clap_cla_placement_id": key, "clap_cla_id": id, "clap_cla_placement_type": codes["placement"],
            "clap_cla_placement_start_date": from, "clap_cla_placement_end_date": to,
            "clap_cla_placement_provider": codes["provider"], "clap_cla_placement_change_reason": codes["placementChange"],
        })));
    }
    all.extend(child.reviews.iter().map(|on| ("cla_reviews", json!({
        "clar_cla_review_id": format!("{id}-{on}"), "clar_cla_id": id, "clar_cla_review_date": on, "clar_cla_review_cancelled": "N",
    }))));
    if let Some((_, plan)) = child.plans.last().filter(|_| child.is_in_care()) {
        let ticked = match plan {
            Plan::Home => "RETURNEV",
            Plan::Fostering => "LTFOST18",
            Plan::Guardianship => "LTRELFR",
            _ => "ADOPTION",
        };
        all.push(("cla_care_plan", json!({
            "lacp_person_id": id, "lacp_cla_care_plan_start_date": plan_started_on, "lacp_cla_care_plan_end_date": null,
            "lacp_cla_care_plan_json": json!({ "OTHERPLN": "", ticked: "Y" }).to_string(),
        })));
    }
    for it in child.invented.adoption_decisions() {
        let order = episodes.iter().find(|episode| {
            episode.legal_status == Some(LegalStatus::PlacementOrder)
                && episode.started_on >= it.decided_on
        });
        all.push(("permanence", json!({
            "perm_table_id": format!("{id}-{}", it.decided_on), "perm_person_id": id, "perm_adm_decision_date": it.decided_on,
            "perm_placement_order_date": order.map(|it| it.started_on), "perm_matched_date": placed_on(child, it),
            "perm_placed_for_adoption_date": placed_on(child, it), "perm_decision_reversed_date": it.reversed_on,
            "perm_decision_reversed_reason": it.reversal_reason,
        })));
    }
    all
}

/// The row that follows a handover names no team, so the server must take the worker's.
fn involvements(child: &Child, handover: Option<(u8, NaiveDate)>) -> Vec<Value> {
    let row = |person: Person, team: Option<&str>, from: NaiveDate, to: Option<NaiveDate>| {
        json!({
            "invo_person_id": child.reference, "invo_professional_id": person.subject(),
            "invo_professional_role_id": if person == ReviewingOfficer { "IRO" } else { "CW" },
            "invo_professional_team": team, "invo_involvement_start_date": from, "invo_involvement_end_date": to,
        })
    };
    let (since, worker) = (child.invented.episodes()[0].started_on, Worker(child.worker));
    let first = handover.map_or(worker, |(former, _)| Worker(former));
    let mut all = vec![
        row(ReviewingOfficer, None, since, None),
        row(first, first.team(), since, handover.map(|(_, on)| on)),
    ];
    all.extend(handover.map(|(_, on)| row(worker, None, on, None)));
    all
}

fn csv_of(rows: &[Value]) -> String {
    let mut writer = csv::Writer::from_writer(Vec::new());
    let rows: Vec<_> = rows.iter().filter_map(Value::as_object).collect();
    writer.write_record(rows[0].keys()).expect("a heading");
    for row in rows {
        writer.write_record(row.values().map(text)).expect("a row");
    }
    String::from_utf8(writer.into_inner().expect("a table")).expect("text")
}
