//! The time in care without a permanent home: only such a home ends it.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::council::{Workbook, folder_of, report, rows};
use super::{on, page, references};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Day, id};

/// After the events: the stage, the wait, and the list.
const CHILDREN: &str = "
BABY1 | 2024-10-01 | Other | 2024-10-02 S C1 U6, 2026-02-20 L C2 U6 | Looking for a family | 1 year 5 months | waits
STEP1 | 2015-01-01 | Fostering | 2025-03-02 S C1 U6, 2026-02-20 L C2 U6 | Looking for a family | 1 year | waits
FAST1 | 2015-01-01 | Fostering | 2025-03-02 S C1 U6, 2025-08-20 L C2 U6 | Looking for a family | 1 year |
SLOW1 | 2024-07-01 | Adoption | 2024-07-02 S V2 U6, 2024-12-20 L C1 U6, 2025-10-01 L E1 U6 | Looking for a family | 1 year 8 months | waits
BACK3 | 2022-03-01 | Return to family | 2024-04-02 S V2 U6, 2024-09-02 E4A, 2025-01-02 S V2 U6, 2025-06-05 E4A, 2025-10-02 S V2 U6 | Going home | 1 year 3 months | waits
BACK5 | 2019-09-01 | Fostering | 2024-04-02 S C2 U6, 2024-12-02 E4A, 2025-10-02 S C2 U6 | Looking for a family | 1 year 1 month | waits
STEP5 | 2020-06-01 | Fostering | 2025-04-02 S C1 U6, 2025-06-10 L V2 U6, 2026-01-20 L C2 U6 | Looking for a family | 11 months | waits
ADOPT1 | 2021-03-01 | Fostering | 2023-04-03 S E1 U6, 2024-06-03 P E1 A6, 2025-01-06 E11, 2025-12-02 S V2 U6 | Looking for a family | 3 months |
LOST1 | 2012-01-01 | Fostering | 2023-04-03 S C2 U6, 2023-08-10 T C2 U4, 2026-01-02 P C2 U6 | Looking for a family | 6 months |
LOST3 | 2018-01-01 | Fostering | 2024-03-02 S C2 U4, 2024-11-04 P C2 U4, 2025-06-02 P C2 U4, 2026-01-02 P C2 U6 | Looking for a family | 2 years | waits
SECURE1 | 2011-01-01 | Residential | 2023-09-02 S C2 K1 | Looking for a family | 2 years 6 months | waits
OPEN1 | 2017-01-01 | Parallel Plan | 2023-09-02 S C2 U6 | Looking for a family | 2 years 6 months | waits
AGE5 | 2021-03-01 | Fostering | 2025-01-02 S C2 U6 | Looking for a family | 1 year 2 months | waits
AGE7 | 2019-01-01 | Residential | 2024-03-02 S C2 K2 | Looking for a family | 2 years | waits
AGE11 | 2015-03-01 | Fostering | 2020-05-01 S V2 U4 | Settled | 0 days | waits
AGE12 | 2014-01-01 | Residential | 2024-09-02 S V2 K2, 2026-02-26 P V2 K2 | Matched | 1 year 6 months | waits
AGE16 | 2010-03-01 | Fostering | 2023-09-02 S C2 U6, 2025-01-06 P C2 U6 | Looking for a family | 2 years 6 months | waits
AGE17 | 2009-01-01 | Independent Living | 2023-09-02 S C2 U6 | Preparing for independence | 2 years 6 months |
YEARS10 | 2011-01-01 | Fostering | 2016-03-02 S C2 U6 | Looking for a family | 10 years | question
MOVED10 | 2011-01-01 | Fostering | 2016-03-02 S C2 U6, 2026-01-05 P C2 U6 | Looking for a family | 10 years | waits
AUNT1 | 2013-01-01 | Fostering | 2023-03-02 S C2 U3 | Looking for a family | 3 years | question
AUNT2 | 2018-01-01 | c) SGO/CAO | 2023-03-02 S C2 U1 | Placed, waiting for the order | 0 days | waits
";

