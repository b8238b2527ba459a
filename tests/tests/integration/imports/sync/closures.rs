//! When a case closes and reopens, and how records that disagree on a child's care are listed.

use super::*;
use crate::on_both_servers;

fn with_events(events: &[Value]) -> Value {
    let mut child = child(1);
    child["careEvents"] = json!(events);
    child
}

fn went_home() -> Value {
    ended(episode("1", "2025-10-01"), "2025-12-01", "E4A")
}

/// Calls `closure` or `reopening`.
async fn change(app: &TestApp, case: &str, operation: &str) {
    let body = json!({ "reason": "As the worker knows it." });
    let (head, path) = (head(app), format!("{case}/{operation}"));
    let request =
        if operation == "closure" { head.put(&path, body) } else { head.post(&path, body) };
    request.if_match("*").ok().await;
}

async fn status(app: &TestApp, case: &str) -> Value {
    head(app).get(case).ok().await["status"].take()
}

async fn is_under_missing_data(app: &TestApp, code: &str) -> bool {
    json!(head(app).all("/overdue-children?list=missing_data").await).to_string().contains(code)
}

async fn enter(app: &TestApp, case: &str, mut event: Value) {
    event.as_object_mut().unwrap().remove("id");
    let path = format!("{case}/care-events");
    app.client("derby", Role::PanelAdministrator).post(&path, event).created().await;
}

async fn is_on_tracker(app: &TestApp) -> bool {
    !head(app).all("/overdue-children?list=tracker").await.is_empty()
}

