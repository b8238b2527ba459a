//! The work with which a sandbox can begin. Its staff do it as a front end would, from the forms of the council's policy.

use chrono::{DateTime, NaiveDate, NaiveTime, TimeDelta, Utc};
use permanence_http::openapi::{list, members, set, text};
use permanence_service::rights::Role;
use reqwest::Method;
use serde_json::{Value, json};

use super::instance::Setup;
use crate::cli::Failure;
use crate::cli::demo::children::invented_paper;
use crate::cli::remote::Remote;

/// How long before the decided sitting its children were booked. No paper is due earlier.
const NOTICE: TimeDelta = TimeDelta::weeks(4);

/// The outcome for each child of the decided sitting, by the field that marks it.
const DECIDED: [&str; 3] = ["favourable", "favourable", "postpones"];

/// The number of children on a coming sitting, and on today's.
const BOOKED: (usize, usize) = (2, 4);

/// The request for a panel that hears every type.
const ANY_REQUEST: &str = "permanence_plan_tracking";

/// Words in the requests that suit a child who waits for long-term foster carers, the best first.
const SUITABLE: [&str; 3] = ["fostering", "tracking", "advice"];

/// The id of a case, and the user id of its social worker.
type Child = (String, String);

struct Staff<'a> {
    setup: &'a Setup,
    address: &'a str,
    base: &'a str,
    administrator: Remote,
    /// Whether it is the council of `--england`, whose papers have files.
    is_large: bool,
}

/// A council's own rules may refuse a step. The sandbox then starts with what was done, and says so. The large council also has
/// a sitting today.
pub(super) async fn begin(
    setup: &Setup,
    address: &str,
    base: &str,
    is_large: bool,
) -> Result<(), Failure> {
    let administrator = Remote::new(address, setup.tokens.of_role(Role::PanelAdministrator)?)?;
    let staff = Staff { setup, address, base, administrator, is_large };
    let children =
        if is_large { staff.waiting_for_carers().await? } else { staff.of_worker().await? };
    let mut children = children.into_iter();
    let mut next = |count| children.by_ref().take(count).collect::<Vec<_>>();
    let (today, heard, booked) =
        (next(if is_large { BOOKED.1 } else { 0 }), next(DECIDED.len()), next(BOOKED.0));
    let mut done = vec![staff.hold_sitting(&heard).await];
    setup.set_clock(setup.start);
    if is_large {
        done.push(staff.prepare_today(&today).await);
        setup.set_clock(setup.start);
    }
    done.push(staff.prepare_sitting(&booked).await);
    for cause in done.into_iter().filter_map(Result::err) {
        tracing::warn!(%cause, "the sandbox starts without a part of its work");
    }
    Ok(())
}

fn child(record: &Value, id: &str) -> Option<Child> {
    Some((text(record, id)?.to_owned(), text(record, "socialWorker")?.to_owned()))
}

