//! The statements and rows of a new booking, of one case, and of a list of cases.

use permanence_api::auth::Role;
use serde_json::{Value, json};
use uuid::Uuid;

use super::meter::{Meter, Work};
use crate::databases::TestDatabase;
use crate::support::{Client, TestApp, councils, id};

/// A Tuesday and a last Wednesday of a month, long after the day of the tests.
const BRADFORD: (&str, &str) = ("bradford", "2026-06-02");
const DERBY: (&str, &str) = ("derby", "2026-06-24");

struct Council {
    app: TestApp,
    meter: Meter,
    day: &'static str,
    client: Client,
}

/// A new idempotency key or reference.
fn unique() -> String {
    Uuid::now_v7().to_string()
}

impl Council {
    async fn new((code, day): (&'static str, &'static str)) -> Self {
        let meter = Meter::before(&TestDatabase::postgres());
        let app = meter.server(councils()).await;
        let client = app.client(code, Role::PanelAdministrator);
        Self { app, meter, day, client }
    }

    async fn case(&self) -> String {
        let case = self.client.case(&unique()).set("dateOfBirth", "2017-05-04");
        id(&case.request().key(&unique()).created().await)
    }

    async fn sitting(&self, capacity: Option<u16>) -> String {
        let sitting = self.client.sitting(self.day).set("capacity", capacity);
        id(&sitting.request().key(&unique()).created().await["made"][0])
    }

    /// Books a new case, and returns the status of its booking.
    async fn book(&self, sitting: &str) -> (Value, Work) {
        self.book_case(&self.case().await, sitting).await
    }

    async fn book_case(&self, case: &str, sitting: &str) -> (Value, Work) {
        let booking = self.client.booking(case, sitting, "permanent_fostering_match");
        let request = booking.set("waitIfFull", true).request().key(&unique());
        let (answer, work) = self.meter.count(request.send()).await;
        (answer.expect(201).json()["booking"]["status"].clone(), work)
    }

    async fn read(&self, path: &str) -> Work {
        let (answer, work) = self.meter.count(self.client.get(path).send()).await;
        answer.expect(200);
        work
    }

    /// Adds copies of the first case.
    async fn grow(&self, cases: u32) {
        let copy = format!(
            "CREATE TEMPORARY TABLE copies AS SELECT first.* FROM (SELECT * FROM cases LIMIT 1) first, generate_series(1, {cases}); \
             UPDATE copies SET id = gen_random_uuid(), reference = gen_random_uuid(); INSERT INTO cases SELECT * FROM copies"
        );
        self.app.database().run(&copy).await;
    }
}

#[track_caller]
fn assert_work(work: &Work, statements: usize, rows: usize) {
    let counted = (work.statements.len(), work.rows, work.prepared);
    assert_eq!(counted, (statements, rows, 0), "{:#?}", work.statements);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_booking_does_not_read_the_others_of_a_sitting_without_a_limit() {
    let council = Council::new(BRADFORD).await;
    let sitting = council.sitting(None).await;
    for before in 0..10 {
        let (status, work) = council.book(&sitting).await;
        assert_eq!(status, "listed");
        let calendar = usize::from(before == 0);
        assert_work(&work, 11 + calendar, 7 + calendar);
        council.grow(200).await;
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_child_with_a_history_needs_no_further_statement_and_is_listed_in_full() {
    let mut council = Council::new(BRADFORD).await;
    let details = json!({ "start": "S", "legalStatus": "C2", "placement": "U6" });
    let episode =
        json!({ "id": "e", "kind": "episode", "startedOn": "2024-01-10", "details": details });
    let child = json!({
        "id": "1", "reference": "CH-1", "givenName": "Wren", "familyName": "Finch", "dateOfBirth": "2017-05-04",
        "sex": "female", "socialWorker": "sw-1", "team": "north", "careEvents": [episode],
    });
    let system = council.app.client("bradford", Role::IntegrationClient);
    system.post("/external/lcs/cases", json!({ "cases": [child] })).await.expect(200);
    let listed = council.client.get("/cases").ok().await["items"][0].clone();
    let mut alone = council.client.get(&format!("/cases/{}", id(&listed))).ok().await;
    alone["retention"] = Value::Null;
    alone.as_object_mut().unwrap().shift_remove("notOffered");
    assert_eq!(listed, alone);

    for day in ["2026-06-02", "2026-06-09"] {
        council.day = day;
        let (_, work) = council.book_case(&id(&listed), &council.sitting(None).await).await;
        // After a new sitting, the calendar is read again.
        assert_eq!((work.statements.len(), work.prepared), (12, 0), "{:#?}", work.statements);
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_booking_reads_the_places_of_a_full_sitting_and_not_its_waiting_list() {
    // Derby removes bookings whose papers are late, so its due work also looks at the list.
    for (council, statements, times) in [(BRADFORD, 13, 2), (DERBY, 14, 3)] {
        let council = Council::new(council).await;
        let sitting = council.sitting(Some(2)).await;
        for before in 0..10 {
            let (status, work) = council.book(&sitting).await;
            assert_eq!(status, if before < 2 { "listed" } else { "deferred" });
            let calendar = usize::from(before == 0);
            assert_work(&work, statements + calendar, 7 + calendar + times * before.min(2));
        }
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_case_and_a_page_of_cases_cost_the_same_in_a_large_council() {
    let council = Council::new(BRADFORD).await;
    let case = format!("/cases/{}", council.case().await);
    for more in [60, 5_000] {
        council.grow(more).await;
        assert_work(&council.read(&case).await, 1, 1);
        // One more row tells whether there is a next page.
        assert_work(&council.read("/cases?limit=50").await, 2, 51);
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_write_after_that_of_another_server_finds_the_new_head_of_the_audit_log() {
    let council = Council::new(BRADFORD).await;
    let other = council.meter.server(councils()).await;
    let elsewhere = other.client("bradford", Role::PanelAdministrator);
    let case = || json!({ "reference": Uuid::now_v7() });
    council.case().await;
    for _ in 0..3 {
        let (answer, alone) =
            council.meter.count(council.client.post("/cases", case()).key(&unique()).send()).await;
        answer.expect(201);
        elsewhere.post("/cases", case()).await.expect(201);
        let (answer, work) =
            council.meter.count(council.client.post("/cases", case()).key(&unique()).send()).await;
        answer.expect(201);
        assert_eq!(work.statements.len(), alone.statements.len() + 2, "{:#?}", work.statements);
    }
    let auditor = council.app.client("bradford", Role::Auditor);
    assert_eq!(auditor.get("/audit-chain").ok().await["intact"], true);
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_seat_is_looked_up_only_if_it_widens_the_scope() {
    let mut council = Council::new(BRADFORD).await;
    // The second also needs the panels and sittings of a chair.
    for (other, statements, rows) in [(Role::HeadOfService, 2, 0), (Role::SocialWorker, 6, 2)] {
        let roles = [Role::PanelChair, other];
        let token = council.app.mint("chair", &["bradford"], &roles, &[], 3600);
        council.client = council.app.client_with("bradford", &token);
        assert_work(&council.read("/cases").await, statements, rows);
    }
}
