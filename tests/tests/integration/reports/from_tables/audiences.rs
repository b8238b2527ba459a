//! A team's reports, and those of a performance analyst.

use super::*;

async fn restrict(day: &Day, case: &str, restricted: bool) {
    let body = json!({ "restricted": restricted, "reason": "A relative works here." });
    day.put(HEAD, &format!("{case}/restriction"), body).if_match("*").await.expect(200);
}

#[tokio::test]
async fn a_team_gets_exact_months_without_restricted_cases() {
    let database = &TestDatabase::sqlite();
    let day = town(database, "derby").await;
    let north = format!("decision_indicator?{FEBRUARY}&team=north");
    let undecided =
        |count: u64| json!({ "total": 6 + count, "withDecision": 6, "withoutDecision": count });
    assert_eq!(counts(&day.by(MANAGER), &north).await, undecided(5));
    let council = day.get(MANAGER, &format!("/reports/decision_indicator?{FEBRUARY}")).await;
    assert_eq!(council.faults(), [("/periodTo".to_owned(), "not_whole_quarters".to_owned())]);

    let case = case_path(&day, "W1").await;
    restrict(&day, &case, true).await;
    // The head of service may still open the case.
    for reader in [MANAGER, HEAD, Role::PanelAdministrator] {
        assert_eq!(counts(&day.by(reader), &north).await, undecided(4), "{reader:?}");
        for part in ["page", "children"] {
            let path = format!("/reports/undecided_children/{part}?team=north");
            let file = day.get(reader, &path).await.expect(200).text;
            assert!(file.contains("W2"), "{file}");
            assert!(!file.contains("W1") && !file.contains("S1"), "{file}");
        }
    }
    let all = counts(&day.by(HEAD), &format!("decision_indicator?{FEBRUARY}")).await;
    assert_eq!(all, undecided(7));
    restrict(&day, &case, false).await;
    assert_eq!(counts(&day.by(MANAGER), &north).await, undecided(5));

    // Today's allocation decides, also for a past month.
    day.by(HEAD).edit(&case, json!({ "team": "south" })).await.expect(200);
    assert_eq!(counts(&day.by(MANAGER), &north).await, undecided(4));
    let path = format!("panel_activity?{FEBRUARY}&team=south");
    let south = counts(&day.by(HEAD), &path).await;
    assert_eq!((&south["children_at_end"], &south["children_moved"]), (&json!(3), &json!(0)));
}

/// Each report on the team of a restricted child, with its path.
async fn reports_with_restricted_child(history: &[Episode]) -> Vec<(String, String)> {
    let database = TestDatabase::sqlite();
    let day = Tables::of_town(history).send(&database, "derby", "2026-04-07").await;
    restrict(&day, &case_path(&day, "W1").await, true).await;
    let listed = day.get(HEAD, "/reports").items().await;
    let codes = listed.iter().map(|it| text(&it["code"])).chain(["panel_activity".to_owned()]);
    let mut all = Vec::new();
    for code in codes {
        for (reader, part, query) in [
            (MANAGER, "", format!("{FEBRUARY}&team=north")),
            (MANAGER, "/children", format!("{MARCH}&team=north")),
            (Role::PanelAdministrator, "/page", "team=north".to_owned()),
        ] {
            let path = format!("/reports/{code}{part}?{query}");
            let answer = day.get(reader, &path).await.expect(200).text;
            all.push((path, answer));
        }
    }
    // What the teams could be subtracted from.
    for code in ["decision_indicator", "stability_indicator", "national_measures"] {
        let seen = counts(&day.by(MANAGER), code).await;
        let numbers: Vec<u64> =
            seen.as_object().unwrap().values().filter_map(Value::as_u64).collect();
        assert!(!numbers.is_empty() && numbers.iter().all(|it| it % 5 == 0), "{code}: {seen}");
    }
    all
}

#[tokio::test]
async fn no_report_of_a_team_depends_on_a_restricted_child() {
    let one = reports_with_restricted_child(LONG_TERM).await;
    assert_eq!(one.len(), 7 * 3);
    for (one, other) in one.iter().zip(&reports_with_restricted_child(MOVED).await) {
        assert_eq!(one, other);
    }
}

