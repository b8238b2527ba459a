//! March 2026 in three councils. The expected messages were written from their policies.

use std::collections::{BTreeSet, HashMap};

use super::*;

/// Lets the days pass, and compares the messages of each with a list.
struct Month {
    office: Office,
    day: u32,
    expected: &'static [(u32, &'static str)],
}

impl Month {
    async fn begin(
        database: &TestDatabase,
        (council, servers): (&'static str, usize),
        expected: &'static [(u32, &'static str)],
    ) -> Self {
        Self { office: Office::open(database, council, servers).await, day: 2, expected }
    }

    /// Ends each day before this one. With two servers, the mail server is down on the morning of each day with messages.
    async fn until(&mut self, day: u32) -> &Office {
        while self.day < day {
            let today = self.expected.iter().filter(|(day, _)| *day == self.day);
            let expected: Vec<&str> = today.map(|(_, heading)| *heading).collect();
            if self.office.servers.len() > 1 && !expected.is_empty() {
                self.office.smtp.stop();
                assert!(
                    self.office.servers[1].send_mail(self.office.council).await.outage.is_some()
                );
                self.office.smtp.restart();
            }
            let mut arrived = self.office.deliver().await;
            // No policy prescribes these, and they have their own test.
            arrived.retain(|message| message.subject != "Overdue panel tasks");
            assert_eq!(headings(&arrived), expected, "on {} March", self.day);
            self.day += 1;
            self.office.on(self.day.min(31));
        }
        &self.office
    }

    /// Ends the month. Each calendar entry has kept its id and its people, and its sequence has only risen.
    async fn end(mut self, sittings: usize) -> Office {
        self.until(32).await;
        let all = self.office.smtp.received();
        let ids: BTreeSet<&String> = all.iter().map(|message| &message.message_id).collect();
        assert_eq!(ids.len(), all.len());
        let mut sequences: HashMap<(String, String), i64> = HashMap::new();
        for message in all.iter().filter(|message| message.calendar.is_some()) {
            let value = |name| property(message, name).expect(name);
            assert_eq!(value("ORGANIZER"), "mailto:panels@anytown.example");
            assert_eq!(value("ATTENDEE"), format!("mailto:{}", message.to[0]));
            assert_eq!(value("LOCATION"), r"Room 2\; County Hall");
            let sequence = value("SEQUENCE").parse().unwrap();
            let before = sequences.insert((value("UID"), message.to[0].clone()), sequence);
            assert!(before < Some(sequence), "{message:#?}");
            assert!(before.is_some() || value("METHOD") == "REQUEST", "{message:#?}");
        }
        assert_eq!(sequences.keys().map(|(id, _)| id).collect::<BTreeSet<_>>().len(), sittings);
        self.office
    }
}

/// Appendix 3: a reminder two weeks before panel, the papers to the chair one week before, an email to the team manager if they
/// are late, and the minutes first to the chair and then to all who have to do with the case.
const DERBY: &[(u32, &str)] = &[
    (2, "chair: Permanence panel, 25 March [REQUEST]"),
    (2, "iro: Permanence panel, 25 March [REQUEST]"),
    (11, "alex: Papers needed: Permanence panel, 25 March"),
    (11, "alex: Permanence panel, 25 March [REQUEST]"),
    (11, "bo: Papers needed: Permanence panel, 25 March"),
    (11, "bo: Permanence panel, 25 March [REQUEST]"),
    (18, "chair: Papers ready: Permanence panel, 25 March"),
    (19, "bo: Case removed from the list: Permanence panel, 25 March"),
    (19, "bo: Permanence panel, 25 March [CANCEL]"),
    (19, "iro: Papers ready: Permanence panel, 25 March"),
    (19, "manager: Case removed from the list: Permanence panel, 25 March"),
    (27, "chair: Minutes to approve: Permanence panel, 25 March"),
    (30, "alex: Minutes: Permanence panel, 25 March"),
    (30, "chair: Minutes: Permanence panel, 25 March"),
    (30, "iro: Minutes: Permanence panel, 25 March"),
    (30, "manager: Minutes: Permanence panel, 25 March"),
    (31, "alex: Minutes: Permanence panel, 25 March"),
    (31, "chair: Minutes: Permanence panel, 25 March"),
    (31, "iro: Minutes: Permanence panel, 25 March"),
    (31, "manager: Minutes: Permanence panel, 25 March"),
];