impl Staff<'_> {
    async fn of_worker(&self) -> Result<Vec<Child>, Failure> {
        let worker = Remote::new(self.address, self.setup.tokens.of_role(Role::SocialWorker)?)?;
        let cases = worker.get(&format!("{}/cases?status=open&sort=-reference", self.base)).await?;
        Ok(list(cases.get("items")).filter_map(|case| child(case, "id")).collect())
    }

    /// The children in care, first those who wait for long-term carers, because most panels hear them. Of those, the children of
    /// the sandbox's own worker come first.
    async fn waiting_for_carers(&self) -> Result<Vec<Child>, Failure> {
        let mut rows = Vec::new();
        let path = format!("{}/overdue-children", self.base);
        self.administrator.each(&path, "list=tracker&limit=200", |row| rows.push(row)).await?;
        rows.sort_by_cached_key(|row| {
            let waits = text(row, "stage") == Some("looking_for_family")
                && text(row, "plan") == Some("permanent_fostering");
            let is_own = text(row, "socialWorker") == Some(Role::SocialWorker.as_str());
            (!waits, !is_own, text(row, "reference").map(str::to_owned))
        });
        Ok(rows.iter().filter_map(|row| child(row, "caseId")).collect())
    }

    /// Books the children with their papers, four weeks before a sitting on this day. Returns it, and the paths of the bookings.
    async fn prepare(
        &self,
        (like, requests): (&Value, &[Value]),
        day: NaiveDate,
        children: &[Child],
    ) -> Result<(Value, Vec<String>), Failure> {
        let Self { setup, base, administrator, .. } = self;
        setup.set_clock(evening(day) - NOTICE);
        let (panel, reason) = (like.get("panel"), "It was called before the sandbox began.");
        let body = json!({ "panel": panel, "heldOn": day, "startTime": like.get("startTime"), "reason": reason });
        let mut scheduled = administrator.list(&format!("{base}/sittings")).await?.into_iter();
        let sitting = match scheduled
            .find(|it| it.get("heldOn") == body.get("heldOn") && it.get("panel") == panel)
        {
            Some(sitting) => sitting,
            None => administrator.post(&format!("{base}/sittings"), &body).await?,
        };
        let mut bookings = Vec::new();
        for child in children {
            let booking = self.book(child, &sitting, requests).await?;
            self.submit_papers(&booking).await?;
            bookings.push(self.path("bookings", &booking));
        }
        Ok((sitting, bookings))
    }

    /// Today's sitting, which only needs to be held.
    async fn prepare_today(&self, children: &[Child]) -> Result<(), Failure> {
        let (next, requests) = self.next_sitting().await?;
        self.prepare((&next, &requests), self.setup.clock().today(), children).await.map(drop)
    }

    /// A sitting of the last week, with its decisions and a draft of its minutes.
    async fn hold_sitting(&self, children: &[Child]) -> Result<(), Failure> {
        let Self { setup, base, administrator, .. } = self;
        let (next, requests) = self.next_sitting().await?;
        let day: NaiveDate = text(&next, "heldOn").unwrap_or_default().parse()?;
        let mut weeks =
            std::iter::successors(Some(day), |it| it.checked_sub_signed(TimeDelta::weeks(1)));
        let day = weeks.find(|day| *day < setup.clock().today());
        let day = day.ok_or("there is no earlier week")?;
        let (sitting, bookings) = self.prepare((&next, &requests), day, children).await?;
        let panel = next.get("panel");
        setup.set_clock(evening(day));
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
    async fn prepare_sitting(&self, children: &[Child]) -> Result<(), Failure> {
        let (sitting, requests) = self.next_sitting().await?;
        for (place, child) in children.iter().enumerate() {
            let booking = self.book(child, &sitting, &requests).await?;
            if place == 0 {
                self.submit_papers(&booking).await?;
            }
        }
        Ok(())
    }

    /// The next free sitting of the first panel, and the requests that this panel hears. The large council takes the panel and the
    /// request that suit its children best.
    async fn next_sitting(&self) -> Result<(Value, Vec<Value>), Failure> {
        let council = self.administrator.get(self.base).await?;
        let rank = |request: &Value| {
            let is_about = |word: &&str| request.as_str().is_some_and(|it| it.contains(word));
            SUITABLE.iter().position(is_about).filter(|_| self.is_large).unwrap_or(usize::MAX)
        };
        let panel = list(council.get("panels"))
            .min_by_key(|it| list(it.get("requestTypes")).map(rank).min().unwrap_or(usize::MAX))
            .ok_or("the policy has no panel")?;
        let mut requests: Vec<Value> = list(panel.get("requestTypes")).cloned().collect();
        if requests.is_empty() {
            requests.push(json!(ANY_REQUEST));
        }
        requests.sort_by_key(rank);
        let request = requests.first().and_then(Value::as_str).unwrap_or_default();
        let (base, code) = (self.base, text(panel, "code").unwrap_or_default());
        let path = format!("{base}/next-free-sitting?panel={code}&requestType={request}");
        let free = self.administrator.get(&path).await?;
        let sitting = free.get("sitting").filter(|it| it.is_object()).cloned();
        Ok((sitting.ok_or("no sitting is free")?, requests))
    }

    /// Books the child with the first request that the policy accepts.
    async fn book(
        &self,
        (case, worker): &Child,
        sitting: &Value,
        requests: &[Value],
    ) -> Result<Value, Failure> {
        let worker =
            Remote::new(self.address, self.setup.tokens.mint(worker, &[Role::SocialWorker], &[])?)?;
        let mut booked = Err("the panel hears no request".into());
        for request in requests {
            let body =
                json!({ "caseId": case, "sittingId": sitting.get("id"), "requestType": request });
            booked = worker.post(&format!("{}/bookings", self.base), &body).await;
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
            let mut paper = self.filled(entry);
            let approvers = list(entry.pointer("/schema/properties/approvals/items/oneOf"));
            let approvals: Vec<Value> =
                approvers.filter_map(|it| it.get("const").cloned()).collect();
            if self.is_large && !approvals.is_empty() {
                set(&mut paper, "approvals", approvals.into());
            }
            let submitted = self.administrator.post(&path, &paper).await?;
            if let Some(paper) = list(submitted.get("papers")).last().filter(|_| self.is_large) {
                let title = text(paper, "document").unwrap_or_default().replace('_', " ");
                let file = format!("{}/file", self.path("papers", paper));
                self.administrator.upload(&file, invented_paper(title)?).await?;
            }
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
