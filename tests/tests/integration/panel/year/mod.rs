//! A year of Bradford's panel with 50 children: late papers, days without a quorum, postponed and adjourned cases, decisions
//! outside panel, corrections, and a bank holiday on a day of the panel. In the end every child's history, the counts of every
//! report and the audit chain agree with what was done.

mod child;
mod reckoning;

use std::collections::BTreeMap;

use chrono::{Datelike as _, Days, NaiveDate};
use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Day, id};
use child::{Child, Story};
use reqwest::Method;

/// In these months only two members come.
const WITHOUT_QUORUM: [u32; 2] = [4, 7];

const CHILDREN: usize = 50;

/// The panel that sits in a month.
struct Sitting {
    held_on: NaiveDate,
    id: String,
    /// The panel of the next month, where postponed cases go.
    next: Option<String>,
}

/// The month in which a child's case first comes to the panel: five in each of the first nine months, and five in December.
fn month_of(number: usize) -> u32 {
    match number {
        0..45 => u32::try_from(number / 5).expect("a month") + 1,
        _ => 12,
    }
}

/// Creates a season of Tuesdays. The panel uses the third one of each month; the last one of December is a bank holiday, so the
/// chair adds the day after it.
async fn season(database: &TestDatabase) -> Vec<Sitting> {
    let day = Day::at(database, "bradford", "2026-12-14T09:00:00Z").await;
    let body = json!({ "from": "2027-01-01", "to": "2027-12-31" });
    let made = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
    assert_eq!(made["skipped"], json!(["2027-12-28"]), "a bank holiday");
    let mut by_month: BTreeMap<u32, Vec<(NaiveDate, String)>> = BTreeMap::new();
    for sitting in made["made"].as_array().expect("sittings") {
        let held_on: NaiveDate = sitting["heldOn"].as_str().expect("a day").parse().expect("a day");
        by_month.entry(held_on.month()).or_default().push((held_on, id(sitting)));
    }
    assert_eq!(by_month.values().map(Vec::len).sum::<usize>(), 51);
    let extra = json!({ "heldOn": "2027-12-29", "startTime": "13:00", "reason": "Tuesday is a bank holiday." });
    let extra = day.post(Role::PanelAdministrator, "/sittings", &extra).created().await;
    assert_eq!(extra["made"][0]["offPattern"], true, "{extra}");
    let mut days: Vec<(NaiveDate, String)> =
        by_month.range(..12).map(|(_, tuesdays)| tuesdays[2].clone()).collect();
    days.push(("2027-12-29".parse().expect("a day"), id(&extra["made"][0])));
    let next = |index: usize| days.get(index + 1).map(|(_, id)| id.clone());
    let sittings = days.iter().enumerate();
    sittings
        .map(|(index, (held_on, id))| Sitting {
            held_on: *held_on,
            id: id.clone(),
            next: next(index),
        })
        .collect()
}

/// Two weeks before the panel: the children of the month are booked, and last month's actions are completed.
async fn prepare(database: &TestDatabase, sitting: &Sitting, children: &mut Vec<Child>) {
    let on = sitting.held_on - Days::new(14);
    let day = Day::at(database, "bradford", &format!("{on}T09:00:00Z")).await;
    for child in children.iter_mut() {
        child.complete_action(&day).await;
    }
    for number in (0..CHILDREN).filter(|number| month_of(*number) == sitting.held_on.month()) {
        let mut child = Child::create(&day, number).await;
        match child.story {
            Story::Urgent => child.decide_outside_panel(&day).await,
            Story::WithSibling => {
                let sibling = children.last_mut().expect("a sibling");
                let with = json!({ "withBookingId": sibling.booking });
                child.book(&day, &sitting.id, with).await;
                // From now on the sibling's booking belongs to an item of two.
                sibling.did("createBooking");
            }
            _ => child.book(&day, &sitting.id, json!({})).await,
        }
        if !matches!(child.story, Story::Urgent | Story::LatePapers) {
            child.submit(&day).await;
        }
        if child.story == Story::Withdrawn {
            child.withdraw(&day).await;
        }
        children.push(child);
    }
}

/// The day of the panel.
async fn sit(database: &TestDatabase, sitting: &Sitting, children: &mut [Child]) {
    let day = Day::at(database, "bradford", &format!("{}T16:00:00Z", sitting.held_on)).await;
    let is_quorate = !WITHOUT_QUORUM.contains(&sitting.held_on.month());
    let there = ["head_of_service", "through_care_service_manager", "iro_manager"];
    let there: Vec<Value> = there[..if is_quorate { 3 } else { 2 }]
        .iter()
        .map(|role| json!({ "role": role, "capacity": "member" }))
        .collect();
    let path = format!("/sittings/{}", sitting.id);
    let etag = day.by(Role::PanelAdministrator).version(&path).await;
    let put = day
        .by(Role::PanelAdministrator)
        .request(Method::PUT, &format!("{path}/attendance"))
        .if_match(&etag);
    let list = json!({ "chair": "head_of_service", "present": there });
    let view = put.json(&list).ok().await;
    assert_eq!(view["quorum"][0]["state"] == "quorate", is_quorate, "{view}");

    let mut sibling = None;
    for index in 0..children.len() {
        if children[index].sitting.as_ref() != Some(&sitting.id) {
            continue;
        }
        if !is_quorate {
            let with = sibling.take();
            let child = &mut children[index];
            child.is_refused_without_quorum(&day).await;
            let to = sitting.next.as_deref().expect("another panel");
            let with = if child.story == Story::WithSibling { with } else { None };
            child.relocate(&day, to, with).await;
            sibling.clone_from(&child.booking);
            if child.story == Story::WithSibling {
                children[index - 1].did("moveBooking");
            }
            continue;
        }
        let decided = children[index].hear(&day, sitting).await;
        if let (Story::FirstSibling, Some(outcome)) = (children[index].story, decided) {
            children[index + 1].is_decided_with_sibling(&day, sitting.held_on, outcome).await;
        }
    }
}

on_both_databases!(
    async fn everything_agrees_at_the_end_of_the_year(database: &TestDatabase) {
        let mut children = Vec::new();
        for sitting in season(database).await {
            prepare(database, &sitting, &mut children).await;
            sit(database, &sitting, &mut children).await;
        }
        assert_eq!(children.len(), CHILDREN);
        let day = Day::at(database, "bradford", "2028-01-10T09:00:00Z").await;
        reckoning::histories(&day, &children).await;
        reckoning::reports(&day, &children).await;
        reckoning::audit(&day, &children).await;
    }
);
