//! The steps after which access must end, or work must pass to another person.

use base64::prelude::{BASE64_STANDARD, Engine as _};
use chrono::{Days, Months};
use permanence_tests::support::pdf;
use serde_json::{Value, json};

use super::Driver;
use super::routes::{finish, synced};
use super::server::{items, text};
use crate::fault::{Outcome, Symptom};
use crate::model::staff::Person::{
    self, Analyst, Chair, Clerk, Deputy, Finder, Head, Locum, Member, Officer, System, Worker,
};
use crate::model::step::Child;
use crate::model::world::FIRST_DAY;

impl Driver {
    pub(super) async fn stand_down(&mut self, child: Child) -> Outcome {
        let Some((sitting, _, mut list)) = self.records.heard.clone() else { return Ok(()) };
        let bookings = self.bookings_of(child).await?;
        let Some(booking) = bookings.iter().find(|it| it["sittingId"] == sitting) else {
            return Ok(());
        };
        let present = list["present"].as_array_mut().expect("a list");
        let member = present.last_mut().expect("the member");
        let mut interests = items(&member["interests"]).to_vec();
        interests.push(
            json!({ "bookingId": booking["id"], "interest": "A neighbour.", "standsDown": true }),
        );
        member["interests"] = json!(interests);
        self.records.stood_down.insert(child);
        self.correct_attendance(list).await
    }

    pub(super) async fn name_deputy(&mut self) -> Outcome {
        let Some((_, on, mut list)) = self.records.heard.clone() else { return Ok(()) };
        list["present"][0]["personRef"] = json!(Deputy.subject());
        self.records.deputy_on = Some(on);
        self.correct_attendance(list).await
    }

    async fn correct_attendance(&mut self, mut list: Value) -> Outcome {
        let Some((id, _, stored)) = &mut self.records.heard else { return Ok(()) };
        stored.clone_from(&list);
        let sitting = format!("/sittings/{id}");
        // A removal takes a booking with it.
        let bookings = self.server.list(Officer, &format!("/bookings?sittingId={id}")).await?;
        for entry in list["present"].as_array_mut().into_iter().flatten() {
            if let Some(interests) = entry.get_mut("interests").and_then(Value::as_array_mut) {
                interests.retain(|one| bookings.iter().any(|it| it["id"] == one["bookingId"]));
            }
        }
        let request = self.server.put(Clerk, &format!("{sitting}/attendance"), list);
        request.changing(&sitting).await?.send().await.map(drop)
    }

    pub(super) async fn promote(&mut self) -> Outcome {
        let head = json!({ "reference": Deputy.subject(), "name": "Example deputy", "kind": "staff", "roles": ["head_of_service"] });
        let path = self.record_of(Head).await?;
        let leaving = self.server.merge(Chair, &path, json!({ "leftOn": "2099-01-01" }));
        for request in [self.server.post(Chair, "/people", head), leaving.version("*")] {
            let response = request.allowing(&[403, 422]).await?;
            if response.status < 300 {
                self.faults.push(Symptom::AuthorityRaised.of(None, "person", response.text));
            }
        }
        Ok(())
    }

    /// The locum must get the task and its mail, and may take the worker's steps.
    pub(super) async fn cover(&mut self, child: Child) -> Outcome {
        let worker = Worker(self.world.stored.cases[&child].life.worker);
        let today = self.world.today;
        let cover = json!({ "coveredBy": Locum.subject(), "coveredUntil": today + Days::new(14) });
        self.server.patch(Clerk, &self.record_of(worker).await?, cover).await?;
        let action = json!({
            "caseId": self.records.cases[&child], "description": "Visit the school.", "dueOn": today - Days::new(1),
            "responsibleRole": "social_worker", "assigneeRef": worker.subject(),
        });
        let task = self.server.post(Clerk, "/actions", action).send().await?;
        let own = self.server.list(Locum, "/tasks?mine=true").await?;
        let case = self.server.get(Locum, &self.path(child)).send().await?;
        self.run_jobs_and_mail().await?;
        let mail = self.mailbox.take();
        let is_reminder =
            |it: &String| it.contains("locum@anytown.example") && it.contains("verdue");
        let checks = [
            ("task", own.iter().any(|it| it["followUp"]["id"] == task["id"])),
            ("step", items(&case["operations"]).contains(&json!("closeCase"))),
            ("mail", mail.iter().any(is_reminder)),
        ];
        for (what, _) in checks.into_iter().filter(|it| !it.1) {
            self.faults.push(Symptom::WorkNotPassedOn.of(child, what, "the cover lacks it"));
        }
        let path = format!("/follow-ups/{}/completion", text(&task["id"]));
        self.server.post(Locum, &path, json!({})).version("*").send().await.map(drop)
    }

    pub(super) async fn take_emergency_access(&mut self, child: Child) -> Outcome {
        let before = self.checks_of(child).await?;
        let body = json!({ "reference": child.marker(), "reason": "The police ask." });
        let taken = self.server.post(Analyst, "/emergency-access", body).allowing(&[409]).await?;
        if taken.status == 201 && self.checks_of(child).await? == before {
            let detail = "the head of service is not told";
            self.faults.push(Symptom::WorkNotPassedOn.of(child, "emergency access", detail));
        }
        Ok(())
    }

