//! What the API says at the end of the year, compared with what was done.

use std::collections::{BTreeMap, BTreeSet};

use permanence_api::auth::Role;
use serde_json::Value;

use super::child::{Child, Decided};
use crate::support::{Callers, Day, id};

/// Each child's history has every call exactly once, and the child's records are what these calls made of them.
pub async fn histories(day: &Day, children: &[Child]) {
    let known: BTreeSet<&str> =
        children.iter().flat_map(|child| child.calls.keys().copied()).collect();
    for child in children {
        let path = format!("/cases/{}/history?limit=200", child.case);
        let mut requests: BTreeMap<String, BTreeSet<String>> = BTreeMap::new();
        for change in day.by(Role::HeadOfService).all(&path).await {
            let text = |name: &str| change[name].as_str().unwrap_or_default().to_owned();
            if known.contains(text("operation").as_str()) {
                requests.entry(text("operation")).or_default().insert(text("requestId"));
            }
        }
        let done: BTreeMap<&str, usize> =
            requests.iter().map(|(operation, ids)| (operation.as_str(), ids.len())).collect();
        assert_eq!(done, child.calls, "{} {:?}", child.number, child.story);

        let path = format!("/cases/{}/overview", child.case);
        let view = day.get(Role::HeadOfService, &path).ok().await;
        let list = |name: &str| view[name].as_array().expect("a list").clone();
        let mut decided: Vec<(String, String)> = list("decisions")
            .iter()
            .map(|one| {
                ["decidedOn", "outcome"]
                    .map(|name| one[name].as_str().expect("text").to_owned())
                    .into()
            })
            .collect();
        decided.sort();
        let mut wanted: Vec<(String, String)> = child
            .decisions
            .iter()
            .map(|one| (one.on.to_string(), one.outcome.to_owned()))
            .collect();
        wanted.sort();
        assert_eq!(decided, wanted, "{} {:?}", child.number, child.story);
        let fates: BTreeMap<String, Value> =
            list("bookings").iter().map(|one| (id(one), one["status"].clone())).collect();
        let wanted: BTreeMap<String, Value> =
            child.fates.iter().map(|(id, status)| (id.clone(), (*status).into())).collect();
        assert_eq!(fates, wanted, "{} {:?}", child.number, child.story);
    }
}

/// The figures of a report by their codes, each with its count and the number of children behind it.
async fn figures(
    day: &Day,
    report: &str,
    period: &str,
) -> BTreeMap<String, (u64, Option<BTreeSet<String>>)> {
    let path = format!("/reports/{report}?{period}&children=true");
    let view = day.get(Role::HeadOfService, &path).ok().await;
    let groups = view["groups"].as_array().expect("groups");
    let figures = groups.iter().flat_map(|group| group["figures"].as_array().expect("figures"));
    figures
        .map(|figure| {
            let case = |child: &Value| child["caseId"].as_str().expect("a case").to_owned();
            let children =
                figure["children"].as_array().map(|list| list.iter().map(case).collect());
            let code = figure["code"].as_str().expect("a code").to_owned();
            (code, (figure["count"].as_u64().expect("a count"), children))
        })
        .collect()
}

/// What the report on the panel's activity should count in the months of a year.
fn wanted(
    children: &[Child],
    months: std::ops::RangeInclusive<u32>,
) -> BTreeMap<String, (u64, BTreeSet<String>)> {
    use chrono::Datelike as _;
    let mut counts: BTreeMap<String, (u64, BTreeSet<String>)> = BTreeMap::new();
    let mut count = |code: String, child: &Child| {
        let (number, cases) = counts.entry(code).or_default();
        *number += 1;
        cases.insert(child.case.clone());
    };
    for child in children {
        let own = |one: &&Decided| months.contains(&one.on.month());
        for decided in child.decisions.iter().filter(own) {
            if decided.is_urgent {
                count("urgent_awaited".to_owned(), child);
            } else {
                count(format!("outcome_{}", decided.outcome), child);
                count("request_permanent_fostering_match".to_owned(), child);
                count("bookings_decided".to_owned(), child);
            }
        }
    }
    counts
}

