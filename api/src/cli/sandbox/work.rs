//! The work with which a sandbox can begin. Its staff do it as a front end would, from the forms of the council's policy.

use chrono::{DateTime, NaiveDate, NaiveTime, TimeDelta, Utc};
use permanence_http::openapi::{list, members, set, text};
use permanence_service::rights::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::instance::Setup;
use crate::cli::Failure;
use crate::cli::remote::Remote;

/// How long before the decided sitting its children were booked. No paper is due earlier.
const NOTICE: TimeDelta = TimeDelta::weeks(4);

/// The outcome for each child of the decided sitting, by the field that marks it.
const DECIDED: [&str; 3] = ["favourable", "favourable", "postpones"];

struct Staff<'a> {
    setup: &'a Setup,
    base: &'a str,
    worker: Remote,
    administrator: Remote,
}

/// A council's own rules may refuse a step. The sandbox then starts with what was done, and says so.
pub(super) async fn begin(setup: &Setup, address: &str, base: &str) -> Result<(), Failure> {
    let remote = |role| Remote::new(address, setup.tokens.of_role(role)?);
    let (worker, administrator) = (remote(Role::SocialWorker)?, remote(Role::PanelAdministrator)?);
    let staff = Staff { setup, base, worker, administrator };
    let cases = staff.worker.get(&format!("{base}/cases?status=open&sort=-reference")).await?;
    let mut cases = list(cases.get("items")).filter_map(|case| text(case, "id"));
    let (heard, booked): (Vec<_>, Vec<_>) =
        (cases.by_ref().take(DECIDED.len()).collect(), cases.take(2).collect());
    let past = staff.hold_sitting(&heard).await;
    setup.set_clock(setup.start);
    for cause in [past, staff.prepare_sitting(&booked).await].into_iter().filter_map(Result::err) {
        tracing::warn!(%cause, "the sandbox starts without a part of its work");
    }
    Ok(())
}

