//! A day that cannot be true does not count, and its child stays on the list as a record to check.

use super::days::server;
use super::*;
use crate::databases::TestDatabase;

/// The value of each of these facts; null if it is unknown or none.
async fn facts<const N: usize>(app: &TestApp, case: &str, names: [&str; N]) -> [Value; N] {
    let all = head(app).all(&format!("{case}/facts?limit=200")).await;
    names.map(|name| {
        all.iter().find(|it| it["name"] == name).map_or(Value::Null, |it| it["value"].clone())
    })
}

#[tokio::test]
async fn a_plan_that_was_sent_ahead_does_not_count_once_its_day_has_passed() {
    let database = TestDatabase::sqlite();
    let (app, set_day) = server(&database).await;
    let mut sent = child(1);
    let plan = json!({ "id": "1", "kind": "permanence_plan", "startedOn": "2026-03-10", "details": { "option": "return_home" } });
    sent["careEvents"].as_array_mut().unwrap().push(plan);
    let result = sync(&app, &sent).await;
    let case = case_path(&result);

    set_day("2026-03-20");
    sync(&app, &sent).await;
    assert_eq!(listed(&app, "questions").await, ["plan_in_future"]);
    assert_eq!(facts(&app, &case, ["option"]).await, [Value::Null]);
    let all = events(&app, &result).await;
    let plan = all.iter().find(|it| it["kind"] == "permanence_plan").unwrap();
    assert_eq!(plan["counts"], false);

    let path = format!("{case}/care-events/{}", plan["id"].as_str().unwrap());
    let note = json!({ "details": { "note": "It was agreed on that day." } });
    assert_eq!(head(&app).patch(&path, note).if_match("*").ok().await["warnings"], json!([]));
    set_day("2026-03-21");
    sync(&app, &sent).await;
    assert_eq!(listed(&app, "questions").await, [""; 0]);
    assert_eq!(facts(&app, &case, ["option"]).await, ["return_home"]);
}

#[tokio::test]
async fn a_match_that_was_sent_ahead_leaves_its_decision_counting() {
    let database = TestDatabase::sqlite();
    let (app, set_day) = server(&database).await;
    let mut sent = child(1);
    let decision = json!({ "id": "1", "kind": "placed_for_adoption", "startedOn": "2026-01-12", "details": { "matchedOn": "2026-03-10" } });
    sent["careEvents"].as_array_mut().unwrap().push(decision);
    let case = case_path(&sync(&app, &sent).await);
    let days = async || facts(&app, &case, ["shobpaDecisionOn", "matchedOn"]).await;

    set_day("2026-03-20");
    sync(&app, &sent).await;
    assert_eq!(listed(&app, "questions").await, ["plan_in_future"]);
    assert_eq!(days().await, [json!("2026-01-12"), Value::Null]);
    sent["careEvents"][2]["details"]["matchedOn"] = "2026-03-17".into();
    sync(&app, &sent).await;
    assert_eq!(listed(&app, "questions").await, [""; 0]);
    assert_eq!(days().await, ["2026-01-12", "2026-03-17"]);
}

#[tokio::test]
async fn care_before_the_birth_counts_from_the_first_other_record() {
    let database = TestDatabase::sqlite();
    let (app, _) = server(&database).await;
    let mut sent = child(1);
    let case = case_path(&sync(&app, &sent).await);
    let start = async || facts(&app, &case, ["lookedAfter", "becameLookedAfterOn"]).await;
    // A wrong year, and a birth that was estimated.
    for (wrong, counted, questions) in [
        ("2015-10-01", "2025-10-20", &["care_before_birth"][..]),
        ("2018-06-09", "2018-06-11", &["care_before_birth", "long_with_same_carer"][..]),
    ] {
        sent["careEvents"][0]["startedOn"] = wrong.into();
        sync(&app, &sent).await;
        assert_eq!(start().await, [json!(true), json!(counted)]);
        assert_eq!(listed(&app, "questions").await, questions);
    }

    // The wrong year of a move does not become the start of care.
    let mut moved = episode("2", "2016-01-12");
    moved["details"]["start"] = "P".into();
    let first = ended(episode("1", "2025-10-01"), "2026-01-12", "X1");
    sent["careEvents"] = json!([first, moved, review("1", "2025-10-20")]);
    sync(&app, &sent).await;
    assert_eq!(start().await, [json!(true), json!("2025-10-01")]);
    assert_eq!(listed(&app, "questions").await, ["care_before_birth"]);
    sent["careEvents"][1]["startedOn"] = "2026-01-12".into();
    sync(&app, &sent).await;
    assert_eq!(listed(&app, "questions").await, [""; 0]);

    // Records that agree with each other keep their deadlines despite a wrong date of birth.
    let mut other = child(2);
    other["dateOfBirth"] = "2026-02-11".into();
    let case = case_path(&sync(&app, &other).await);
    assert_eq!(facts(&app, &case, ["becameLookedAfterOn"]).await, ["2025-10-01"]);
    assert_eq!(listed(&app, "questions").await, ["care_before_birth"]);
}

#[tokio::test]
async fn an_ssd_episode_before_the_birth_gives_no_years_of_delay() {
    let database = TestDatabase::sqlite();
    let (app, _) = server(&database).await;
    let tables = |started_on: &str| {
        let episodes = format!(
            "clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,clae_cla_episode_ceased_date,clae_entered_care_date\n\
            4711,c1,{started_on},S,,{started_on}\n"
        );
        json!([
            { "name": "ssd_person 2026-02-23.csv", "content": "pers_person_id,pers_sex,pers_dob\n4711,F,2018-06-11\n" },
            { "name": "ssd_cla_episodes 2026-02-23.csv", "content": episodes },
            { "name": "ssd_cla_reviews 2026-02-23.csv", "content": "clar_cla_id,clar_cla_review_date,clar_cla_review_cancelled\nc1,2025-10-20,N\n" },
        ])
    };
    system(&app).import_files(tables("2015-10-01")).await;
    let case = format!("/cases/{}", head(&app).find_case("4711").await["id"].as_str().unwrap());
    let start = facts(&app, &case, ["lookedAfter", "becameLookedAfterOn"]).await;
    assert_eq!(start, [json!(true), json!("2025-10-20")]);
    assert_eq!(listed(&app, "questions").await, ["care_before_birth"]);
    assert_eq!(listed(&app, "waiting_longest").await, [""; 0]);
}
