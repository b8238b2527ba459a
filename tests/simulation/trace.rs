//! Writes down the tasks, mail and offers after each step, so that `diff` can compare two builds.

use std::fmt::Write as _;
use std::sync::LazyLock;

use regex::Regex;
use serde_json::Value;

use crate::driver::Driver;
use crate::driver::server::text;
use crate::fault::Outcome;
use crate::model::staff::Person::{self, Administrator, Chair, Clerk, Head, Officer};
use crate::model::step::{ScenarioStep, print};

/// Plays the steps without checking the invariants. A step that fails ends the text.
pub async fn of(driver: &mut Driver, steps: &[ScenarioStep]) -> String {
    let mut trace = String::new();
    for (number, step) in (1..).zip(steps) {
        let lines = async {
            driver.take(*step).await?;
            lines(driver).await
        };
        let lines = lines.await;
        writeln!(trace, "== {number} {} {}", print(&[*step]), driver.world.today).ok();
        match lines {
            Ok(lines) => trace.extend(lines),
            Err(fault) => return format!("{trace}{fault}\n"),
        }
        driver.server.responses.take();
    }
    trace
}

async fn lines(driver: &Driver) -> Outcome<Vec<String>> {
    let (server, mut lines) = (&driver.server, Vec::new());
    let mut add = |place: &str, value: &Value| lines.push(format!("{place}: {}\n", plain(value)));
    for person in driver.world.staff().into_iter().chain([Clerk]) {
        for row in server.list(person, "/tasks?mine=true").await? {
            let task = &row["followUp"];
            let shown = [&task["code"], &task["dueOn"], &task["operations"], &row["operation"]];
            add(&format!("{person:?} has"), &shown.into_iter().cloned().collect());
        }
    }
    for row in server.list(Officer, "/tasks?status=open&status=completed&status=cancelled").await? {
        add("task", &row["followUp"]);
    }
    for person in [Administrator, Chair, Head, Person::Worker(driver.world.workers[0])] {
        for list in ["/bookings", "/decisions"] {
            for row in server.list(person, list).await? {
                add(&format!("{person:?} {list}"), &offers(&row));
                let path = format!("{list}/{}", text(&row["id"]));
                let one = server.get(person, &path).allowing(&[404]).await?;
                add(&format!("{person:?} one of {list}"), &offers(&one.json()));
            }
        }
    }
    for message in driver.mailbox.take() {
        let is_kept = |line: &&str| line.starts_with("To:") || line.starts_with("Subject:");
        add("mail", &message.lines().filter(is_kept).collect());
    }
    lines.sort();
    Ok(lines)
}

/// The operations that a record and its parts offer or hold back.
fn offers(record: &Value) -> Value {
    let part = |(name, value): (&String, &Value)| match name.as_str() {
        "operations" | "notOffered" => vec![value.clone()],
        _ => offers(value).as_array().cloned().unwrap_or_default(),
    };
    match record {
        Value::Object(members) => members.iter().flat_map(part).collect(),
        Value::Array(items) => items.iter().map(offers).filter(|it| it[0] != Value::Null).collect(),
        _ => Value::Array(Vec::new()),
    }
}

/// A value without what differs between two runs.
fn plain(value: &Value) -> String {
    static ID: LazyLock<Regex> = LazyLock::new(|| {
        Regex::new("[0-9a-f]{8}(-[0-9a-f]{4}){3}-[0-9a-f]{12}|[0-9a-f]{64}").expect("a pattern")
    });
    ID.replace_all(&value.to_string(), "ID").into_owned()
}
