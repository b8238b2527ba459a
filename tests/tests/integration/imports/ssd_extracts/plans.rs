//! A complete extract shows which children have no plan, unless its table of plans is in doubt.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::{Council, Extract, extract};
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Process, text};

const TICKED: &str = r#""{""RETURN6M"": """", ""LTFOST18"": ""Y""}""#;
const UNTICKED: &str = r#""{""RETURN6M"": """", ""LTFOST18"": """"}""#;
const OVERDUE: &str = "certain";
const UNKNOWN: &str = "cannot_be_known";
const FINE: &str = "no finding";

impl Extract {
    /// Adds a child whose second review was on 10 September 2025.
    fn child(self, id: &str) -> Self {
        let reviews = ["2025-06-20", "2025-09-10", "2026-02-10"].iter();
        reviews
            .fold(self, |it, on| it.add("reviews", &format!("r{id}{on},c{id},{on},N,PN1")))
            .add("person", &format!("{id},Robin,Madeup,F,2016-01-01"))
            .add("episodes", &format!("e{id},{id},c{id},2025-06-02,S,,"))
            .add("statuses", &format!("{id},C2,2025-06-02,"))
    }

    fn plan(self, id: &str, plan: &str) -> Self {
        self.add("plans", &format!("{id},2025-09-01,,{plan}"))
    }

    /// With only the first rows of the table of plans.
    fn first_plans(mut self, rows: usize) -> Self {
        let table = self.0.get_mut("plans").unwrap();
        *table = table.split_inclusive('\n').take(rows + 1).collect();
        self
    }

    /// With a table of plans that lacks its last characters.
    fn cut(mut self, characters: usize) -> Self {
        let table = self.0.get_mut("plans").unwrap();
        table.truncate(table.len() - characters);
        self
    }
}

/// N1 has no row of a plan, that of N2 has no tick, and that of N3 has ended. K1 to K8 have plans.
fn children() -> Extract {
    let without = extract().child("N1").child("N2").plan("N2", UNTICKED).child("N3");
    let without = without.add("plans", &format!("N3,2025-07-01,2025-08-01,{TICKED}"));
    (1..=8).map(|n| format!("K{n}")).fold(without, |it, id| it.child(&id).plan(&id, TICKED))
}

impl Council {
    async fn without_plans(database: &TestDatabase) -> Self {
        let council = Self::empty(database, &[]).await;
        let report = council.complete(&children(), 10).await;
        assert!(report.lines.iter().all(|it| !text(&it["rule"]).starts_with("plans_")));
        council
    }

    /// The row of a list that gives the plan as a child's reason.
    async fn plan_row(&self, list: &str, reference: &str) -> Option<Value> {
        let rows = self.list(&format!("/overdue-children?list={list}&")).await;
        let row = rows.into_iter().find(|row| row["reference"] == reference)?;
        let further = row["furtherReasons"].as_array().unwrap();
        let is_of_plan =
            |it: &&Value| it["clauses"].as_array().unwrap().contains(&json!("ENG-PLAN-01"));
        [&row["reason"]].into_iter().chain(further).find(is_of_plan).cloned()
    }

    /// The certainty of each child's finding under the law on plans.
    async fn plans<const N: usize>(&self, references: [&str; N]) -> Vec<String> {
        let mut items = self.list("/exceptions?").await;
        items.retain(|it| it["finding"]["code"] == "statutory_permanence_plan_overdue");
        let certainty = |reference: &str| {
            let item = items.iter().find(|it| it["reference"] == reference);
            item.map_or(FINE.to_owned(), |it| text(&it["finding"]["certainty"]))
        };
        references.map(certainty).to_vec()
    }
}

