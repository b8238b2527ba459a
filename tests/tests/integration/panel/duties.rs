//! Repeating duties begin with a council's records, and each period has one action.

use permanence_api::auth::Role;

use super::case;
use crate::journeys::panel::run_jobs;
use crate::on_both_databases;
use crate::support::{Callers, Day};

/// The due dates of the weekly checks of admissions.
async fn due(day: &Day) -> Vec<String> {
    let actions = day.by(Role::PanelAdministrator).tasks("code=check_weekly_admissions").await;
    actions.iter().map(|action| action["dueOn"].as_str().expect("a date").to_owned()).collect()
}

on_both_databases!(
    async fn each_week_since_the_first_record_has_one_action(database: &TestDatabase) {
        let day = Day::at(database, "dudley", "2026-03-04T09:30:00Z").await;
        assert_eq!(due(&day).await, [""; 0], "the council has no records yet");
        case(&day, "CH-1").await;
        drop(day);
        run_jobs(database, "dudley", "2026-03-04T09:30:00Z", "2026-03-04").await;
        let now = "2026-03-17T09:30:00Z";
        tokio::join!(
            run_jobs(database, "dudley", now, "2026-03-17"),
            run_jobs(database, "dudley", now, "2026-03-17")
        );
        let day = Day::at(database, "dudley", now).await;
        assert_eq!(due(&day).await, ["2026-03-08", "2026-03-15", "2026-03-22"]);
        drop(day);
        let a_year_later = Day::at(database, "dudley", "2027-03-17T09:30:00Z").await;
        assert_eq!(due(&a_year_later).await.len(), 3 + 4, "only the last four weeks are added");
    }

    async fn weeks_before_an_upgrade_have_no_action(database: &TestDatabase) {
        case(&Day::at(database, "dudley", "2026-01-07T09:30:00Z").await, "CH-1").await;
        // The program then finds no rulebook of its own in the database.
        database.run("DELETE FROM rulebooks").await;
        let now = "2026-03-17T09:30:00Z";
        run_jobs(database, "dudley", now, "2026-03-17").await;
        assert_eq!(due(&Day::at(database, "dudley", now).await).await, ["2026-03-22"]);
    }
);
