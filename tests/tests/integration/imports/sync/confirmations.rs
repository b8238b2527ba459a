//! A question about true records ends: by itself if no duty depends on it, otherwise by a manager's confirmation.

use super::days::server;
use super::*;
use crate::databases::TestDatabase;
use crate::on_both_databases;

const CLOSE: &str = "reviews_within_a_week";
const END: &str = "end_does_not_fit";

fn manager(app: &TestApp) -> Client {
    app.user("derby", "tm-1", Role::TeamManager, &["north"]).any_version()
}

fn with(events: impl IntoIterator<Item = Value>) -> Value {
    let mut child = child(1);
    child["careEvents"] = events.into_iter().collect();
    child
}

fn confirmation(case: &str, code: &str) -> (String, Value) {
    (format!("{case}/confirmation"), json!({ "code": code, "reason": "The file confirms it." }))
}

async fn confirm(app: &TestApp, case: &str, code: &str) -> Value {
    let (path, body) = confirmation(case, code);
    manager(app).post(&path, body).ok().await
}

on_both_databases!(
    async fn a_confirmation_lasts_until_its_records_change(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let reviewed = |second: &str| {
            with([episode("1", "2026-01-26"), review("1", "2026-02-16"), review("2", second)])
        };
        let case = case_path(&sync(&app, &reviewed("2026-02-20")).await);
        let row = manager(&app).all("/overdue-children?list=questions").await.remove(0);
        assert_eq!(
            (&row["reason"]["code"], &row["operations"]),
            (&json!(CLOSE), &json!(["confirmRecords", "createAction"]))
        );
        let (path, body) = confirmation(&case, CLOSE);
        let worker = app.user("derby", "sw-1", Role::SocialWorker, &["north"]);
        worker.post(&path, &body).await.expect(403);
        assert_eq!(confirm(&app, &case, CLOSE).await["warnings"], json!([]));

        set_day("2026-03-03");
        let mut moved = reviewed("2026-02-20");
        moved["careEvents"][0] = ended(episode("1", "2026-01-26"), "2026-03-03", "X1");
        let mut next = episode("2", "2026-03-03");
        next["details"]["start"] = "P".into();
        moved["careEvents"].as_array_mut().unwrap().push(next);
        for child in [reviewed("2026-02-20"), moved] {
            let result = sync(&app, &child).await;
            assert!(!result["issues"].to_string().contains(CLOSE), "{result}");
            assert!(listed(&app, "questions").await.is_empty());
            assert!(!listed(&app, "missing_data").await.contains(&CLOSE.to_owned()));
        }

        let mut undo = body.clone();
        undo["withdraw"] = true.into();
        assert_eq!(manager(&app).post(&path, &undo).ok().await["warnings"][0]["code"], CLOSE);
        manager(&app).post(&path, &undo).await.expect(422);
        confirm(&app, &case, CLOSE).await;
        set_day("2026-03-04");
        sync(&app, &reviewed("2026-02-19")).await;
        assert_eq!(listed(&app, "questions").await, [CLOSE]);
    }

    async fn a_case_reopens_when_the_end_for_which_it_was_closed_is_taken_back(
        database: &TestDatabase,
    ) {
        let (app, set_day) = server(database).await;
        let in_care = with([episode("1", "2025-10-01")]);
        let left = with([ended(episode("1", "2025-10-01"), "2026-02-23", "E5")]);
        let case = case_path(&sync(&app, &left).await);
        let status = async || manager(&app).get(&case).ok().await["status"].take();
        let close = async || {
            manager(&app).put(&format!("{case}/closure"), json!({ "reason": "Left." })).ok().await
        };
        assert_eq!(confirm(&app, &case, END).await["status"], "closed");
        set_day("2026-03-03");
        sync(&app, &in_care).await;
        assert_eq!(status().await, "open");

        // The old confirmation does not undo a user's closure.
        close().await;
        set_day("2026-03-04");
        sync(&app, &in_care).await;
        assert_eq!(status().await, "closed");

        let reason = json!({ "reason": "A mistake." });
        manager(&app).post(&format!("{case}/reopening"), reason).ok().await;
        sync(&app, &left).await;
        close().await;
        set_day("2026-03-05");
        sync(&app, &in_care).await;
        assert_eq!(status().await, "open");
    }

    async fn a_confirmed_end_of_care_is_on_the_page_and_hides_no_return(database: &TestDatabase) {
        let (app, set_day) = server(database).await;
        let left = || ended(episode("1", "2025-10-01"), "2026-02-23", "E5");
        let case = case_path(&sync(&app, &with([left()])).await);
        assert_eq!(listed(&app, "questions").await, [END]);
        let (path, mut blank) = confirmation(&case, END);
        blank["reason"] = " ".into();
        manager(&app).post(&path, blank).await.expect(422);
        assert_eq!(confirm(&app, &case, END).await["status"], "closed");

        let page = async || head(&app).get("/overdue-children?pageOne=true").await.expect(200).text;
        for (day, is_shown) in [("2026-03-09", true), ("2026-04-06", false)] {
            set_day(day);
            assert_eq!(issues(&sync(&app, &with([left()])).await), [""; 0]);
            for list in ["questions", "overdue", "missing_data", "tracker"] {
                assert!(listed(&app, list).await.is_empty(), "{list}");
            }
            assert_eq!(page().await.contains("The file confirms it."), is_shown);
        }

        // A later review was not among the records that the manager saw.
        sync(&app, &with([left(), review("1", "2026-04-01")])).await;
        assert_eq!(listed(&app, "questions").await.len(), 1);
        sync(&app, &with([left(), episode("2", "2026-03-30"), review("1", "2026-04-01")])).await;
        assert_eq!(head(&app).get(&case).ok().await["status"], "open");
        assert!(!listed(&app, "tracker").await.is_empty());
    }
);

