//! Takes each kind of step, with the operation and the values that its fields name.

use chrono::Days;
use permanence_api::demo::{Plan, Turn};
use reqwest::Method;
use serde_json::{Value, json};

use super::answers::answer;
use super::{Attempt, Pilot, Problem, Refusal};
use crate::driver::server::{day, items, text};
use crate::fault::Outcome;
use crate::model::staff::Person;

/// A form about one person or one event may be needed several times.
const MAX_SUBMISSIONS: usize = 10;

/// One reason of a child on a list.
#[derive(Clone)]
pub struct Row {
    pub list: &'static str,
    pub case_id: Value,
    pub reference: String,
    /// The child's social worker.
    pub worker: Option<String>,
    pub reason: Value,
    pub owner: Person,
}

pub enum StepOutcome {
    /// The server was asked. If it agreed, the row must be gone or name another step.
    Tried(Attempt),
    /// The case system has it. The row must go with the next sync.
    Sent,
    /// The step is to wait, and what it waits for is there.
    Waits,
    /// It takes months, such as finding adopters.
    InProgress,
    /// The pilot does not know how to take it.
    Unknown,
}

impl Row {
    pub fn new(list: &'static str, child: &Value, reason: &Value, owner: Person) -> Self {
        let reference = text(&child["reference"]).to_owned();
        let worker = child["socialWorker"].as_str().map(str::to_owned);
        Self {
            list,
            case_id: child["caseId"].clone(),
            reference,
            worker,
            reason: reason.clone(),
            owner,
        }
    }

    pub fn step(&self) -> &Value {
        &self.reason["step"]
    }

    pub fn kind(&self) -> &str {
        text(&self.step()["kind"])
    }

    pub fn code(&self) -> &str {
        text(&self.step()["findingCode"])
    }

    /// The path of the case, or of something below it.
    fn path(&self, below: &str) -> String {
        format!("/cases/{}{below}", text(&self.case_id))
    }
}

impl Pilot {
    pub(super) async fn take_step(&mut self, row: &Row) -> Outcome<StepOutcome> {
        self.take_kind(row.kind(), row).await
    }

    async fn take_kind(&mut self, kind: &str, row: &Row) -> Outcome<StepOutcome> {
        let (owner, step) = (row.owner, row.step());
        let booking = format!("/bookings/{}", text(&step["bookingId"]));
        let why = json!({ "reason": "It was checked with the team." });
        Ok(StepOutcome::Tried(match kind {
            "record_fact" => self.record_facts(row).await?,
            "submit_form" => self.submit_forms(row).await?,
            "record_event" => self.record_event(row).await?,
            "update_case" => {
                let born = json!({ "dateOfBirth": self.today - Days::new(3000) });
                self.attempt_by_method(Method::PATCH, owner, &row.path(""), born).await?
            }
            "reopen_case" => self.attempt(owner, &row.path("/reopening"), why).await?,
            "close_case" => {
                // The step also says to have the sync send a child who is in care.
                if let Some(child) = self.system.child(&row.case_id).filter(|it| it.is_left_out) {
                    child.is_left_out = false;
                    return Ok(StepOutcome::Sent);
                }
                let body = json!({ "reason": "left_care" });
                self.attempt_by_method(Method::PUT, owner, &row.path("/closure"), body).await?
            }
            "complete_task" => return self.complete_task_of(row).await,
            "reopen_task" => return self.after_drop(row).await,
            "record_tracker_entry" => self.add_to_tracker(row).await?,
            "update_tracker_entry" => self.update_tracker_entry(row).await?,
            "write_report" => self.write_report(owner, &row.case_id, &step["findingCode"]).await?,
            "sign_report" => self.sign_next(owner, text(&step["exceptionReportId"])).await?,
            "accept_delay" => match self.act_in_life_on(row) {
                StepOutcome::Sent => return Ok(StepOutcome::Sent),
                _ => self.accept_delay(row).await?,
            },
            "confirm_records" => self.confirm(row).await?,
            "book" => self.book(owner, &row.case_id, text(&step["requestTypes"][0])).await?,
            "record_recommendation" => self.recommend(owner, &booking).await?,
            "record_decision" => self.decide(owner, &booking).await?,
            "record_urgent_decision" => self.decide_outside_panel(row).await?,
            "ask_colleague" => return self.ask_colleague(row).await,
            "wait_for_panel" => {
                let view = self.server.get(owner, &booking).allowing(&[403, 404]).await?.json();
                let is_listed =
                    view["booking"]["status"] == "listed" && view["heldOn"] == step["on"];
                return Ok(Self::waits_if(is_listed, "the booking is not on that sitting"));
            }
            "look_again" => {
                return Ok(Self::waits_if(day(&step["on"]) > Some(self.today), "its day is past"));
            }
            "send_data" => {
                let child = self.system.child(&row.case_id);
                return Ok(child.map_or(StepOutcome::Unknown, |it| {
                    it.is_left_out = false;
                    StepOutcome::Sent
                }));
            }
            "correct_case_system" | "as_the_rule_says" => return Ok(self.act_in_life_on(row)),
            _ => return Ok(StepOutcome::Unknown),
        }))
    }

