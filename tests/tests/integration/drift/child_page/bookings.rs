//! A booking about carers whom the child has left is flagged everywhere, until a person withdraws or confirms it.

use permanence_api::auth::Role::{PanelAdministrator, SocialWorker};
use serde_json::{Value, json};

use super::{Child, anytown};
use crate::on_both_databases;
use crate::support::{Callers, Day, text};

const MATCH: &str = "permanent_fostering_match";
const CHECK: &str = "check_booking_after_move";

struct Booked {
    child: Child,
    sitting: String,
    id: String,
}

impl Booked {
    /// A child who has lived with the same foster carers for years.
    async fn for_match(day: &Day) -> Self {
        let child = Child::new(day, "CH-1", "2020-06-01", "U6").await;
        let plan = json!({ "option": "permanent_fostering" });
        child.record(day, "permanence_plan", "2021-01-04", plan).await;
        let sitting = day.by(PanelAdministrator).sitting("2026-03-25").id().await;
        let id = day.by(SocialWorker).booking(&child.case, &sitting, MATCH).id().await;
        Self { child, sitting, id }
    }

    async fn open_tasks(&self, day: &Day) -> Vec<Value> {
        let filters = format!("mine=true&status=open&code={CHECK}&bookingId={}", self.id);
        day.by(SocialWorker).tasks(&filters).await
    }

    /// The day of the move, on which the booking, the agenda, the overview and the tasks must agree.
    async fn flagged_on(&self, day: &Day) -> Value {
        let booking = day.get(PanelAdministrator, &format!("/bookings/{}", self.id)).ok().await;
        let on = booking["carersLeftOn"].clone();
        let mut findings = booking["findings"].as_array().unwrap().iter();
        assert_eq!(findings.any(|it| it["code"] == "booked_carers_left"), on.is_string());
        let agenda = format!("/sittings/{}/agenda", self.sitting);
        let entries = day.get(PanelAdministrator, &agenda).ok().await["entries"].take();
        let own = entries.as_array().unwrap().iter().find(|it| it["bookingId"] == *self.id);
        assert_eq!(own.map_or(&Value::Null, |it| &it["carersLeftOn"]), &on);
        let to_check = on.is_string().then(|| json!({ "bookingId": self.id, "carersLeftOn": on }));
        assert_eq!(self.child.overview(day).await["bookingsToCheck"], json!(to_check.as_slice()));
        assert_eq!(self.open_tasks(day).await.len(), usize::from(on.is_string()));
        on
    }

    /// The step of the child's stage.
    async fn step(&self, day: &Day) -> Value {
        let rows = day.get(SocialWorker, "/overdue-children?list=tracker").items().await;
        let step = rows[0]["reason"]["step"].clone();
        assert_eq!(step["bookingId"], *self.id, "{step}");
        step
    }
}

