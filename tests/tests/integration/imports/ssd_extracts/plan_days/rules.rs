//! What the rules make of a plan with a day, and of one without.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{BLANK, FIRST_DAY, FOSTERING, HOME, Pilot};
use crate::databases::TestDatabase;
use crate::support::{Callers, compiled, id, own_councils};

const RULEBOOK: &str = "
format: 2
council: { code: anytown, name: Anytown Council, gss: E06000099 }
panels:
  permanence_panel:
    chair: head_of_service
    members: [member]
    hears: { permanent_fostering_match: [], permanence_plan_tracking: [] }
    outcomes: [agreed, not_agreed, deferred]
clauses:
  - id: ANY-MATCH-01
    says: The panel agrees a match within six months of a plan for long-term fostering.
    per: plan
    when: { fact: option, is: permanent_fostering }
    due: { within: 6 calendar_months, met_by: { agreed_at: permanence_panel, for: permanent_fostering_match } }
  - id: ANY-WAIT-01
    says: The panel hears a child who waits for long-term carers within four weeks, and then every three months.
    per: plan
    when: { fact: option, is: permanent_fostering }
    due: { within: 4 weeks, then_every: 3 calendar_months, met_by: { heard_at: permanence_panel } }
  - id: ANY-MEETING-01
    says: A planning meeting is held about each plan.
    per: plan
    requires: { fact: planning_meetings, recorded: true }
    earlier: counted
";

impl Pilot {
    async fn in_anytown() -> Self {
        Self::start(&TestDatabase::sqlite(), compiled("anytown", RULEBOOK), "anytown").await
    }

    /// The panel sits today, and agrees a request about Wren.
    async fn agree(&self, request: &str) {
        let clerk = self.by(Role::PanelAdministrator);
        let sitting =
            json!({ "panel": "permanence_panel", "heldOn": self.today(), "startTime": "14:00" });
        let sitting = id(&clerk.post("/sittings", sitting).await.expect(201).json()["made"][0]);
        let booking =
            json!({ "caseId": self.case_id().await, "sittingId": sitting, "requestType": request });
        let booking = id(&clerk.post("/bookings", booking).await.expect(201).json()["booking"]);
        let present =
            ["head_of_service", "member"].map(|role| json!({ "role": role, "capacity": "member" }));
        let attendance = json!({ "present": present, "chair": "head_of_service" });
        clerk.put(&format!("/sittings/{sitting}/attendance"), attendance).if_match("*").ok().await;
        let decision = json!({ "outcome": "agreed", "rationale": "It suits Wren.", "onBehalfOf": "Robin Example" });
        clerk
            .post(&format!("/bookings/{booking}/decision"), decision)
            .if_match("*")
            .await
            .expect(201);
    }

    /// The list that has Wren under a clause, with the due date.
    async fn listed(&self, clause: &str) -> Option<(&'static str, Value)> {
        for list in ["overdue", "missing_data"] {
            if let Some(mut reason) = self.reason(list, clause).await {
                return Some((list, reason["dueOn"].take()));
            }
        }
        None
    }

    /// Imports Annex A list 8 with Wren's plan.
    async fn list_8(&self, day: &str, plan: &str) {
        self.move_to(day);
        let content = format!(
            "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,Placement Type,\
            Date of Latest Statutory Review,What is the permanence plan for this child?,Date Ceased to be Looked After\n\
            WREN,2016-04-09,{0},C2,U6,{day},{plan},\n",
            self.entered_on
        );
        let files = [json!({ "name": format!("list 8 {day}.csv"), "content": content })];
        self.by(Role::IntegrationClient).import_files(&files).await;
    }
}

#[tokio::test]
async fn a_new_plan_has_its_whole_time_and_the_panel_ends_its_row() {
    let mut pilot = Pilot::in_anytown().await;
    pilot.entered_on = "2026-02-02";
    pilot.night(FIRST_DAY, None).await;
    pilot.night("2026-04-20", None).await;
    let row = Some(("2026-04-21", FOSTERING));
    pilot.night("2026-04-21", row).await;
    assert_eq!(pilot.listed("ANY-MATCH-01").await, None);
    pilot.night("2026-10-22", row).await;
    assert_eq!(pilot.listed("ANY-MATCH-01").await, Some(("overdue", json!("2026-10-21"))));
    pilot.agree("permanent_fostering_match").await;
    assert_eq!(pilot.listed("ANY-MATCH-01").await, None);
}

