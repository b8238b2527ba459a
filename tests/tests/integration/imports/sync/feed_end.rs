//! Staff take over from SSD extracts and a sync only when the council has ended its feed.

use super::pilot::{Pilot, held, stay};
use super::sources::{ALL, Source};
use super::*;
use crate::databases::TestDatabase;
use crate::on_both_databases;

const FEEDS: [Source; 2] = [Source::Ssd, Source::Sync];
const NONE: [&str; 0] = [];

impl Pilot {
    /// Returns the last day of its data.
    pub async fn end_feed(&self) -> Value {
        let body = json!({ "reason": "Staff keep the records here." });
        self.by(Role::DataAnalyst).post("/data-feed/end", body).ok().await["dataEndsOn"].take()
    }

    async fn stopped(database: &TestDatabase, from: Source) -> Self {
        let pilot = Self::on(database, "derby", "2026-08-03", &[]).await;
        pilot.arrive("2026-08-03", from, &ALL).await;
        pilot.move_to("2026-10-12");
        pilot.enter("CH0", held("2026-10-12")).await;
        pilot.move_to("2027-05-03");
        pilot
    }

    /// Whether the review after the one that staff entered is overdue.
    async fn is_kept_here(&self) -> bool {
        self.missed("CH0").await.contains(&"2027-04-12".to_owned())
    }
}

#[tokio::test]
async fn typing_takes_no_child_over_from_a_feed_that_has_stopped() {
    for from in FEEDS {
        let pilot = Pilot::stopped(&TestDatabase::sqlite(), from).await;
        pilot.enter("CH1", stay("2026-10-01", "P C2 U6")).await;
        pilot.enter("CH1", held("2026-10-12")).await;
        for child in ["CH0", "CH1"] {
            let missed = pilot.missed(child).await;
            assert!(missed.iter().all(|day| day.as_str() <= "2026-08-03"), "{from:?}: {missed:?}");
            let unknown = pilot.reasons("missing_data", child).await;
            let names_step =
                |it: &Value| it["step"]["text"].to_string().contains("end the data feed");
            assert!(unknown.iter().any(names_step), "{from:?}: {unknown:#?}");
        }
        let row = &pilot.reasons("missing_data", "CH0").await[0];
        assert_eq!(row["knownTo"], "2026-08-03", "{from:?}");
    }
}

#[tokio::test]
async fn typing_takes_a_child_over_from_a_return_or_a_list() {
    for from in [Source::Return, Source::AnnexA] {
        let pilot = Pilot::stopped(&TestDatabase::sqlite(), from).await;
        assert!(pilot.is_kept_here().await, "{from:?}");
        // They are no feed, so nothing changes for the other children.
        assert_eq!(pilot.end_feed().await, Value::Null);
        assert_eq!(pilot.missed("CH1").await, NONE, "{from:?}");
    }
}

#[tokio::test]
async fn a_child_who_was_overdue_stays_so_when_the_feed_ends() {
    for from in FEEDS {
        let pilot = Pilot::derby("2026-11-02").await;
        pilot.arrive("2026-11-02", from, &ALL).await;
        let before = pilot.missed("CH0").await;
        assert!(!before.is_empty());
        pilot.end_feed().await;
        assert_eq!(pilot.missed("CH0").await, before, "{from:?}");
    }
}

#[tokio::test]
async fn a_dropped_child_gets_no_new_breach_when_the_feed_ends() {
    for from in FEEDS {
        let pilot = Pilot::derby("2026-08-03").await;
        pilot.arrive("2026-08-03", from, &ALL).await;
        pilot.arrive("2026-08-24", from, &ALL[1..]).await;
        pilot.end_feed().await;
        pilot.move_to("2026-11-02");
        assert!(pilot.missed("CH1").await.contains(&"2026-10-20".to_owned()), "{from:?}");
        assert!(!pilot.missed("CH0").await.contains(&"2026-10-20".to_owned()), "{from:?}");
        assert!(pilot.on_list("missing_data").await.contains(&"CH0".to_owned()), "{from:?}");
        pilot.enter("CH0", held("2026-10-12")).await;
        pilot.move_to("2027-05-03");
        assert!(pilot.is_kept_here().await, "{from:?}");
    }
}

async fn assert_staff_keep_the_records_until_the_feed_resumes(
    database: &TestDatabase,
    from: Source,
) {
    let pilot = Pilot::stopped(database, from).await;
    let (system, clerk) = (pilot.by(Role::IntegrationClient), pilot.by(Role::PanelAdministrator));
    clerk.post("/data-feed/end", json!({ "reason": "Not mine to say." })).await.expect(403);
    system.post("/data-feed/end", json!({ "reason": " " })).await.expect(422);
    for _ in 0..2 {
        assert_eq!(pilot.end_feed().await, "2026-08-03");
    }
    assert!(pilot.is_kept_here().await);
    assert!(pilot.missed("CH1").await.contains(&"2026-10-20".to_owned()));
    assert_eq!(pilot.summary().await["oldDataEndsOn"], Value::Null);
    let tasks = clerk.all("/tasks?mine=true").await;
    assert!(tasks.iter().all(|it| it["followUp"]["code"] != "restore_sync"));

    let mut ends = system.all("/imports").await;
    ends.retain(|it| it["endsDataFeed"] == true);
    let [end] = &ends[..] else { panic!("{ends:?}") };
    system.undo_import(end, "The feed is only broken.").await;
    assert!(!pilot.is_kept_here().await);
    assert_eq!(pilot.summary().await["oldDataEndsOn"], "2026-08-03");

    pilot.end_feed().await;
    pilot.arrive("2027-05-04", from, &ALL).await;
    pilot.move_to("2027-06-01");
    pilot.enter("CH2", held("2027-06-01")).await;
    pilot.move_to("2028-01-10");
    let missed = pilot.missed("CH2").await;
    assert!(missed.iter().all(|day| day.as_str() <= "2027-05-04"), "{missed:?}");
    assert_eq!(pilot.summary().await["oldDataEndsOn"], "2027-05-04");
}

on_both_databases!(
    async fn staff_keep_the_records_after_the_last_extract(database: &TestDatabase) {
        assert_staff_keep_the_records_until_the_feed_resumes(database, Source::Ssd).await;
    }

    async fn staff_keep_the_records_after_the_last_sync(database: &TestDatabase) {
        assert_staff_keep_the_records_until_the_feed_resumes(database, Source::Sync).await;
    }
);
