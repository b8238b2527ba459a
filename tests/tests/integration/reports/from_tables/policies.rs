//! The reports of the policies, and the national measures.

use super::*;

#[tokio::test]
async fn a_home_that_was_long_term_before_the_first_day_counts_as_decided() {
    let database = &TestDatabase::sqlite();
    let first = town(database, "derby").await;
    let decided = json!({ "total": 13, "withDecision": 6, "withoutDecision": 7 });
    assert_eq!(counts(&first.by(HEAD), &format!("decision_indicator?{FEBRUARY}")).await, decided);
    drop(first);

    // The case system makes a home long-term, and the panel has not heard of it.
    let day = Tables::of_town(RECODED).send(database, "derby", "2026-04-07").await;
    assert_eq!(counts(&day.by(HEAD), &format!("decision_indicator?{MARCH}")).await, decided);
    let page = day.get(HEAD, "/reports/undecided_children/page").await.expect(200).text;
    assert!(page.contains("W1") && !page.contains("L1"), "{page}");
    assert!(page.contains("already long-term") && page.contains("8 January 2024"), "{page}");

    let listed = day.get(HEAD, "/reports").items().await;
    let last_day =
        |code: &str| &listed.iter().find(|it| it["code"] == code).unwrap()["usualPeriodTo"];
    assert_eq!(last_day("decision_indicator"), "2026-03-31");
    assert!(last_day("undecided_children").is_null());
}

#[tokio::test]
async fn a_code_that_is_overwritten_with_a_long_term_one_decides_nothing() {
    let database = &TestDatabase::sqlite();
    drop(town(database, "derby").await);
    let day = Tables::of_town(OVERWRITTEN).send(database, "derby", "2026-03-20").await;
    for period in [FEBRUARY, "periodTo=2026-03-20"] {
        let seen = counts(&day.by(HEAD), &format!("decision_indicator?{period}")).await;
        assert_eq!(
            seen,
            json!({ "total": 13, "withDecision": 6, "withoutDecision": 7 }),
            "{period}"
        );
    }
}

#[tokio::test]
async fn a_reason_that_is_given_after_the_period_is_in_its_report() {
    let database = &TestDatabase::sqlite();
    let day = town(database, "derby").await;
    let listed = day.get(MANAGER, "/reports").items().await;
    let asking: Vec<_> = listed.iter().filter(|it| !it["reasonFact"].is_null()).collect();
    assert_eq!((asking.len(), &asking[0]["code"]), (1, &json!("undecided_children")));
    let name = text(&asking[0]["reasonFact"]);
    let facts = day.by(MANAGER).all("/facts?limit=200").await;
    assert_eq!(facts.iter().find(|it| it["name"] == name).unwrap()["isForStaff"], true);

    let fact = format!("{}/facts/{name}", case_path(&day, "W1").await);
    let typed = json!({ "value": "The aunt withdrew.", "datedOn": "2026-03-02" });
    day.put(MANAGER, &fact, typed).success().await;
    let corrected = json!({ "value": "=The aunt is assessed.", "datedOn": "2026-03-02" });
    day.put(MANAGER, &fact, corrected).if_match("*").success().await;
    let case = case_path(&day, "W2").await;
    let overview = day.get(HEAD, &format!("{case}/overview")).ok().await;
    let delay = json!({
        "code": overview["steps"][0]["reason"]["code"],
        "reasons": "The carers are moving house.",
        "plan": "Ask them in May.",
    });
    day.post(MANAGER, &format!("{case}/exception-reports"), delay).created().await;

    let path = format!("/reports/undecided_children/children?{FEBRUARY}&team=north");
    let table = day.get(MANAGER, &path).await.expect(200);
    assert!(table.header("content-disposition").contains("north-2026-02-01-to-2026-02-28"));
    let row = |child: &str| table.text.lines().find(|it| it.contains(child)).unwrap_or_default();
    assert_eq!(table.text.lines().count(), 1 + 5, "{}", table.text);
    for (child, words) in [
        ("W1", "north,2024-01-08,'=The aunt is assessed."),
        ("W2", "The carers are moving house."),
        ("W3", "No reason is recorded"),
    ] {
        assert!(row(child).contains(words), "{child}: {}", table.text);
    }
    let unseen = format!("/reports/undecided_children/children?{FEBRUARY}");
    let unseen = day.get(Role::PerformanceAnalyst, &unseen).await.expect(200).text;
    assert_eq!(unseen.lines().count(), 1, "{unseen}");
}

#[tokio::test]
async fn moves_and_adoptions_are_counted_from_the_tables() {
    let database = &TestDatabase::sqlite();
    let head = town(database, "derby").await;
    let national = counts(&head.by(HEAD), "national_measures").await;
    for (code, count) in [("a2_counted", 6), ("a2_mean_days", 60), ("a20_mean_days", 217)] {
        assert_eq!(national[code], count, "{code}: {national}");
    }
    let moves = counts(&head.by(HEAD), &format!("stability_indicator?{FEBRUARY}")).await;
    for (code, count) in
        [("movesInMonth", 1), ("byTime.months_00_to_05", 2), ("byTime.months_24_or_more", 12)]
    {
        assert_eq!(moves[code], count, "{code}: {moves}");
    }
}

#[tokio::test]
async fn a_manager_gets_the_admissions_of_a_week() {
    let database = &TestDatabase::sqlite();
    let day = town(database, "dudley").await;
    for (reader, path) in [(HEAD, ""), (MANAGER, "?team=north")] {
        let week = counts(&day.by(reader), &format!("weekly_admissions_report{path}")).await;
        assert_eq!((&week["childrenAdmitted"], &week["childrenToInvite"]), (&json!(1), &json!(1)));
    }
}

#[tokio::test]
async fn a_written_report_has_figures_and_a_tracker_has_its_children() {
    let database = &TestDatabase::sqlite();
    let day = town(database, "bradford").await;
    let month = counts(&day.by(HEAD), &format!("performance_report?{FEBRUARY}")).await;
    for (code, count) in [("children_began", 1), ("children_moved", 1), ("children_at_end", 14)] {
        assert_eq!(month[code], count, "{code}: {month}");
    }
    let feedback = counts(&day.by(HEAD), "senior_leadership_feedback").await;
    assert_eq!(feedback["withoutFeedback.residential"], 1, "{feedback}");
    let south = counts(&day.by(HEAD), "senior_leadership_feedback?team=south").await;
    assert_eq!(south["withoutFeedback.residential"], 0, "{south}");
}
