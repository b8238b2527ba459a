//! What a return and the lists of Annex A show about overdue children, read on later days.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::imports::{episodes, texts};
use crate::on_both_databases;
use crate::support::{Callers, Day, TestApp, own_councils};

const NOW: &str = "2026-07-01T09:00:00Z";

const EPISODES: &str = "\
    PLAN1,01/08/2025,S,C2,N1,U6,PR1,,,,,,\nNOPLAN1,01/08/2025,S,C2,N1,U6,PR1,,,,,,\n\
    OLD1,01/08/2019,S,C2,N1,U6,PR1,,,,,,\nADULT1,01/08/2019,S,C2,N1,P1,PR0,,,,,,\n\
    KIN1,01/08/2019,S,C2,N1,U1,PR1,,,,,,\nKIN3,01/08/2019,S,C2,N1,U3,PR1,,,,,,\n\
    HOME1,02/06/2025,S,C2,N1,P1,PR0,,,,,,\nLOST1,02/06/2024,S,C2,N1,P1,PR0,05/01/2026,X1,,,,\n\
    WAIT1,02/06/2025,S,E1,N1,U6,PR1,,,,,,\nPLACED1,02/06/2025,S,E1,N1,A6,PR1,,,,,,\n";

const REVIEWS: &str = "CHILD,DOB,REVIEW,REVIEW_CODE\n\
    PLAN1,,11/08/2025,PN1\nPLAN1,,03/11/2025,PN1\nNOPLAN1,,11/08/2025,PN1\nNOPLAN1,,03/11/2025,PN1\n\
    OLD1,,31/03/2026,PN1\nHOME1,,20/06/2025,PN1\nWAIT1,,20/06/2025,PN1\n";

const LIST_8: &str = "Child Unique ID,Date of Birth,Date Started to be Looked After,Date of Latest Statutory Review,\
    What is the permanence plan for this child?,Date Ceased to be Looked After\n\
    PLAN1,,01/08/2025,20/04/2026,f) Long-term fostering,\nNOPLAN1,,01/08/2025,03/11/2025,,\nOLD1,,01/08/2019,31/03/2026,,\n\
    ADULT1,01/07/2008,01/08/2019,,,\nWAIT1,,02/06/2025,20/04/2026,,\n";

const LIST_10: &str = "Child Unique ID,Date of Decision that Child Should be Placed for Adoption,\
    Date of Matching Child and Prospective Adopters,Date of Decision that Child Should No Longer be Placed for Adoption\n\
    WAIT1,02/06/2025,,\nPLACED1,02/06/2025,,\n";

/// Imports a return to 31 March and lists of 28 June.
async fn import(day: &Day) {
    let files = texts(&[
        ("2025-26/episodes.csv", &episodes(EPISODES)),
        ("2025-26/reviews.csv", REVIEWS),
        ("list 8 2026-06-28.csv", LIST_8),
        ("list 10 2026-06-28.csv", LIST_10),
    ]);
    day.by(Role::IntegrationClient).import_files(files).await;
}

async fn rows(day: &Day, clause: &str) -> Vec<Value> {
    let path = format!("/exceptions?clause={clause}&limit=100");
    let page = day.get(Role::HeadOfService, &path).ok().await;
    page["items"].as_array().expect("findings").clone()
}

/// Compares the certainty and the last day of each child's findings under a clause.
async fn assert_found(day: &Day, clause: &str, expected: &[(&str, &str)]) {
    let rows = rows(day, clause).await;
    for (child, expected) in expected {
        let own = rows.iter().filter(|row| row["reference"] == *child).map(|row| &row["finding"]);
        let own: Vec<String> =
            own.map(|it| format!("{} {}", it["certainty"], it["knownTo"])).collect();
        assert_eq!(own.join(", ").replace('"', ""), *expected, "{clause} for {child}");
    }
}

on_both_databases!(
    async fn a_child_without_a_plan_is_listed_until_one_is_recorded(database: &TestDatabase) {
        let mut day = Day::at(database, "derby", NOW).await;
        for (council, clause) in [
            ("derby", "DER-ROUTE-03"),
            ("bradford", "BRA-CHECKPOINT-03"),
            ("east-riding", "ERY-CHECKPOINT-01"),
            ("somerset", "SOM-CHECKPOINT-01"),
        ] {
            day.council = council;
            import(&day).await;
            assert_found(&day, clause, &[("PLAN1", ""), ("WAIT1", ""), ("ADULT1", "")]).await;
            let known = format!("{clause}&certainty=certain&sort=ranOutOn");
            let listed = rows(&day, &known).await;
            assert_eq!(
                listed.iter().map(|row| &row["reference"]).collect::<Vec<_>>(),
                ["OLD1", "NOPLAN1"],
                "{clause}"
            );
            for row in listed {
                let path = format!(
                    "/cases/{}/facts/permanencePlanOn",
                    row["caseId"].as_str().expect("an id")
                );
                day.put(Role::HeadOfService, &path, json!({ "value": "2026-06-30" }))
                    .await
                    .expect(200);
            }
            assert_found(&day, clause, &[("OLD1", ""), ("NOPLAN1", "")]).await;
        }
    }

    async fn a_finding_is_known_to_the_last_day_of_its_own_source(database: &TestDatabase) {
        let mut day = Day::at(database, "bradford", NOW).await;
        import(&day).await;
        let with_parents = [
            ("HOME1", "cannot_be_known 2026-03-31"),
            ("LOST1", "certain 2026-01-05"),
            ("ADULT1", ""),
        ];
        assert_found(&day, "BRA-EXCEPTION-07", &with_parents).await;
        day.council = "east-riding";
        import(&day).await;
        assert_found(&day, "ERY-DEADLINE-01", &[("HOME1", "certain 2026-03-31"), ("WAIT1", "")])
            .await;
        assert_found(&day, "ERY-FREQUENCY-01", &[("NOPLAN1", "certain 2026-06-28"), ("PLAN1", "")])
            .await;
    }

    async fn a_child_who_has_a_permanent_home_is_not_listed(database: &TestDatabase) {
        let mut day = Day::at(database, "somerset", NOW).await;
        import(&day).await;
        assert_found(&day, "SOM-EXCEPTION-01", &[("WAIT1", "certain 2026-03-31"), ("PLACED1", "")])
            .await;
        day.council = "derby";
        import(&day).await;
        assert_found(&day, "DER-DEADLINE-01", &[("KIN3", "certain 2026-03-31"), ("KIN1", "")])
            .await;
    }

    async fn a_step_is_overdue_only_if_it_was_due_since_tracking_began(database: &TestDatabase) {
        let setting = [("PERMANENCE__COUNCILS__EAST_RIDING__STEPS_TRACKED_FROM", "2025-09-01")];
        let app = TestApp::with(database.clone(), own_councils(), NOW, &setting).await;
        let day = Day { app, council: "east-riding" };
        import(&day).await;
        assert_found(&day, "ERY-DEADLINE-02", &[("OLD1", ""), ("PLAN1", "certain 2026-06-28")])
            .await;
        assert_eq!(rows(&day, "ERY-CHECKPOINT-01&certainty=certain").await.len(), 2);
    }
);