#[test]
fn no_step_birthday_or_return_restarts_the_wait() {
    let folder = folder_of(CHILDREN);
    report(&folder, "--as-of 2026-03-02 --out week.xlsx");
    let book = Workbook::open(&folder);
    let tracker = book.lines("Tracker", &["Reference", "Stage", "Without a permanent home"]);
    let [waiting, questions] =
        ["Waiting longest", "Questions"].map(|it| book.lines(it, &["Reference"]));
    for row in rows(CHILDREN) {
        assert!(
            tracker.contains(&[row[0], row[4], row[5]].join(" | ")),
            "{}: {tracker:#?}",
            row[0]
        );
        let lists = [&waiting, &questions].map(|list| list.iter().any(|it| it == row[0]));
        assert_eq!(lists, [row[6] == "waits", row[6] == "question"], "{}", row[0]);
    }
    assert_eq!(waiting[..2], ["SLOW1", "BABY1"], "ten years with one carer do not come first");
}

#[test]
fn the_setting_moves_the_limit_for_every_age() {
    let folder = folder_of(CHILDREN);
    let rules = "format: 2\ncouncil: { code: anytown, name: Anytown, gss: E00000000 }\n\
        practice: { time_in_care: 3 years, same_carer: off }\n";
    std::fs::write(folder.path().join("anytown.yaml"), rules).unwrap();
    report(&folder, "--as-of 2026-03-02 --rulebook anytown.yaml --out week.xlsx");
    let waiting = Workbook::open(&folder).lines("Waiting longest", &["Reference"]);
    assert_eq!(
        ["SLOW1", "AGE5", "YEARS10"].map(|it| waiting.contains(&it.to_owned())),
        [true, false, true]
    );
}

/// Records a child's foster placement. Returns the path of the episode.
async fn place(day: &Day, case: &str, on: &str, start: &str, placement: &str) -> String {
    let details = json!({ "start": start, "legalStatus": "C2", "placement": placement });
    let episode = json!({ "kind": "episode", "startedOn": on, "details": details });
    let path = format!("/cases/{case}/care-events");
    format!("{path}/{}", id(&day.post(Role::SocialWorker, &path, &episode).created().await))
}

async fn end(day: &Day, episode: &str, on: &str) {
    day.by(Role::SocialWorker).edit(episode, json!({ "endedOn": on })).await.expect(200);
}

/// The references of the children whose whole wait is too long, each with its due date.
async fn past_the_limit(day: &Day) -> Vec<String> {
    let page = page(day, Role::TeamManager, "list=waiting_longest").await;
    let late = |row: &Value| {
        let mut all = row["furtherReasons"].as_array()?.iter().chain([&row["reason"]]);
        let whole = all.find(|it| it["code"] == "long_without_permanent_home")?;
        Some(format!("{} {}", row["reference"].as_str()?, whole["dueOn"].as_str()?))
    };
    page["items"].as_array().unwrap().iter().filter_map(late).collect()
}

