//! A record that passes through its released Rust form loses nothing, and is stored as releases stored it.

use permanence_api::auth::Role;
use permanence_api::cases::access::record::CaseAccess;
use permanence_api::cases::access::store::{case_access_get, case_access_update_in_txn};
use permanence_api::panel::minutes::record::MinutesItem;
use permanence_api::panel::minutes::store::{minutes_get, minutes_update_in_txn};
use permanence_api::store::{Conn, Tx};
use permanence_core::CouncilCode;
use serde_json::{Value, json};
use uuid::Uuid;

use super::sitting::{ADMINISTRATOR, HEAD, Sitting};
use crate::on_both_databases;
use crate::support::{Callers, Day, NOW, id};

const ROWS: &str = "SELECT granted_by AS line FROM case_access ORDER BY person";
const EVENTS: &str = "SELECT document AS line FROM audit_events \
    WHERE subject_kind = 'case_access' AND document IS NOT NULL ORDER BY seq";

fn uuid(record: &Value) -> Uuid {
    id(record).parse().unwrap()
}

on_both_databases!(
    async fn access_that_ends_with_a_post_keeps_its_stored_form(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let head = day.by(HEAD).any_version();
        let case = day.by(ADMINISTRATOR).case("CH-1").set("socialWorker", "sw-1").id().await;
        let restriction = format!("/cases/{case}/restriction");
        head.put(&restriction, json!({ "restricted": true, "reason": "Known to staff." }))
            .ok()
            .await;
        let grant = json!({ "person": "sw-2", "reason": "Covers a leave." });
        head.post(&format!("/cases/{case}/access"), grant).created().await;

        let stored = ["with-post:test-head_of_service", "test-head_of_service"];
        assert_eq!(database.lines(ROWS).await, stored);
        let events = database.lines(EVENTS).await;
        let before = head.get(&restriction).ok().await;
        let store = database.store().await;
        for (index, ends_with_post) in [true, false].into_iter().enumerate() {
            let view = &before["access"][index];
            assert_eq!(view["grantedBy"], "test-head_of_service");
            assert_eq!(view["endsWithPost"], ends_with_post);

            let (council, access_id): (CouncilCode, Uuid) = ("derby".parse().unwrap(), uuid(view));
            let read =
                async |conn: &mut Conn| case_access_get(conn, &council, access_id.into()).await;
            let released: CaseAccess = store.read(read).await.unwrap().unwrap();
            assert_eq!(released.granted_by, stored[index]);
            assert_eq!(released.ends_with_post(), ends_with_post);
            // The hash of an event covers this text.
            assert_eq!(serde_json::to_string(&released).unwrap(), events[index]);

            let expected = CaseAccess { version: 2, ..released.clone() };
            let write =
                async move |tx: &mut Tx| case_access_update_in_txn(tx, &council, released).await;
            assert_eq!(store.write(write).await.unwrap(), Some(expected));
        }
        assert_eq!(database.lines(ROWS).await, stored);
    }

    async fn a_grant_is_read_as_it_was_returned_for_any_caller(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        let case = day.by(ADMINISTRATOR).case("CH-1").id().await;
        let head = day.app.user("derby", "with-post:head-1", HEAD, &[]);
        let grant = json!({ "person": "sw-2", "reason": "Covers a leave." });
        let given = head.post(&format!("/cases/{case}/access"), grant).created().await;
        let read = &head.all("/case-access").await[0];
        for field in ["grantedBy", "endsWithPost"] {
            assert_eq!(given[field], read[field], "{field}");
        }
    }

    async fn a_change_of_released_minutes_keeps_the_wordings_of_a_hold(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let hold = json!({ "caseId": sitting.cases[1], "reason": "The Quibble inquiry." });
        sitting.post(Role::DataProtectionOfficer, "/holds", hold).created().await;
        let drafts = format!("{}/minutes", sitting.path);
        let drafted = sitting.day.post(ADMINISTRATOR, &drafts, json!({})).created().await;
        let minutes_id = uuid(&drafted["minutes"]);
        for advice in ["Counsel objects.", "Counsel agrees."] {
            let entries = json!([{ "bookingId": sitting.bookings[1], "privileged": advice }]);
            sitting
                .patch(HEAD, &format!("/minutes/{minutes_id}"), json!({ "entries": entries }))
                .ok()
                .await;
        }

        let council: CouncilCode = "bradford".parse().unwrap();
        let write = async move |tx: &mut Tx| {
            let mut minutes = minutes_get(tx, &council, minutes_id.into()).await?.unwrap();
            minutes.content.closing = Some("The chair thanked the panel.".to_owned());
            // As in code for 0.3.0: this compiles only if every field is public.
            let without_time = |item| MinutesItem { starts_at: None, ..item };
            minutes.content.items = minutes.content.items.into_iter().map(without_time).collect();
            minutes_update_in_txn(tx, &council, minutes).await
        };
        database.store().await.write(write).await.unwrap().unwrap();

        let content = database.lines("SELECT CAST(content AS TEXT) AS line FROM minutes").await;
        for text in ["Counsel objects.", "Counsel agrees.", "The chair thanked the panel."] {
            assert!(content[0].contains(text), "{text}");
        }
    }
);
