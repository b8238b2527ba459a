//! The work with which a sandbox can begin: a decided sitting, and bookings for coming sittings.
//!
//! This file chooses the children, the days and the users. [`Staff`] sends the requests.

use chrono::{DateTime, NaiveDate, NaiveTime, TimeDelta, Utc};
use permanence_http::openapi::{list, text};
use permanence_service::rights::Role;
use serde_json::{Value, json};

use super::instance::Setup;
use crate::Failure;
use crate::staff::{Staff, is_set};

const LOG_TARGET: &str = "permanence_api::cli::sandbox::work";

/// How long before the decided sitting its children were booked. No paper is due earlier.
const NOTICE: TimeDelta = TimeDelta::weeks(4);

/// The kind of outcome for each child of the decided sitting.
const DECIDED: [&str; 3] = ["favourable", "favourable", "postpones"];

/// The number of children on a coming sitting, and on today's.
const BOOKED_LATER: usize = 2;
const BOOKED_TODAY: usize = 4;

/// The request for a panel that hears every type.
const ANY_REQUEST: &str = "permanence_plan_tracking";

/// Words in the requests that suit a child who waits for long-term foster carers, the best first.
const SUITABLE: [&str; 3] = ["fostering", "tracking", "advice"];

struct Work<'a> {
    setup: &'a Setup,
    administrator: Staff,
    /// The council of `--england` also has a sitting today, and its papers have files and approvals.
    is_like_england: bool,
}

struct Child {
    case_id: String,
    /// The user id of the social worker, who books the child.
    worker: String,
}

/// The next free sitting of a panel, and the types of request that this panel hears.
struct FreeSitting {
    sitting: Value,
    request_types: Vec<Value>,
}

/// Does the work. A council's own rules may refuse a step; the sandbox then starts with the rest, and logs a warning.
pub(super) async fn begin(setup: &Setup, staff: &Staff) -> Result<(), Failure> {
    let administrator = staff.colleague(setup.tokens.of_role(Role::PanelAdministrator)?);
    let is_like_england = setup.settings.is_like_england;
    let work = Work { setup, administrator, is_like_england };
    let children =
        if is_like_england { work.waiting_for_carers().await? } else { work.of_worker().await? };
    let mut children = children.into_iter();
    let mut next = |count| children.by_ref().take(count).collect::<Vec<_>>();
    let today = next(if is_like_england { BOOKED_TODAY } else { 0 });
    let (heard, booked) = (next(DECIDED.len()), next(BOOKED_LATER));
    let mut done = vec![work.hold_sitting(&heard).await];
    setup.set_clock(setup.settings.start);
    if is_like_england {
        done.push(work.book_for_today(&today).await);
        setup.set_clock(setup.settings.start);
    }
    done.push(work.book_for_later(&booked).await);
    for cause in done.into_iter().filter_map(Result::err) {
        tracing::warn!(target: LOG_TARGET, %cause, "the sandbox starts without a part of its work");
    }
    Ok(())
}

impl Child {
    /// Reads a case or a row of a list; `id` is the name of its field with the id of the case.
    fn of(record: &Value, id: &str) -> Option<Self> {
        let (case_id, worker) = (text(record, id)?, text(record, "socialWorker")?);
        Some(Self { case_id: case_id.to_owned(), worker: worker.to_owned() })
    }
}