/// The reports count what was done, in the year and in each quarter, and name the right children.
pub async fn reports(day: &Day, children: &[Child]) {
    const YEAR: &str = "periodFrom=2027-01-01&periodTo=2027-12-31";
    let periods = [
        (YEAR, 1..=12),
        ("periodFrom=2027-01-01&periodTo=2027-03-31", 1..=3),
        ("periodFrom=2027-04-01&periodTo=2027-06-30", 4..=6),
        ("periodFrom=2027-07-01&periodTo=2027-09-30", 7..=9),
        ("periodFrom=2027-10-01&periodTo=2027-12-31", 10..=12),
    ];
    for (period, months) in periods {
        let said = figures(day, "panel_activity", period).await;
        let wanted = wanted(children, months);
        for (code, (count, cases)) in &wanted {
            assert_eq!(said.get(code), Some(&(*count, Some(cases.clone()))), "{code} {period}");
        }
        let counted = said.iter().filter(|(code, (count, _))| {
            *count > 0
                && ["outcome_", "request_", "urgent_"].iter().any(|start| code.starts_with(start))
        });
        for (code, _) in counted {
            assert!(wanted.contains_key(code), "{code} {period}: nothing of this kind was done");
        }
    }
    let year = figures(day, "panel_activity", YEAR).await;
    let count = |code: &str| year[code].0;
    assert_eq!((count("sittings_held"), count("sittings_scheduled")), (12, 40));
    let withdrawn =
        children.iter().filter(|child| child.calls.contains_key("withdrawBooking")).count();
    assert_eq!(count("bookings_withdrawn"), withdrawn as u64);
    assert_eq!((count("bookings_listed"), count("bookings_deferred")), (0, 0));
    assert_eq!(count("children_at_end"), children.len() as u64);
    // Actions are counted like in their list.
    let clerk = day.by(Role::PanelAdministrator);
    let of = async |status: &str| clerk.tasks(&format!("kind=action&{status}&limit=200")).await;
    let (done, open) = (of("status=completed").await, of("status=open&status=overdue").await);
    let in_year = |list: &[Value], status: &str| {
        let due = |one: &&Value| one["dueOn"].as_str().is_some_and(|day| day.starts_with("2027"));
        // The server's own reminders are not actions of the panel.
        let counted = list.iter().filter(|one| one["details"]["operation"].is_null());
        counted.filter(due).filter(|one| status.is_empty() || one["status"] == status).count()
            as u64
    };
    assert_eq!(count("actions_on_time"), in_year(&done, "completed_on_time"));
    assert_eq!(count("actions_late"), in_year(&done, "completed_late"));
    assert_eq!(count("actions_open"), in_year(&open, ""));
    assert!(count("actions_on_time") > 0 && count("actions_late") > 0);

    // No report of the policy names more children than it counts.
    for report in day.by(Role::HeadOfService).all("/reports?limit=200").await {
        let code = report["code"].as_str().expect("a code");
        for (name, (count, children)) in figures(day, code, YEAR).await {
            let named = children.map_or(0, |children| children.len() as u64);
            assert!(named <= count, "{code} {name}");
        }
    }
}

/// Every change in a child's history is in the audit log, and its chain is intact.
pub async fn audit(day: &Day, children: &[Child]) {
    let events = day.by(Role::Auditor).all("/audit-events?limit=200").await;
    let by_seq: BTreeMap<u64, &Value> =
        events.iter().map(|event| (event["seq"].as_u64().expect("a number"), event)).collect();
    for child in children {
        let path = format!("/cases/{}/history?limit=200", child.case);
        for change in day.by(Role::HeadOfService).all(&path).await {
            let event = by_seq[&change["seq"].as_u64().expect("a number")];
            assert_eq!(
                (&event["operation"], &event["requestId"]),
                (&change["operation"], &change["requestId"])
            );
        }
    }
    let chain = day.get(Role::Auditor, "/audit-chain").ok().await;
    assert_eq!(chain["intact"], true, "{chain}");
    assert!(chain["goodCount"].as_u64().expect("a count") >= events.len() as u64, "{chain}");
}