on_both_servers!(
    async fn care_that_starts_in_the_future_is_missing_data(app: &TestApp) {
        let mistyped = episode("2", "2026-12-06");
        for events in [vec![mistyped.clone()], vec![went_home(), mistyped.clone()]] {
            sync(app, &with_events(&events)).await;
            assert!(is_under_missing_data(app, "care_starts_in_future").await, "{events:?}");
        }
        let until_then = ended(episode("1", "2025-10-01"), "2026-12-06", "X1");
        sync(app, &with_events(&[until_then, mistyped])).await;
        assert!(!is_under_missing_data(app, "care_starts_in_future").await, "a planned move");
        let before = head(app).all("/overdue-children?list=missing_data&asOf=2025-09-01").await;
        assert_eq!(json!(before), json!([]));
    }

    async fn a_fact_that_contradicts_an_open_episode_is_missing_data(app: &TestApp) {
        for (number, name, value, code) in [
            (1, "lookedAfter", json!(false), "care_denied_by_fact"),
            (2, "becameLookedAfterOn", json!("2062-01-06"), "care_starts_in_future"),
        ] {
            let case = case_path(&sync(app, &child(number)).await);
            assert!(!is_under_missing_data(app, code).await);
            head(app).put(&format!("{case}/facts/{name}"), json!({ "value": value })).ok().await;
            assert!(is_under_missing_data(app, code).await, "{name}");
        }
    }

    async fn an_episode_that_never_ended_keeps_the_case_open(app: &TestApp) {
        let (mut short_break, mut moved) = (went_home(), went_home());
        short_break["details"]["legalStatus"] = "V4".into();
        moved["details"]["start"] = "P".into();
        let died = ended(went_home(), "2025-12-01", "E2");
        for (last, is_open) in
            [(short_break, true), (moved, false), (went_home(), true), (died, false)]
        {
            let child = with_events(&[episode("2", "2025-01-06"), last]);
            for _ in 0..2 {
                let case = case_path(&sync(app, &child).await);
                assert_eq!(status(app, &case).await == "open", is_open, "{child}");
                assert_eq!(is_on_tracker(app).await, is_open);
                assert_eq!(is_under_missing_data(app, "episode_never_ended").await, is_open);
            }
        }
    }

    async fn a_return_that_a_user_enters_late_opens_the_case(app: &TestApp) {
        let case = format!("/cases/{}", head(app).case("CH-1").id().await);
        enter(app, &case, went_home()).await;
        change(app, &case, "closure").await;
        enter(app, &case, ended(episode("0", "2024-01-08"), "2024-02-05", "E4A")).await;
        assert_eq!(status(app, &case).await, "closed");
        enter(app, &case, episode("2", "2026-01-05")).await;
        assert!(is_on_tracker(app).await);
    }

    async fn a_user_who_takes_back_the_end_of_care_opens_the_case(app: &TestApp) {
        for (number, edit) in [
            (1, json!({ "clear": ["endedOn", "details/end"] })),
            (2, json!({ "details": { "end": "X1" } })),
            (3, json!({ "endedOn": "2027-02-15" })),
        ] {
            let mut leaver = child(number);
            leaver["careEvents"] = json!([went_home()]);
            let made = sync(app, &leaver).await;
            let (case, id) = (case_path(&made), events(app, &made).await[0]["id"].take());
            correct(app, &format!("{case}/care-events/{}", id.as_str().unwrap()), edit).await;
            assert_eq!(status(app, &case).await, "open", "{number}");
            sync(app, &leaver).await;
            assert_eq!(head(app).all("/overdue-children?list=tracker").await.len(), number);
        }
    }

    async fn a_return_with_the_first_day_of_the_earlier_time_is_missing_data(app: &TestApp) {
        sync(app, &with_events(&[went_home(), episode("2", "2025-10-01")])).await;
        assert!(is_under_missing_data(app, "episodes_overlap").await && is_on_tracker(app).await);
    }

    async fn a_leaver_with_a_refused_row_is_missing_data(app: &TestApp) {
        let left = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n7,06/05/2025,S,C2,N1,U6,PR1,04/08/2025,E4A\n";
        for more in ["", "7,14/10/2025,S,C2,N1,U6,PR1,04/08/2025,E4A\n"] {
            let file = json!({ "name": "episodes.csv", "content": format!("{left}{more}"), "collectionYear": "2025-26" });
            system(app).import_files([file]).await;
            assert_eq!(is_under_missing_data(app, "reopened_without_care").await, !more.is_empty());
        }
    }

    async fn a_short_break_that_is_booked_for_a_leaver_is_no_question(app: &TestApp) {
        let mut booked = episode("2", "2026-12-06");
        booked["details"]["legalStatus"] = "V3".into();
        sync(app, &with_events(&[went_home(), booked])).await;
        assert_eq!(json!(head(app).all("/overdue-children?list=questions").await), json!([]));
    }

    async fn the_case_of_a_child_who_never_came_stays_closed(app: &TestApp) {
        let planned = with_events(&[episode("1", "2026-12-06")]);
        let case = case_path(&sync(app, &planned).await);
        change(app, &case, "closure").await;
        sync(app, &planned).await;
        assert_eq!(status(app, &case).await, "closed");
    }

    async fn a_closure_ends_when_the_source_has_a_later_move(app: &TestApp) {
        let case = case_path(&sync(app, &child(1)).await);
        let closure = json!({ "closedOn": "2026-01-05", "reason": "Moved team." });
        head(app).put(&format!("{case}/closure"), closure).if_match("*").ok().await;
        for (day, wanted) in [("2025-12-01", "closed"), ("2026-01-05", "open")] {
            let mut moved = episode("2", day);
            moved["details"]["start"] = "P".into();
            sync(app, &with_events(&[ended(episode("1", "2025-10-01"), day, "X1"), moved])).await;
            assert_eq!(status(app, &case).await, wanted);
        }
    }

    async fn a_return_to_care_with_a_bad_value_opens_the_case(app: &TestApp) {
        let case = case_path(&sync(app, &child(1)).await);
        for (pointer, value) in
            [("/startedOn", "05/01/2026"), ("/id", ""), ("/details/start", "NEW")]
        {
            sync(app, &with_events(&[went_home()])).await;
            assert_eq!(status(app, &case).await, "closed");
            let mut back = episode("2", "2026-01-05");
            *back.pointer_mut(pointer).unwrap() = value.into();
            sync(app, &with_events(&[went_home(), back])).await;
            assert_eq!(status(app, &case).await, "open", "{pointer}");
            assert!(is_under_missing_data(app, "value_not_used").await, "{pointer}");
        }
    }

    async fn a_closure_ends_when_the_source_takes_back_the_end_of_care(app: &TestApp) {
        let case = case_path(&sync(app, &child(1)).await);
        change(app, &case, "closure").await;
        sync(app, &with_events(&[went_home()])).await;
        sync(app, &child(1)).await;
        assert_eq!(status(app, &case).await, "open");
    }

    async fn a_closure_that_was_undone_does_not_block_the_end_of_care(app: &TestApp) {
        let case = case_path(&sync(app, &child(1)).await);
        change(app, &case, "closure").await;
        sync(app, &child(1)).await;
        change(app, &case, "reopening").await;
        sync(app, &with_events(&[went_home()])).await;
        assert_eq!(status(app, &case).await, "closed");
    }

    async fn a_reopened_leaver_is_under_missing_data(app: &TestApp) {
        let case = case_path(&sync(app, &with_events(&[went_home()])).await);
        change(app, &case, "reopening").await;
        assert!(is_under_missing_data(app, "reopened_without_care").await);
        sync(app, &with_events(&[went_home()])).await;
        assert!(is_under_missing_data(app, "reopened_without_care").await);
    }

    async fn the_first_time_in_care_opens_a_case_that_had_none(app: &TestApp) {
        let case = format!("/cases/{}", head(app).case("CH-1").id().await);
        change(app, &case, "closure").await;
        sync(app, &child(1)).await;
        assert_eq!(status(app, &case).await, "open");
    }

    async fn a_move_that_a_user_entered_ends_with_the_time_in_care(app: &TestApp) {
        let made = sync(app, &child(1)).await;
        let details = json!({ "start": "P", "legalStatus": "C2", "placement": "K2" });
        let moved = json!({ "kind": "episode", "startedOn": "2025-11-03", "details": details });
        head(app).post(&format!("{}/care-events", case_path(&made)), moved).created().await;
        sync(app, &with_events(&[went_home()])).await;
        assert_eq!(status(app, &case_path(&made)).await, "closed");
    }
);