#[tokio::test]
async fn a_plan_of_annex_a_is_missing_data_until_it_has_a_day_or_its_step_is_taken() {
    for is_typed in [true, false] {
        let mut pilot = Pilot::in_anytown().await;
        pilot.entered_on = "2026-02-02";
        pilot.list_8("2026-04-14", "").await;
        pilot.list_8("2026-04-21", "Long term fostering").await;
        for clause in ["ANY-MATCH-01", "ANY-WAIT-01"] {
            assert_eq!(pilot.listed(clause).await.map(|it| it.0), Some("missing_data"), "{clause}");
        }
        match is_typed {
            true => pilot.type_plan("2026-04-17", "permanent_fostering").await,
            false => pilot.agree("permanent_fostering_match").await,
        }
        assert_eq!(pilot.listed("ANY-MATCH-01").await, None);
    }
}

#[tokio::test]
async fn a_change_between_two_lists_is_named_even_if_no_rule_says_so() {
    let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "derby").await;
    pilot.list_8("2026-01-07", "Return to family").await;
    assert_eq!(pilot.reason("missing_data", "plan_day_unknown").await, None);
    pilot.list_8("2026-01-14", "Long term fostering").await;
    assert!(pilot.reason("missing_data", "plan_day_unknown").await.is_some());
    let path = format!("/cases/{}/facts/optionChosenOn", pilot.case_id().await);
    pilot.by(Role::PanelAdministrator).put(&path, json!({ "value": "2026-01-12" })).success().await;
    assert_eq!(pilot.reason("missing_data", "plan_day_unknown").await, None);
    assert!(pilot.reason("overdue", "DER-BOOKING-01").await.is_some());
}

#[tokio::test]
async fn the_day_that_staff_filled_in_ends_with_its_plan() {
    for dated_on in [None, Some("2026-01-12")] {
        let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "derby").await;
        pilot.list_8("2026-01-07", "Return to family").await;
        pilot.list_8("2026-01-14", "Long term fostering").await;
        let path = format!("/cases/{}/facts/optionChosenOn", pilot.case_id().await);
        let day = json!({ "value": "2026-01-12", "datedOn": dated_on });
        pilot.by(Role::PanelAdministrator).put(&path, day).success().await;
        assert!(pilot.reason("overdue", "DER-BOOKING-01").await.is_some(), "{dated_on:?}");
        pilot.list_8("2026-01-21", "Long term fostering").await;
        assert_eq!(pilot.reason("missing_data", "plan_day_unknown").await, None);
        pilot.list_8("2026-03-04", "Adoption").await;
        assert!(pilot.reason("missing_data", "plan_day_unknown").await.is_some(), "{dated_on:?}");
    }
}

#[tokio::test]
async fn a_repeating_clause_counts_a_plan_of_the_first_day_from_that_day() {
    let (pilot, row) = (Pilot::in_anytown().await, Some(("2025-12-22", FOSTERING)));
    for night in [FIRST_DAY, "2026-04-05"] {
        pilot.night(night, row).await;
        for clause in ["ANY-MATCH-01", "ANY-WAIT-01", "ANY-MEETING-01", "plan_day_unknown"] {
            assert_eq!(pilot.listed(clause).await, None, "{clause} on {night}");
        }
    }
    pilot.night("2026-04-07", row).await;
    assert_eq!(pilot.listed("ANY-WAIT-01").await, Some(("overdue", json!("2026-04-05"))));
    pilot.agree("permanence_plan_tracking").await;
    assert_eq!(pilot.listed("ANY-WAIT-01").await, None);
    pilot.night("2026-07-08", row).await;
    assert_eq!(pilot.listed("ANY-WAIT-01").await, Some(("overdue", json!("2026-07-07"))));
}