async fn derby(database: &TestDatabase, servers: usize) {
    const CHAIRS: &str = "head_of_service_specialist_services";
    let mut month = Month::begin(database, ("derby", servers), DERBY).await;
    let office = month.until(2).await;
    office.staff().await;
    office.member("chair", CHAIRS).await;
    office.member("iro", "iro_representative").await;
    let sitting = office.sitting("2026-03-25").await;
    let first = office.child(ALEX, "CH-1", "2025-06-02").await;
    let heard = office.book(ALEX, &first, &sitting, "permanent_fostering_match").await;
    let second = office.child(BO, "CH-2", "2025-06-02").await;
    let late = office.book(BO, &second, &sitting, "permanent_fostering_match").await;

    let office = month.until(13).await;
    let reminders = office.tasks(ADMINISTRATOR, "kind=notice&code=reminder").await;
    let states: Vec<&Value> = reminders.iter().map(|notice| &notice["status"]).collect();
    assert_eq!(states, ["completed_on_time"; 2]);
    for paper in [
        "updated_single_assessment",
        "child_chronology",
        "last_statutory_review_minutes",
        "agency_ssw_report",
    ] {
        office.paper(ALEX, &heard, paper).await;
    }
    office.paper(BO, &late, "child_chronology").await;

    // The link works for a member who is only appointed.
    let office = month.until(24).await;
    let agenda = format!("GET /sittings/{sitting}/agenda");
    let agenda = office.call(("iro", Role::PanelMember), &agenda, Value::Null).await;
    assert_eq!(agenda["entries"][0]["reference"], "CH-1");

    let office = month.until(25).await;
    let present = json!({ "chair": CHAIRS, "present": [
        { "role": CHAIRS, "capacity": "member", "personRef": "chair" },
        { "role": "iro_representative", "capacity": "member", "personRef": "iro" },
    ]});
    office.call(ADMINISTRATOR, &format!("PUT /sittings/{sitting}/attendance"), present).await;
    let decision = json!({ "outcome": "approved", "rationale": "Wren wants to stay." });
    office.call(CHAIR, &format!("POST /bookings/{heard}/decision"), decision).await;

    let path = format!("/sittings/{sitting}/minutes");
    let minutes =
        month.until(26).await.create(ADMINISTRATOR, &path, json!({}), "/minutes/id").await;
    let office = month.until(30).await;
    // The message has sent them to the chair.
    assert_eq!(
        office.tasks(ADMINISTRATOR, "kind=record&code=minutes").await[0]["completedOn"],
        "2026-03-27"
    );
    office.call(CHAIR, &format!("POST /minutes/{minutes}/approval"), json!({})).await;
    let to =
        json!({ "sentTo": ["panel_chair", "social_worker", "team_manager", "panel_attendees"] });
    office.call(ADMINISTRATOR, &format!("POST /minutes/{minutes}/distribution"), to.clone()).await;

    let office = month.until(31).await;
    let minutes = office
        .create(ADMINISTRATOR, &path, json!({ "reason": "A name was wrong." }), "/minutes/id")
        .await;
    office.call(CHAIR, &format!("POST /minutes/{minutes}/approval"), json!({})).await;
    office.call(ADMINISTRATOR, &format!("POST /minutes/{minutes}/distribution"), to).await;
    month.end(1).await;
}

/// For a child on the list of admissions, the social worker and the team manager are invited by email. For a child from the Legal
/// Gateway, the social worker gets the date. Papers are due at 17:00 on the Wednesday before.
const DUDLEY: &[(u32, &str)] = &[
    (2, "alex: Invitation to present a case to panel"),
    (2, "coordinator: Early permanence panel, 16 March [REQUEST]"),
    (2, "manager: Invitation to present a case to panel"),
    (3, "alex: Early permanence panel, 16 March [REQUEST]"),
    (3, "manager: Early permanence panel, 16 March [REQUEST]"),
    (4, "alex: Papers needed: Early permanence panel, 16 March"),
    (5, "bo: Early permanence panel, 16 March [REQUEST]"),
    (12, "coordinator: Papers ready: Early permanence panel, 16 March"),
    (13, "bo: Case taken off the list: Early permanence panel, 16 March"),
    (13, "bo: Early permanence panel, 16 March [CANCEL]"),
];

async fn dudley(database: &TestDatabase, servers: usize) {
    const REQUEST: &str = "early_permanence_consideration";
    let mut month = Month::begin(database, ("dudley", servers), DUDLEY).await;
    let office = month.until(2).await;
    office.staff().await;
    office.member("coordinator", "permanency_coordinator").await;
    let sitting = office.sitting("2026-03-16").await;
    let admitted = office.child(ALEX, "CH-1", "2026-03-02").await;

    let office = month.until(3).await;
    let invitations = office.tasks(ADMINISTRATOR, "kind=action&code=invite_to_panel").await;
    assert_eq!(invitations[0]["completedOn"], "2026-03-02");
    office.book(ADMINISTRATOR, &admitted, &sitting, REQUEST).await;

    let office = month.until(5).await;
    let other = office.child(BO, "CH-2", "2026-03-05").await;
    let fact = format!("PUT /cases/{other}/facts/legalGatewayPanelOn");
    office.call(BO, &fact, json!({ "value": "2026-03-03" })).await;
    let booking = office.book(BO, &other, &sitting, REQUEST).await;
    office.paper(BO, &booking, "legal_gateway_referral").await;

    let withdrawal = format!("POST /bookings/{booking}/withdrawal");
    month.until(13).await.call(BO, &withdrawal, json!({ "reason": "Wren went home." })).await;
    let all = month.end(1).await.smtp.received();
    let reminder = all.iter().find(|it| it.subject.starts_with("Papers needed")).unwrap();
    assert!(reminder.body.contains("by 17:00 on Wednesday 11 March 2026"), "{}", reminder.body);
    let link = format!("https://panels.anytown.example/dudley/sittings/{sitting}");
    assert!(reminder.body.contains(&link), "{}", reminder.body);
    assert!(all.iter().all(|it| it.to != ["bo@anytown.example"] || !it.body.contains("missing")));
}

