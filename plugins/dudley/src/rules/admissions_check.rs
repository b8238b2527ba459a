//! Determines the children to invite after the list of admissions, and the weeks in which no one checked it (DUD-REPORT-01).
//!
//! Children P, Q and R are on the list and Q has a date through the gateway: P and R are invited.
//! The list was checked on 12 March 2025, but not in the week of 17 March: that week is reported from Monday 24 March.

use std::collections::BTreeSet;

use chrono::{Datelike, Days, NaiveDate, TimeDelta};
use permanence_core::calendar::Period;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::give;
use permanence_plugin::reading::{day, entries, member, member_day, named, text};
use permanence_plugin::{ClauseAnswer, Context, Rule};
use serde_json::Value;

use crate::ask::flag;

const CHILD: [&str; 1] = ["child"];
const WEEK: [&str; 1] = ["week_starting"];

/// The Monday of the week of a date.
fn monday(day: NaiveDate) -> Option<NaiveDate> {
    day.checked_sub_days(Days::new(u64::from(day.weekday().num_days_from_monday())))
}

/// Whether a child's own entry says that the gateway set a date. A child known at the gateway is assumed to have a date, unless
/// it is known to have none.
fn dated_by_gateway(entry: &FactValue) -> bool {
    const GATEWAY: Option<&str> = Some("legal_gateway_panel");
    if let Some(date) = entry.member("gateway_date") {
        return date.is_yes();
    }
    let by_route = match entry.member("routes") {
        Some(FactValue::List(routes)) => routes.iter().any(|route| text(route) == GATEWAY),
        _ => false,
    };
    by_route || entry.member("known_at_gateway").is_some_and(FactValue::is_yes)
}

/// The weekly lists in the question. The list of a future week does not exist yet.
fn reports<'a>(context: &Context<'a>) -> Vec<&'a FactValue> {
    let all = context.facts().list("admissions_reports");
    let exists =
        |report: &&FactValue| member_day(report, &WEEK).is_none_or(|week| week <= context.as_of());
    all.iter().filter(exists).collect()
}

/// The children of all lists, in order.
fn admitted<'a>(context: &Context<'a>) -> Vec<&'a FactValue> {
    let facts = context.facts();
    let of_reports = reports(context)
        .into_iter()
        .filter_map(|report| report.member("children"))
        .flat_map(|children| match children {
            FactValue::List(all) => all.as_slice(),
            _ => &[],
        });
    facts
        .list("admissions")
        .iter()
        .chain(facts.list("admissions_report_on"))
        .chain(of_reports)
        .collect()
}

fn to_invite(context: &Context<'_>) -> Vec<Value> {
    // A question about one child has the gateway's date among that child's facts.
    if admitted(context).len() == 1 && context.facts().date("gateway_panel_date").is_some() {
        return Vec::new();
    }
    let dated = context.facts().list("children_with_gateway_date").iter();
    let dated: Vec<Value> = dated.filter_map(|entry| named(entry, &CHILD)).collect();
    let mut invited = Vec::new();
    for entry in admitted(context) {
        let Some(child) = named(entry, &CHILD) else {
            continue;
        };
        if !dated_by_gateway(entry) && !dated.contains(&child) && !invited.contains(&child) {
            invited.push(child);
        }
    }
    invited
}

/// The entries for weeks: each has the date of its week, and may say whether or when its list was checked.
fn listed_weeks<'a>(context: &Context<'a>) -> Vec<&'a FactValue> {
    let facts = context.facts();
    facts
        .list("report_weeks")
        .iter()
        .chain(facts.list("report_checked_on"))
        .chain(reports(context))
        .filter(|entry| member(entry, &WEEK).is_some())
        .collect()
}

/// The dates on which the list was checked.
fn checks(context: &Context<'_>) -> BTreeSet<NaiveDate> {
    let of_day = |entry: &FactValue| member(entry, &["checked_on"]).unwrap_or(entry).as_date();
    let days = entries(context, "report_checked_on");
    let days = days.into_iter().filter_map(of_day);
    let of_weeks = listed_weeks(context).into_iter().filter_map(|entry| {
        match (entry.member("checked_on"), entry.member("checked")) {
            (Some(checked), _) => checked.as_date(),
            (None, Some(FactValue::Boolean(true))) => member_day(entry, &WEEK),
            _ => None,
        }
    });
    days.chain(of_weeks).filter(|day| *day <= context.as_of()).collect()
}

/// The Mondays of the weeks in the question: listed weeks, else the weeks of the given range, else those from the first known
/// week to the `as_of` date.
fn weeks(context: &Context<'_>, checks: &BTreeSet<NaiveDate>) -> BTreeSet<NaiveDate> {
    let facts = context.facts();
    let listed = facts.list("report_weeks").iter();
    let named: BTreeSet<NaiveDate> = listed
        .filter_map(FactValue::as_date)
        .chain(listed_weeks(context).into_iter().filter_map(|entry| member_day(entry, &WEEK)))
        .filter_map(monday)
        .collect();
    if !named.is_empty() {
        return named;
    }
    let period = context.period();
    let from = period.map(|period| period.from);
    let first = from
        .or_else(|| facts.date("from"))
        .or_else(|| checks.iter().copied().chain(day(context, "week_starting")).min());
    let last = period
        .map(|period| period.to)
        .or_else(|| facts.date("to"))
        .unwrap_or_else(|| context.as_of());
    // Limit the range to the longest period that a question may have: earlier weeks cannot concern a child.
    let earliest = last.checked_sub_signed(TimeDelta::days(Period::MAX_DAYS));
    let first = first.max(earliest.filter(|_| first.is_some()));
    std::iter::successors(first.and_then(monday), |week| week.checked_add_days(Days::new(7)))
        .take_while(|week| *week <= last)
        .collect()
}

pub(super) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let checks = checks(context);
    let checked: BTreeSet<NaiveDate> = checks.iter().copied().filter_map(monday).collect();
    // The server evaluates a report as of the last day of its period, and that day belongs to the period.
    let is_of_report = context.facts().date("to") == Some(context.as_of());
    let over = |week: &NaiveDate| {
        let sunday = week.checked_add_days(Days::new(6));
        sunday.is_some_and(|it| context.as_of() > it || (is_of_report && context.as_of() == it))
    };
    let unchecked: Vec<NaiveDate> = weeks(context, &checks)
        .into_iter()
        .filter(|week| !checked.contains(week) && over(week))
        .collect();
    let names: Vec<Value> = unchecked.iter().map(|week| week.to_string().into()).collect();
    let all = admitted(context).into_iter().filter_map(|entry| named(entry, &CHILD));
    give(&mut answer, "children_admitted", all.collect::<Vec<Value>>());
    give(&mut answer, "children_to_invite", to_invite(context));
    give(&mut answer, "weeks_unchecked", names.clone());
    if let Some(first) = unchecked.first().copied() {
        let raised = flag(&mut answer, context, rule, "weeks_unchecked", |label| {
            format!("{label}: {} of the weeks asked about.", names.len())
        });
        if let Some(finding) = raised {
            finding.since = Some(first);
            finding.due_on = first.checked_add_days(Days::new(6));
            finding.ran_out_on = first.checked_add_days(Days::new(7));
            finding.evidence.insert("weeksUnchecked".into(), names.into());
        }
    }
    answer
}