impl Work<'_> {
    /// The children of the user `social_worker`.
    async fn of_worker(&self) -> Result<Vec<Child>, Failure> {
        let worker = self.administrator.colleague(self.setup.tokens.of_role(Role::SocialWorker)?);
        let cases = worker.get("/cases?status=open&sort=-reference").await?;
        Ok(list(cases.get("items")).filter_map(|case| Child::of(case, "id")).collect())
    }

    /// The children in care, first those who wait for long-term carers, because most panels hear them. Of those, the children of
    /// the sandbox's own worker come first.
    async fn waiting_for_carers(&self) -> Result<Vec<Child>, Failure> {
        let mut rows = Vec::new();
        self.administrator
            .each("/overdue-children", "list=tracker&limit=200", |row| rows.push(row))
            .await?;
        rows.sort_by_cached_key(|row| {
            let waits = text(row, "stage") == Some("looking_for_family")
                && text(row, "plan") == Some("permanent_fostering");
            let is_own = text(row, "socialWorker") == Some(Role::SocialWorker.as_str());
            (!waits, !is_own, text(row, "reference").map(str::to_owned))
        });
        Ok(rows.iter().filter_map(|row| Child::of(row, "caseId")).collect())
    }

    /// Holds a sitting in the last week, with its decisions and a draft of its minutes.
    async fn hold_sitting(&self, children: &[Child]) -> Result<(), Failure> {
        let Self { setup, administrator, .. } = self;
        let next = self.next_sitting().await?;
        let day: NaiveDate = text(&next.sitting, "heldOn").unwrap_or_default().parse()?;
        let mut weeks =
            std::iter::successors(Some(day), |it| it.checked_sub_signed(TimeDelta::weeks(1)));
        let day = weeks.find(|day| *day < setup.clock().today());
        let day = day.ok_or("there is no earlier week")?;
        let (sitting, bookings) = self.book_in_time(&next, day, children).await?;
        setup.set_clock(evening(day));
        let members = administrator.list("/members").await?;
        let members = members.iter().filter(|it| it.get("panel") == next.sitting.get("panel"));
        let present = members.map(
            |it| json!({ "role": it.get("role"), "memberId": it.get("id"), "capacity": "member" }),
        );
        administrator.record_attendance(&sitting, &[present.collect()], &[Value::Null]).await?;
        let fields = json!({
            "rationale": "The panel heard the social worker and read the papers.", "onBehalfOf": "The chair",
        });
        for (booking, kind) in bookings.iter().zip(DECIDED) {
            administrator.decide(booking, kind, &fields).await?;
        }
        administrator.draft_minutes(&sitting).await.map(drop)
    }

    /// Prepares today's sitting, so that it only needs to be held.
    async fn book_for_today(&self, children: &[Child]) -> Result<(), Failure> {
        let next = self.next_sitting().await?;
        self.book_in_time(&next, self.setup.clock().today(), children).await.map(drop)
    }

    /// Books the children for a coming sitting. Only the first child has papers.
    async fn book_for_later(&self, children: &[Child]) -> Result<(), Failure> {
        let next = self.next_sitting().await?;
        for (index, child) in children.iter().enumerate() {
            let booking = self.book(child, &next.sitting, &next.request_types).await?;
            if index == 0 {
                self.submit_papers(&booking).await?;
            }
        }
        Ok(())
    }

    /// Turns the clock back to four weeks before `day`, and books the children with their papers for a sitting on that day.
    /// The sitting has the panel and the time of `next`. Returns the sitting and the bookings.
    async fn book_in_time(
        &self,
        next: &FreeSitting,
        day: NaiveDate,
        children: &[Child],
    ) -> Result<(Value, Vec<Value>), Failure> {
        self.setup.set_clock(evening(day) - NOTICE);
        let body = json!({
            "panel": next.sitting.get("panel"), "heldOn": day, "startTime": next.sitting.get("startTime"),
            "reason": "It was called before the sandbox began.",
        });
        let is_same =
            |it: &Value| ["heldOn", "panel"].iter().all(|name| it.get(name) == body.get(name));
        let sitting = match self.administrator.list("/sittings").await?.into_iter().find(is_same) {
            Some(sitting) => sitting,
            None => self.administrator.call_sitting([body]).await?,
        };
        let mut bookings = Vec::new();
        for child in children {
            let booking = self.book(child, &sitting, &next.request_types).await?;
            self.submit_papers(&booking).await?;
            bookings.push(booking);
        }
        Ok((sitting, bookings))
    }

    /// The next free sitting of the first panel. The council of `--england` takes the panel and the type of request that suit
    /// its children best.
    async fn next_sitting(&self) -> Result<FreeSitting, Failure> {
        let council = self.administrator.get("").await?;
        let rank = |request: &Value| {
            let is_about = |word: &&str| request.as_str().is_some_and(|it| it.contains(word));
            SUITABLE
                .iter()
                .position(is_about)
                .filter(|_| self.is_like_england)
                .unwrap_or(usize::MAX)
        };
        let panel = list(council.get("panels"))
            .min_by_key(|it| list(it.get("requestTypes")).map(rank).min().unwrap_or(usize::MAX))
            .ok_or("the policy has no panel")?;
        let mut request_types: Vec<Value> = list(panel.get("requestTypes")).cloned().collect();
        if request_types.is_empty() {
            request_types.push(json!(ANY_REQUEST));
        }
        request_types.sort_by_key(rank);
        let request = request_types.first().and_then(Value::as_str).unwrap_or_default();
        let code = text(panel, "code").unwrap_or_default();
        let path = format!("/next-free-sitting?panel={code}&requestType={request}");
        let free = self.administrator.get(&path).await?;
        let sitting = free.get("sitting").filter(|it| it.is_object()).cloned();
        Ok(FreeSitting { sitting: sitting.ok_or("no sitting is free")?, request_types })
    }

    /// Has the child's own social worker book the child.
    async fn book(
        &self,
        child: &Child,
        sitting: &Value,
        request_types: &[Value],
    ) -> Result<Value, Failure> {
        let token = self.setup.tokens.mint(&child.worker, &[Role::SocialWorker], &[])?;
        let worker = self.administrator.colleague(token);
        let requests = request_types.iter().map(|it| json!({ "requestType": it }));
        Ok(worker.book(&child.case_id, sitting, requests).await?.response)
    }

    /// Submits each required paper that the booking lacks.
    async fn submit_papers(&self, booking: &Value) -> Result<(), Failure> {
        let is_lacking = |entry: &&Value| is_set(entry, "required") && !is_set(entry, "counts");
        for entry in list(booking.get("checklist")).filter(is_lacking) {
            let approvers = list(entry.pointer("/schema/properties/approvals/items/oneOf"));
            let approvals: Vec<&Value> = approvers.filter_map(|it| it.get("const")).collect();
            let is_approved = self.is_like_england && !approvals.is_empty();
            let fields = if is_approved { json!({ "approvals": approvals }) } else { json!({}) };
            let submitted = self.administrator.submit_paper(booking, entry, &fields).await?;
            if self.is_like_england {
                self.administrator.attach_file(&submitted.response).await?;
            }
        }
        Ok(())
    }
}

fn evening(day: NaiveDate) -> DateTime<Utc> {
    day.and_time(NaiveTime::MIN).and_utc() + TimeDelta::hours(17)
}
