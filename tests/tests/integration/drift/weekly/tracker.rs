//! Every child in care has one stage, and a child who drifts is named, from files and from a server.

use std::process::Command;

use permanence_api::auth::Role;
use permanence_core::weekly::long_date;
use serde_json::{Value, json};

use super::council::{folder_of, import, report, rows};
use super::{on, page, references};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Day, library};

/// Reference | birth | plan in list 8 | episodes as start, reason, legal status and placement | stage and since | warning.
const CHILDREN: &str = "
D01 | 2023-01-10 | Adoption | 2023-06-01 S C1 U6, 2023-12-01 L E1 U6 | looking_for_family 2023-12-01 | long_wait_for_adopters
D02 | 2024-06-20 | Adoption | 2024-07-01 S C1 U6 | waiting_for_court 2024-07-01 | long_in_proceedings
D03 | 2022-03-01 | Return to family | 2024-02-01 S V2 U6 | going_home 2024-02-01 or later | young_child_under_section_20
D04 | 2019-05-01 | Long-term fostering | 2023-05-01 S C1 U6, 2023-11-01 L E1 U6, 2025-01-06 T E1 U4 | settled 2025-01-06 | placement_order_without_plan
D05 | 2022-05-01 | Adoption | 2024-09-02 S C1 U6, 2025-03-03 L C2 U6 | waiting_for_court 2025-03-03 or later | adoption_plan_without_order
D06 | 2016-05-01 | Return to family | 2024-03-01 S C1 U6, 2024-09-02 L C2 U6 | going_home 2024-09-02 or later | long_wait_to_go_home
D07 | 2016-05-01 | Return to family | 2023-05-01 S C2 U6, 2024-06-03 P C2 P1 | going_home 2024-06-03 | long_at_home_under_care_order
D08 | 2017-05-01 | Long-term fostering | 2023-05-01 S C2 U4, 2024-06-03 P C2 K2 | looking_for_family 2024-06-03 or later | long_wait_for_family
D09 | 2020-05-01 | SGO/CAO | 2024-06-03 S C2 U3 | waiting_for_order 2024-06-03 or later | long_wait_for_order
D10 | 2022-01-01 | Adoption | 2023-05-01 S C1 U6, 2023-11-01 L E1 U6, 2024-06-03 P E1 A6, 2025-12-20 P E1 T2, 2025-12-30 P E1 A6 | waiting_for_order 2024-06-03 | long_wait_for_order
D11 | 2013-05-01 | Long-term fostering | 2025-05-01 S C2 U6, 2025-07-01 P C2 U6, 2025-10-01 P C2 K2, 2026-01-05 P C2 U6 | looking_for_family 2025-05-01 or later | repeated_moves
D12 | 2022-01-01 | Adoption | 2023-05-01 S C1 U6, 2024-06-03 L E1 U6, 2025-01-06 P E1 A6, 2026-01-05 P E1 U6 | looking_for_family 2026-01-05 | long_wait_for_adopters
D13 | 2012-05-01 | Long-term fostering | 2024-12-02 S V2 U6 | looking_for_family 2024-12-02 or later | long_under_section_20
D14 | 2018-05-01 | Other | 2023-05-01 S C2 K2 | plan_not_known 2023-05-01 | long_without_permanent_home
N01 | 2011-05-01 | Long-term fostering | 2023-05-01 S V2 U4 | settled 2023-05-01 |
N02 | 2011-05-01 | | 2023-05-01 S C2 U4 | settled 2023-05-01 |
N03 | 2008-09-01 | Supported living in the community | 2024-10-01 S V2 K3 | preparing_for_independence 2024-10-01 |
N04 | 2011-05-01 | Long-term residential placement | 2023-05-01 S C2 K2 | settled 2023-05-01 |
N05 | 2025-01-01 | Adoption | 2025-05-01 S C1 U6, 2025-11-03 L E1 U6 | looking_for_family 2025-11-03 |
N06 | 2019-01-01 | Not yet agreed | 2026-01-05 S V2 U6 | no_plan 2026-01-05 |
U16 | 2013-05-01 | Long-term residential placement | 2026-01-05 S C2 K3 | looking_for_family 2026-01-05 or later |
";

