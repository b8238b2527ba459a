//! An exception report can be corrected, taken back or sent back. No signature passes on, and the child returns to the list.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers as _, Client, Day, id, text};

const CODE: &str = "placed_with_parents_over_12_months";
const ALL: &str = "status=open&status=completed&status=cancelled";

struct Team {
    day: Day,
    worker: Client,
    manager: Client,
}

impl Team {
    async fn on(database: &TestDatabase, day: &str) -> Self {
        let day = Day::at(database, "bradford", &format!("{day}T09:30:00Z")).await;
        let [worker, manager] =
            [Role::SocialWorker, Role::TeamManager].map(|role| day.by(role).any_version());
        Self { day, worker, manager }
    }

    /// A child who has been at home under a care order for two years.
    async fn child(&self, reference: &str) -> String {
        let body = json!({ "reference": reference, "dateOfBirth": "2017-05-04", "socialWorker": "test-social_worker", "team": "north" });
        let child = id(&self.day.by(Role::PanelAdministrator).post("/cases", body).created().await);
        let episode = json!({ "start": "S", "legalStatus": "C2", "placement": "P1" });
        let plan = json!({ "option": "return_home" });
        for (kind, details) in [("episode", episode), ("permanence_plan", plan)] {
            let event = json!({ "kind": kind, "startedOn": "2024-01-08", "details": details });
            self.worker.post(&format!("/cases/{child}/care-events"), event).created().await;
        }
        child
    }

    /// The first child's reason on a list; null if it is not there.
    async fn reason(&self, list: &str) -> Value {
        let rows = self.manager.all(&format!("/overdue-children?list={list}")).await;
        let of_row = |row: &Value| {
            let further = row["furtherReasons"].as_array().cloned().unwrap();
            further.into_iter().chain([row["reason"].clone()])
        };
        rows.iter().flat_map(of_row).find(|it| it["code"] == CODE).unwrap_or_default()
    }

    async fn sign(&self, report: &str) {
        for (user, role) in [(&self.worker, "social_worker"), (&self.manager, "team_manager")] {
            // As on the screens, the list of tasks comes first.
            user.all("/tasks?mine=true").await;
            user.post(&format!("{}/signatures", at(report)), json!({ "role": role })).ok().await;
        }
    }
}

fn at(report: &str) -> String {
    format!("/exception-reports/{report}")
}

fn report(more: &Value) -> Value {
    let mut body =
        json!({ "code": CODE, "reasons": "The parents asked for time.", "plan": "Meet them." });
    body.as_object_mut().unwrap().extend(more.as_object().cloned().unwrap());
    body
}

async fn write(user: &Client, child: &str, more: Value) -> String {
    id(&user.post(&format!("/cases/{child}/exception-reports"), report(&more)).created().await)
}