#[tokio::test]
async fn the_plans_of_the_first_day_are_counted_as_not_checked() {
    let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "derby").await;
    pilot.night(FIRST_DAY, Some(("2025-11-03", HOME))).await;
    let page = pilot.get(Role::HeadOfService, "/overdue-children").ok().await;
    assert!(page.to_string().contains("time limits for plans whose day is not known"), "{page}");
    let warning = pilot.reason("waiting_longest", "long_wait_to_go_home").await.unwrap();
    assert_eq!(
        warning["message"],
        "The plan is to go home, but the child is still away after up to 2 years 9 months."
    );
    let stage = pilot.reason("tracker", "going_home").await.unwrap();
    assert_eq!(stage["message"], "Going home since 6 March 2023 at the earliest.");
    let rows = pilot.get(Role::HeadOfService, "/overdue-children?list=tracker").items().await;
    assert_eq!((&rows[0]["stage"], &rows[0]["stageSince"]), (&json!("going_home"), &json!(null)));
}

#[tokio::test]
async fn a_stage_begins_with_its_plan() {
    let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "derby").await;
    pilot.night(FIRST_DAY, Some(("2025-11-03", FOSTERING))).await;
    for night in ["2026-02-06", "2026-03-13"] {
        pilot.night(night, Some(("2026-02-06", HOME))).await;
    }
    assert_eq!(
        pilot.reason("tracker", "going_home").await.unwrap()["message"],
        "Going home since 6 February 2026."
    );
    assert_eq!(pilot.reason("waiting_longest", "long_wait_to_go_home").await, None);
}

#[tokio::test]
async fn the_tasks_of_a_plan_outlast_a_blank_row() {
    let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "dudley").await;
    pilot.night(FIRST_DAY, Some(("2025-11-03", HOME))).await;
    pilot.night("2026-02-03", Some(("2026-02-02", FOSTERING))).await;
    let tasks = pilot.complete("allocate_family_finder").await;
    pilot.night("2026-02-10", Some(("2026-02-09", BLANK))).await;
    assert_eq!(pilot.tasks().await, tasks);
    pilot.night("2026-02-11", Some(("2026-02-09", FOSTERING))).await;
    assert_eq!(pilot.tasks().await, tasks);
}

#[tokio::test]
async fn a_review_needs_no_form_but_a_form_that_says_no_is_listed() {
    let mut pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "east-riding").await;
    let row = Some(("2025-11-03", FOSTERING));
    pilot.reviews.push("2026-02-02");
    pilot.night(FIRST_DAY, row).await;
    pilot.night("2026-02-03", row).await;
    assert_eq!(pilot.listed("ERY-CHECKPOINT-03").await, None);
    assert_eq!(pilot.tasks().await, [""; 0]);
    let case = pilot.case_id().await;
    let findings = pilot.list(&format!("/exceptions?caseId={case}&")).await;
    let own = findings.iter().find(|it| it["finding"]["code"] == "permanence_plan_not_reviewed");
    assert_eq!(own.unwrap()["finding"]["severity"], "information");

    let form = json!({ "form": "review_record", "content": { "heldOn": "2026-02-02", "discussedPlan": false } });
    pilot
        .post(Role::PanelAdministrator, &format!("/cases/{case}/form-submissions"), form)
        .await
        .expect(201);
    assert_eq!(pilot.listed("ERY-CHECKPOINT-03").await, Some(("overdue", json!("2026-02-02"))));
}

#[tokio::test]
async fn a_plan_of_the_tables_can_be_entered_again_after_its_assessment() {
    let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "dudley").await;
    let row = Some(("2026-02-02", FOSTERING));
    pilot.night(FIRST_DAY, Some(("2025-11-03", HOME))).await;
    pilot.night("2026-02-23", row).await;
    assert_eq!(pilot.listed("DUD-ASSESSMENT-02").await, None);
    let form = json!({ "form": "permanence_assessment", "content": { "assessmentOn": "2026-02-20", "basisOfPlan": true, "elements": [] } });
    let path = format!("/cases/{}/form-submissions", pilot.case_id().await);
    pilot.post(Role::PanelAdministrator, &path, form).await.expect(201);
    assert_eq!(
        pilot.reason("overdue", "DUD-ASSESSMENT-02").await.unwrap()["step"]["kind"],
        "record_event"
    );
    pilot.type_plan("2026-02-23", "permanent_fostering").await;
    pilot.night("2026-02-24", row).await;
    assert_eq!(pilot.reason("overdue", "DUD-ASSESSMENT-02").await, None);
}

