//! Siblings on one item share what is about their carers only if these are known to be the same.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Derby, admission, episode};
use crate::on_both_databases;
use crate::support::id;

fn has_finding(booking: &Value, code: &str) -> bool {
    booking["findings"].as_array().unwrap().iter().any(|it| it["code"] == code)
}

on_both_databases!(
    async fn the_booking_asks_until_the_records_say_who_the_carers_are(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let her = day.child("Wren", json!({ "carers": "Robin Heath" })).await;
        let hers = day.book(&her, &sitting, json!({})).await;
        day.report_on_carers(&her, "Robin Heath").await;
        let his = day
            .book(&day.child("Ash", json!({})).await, &sitting, json!({ "withBookingId": hers }))
            .await;
        let stated = json!({ "withBookingId": hers, "sameCarers": true });
        // Whether the booking has the carers' report, and whether it asks.
        let state = async |day: &Derby, id: &str| {
            let booking = day.clerk.get(&format!("/bookings/{id}")).ok().await;
            (booking["papersComplete"] == true, has_finding(&booking, "same_carers_unknown"))
        };
        assert_eq!(state(&day, &his).await, (false, true));
        day.sync("Ash", json!({ "carers": "Jo Marsh" })).await;
        assert_eq!(state(&day, &his).await, (false, false));
        day.sync("Ash", json!({ "carers": "robin heath" })).await;
        assert_eq!(state(&day, &his).await, (true, false));
        let third = day.book(&day.child("Kit", json!({})).await, &sitting, stated).await;
        assert!(state(&day, &third).await.0);

        let first = day
            .book(&day.child("Fern", json!({ "carers": "Not known" })).await, &sitting, json!({}))
            .await;
        let second = day
            .book(
                &day.child("Moss", json!({ "carers": "Not known" })).await,
                &sitting,
                json!({ "withBookingId": first }),
            )
            .await;
        assert_eq!(state(&day, &second).await, (false, true));

        let day = Derby::on(database, "2026-03-04").await;
        let moved = [admission(Some(("2026-03-03", "X1"))), episode("2026-03-03", "P", "U6", None)];
        day.sync("Ash", json!({ "carers": "robin heath", "careEvents": moved })).await;
        day.sync("Kit", json!({ "careEvents": moved })).await;
        assert_eq!([state(&day, &his).await, state(&day, &third).await], [(false, true); 2]);
    }

    async fn nothing_of_one_child_reaches_the_carers_or_the_worker_of_the_other(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let (her, him) = (
            day.child("Wren", json!({ "carers": "Robin Heath" })).await,
            day.child("Ash", json!({})).await,
        );
        let hers = day.book(&her, &sitting, json!({})).await;
        let his = day.book(&him, &sitting, json!({ "withBookingId": hers })).await;
        day.report_on_carers(&her, "Robin Heath").await;
        day.report_on_carers(&him, "Jo Marsh").await;
        day.clerk.person("carer", "Robin Heath").set("kind", "carer").create().await;

        let day = Derby::on(database, "2026-03-25").await;
        day.attend(&sitting, &[json!({ "role": "foster_carer", "capacity": "presenter", "personRef": "carer", "bookingId": hers })]).await;
        day.approve(&hers, "She is settled.").await;
        day.approve(&his, "He is in trouble at school.").await;
        let minutes = day.minute(&sitting, &hers, "She has told her therapist.").await;
        assert_eq!(
            day.clerk.get(&minutes).ok().await["entries"][1]["discussion"],
            "She has told her therapist."
        );
        let letters = day.clerk.tasks("kind=letter").await;
        let letter = |case: &str| {
            format!("/letters/{}/page", id(letters.iter().find(|it| it["caseId"] == case).unwrap()))
        };
        let page = day.clerk.get(&letter(&her)).await.text;
        assert!(page.contains("Robin Heath") && !page.contains("school"), "{page}");
        for path in [
            letter(&him),
            format!("{minutes}/page"),
            minutes,
            format!("/sittings/{sitting}/agenda"),
        ] {
            let text = day.worker("sw-Ash").get(&path).await.expect(200).text;
            assert!(
                text.contains("Ash") && !text.contains("Robin") && !text.contains("therapist"),
                "{path}: {text}"
            );
        }
        day.restrict(&her).await;
        assert!(
            !day.head
                .get(&format!("/cases/{him}/export"))
                .await
                .expect(200)
                .text
                .contains("therapist")
        );
    }

    async fn one_decision_for_three_homes_warns_and_gives_no_letter_about_all(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let middle = day.child("Kit", json!({})).await;
        let first = day.book(&middle, &sitting, json!({})).await;
        let mut last = String::new();
        for (name, carer) in [("Wren", "Robin Heath"), ("Ash", "Jo Marsh")] {
            let case = day.child(name, json!({ "carers": carer })).await;
            last = day
                .book(&case, &sitting, json!({ "withBookingId": first, "sameCarers": true }))
                .await;
            let content = json!({ "fosterCarerNames": [carer], "childName": name });
            day.clerk
                .post(
                    &format!("/cases/{case}/form-submissions"),
                    json!({ "form": "agency_ssw_report", "content": content }),
                )
                .created()
                .await;
        }
        let day = Derby::on(database, "2026-03-25").await;
        day.attend(&sitting, &[]).await;
        let decision =
            json!({ "outcome": "approved", "rationale": "Settled.", "forSiblings": true });
        let made = day
            .user("chair", Role::PanelChair)
            .post(&format!("/bookings/{last}/decision"), decision)
            .created()
            .await;
        assert!(has_finding(&made, "decided_for_other_carers"), "{made}");
        let letters = day.clerk.tasks(&format!("kind=letter&caseId={middle}")).await;
        for path in
            [format!("/letters/{}/page", id(&letters[0])), format!("/cases/{middle}/export")]
        {
            let text = day.head.get(&path).await.expect(200).text;
            assert!(!text.contains("Wren") && !text.contains("Ash"), "{path}: {text}");
        }
    }

    async fn a_worker_attends_for_their_own_item_even_if_a_sibling_moves(database: &TestDatabase) {
        let day = Derby::on(database, "2026-03-02").await;
        let (sitting, next) = (
            day.clerk.sitting("2026-03-25").id().await,
            day.clerk.sitting("2026-04-29").id().await,
        );
        let hers = day.book(&day.child("Wren", json!({})).await, &sitting, json!({})).await;
        let his = day
            .book(&day.child("Ash", json!({})).await, &sitting, json!({ "withBookingId": hers }))
            .await;
        let other = day.book(&day.child("Kit", json!({})).await, &sitting, json!({})).await;
        let is_presented = async |booking: &str| {
            let agenda = day.clerk.get(&format!("/sittings/{sitting}/agenda")).ok().await;
            let entry =
                agenda["entries"].as_array().unwrap().iter().find(|it| it["bookingId"] == booking);
            !entry.unwrap()["presenters"].as_array().unwrap().is_empty()
        };
        let mut worker =
            json!({ "role": "social_worker", "capacity": "presenter", "personRef": "sw-Wren" });
        day.attend(&sitting, &[worker.clone()]).await;
        assert_eq!(
            [is_presented(&hers).await, is_presented(&his).await, is_presented(&other).await],
            [true, true, false]
        );
        worker["bookingId"] = json!(hers);
        day.attend(&sitting, &[worker]).await;
        day.clerk
            .post(
                &format!("/bookings/{hers}/relocation"),
                json!({ "sittingId": next, "reason": "She is ill." }),
            )
            .ok()
            .await;
        assert_eq!([is_presented(&his).await, is_presented(&other).await], [true, false]);
    }
);