impl Staff<'_> {
    /// A sitting of the last week, with its decisions and a draft of its minutes.
    async fn hold_sitting(&self, cases: &[&str]) -> Result<(), Failure> {
        let Self { setup, base, administrator, .. } = self;
        let (next, requests) = self.next_sitting().await?;
        let day: NaiveDate = text(&next, "heldOn").unwrap_or_default().parse()?;
        let mut weeks =
            std::iter::successors(Some(day), |it| it.checked_sub_signed(TimeDelta::weeks(1)));
        let day = weeks.find(|day| *day < setup.clock().today());
        let day = day.ok_or("there is no earlier week")?;
        let end = evening(day);
        setup.set_clock(end - NOTICE);
        let (panel, reason) = (next.get("panel"), "It was called before the sandbox began.");
        let body = json!({ "panel": panel, "heldOn": day, "startTime": next.get("startTime"), "reason": reason });
        let sitting = administrator.post(&format!("{base}/sittings"), &body).await?;
        let mut bookings = Vec::new();
        for case in cases {
            let booking = self.book(case, &sitting, &requests).await?;
            self.submit_papers(&booking).await?;
            bookings.push(self.path("bookings", &booking));
        }
        setup.set_clock(end);
        let all = administrator.list(&format!("{base}/members")).await?;
        let present = all.iter().filter(|it| it.get("panel") == panel);
        let present = present.map(
            |it| json!({ "role": it.get("role"), "memberId": it.get("id"), "capacity": "member" }),
        );
        let (sitting, present) = (self.path("sittings", &sitting), Value::from_iter(present));
        let path = format!("{sitting}/attendance");
        administrator.change(Method::PUT, &path, &json!({ "present": present })).await?;
        for (booking, kind) in bookings.iter().zip(DECIDED) {
            self.decide(booking, kind).await?;
        }
        administrator.post(&format!("{sitting}/minutes"), &json!({})).await.map(drop)
    }

    /// Books the children for a coming sitting. Only the first has papers.
    async fn prepare_sitting(&self, cases: &[&str]) -> Result<(), Failure> {
        let (sitting, requests) = self.next_sitting().await?;
        for (place, case) in cases.iter().enumerate() {
            let booking = self.book(case, &sitting, &requests).await?;
            if place == 0 {
                self.submit_papers(&booking).await?;
            }
        }
        Ok(())
    }

    /// The next free sitting of the first panel, and the requests that this panel hears.
    async fn next_sitting(&self) -> Result<(Value, Vec<Value>), Failure> {
        let council = self.worker.get(self.base).await?;
        let panel = list(council.get("panels")).next().ok_or("the policy has no panel")?;
        let requests: Vec<Value> = list(panel.get("requestTypes")).cloned().collect();
        let request =
            requests.first().and_then(Value::as_str).ok_or("the panel hears no request")?;
        let (base, code) = (self.base, text(panel, "code").unwrap_or_default());
        let path = format!("{base}/next-free-sitting?panel={code}&requestType={request}");
        let free = self.worker.get(&path).await?;
        let sitting = free.get("sitting").filter(|it| it.is_object()).cloned();
        Ok((sitting.ok_or("no sitting is free")?, requests))
    }

    /// Books the child with the first request that the policy accepts.
    async fn book(
        &self,
        case: &str,
        sitting: &Value,
        requests: &[Value],
    ) -> Result<Value, Failure> {
        let mut booked = Err("the panel hears no request".into());
        for request in requests {
            let body =
                json!({ "caseId": case, "sittingId": sitting.get("id"), "requestType": request });
            booked = self.worker.post(&format!("{}/bookings", self.base), &body).await;
            if booked.is_ok() {
                break;
            }
        }
        booked
    }

    async fn submit_papers(&self, booking: &Value) -> Result<(), Failure> {
        let path = format!("{}/papers", self.path("bookings", booking));
        for entry in
            list(booking.get("checklist")).filter(|it| is(it, "required") && !is(it, "counts"))
        {
            self.administrator.post(&path, &self.filled(entry)).await?;
        }
        Ok(())
    }

    /// Records the first outcome of this kind, or else the first of all.
    async fn decide(&self, booking: &str, kind: &str) -> Result<(), Failure> {
        let view = self.administrator.get(booking).await?;
        let outcomes = || list(view.get("outcomes"));
        let outcome = outcomes().find(|it| is(it, kind)).or_else(|| outcomes().next());
        let outcome = outcome.ok_or("the policy offers no outcome")?;
        let mut decision = self.filled(outcome);
        set(
            &mut decision,
            "rationale",
            json!("The panel heard the social worker and read the papers."),
        );
        set(&mut decision, "onBehalfOf", json!("The chair"));
        if is(outcome, "recommendationFirst") {
            let fields = ["outcome", "rationale", "onBehalfOf"];
            let body = fields.iter().map(|name| (*name, json!(decision.get(name)))).collect();
            self.administrator
                .change(Method::POST, &format!("{booking}/recommendation"), &body)
                .await?;
        }
        self.administrator
            .change(Method::POST, &format!("{booking}/decision"), &decision)
            .await
            .map(drop)
    }

    fn filled(&self, entry: &Value) -> Value {
        entry.get("schema").map_or(Value::Null, |form| invented(form, self.setup.clock().now()))
    }

    fn path(&self, list: &str, record: &Value) -> String {
        format!("{}/{list}/{}", self.base, text(record, "id").unwrap_or_default())
    }
}

/// A value for a form or one of its fields: the first choice, and of an object only the required fields.
fn invented(schema: &Value, now: DateTime<Utc>) -> Value {
    let first = |keyword: &str| list(schema.get(keyword)).next();
    if let Some(value) = schema.get("const").or_else(|| first("enum")).or_else(|| first("examples"))
    {
        return value.clone();
    }
    if let Some(choice) = first("oneOf").or_else(|| first("anyOf")) {
        return invented(choice, now);
    }
    match (text(schema, "type").or_else(|| first("type")?.as_str()), text(schema, "format")) {
        (Some("object"), _) => members(schema.get("properties"))
            .filter(|(name, _)| list(schema.get("required")).any(|it| it == *name))
            .map(|(name, field)| (name.as_str(), invented(field, now)))
            .collect(),
        (Some("array"), _) => schema.get("items").map(|it| invented(it, now)).into_iter().collect(),
        (Some("boolean"), _) => json!(true),
        (Some("integer" | "number"), _) => json!(1),
        (_, Some("date")) => json!(now.date_naive()),
        (_, Some("date-time")) => json!(now),
        _ => json!("Invented for the sandbox."),
    }
}

fn is(record: &Value, field: &str) -> bool {
    record.get(field).is_some_and(|it| it == true)
}

fn evening(day: NaiveDate) -> DateTime<Utc> {
    day.and_time(NaiveTime::MIN).and_utc() + TimeDelta::hours(17)
}
