//! Which day a plan gets, and what is not a change.

use permanence_api::auth::Role;
use serde_json::json;

use super::{BLANK, FIRST_DAY, FOSTERING, HOME, Pilot, RELATIVES};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, id, own_councils};

const UNDATED: &str = "return_home - - -";
const CHANGED: &str = "permanent_fostering 2026-02-02 - 2026-02-02";

/// Wren's plan of the first day is to go home, in a row of 3 November.
async fn pilot(database: &TestDatabase) -> Pilot {
    let pilot = Pilot::start(database, own_councils(), "bradford").await;
    pilot.night(FIRST_DAY, Some(("2025-11-03", HOME))).await;
    assert_eq!(pilot.plan().await, UNDATED);
    pilot
}

/// A new row of 2 February has long-term fostering, and arrives two days later.
async fn changed(database: &TestDatabase) -> Pilot {
    let pilot = pilot(database).await;
    pilot.night("2026-02-03", Some(("2025-11-03", HOME))).await;
    pilot.night("2026-02-04", Some(("2026-02-02", FOSTERING))).await;
    assert_eq!(pilot.plan().await, CHANGED);
    pilot
}

on_both_databases!(
    async fn an_undo_takes_a_change_back(database: &TestDatabase) {
        let pilot = changed(database).await;
        let wrong = pilot.night("2026-03-02", Some(("2026-03-01", RELATIVES))).await;
        assert_eq!(pilot.plan().await, "family_and_friends 2026-03-01 - 2026-03-01");
        pilot.by(Role::IntegrationClient).undo_import(&wrong, "It was the test system.").await;
        assert_eq!(pilot.plan().await, CHANGED);
        pilot.night("2026-03-03", Some(("2026-02-02", FOSTERING))).await;
        assert_eq!(pilot.plan().await, CHANGED);
    }

    async fn a_corrected_start_moves_the_day(database: &TestDatabase) {
        let pilot = changed(database).await;
        for (night, start) in [("2026-02-09", "2026-01-19"), ("2026-02-10", "2026-01-29")] {
            pilot.night(night, Some((start, FOSTERING))).await;
            assert_eq!(pilot.plan().await, format!("permanent_fostering {start} - {start}"));
            assert_eq!(pilot.reason("overdue", "BRA-MEETING-12").await.unwrap()["dueOn"], start);
        }
    }
);

#[tokio::test]
async fn an_option_that_changes_under_an_old_start_has_the_day_of_the_extract() {
    let pilot = pilot(&TestDatabase::sqlite()).await;
    pilot.night("2026-01-20", Some(("2026-01-12", HOME))).await;
    assert_eq!(pilot.plan().await, UNDATED);
    for night in ["2026-02-02", "2026-02-03"] {
        pilot.night(night, Some(("2026-01-12", FOSTERING))).await;
        assert_eq!(pilot.plan().await, CHANGED);
    }
}

#[tokio::test]
async fn a_plan_in_the_future_does_not_count_and_is_a_question_until_it_is_corrected() {
    let pilot = pilot(&TestDatabase::sqlite()).await;
    let is_asked = async || pilot.reason("questions", "plan_in_future").await.is_some();
    assert!(!is_asked().await);
    pilot.night("2026-02-02", Some(("2062-02-02", FOSTERING))).await;
    assert!(is_asked().await);
    assert_eq!(pilot.plan().await, UNDATED);
    pilot.night("2026-02-05", Some(("2026-02-02", FOSTERING))).await;
    assert!(!is_asked().await);
    assert_eq!(pilot.plan().await, CHANGED);
}

#[tokio::test]
async fn a_new_version_or_a_row_without_an_option_is_not_a_change() {
    let between = [
        Some(FOSTERING),
        Some(BLANK),
        Some("Adoption ruled out"),
        Some("Time limited assessment"),
        None,
    ];
    for text in between {
        let pilot = changed(&TestDatabase::sqlite()).await;
        pilot.night("2026-03-03", text.map(|text| ("2026-03-02", text))).await;
        pilot.night("2026-03-10", Some(("2026-03-09", FOSTERING))).await;
        assert_eq!(pilot.plan().await, CHANGED, "{text:?}");

        let pilot = self::pilot(&TestDatabase::sqlite()).await;
        pilot
            .night(
                "2026-03-03",
                text.filter(|it| *it != FOSTERING).map(|text| ("2026-03-02", text)),
            )
            .await;
        pilot.night("2026-03-10", Some(("2026-03-09", HOME))).await;
        assert_eq!(pilot.plan().await, UNDATED, "{text:?}");
        assert_eq!(pilot.reason("missing_data", "plan_day_unknown").await, None, "{text:?}");
    }
}