on_both_databases!(
    async fn a_child_without_a_plan_is_overdue_until_it_arrives(database: &TestDatabase) {
        let council = Council::without_plans(database).await;
        assert_eq!(council.plans(["N1", "N2", "N3"]).await, [OVERDUE; 3]);
        // The plans of S1 and S4 are not due yet, and S2 has a decision for adoption.
        assert_eq!(council.plans(["K1", "S1", "S2", "S4"]).await, [FINE; 4]);
        assert_eq!(council.fact("S2", "option").await.unwrap(), "adoption");
        let row = council.plan_row("overdue", "N1").await.unwrap();
        assert_eq!([&row["dueOn"], &row["knownTo"]], ["2025-09-10", "2026-03-10"]);

        // An unchanged night stores nothing, and moves the last day.
        let feed = council.feed().await;
        council.complete(&children(), 11).await.expect([0, 0, 0]);
        assert_eq!(council.feed().await, feed);
        assert_eq!(council.plan_row("overdue", "N1").await.unwrap()["knownTo"], "2026-03-11");

        // Two plans arrive, and that of K1 is deleted by mistake.
        let next = children().plan("N1", TICKED).replace(UNTICKED, TICKED);
        let report = council.complete(&next.without(&["K1,2025-09-01"]), 12).await;
        assert_eq!(report.line("record_withdrawn")["caseId"], council.case("K1").await["id"]);
        assert_eq!(council.plans(["N1", "N2", "N3", "K1"]).await, [FINE, FINE, OVERDUE, OVERDUE]);
        assert_eq!(council.plan_row("overdue", "N1").await, None);

        council.undo(&report).await;
        assert_eq!(council.plans(["N1", "N2", "K1"]).await, [OVERDUE, OVERDUE, FINE]);
    }

    async fn only_the_declaration_shows_a_missing_plan(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        council.partial(&children(), 10).await;
        assert_eq!(council.plans(["N1", "N2", "N3"]).await, [UNKNOWN; 3]);
        let step = text(&council.plan_row("missing_data", "N1").await.unwrap()["nextStep"]);
        assert!(step.contains("complete SSD extract") && !step.contains("Annex A"), "{step}");

        let declared = council.complete(&children(), 11).await;
        assert_eq!(council.plans(["N1", "N2", "N3"]).await, [OVERDUE; 3]);
        council.undo(&declared).await;
        assert_eq!(council.plans(["N1", "N2", "N3"]).await, [UNKNOWN; 3]);

        // A later extract without the declaration hides no child.
        council.complete(&children(), 12).await;
        council.partial(&children(), 13).await;
        for child in ["N1", "N2"] {
            assert_eq!(council.plan_row("overdue", child).await.unwrap()["knownTo"], "2026-03-12");
        }
    }

    async fn a_plan_from_staff_annex_a_or_a_sync_stays(database: &TestDatabase) {
        let council = Council::without_plans(database).await;
        let plan = json!({ "kind": "permanence_plan", "startedOn": "2026-03-09",
            "details": { "option": "permanent_fostering" } });
        let path = format!("{}/care-events", council.path("N1").await);
        council.post(Role::HeadOfService, &path, plan.clone()).await.expect(201);

        let list = |day: u32, plan: &str| {
            let content = format!(
                "Child Unique ID,Date Started to be Looked After,Child's Legal Status,\
                What is the permanence plan for this child?,Date Ceased to be Looked After\n\
                N2,2025-06-02,C2,{plan},\n"
            );
            vec![json!({ "name": format!("list 8 2026-03-{day}.csv"), "content": content })]
        };
        council.send(list(11, "Long term fostering"), &[]).await;

        let mut plan = plan;
        plan["id"] = json!("2");
        let episode = json!({ "id": "1", "kind": "episode", "startedOn": "2025-06-02",
            "details": { "start": "S", "legalStatus": "C2", "placement": "U6" } });
        let cases =
            json!({ "cases": [{ "id": "3", "reference": "N3", "careEvents": [episode, plan] }] });
        council.post(Role::IntegrationClient, "/external/lcs/cases", cases).await.expect(200);

        council.complete(&children(), 12).await;
        assert_eq!(council.plans(["N1", "N2", "N3"]).await, [FINE; 3]);
        for child in ["N1", "N2", "N3"] {
            assert_eq!(council.fact(child, "option").await.unwrap(), "permanent_fostering");
        }

        // The list was wrong.
        council.send(list(13, ""), &[]).await;
        council.complete(&children(), 14).await;
        assert_eq!(council.plans(["N2"]).await, [OVERDUE]);
    }

    async fn a_row_that_is_refused_or_unclear_shows_nothing_for_its_child(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let unclear = children()
            .replace(&format!("K1,2025-09-01,,{TICKED}"), &format!("K1,soon,,{TICKED}"))
            .replace(&format!("K2,2025-09-01,,{TICKED}"), "K2,2025-09-01,,Adoption ruled out")
            .replace(&format!("K3,2025-09-01,,{TICKED}"), "K3,2025-09-01,,Time limited assessment")
            .replace(&format!("K4,2025-09-01,,{TICKED}"), "K4,2025-09-01");
        let report = council.complete(&unclear, 10).await;
        for (rule, child) in [("row_start_invalid", "K1"), ("row_too_short", "K4")] {
            assert_eq!(report.line(rule)["caseId"], council.case(child).await["id"]);
        }
        report.line("list_plan_unknown");
        assert_eq!(council.plans(["K1", "K2", "K3", "K4"]).await, [UNKNOWN; 4]);
        assert_eq!(council.plans(["N1"]).await, [OVERDUE]);
    }

    async fn a_faulty_table_on_a_later_night_changes_nothing(database: &TestDatabase) {
        let council = Council::without_plans(database).await;
        let nights = [
            (children().first_plans(0), "removes_many_records"),
            (children().first_plans(9), "removes_many_records"),
            // One plan fewer is no unusual share.
            (children().first_plans(11).cut(12), "plans_incomplete"),
        ];
        for ((faulty, rule), day) in nights.into_iter().zip(11..) {
            council.complete(&faulty, day).await.line(rule);
            assert_eq!(council.plans(["N1", "K7", "K8"]).await, [OVERDUE, FINE, FINE], "{day}");
        }
    }

    async fn one_confirmation_accepts_many_missing_plans(database: &TestDatabase) {
        let council = Council::empty(database, &[]).await;
        let few = children().first_plans(5);
        council.complete(&few, 10).await.line("plans_implausible");
        council.send(few.files(10), &["complete", "confirm"]).await;
        assert_eq!(council.plans(["K1", "K8"]).await, [FINE, OVERDUE]);
        council.complete(&few, 11).await;
        assert_eq!(council.plan_row("overdue", "K8").await.unwrap()["knownTo"], "2026-03-11");
    }
);

