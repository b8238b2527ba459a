//! The list after a refresh, and after time has passed.

use permanence_api::auth::Role;
use serde_json::json;

use super::{CHILDREN, PLAN, first_week, import, on, page, references};
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

on_both_databases!(
    async fn new_and_resolved_compare_with_the_list_that_people_saw(database: &TestDatabase) {
        drop(first_week(database).await);
        let day = on(database, "2026-03-09").await;
        assert_eq!(page(&day, Role::HeadOfService, "list=resolved").await["items"], json!([]));
        // A review and an end of care were recorded late, and a plan was agreed.
        let mut children = CHILDREN;
        children[0][2] = "09/02/2026";
        children[1][4] = "26/02/2026";
        children[2][3] = PLAN;
        import(&day, "2026-03-06", &children).await;

        let list = page(&day, Role::HeadOfService, "since=2026-03-02").await;
        assert_eq!(references(&list), ["0074"], "{list:#}");
        assert_eq!(list["items"][0]["isNew"], true);
        assert_eq!([&list["summary"]["newSince"], &list["summary"]["resolvedSince"]], [1, 3]);
        assert_eq!(references(&page(&day, Role::HeadOfService, "list=new").await), ["0074"]);
        let resolved = page(&day, Role::HeadOfService, "list=resolved").await;
        assert_eq!(references(&resolved), ["0073", "0071", "0072"]);
        assert_eq!(references(&page(&day, Role::SocialWorker, "list=resolved").await), ["0071"]);
    }

    async fn the_summary_has_the_last_day_of_old_data_until_a_refresh(database: &TestDatabase) {
        drop(first_week(database).await);
        let summary = async |day: &Day| page(day, Role::HeadOfService, "").await["summary"].clone();
        let day = on(database, "2026-03-13").await;
        assert_eq!(summary(&day).await["oldDataEndsOn"], json!(null));
        let day = on(database, "2026-03-14").await;
        assert_eq!(summary(&day).await["oldDataEndsOn"], "2026-02-27");
        import(&day, "2026-03-13", &CHILDREN).await;
        assert_eq!(summary(&day).await["oldDataEndsOn"], json!(null));
    }

    async fn a_childs_overview_has_the_last_day_of_their_data(database: &TestDatabase) {
        drop(first_week(database).await);
        let day = on(database, "2026-03-14").await;
        let worker = day.by(Role::SocialWorker);
        let days = async |case: &str| {
            let overview = worker.get(&format!("/cases/{case}/overview")).ok().await;
            json!([overview["asOf"], overview["knownTo"]])
        };
        let imported = id(&worker.get("/cases?reference=0071").items().await[0]);
        assert_eq!(days(&imported).await, json!(["2026-03-14", "2026-02-27"]));
        import(&day, "2026-03-13", &CHILDREN).await;
        assert_eq!(days(&imported).await, json!(["2026-03-14", "2026-03-13"]));

        let own = json!({ "socialWorker": "test-social_worker" });
        let entered = worker.case("CH-Wren").with(own).id().await;
        assert_eq!(days(&entered).await, json!(["2026-03-14", null]));
    }

    async fn before_the_first_import_the_dates_in_the_files_say_what_is_new(
        database: &TestDatabase,
    ) {
        let day = first_week(database).await;
        let new = page(&day, Role::HeadOfService, "list=new&since=2026-02-01").await;
        assert_eq!(references(&new), ["0071"]);
    }

    async fn an_accepted_delay_returns_on_its_review_date(database: &TestDatabase) {
        let day = first_week(database).await;
        let row = page(&day, Role::SocialWorker, "").await["items"][0].clone();
        let path = format!("/cases/{}/exception-reports", row["caseId"].as_str().unwrap());
        let until = |date: &str| {
            json!({ "code": row["reason"]["code"], "acceptedUntil": date,
            "reasons": "The child is in hospital.", "plan": "The review follows the discharge." })
        };
        day.post(Role::SocialWorker, &path, until("2026-03-16")).await.problem(403, "forbidden");
        for date in ["2026-03-02", "2027-03-03"] {
            let refused = day.post(Role::TeamManager, &path, until(date)).await.expect(422);
            assert_eq!(refused.faults()[0].0, "/acceptedUntil");
        }
        let report = day.post(Role::TeamManager, &path, until("2026-03-16")).created().await;
        assert_eq!(report["acceptedUntil"], "2026-03-16");

        let day = on(database, "2026-03-15").await;
        import(&day, "2026-03-13", &CHILDREN).await;
        let accepted = page(&day, Role::SocialWorker, "list=accepted&since=2026-03-02").await;
        assert_eq!(accepted["items"][0]["reason"]["acceptedUntil"], "2026-03-16");
        assert_eq!(
            [&accepted["summary"]["overdue"], &accepted["summary"]["resolvedSince"]],
            [0, 0]
        );

        let day = on(database, "2026-03-16").await;
        let overdue = page(&day, Role::SocialWorker, "since=2026-03-09").await;
        assert_eq!(references(&overdue), ["0071"]);
        assert_eq!(overdue["summary"]["newSince"], 0);
        let reported = day.get(Role::SocialWorker, "/exceptions?reported=true").ok().await;
        assert_eq!(reported["items"], json!([]));
    }
);
