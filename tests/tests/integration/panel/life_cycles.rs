//! Calls in any order leave each record in a state that the table of its life cycle in `core` allows.

use std::fmt::Debug;

use permanence_api::auth::Role;
use permanence_core::life_cycle::{
    BookingMove, BookingState, DecisionMove, DecisionState, LifeCycle, MinutesMove, MinutesState,
    PaperMove, PaperState, TaskMove, TaskState,
};
use reqwest::Method;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::journeys::panel::follow_ups;
use crate::on_both_databases;
use crate::support::{Callers, Day, Random, text};

/// Sends calls in random order. Each must either make its move of the table or change nothing, and a move that the table does
/// not contain is refused as a conflict.
async fn walk<S: LifeCycle + Debug>(
    seed: u64,
    steps: usize,
    moves: &[S::Move],
    state: impl AsyncFn() -> S,
    call: impl AsyncFn(S::Move) -> u16,
) -> usize
where
    S::Move: Debug,
{
    let (mut random, mut made) = (Random::of(seed), 0);
    for _ in 0..steps {
        let (before, wanted) = (state().await, *random.one_of(moves));
        let status = call(wanted).await;
        let after = state().await;
        match before.after(wanted) {
            Some(next) if status < 300 => {
                assert_eq!(after, next, "{before:?} {wanted:?}");
                made += 1;
            }
            Some(_) => assert_eq!(after, before, "{wanted:?} was refused with {status}"),
            None => assert_eq!((status, after), (409, before), "{wanted:?}"),
        }
    }
    made
}

/// Bradford's panel on the day of a sitting, with what the calls need.
struct Panel {
    day: Day,
    sitting: String,
}

impl Panel {
    async fn on(database: &TestDatabase) -> Self {
        let day = Day::at(database, "bradford", "2026-03-24T15:00:00Z").await;
        let body = json!({ "heldOn": "2026-03-24", "startTime": "13:00" });
        let made = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
        let sitting = text(&made["made"][0]["id"]);
        let path = format!("/sittings/{sitting}");
        let there = ["head_of_service", "through_care_service_manager", "iro_manager"];
        let there = there.map(|role| json!({ "role": role, "capacity": "member" }));
        let list = json!({ "chair": "head_of_service", "present": there });
        let panel = Self { day, sitting };
        let put = (Method::PUT, format!("{path}/attendance"));
        assert_eq!(panel.send(&path, put, &list).await, 200);
        panel
    }

    /// Sends a change of the current version of a record, and returns the status.
    async fn send(&self, record: &str, (method, path): (Method, String), body: &Value) -> u16 {
        let read = self.day.get(Role::HeadOfService, record).await.expect(200);
        self.send_as(read.etag(), (method, path), body).await
    }

    async fn send_as(&self, etag: &str, (method, path): (Method, String), body: &Value) -> u16 {
        let roles = [Role::HeadOfService, Role::PanelAdministrator];
        let token = self.day.app.mint("test", &["bradford"], &roles, &[], 3600);
        let patches = method == Method::PATCH;
        let call = self.day.app.ask(method, &self.day.path(&path)).token(&token).if_match(etag);
        let call = if patches { call.merge_patch(body) } else { call.json(body) };
        call.send().await.status
    }

    async fn read(&self, path: &str) -> Value {
        self.day.get(Role::HeadOfService, path).ok().await
    }

    /// Books the case of another child.
    async fn book(&self, reference: &str) -> String {
        let case = self.day.by(Role::HeadOfService).case(reference).id().await;
        self.day
            .by(Role::PanelAdministrator)
            .booking(&case, &self.sitting, "residential_match")
            .id()
            .await
    }

    /// Records a decision with an action, and returns its id.
    async fn decide(&self) -> String {
        let path = format!("/bookings/{}", self.book("CH-1").await);
        let at = format!("{path}/decision");
        self.day.change(Role::PanelChair, &path, &at, &decision()).await.expect(201);
        text(&self.read(&path).await["booking"]["decisionId"])
    }
}

fn decision() -> Value {
    json!({ "outcome": "approved", "rationale": "It meets the child's needs.", "consensus": "reached",
        "actions": [{ "action": "tell_the_child", "dueOn": "2026-04-01" }] })
}

