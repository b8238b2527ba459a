//! The owner of each open task takes the step that it names.

use std::collections::{BTreeMap, BTreeSet};

use permanence_tests::support::plain_words::code_in;
use serde_json::{Value, json};

use super::office::{address, name};
use super::{Attempt, Pilot, Problem};
use crate::driver::server::{items, text};
use crate::fault::Outcome;
use crate::model::staff::Person::{self, Administrator, Head};

/// Staff look at their tasks twice a week, and put off one in four.
const MAX_OPEN_DAYS: u64 = 56;

/// The posts that one person holds for each child.
const OF_ONE_CHILD: [&str; 3] = ["social_worker", "team_manager", "panel_chair"];

impl Pilot {
    pub(super) async fn do_tasks(&mut self) -> Outcome {
        self.undo_drops().await?;
        let open = self.server.list(Head, "/tasks").await?;
        self.report.open_tasks.push(open.len());
        self.check_titles(&open);
        let mut owners: BTreeMap<String, Vec<(Person, Value)>> = BTreeMap::new();
        for person in self.office.staff.clone() {
            for row in self.server.list(person, "/tasks?mine=true").await? {
                owners
                    .entry(text(&row["followUp"]["id"]).to_owned())
                    .or_default()
                    .push((person, row));
            }
        }
        let mut done = Vec::new();
        for task in open.iter().map(|row| &row["followUp"]) {
            let (id, code) = (text(&task["id"]), text(&task["code"]));
            self.report.see(id);
            let listed = owners.remove(id).unwrap_or_default();
            let people: Vec<Person> = listed.iter().map(|(person, _)| *person).collect();
            self.check_holders(task, &people);
            let Some((owner, row)) = listed.first() else {
                if !self.waits_for_sitting(task).await? {
                    self.report.add(Problem::NoOwner, code, id, &task["responsibleRole"]);
                }
                continue;
            };
            // The administrator covers for a holder until that person has first worked here.
            let holders = match people.split_last() {
                Some((Administrator, all))
                    if all.iter().any(|it| !self.have_worked.contains(it)) =>
                {
                    all
                }
                _ => &people,
            };
            // Where a case names no one, the holders of a post share its tasks.
            let is_shared = !holders.contains(&Administrator)
                && !OF_ONE_CHILD.contains(&text(&task["responsibleRole"]));
            if task["openDays"].as_u64() > Some(MAX_OPEN_DAYS) {
                self.report.add(Problem::Lingers, code, id, &row["nextOperation"]);
            }
            if holders.len() > 1 && !is_shared && task["caseId"].is_string() {
                self.report.add(
                    Problem::SeveralOwners,
                    code,
                    id,
                    format!("{} is {people:?}", task["responsibleRole"]),
                );
            }
            if self.is_put_off()
                || !self.is_open(*owner, id).await?
                || self.drops(*owner, &row["followUp"]).await?
            {
                continue;
            }
            match self.do_task(*owner, row).await? {
                Some(Ok(_)) => done.push((*owner, row.clone())),
                Some(Err(refusal)) => self.report.add(Problem::Impossible, code, id, refusal.why),
                None => self.report.skip(code, id),
            }
        }
        self.check_mail(&done).await?;
        let open = self.server.list(Head, "/tasks").await?;
        for (owner, row) in done {
            self.have_worked.insert(owner);
            let (task, operation) = (&row["followUp"], text(&row["nextOperation"]));
            self.report.used.insert(operation.to_owned());
            let is_same = |it: &Value| {
                it["followUp"]["id"] == task["id"]
                    && it["followUp"]["details"] == task["details"]
                    && it["nextOperation"] == operation
            };
            if open.iter().any(is_same) {
                self.report.add(
                    Problem::Stays,
                    text(&task["code"]),
                    text(&task["id"]),
                    format!("after {operation}: {}", task["details"]),
                );
            }
        }
        self.check_signatures(&open).await?;
        self.check_approvals(&open).await
    }

    /// A title is plain English, and no other open task of the child has it.
    fn check_titles(&mut self, open: &[Value]) {
        let mut seen = BTreeSet::new();
        for row in open {
            let task = &row["followUp"];
            let title = text(&row["title"]);
            if code_in(title).is_some() || !seen.insert((text(&task["caseId"]), title)) {
                self.report.add(Problem::WrongStep, text(&task["code"]), text(&task["id"]), title);
            }
        }
    }