#[tokio::test]
async fn a_faulty_table_in_the_first_import_makes_no_child_overdue() {
    let mut absent = children();
    absent.0.remove("plans");
    let tables = [
        (absent, "plans_absent"),
        (children().first_plans(0), "plans_absent"),
        (children().cut(12), "plans_incomplete"),
        (children().cut(TICKED.len() + 2), "plans_incomplete"),
        (children().add("plans", &format!(",2025-09-01,,{TICKED}")), "plans_incomplete"),
        (children().first_plans(5), "plans_implausible"),
        (children().replace(TICKED, UNTICKED), "plans_implausible"),
    ];
    for (faulty, rule) in tables {
        let council = Council::empty(&TestDatabase::sqlite(), &[]).await;
        council.complete(&faulty, 10).await.line(rule);
        assert_eq!(council.plans(["N1", "N2", "N3"]).await, [UNKNOWN; 3], "{rule}");
        if rule != "plans_implausible" {
            council.send(faulty.files(10), &["complete", "confirm"]).await.line(rule);
            assert_eq!(council.plans(["N1"]).await, [UNKNOWN], "{rule}");
        }
        council.complete(&children(), 11).await;
        assert_eq!(council.plans(["N1", "K8"]).await, [OVERDUE, FINE], "{rule}");
    }
}

#[test]
fn a_report_without_a_server_lists_the_same_children() {
    let home = tempfile::tempdir().unwrap();
    children().write(&home.path().join("2026-03-10"));
    let without_plan = |flags: &[&str]| {
        let report = ["report", "2026-03-10", "--as-of", "2026-03-16", "--out", "week.csv"];
        let output =
            Process::command(home.path(), &[&report, flags].concat(), &[]).output().unwrap();
        assert!(output.status.success(), "{output:?}");
        let table = std::fs::read_to_string(home.path().join("week.csv")).unwrap();
        let rows = table.lines().filter(|row| row.contains("ENG-PLAN-01"));
        let mut references: Vec<_> = rows.map(|row| row[..2].to_owned()).collect();
        references.sort();
        references
    };
    assert_eq!(without_plan(&["--complete"]), ["N1", "N2", "N3"]);
    assert_eq!(without_plan(&[]), [""; 0]);
}