fn children() -> impl Iterator<Item = [&'static str; 6]> {
    rows(CHILDREN).map(|row| row.try_into().unwrap())
}

async fn imported(database: &TestDatabase, council: &'static str) -> Day {
    let day = Day::at(database, council, "2026-03-02T09:30:00Z").await;
    import(&day, CHILDREN, "2026-02-27").await;
    day
}

fn row<'a>(list: &'a Value, reference: &str) -> &'a Value {
    let mut rows = list["items"].as_array().unwrap().iter();
    rows.find(|it| it["reference"] == reference).unwrap_or(&Value::Null)
}

fn codes(row: &Value) -> Vec<&str> {
    let further = row["furtherReasons"].as_array().into_iter().flatten();
    further.chain([&row["reason"]]).filter_map(|it| it["code"].as_str()).collect()
}

on_both_databases!(
    async fn each_child_has_one_stage_and_those_who_drift_have_a_warning(database: &TestDatabase) {
        let day = imported(database, "dudley").await;
        let tracker = page(&day, Role::HeadOfService, "list=tracker").await;
        let waiting = page(&day, Role::HeadOfService, "list=waiting_longest").await;
        for [child, .., stage, warning] in children() {
            let own = row(&tracker, child);
            let (code, since) = (&own["stage"], &own["stageSince"]);
            let (expected, on) = stage.split_once(' ').unwrap();
            assert_eq!(code, expected, "{child}");
            match on.strip_suffix(" or later") {
                // The stage counts from a plan, and the list does not have its day.
                Some(on) => {
                    let words =
                        format!("since {} at the earliest.", long_date(on.parse().unwrap()));
                    assert!(own["reason"]["message"].as_str().unwrap().ends_with(&words), "{own}");
                    assert_eq!(*since, Value::Null, "{child}");
                }
                None => assert_eq!(since, on, "{child}"),
            }
            let path = format!("/cases/{}/overview", own["caseId"].as_str().unwrap());
            let overview = day.get(Role::HeadOfService, &path).await.expect(200).json();
            assert_eq!([&overview["stage"], &overview["stageSince"]], [code, since], "{child}");
            let for_lawyer = day.get(Role::LegalAdviser, &path).await.expect(200).json();
            assert_eq!(for_lawyer["stage"], Value::Null, "{child}");
            assert_eq!(for_lawyer["otherReasons"], Value::Null, "{child}");
            if !warning.is_empty() {
                assert_eq!(overview["otherReasons"][0], row(&waiting, child)["reason"], "{child}");
            }
            assert_eq!(own["lastReviewOn"], "2026-02-02", "{child}");
            let found = codes(row(&waiting, child));
            assert!(
                found.contains(&warning) || (found.is_empty() && warning.is_empty()),
                "{child}: {found:?}"
            );
        }
        let summary = &tracker["summary"];
        let counts =
            summary["stages"].as_array().unwrap().iter().map(|it| it["children"].as_u64().unwrap());
        assert_eq!(counts.sum::<u64>(), children().count() as u64);
        assert_eq!(
            references(&waiting)[..2],
            ["D02", "D01"],
            "the largest part of a life comes first"
        );
        let reason = &row(&waiting, "D01")["reason"];
        assert_eq!(reason["basis"], "practice");
        assert_eq!(
            reason["message"],
            "On a placement order for 2 years 3 months, and not yet placed with adopters."
        );

        assert_eq!(references(&page(&day, Role::HeadOfService, "list=questions").await), ["N02"]);
        let overdue = page(&day, Role::HeadOfService, "").await;
        assert_eq!(row(&overdue, "U16")["reason"]["clauses"], json!(["ENG-ACCOMMODATION-01"]));
        // Only the limits of the law name a child: proceedings over 26 weeks, and a placement order over nine months.
        let missing = page(&day, Role::HeadOfService, "list=missing_data").await;
        assert_eq!(references(&missing), ["D02", "D01", "D04"], "{summary}");
        let counted = summary["notChecked"].as_str().unwrap();
        assert!(counted.contains("own steps that were due before it began"), "{counted}");
        let path = format!("/cases/{}/overview", row(&tracker, "D06")["caseId"].as_str().unwrap());
        let overview = day.get(Role::HeadOfService, &path).ok().await;
        assert!(overview["notChecked"].to_string().contains("DUD-DEADLINE-01"), "{overview}");
    }
);