#[tokio::test]
async fn a_change_that_the_case_system_takes_back_was_a_mistake() {
    // The new row is deleted after a month.
    let pilot = changed(&TestDatabase::sqlite()).await;
    pilot.night("2026-03-04", Some(("2025-11-03", HOME))).await;
    assert_eq!(pilot.plan().await, UNDATED);
    assert_eq!(pilot.reason("overdue", "BRA-MEETING-12").await, None);

    // A wrong tick is corrected within days, or after months.
    for (wrong, corrected) in [("2026-03-10", "2026-03-12"), ("2026-04-07", "2026-08-11")] {
        pilot.night(wrong, Some(("2025-11-03", FOSTERING))).await;
        assert_eq!(pilot.plan().await, format!("permanent_fostering {wrong} - {wrong}"));
        pilot.night(corrected, Some(("2025-11-03", HOME))).await;
        assert_eq!(pilot.plan().await, UNDATED);
    }
}

#[tokio::test]
async fn a_plan_keeps_its_day_after_weeks_with_the_tick_of_the_plan_before_it() {
    // The plan came with a new row, or as another tick in the old one.
    for start in ["2026-02-02", "2025-11-03"] {
        let pilot = pilot(&TestDatabase::sqlite()).await;
        pilot.night("2026-02-02", Some((start, FOSTERING))).await;
        pilot.night("2026-05-04", Some((start, HOME))).await;
        pilot.night("2026-06-08", Some((start, FOSTERING))).await;
        assert_eq!(pilot.plan().await, CHANGED, "{start}");
    }
}

#[tokio::test]
async fn a_real_change_does_not_get_the_day_of_an_earlier_wrong_tick() {
    let pilot = pilot(&TestDatabase::sqlite()).await;
    for (night, ticked) in
        [("2026-02-02", FOSTERING), ("2026-03-09", HOME), ("2026-09-07", FOSTERING)]
    {
        pilot.night(night, Some(("2025-11-03", ticked))).await;
    }
    assert_eq!(pilot.plan().await, "permanent_fostering 2026-09-07 - 2026-09-07");
}

#[tokio::test]
async fn a_first_plan_has_its_day_with_or_without_the_declaration() {
    let first = |on: &str| format!("permanent_fostering {on} {on} -");
    for is_complete in [true, false] {
        // Wren comes into care during the pilot, and the plan is entered late.
        let mut pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "bradford").await;
        (pilot.entered_on, pilot.is_complete) = ("2026-01-12", is_complete);
        pilot.night(FIRST_DAY, None).await;
        pilot.night("2026-02-05", None).await;
        pilot.night("2026-02-06", Some(("2026-02-02", FOSTERING))).await;
        assert_eq!(pilot.plan().await, first("2026-02-02"));

        // The form has been there since November, without a tick.
        let mut pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "bradford").await;
        pilot.is_complete = is_complete;
        pilot.night(FIRST_DAY, Some(("2025-11-03", BLANK))).await;
        pilot.night("2026-02-06", Some(("2025-11-03", FOSTERING))).await;
        assert_eq!(pilot.plan().await, first("2026-02-06"));
    }
}

#[tokio::test]
async fn a_plan_after_a_row_that_was_never_understood_is_asked_for() {
    let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "derby").await;
    pilot.night(FIRST_DAY, Some(("2025-11-03", "Adoption ruled out"))).await;
    pilot.night("2026-02-04", Some(("2026-02-02", FOSTERING))).await;
    let reason = pilot.reason("missing_data", "plan_day_unknown").await.unwrap();
    assert_eq!(reason["step"]["kind"], "record_event");
    assert_eq!(reason["step"]["eventKinds"][0], "permanence_plan");
    let path = format!("/cases/{}/facts/optionChosenOn", pilot.case_id().await);
    pilot.by(Role::PanelAdministrator).put(&path, json!({ "value": null })).success().await;
    assert!(pilot.reason("missing_data", "plan_day_unknown").await.is_some());
    pilot.type_plan("2026-01-26", "permanent_fostering").await;
    assert_eq!(pilot.reason("missing_data", "plan_day_unknown").await, None);
    assert!(pilot.reason("overdue", "DER-BOOKING-01").await.is_some());
}

