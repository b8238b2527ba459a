//! The law is applied to stored records: returns, lists, datasets and care events.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::on_both_databases;
use crate::support::{Callers, Day};

const NOW: &str = "2026-04-03T09:30:00Z";

const EPISODES: &str = "CHILD,DECOM,RNE,LS,PLACE,DEC,REC
PLACED1,02/04/2025,S,C2,U6,15/12/2025,X1
PLACED1,15/12/2025,B,E1,A6,,
ORDER1,02/04/2025,S,C1,U6,05/12/2025,X1
ORDER1,05/12/2025,L,E1,U6,,
BACK1,02/04/2025,S,E1,U6,15/12/2025,X1
BACK1,15/12/2025,P,E1,A6,01/02/2026,X1
BACK1,01/02/2026,P,E1,U6,,
COURT1,02/04/2025,S,C1,U6,,
REMAND1,02/04/2025,S,J1,R5,,
BOTH1,02/04/2025,S,V2,U6,01/06/2025,X1
BOTH1,01/06/2025,B,J1,R5,,
DAYS17,01/03/2026,S,V3,U6,18/03/2026,E8
DAYS18,01/03/2026,S,V3,U6,19/03/2026,E8
";

const LIST_8: &str = "Child Unique ID,Date Started to be Looked After,Start date of current legal status,\
    Child's Legal Status,Date of Latest Statutory Review,Date Ceased to be Looked After,\
    Start Date of Most Recent Placement,Placement Type,What is the permanence plan for this child?\n";

const LIST_10: &str = "Child Unique ID,Date of Decision that Child Should be Placed for Adoption,\
    Date of Placement Order,Date Placed for Adoption,\
    Date of Decision that Child Should No Longer be Placed for Adoption\n";

async fn import_return(day: &Day) {
    let mut reviews = "CHILD,REVIEW,REVIEW_CODE\n".to_owned();
    for child in ["PLACED1", "ORDER1", "BACK1", "COURT1", "REMAND1", "BOTH1"] {
        let days = ["22/04/2025", "15/07/2025", "01/12/2025"];
        reviews.extend(days.map(|on| format!("{child},{on},PN1\n")));
    }
    let mut episodes = EPISODES.to_owned();
    for (child, last) in [("DAYS75", 16), ("DAYS76", 17)] {
        let breaks =
            [("09/2025", 16), ("11/2025", 16), ("01/2026", 16), ("02/2026", 16), ("03/2026", last)];
        episodes.extend(
            breaks.map(|(month, to)| format!("{child},01/{month},S,V3,U6,{to}/{month},E8\n")),
        );
    }
    let files = [("episodes.csv", episodes), ("reviews.csv", reviews)].map(
        |(name, content)| json!({ "name": name, "content": content, "collectionYear": "2025-26" }),
    );
    day.by(Role::IntegrationClient).import_files(json!(files)).await;
}

/// The findings of the law for a child: clause, last day in time, and the missing fact or the certainty.
async fn law(day: &Day, reference: &str) -> Vec<String> {
    let page = day.get(Role::HeadOfService, "/exceptions?limit=200").ok().await;
    let items = page["items"].as_array().expect("findings").iter();
    let line = |it: &Value| {
        let certainty = it["missing"].get(0).unwrap_or(&it["certainty"]);
        format!("{} {} {certainty}", it["clauses"][0], it["dueOn"]).replace('"', "")
    };
    let own = items.filter(|it| it["reference"] == reference).map(|it| line(&it["finding"]));
    let mut lines: Vec<String> = own.filter(|line| line.starts_with("ENG-")).collect();
    lines.sort();
    lines
}