/// Section 7: a booking email to the social worker and the team manager seven working days before panel. Reports are due two weeks
/// before it, and the chair ratifies the notes. The second sitting is moved beyond Easter, and then cancelled.
const SOMERSET: &[(u32, &str)] = &[
    (2, "alex: Papers needed: Permanence panel, 19 March"),
    (2, "chair: Permanence panel, 19 March [REQUEST]"),
    (5, "chair: Permanence panel, 2 April [REQUEST]"),
    (6, "chair: Papers ready: Permanence panel, 19 March"),
    (10, "alex: Permanence panel, 19 March [REQUEST]"),
    (10, "manager: Permanence panel, 19 March [REQUEST]"),
    (12, "bo: Papers needed: Permanence panel, 2 April"),
    (20, "chair: Papers ready: Permanence panel, 2 April"),
    (24, "bo: Permanence panel, 2 April [REQUEST]"),
    (24, "chair: Minutes to approve: Permanence panel, 19 March"),
    (24, "manager: Permanence panel, 2 April [REQUEST]"),
    (25, "bo: Papers needed: Permanence panel, 9 April"),
    (25, "bo: Permanence panel, 9 April [REQUEST]"),
    (25, "chair: Permanence panel, 9 April [REQUEST]"),
    (25, "manager: Permanence panel, 9 April [REQUEST]"),
    (27, "bo: Invitation: Permanence panel, 9 April"),
    (27, "manager: Invitation: Permanence panel, 9 April"),
    (30, "bo: Cancelled: Permanence panel, 9 April [CANCEL]"),
    (30, "chair: Cancelled: Permanence panel, 9 April [CANCEL]"),
    (30, "manager: Cancelled: Permanence panel, 9 April [CANCEL]"),
];

async fn somerset(database: &TestDatabase, servers: usize) {
    const CHAIRS: &str = "operations_manager_cla";
    let mut month = Month::begin(database, ("somerset", servers), SOMERSET).await;
    let office = month.until(2).await;
    office.staff().await;
    office.member("chair", CHAIRS).await;
    let (first, second) = (office.sitting("2026-03-19").await, office.sitting("2026-04-02").await);
    for (worker, reference, sitting) in [(ALEX, "CH-1", &first), (BO, "CH-2", &second)] {
        let child = office.child(worker, reference, "2025-06-02").await;
        office.book(worker, &child, sitting, "permanent_fostering_match").await;
    }

    let present = json!({ "chair": CHAIRS, "present": [{ "role": CHAIRS, "capacity": "member" }] });
    let attendance = format!("PUT /sittings/{first}/attendance");
    month.until(19).await.call(ADMINISTRATOR, &attendance, present).await;
    let draft = format!("POST /sittings/{first}/minutes");
    month.until(23).await.call(ADMINISTRATOR, &draft, json!({})).await;

    let change = format!("PATCH /sittings/{second}");
    let moved = json!({ "heldOn": "2026-04-09", "reason": "Wren's worker is away." });
    month.until(25).await.call(ADMINISTRATOR, &change, moved).await;
    let cancelled = json!({ "status": "cancelled", "reason": "The Finch family cannot come." });
    month.until(30).await.call(ADMINISTRATOR, &change, cancelled).await;
    let office = month.end(2).await;
    let notices =
        office.tasks(ADMINISTRATOR, "kind=notice&code=booking_email&code=sitting_cancelled").await;
    assert_eq!(notices.len(), 8);
    assert!(notices.iter().all(|it| it["status"] == "completed_on_time"), "{notices:#?}");
}

macro_rules! months {
    ($($council:ident),*) => {$(
        mod $council {
            use super::TestDatabase;

            #[tokio::test]
            #[ignore = "needs aiosmtpd: run ./test --all"]
            async fn with_one_server_on_sqlite() {
                super::$council(&TestDatabase::sqlite(), 1).await;
            }

            #[tokio::test]
            #[ignore = "needs aiosmtpd and PostgreSQL: run ./test --all"]
            async fn with_two_servers_and_outages_on_postgres() {
                super::$council(&TestDatabase::postgres(), 2).await;
            }
        }
    )*};
}

months!(derby, dudley, somerset);