#[tokio::test]
async fn reopening_takes_the_confirmation_of_an_end_back() {
    let (app, _) = server(&TestDatabase::sqlite()).await;
    let child = with([ended(episode("1", "2025-10-01"), "2026-02-23", "E5")]);
    let case = case_path(&sync(&app, &child).await);
    confirm(&app, &case, END).await;
    let reason = json!({ "reason": "It was her brother." });
    manager(&app).post(&format!("{case}/reopening"), &reason).ok().await;
    manager(&app).put(&format!("{case}/closure"), &reason).ok().await;
    assert_eq!(listed(&app, "questions").await, [END]);
}

#[tokio::test]
async fn missing_data_cannot_be_confirmed() {
    let (app, _) = server(&TestDatabase::sqlite()).await;
    let child = with([ended(episode("1", "2025-10-01"), "2026-02-23", "X1")]);
    let case = case_path(&sync(&app, &child).await);
    for (code, error) in [("next_episode_missing", "not_allowed"), (END, "no_such_finding")] {
        let (path, body) = confirmation(&case, code);
        let problem = manager(&app).post(&path, body).await.expect(422).json();
        assert_eq!(problem["errors"][0]["code"], error);
    }
    assert_eq!(listed(&app, "questions").await, ["next_episode_missing"]);
}

#[tokio::test]
async fn a_doubt_that_changes_no_present_duty_is_no_question() {
    let overlapping = |end: &str, next: &str, start: &str| {
        let mut next = episode("2", next);
        next["details"]["start"] = start.into();
        with([ended(episode("1", "2019-01-07"), end, "X1"), next])
    };
    let reviews = ["2025-10-20", "2025-10-24", "2026-01-12"].map(|on| review(on, on));
    for (child, expected) in [
        (overlapping("2019-06-04", "2019-06-03", "P"), vec![]),
        (overlapping("2025-06-04", "2025-06-03", "P"), vec!["episodes_overlap"]),
        (overlapping("2019-06-04", "2019-06-03", "S"), vec!["episodes_overlap"]),
        (with([episode("1", "2025-10-01")].into_iter().chain(reviews)), vec![]),
    ] {
        let (app, _) = server(&TestDatabase::sqlite()).await;
        sync(&app, &child).await;
        assert_eq!(
            listed(&app, "questions")
                .await
                .into_iter()
                .filter(|it| !it.starts_with("long_"))
                .collect::<Vec<_>>(),
            expected
        );
    }
}