#[tokio::test]
async fn a_plan_that_staff_typed_first_keeps_their_day_and_its_finished_tasks() {
    let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "dudley").await;
    pilot.night(FIRST_DAY, None).await;
    pilot.move_to("2026-02-02");
    pilot.type_plan("2026-01-30", "permanent_fostering").await;
    let left = pilot.complete("allocate_family_finder").await;
    pilot.night("2026-02-04", Some(("2026-02-03", FOSTERING))).await;
    assert_eq!(pilot.plan().await, "permanent_fostering 2026-01-30 2026-01-30 -");
    assert_eq!(pilot.tasks().await, left);
}

#[tokio::test]
async fn neither_a_typed_copy_nor_a_wrong_tick_brings_back_a_finished_task() {
    let row = Some(("2026-03-04", FOSTERING));
    for (council, task) in
        [("dudley", "allocate_family_finder"), ("east-riding", "endorse_permanence_plan")]
    {
        let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), council).await;
        pilot.night(FIRST_DAY, Some(("2025-11-03", HOME))).await;
        pilot.night("2026-03-05", row).await;
        let left = pilot.complete(task).await;

        pilot.night("2026-03-09", Some(("2026-03-04", HOME))).await;
        pilot.night("2026-03-11", row).await;
        assert_eq!(pilot.plan().await, "permanent_fostering 2026-03-04 - 2026-03-04");
        assert_eq!(pilot.tasks().await, left, "{council}");

        pilot.type_plan("2026-03-09", "permanent_fostering").await;
        pilot.night("2026-03-12", row).await;
        assert!(pilot.plan().await.starts_with("permanent_fostering 2026-03-04 -"));
        assert_eq!(pilot.tasks().await, left, "{council}");
    }
}

#[tokio::test]
async fn a_blank_row_keeps_the_plan_for_two_weeks() {
    let pilot = changed(&TestDatabase::sqlite()).await;
    for night in ["2026-02-10", "2026-02-18"] {
        let import = pilot.night(night, Some(("2026-02-09", BLANK))).await;
        assert_eq!(pilot.plan().await, CHANGED);
        assert_eq!(pilot.reason("overdue", "ENG-PLAN-01").await, None);
        let issues = pilot.list(&format!("/imports/{}/issues?", id(&import))).await;
        assert!(issues.iter().any(|it| it["rule"] == "record_not_in_extract"), "{issues:?}");
    }
    pilot.night("2026-02-19", Some(("2026-02-09", BLANK))).await;
    assert!(pilot.reason("overdue", "ENG-PLAN-01").await.is_some());
    pilot.night("2026-02-20", Some(("2026-02-09", FOSTERING))).await;
    assert_eq!(pilot.plan().await, CHANGED);
}

#[tokio::test]
async fn the_old_plan_lasts_until_a_row_begins() {
    let pilot = pilot(&TestDatabase::sqlite()).await;
    pilot.night("2026-01-28", Some(("2026-02-02", FOSTERING))).await;
    assert_eq!(pilot.plan().await, UNDATED);
    assert_eq!(pilot.reason("missing_data", "ENG-PLAN-01").await, None);
    pilot.night("2026-02-02", Some(("2026-02-02", FOSTERING))).await;
    assert_eq!(pilot.plan().await, CHANGED);
}

#[tokio::test]
async fn the_export_has_the_plans_without_the_notes_of_the_import() {
    let pilot = changed(&TestDatabase::sqlite()).await;
    let path = format!("/cases/{}/export", pilot.case_id().await);
    let export = pilot.get(Role::HeadOfService, &path).await.expect(200).text;
    assert!(export.contains("permanent_fostering") && export.contains("return_home"), "{export}");
    assert!(!export.contains("plan_history"), "{export}");
}

#[tokio::test]
async fn a_change_to_adoption_is_an_update_although_its_decision_came_first() {
    let pilot = pilot(&TestDatabase::sqlite()).await;
    pilot.move_to("2026-01-28");
    let decision = json!({ "kind": "placed_for_adoption", "startedOn": "2026-01-26" });
    let path = format!("/cases/{}/care-events", pilot.case_id().await);
    pilot.post(Role::PanelAdministrator, &path, decision).await.expect(201);
    pilot.night("2026-02-04", Some(("2026-02-02", "Adoption"))).await;
    assert_eq!(pilot.plan().await, "adoption 2026-01-26 - 2026-02-02");
    assert!(pilot.reason("overdue", "BRA-MEETING-12").await.is_some());
}
