//! A record that the server sets aside never takes a child in care off the lists.

use std::collections::BTreeSet;

use super::days::server;
use super::extracts::{back, extract, left, status, with_events};
use super::*;
use crate::support::id;
use crate::{on_both_databases, on_both_servers};

const LEFT: &str = "CH-1,01/10/2025,S,C2,N1,U6,PR1,01/12/2025,E4A\n";
const OPEN: &str = "CH-1,01/10/2025,S,C2,N1,U6,PR1,,\n";
const BACK: &str = "CH-1,05/01/2026,S,C2,N1,U6,PR1,,\n";

/// Imports a return that was drawn on this day. Returns the path of the first child's case.
async fn import(app: &TestApp, day: &str, rows: &[&str]) -> String {
    let children: BTreeSet<String> =
        rows.iter().map(|row| format!("{},F,11/06/2018\n", &row[..4])).collect();
    let files = [
        ("header", format!("CHILD,SEX,DOB\n{}", String::from_iter(children))),
        (
            "episodes",
            format!("CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n{}", rows.concat()),
        ),
    ];
    let file = |(name, content)| json!({ "name": format!("{day}/{name}.csv"), "content": content, "collectionYear": "2025-26" });
    system(app).import_files(files.map(file)).await;
    format!("/cases/{}", id(&head(app).find_case("CH-1").await))
}

async fn is_asked(app: &TestApp, code: &str) -> bool {
    listed(app, "questions").await.iter().any(|it| it == code)
}

async fn close(app: &TestApp, case: &str) {
    head(app)
        .put(&format!("{case}/closure"), json!({ "reason": "Gone home." }))
        .if_match("*")
        .ok()
        .await;
}

async fn merge(app: &TestApp) {
    let [kept, other] = [head(app).find_case("CH-1").await, head(app).find_case("CH-2").await];
    let body = json!({ "caseId": kept["id"], "duplicateId": other["id"], "reason": "One child.", "confirm": true });
    head(app).post("/case-merges", body).ok().await;
}

on_both_servers!(
    async fn a_successor_that_was_held_back_can_send_the_child_again(app: &TestApp) {
        extract(app, "mosaic", back(), "2026-02-01").await;
        assert_eq!(sync(app, &left()).await["status"], "held_back");
        assert_eq!(sync(app, &back()).await["status"], "changed");
    }

    async fn an_extract_with_a_bad_value_is_still_newer_than_an_old_one(app: &TestApp) {
        extract(app, "lcs", left(), "2025-12-20").await;
        let mut damaged = back();
        damaged["careEvents"].as_array_mut().unwrap().push(episode("3", "soon"));
        extract(app, "lcs", damaged, "2026-03-01").await;
        assert_eq!(
            issues(&extract(app, "lcs", left(), "2025-12-20").await),
            ["extract_older extractedOn"]
        );
    }

    async fn a_sync_does_not_take_back_a_later_time_in_care_of_the_return(app: &TestApp) {
        import(app, "2026-03-01", &[LEFT, BACK]).await;
        assert_eq!(status(app, &sync(app, &left()).await).await, "open");
        assert_eq!(head(app).all("/overdue-children?list=tracker").await.len(), 1);
    }

    async fn newer_files_that_lack_a_synced_time_in_care_raise_a_question(app: &TestApp) {
        extract(app, "lcs", back(), "2026-02-01").await;
        import(app, "2026-03-01", &[LEFT]).await;
        assert!(is_asked(app, "closed_while_in_care").await);
        extract(app, "lcs", left(), "2026-03-02").await;
        assert!(listed(app, "questions").await.is_empty());
    }

    async fn files_that_lack_the_child_do_not_take_over_from_a_sync(app: &TestApp) {
        let sibling = OPEN.replace("CH-1", "CH-2");
        import(app, "2025-12-20", &[LEFT, &sibling]).await;
        let made = extract(app, "lcs", back(), "2026-02-01").await;
        import(app, "2026-03-01", &[&sibling]).await;
        let tracker = head(app).all("/overdue-children?list=tracker").await;
        let row = tracker.iter().find(|it| it["caseId"] == made["caseId"]).unwrap();
        assert_eq!(row["inCareSince"], "2026-01-05");
        assert!(!is_asked(app, "reopened_without_care").await);
    }

    async fn going_home_from_respite_and_closing_the_case_end_no_doubt(app: &TestApp) {
        let mut respite = ended(episode("2", "2026-02-01"), "2026-02-04", "E4A");
        respite["details"]["legalStatus"] = json!("V3");
        let first = ended(episode("1", "2025-10-01"), "2026-02-01", "X1");
        let made = sync(app, &with_events(&[first, respite])).await;
        assert!(is_asked(app, "short_break_under_order").await);
        extract(app, "lcs", with_events(&[episode("1", "2026-10-01")]), "2026-03-02").await;
        close(app, &case_path(&made)).await;
        assert!(is_asked(app, "care_starts_in_future").await);
    }

    async fn a_refused_open_row_is_a_question_until_the_files_are_corrected(app: &TestApp) {
        close(app, &import(app, "2026-02-01", &[LEFT, OPEN]).await).await;
        assert!(is_asked(app, "closed_while_in_care").await);
        import(app, "2026-03-01", &[LEFT]).await;
        assert!(listed(app, "questions").await.is_empty());
    }

    async fn files_do_not_close_a_case_while_they_have_rows_of_its_duplicate(app: &TestApp) {
        let rows = [LEFT, &OPEN.replace("CH-1", "CH-2")];
        import(app, "2026-02-01", &rows).await;
        merge(app).await;
        let case = import(app, "2026-03-01", &rows).await;
        assert_eq!(head(app).get(&case).ok().await["status"], "open");
        assert!(!listed(app, "questions").await.is_empty());
    }

    async fn the_open_episode_of_a_synced_duplicate_counts(app: &TestApp) {
        let both = json!({ "cases": [left(), child(2)] });
        send(app, both.clone()).await;
        merge(app).await;
        send(app, both).await;
        assert!(is_asked(app, "episodes_overlap").await);
    }
);

on_both_databases!(
    async fn a_later_return_contradicts_a_copy_that_a_user_has_ended(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let case = import(&app, "2026-02-01", &[OPEN]).await;
        let mut copy = ended(episode("", "2025-10-01"), "2026-02-20", "E4A");
        copy.as_object_mut().unwrap().remove("id");
        head(&app).post(&format!("{case}/care-events"), copy).created().await;
        assert!(!is_asked(&app, "episodes_overlap").await);
        set_day("2026-03-30");
        import(&app, "2026-03-29", &[OPEN]).await;
        assert!(is_asked(&app, "episodes_overlap").await);
    }
);