    fn waits_if(is_right: bool, otherwise: &str) -> StepOutcome {
        let refusal = Refusal { why: otherwise.to_owned(), is_by_rule: false };
        if is_right { StepOutcome::Waits } else { StepOutcome::Tried(Err(refusal)) }
    }

    /// Under missing data, staff answer that there is none.
    async fn record_facts(&mut self, row: &Row) -> Outcome<Attempt> {
        let known = self.server.list(row.owner, "/facts").await?;
        let mut last = Ok(Value::Null);
        for name in items(&row.step()["facts"]).iter().map(|it| text(&it["name"])) {
            let schema = known.iter().find(|it| it["name"] == name).map(|it| &it["schema"]);
            let value = match name {
                _ if row.list == "missing_data" => Value::Null,
                "proceedingsExtendedTo" => json!(self.today + Days::new(56)),
                _ => answer(schema.unwrap_or(&Value::Null), self.today, 0),
            };
            let path = row.path(&format!("/facts/{name}"));
            let is_set =
                self.server.get(row.owner, &path).allowing(&[403, 404]).await?.status == 200;
            let request = self.server.put(row.owner, &path, json!({ "value": value }));
            let request = if is_set { request.version("*") } else { request };
            let response = request.allowing(&[403, 404, 412, 422]).await?;
            last = last.and(Refusal::or_body(row.owner, &response));
        }
        Ok(last)
    }

    /// Each submission makes the next choice in every list of the form.
    async fn submit_forms(&mut self, row: &Row) -> Outcome<Attempt> {
        let code = text(&row.step()["forms"][0]["code"]);
        let form = self.server.get(row.owner, &format!("/forms/{code}")).send().await?;
        let mut best = None;
        for choice in 0..MAX_SUBMISSIONS {
            let content = self.own_answers(row, answer(&form["schema"], self.today, choice));
            let body = json!({ "form": code, "content": content });
            let submitted = self.attempt(row.owner, &row.path("/form-submissions"), body).await?;
            best = best.filter(Attempt::is_ok).or(Some(submitted));
            if !self.has_row(row).await? {
                break;
            }
        }
        Ok(best.unwrap_or(Ok(Value::Null)))
    }

    /// Staff know the child's plan.
    fn own_answers(&mut self, row: &Row, mut content: Value) -> Value {
        let option = self.system.child(&row.case_id).and_then(|it| it.option());
        // Every council has the wider name.
        let option = option.map(|it| it.replace("special_guardianship", "family_and_friends"));
        for field in ["option", "endorsedOption"] {
            if let Some((value, option)) = content.get_mut(field).zip(option.as_ref()) {
                *value = json!(option);
            }
        }
        content
    }

    async fn record_event(&mut self, row: &Row) -> Outcome<Attempt> {
        let kind = text(&row.step()["eventKinds"][0]);
        let details = match kind {
            "permanence_plan" => json!({ "option": "permanent_fostering" }),
            "assessment" => json!({ "assessment": "single_assessment" }),
            "episode" => json!({ "start": "S", "legalStatus": "V2", "placement": "U6" }),
            _ => json!({}),
        };
        let started_on = self.today - Days::new(if kind == "episode" { 30 } else { 0 });
        let ended_on = (kind == "assessment").then_some(self.today);
        let body = json!({ "kind": kind, "startedOn": started_on, "endedOn": ended_on, "details": details });
        self.attempt(row.owner, &row.path("/care-events"), body).await
    }

    /// The child must have such a task. Its own owner does it.
    async fn complete_task_of(&mut self, row: &Row) -> Outcome<StepOutcome> {
        let codes = items(&row.step()["taskCodes"]);
        let all =
            self.server.list(row.owner, &format!("/tasks?caseId={}", text(&row.case_id))).await?;
        let is_named = |it: &Value| codes.is_empty() || codes.contains(&it["followUp"]["code"]);
        Ok(Self::waits_if(all.iter().any(is_named), "the child has no such task"))
    }

    async fn add_to_tracker(&mut self, row: &Row) -> Outcome<Attempt> {
        let tracker = text(&row.step()["tracker"]);
        let path = format!("/tracker-sections?tracker={tracker}&caseId={}", text(&row.case_id));
        let mut added = Ok(Value::Null);
        // The policy refuses a section that does not fit the child.
        for section in self.server.list(row.owner, &path).await? {
            let content = answer(&section["schema"], self.today, 0);
            let body =
                json!({ "tracker": tracker, "section": section["section"], "content": content });
            added = self.attempt(row.owner, &row.path("/tracker-entries"), body).await?;
            if added.is_ok() {
                break;
            }
        }
        Ok(added)
    }

