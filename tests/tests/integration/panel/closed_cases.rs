//! A closed case accepts no new work, but its past can be corrected. Reopening it ends this.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{booking, case};
use crate::journeys::panel::operations;
use crate::on_both_databases;
use crate::support::{Answered, Callers, Day, id};

const COUNCILS: [(&str, &str, &str); 5] = [
    ("bradford", "permanence_panel", "permanent_fostering_match"),
    ("derby", "permanence_panel", "permanent_fostering_match"),
    ("dudley", "early_permanence_panel", "early_permanence_consideration"),
    ("east-riding", "permanence_panel", "special_guardianship_application"),
    ("somerset", "permanence_panel", "permanent_fostering_match"),
];

fn refused(answer: &Answered, pointer: &str) {
    answer.problem(409, "conflict");
    assert_eq!(answer.faults(), [(pointer.to_owned(), "case_closed".to_owned())]);
}

fn episode(started_on: &str) -> Value {
    json!({ "kind": "episode", "startedOn": started_on, "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } })
}

on_both_databases!(
    async fn new_work_waits_until_the_case_is_reopened(database: &TestDatabase) {
        for (council, panel, request_type) in COUNCILS {
            let day = Day::at(database, council, "2026-03-02T09:30:00Z").await;
            let mut sittings = Vec::new();
            for held_on in ["2026-04-14", "2026-04-21"] {
                let body = json!({ "panel": panel, "heldOn": held_on });
                let made = day.post(Role::PanelAdministrator, "/sittings", &body).created().await;
                sittings.push(id(&made["made"][0]));
            }
            let case = case(&day, "CH-1").await;
            let path = format!("/cases/{case}");
            let events = format!("{path}/care-events");
            let item = booking(&case, &sittings[0], request_type);
            let made = day.post(Role::PanelAdministrator, "/bookings", &item).created().await;
            let item = format!("/bookings/{}", id(&made["booking"]));
            let closure = json!({ "closedOn": "2026-02-20", "reason": "Adopted." });
            let etag = day.get(Role::HeadOfService, &path).await.etag().to_owned();
            let place = format!("{path}/closure");
            day.put(Role::HeadOfService, &place, &closure).if_match(&etag).await.expect(200);

            let again = booking(&case, &sittings[1], request_type);
            refused(&day.post(Role::PanelAdministrator, "/bookings", &again).await, "");
            let to = json!({ "sittingId": sittings[1], "reason": "Later." });
            refused(
                &day.change(Role::PanelAdministrator, &item, &format!("{item}/relocation"), &to)
                    .await,
                "",
            );
            refused(
                &day.post(Role::SocialWorker, &events, episode("2026-02-21")).await,
                "/startedOn",
            );
            refused(
                &day.post(Role::PanelAdministrator, &format!("{path}/tracker-entries"), json!({}))
                    .await,
                "",
            );
            // Its past can be corrected, and what was booked before can be settled.
            day.post(Role::SocialWorker, &events, episode("2026-02-20")).await.expect(201);
            let why = json!({ "reason": "The child was adopted." });
            day.change(Role::PanelAdministrator, &item, &format!("{item}/withdrawal"), &why)
                .await
                .expect(200);
            let page = day.get(Role::HeadOfService, "/exceptions").ok().await;
            assert_eq!(page["items"], json!([]), "{page}");

            let why = json!({ "reason": "The adoption order was refused." });
            let reopening = format!("{path}/reopening");
            let open =
                day.change(Role::SocialWorker, &path, &reopening, &why).await.expect(200).json();
            assert_eq!(
                (&open["status"], &open["closedOn"], &open["closedReason"]),
                (&json!("open"), &json!(null), &json!(null))
            );
            day.change(Role::SocialWorker, &path, &reopening, &why).await.problem(409, "conflict");
            day.post(Role::PanelAdministrator, "/bookings", &again).await.expect(201);
            day.post(Role::SocialWorker, &events, episode("2026-02-21")).await.expect(201);

            let done = operations(&day, &case).await;
            assert!(
                done.iter().any(|one| one == "closeCase")
                    && done.iter().any(|one| one == "reopenCase"),
                "{done:?}"
            );
            let history = day
                .get(Role::HeadOfService, &format!("{path}/history?limit=200"))
                .await
                .expect(200);
            for reason in ["Adopted.", "The adoption order was refused."] {
                assert!(history.text.contains(reason), "{}", history.text);
            }
        }
    }
);