    /// A task of the council is on the list of each holder of its post, whatever their role.
    fn check_holders(&mut self, task: &Value, owners: &[Person]) {
        if task["caseId"].is_string() || task["sittingId"].is_string() {
            return;
        }
        let post = text(&task["responsibleRole"]);
        let mut holders = self.office.staff.iter().filter(|it| self.office.holds(**it, post));
        if let Some(holder) = holders.find(|it| !owners.contains(it)) {
            let example = format!("{holder:?} holds {post}");
            self.report.add(Problem::NoOneIsAsked, text(&task["code"]), text(&task["id"]), example);
        }
    }

    /// Once the minutes of a sitting are sent to a post, each member who holds it gets a message.
    async fn check_mail(&mut self, done: &[(Person, Value)]) -> Outcome {
        let all = done.iter().map(|(_, row)| &row["followUp"]);
        let is_of_minutes = |it: &&Value| it["kind"] == "distribution" && it["caseId"].is_null();
        let sent: Vec<&Value> = all.filter(is_of_minutes).collect();
        if sent.is_empty() {
            return Ok(());
        }
        self.server.app.send_mail(self.server.council.code).await;
        let messages = self.office.mailbox.take();
        for task in sent {
            let path = format!("/sittings/{}", text(&task["sittingId"]));
            let revisions = self.server.list(Administrator, &format!("{path}/minutes")).await?;
            // No message announces minutes whose correction has begun meanwhile.
            if revisions.iter().any(|it| it["status"] == "draft") {
                continue;
            }
            let sitting = self.server.get(Administrator, &path).send().await?;
            let panel = self
                .office
                .panels
                .iter()
                .find(|it| sitting["sitting"]["panel"] == it.code.as_str());
            let members = self.office.members(panel.expect("a panel of the policy"));
            let posts = items(&task["details"]["missingRecipients"]).iter().map(text);
            for post in posts.filter(|it| !OF_ONE_CHILD.contains(it)) {
                for (_, member) in members.iter().filter(|it| self.office.holds(it.1, post)) {
                    let is_theirs = |it: &String| {
                        it.contains(&address(*member)) && it.contains(&format!("{path}/minutes"))
                    };
                    if !messages.iter().any(is_theirs) {
                        let example = format!("{member:?} got no minutes as {post}");
                        self.report.add(
                            Problem::NoOneIsAsked,
                            "minutes",
                            text(&task["id"]),
                            example,
                        );
                    }
                }
            }
        }
        Ok(())
    }

    /// A ratification whose request is booked waits for its sitting. If the item was removed, another task asks for a new one.
    async fn waits_for_sitting(&self, task: &Value) -> Outcome<bool> {
        if task["code"] != "ratify_urgent_decision" {
            return Ok(false);
        }
        let path = format!("/bookings?caseId={}", text(&task["caseId"]));
        let all = self.server.list(Administrator, &path).await?;
        Ok(all.iter().any(|it| it["status"] == "listed" || it["status"] == "removed_from_list"))
    }

    /// An earlier step of the day can have ended a task, or passed it to another person.
    async fn is_open(&self, owner: Person, id: &str) -> Outcome<bool> {
        let own = self.server.list(owner, "/tasks?mine=true").await?;
        Ok(own.iter().any(|it| it["followUp"]["id"] == id))
    }

