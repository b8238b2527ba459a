//! The trend shows whether drift is falling, from the histories of the first import.

mod plans;
mod town;

use chrono::NaiveDate;
use permanence_api::auth::Role;
use serde_json::{Value, json};

use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Client, TestApp, councils, text};
use town::{Life, Town};

const TODAY: NaiveDate = NaiveDate::from_ymd_opt(2026, 3, 16).unwrap();

fn improving(apart: usize) -> Town {
    Town::new(TODAY, apart, |year| 1300 - 170 * year)
}

async fn server(database: &TestDatabase, import: &Value) -> TestApp {
    let app = TestApp::with(database.clone(), councils(), &format!("{TODAY}T09:00:00Z"), &[]).await;
    let done = app.client("derby", Role::IntegrationClient).import(import).await;
    assert_eq!(done["status"], "succeeded", "{done}");
    app
}

async fn trend(reader: &Client, query: &str) -> Value {
    reader.get(&format!("/trend{query}")).ok().await
}

fn measure<'a>(trend: &'a Value, code: &str) -> &'a Value {
    trend["measures"].as_array().unwrap().iter().find(|it| it["code"] == code).unwrap()
}

fn values<'a>(trend: &'a Value, code: &str) -> &'a [Value] {
    measure(trend, code)["values"].as_array().unwrap()
}

fn states(trend: &Value, code: &str) -> Vec<String> {
    let mut states: Vec<String> = values(trend, code).iter().map(|it| text(&it["state"])).collect();
    states.dedup();
    states
}

/// Checks each month of each measure, apart from those that must be not known.
fn check(trend: &Value, town: &Town, counts: impl Fn(&Life) -> bool, not_known: &[&str]) {
    assert_eq!(trend["measures"].as_array().unwrap().len(), 20);
    let mut wrong = Vec::new();
    for code in trend["measures"].as_array().unwrap().iter().map(|it| text(&it["code"])) {
        assert_eq!(values(trend, &code).len(), 36);
        if not_known.contains(&code.as_str()) {
            assert_eq!(states(trend, &code), ["not_known"], "{code}");
            continue;
        }
        for month in values(trend, &code) {
            let day = text(&month["monthEndsOn"]).parse().unwrap();
            let (value, out_of) = town.count(&code, day, &counts);
            let state = if value.is_some() { "known" } else { "no_children" };
            let expected = json!([state, value, null, value.and(out_of)]);
            let found = json!([month["state"], month["value"], month["highest"], month["outOf"]]);
            wrong.extend(
                (found != expected).then(|| format!("{code} {day}: {found}, not {expected}")),
            );
        }
    }
    assert!(wrong.is_empty(), "{wrong:#?}");
}