on_both_databases!(
    async fn a_correction_has_to_be_signed_again(database: &TestDatabase) {
        let team = Team::on(database, "2026-03-02").await;
        let (child, other) = (team.child("CH-1").await, team.child("CH-2").await);
        team.day
            .by(Role::PanelAdministrator)
            .person("test-social_worker", "Jo Marsh")
            .create()
            .await;
        let unsigned = write(&team.worker, &child, json!({})).await;
        let first = write(&team.worker, &child, json!({})).await;
        let replaced = team.worker.get(&at(&unsigned)).ok().await;
        assert_eq!(replaced["withdrawal"]["kind"], "replaced");
        assert_eq!((&replaced["operations"], &replaced["signAs"]), (&json!([]), &json!([])));
        assert_eq!(team.worker.all("/exception-reports?status=awaiting_signatures").await.len(), 1);
        team.sign(&first).await;

        let to_other = format!("/cases/{other}/exception-reports");
        let refused = team.worker.post(&to_other, report(&json!({ "corrects": first }))).await;
        assert_eq!(refused.faults(), [("/corrects".into(), "not_found".into())]);
        let refused = team.worker.post(&to_other, report(&json!({ "plan": " " }))).await;
        assert_eq!(refused.faults(), [("/plan".into(), "required".into())]);
        assert_eq!(team.worker.all("/tasks?code=book_exception_report").await.len(), 1);
        let second = write(&team.worker, &child, json!({ "corrects": first })).await;
        let old = team.worker.get(&at(&first)).ok().await;
        assert_eq!(old["withdrawal"]["replacementId"], second);
        assert_eq!(old["signatures"][0]["name"], "Jo Marsh");
        assert_eq!(team.worker.get(&at(&second)).ok().await["signatures"], json!([]));
        assert!(team.worker.all("/tasks?code=book_exception_report").await.is_empty());
        let again = report(&json!({ "corrects": first }));
        team.worker.post(&format!("/cases/{child}/exception-reports"), again).await.expect(409);

        let team = Team::on(database, "2026-03-03").await;
        let tasks = team.manager.all(&format!("/tasks?code=sign_exception_report&{ALL}")).await;
        let seen = |it: &Value| json!([it["followUp"]["status"], it["followUp"]["completedOn"]]);
        let done = json!(["completed_on_time", "2026-03-02"]);
        assert_eq!(
            json!(Vec::from_iter(tasks.iter().map(seen))),
            json!([done, done, ["open", null]])
        );
        let early = json!({ "role": "social_worker", "signedAt": "2006-03-03T09:00:00Z" });
        let refused = team.worker.post(&format!("{}/signatures", at(&second)), early).await;
        assert_eq!(refused.faults(), [("/signedAt".into(), "out_of_order".into())]);
    }

    async fn a_report_that_is_sent_back_is_its_writers_task(database: &TestDatabase) {
        let team = Team::on(database, "2026-03-02").await;
        let child = team.child("CH-1").await;
        let first = write(&team.worker, &child, json!({})).await;
        let (path, body) = (
            format!("{}/withdrawal", at(&first)),
            json!({ "reason": "The plan needs a date.", "sendBack": true }),
        );
        team.worker.post(&path, &body).await.expect(403);

        let team = Team::on(database, "2026-03-03").await;
        assert_eq!(team.manager.post(&path, &body).ok().await["withdrawal"]["kind"], "sent_back");
        team.manager.post(&path, &body).await.expect(409);
        let signature = json!({ "role": "social_worker" });
        team.worker.post(&format!("{}/signatures", at(&first)), signature).await.expect(409);
        assert!(team.worker.all("/tasks?code=sign_exception_report").await.is_empty());
        assert_eq!(team.reason("overdue").await["step"]["kind"], "write_report");
        let [task] = &team.worker.all("/tasks?mine=true&code=other_action").await[..] else {
            panic!("the writer has not exactly this task")
        };
        assert_eq!(
            task["title"],
            "Correct the exception report of 2 March 2026, which was sent back"
        );
        assert_eq!(team.worker.get(&at(&first)).ok().await["withdrawal"]["reason"], body["reason"]);
        assert_eq!(task["nextOperation"], "createExceptionReport");
        assert_eq!(task["followUp"]["details"]["askedBy"], "test-team_manager");

        let team = Team::on(database, "2026-03-04").await;
        // The row's own step answers the task too.
        let second = write(&team.worker, &child, json!({ "plan": "Meet them by May." })).await;
        let asked = team.manager.all(&format!("/tasks?asked=true&{ALL}")).await;
        assert_eq!(asked[0]["followUp"]["note"], "The report is corrected.");
        assert_eq!(team.reason("overdue").await["step"]["exceptionReportId"], second);
    }

    async fn an_acceptance_that_ends_puts_the_child_back(database: &TestDatabase) {
        let team = Team::on(database, "2026-03-02").await;
        let child = team.child("CH-1").await;
        let first = write(&team.manager, &child, json!({ "acceptedUntil": "2026-09-01" })).await;
        let accepted = team.manager.get(&at(&first)).ok().await;
        assert_eq!(
            (&accepted["status"], &accepted["signAs"]),
            (&json!("no_signature_rule"), &json!([]))
        );
        let second = write(&team.manager, &child, json!({ "acceptedUntil": "2026-04-01" })).await;
        assert_eq!(team.reason("accepted").await["acceptedIn"], second);

        let team = Team::on(database, "2026-03-16").await;
        let why = json!({ "reason": "It was meant for another child." });
        team.manager.post(&format!("{}/withdrawal", at(&second)), why).ok().await;
        assert_eq!(team.reason("accepted").await, Value::Null);
        assert_eq!(team.reason("overdue").await["acceptedEarlierIn"], first);
        let findings = team.manager.all(&format!("/exceptions?code={CODE}")).await;
        assert_eq!(findings[0]["exceptionReportId"], Value::Null);
    }

    async fn a_booked_child_is_not_the_workers_step(database: &TestDatabase) {
        let team = Team::on(database, "2026-03-02").await;
        let child = team.child("CH-1").await;
        let is_my_step = async || {
            let row = team.worker.all("/overdue-children?list=to_do").await.remove(0);
            let mut all = row["furtherReasons"].as_array().unwrap().iter().chain([&row["reason"]]);
            row["isMyStep"] == true && all.any(|it| it["code"] == CODE)
        };
        let first = write(&team.worker, &child, json!({})).await;
        team.sign(&first).await;
        assert!(is_my_step().await);
        let sitting = team.day.by(Role::PanelAdministrator).sitting("2026-03-24").id().await;
        team.worker.booking(&child, &sitting, "exception_report").create().await;
        assert!(text(&team.reason("overdue").await["nextStep"]).starts_with("Wait for the panel"));
        assert!(!is_my_step().await);
    }
);
