//! An attendance list does not extend a term of office.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{CHAIR, Derby, appoint, attendance};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::reports::pack::pdf::pages;
use crate::support::id;

const POST: &str = "iro_representative";

/// Wren, who is booked for 25 March.
struct Booked {
    case: String,
    sitting: String,
    booking: String,
}

impl Booked {
    async fn on(day: &Derby) -> Self {
        let case = day.child("Wren", json!({})).await;
        let sitting = day.clerk.sitting("2026-03-25").id().await;
        let booking = day.book(&case, &sitting, json!({})).await;
        day.report_on_carers(&case, "Robin Heath").await;
        Self { case, sitting, booking }
    }

    async fn expect(&self, day: &Derby, present: Value) {
        day.clerk.attend(&self.sitting, &json!({ "present": present })).await;
    }

    /// Whether a user gets the case, the booking with its papers, and the child on the agenda.
    async fn shown_to(&self, day: &Derby, person: &str, role: Role) -> [bool; 3] {
        let user = day.user(person, role);
        let agenda = user.get(&format!("/sittings/{}/agenda", self.sitting)).await;
        [
            user.get(&format!("/cases/{}", self.case)).await.status == 200,
            user.get(&format!("/bookings/{}", self.booking)).await.status == 200,
            agenda.text.contains(&self.case),
        ]
    }
}

/// Returns the id of the appointment.
async fn member(day: &Derby, person: &str, post: &str) -> String {
    let term = json!({ "role": post, "name": "Ellis Example", "personRef": person, "fromOn": "2026-01-05" });
    id(&day.clerk.post("/members", term).created().await)
}

async fn end(day: &Derby, term: &str, last: &str) {
    day.clerk.patch(&format!("/members/{term}"), json!({ "toOn": last })).ok().await;
}

async fn on_2_march(database: &TestDatabase) -> (Derby, Booked) {
    let day = Derby::on(database, "2026-03-02").await;
    let wren = Booked::on(&day).await;
    (day, wren)
}

on_both_databases!(
    async fn a_listed_member_loses_a_sitting_after_their_term(database: &TestDatabase) {
        let (day, wren) = on_2_march(database).await;
        let (ticked, typed) =
            (member(&day, "ticked", POST).await, member(&day, "typed", POST).await);
        let present = json!([
            { "role": POST, "capacity": "member", "memberId": ticked },
            { "role": POST, "capacity": "member", "personRef": "typed" },
        ]);
        wren.expect(&day, present).await;
        for (person, term) in [("ticked", &ticked), ("typed", &typed)] {
            assert_eq!(wren.shown_to(&day, person, Role::PanelMember).await, [true; 3]);
            end(&day, term, "2026-02-27").await;
            assert_eq!(wren.shown_to(&day, person, Role::PanelMember).await, [false; 3]);
            assert_eq!(day.open_to(&wren.case, person).await, [""; 0]);
        }

        // One last day was a mistake, and the other member is appointed again.
        let day = Derby::on(database, "2026-03-09").await;
        end(&day, &ticked, "2026-03-25").await;
        let again = json!({ "role": POST, "name": "Ellis Example", "personRef": "typed", "fromOn": "2026-03-23" });
        day.clerk.post("/members", again).created().await;
        for on in ["2026-03-10", "2026-04-20"] {
            let day = Derby::on(database, on).await;
            for person in ["ticked", "typed"] {
                assert_eq!(wren.shown_to(&day, person, Role::PanelMember).await, [true; 3], "{on}");
            }
        }
    }

    async fn a_listed_chair_loses_a_sitting_after_their_term(database: &TestDatabase) {
        let (day, wren) = on_2_march(database).await;
        let term = member(&day, "chair", CHAIR).await;
        wren.expect(&day, json!([{ "role": CHAIR, "capacity": "member", "personRef": "chair" }]))
            .await;
        end(&day, &term, "2026-03-08").await;
        appoint(&day, "successor", "2026-03-09", None).await;
        assert_eq!(wren.shown_to(&day, "chair", Role::PanelChair).await, [true; 3]);

        let day = Derby::on(database, "2026-03-09").await;
        assert_eq!(wren.shown_to(&day, "chair", Role::PanelChair).await, [false; 3]);
        assert_eq!(wren.shown_to(&day, "successor", Role::PanelChair).await, [true; 3]);
        end(&day, &term, "2026-03-25").await;

        let day = Derby::on(database, "2026-05-20").await;
        assert_eq!(wren.shown_to(&day, "chair", Role::PanelChair).await, [true; 3]);
    }

    async fn a_lapsed_chair_on_the_list_does_not_block_their_successor(database: &TestDatabase) {
        let (day, wren) = on_2_march(database).await;
        let term = member(&day, "chair", CHAIR).await;
        day.clerk.attend(&wren.sitting, &attendance(&[])).await;
        end(&day, &term, "2026-03-08").await;
        appoint(&day, "successor", "2026-03-09", None).await;

        let day = Derby::on(database, "2026-03-25").await;
        let (successor, path) =
            (day.user("successor", Role::PanelChair), format!("/bookings/{}", wren.booking));
        successor.post(&format!("{path}/deferral"), json!({ "reason": "No quorum." })).ok().await;
        let minutes = day.clerk.post(&format!("/sittings/{}/minutes", wren.sitting), json!({}));
        let approval = format!("/minutes/{}/approval", id(&minutes.created().await["minutes"]));
        successor.post(&approval, json!({})).ok().await;
    }

    async fn guests_substitutes_and_people_without_a_term_keep_their_seats(
        database: &TestDatabase,
    ) {
        let (day, wren) = on_2_march(database).await;
        for person in ["guest", "substitute"] {
            end(&day, &member(&day, person, POST).await, "2026-02-27").await;
        }
        let present = json!([
            { "role": POST, "capacity": "observer", "personRef": "guest" },
            { "role": POST, "capacity": "substitute", "substituteFor": POST, "personRef": "substitute" },
            { "role": POST, "capacity": "member", "personRef": "unappointed" },
        ]);
        wren.expect(&day, present).await;
        let day = Derby::on(database, "2026-03-09").await;
        for person in ["guest", "substitute", "unappointed"] {
            assert_eq!(wren.shown_to(&day, person, Role::PanelMember).await, [true; 3], "{person}");
        }
    }
);

#[tokio::test]
#[ignore = "needs pdftotext: run ./test --all"]
async fn the_pack_of_a_listed_member_has_no_child_after_their_term() {
    let database = TestDatabase::sqlite();
    let (day, wren) = on_2_march(&database).await;
    let term = member(&day, "ticked", POST).await;
    wren.expect(&day, json!([{ "role": POST, "capacity": "member", "memberId": term }])).await;
    let (user, path) =
        (day.user("ticked", Role::PanelMember), format!("/sittings/{}/pack", wren.sitting));
    let pack = async || pages(&user.get(&path).download().await.1).concat();
    assert!(pack().await.contains("Wren"));
    end(&day, &term, "2026-02-27").await;
    let text = pack().await;
    assert!(text.contains("25 March 2026") && !text.contains("Wren"), "{text}");
}