#[tokio::test]
async fn in_bradford_a_review_needs_no_form_but_a_route_that_is_left_out_is_listed() {
    let mut pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "bradford").await;
    let row = Some(("2025-11-03", FOSTERING));
    (pilot.placement, pilot.reviews) = ("U4", vec!["2026-02-02"]);
    pilot.night(FIRST_DAY, row).await;
    pilot.night("2026-02-03", row).await;
    assert_eq!(pilot.listed("BRA-CHECKPOINT-02").await, None);
    assert_eq!(pilot.tasks().await, [""; 0]);
    let case = pilot.case_id().await;
    let findings = pilot.list(&format!("/exceptions?caseId={case}&")).await;
    let own = findings.iter().find(|it| it["finding"]["code"] == "review_record_incomplete");
    assert_eq!(own.unwrap()["finding"]["severity"], "information");

    let form =
        json!({ "form": "review_of_permanence", "content": { "waysConsidered": ["adoption"] } });
    pilot
        .post(Role::PanelAdministrator, &format!("/cases/{case}/form-submissions"), form)
        .await
        .expect(201);
    assert_eq!(pilot.listed("BRA-CHECKPOINT-02").await, Some(("overdue", json!("2026-02-02"))));
}

#[tokio::test]
async fn a_missing_booking_can_be_accepted_before_its_panel_sits() {
    let pilot = Pilot::start(&TestDatabase::sqlite(), own_councils(), "derby").await;
    let row = Some(("2026-03-04", FOSTERING));
    pilot.night(FIRST_DAY, Some(("2025-11-03", HOME))).await;
    pilot.night("2026-03-05", row).await;
    assert_eq!(pilot.listed("DER-BOOKING-01").await, Some(("overdue", json!("2026-03-25"))));
    let report = json!({
        "code": "permanent_fostering_not_booked", "reasons": "No carers yet.", "plan": "Search.", "acceptedUntil": "2026-05-01",
    });
    let path = format!("/cases/{}/exception-reports", pilot.case_id().await);
    pilot.post(Role::HeadOfService, &path, report).await.expect(201);
    for (night, list) in
        [("2026-03-06", "accepted"), ("2026-04-01", "accepted"), ("2026-05-01", "overdue")]
    {
        pilot.night(night, row).await;
        assert!(pilot.reason(list, "DER-BOOKING-01").await.is_some(), "{night}");
        assert_eq!(pilot.listed("DER-BOOKING-01").await.is_some(), list == "overdue", "{night}");
    }
}

#[tokio::test]
async fn a_repeating_hearing_is_booked_from_its_row() {
    let mut pilot = Pilot::in_anytown().await;
    pilot.entered_on = "2026-02-02";
    pilot.night(FIRST_DAY, None).await;
    pilot.night("2026-04-20", None).await;
    let row = Some(("2026-04-21", FOSTERING));
    pilot.night("2026-04-21", row).await;
    let step = async |clause| pilot.reason("overdue", clause).await.unwrap()["step"].take();
    for due in ["2026-06-01", "2026-10-01"] {
        pilot.night(due, row).await;
        assert_eq!(step("ANY-WAIT-01").await["operation"], "createBooking", "{due}");
        pilot.agree("permanence_plan_tracking").await;
        assert_eq!(pilot.listed("ANY-WAIT-01").await, None);
    }
    pilot.night("2026-10-22", row).await;
    assert_eq!(
        step("ANY-MATCH-01").await["text"],
        "Book the child onto the permanence panel, as \"Permanent fostering match\"."
    );
    assert_eq!(step("ANY-MEETING-01").await["text"], "Record it in the child's care history.");
}