#[tokio::test]
async fn a_teams_adoptions_are_not_known() {
    let database = &TestDatabase::sqlite();
    let day = town(database, "derby").await;
    for reader in [MANAGER, HEAD] {
        let report = day.get(reader, "/reports/national_measures?team=north").ok().await;
        assert_eq!((&report["team"], &report["rounded"]), (&json!("north"), &json!(false)));
        assert!(text(&report["remarks"][0]).contains("omits sealed and restricted cases"));
        let of_adoption = figures(&report).filter(|it| text(&it["code"]).starts_with('a'));
        let cells: Vec<_> = of_adoption.map(|it| json!([it["count"], it["isKnown"]])).collect();
        assert_eq!(cells, vec![json!([null, false]); 4]);
        let stable = figures(&report).find(|it| it["code"] == "s1_no").unwrap();
        assert_eq!(stable["count"], 12);
    }
    for (part, words) in [
        ("page", ["stability: team north", "counted: not known", "omits sealed"]),
        ("table", [",not known,", ",north,", "Without sealed"]),
    ] {
        let path = format!("/reports/national_measures/{part}?team=north");
        let file = day.get(MANAGER, &path).await.expect(200).text;
        assert!(words.iter().all(|it| file.contains(it)), "{file}");
        assert!(!file.contains("fewer than 5"), "{file}");
    }
}

#[tokio::test]
async fn a_reader_who_sees_no_case_of_a_team_is_refused() {
    let database = &TestDatabase::sqlite();
    let day = town(database, "derby").await;
    let refusal = async |reader: Role, team: &str| {
        let answer = day.get(reader, &format!("/reports/panel_activity?team={team}")).await;
        answer.problem(403, "forbidden")["detail"].clone()
    };
    let of_no_team = refusal(HEAD, "nowhere").await;
    assert_eq!(refusal(MANAGER, "south").await, of_no_team);
    assert_eq!(refusal(Role::PerformanceAnalyst, "north").await, of_no_team);
    for child in ["S1", "S2"] {
        restrict(&day, &case_path(&day, child).await, true).await;
    }
    assert_eq!(refusal(HEAD, "south").await, of_no_team);
    day.get(HEAD, "/reports/panel_activity?team=").await.problem(400, "bad_query");
}

#[tokio::test]
async fn one_report_does_not_give_an_analyst_the_small_number_of_another() {
    let mut tables = Tables::default();
    tables.add("L1", "north", LONG_TERM, None);
    for number in 1..=7 {
        tables.add(&format!("W{number}"), "north", WAITING, None);
    }
    let database = TestDatabase::sqlite();
    let day = tables.send(&database, "derby", "2026-03-02").await;
    let analyst = day.by(Role::PerformanceAnalyst);
    assert_eq!(counts(&analyst, &format!("undecided_children?{FEBRUARY}")).await["count"], 7);
    assert_eq!(
        counts(&analyst, &format!("decision_indicator?{FEBRUARY}")).await,
        json!({ "total": null, "withDecision": null, "withoutDecision": 7 })
    );
}

#[tokio::test]
async fn an_analyst_gets_months_that_cannot_be_subtracted() {
    let database = &TestDatabase::sqlite();
    let day = town(database, "derby").await;
    let analyst = day.by(Role::PerformanceAnalyst);
    let month = counts(&analyst, &format!("decision_indicator?{FEBRUARY}")).await;
    assert_eq!(month, json!({ "total": 13, "withDecision": 6, "withoutDecision": 7 }));
    assert_eq!(counts(&analyst, "decision_indicator").await, month, "the last whole month");
    assert!(
        counts(&analyst, &format!("panel_activity?{FEBRUARY}")).await["children_began"].is_null()
    );

    // One child was adopted in February. The two months together must not give that child's days.
    for (period, adopted) in [
        ("periodFrom=2026-01-01&periodTo=2026-01-31", json!([5, 60])),
        (FEBRUARY, json!([null, null])),
        ("periodFrom=2026-01-01&periodTo=2026-02-28", json!([10, null])),
    ] {
        let seen = counts(&analyst, &format!("national_measures?{period}")).await;
        assert_eq!(json!([seen["a2_counted"], seen["a2_mean_days"]]), adopted, "{period}");
    }
    let year = analyst.get("/reports/national_measures/table").await.expect(200).text;
    assert!(year.contains("Children counted,10,,,Rounded up"), "{year}");
    for (query, pointer) in
        [("periodTo=2026-02-27", "/periodTo"), ("periodFrom=2026-02-02", "/periodFrom")]
    {
        let refused = analyst.get(&format!("/reports/panel_activity?{query}")).await;
        assert_eq!(refused.faults(), [(pointer.to_owned(), "not_whole_months".to_owned())]);
    }

    // With exact months for both teams and the council, the difference would be the restricted children.
    let roles = [Role::PerformanceAnalyst, MANAGER];
    let both = day.app.mint("sam-example", &["derby"], &roles, &["north", "south"], 3600);
    for reader in [day.app.client_with("derby", &both), day.by(Role::CouncilOfficer)] {
        let refused = reader.get(&format!("/reports/decision_indicator?{FEBRUARY}")).await;
        assert_eq!(refused.faults()[0].1, "not_whole_quarters");
    }
}