    /// `None` if the pilot does not know the operation.
    pub(super) async fn do_task(&mut self, owner: Person, row: &Value) -> Outcome<Option<Attempt>> {
        let task = &row["followUp"];
        let (details, booking) =
            (&task["details"], format!("/bookings/{}", text(&task["bookingId"])));
        let minutes = format!("/minutes/{}", text(&details["minutesId"]));
        Ok(Some(match text(&row["nextOperation"]) {
            _ if task["code"] == "check_sent_letter" => self.check_letter(owner, row).await?,
            "completeTask" => self.complete(owner, row).await?,
            "submitPaperwork" if task["code"] == "approve_paper" && self.random.below(2) == 0 => {
                self.complete(owner, row).await?
            }
            "submitPaperwork" if task["code"] == "approve_paper" => {
                self.approve_papers(owner, &booking, task).await?
            }
            "submitPaperwork" => self.hand_in(owner, &booking).await?,
            "recordLegalAdvice" => {
                let advice = json!({ "givenBy": task["responsibleRole"], "kind": "lawyer_says_not_required" });
                self.attempt(owner, &format!("{booking}/legal-advice"), advice).await?
            }
            "appointMember" => {
                let mut panels =
                    self.office.panels.iter().filter(|it| details["subject"] == it.code.as_str());
                // A panel without members is chaired by the head of service.
                let first = panels.next().and_then(|it| self.office.members(it).into_iter().next());
                let chair = first.map_or(Head, |it| it.1);
                let term = json!({ "panel": details["subject"], "role": details["role"], "name": name(chair), "personRef": chair.subject() });
                self.attempt(owner, "/members", term).await?
            }
            "grantCaseAccess" => self.grant_access(owner, task).await?,
            "moveBooking" => self.move_booking(owner, &booking).await?,
            "withdrawBooking" => {
                self.attempt(
                    owner,
                    &format!("{booking}/withdrawal"),
                    json!({ "reason": "It need not be heard." }),
                )
                .await?
            }
            "createBooking" => {
                let Some(request) = self.request_of(task).await? else { return Ok(None) };
                self.book(owner, &task["caseId"], &request).await?
            }
            "reopenCase" => {
                let path = format!("/cases/{}/reopening", text(&task["caseId"]));
                self.attempt(owner, &path, json!({ "reason": "The panel must ratify." })).await?
            }
            // The sitting ratifies an urgent decision.
            "recordDecision" if task["bookingId"].is_null() => return Ok(None),
            "recordDecision" => self.decide(owner, &booking).await?,
            "signOffExceptionReport" => {
                self.sign(
                    owner,
                    text(&details["exceptionReportId"]),
                    text(&task["responsibleRole"]),
                )
                .await?
            }
            "draftMinutes" => {
                let path = format!("/sittings/{}/minutes", text(&task["sittingId"]));
                let reason =
                    (task["code"] == "correct_minutes").then_some("A decision has changed.");
                self.attempt(owner, &path, json!({ "reason": reason })).await?
            }
            "approveSittingMinutes" => {
                let body = json!({ "onBehalfOf": (owner == Administrator).then(|| name(Head)) });
                self.attempt(owner, &format!("{minutes}/approval"), body).await?
            }
            _ => return Ok(None),
        }))
    }

    /// Gives the holder of each post that a task names access to its case.
    async fn grant_access(&self, owner: Person, task: &Value) -> Outcome<Attempt> {
        let path = format!("/cases/{}/access", text(&task["caseId"]));
        let posts = items(&task["details"]["posts"]).iter();
        let mut last = Ok(Value::Null);
        for holder in posts.filter_map(|post| self.holder(post, &task["caseId"])) {
            let grant = json!({ "person": holder.subject(), "reason": "Works with the child." });
            last = last.and(self.attempt(owner, &path, grant).await?);
        }
        Ok(last)
    }

    /// The type of request that a task asks to book: its own, or that of its earlier booking.
    async fn request_of(&self, task: &Value) -> Outcome<Option<String>> {
        let details = &task["details"];
        let mut request = details["requestType"]
            .as_str()
            .or(details["requestTypes"][0].as_str())
            .map(str::to_owned);
        if let (None, Some(id)) = (&request, task["bookingId"].as_str()) {
            let earlier = self.server.get(Administrator, &format!("/bookings/{id}")).send().await?;
            request = earlier["booking"]["requestType"].as_str().map(str::to_owned);
        }
        Ok(request)
    }

    pub(super) async fn complete(&mut self, owner: Person, row: &Value) -> Outcome<Attempt> {
        let task = &row["followUp"];
        let mut body = self.filled(&row["schema"]);
        let missing = items(&task["details"]["missingRecipients"]);
        if task["kind"] == "distribution" && !missing.is_empty() {
            body["sentTo"] = json!(missing);
        }
        self.attempt(owner, &format!("/follow-ups/{}/completion", text(&task["id"])), body).await
    }
}
