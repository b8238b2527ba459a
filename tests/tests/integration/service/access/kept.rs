//! A save keeps what its caller cannot read, and old events are filtered.

use permanence_api::auth::{Right, Role, reach};
use permanence_api::store::audit::audit_record_in_txn;
use permanence_api::store::audit::record::{Actor, Event};
use permanence_api::store::{Store, StoreError, Tx};
use serde_json::{Value, json};

use super::sitting::{ADMINISTRATOR, HEAD, Sitting};
use crate::on_both_databases;
use crate::support::{Callers, NOW, text};

on_both_databases!(
    async fn a_hidden_interest_follows_its_person_through_saves(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let interests = json!([{ "bookingId": sitting.bookings[0], "interest": "Her aunt.", "standsDown": true }]);
        let member = |person: &str| json!({ "role": "iro_manager", "capacity": "member", "personRef": person });
        let (aunt, other) = (member("test-panel_member"), member("other"));
        let mut declared = aunt.clone();
        declared["interests"] = interests.clone();
        let presenter = json!({ "role": "social_worker", "capacity": "presenter", "bookingId": sitting.bookings[0] });
        sitting.save(HEAD, json!([declared, other, presenter])).await;

        let list = sitting.save(ADMINISTRATOR, json!([other, aunt])).await;
        assert_eq!((&list[0]["interests"], &list[1]["interests"]), (&json!([]), &interests));
        assert_eq!(list[2]["bookingId"], sitting.bookings[0]);

        let list = sitting.save(ADMINISTRATOR, json!([other])).await;
        assert_eq!((&list[2]["absent"], &list[2]["interests"]), (&json!(true), &interests));
        sitting
            .day
            .get(Role::PanelMember, &format!("/cases/{}", sitting.cases[1]))
            .await
            .expect(404);

        let list = sitting.save(ADMINISTRATOR, json!([aunt])).await;
        assert_eq!((list.as_array().map(Vec::len), &list[0]["interests"]), (Some(2), &interests));
        let history = sitting.day.get(HEAD, &format!("/cases/{}/history", sitting.cases[0])).await;
        assert!(history.text.contains("Her aunt."));

        let list = sitting.save(HEAD, json!([aunt])).await;
        assert_eq!((list.as_array().map(Vec::len), &list[0]["interests"]), (Some(1), &json!([])));
    }

    async fn a_change_of_minutes_keeps_the_wordings_of_a_hold(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let hold = json!({ "caseId": sitting.cases[1], "reason": "The Quibble inquiry." });
        sitting.post(Role::DataProtectionOfficer, "/holds", hold).created().await;
        let drafts = format!("{}/minutes", sitting.path);
        let drafted = sitting.day.post(ADMINISTRATOR, &drafts, json!({})).created().await;
        let path = format!("/minutes/{}", text(&drafted["minutes"]["id"]));
        for advice in ["Counsel objects.", "Counsel agrees."] {
            let entries = json!([{ "bookingId": sitting.bookings[1], "privileged": advice }]);
            sitting.patch(HEAD, &path, json!({ "entries": entries })).ok().await;
        }
        sitting.patch(HEAD, &path, json!({ "closing": "The chair thanked the panel." })).ok().await;

        let content = database.lines("SELECT CAST(content AS TEXT) AS line FROM minutes").await;
        for text in ["Counsel objects.", "Counsel agrees.", "The chair thanked the panel."] {
            assert!(content[0].contains(text), "{text}");
        }
    }

    async fn an_old_event_does_not_show_interests_in_other_children(database: &TestDatabase) {
        let sitting = Sitting::held(database).await;
        let (case, booking) = (&sitting.cases[1], &sitting.bookings[1]);
        let interests = json!([
            { "bookingId": sitting.bookings[0], "interest": "Her aunt.", "standsDown": true },
            { "bookingId": booking, "interest": "His teacher.", "standsDown": false },
        ]);
        let stored_earlier = Event {
            council: permanence_core::CouncilCode::new("bradford").expect("a code"),
            occurred_at: NOW.parse().expect("a time"),
            actor: Actor { id: "somebody".to_owned(), role: None },
            operation: "recordAttendance".to_owned(),
            subject_kind: "attendance",
            subject_id: booking.parse().ok(),
            subject_version: Some(2),
            case_id: case.parse().ok(),
            after_document: Some(
                json!({ "bookingId": booking, "attendance": [{ "details": { "interests": interests } }] }),
            ),
            why: None,
            request_id: None,
        };
        let store = Store::connect(database.url()).await.expect("the database opens");
        let write = async move |tx: &mut Tx| {
            audit_record_in_txn(tx, stored_earlier);
            Ok::<_, StoreError>(())
        };
        store.write(write).await.expect("the event is written");
        for part in ["history", "as-of?at=2026-03-24T15:00:00Z", "export", "export/page"] {
            let shown =
                sitting.day.get(HEAD, &format!("/cases/{case}/{part}")).await.expect(200).text;
            assert!(shown.contains("His teacher.") && !shown.contains("Her aunt."), "{part}");
        }
    }

    async fn an_auditor_finds_refusals_and_is_audited_too(database: &TestDatabase) {
        let Sitting { day, cases, bookings, .. } = Sitting::held(database).await;
        day.get(ADMINISTRATOR, &format!("/bookings/{}", bookings[0])).await.expect(404);
        day.get(ADMINISTRATOR, &format!("/cases/{}/facts/complexNeeds", cases[1]))
            .await
            .expect(404);
        day.get(Role::PerformanceAnalyst, "/cases").await.expect(403);
        let refused = day.get(Role::Auditor, "/audit-events?refusedOnly=true").await.json();
        let refused = refused["items"]
            .as_array()
            .expect("items")
            .iter()
            .map(|one| json!([one["operation"], one["caseId"]]));
        assert_eq!(
            refused.collect::<Value>(),
            json!([["getBooking", cases[0]], ["listCases", null]])
        );
        assert_eq!(
            day.get(HEAD, &format!("/cases/{}/export", cases[0])).await.json()["readers"],
            json!([])
        );

        let (mut path, mut kinds) = (Some("/audit-events?limit=1".to_owned()), Vec::new());
        while let Some(next) = path {
            let page = day.get(Role::Auditor, &next).ok().await;
            kinds.push(text(&page["items"][0]["subjectKind"]));
            assert!(kinds.len() < 200, "the list has no end");
            path = page["nextCursor"]
                .as_str()
                .map(|cursor| format!("/audit-events?limit=1&cursor={cursor}"));
        }
        assert_eq!(kinds.last().map(String::as_str), Some("audit_log"));
    }

    async fn a_hidden_case_named_by_its_reference_or_external_id_is_a_refused_attempt(
        database: &TestDatabase,
    ) {
        let sitting = Sitting::held(database).await;
        let (day, hidden) = (&sitting.day, &sitting.cases[0]);
        let external = json!([{ "system": "case_system", "id": "4711" }]);
        sitting
            .patch(HEAD, &format!("/cases/{hidden}"), json!({ "externalRefs": external }))
            .await
            .expect(200);
        for reference in ["CH-1", "CH-2", "CH-9"] {
            day.get(ADMINISTRATOR, &format!("/cases?reference={reference}")).await.expect(200);
            day.post(ADMINISTRATOR, "/cases/searches", json!({ "reference": reference }))
                .await
                .expect(200);
        }
        day.post(ADMINISTRATOR, "/cases", json!({ "reference": "CH-3", "externalRefs": external }))
            .await
            .expect(409);
        let refused = day.get(Role::Auditor, "/audit-events?refusedOnly=true").await.json();
        let refused = refused["items"]
            .as_array()
            .expect("items")
            .iter()
            .map(|one| json!([one["operation"], one["caseId"]]));
        assert_eq!(
            refused.collect::<Value>(),
            json!([["listCases", hidden], ["searchCases", hidden], ["createCase", hidden]])
        );
    }
);

/// Timelines and facts rely on the first two pairs; the response to a change relies on the others.
#[test]
fn a_permission_comes_with_the_one_to_read_what_it_shows() {
    use Right::*;
    for (held, needed) in [
        (CasesRead, PanelRead),
        (CasesRead, FormsRead),
        (CasesWrite, CasesRead),
        (ImportsWrite, CasesRead),
        (PanelBook, PanelRead),
        (PanelManage, PanelRead),
        (PanelDecide, PanelRead),
        (PanelRecord, PanelRead),
        (ActionsWrite, PanelRead),
        (FormsWrite, FormsRead),
        (LegalAdvice, PanelRead),
        (ExceptionsWrite, ExceptionsRead),
        (TrackersWrite, ExceptionsRead),
    ] {
        for role in Role::ALL {
            let (held, needed) = (reach(*role, held), reach(*role, needed));
            assert!(needed.council || needed.and(held) == needed, "{role:?}");
        }
    }
}