on_both_databases!(
    async fn each_measure_of_a_town_that_improves_equals_a_count_by_hand(database: &TestDatabase) {
        let town = improving(9);
        let app = server(database, &town.import(true, true)).await;
        let head = app.client("derby", Role::HeadOfService);
        let all = trend(&head, "").await;
        check(&all, &town, |_| true, &["plan_by_second_review"]);
        assert_eq!(all["cautions"], json!([]));
        assert_eq!(values(&all, "in_care")[35]["monthEndsOn"], "2026-02-28");
        for code in ["without_home_after_one_year", "days_to_home"] {
            let line = measure(&all, code);
            assert_eq!(line["hasImproved"], true, "{code}");
            assert_eq!(line["latest"], line["values"][35]);
            assert_eq!(line["yearBefore"], line["values"][23]);
        }

        let (_, file) = head.get("/trend/table").download().await;
        let file = String::from_utf8(file).unwrap();
        let rows: Vec<&str> = file.lines().collect();
        assert_eq!(rows.len(), 37);
        assert!(rows[0].contains("Month ending,Children counted,Children in care,"), "{}", rows[0]);
        let mut table = csv::Reader::from_reader(file.as_bytes());
        let (headings, last) = (table.headers().unwrap().clone(), table.records().last());
        let cells: Vec<_> =
            headings.iter().zip(last.unwrap().unwrap().iter().map(String::from)).collect();
        let mut cells = cells.into_iter().skip(2);
        for line in all["measures"].as_array().unwrap() {
            let (heading, cell) = cells.next().unwrap();
            assert!(heading.starts_with(&text(&line["label"])), "{heading}");
            assert_eq!(cell.parse::<u64>().ok(), line["values"][35]["value"].as_u64(), "{heading}");
            if line["unit"] == "percent" {
                assert!(cells.nth(1).unwrap().0.ends_with(": out of"));
            }
        }
        let in_care = &values(&all, "in_care")[35]["value"];
        assert!(rows[36].starts_with(&format!("2026-02-28,The whole council,{in_care},")));
        assert!(rows[36].contains(",not known,not known,not known,"), "{}", rows[36]);
    }

    async fn a_town_that_gets_worse_is_shown_so(database: &TestDatabase) {
        let town = Town::new(TODAY, 9, |year| 200 + 190 * year);
        let app = server(database, &town.import(true, true)).await;
        let all = trend(&app.client("derby", Role::HeadOfService), "").await;
        check(&all, &town, |_| true, &["plan_by_second_review"]);
        for code in ["without_home_after_one_year", "without_home_after_two_years", "days_to_home"]
        {
            assert_eq!(measure(&all, code)["hasImproved"], false, "{code}");
        }
    }

    async fn a_source_without_leavers_or_all_reviews_tells_nothing_of_them(
        database: &TestDatabase,
    ) {
        let app = server(database, &improving(30).import(false, false)).await;
        let all = trend(&app.client("derby", Role::HeadOfService), "").await;
        for line in all["measures"].as_array().unwrap() {
            assert_eq!(states(&all, &text(&line["code"])), ["not_known"], "{}", line["code"]);
            assert_eq!(line["latest"], Value::Null);
        }
    }

    async fn a_team_is_counted_without_its_sealed_and_restricted_children(database: &TestDatabase) {
        let town = improving(15);
        let app = server(database, &town.import(true, true)).await;
        let head = app.client("derby", Role::HeadOfService);
        let before = trend(&head, "").await;
        let is_long =
            |it: &&Life| it.is_in_care(TODAY) && it.is_in_care(TODAY - chrono::Days::new(500));
        let hidden =
            &town.lives.iter().filter(is_long).find(|it| it.team == "north").unwrap().reference;
        let case = head.get(&format!("/cases?reference={hidden}")).items().await.remove(0);
        let restriction = json!({ "restricted": true, "reason": "A relative works here." });
        let path = format!("/cases/{}/restriction", text(&case["id"]));
        head.put(&path, restriction).if_match("*").await.expect(200);

        let manager = app.user("derby", "manager-north", Role::TeamManager, &["north"]);
        let own = trend(&manager, "?team=north").await;
        let is_counted =
            |it: &Life| it.team == "north" && !it.is_adopted() && it.reference != *hidden;
        let not_known = [
            "plan_by_second_review",
            "reached_home",
            "days_to_home",
            "reached_adoption",
            "days_to_adoption",
        ];
        check(&own, &town, is_counted, &not_known);
        assert!(text(&own["cautions"][0]).contains("omits sealed and restricted cases"));
        assert_eq!(trend(&head, "?team=north").await, own);
        manager.get("/trend?team=south").await.expect(403);
        manager.get("/trend/table?team=nowhere").await.expect(403);

        // The council's own trend still counts the child, but less the teams it does not give the child's facts.
        let after = trend(&head, "").await;
        for code in ["in_care", "without_home_after_one_year"] {
            for (now, then) in values(&after, code).iter().zip(values(&before, code)) {
                assert_eq!(now["value"], then["value"].as_u64().unwrap().next_multiple_of(5));
            }
        }
        assert!(after["measures"].as_array().unwrap().iter().all(|it| it["isRounded"] == true));
        assert!(text(&after["cautions"][0]).contains("a few restricted children"));
    }

    async fn readers_without_the_cases_get_no_small_or_subtractable_numbers(
        database: &TestDatabase,
    ) {
        let app = server(database, &improving(15).import(true, true)).await;
        let exact = trend(&app.client("derby", Role::HeadOfService), "").await;
        let analyst = app.client("derby", Role::PerformanceAnalyst);
        let months = trend(&analyst, "").await;
        assert_eq!(values(&months, "in_care"), values(&exact, "in_care"));
        let mut small = 0;
        for code in ["reached_home", "reached_adoption", "reached_parents"] {
            for (shown, exact) in values(&months, code).iter().zip(values(&exact, code)) {
                let number = exact["value"].as_u64().unwrap();
                let expected = match number {
                    1..5 => json!(["hidden", null]),
                    _ => json!(["known", number.next_multiple_of(5)]),
                };
                small += usize::from(shown["state"] == "hidden");
                assert_eq!(json!([shown["state"], shown["value"]]), expected, "{code}");
            }
        }
        assert!(small > 0);
        for line in months["measures"].as_array().unwrap() {
            let (code, verdict) = (text(&line["code"]), &line["hasImproved"]);
            assert!(
                verdict.is_null() || *verdict == measure(&exact, &code)["hasImproved"],
                "{code}"
            );
        }
        for (time, number) in
            values(&months, "days_to_adoption").iter().zip(values(&months, "reached_adoption"))
        {
            assert!(number["state"] != "hidden" || time["state"] == "hidden", "{time}");
            assert!(time["value"].as_u64().is_none_or(|days| days % 30 == 0), "{time}");
        }
        analyst.get("/trend?team=north").await.expect(403);

        let quarters =
            trend(&app.user("derby", "manager-north", Role::TeamManager, &["north"]), "").await;
        assert_eq!(values(&quarters, "in_care").len(), 12);
        assert_eq!(values(&quarters, "in_care")[11]["monthEndsOn"], "2025-12-31");
        assert!(
            values(&quarters, "in_care").iter().all(|it| it["value"].as_u64().unwrap() % 5 == 0)
        );
        assert_eq!(states(&quarters, "days_to_home"), ["hidden"]);
    }
);