    /// The number of the head of service's tasks to check the access to a case.
    async fn checks_of(&self, child: Child) -> Outcome<usize> {
        let own = self.server.list(Head, "/tasks?mine=true&code=check_case_access").await?;
        Ok(own.iter().filter(|it| it["followUp"]["caseId"] == self.records.cases[&child]).count())
    }

    pub(super) async fn hold_other_panel(&mut self) -> Outcome {
        let other = self.server.council.panel.as_ref().and_then(|it| it.other);
        let Some(panel) = other.filter(|_| !self.records.has_other_panel_sat) else {
            return Ok(());
        };
        self.records.has_other_panel_sat = true;
        let sitting =
            json!({ "panel": panel, "heldOn": self.world.today, "reason": "An extra one." });
        self.server.post(Clerk, "/sittings", sitting).send().await.map(drop)
    }

    pub(super) async fn add_late_file(&mut self, child: Child) -> Outcome {
        let bookings = self.bookings_of(child).await?;
        let heard_on = json!(self.world.stored.cases[&child].work.heard_on);
        let Some(booking) = bookings.iter().find(|it| it["heldOn"] == heard_on) else {
            return Ok(());
        };
        let path = format!("/bookings/{}/papers", text(&booking["id"]));
        let paper = json!({ "document": "child_chronology", "reference": "late" });
        let added = self.server.post(Clerk, &path, paper).allowing(&[409, 422]).await?.json();
        let Some(paper) = items(&added["papers"]).iter().rfind(|it| it["reference"] == "late")
        else {
            return Ok(());
        };
        let path = format!("/papers/{}/file", text(&paper["id"]));
        let file = json!({ "content": BASE64_STANDARD.encode(pdf("Added later.")) });
        self.server.put(Clerk, &path, file).send().await?;
        self.must_not_open(Member, &path, child.into(), "late file").await
    }

    pub(super) async fn sync_adopted(&mut self) -> Outcome {
        let details = json!({ "start": "S", "legalStatus": "E1", "placement": "A5", "provider": "PR1", "end": "E11" });
        let episode = json!({
            "kind": "episode", "startedOn": FIRST_DAY - Months::new(24), "endedOn": FIRST_DAY - Months::new(14),
            "details": details,
        });
        let case = json!({ "reference": "ADOPTED", "dateOfBirth": Child::B.born(), "familyFinder": Finder.subject() });
        let body = json!({ "cases": [synced("adopted", case, vec![episode])] });
        let sent = self.server.post(System, "/external/archive/cases", body).send().await?;
        let path = format!("/cases/{}", text(&sent["results"][0]["caseId"]));
        self.must_not_open(Finder, &path, None, "adopted child").await?;
        self.must_not_open(Officer, &path, None, "adopted child").await
    }

    pub(super) async fn import_two_open_rows(&mut self, child: Child) -> Outcome {
        let (today, own) = (self.world.today, self.world.stored.cases[&child].life.worker);
        let [worker, other] = [own, self.world.workers[usize::from(1 - own % 2)]].map(Worker);
        let mut content =
            "invo_person_id,invo_professional_id,invo_professional_role_id,invo_professional_team,\
            invo_involvement_start_date,invo_involvement_end_date\n"
                .to_owned();
        for (person, from) in [(worker, today - Days::new(1)), (other, today)] {
            let (id, team) = (person.subject(), person.team().expect("a team"));
            content += &format!("{},{id},CW,{team},{from},\n", child.marker());
        }
        let files = [json!({ "name": format!("{today}/involvements.csv"), "content": content })];
        let body = json!({ "kind": "ssd", "files": files, "again": true });
        let import = self.server.post(System, "/imports", body).send().await?;
        finish(&self.server, &format!("/imports/{}", text(&import["id"])), "").await?;
        self.must_not_open(other, &self.path(child), child.into(), "second open row").await?;
        // The same two rows are asked about once, and the task ends when the child is reallocated.
        let id = &self.records.cases[&child];
        let query = format!("caseId={id}&code=settle_social_worker&status=open&status=cancelled");
        if self.server.tasks(Officer, &query).await?.is_empty() {
            self.faults.push(Symptom::WorkNotPassedOn.of(child, "second open row", "no task"));
        }
        Ok(())
    }

    pub async fn must_not_open(
        &mut self,
        person: Person,
        path: &str,
        child: Option<Child>,
        subject: &str,
    ) -> Outcome {
        if self.server.get(person, path).allowing(&[404]).await?.status == 200 {
            self.faults.push(Symptom::Leak.of(child, subject, format!("{person:?} opens it")));
        }
        Ok(())
    }

    async fn bookings_of(&self, child: Child) -> Outcome<Vec<Value>> {
        self.server.list(Officer, &format!("/bookings?caseId={}", self.records.cases[&child])).await
    }

    /// The path of a person's record.
    async fn record_of(&self, person: Person) -> Outcome<String> {
        let found =
            self.server.list(Clerk, &format!("/people?reference={}", person.subject())).await?;
        Ok(format!("/people/{}", text(&found[0]["id"])))
    }
}