on_both_databases!(
    async fn a_return_shows_which_law_applies_to_each_child(database: &TestDatabase) {
        let day = Day::at(database, "bradford", NOW).await;
        import_return(&day).await;
        let plan = "ENG-PLAN-01 2025-07-15 permanencePlanOn";
        for (child, expected) in [
            ("PLACED1", &["ENG-ADOPTION-03 2026-01-12 reviews"][..]),
            ("ORDER1", &["ENG-ADOPTION-01 2026-03-05 certain"]),
            ("BACK1", &["ENG-ADOPTION-07 2026-03-15 certain"]),
            ("COURT1", &[plan, "ENG-PROCEEDINGS-01 2025-09-30 proceedingsExtendedTo"]),
            ("REMAND1", &[]),
            ("BOTH1", &[plan]),
            ("DAYS17", &[]),
            ("DAYS18", &["ENG-BREAKS-01 2026-03-18 certain"]),
            ("DAYS75", &["ENG-REVIEW-04 2025-12-01 firstStatutoryReviewOn"]),
            ("DAYS76", &["ENG-BREAKS-02 2026-03-16 certain"]),
        ] {
            assert_eq!(law(&day, child).await, expected, "{child}");
        }
    }

    async fn lists_settle_what_a_return_leaves_open(database: &TestDatabase) {
        let day = Day::at(database, "derby", NOW).await;
        import_return(&day).await;
        let looked_after = format!(
            "{LIST_8}\
            PLACED1,02/04/2025,15/12/2025,E1,01/12/2025,,15/12/2025,A6,Adoption\n\
            ORDER1,02/04/2025,05/12/2025,E1,02/03/2026,,02/04/2025,U6,Adoption\n\
            LISTED1,02/04/2025,01/05/2025,C1,01/12/2025,,02/04/2025,U6,Adoption\n\
            OLD1,01/02/2018,01/08/2018,C2,01/12/2025,,01/02/2018,U6,\n\
            TEN1,02/04/2024,,,10/12/2025,,,,Adoption\n"
        );
        let adoptions = format!("{LIST_10}TEN1,01/05/2025,01/07/2025,20/11/2025,\n");
        day.by(Role::IntegrationClient)
            .import_files(json!([{ "name": "list 8 2026-04-01.csv", "content": looked_after },
            { "name": "list 10 2026-04-01.csv", "content": adoptions }]))
            .await;
        for (child, expected) in [
            // The return has the exact day of the placement, and the list agrees with it.
            ("PLACED1", &["ENG-ADOPTION-03 2026-01-12 certain"][..]),
            ("ORDER1", &[]),
            ("LISTED1", &["ENG-PROCEEDINGS-01 2025-10-29 proceedingsExtendedTo"]),
            ("TEN1", &["ENG-ADOPTION-04 2026-03-10 certain"]),
            ("OLD1", &["ENG-PLAN-01 2018-06-01 at_least"]),
        ] {
            assert_eq!(law(&day, child).await, expected, "{child}");
        }
    }

    async fn datasets_and_care_events_start_the_reviews_of_an_adoptive_placement(
        database: &TestDatabase,
    ) {
        let day = Day::at(database, "derby", NOW).await;
        let tables = json!({
            "ssd_cla_episodes": [{ "clae_person_id": "SSD1", "clae_cla_id": "1", "clae_cla_episode_start_date": "2025-04-02",
                "clae_cla_episode_start_reason": "S", "clae_cla_episode_ceased_date": null }],
            "ssd_cla_reviews": [{ "clar_cla_id": "1", "clar_cla_review_date": "2025-12-01", "clar_cla_review_cancelled": "N" }],
            "ssd_permanence": [{ "perm_person_id": "SSD1", "perm_adm_decision_date": "2025-08-01",
                "perm_decision_reversed_date": null, "perm_placement_order_date": "2025-10-20", "perm_placed_for_adoption_date": "2025-12-15" }],
        });
        day.by(Role::IntegrationClient)
            .import_files(json!([{ "name": "ssd 2026-04-01.json", "content": tables.to_string() }]))
            .await;
        assert_eq!(law(&day, "SSD1").await, ["ENG-ADOPTION-03 2026-01-12 certain"]);

        let case = json!({ "reference": "TYPED", "dateOfBirth": "2024-05-04" });
        let case = day.post(Role::IntegrationClient, "/cases", &case).created().await;
        let path = format!("/cases/{}/care-events", case["id"].as_str().expect("an id"));
        for event in [
            json!({ "kind": "episode", "startedOn": "2025-11-20", "details": { "start": "S", "legalStatus": "E1", "placement": "A6" } }),
            json!({ "kind": "review", "startedOn": "2025-12-10" }),
        ] {
            day.post(Role::IntegrationClient, &path, &event).await.expect(201);
        }
        assert_eq!(law(&day, "TYPED").await, ["ENG-ADOPTION-04 2026-03-10 certain"]);
    }
);