#[tokio::test]
async fn page_one_of_a_server_has_only_the_children_in_the_callers_scope() {
    let database = TestDatabase::sqlite();
    let day = imported(&database, "derby").await;
    let whole =
        day.get(Role::HeadOfService, "/overdue-children?pageOne=true").await.expect(200).text;
    assert!(whole.contains("<strong>D01</strong>") && !whole.contains("N01"), "{whole}");
    assert!(!whole.contains("Since "), "there were no records a week ago");
    let own = day.get(Role::SocialWorker, "/overdue-children?pageOne=true").await.expect(200).text;
    assert!(!own.contains("D01") && own.contains("No child has a warning"), "{own}");
    let counts = day.get(Role::PerformanceAnalyst, "/exceptions/summary").ok().await;
    assert_eq!(counts["children"]["stages"], json!([]));
}

#[tokio::test]
async fn a_plan_past_its_date_is_a_warning_until_the_delay_is_accepted() {
    let database = TestDatabase::sqlite();
    let day = on(&database, "2026-03-02").await;
    let case = json!({ "reference": "H01", "dateOfBirth": "2018-01-01" });
    let case = day.post(Role::HeadOfService, "/cases", &case).await.expect(201).json();
    let path = format!("/cases/{}", case["id"].as_str().unwrap());
    for event in [
        json!({ "kind": "episode", "startedOn": "2025-06-02", "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } }),
        json!({ "kind": "permanence_plan", "startedOn": "2025-07-01", "details": { "option": "return_home", "timescale": "within four months" } }),
    ] {
        day.post(Role::HeadOfService, &format!("{path}/care-events"), &event).await.expect(201);
    }
    let waiting = page(&day, Role::HeadOfService, "list=waiting_longest").await;
    assert_eq!(waiting["items"][0]["reason"]["message"], "The plan is 4 months past its own date.");
    let report = json!({
        "code": "plan_past_its_date", "reasons": "The new flat is not ready.", "plan": "Move at Easter.", "acceptedUntil": "2026-04-20"
    });
    day.post(Role::HeadOfService, &format!("{path}/exception-reports"), &report).await.expect(201);
    assert_eq!(page(&day, Role::HeadOfService, "list=waiting_longest").await["items"], json!([]));
    assert_eq!(references(&page(&day, Role::HeadOfService, "list=accepted").await), ["H01"]);
}

#[tokio::test]
async fn a_child_whose_care_staff_have_ended_is_back_once_a_file_has_a_new_time_in_care() {
    let list = "Child Unique ID,Date Started to be Looked After,Date of Latest Statutory Review,\
        Date Ceased to be Looked After,Reason Ceased to be Looked After\nH01,2026-01-07,,,\n";
    let episodes = "CHILD,DECOM,RNE,LS,PLACE,DEC,REC\nH01,2026-01-02,S,V2,U6,2026-01-05,E4A\nH01,2026-01-07,S,V2,U6,,\n";
    for (name, content) in
        [("List 8 2026-02-27.csv", list), ("2025-26 2026-02-27/episodes.csv", episodes)]
    {
        let database = TestDatabase::sqlite();
        let day = on(&database, "2026-03-02").await;
        let case = json!({ "reference": "H01", "dateOfBirth": "2018-01-01" });
        let case = day.post(Role::HeadOfService, "/cases", &case).await.expect(201).json();
        let details = json!({ "start": "S", "legalStatus": "V2", "placement": "U6", "end": "E4A" });
        let stay = json!({ "kind": "episode", "startedOn": "2026-01-02", "endedOn": "2026-01-05", "details": details });
        let path = format!("/cases/{}/care-events", case["id"].as_str().unwrap());
        day.post(Role::HeadOfService, &path, &stay).await.expect(201);
        day.by(Role::IntegrationClient)
            .import_files([json!({ "name": name, "content": content })])
            .await;
        let tracker = page(&day, Role::HeadOfService, "list=tracker").await;
        assert_eq!(row(&tracker, "H01")["inCareSince"], "2026-01-07", "{name}: {tracker}");
    }
}

#[test]
fn page_one_begins_with_the_breaches_and_names_who_waits_under_the_law_alone() {
    let folder = folder_of(CHILDREN);
    let printed = report(&folder, "--as-of 2026-03-02 --out week.html");
    assert!(printed.contains("Waiting too long: 14 of the 21 in care."), "{printed}");
    let page = std::fs::read_to_string(folder.path().join("week.html")).unwrap();
    let body = page.split_once("<main>").unwrap().1;
    let parts = [
        ">Breaches of the law<",
        ">U16<",
        ">Waiting longest<",
        ">D01<",
        "In care proceedings for 1 year 8 months",
        "<svg",
        "Questions about the record</h3>",
        ">N02<",
        "reg. 27A",
        "List 8 2026-02-27.csv",
    ];
    let places = parts.map(|part| body.find(part).unwrap_or_else(|| panic!("{part}: {body}")));
    assert!(places.is_sorted(), "{places:?}");
}

#[test]
fn a_rulebook_changes_a_limit_and_the_next_report_says_what_is_new() {
    let folder = folder_of(CHILDREN);
    let write = |limits: &str| {
        let rules = format!(
            "format: 2\ncouncil: {{ code: anytown, name: Anytown, gss: E00000000 }}\npractice: {{ {limits} }}\n"
        );
        std::fs::write(folder.path().join("anytown.yaml"), rules).unwrap();
    };
    write("placement_order: 3 calendar_months, moves: off");
    for out in ["week.html", "week.xlsx"] {
        report(&folder, &format!("--as-of 2026-03-02 --out {out}"));
        let printed = report(
            &folder,
            &format!("--as-of 2026-03-03 --rulebook anytown.yaml --since {out} --out {out}"),
        );
        let news = "Since 2 March 2026: Now waiting too long: 1 (N05). Off a list: 1 (D11).";
        assert!(printed.contains(news), "{printed}");
    }
    assert!(
        report(&folder, "--since anytown.yaml --out week.csv")
            .contains("--since: the file is not a report")
    );
    assert!(
        report(&folder, "--as-of 2026-03-01 --since week.html --out week.csv")
            .contains("of a later day")
    );
    for (limits, cause) in [
        ("placement_orders: off", "Did you mean placement_order?"),
        ("placement_order: 9 months", "Did you mean calendar_months?"),
        ("moves: 2 weeks", "a number from 1 to 100"),
    ] {
        write(limits);
        let printed = report(&folder, "--rulebook anytown.yaml --out week.csv");
        assert!(printed.contains(cause) && printed.contains("line 3"), "{printed}");
    }
}

#[test]
fn a_step_that_no_file_shows_is_one_sentence_and_old_data_is_named_under_a_policy() {
    let folder = tempfile::tempdir().unwrap();
    let mut invent = Command::new(library("permanence"));
    invent.args(["invent", "--children", "30", "--as-of", "2026-03-02", "--files", "in"]);
    assert!(invent.current_dir(&folder).output().unwrap().status.success());
    let printed = report(
        &folder,
        "--council derby --steps-tracked-from 2025-04-01 --as-of 2026-04-20 --out week.csv",
    );
    assert_eq!(printed.matches("DER-CHECKPOINT-01").count(), 1, "{printed}");
    assert!(printed.contains("The data is 52 days old."), "{printed}");
    assert!(
        !std::fs::read_to_string(folder.path().join("week.csv"))
            .unwrap()
            .contains("DER-CHECKPOINT-01")
    );

    // This policy reads the first review, which some of the children have not had.
    let examples = concat!(env!("CARGO_MANIFEST_DIR"), "/../docs/examples");
    std::os::unix::fs::symlink(examples, folder.path().join("examples")).unwrap();
    let printed =
        report(&folder, "--rulebook examples/spiretown.yaml --as-of 2026-04-20 --out week.csv");
    assert!(printed.contains("The data is 52 days old."), "{printed}");
}

#[test]
fn a_fresh_file_does_not_hide_old_data() {
    let (old, fresh) = ("2025-12-31", "2026-02-27");
    let episodes = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC\n\
        1,10/04/2025,S,C2,N1,U6,PR1,,\n2,10/04/2025,S,C2,N1,U6,PR1,,\n";
    let list_8 = "Child Unique ID,Date of Birth,Date Started to be Looked After,Child's Legal Status,\
        Date of Latest Statutory Review,What is the permanence plan for this child?,Placement Type,\
        Date Ceased to be Looked After\n\
        1,04/05/2020,10/04/2025,C2,20/12/2025,Adoption,U6,\n2,04/05/2020,10/04/2025,C2,20/12/2025,Adoption,U6,\n";
    let list_10 = "Child Unique ID,Date of Birth,Date the Child Entered Care,\
        Date of Decision that Child Should be Placed for Adoption,Date of Placement Order,\
        Date of Matching Child and Prospective Adopters,\
        Date of Decision that Child Should No Longer be Placed for Adoption\n1,04/05/2020,10/04/2025,20/12/2025,,,\n";
    for (returned_on, list, listed_on, children) in [
        (old, list_10, fresh, Some("2 children")),
        (fresh, list_10, old, Some("1 child")),
        (fresh, list_8, old, Some("2 children")),
        (old, list_8, fresh, None),
    ] {
        let folder = tempfile::tempdir().unwrap();
        let files = folder.path().join("in");
        std::fs::create_dir(&files).unwrap();
        std::fs::write(files.join(format!("episodes {returned_on}.csv")), episodes).unwrap();
        std::fs::write(files.join(format!("list {listed_on}.csv")), list).unwrap();
        let printed = report(&folder, "--as-of 2026-03-02 --out week.csv");
        assert!(printed.contains("from data up to 27 February 2026"), "{printed}");
        assert_eq!(printed.contains("days old"), children.is_some(), "{printed}");
        let warning =
            children.map(|it| format!("{it} in care. The oldest ends on 31 December 2025"));
        assert!(warning.is_none_or(|it| printed.contains(&it)), "{printed}");
    }
}

#[test]
fn only_the_kinds_of_step_that_a_table_shows_are_judged() {
    let folder = folder_of(CHILDREN);
    let mut new = Command::new(library("permanence"));
    new.args(["rulebook", "new", "anytown"]).current_dir(&folder);
    assert!(new.output().unwrap().status.success());
    for (table, judged) in [
        ("reference,fact,value\nD01,shobpaDecisionOn,01/11/2023\n", [false, false]),
        ("reference,fact,value\nD01,planningMeetings,05/06/2023\n", [true, false]),
        ("reference,decidedOn,outcome\nD01,05/09/2023,agreed\n", [false, true]),
    ] {
        std::fs::write(folder.path().join("in/steps.csv"), table).unwrap();
        let printed = report(
            &folder,
            "--rulebook anytown.yaml --steps-tracked-from 2023-01-01 --as-of 2026-03-02 --out week.csv",
        );
        assert!(!printed.contains("has no effect"), "{printed}");
        let list = std::fs::read_to_string(folder.path().join("week.csv")).unwrap();
        for (clause, is_judged) in ["ANY-MEETING-01", "ANY-PLAN-01"].into_iter().zip(judged) {
            assert_eq!(list.contains(clause), is_judged, "{clause}: {table}{printed}");
            assert!(is_judged || printed.matches(clause).count() == 1, "{clause}: {printed}");
        }
    }
}