on_both_databases!(
    async fn a_breakdown_asks_about_the_match_until_it_is_withdrawn(database: &TestDatabase) {
        let day = anytown(database, "2026-03-02").await;
        let mut it = Booked::for_match(&day).await;
        assert_eq!(it.flagged_on(&day).await, Value::Null);
        assert_eq!(it.step(&day).await["kind"], "wait_for_panel");

        let day = anytown(database, "2026-03-10").await;
        it.child.moves(&day, "2026-03-06", "CREQB P K2").await;
        assert_eq!(it.flagged_on(&day).await, "2026-03-06");
        assert_eq!(it.open_tasks(&day).await[0]["dueOn"], "2026-03-17");
        let step = it.step(&day).await;
        assert_eq!([&step["kind"], &step["taskCodes"][0]], ["complete_task", CHECK]);
        assert!(text(&step["text"]).starts_with("The child moved on 6 March 2026"));
        let page = day.get(PanelAdministrator, &format!("/sittings/{}/agenda/page", it.sitting));
        let page = page.header("Accept", "text/html").await.expect(200).text;
        assert!(page.contains("The child moved on 6 March 2026"), "{page}");

        let (path, why) =
            (format!("/bookings/{}", it.id), json!({ "reason": "The child has moved." }));
        day.change(SocialWorker, &path, &format!("{path}/withdrawal"), &why).await.expect(200);
        assert_eq!(it.flagged_on(&day).await, Value::Null);
    }

    async fn a_confirmed_booking_is_asked_about_again_only_after_another_move(
        database: &TestDatabase,
    ) {
        let day = anytown(database, "2026-03-02").await;
        let mut it = Booked::for_match(&day).await;
        let day = anytown(database, "2026-03-10").await;
        it.child.moves(&day, "2026-03-06", "CARPL P U6").await;
        assert_eq!(it.flagged_on(&day).await, "2026-03-06");
        day.by(SocialWorker).complete(&it.open_tasks(&day).await[0], json!({})).ok().await;
        assert_eq!(it.flagged_on(&day).await, Value::Null);
        assert_eq!(it.step(&day).await["kind"], "wait_for_panel");

        let day = anytown(database, "2026-03-20").await;
        assert_eq!(it.flagged_on(&day).await, Value::Null);
        it.child.moves(&day, "2026-03-19", "CREQO P U6").await;
        assert_eq!(it.flagged_on(&day).await, "2026-03-19");
        assert_eq!(it.open_tasks(&day).await[0]["dueOn"], "2026-03-25", "the day of the sitting");
    }

    async fn a_move_that_was_a_mistake_leaves_no_flag(database: &TestDatabase) {
        let day = anytown(database, "2026-03-02").await;
        let mut it = Booked::for_match(&day).await;
        let before = it.child.episode.clone();
        it.child.moves(&day, "2026-03-02", "CREQB P K2").await;
        assert_eq!(it.flagged_on(&day).await, "2026-03-02");
        let worker = day.by(SocialWorker);
        worker.edit(&it.child.episode, json!({ "withdrawnOn": "2026-03-02" })).await.expect(200);
        let open = json!({ "clear": ["endedOn", "details/end", "details/placementChange"] });
        worker.edit(&before, open).await.expect(200);
        assert_eq!(it.flagged_on(&day).await, Value::Null);
    }

    async fn only_a_move_away_from_the_carers_of_a_booking_is_flagged(database: &TestDatabase) {
        const RELATIVES: &str = "connected_person_temporary_approval";
        let (first, later) =
            (anytown(database, "2026-03-02").await, anytown(database, "2026-03-20").await);
        let sitting = first.by(PanelAdministrator).sitting("2026-03-25").id().await;
        // The first placement, the request and what it is about, the moves on 9 and 16 March, and the day of the flag.
        let cases = [
            ("U6", MATCH, None, &["PLACE T U4"][..], None),
            ("U4", MATCH, None, &["PLACE T U6"], None),
            ("U6", MATCH, None, &["OTHER P T1", "OTHER P U6"], None),
            ("U6", MATCH, None, &["CARPL P U4"], None),
            ("K2", MATCH, None, &["CARPL P U6"], None),
            ("U6", MATCH, Some("next_carers"), &["CARPL P U6"], None),
            ("U6", MATCH, Some("next_carers"), &["CREQB P K2", "CARPL P U6"], None),
            ("U6", "residential_match", None, &["CREQB P K2"], None),
            ("U6", RELATIVES, None, &["CREQO P U3"], None),
            ("U6", "permanence_plan_tracking", None, &["CREQB P K2"], None),
            ("U6", MATCH, None, &["CARPL P K2"], Some("2026-03-09")),
            ("U6", MATCH, None, &["CREQB P U4"], Some("2026-03-09")),
            ("U6", MATCH, Some("present_carers"), &["CARPL P U4"], Some("2026-03-09")),
            ("U6", MATCH, Some("next_carers"), &["CARPL P U6", "CREQB P K2"], Some("2026-03-16")),
            ("U3", RELATIVES, None, &["CREQO P U6"], Some("2026-03-09")),
        ];
        for (number, (placement, request, about, moves, on)) in cases.into_iter().enumerate() {
            let child = Child::new(&first, &format!("CH-{number}"), "2020-06-01", placement).await;
            let booking = first.by(SocialWorker).booking(&child.case, &sitting, request);
            let id = booking.set("about", about).id().await;
            let mut it = Booked { child, sitting: sitting.clone(), id };
            for (codes, day) in moves.iter().zip(["2026-03-09", "2026-03-16"]) {
                it.child.moves(&later, day, codes).await;
            }
            assert_eq!(it.flagged_on(&later).await, json!(on), "{placement} {request} {moves:?}");
        }
    }
);