    async fn update_tracker_entry(&mut self, row: &Row) -> Outcome<Attempt> {
        let filter =
            format!("tracker={}&caseId={}", text(&row.step()["tracker"]), text(&row.case_id));
        let mut last = Ok(Value::Null);
        for entry in self.server.list(row.owner, &format!("/tracker-entries?{filter}")).await? {
            let path = format!("/tracker-entries/{}", text(&entry["id"]));
            let body = json!({ "content": { "completedOn": self.today }, "why": "It is done." });
            last = last.and(self.attempt_by_method(Method::PATCH, row.owner, &path, body).await?);
        }
        Ok(last)
    }

    /// The administrator records it for the post that the policy names.
    async fn decide_outside_panel(&mut self, row: &Row) -> Outcome<Attempt> {
        let body = json!({
            "caseId": row.case_id, "requestType": row.step()["requestTypes"][0], "outcome": "approved",
            "rationale": "It suits the child.", "reason": "The child has moved in.", "onBehalfOf": "Robin Example",
            "decidedBy": "fostering_agency_decision_maker",
        });
        self.attempt(row.owner, "/urgent-decisions", body).await
    }

    /// The colleague takes the step that has this operation.
    async fn ask_colleague(&mut self, row: &Row) -> Outcome<StepOutcome> {
        let kind = match text(&row.step()["operation"]) {
            "listTasks" => "complete_task",
            "confirmRecords" => "confirm_records",
            "createExceptionReport" => "accept_delay",
            "recordDecision" => "record_decision",
            "recordRecommendation" => "record_recommendation",
            "recordTrackerEntry" => "record_tracker_entry",
            "signOffExceptionReport" => "sign_report",
            _ => return Ok(StepOutcome::Unknown),
        };
        let Some(owner) = self.holder(&row.step()["colleagueRole"], &row.case_id) else {
            return Ok(StepOutcome::Unknown);
        };
        Box::pin(self.take_kind(kind, &Row { owner, ..row.clone() })).await
    }

    async fn confirm(&mut self, row: &Row) -> Outcome<Attempt> {
        if !self.system.child(&row.case_id).is_some_and(|it| it.is_unusual()) {
            let why = "the records are clean, or too old for a question";
            self.report.add(Problem::WrongStep, row.code(), &row.key(), why);
        }
        let body = json!({ "code": row.code(), "reason": "It is so on file." });
        self.attempt(row.owner, &row.path("/confirmation"), body).await
    }

    pub(super) async fn accept_delay(&mut self, row: &Row) -> Outcome<Attempt> {
        let until = self.today + Days::new(84);
        let body = json!({ "code": row.code(), "reasons": "It takes time.", "plan": "Go on.", "acceptedUntil": until });
        self.attempt(row.owner, &row.path("/exception-reports"), body).await
    }

    /// Does in the child's life what the row asks for, and records it in the case system. A review or a plan needs a day, and the
    /// rest takes months.
    fn act_in_life_on(&mut self, row: &Row) -> StepOutcome {
        use Turn::{
            AdoptionOrder, CareOrder, GoesHome, GuardianshipOrder, LongTermMatch, PlacedForAdoption,
        };
        let is_in_reach = self.random.below(4) == 0;
        let today = self.today;
        let Some(child) = self.system.child(&row.case_id) else { return StepOutcome::Unknown };
        // No record of this child arrives until another row has brought them back into the sync.
        if child.is_left_out {
            return StepOutcome::InProgress;
        }
        let (turns, is_quick): (&[Turn], bool) =
            match (text(&row.step()["eventKinds"][0]), row.code()) {
                // The server takes two reviews within a week for one.
                ("review", _) if child.was_reviewed_last_week(today) => (&[], true),
                ("review", "second_review_overdue") if !child.has_review_before(today) => {
                    child.take(Turn::Review, today);
                    (&[], true)
                }
                ("review", _) => (&[Turn::Review], true),
                ("permanence_plan", _) if child.has_plan(Plan::Fostering) => {
                    (&[Turn::Plan(Plan::Home)], true)
                }
                ("permanence_plan", _) => (&[Turn::Plan(Plan::Fostering)], true),
                (_, "long_wait_for_family" | "long_with_same_carer") => (&[LongTermMatch], false),
                (_, "long_wait_after_match") => (&[LongTermMatch, PlacedForAdoption], false),
                (_, "long_wait_for_adopters") => (&[PlacedForAdoption], false),
                (_, "long_wait_for_order") => (&[AdoptionOrder, GuardianshipOrder], false),
                (_, "long_at_home_under_care_order" | "long_wait_to_go_home") => {
                    (&[GoesHome], false)
                }
                (_, "adoption_plan_without_order") => (&[Turn::PlacementOrder], false),
                (_, "long_in_proceedings" | "long_under_section_20") => (&[CareOrder], false),
                // The step of the child's stage, whose slow steps have rows of their own.
                (_, "long_without_permanent_home") => (&[], false),
                _ => return StepOutcome::Unknown,
            };
        match (is_quick || is_in_reach) && turns.iter().any(|turn| child.take(*turn, today)) {
            true => StepOutcome::Sent,
            false => StepOutcome::InProgress,
        }
    }
}
