//! The list of missing facts is exported, filled in and imported.

use super::*;
use crate::on_both_servers;

async fn to_fill_in(user: &User) -> String {
    user.0.get("/overdue-children?fillIn=true").await.expect(200).text
}

async fn fact(user: &User, reference: &str, name: &str) -> Value {
    let path = format!("{}/facts/{name}", user.path("/cases", reference).await);
    user.0.get(&path).await.json()["value"].take()
}

fn table(rows: &str) -> Value {
    json!({ "files": [text("facts.csv", &format!("Reference,Fact,Value\n{rows}"))] })
}

on_both_servers!(
    async fn filling_in_the_missing_facts_changes_the_findings(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let list = to_fill_in(&analyst).await;
        let first_columns =
            "reference,fact,label,expectedForm,value,givenName,familyName,team,socialWorker";
        assert!(list.trim_start_matches('\u{feff}').starts_with(first_columns), "{list}");
        let empty = analyst.import(json!({ "files": [text("missing.csv", &list)] })).await;
        assert_eq!((empty.counts(), empty.problems()), ([0, 0, 0], vec![]));

        // A spreadsheet drops the leading zeros.
        let start = "001001,permanencePlanOn,";
        let row = list.lines().find(|row| row.starts_with(start)).expect(&list);
        let filled = format!("{},01/08/2025,,,,", row[2..].strip_suffix(",,,,,").unwrap());
        let file = text("missing.csv", &list.replace(row, &filled));
        let done = analyst.import(json!({ "files": [file] })).await;
        assert_eq!((done.counts(), done.problems()), ([0, 1, 0], vec![]));
        assert_eq!(fact(&analyst, "001001", "permanencePlanOn").await, "2025-08-01");
        let after = to_fill_in(&analyst).await;
        assert!(!after.contains(start) && after.contains("1003,permanencePlanOn,"), "{after}");

        let worker = User::of(app, Role::SocialWorker);
        assert_eq!(to_fill_in(&worker).await.lines().count(), 1);
    }

    async fn values_are_checked_against_the_dictionary(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let rows = "1002,hasPermanencePlan,Y\n1002,option,Adoption\n1002,matched_on,3 Feb 2026\n\
                    1002,matchedOn,04/02/2026\n1003,matchedOn,soon\n1003,matchedOn,01/01/2027\n\
                    1003,option,secret\n1003,matchdOn,01/01/2026\n1003,reviews,01/01/2026\n,option,adoption\n\
                    1002,dateOfBirth,04/05/2022\n";
        let done = analyst.import(table(rows)).await;
        assert_eq!(
            done.problems(),
            [
                "5 Value row_contradicted",
                "6 Value value_invalid",
                "7 Value date_invalid",
                "8 Value value_invalid",
                "9 Fact fact_unknown",
                "10 Fact fact_unknown",
                "11 Reference value_missing",
            ]
        );
        let case = analyst.0.get(&analyst.path("/cases", "1002").await).ok().await;
        assert_eq!(case["dateOfBirth"], "2022-05-04");
        assert!(!json!(done.issues).to_string().contains("secret"));
        assert_eq!(fact(&analyst, "1002", "hasPermanencePlan").await, true);
        assert_eq!(fact(&analyst, "1002", "option").await, "adoption");
        assert_eq!(fact(&analyst, "1002", "matchedOn").await, "2026-02-03");
    }

    async fn a_table_does_not_hide_what_is_recorded_later(app: &TestApp) {
        let analyst = User::analyst(app).await;
        let rows = "1001,shobpaDecisionOn,none\n1003,shobpaDecisionOn,03/11/2025\n";
        assert_eq!(analyst.import(table(rows)).await.counts(), [0, 2, 0]);
        let content =
            "CHILD,DOB,DATE_PLACED,DATE_PLACED_CEASED,REASON_PLACED_CEASED\n001001,,05/01/2026,,\n";
        let later =
            json!({ "name": "placed.csv", "content": content, "collectionYear": "2025-26" });
        analyst.import(json!({ "files": [returns(), later] })).await;
        assert_eq!(fact(&analyst, "001001", "shobpaDecisionOn").await, "2026-01-05");

        let admin = User::of(app, Role::PanelAdministrator);
        let path = format!("{}/care-events", admin.path("/cases", "1003").await);
        let event = json!({ "kind": "placed_for_adoption", "startedOn": "2026-02-02" });
        admin.0.post(&path, &event).await.expect(201);
        assert_eq!(fact(&analyst, "1003", "shobpaDecisionOn").await, "2026-02-02");
    }

    async fn what_a_user_entered_or_withdrew_stays(app: &TestApp) {
        let analyst = User::analyst(app).await;
        analyst.import(table("1002,matchedOn,03/02/2026\n")).await;
        let admin = User::of(app, Role::PanelAdministrator);
        let own = format!("{}/facts/matchedOn", admin.path("/cases", "1003").await);
        admin.0.put(&own, json!({ "value": "2026-01-05" })).await;
        let path = format!("{}/facts/matchedOn", admin.path("/cases", "1002").await);
        let version = admin.0.get(&path).await;
        let place = format!("{path}/withdrawal");
        let body = json!({ "reason": "Another child." });
        admin.0.post(&place, body).if_match(version.etag()).await;

        let done =
            analyst.import(table("1002,matchedOn,03/02/2026\n1003,matchedOn,06/01/2026\n")).await;
        assert_eq!(done.problems(), ["2 Value correction_kept", "3 Value correction_kept"]);
        assert_eq!(fact(&analyst, "1002", "matchedOn").await, Value::Null);
        assert_eq!(fact(&analyst, "1003", "matchedOn").await, "2026-01-05");
    }
);
