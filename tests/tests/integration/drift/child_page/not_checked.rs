//! A clause that lists no one is named, with its cause and the record that would have it checked.

use permanence_api::auth::Role::{HeadOfService, IntegrationClient, SocialWorker};
use serde_json::{Value, json};

use super::{Child, anytown};
use crate::on_both_databases;
use crate::support::{Callers, Day, id, text};

fn causes(overview: &Value) -> Vec<String> {
    let all = overview["notChecked"].as_array().expect("a list").iter();
    all.map(|it| format!("{} {}", text(&it["clause"]), text(&it["cause"]))).collect()
}

fn has_row(overview: &Value, code: &str) -> bool {
    let mut steps = overview["steps"].as_array().expect("a list").iter();
    steps.any(|it| it["needsAction"] == true && it["reason"]["code"] == code)
}

on_both_databases!(
    async fn a_deadline_is_named_until_its_form_starts_it(database: &TestDatabase) {
        let day = anytown(database, "2026-03-02").await;
        let child = Child::new(&day, "CH-1", "2025-12-01", "U6").await;
        let overview = child.overview(&day).await;
        assert_eq!(causes(&overview), [""; 0], "no carer has asked, and there is no plan");
        assert_eq!(overview["endorsementForms"], json!([]));

        child.record(&day, "permanence_plan", "2026-02-02", json!({ "option": "adoption" })).await;
        let overview = child.overview(&day).await;
        assert_eq!(causes(&overview), ["ANY-ADOPTION-02 not_started"]);
        let (one, forms) = (
            &overview["notChecked"][0],
            json!([{ "code": "review_record", "title": "Review record" }]),
        );
        assert!(text(&one["says"]).starts_with("The adoption plan is written within two weeks"));
        assert_eq!(
            one["why"],
            "Its time limit does not start until \"Endorsing review on\" is recorded."
        );
        assert_eq!([&one["step"]["forms"], &overview["endorsementForms"]], [&forms, &forms]);

        let form =
            json!({ "form": "review_record", "content": { "endorsingReviewOn": "2026-02-09" } });
        let path = format!("/cases/{}/form-submissions", child.case);
        day.post(SocialWorker, &path, form).created().await;
        let overview = child.overview(&day).await;
        assert_eq!(causes(&overview), [""; 0]);
        assert!(has_row(&overview, "no_adoption_plan"), "{}", overview["steps"]);
    }

    async fn a_step_that_a_correction_moves_before_the_first_day_is_still_named(
        database: &TestDatabase,
    ) {
        let day = anytown(database, "2026-03-02").await;
        let child = Child::new(&day, "CH-1", "2025-12-01", "U6").await;
        let plan = json!({ "option": "adoption" });
        let plan = child.record(&day, "permanence_plan", "2026-02-09", plan).await;
        assert!(has_row(&child.overview(&day).await, "no_meeting"));

        day.by(SocialWorker).edit(&plan, json!({ "startedOn": "2026-01-09" })).await.expect(200);
        let overview = child.overview(&day).await;
        assert!(!has_row(&overview, "no_meeting"));
        assert_eq!(
            causes(&overview),
            ["ANY-ADOPTION-02 not_started", "ANY-ADOPTION-01 before_first_day"]
        );
        let one = &overview["notChecked"][1];
        assert_eq!(
            one["why"],
            "It was due on 23 January 2026, before staff began to record such steps here."
        );
        assert_eq!(one["step"]["eventKinds"], json!(["planning_meeting"]));
        assert_eq!(one["step"]["canAcceptDelay"], false);

        child.record(&day, "planning_meeting", "2026-01-20", json!({})).await;
        assert_eq!(causes(&child.overview(&day).await), ["ANY-ADOPTION-02 not_started"]);
    }

    async fn a_form_of_the_case_system_is_named_and_asks_for_nothing(database: &TestDatabase) {
        let day = Day::at(database, "east-riding", "2026-03-02T09:00:00Z").await;
        let child = Child::new(&day, "CH-1", "2025-12-01", "U6").await;
        child.record(&day, "permanence_plan", "2026-02-09", json!({ "option": "adoption" })).await;
        let overview = child.overview(&day).await;
        let mut all = overview["notChecked"].as_array().unwrap().iter();
        let one = all.find(|it| it["step"]["forms"][0]["code"] == "plan_consultation");
        let one = one.unwrap_or_else(|| panic!("{}", overview["notChecked"]));
        assert_eq!(one["cause"], "in_case_system");
        assert!(text(&one["why"]).ends_with("no one needs to copy it."));
        assert!(!overview["steps"].to_string().contains("plan_consultation"));
        assert_eq!(overview["endorsementForms"][0]["code"], "review_record");
    }

    async fn what_files_do_not_show_is_named_until_staff_enter_it(database: &TestDatabase) {
        let day = Day::at(database, "derby", "2026-03-02T09:00:00Z").await;
        let list = "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,\
            What is the permanence plan for this child?,Start Date of Most Recent Placement,Placement Type,\
            Date of Latest Statutory Review,Date Ceased to be Looked After\n\
            CH1,04/05/2023,03/03/2025,E1,Adoption,03/03/2025,U6,02/02/2026,\n";
        let client = day.by(IntegrationClient);
        client.import_files([json!({ "name": "List 8 2026-03-02.csv", "content": list })]).await;
        let (head, says) = (day.by(HeadOfService), "Matches with adopters.");
        let case = id(&head.find_case("CH1").await);
        let entry = async || {
            let overview = head.get(&format!("/cases/{case}/overview")).ok().await;
            assert_eq!(overview["timeline"]["keptHere"], false);
            overview["notChecked"].as_array().unwrap().iter().find(|it| it["says"] == says).cloned()
        };
        let overview = head.get(&format!("/cases/{case}/overview")).ok().await;
        assert!(!overview["notChecked"].to_string().contains("not_started"), "no event of others");
        let one = entry().await.expect("an entry");
        assert_eq!(
            [&one["cause"], &one["step"]["facts"][0]["name"]],
            ["not_in_records", "matchedOn"]
        );
        head.fact(&case, "matchedOn", "2026-02-16").ok().await;
        assert_eq!(entry().await, None);
    }
);
