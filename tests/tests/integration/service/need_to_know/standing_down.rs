//! A person who stands down loses the child at every sitting.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{CHAIR, Derby, appoint, attendance, heard};
use crate::databases::TestDatabase;
use crate::on_both_databases;

/// The usual list, on which the person in this place stands down for a booking.
fn without(place: usize, booking: &str) -> Value {
    let mut list = attendance(&[]);
    list["present"][place]["interests"] =
        json!([{ "bookingId": booking, "interest": "Knows the carers.", "standsDown": true }]);
    list
}

/// Books the child and Ash for 29 April. Returns the sitting and both bookings.
async fn booked_again(database: &TestDatabase, case: &str) -> [String; 3] {
    let day = Derby::on(database, "2026-04-01").await;
    let sitting = day.clerk.sitting("2026-04-29").id().await;
    let other = day.child("Ash", json!({})).await;
    day.report_on_carers(case, "Robin Heath").await;
    day.report_on_carers(&other, "Jo Marsh").await;
    let own = day.book(case, &sitting, json!({})).await;
    let others = day.book(&other, &sitting, json!({})).await;
    [sitting, own, others]
}

on_both_databases!(
    async fn a_member_who_stood_down_does_not_get_the_child_with_the_next_booking(
        database: &TestDatabase,
    ) {
        let [case, first, booking, _] = heard(database).await;
        let day = Derby::on(database, "2026-03-25").await;
        let term =
            json!({ "role": "iro_representative", "name": "Kit Harrow", "personRef": "member" });
        day.clerk.post("/members", term).created().await;
        day.clerk.attend(&first, &without(1, &booking)).await;
        let minutes = day.minute(&first, &booking, "The aunt was discussed.").await;
        let [second, again, others] = booked_again(database, &case).await;

        let day = Derby::on(database, "2026-04-02").await;
        let member = day.user("member", Role::PanelMember);
        let path = format!("/cases/{case}");
        member.get(&path).await.expect(404);
        member.get(&format!("/bookings/{again}")).await.expect(404);
        member.get(&format!("/bookings/{others}")).ok().await;
        assert!(!member.get(&minutes).await.text.contains("The aunt"));
        assert!(day.open_to(&case, "member").await.is_empty());
        let sitting = format!("/sittings/{second}");
        assert_eq!(
            day.clerk.get(&sitting).ok().await["stoodDownBefore"],
            json!([{ "bookingId": again, "personRef": "member", "name": "Kit Harrow", "sittingId": first }])
        );
        assert_eq!(member.get(&sitting).ok().await["stoodDownBefore"], json!([]));

        let loan = json!({ "person": "member", "loan": "read", "untilAt": "2026-04-03T09:00:00Z", "reason": "A complaint." });
        day.head.post(&format!("{path}/access"), loan).created().await;
        member.get(&path).ok().await;

        let day = Derby::on(database, "2026-04-04").await;
        let member = day.user("member", Role::PanelMember);
        member.get(&path).await.expect(404);
        day.attend(&first, &[]).await;
        member.get(&path).ok().await;
        assert_eq!(day.clerk.get(&sitting).ok().await["stoodDownBefore"], json!([]));
    }

    async fn a_chair_who_stands_down_loses_the_earlier_hearing_and_approves_the_other_minutes(
        database: &TestDatabase,
    ) {
        appoint(&Derby::on(database, "2026-03-01").await, "chair", "2026-01-01", None).await;
        let [case, _, earlier, _] = heard(database).await;
        let [sitting, own, others] = booked_again(database, &case).await;

        let day = Derby::on(database, "2026-04-29").await;
        let chair = day.user("chair", Role::PanelChair);
        let mut list = without(0, &own);
        let deputy =
            json!({ "role": CHAIR, "capacity": "member", "personRef": "deputy", "bookingId": own });
        list["present"].as_array_mut().unwrap().push(deputy);
        day.clerk.attend(&sitting, &list).await;
        let decision = json!({ "outcome": "approved", "rationale": "She is settled." });
        let deputy = day.user("deputy", Role::PanelChair);
        deputy.post(&format!("/bookings/{own}/decision"), decision).created().await;
        day.approve(&others, "He is settled.").await;
        let minutes = day.minute(&sitting, &own, "The aunt was discussed.").await;

        chair.get(&format!("/cases/{case}")).await.expect(404);
        chair.get(&format!("/bookings/{earlier}")).await.expect(404);
        assert!(!chair.get(&minutes).await.text.contains("The aunt"));
        let listed = chair.all("/overdue-children?list=tracker").await;
        assert!(listed.len() == 1 && !json!(listed).to_string().contains(&case), "{listed:?}");
        assert!(day.open_to(&case, "chair").await.is_empty());
        let urgent = json!({ "caseId": case, "requestType": "special_guardianship_support", "decidedBy": CHAIR,
            "outcome": "approved", "rationale": "It suits.", "reason": "The court sits first." });
        let refused = chair.post("/urgent-decisions", urgent).await;
        assert_eq!(refused.faults(), [("/caseId".into(), "not_found".into())]);

        chair.post(&format!("{minutes}/approval"), json!({})).ok().await;
        let to = json!({ "sentTo": ["social_worker", "team_manager"] });
        day.clerk.post(&format!("{minutes}/distribution"), to).ok().await;
    }

    async fn standing_down_outlasts_a_move_of_the_booking_and_a_later_list(
        database: &TestDatabase,
    ) {
        let day = Derby::on(database, "2026-03-02").await;
        let case = day.child("Wren", json!({})).await;
        day.report_on_carers(&case, "Robin Heath").await;
        let first = day.clerk.sitting("2026-03-25").id().await;
        let second = day.clerk.sitting("2026-04-29").id().await;
        let booking = day.book(&case, &first, json!({})).await;
        let term =
            json!({ "role": "iro_representative", "name": "Kit Harrow", "personRef": "member" });
        day.clerk.post("/members", term).created().await;
        let mut list = without(1, &booking);
        day.clerk.attend(&first, &list).await;
        let moved = json!({ "sittingId": second, "reason": "The carers are away." });
        day.clerk.post(&format!("/bookings/{booking}/relocation"), moved).ok().await;

        let day = Derby::on(database, "2026-03-25").await;
        let (member, path) = (day.user("member", Role::PanelMember), format!("/cases/{case}"));
        let absent = json!({ "present": [attendance(&[])["present"][0]] });
        for list in [list.clone(), attendance(&[]), absent, attendance(&[])] {
            day.clerk.attend(&first, &list).await;
            member.get(&path).await.expect(404);
            let april = day.clerk.get(&format!("/sittings/{second}")).ok().await;
            assert_eq!(april["stoodDownBefore"].as_array().unwrap().len(), 1, "{list}");
        }
        list["present"][1]["interests"][0]["standsDown"] = json!(false);
        day.clerk.attend(&first, &list).await;
        member.get(&path).ok().await;
    }

    async fn a_chair_cannot_undo_that_they_stood_down(database: &TestDatabase) {
        appoint(&Derby::on(database, "2026-03-01").await, "chair", "2026-01-01", None).await;
        let [case, sitting, booking, _] = heard(database).await;
        let day = Derby::on(database, "2026-03-26").await;
        let chair = day.user("chair", Role::PanelChair);
        let path = format!("/cases/{case}");
        let unnamed = json!({ "present": [{ "role": CHAIR, "capacity": "member" }] });
        let absent = json!({ "present": [attendance(&[])["present"][1]] });
        for list in [attendance(&[]), unnamed, absent] {
            day.clerk.attend(&sitting, &without(0, &booking)).await;
            chair.attend(&sitting, &list).await;
            chair.get(&path).await.expect(404);
        }
        day.attend(&sitting, &[]).await;
        chair.get(&path).ok().await;
    }
);