on_both_databases!(
    async fn a_booking_changes_only_as_its_table_says(database: &TestDatabase) {
        let panel = Panel::on(database).await;
        let moves = [
            BookingMove::Withdraw,
            BookingMove::Defer,
            BookingMove::Adjourn,
            BookingMove::Relocate,
            BookingMove::Decide,
            BookingMove::Reopen,
            BookingMove::Keep,
            BookingMove::Relocate,
            BookingMove::Decide,
        ];
        let mut made = 0;
        for seed in 1..=4 {
            let path = format!("/bookings/{}", panel.book(&format!("CH-{seed}")).await);
            let state = async || match panel.read(&path).await["booking"]["status"]
                .as_str()
                .expect("a status")
            {
                "listed" => BookingState::Listed,
                "removed_from_list" => BookingState::RemovedFromList,
                "deferred" => BookingState::Deferred,
                "withdrawn" => BookingState::Withdrawn,
                "decided" => BookingState::Decided,
                other => panic!("{other}"),
            };
            made += walk(seed, 12, &moves, state, async |wanted| {
                let reason = json!({ "reason": "The carers asked for it." });
                let (what, body) = match wanted {
                    BookingMove::Withdraw => ("withdrawal", reason),
                    BookingMove::Defer => ("deferral", reason),
                    BookingMove::Adjourn => ("adjournment", reason),
                    BookingMove::Relocate => (
                        "relocation",
                        json!({ "sittingId": panel.sitting, "reason": "There is room." }),
                    ),
                    BookingMove::Decide => ("decision", decision()),
                    BookingMove::Keep => (
                        "removal-override",
                        json!({ "requestedBy": "team_manager", "decidedBy": "head_of_service",
                        "reason": "The papers are on their way." }),
                    ),
                    _ => {
                        let decided = panel.read(&path).await["booking"]["decisionId"].clone();
                        let Some(decided) = decided.as_str() else { return 409 };
                        let decided = format!("/decisions/{decided}");
                        return panel
                            .send(
                                &decided,
                                (Method::POST, format!("{decided}/withdrawal")),
                                &reason,
                            )
                            .await;
                    }
                };
                panel.send(&path, (Method::POST, format!("{path}/{what}")), &body).await
            })
            .await;
        }
        assert!(made >= 8, "only {made} moves were made");
    }

    async fn decisions_actions_papers_and_minutes_change_only_as_their_tables_say(
        database: &TestDatabase,
    ) {
        let panel = Panel::on(database).await;
        let reason = json!({ "reason": "It was a mistake." });
        let path = format!("/decisions/{}", panel.decide().await);
        let action = async || {
            follow_ups(&panel.read(&path).await, "action")
                .into_iter()
                .find(|one| one["code"] == "tell_the_child")
                .cloned()
                .expect("the action")
        };
        let moves = [
            TaskMove::Edit,
            TaskMove::Complete,
            TaskMove::Reopen,
            TaskMove::Cancel,
            TaskMove::Complete,
        ];
        let state = async || match action().await["status"].as_str().expect("a status") {
            "open" | "overdue" => TaskState::Open,
            "cancelled" => TaskState::Cancelled,
            _ => TaskState::Completed,
        };
        let made = walk(3, 14, &moves, state, async |wanted| {
            let action = action().await;
            let (id, etag) = (text(&action["id"]), text(&action["etag"]));
            let (call, body) = match wanted {
                TaskMove::Edit => (
                    (Method::PATCH, format!("/follow-ups/{id}")),
                    json!({ "remindOn": "2026-03-27" }),
                ),
                TaskMove::Complete => {
                    ((Method::POST, format!("/follow-ups/{id}/completion")), json!({}))
                }
                TaskMove::Cancel => {
                    ((Method::POST, format!("/follow-ups/{id}/cancellation")), reason.clone())
                }
                TaskMove::Reopen => {
                    ((Method::POST, format!("/follow-ups/{id}/reopening")), reason.clone())
                }
            };
            panel.send_as(&etag, call, &body).await
        })
        .await;
        assert!(made >= 3, "only {made} moves were made");

        let minutes = json!({});
        let minutes = panel
            .day
            .post(
                Role::PanelAdministrator,
                &format!("/sittings/{}/minutes", panel.sitting),
                &minutes,
            )
            .created()
            .await;
        let at = format!("/minutes/{}", text(&minutes["minutes"]["id"]));
        let state =
            async || match panel.read(&at).await["minutes"]["status"].as_str().expect("a status") {
                "draft" => MinutesState::Draft,
                "approved" => MinutesState::Approved,
                "distributed" => MinutesState::Distributed,
                _ => MinutesState::Superseded,
            };
        let moves = [MinutesMove::Edit, MinutesMove::Distribute, MinutesMove::Approve];
        let made = walk(2, 10, &moves, state, async |wanted| {
            let (call, body) = match wanted {
                MinutesMove::Edit => (
                    (Method::PATCH, at.clone()),
                    json!({ "closing": "The chair thanked everyone." }),
                ),
                MinutesMove::Approve => (
                    (Method::POST, format!("{at}/approval")),
                    json!({ "onBehalfOf": "Rowan Ashdown" }),
                ),
                _ => (
                    (Method::POST, format!("{at}/distribution")),
                    json!({ "sentTo": ["social_worker"] }),
                ),
            };
            panel.send(&at, call, &body).await
        })
        .await;
        assert!(made >= 2, "only {made} moves were made");

        let state = async || match panel.read(&path).await["status"].as_str() {
            Some("withdrawn") => DecisionState::Withdrawn,
            _ => DecisionState::InForce,
        };
        let item = text(&panel.read(&path).await["bookingId"]);
        let made =
            walk(1, 5, &[DecisionMove::Withdraw, DecisionMove::Ratify], state, async |wanted| {
                let (what, body) = match wanted {
                    DecisionMove::Withdraw => ("withdrawal", reason.clone()),
                    DecisionMove::Ratify => {
                        ("ratification", json!({ "bookingId": item, "decision": decision() }))
                    }
                };
                panel.send(&path, (Method::POST, format!("{path}/{what}")), &body).await
            })
            .await;
        assert_eq!(made, 1);

        let item = format!("/bookings/{item}");
        let paper = json!({ "document": "long_term_fostering_matching_report", "submittedBy": "social_worker" });
        let view = panel
            .day
            .post(Role::PanelAdministrator, &format!("{item}/papers"), &paper)
            .created()
            .await;
        let paper = text(&view["papers"][0]["id"]);
        let state =
            async || match panel.read(&item).await["papers"].as_array().expect("papers").len() {
                0 => PaperState::Withdrawn,
                _ => PaperState::Received,
            };
        let call = async |_| {
            panel.send_as("*", (Method::POST, format!("/papers/{paper}/withdrawal")), &reason).await
        };
        assert_eq!(walk(1, 3, &[PaperMove::Withdraw], state, call).await, 1);
    }
);