#[tokio::test]
async fn the_limit_follows_the_age_on_the_first_day_of_the_wait() {
    let database = TestDatabase::sqlite();
    let day = on(&database, "2025-12-01").await;
    let new = |reference| {
        let case = day.by(Role::PanelAdministrator).case(reference).set("team", "north");
        case.set("dateOfBirth", "2012-09-01").set("socialWorker", "test-social_worker").id()
    };
    // Both came at eight. One waited 19 months for a home, and the other had one at once and lost it at eleven.
    let (eight, eleven) = (new("EIGHT").await, new("ELEVEN").await);
    end(&day, &place(&day, &eight, "2020-10-01", "S", "U6").await, "2022-05-01").await;
    let home = place(&day, &eight, "2022-05-01", "P", "U4").await;
    end(&day, &place(&day, &eleven, "2020-10-01", "S", "U4").await, "2024-06-03").await;
    place(&day, &eleven, "2024-06-03", "P", "U6").await;
    assert!(past_the_limit(&day).await.is_empty());

    let day = on(&database, "2026-01-05").await;
    end(&day, &home, "2026-01-05").await;
    place(&day, &eight, "2026-01-05", "P", "U6").await;
    assert_eq!(past_the_limit(&day).await, ["EIGHT 2026-01-05"]);

    let day = on(&database, "2026-02-02").await;
    let review = json!({ "kind": "review", "startedOn": "2026-02-02" });
    day.post(Role::SocialWorker, &format!("/cases/{eight}/care-events"), &review).created().await;
    assert_eq!(past_the_limit(&day).await, ["EIGHT 2025-12-06"]);

    let day = on(&database, "2026-06-08").await;
    assert_eq!(past_the_limit(&day).await, ["ELEVEN 2026-06-03", "EIGHT 2025-12-06"]);
}

/// A fostered child of eight with these plans. Returns the path of the case.
async fn fostered(day: &Day, reference: &str, status: &str, plans: &[(&str, &str)]) -> String {
    let case = json!({ "reference": reference, "dateOfBirth": "2018-01-01" });
    let case = day.post(Role::HeadOfService, "/cases", &case).created().await;
    let path = format!("/cases/{}", case["id"].as_str().unwrap());
    let episode = (
        "episode",
        "2024-06-03",
        json!({ "start": "S", "legalStatus": status, "placement": "U6" }),
    );
    let plans =
        plans.iter().map(|(on, option)| ("permanence_plan", *on, json!({ "option": option })));
    for (kind, on, details) in [episode].into_iter().chain(plans) {
        let event = json!({ "kind": kind, "startedOn": on, "details": details });
        day.post(Role::HeadOfService, &format!("{path}/care-events"), &event).created().await;
    }
    path
}

on_both_databases!(
    async fn a_warning_lasts_until_its_step_is_done_or_accepted(database: &TestDatabase) {
        let day = on(database, "2026-03-02").await;
        let plans = [
            ("2024-07-01", "adoption"),
            ("2025-05-01", "return_home"),
            ("2026-02-20", "permanent_fostering"),
        ];
        let given_up = fostered(&day, "H01", "E1", &plans).await;
        let matched = fostered(&day, "H02", "C2", &[("2024-07-01", "permanent_fostering")]).await;
        let approved = day
            .put(
                Role::HeadOfService,
                &format!("{matched}/facts/matchApprovedOn"),
                json!({ "value": "2025-09-01" }),
            )
            .await;
        let waiting = page(&day, Role::HeadOfService, "list=waiting_longest").await;
        let reason = |at: usize| -> [&Value; 2] {
            ["code", "dueOn"].map(|it| &waiting["items"][at]["reason"][it])
        };
        assert_eq!(reason(0), ["placement_order_without_plan", "2025-08-01"]);
        assert_eq!(reason(1), ["long_wait_after_match", "2025-12-01"], "{}", approved.text);

        let report = json!({
            "code": "placement_order_without_plan", "reasons": "Counsel is instructed.", "plan": "Apply in April.", "acceptedUntil": "2026-04-20"
        });
        day.post(Role::HeadOfService, &format!("{given_up}/exception-reports"), &report)
            .created()
            .await;
        assert_eq!(
            references(&page(&day, Role::HeadOfService, "list=waiting_longest").await),
            ["H02"]
        );
        assert!(
            references(&page(&day, Role::HeadOfService, "").await).contains(&"H01"),
            "its reviews are another matter"
        );
        let sheet = day.get(Role::HeadOfService, "/overdue-children?pageOne=true").await.text;
        assert!(
            sheet.contains("Delay accepted</a>: 1") && sheet.contains("20 April 2026"),
            "{sheet}"
        );
    }
);
