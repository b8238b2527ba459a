//! A series of weekly extracts, with repeats and faulty ones among them, gives the same children and findings as the good
//! files alone. `PERMANENCE_REFRESH_SEEDS=50` tries more series.

use chrono::{Days, NaiveDate};
use permanence_core::care::CollectionYear;

use super::{Council, DECISIONS, EPISODES, Files, HEADER, REVIEWS};
use crate::databases::TestDatabase;

const LIST: &str = "Child Unique ID,Date Started to be Looked After,Date Ceased to be Looked After,\
    Reason Ceased to be Looked After,Date of Latest Statutory Review,What is the permanence plan for this child?,Allocated Worker\n";

struct Chance(u64);

impl Chance {
    fn below(&mut self, limit: u64) -> u64 {
        self.0 =
            self.0.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        (self.0 >> 33) % limit
    }
}

fn day(number: u64) -> NaiveDate {
    CollectionYear::starting(2025).first_day() + Days::new(number)
}

/// What the case system of a seed exports on a day.
fn export(seed: u64, children: u64, on: NaiveDate) -> Files {
    let (mut chance, year) = (Chance(seed), CollectionYear::holding(on));
    let [mut header, mut episodes, mut reviews, mut decisions, mut list] =
        [const { String::new() }; 5];
    for child in 0..children {
        let came = chance.below(if child % 3 == 2 { 390 } else { 200 });
        let moved = came.max(100 * chance.below(4)) + 1 + chance.below(90);
        let left = day(moved.max(330) + 1 + chance.below(200));
        let every = 30 + chance.below(190);
        if day(came) > on {
            continue;
        }
        let held = (0..14).map(|number| day(came + 20 + number * every));
        let ceased = if left <= on { format!("{left},E4A") } else { ",".to_owned() };
        let latest = held.clone().rfind(|held| *held <= on.min(left));
        let latest = latest.map(|day| day.to_string()).unwrap_or_default();
        let plan = if child % 2 == 0 { "Adoption" } else { "" };
        let worker = u8::from(day(moved) <= on);
        list += &format!("K{child},{},{ceased},{latest},{plan},w{worker}\n", day(came));
        if left < year.first_day() {
            continue;
        }
        header += &format!("K{child},F,2018-03-{}\n", 10 + child);
        for (from, codes, to, reason) in
            [(day(came), "S,C1", day(moved), "X1"), (day(moved), "B,E1", left, "E4A")]
        {
            if from <= on && to >= year.first_day() {
                let end = if to <= on { format!("{to},{reason}") } else { ",".to_owned() };
                episodes += &format!("K{child},{from},{codes},N1,U6,PR1,{end}\n");
            }
        }
        if day(moved) <= on {
            decisions += &format!("K{child},{},,\n", day(moved));
        }
        for held in held.filter(|held| (year.first_day()..=on.min(left)).contains(held)) {
            reviews += &format!("K{child},{held},PN1\n");
        }
    }
    Files::default()
        .with("header.csv", HEADER, &header)
        .with("episodes.csv", EPISODES, &episodes)
        .with("reviews.csv", REVIEWS, &reviews)
        .with("decisions.csv", DECISIONS, &decisions)
        .with("list.csv", LIST, &list)
        .under(&format!("{year} {on}"))
}

fn spoil(files: Files, chance: &mut Chance) -> Files {
    let mut pick = |of: usize| usize::try_from(chance.below(u64::try_from(of).unwrap())).unwrap();
    let name = files.0.keys().nth(pick(files.0.len())).unwrap().clone();
    let text = files.0[&name].clone();
    let mut rows: Vec<String> = text.split_inclusive('\n').map(str::to_owned).collect();
    let place = pick(rows.len());
    match pick(12) {
        0 => return files.without(&format!("K{},", pick(6))),
        1 => return files.rows(|rows| rows.retain(|row| row.starts_with("K1"))),
        2 => rows.truncate(1),
        3 => rows.truncate(place + 1),
        4 => rows[place] = rows[place].replacen(",20", ",?", 1),
        5 => rows[place] = rows[place].replacen("-2", "-1", 1),
        6 => rows = vec![text.replace(",20", ",?")],
        7 => return files.replace(",2018-03", ",2001-03"),
        8 => return files.replace("Adoption", ["", "#REF!"][pick(2)]),
        9 => return files.replace("PR1,,", "PR1,2026-03-01,E8"),
        10 => return files.replace("REVIEW_CODE\n", "REVIEW_CODE\nK1,2026-06-24,PN1\n"),
        _ => rows[place] = "\n".to_owned(),
    }
    files.with(&name, &rows.concat(), "")
}

async fn assert_faults_leave_no_trace(database: fn() -> TestDatabase, first_seed: u64) {
    let seeds = std::env::var("PERMANENCE_REFRESH_SEEDS").map_or(2, |seeds| seeds.parse().unwrap());
    for seed in first_seed..first_seed + seeds {
        let (council, clean) =
            (Council::on(&database()).await, Council::on(&TestDatabase::sqlite()).await);
        let (mut chance, children) = (Chance(!seed), 6 + seed % 2 * 10);
        // The fifth week ends on 31 March.
        let week = |number: u64| export(seed, children, day(336 + 7 * number));
        for number in 0..9 {
            match chance.below(4) {
                0 => council.import(&week(chance.below(number + 1))).await,
                _ => council.import(&spoil(week(number), &mut chance)).await,
            };
            // Only a good extract of the same year can repair a faulty one.
            if number % 4 == 0 {
                council.import(&week(number)).await;
                clean.import(&week(number)).await;
            }
            for case in council.list("/cases?status=closed&").await {
                let start = format!("{},", case["reference"].as_str().unwrap());
                let files = week(number).and(week(number.min(4)));
                let mut rows = files.0.values().flat_map(|text| text.lines());
                assert!(
                    rows.any(|row| row.starts_with(&start) && row.ends_with("E4A")),
                    "seed {seed}: {case}"
                );
            }
        }
        assert_eq!(council.records().await, clean.records().await, "seed {seed}");
        assert_eq!(
            council.findings("2026-05-01").await,
            clean.findings("2026-05-01").await,
            "seed {seed}"
        );
    }
}

#[tokio::test]
async fn faulty_extracts_leave_no_trace_on_sqlite() {
    assert_faults_leave_no_trace(TestDatabase::sqlite, 0).await;
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn faulty_extracts_leave_no_trace_on_postgres() {
    assert_faults_leave_no_trace(TestDatabase::postgres, 1_000).await;
}
