//! Assessments and siblings come from the case system, so that no one types them.

use permanence_api::auth::Role;
use serde_json::{Value, json};

use super::Extract;
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{Callers, Client, TestApp, own_councils, text};

const ASSESSMENT: &str = "ERY-DEADLINE-02";
const APART: &str = "BRA-GUIDANCE-08";

/// The child, the date of birth and the start of care. Pip is the baby of Jo, who is in care too.
const CHILDREN: [(&str, &str, &str); 6] = [
    ("ASH", "2016-04-09", "2025-10-06"),
    ("IVY", "2018-01-20", "2025-10-06"),
    ("JO", "2009-05-01", "2025-11-03"),
    ("PIP", "2025-10-28", "2025-11-03"),
    ("OLD", "2012-02-17", "2023-05-02"),
    ("GONE", "2014-02-17", "2024-05-02"),
];

/// A council whose first day is 1 September 2025. Today is 16 March 2026.
struct Council(TestApp, &'static str);

impl Callers for Council {
    fn by(&self, role: Role) -> Client {
        self.0.client(self.1, role)
    }
}

/// Without the optional tables.
fn children() -> Extract {
    let tables = [
        ("person", "pers_person_id,pers_sex,pers_dob"),
        (
            "episodes",
            "clae_person_id,clae_cla_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,\
            clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason",
        ),
        (
            "placements",
            "clap_cla_id,clap_cla_placement_type,clap_cla_placement_start_date,clap_cla_placement_end_date",
        ),
        (
            "statuses",
            "lega_person_id,lega_legal_status,lega_legal_status_start_date,lega_legal_status_end_date",
        ),
    ];
    let empty = Extract(tables.map(|(name, heading)| (name, format!("{heading}\n"))).into());
    let all = CHILDREN.iter().fold(empty, |it, (id, born, since)| {
        it.add("person", &format!("{id},F,{born}"))
            .add("episodes", &format!("{id},c{id},{since},S,,"))
            .add("placements", &format!("c{id},U6,{since},"))
            .add("statuses", &format!("{id},C2,{since},"))
    });
    all.replace("cGONE,2024-05-02,S,,", "cGONE,2024-05-02,S,2025-06-02,E4A")
}

impl Extract {
    fn with(mut self, table: &'static str, heading: &str, rows: &[&str]) -> Self {
        self.0.insert(table, format!("{heading}\n"));
        rows.iter().fold(self, |it, row| it.add(table, row))
    }

    fn assessed(self, rows: &[&str]) -> Self {
        let heading = "cina_person_id,cina_assessment_start_date,cina_assessment_auth_date";
        self.with("assessments", heading, rows)
    }

    fn in_families(self, rows: &[&str]) -> Self {
        self.with("family", "fami_person_id,fami_family_id", rows)
    }

    /// One of the children who came into care on 6 October goes to other carers on 2 March.
    fn moved(self, id: &str) -> Self {
        self.replace(&format!("c{id},2025-10-06,S,,"), &format!("c{id},2025-10-06,S,2026-03-02,X1"))
            .replace(&format!("c{id},U6,2025-10-06,"), &format!("c{id},U6,2025-10-06,2026-03-02"))
            .add("episodes", &format!("{id},c{id},2026-03-02,P,,"))
            .add("placements", &format!("c{id},U6,2026-03-02,"))
    }
}

fn families() -> Extract {
    children().in_families(&[
        "ASH,-1",
        "ASH,17",
        "ASH,71",
        "IVY,17",
        "GONE,17",
        "MOTHER1,17",
        "JO,23",
        "PIP,23",
        "OLD,-1",
    ])
}

impl Council {
    async fn start(database: &TestDatabase, code: &'static str) -> Self {
        let name = code.to_uppercase().replace('-', "_");
        let key = format!("PERMANENCE__COUNCILS__{name}__STEPS_TRACKED_FROM");
        let (now, settings) = ("2026-03-16T09:00:00Z", [(key.as_str(), "2025-09-01")]);
        Self(TestApp::with(database.clone(), own_councils(), now, &settings).await, code)
    }

    /// Imports the extract of a day in March. Returns the import, and the rules of its issues.
    async fn send(&self, extract: &Extract, day: u32, complete: bool) -> (Value, Vec<String>) {
        let body = json!({ "kind": "ssd", "complete": complete, "files": extract.files(day) });
        let client = self.by(Role::IntegrationClient);
        let import = client.import(&body).await;
        let issues = client.all(&format!("/imports/{}/issues", text(&import["id"]))).await;
        (import, issues.iter().map(|it| text(&it["rule"])).collect())
    }

    async fn path(&self, reference: &str) -> String {
        let cases =
            self.by(Role::HeadOfService).all(&format!("/cases?reference={reference}")).await;
        format!("/cases/{}", text(&cases[0]["id"]))
    }

    /// The value of a fact; `None` if it is unknown.
    async fn fact(&self, reference: &str, name: &str) -> Option<Value> {
        let path = format!("{}/facts/{name}", self.path(reference).await);
        self.get(Role::HeadOfService, &path).await.json().get("value").cloned()
    }

    async fn assessed_on(&self, reference: &str) -> Option<Value> {
        self.fact(reference, "singleAssessmentCompletedOn").await
    }

    /// The children whose row on a list has a reason under a clause.
    async fn listed(&self, list: &str, clause: &str) -> Vec<String> {
        let rows =
            self.by(Role::HeadOfService).all(&format!("/overdue-children?list={list}")).await;
        let has_clause = |row: &&Value| {
            let further = row["furtherReasons"].as_array().unwrap();
            let mut reasons = further.iter().chain([&row["reason"]]);
            reasons.any(|it| it["clauses"].as_array().unwrap().contains(&json!(clause)))
        };
        references(rows.iter().filter(has_clause))
    }

    /// The children whose staff are asked why siblings live apart.
    async fn asked(&self) -> Vec<String> {
        let found = self.by(Role::HeadOfService).all(&format!("/exceptions?clause={APART}")).await;
        references(found.iter())
    }

    async fn assert_ash_has_no_sibling(&self) {
        assert_eq!(self.asked().await, [""; 0]);
        assert_eq!(self.fact("ASH", "livedWithSiblingOn").await, None);
        assert!(self.fact("ASH", "siblingGroupId").await.is_some());
    }

    async fn siblings(&self, role: Role, reference: &str) -> Vec<String> {
        let id = self.path(reference).await.replace("/cases/", "");
        let path = format!("/overdue-children?list=in_care&siblingOf={id}");
        references(self.by(role).all(&path).await.iter())
    }
}

fn references<'a>(rows: impl Iterator<Item = &'a Value>) -> Vec<String> {
    let mut all: Vec<_> = rows.map(|it| text(&it["reference"])).collect();
    all.sort();
    all
}

/// Ash's assessment is done, Ivy's is open, Jo's is from before her care, and Pip has none.
const ASSESSED: [&str; 6] = [
    "ASH,2025-10-06,2025-11-10",
    "ASH,2026-01-05,2026-02-16",
    "IVY,2025-10-06,1900-01-01",
    "JO,2025-08-04,2025-09-15",
    "GONE,2024-05-02,2024-06-03",
    "STRANGER1,2025-10-06,2025-11-10",
];

on_both_databases!(
    async fn only_a_complete_table_shows_a_missing_assessment(database: &TestDatabase) {
        let council = Council::start(database, "east-riding").await;
        council.send(&children(), 9, true).await;
        for list in ["overdue", "missing_data"] {
            assert_eq!(council.listed(list, ASSESSMENT).await, [""; 0], "{list}");
        }
        council.send(&children().assessed(&ASSESSED), 10, false).await;
        assert_eq!(council.assessed_on("ASH").await, Some(json!("2026-02-16")));
        assert_eq!(council.listed("overdue", ASSESSMENT).await, [""; 0]);

        council.send(&children().assessed(&ASSESSED), 11, true).await;
        assert_eq!(council.listed("overdue", ASSESSMENT).await, ["IVY", "JO", "PIP"]);
        assert_eq!(council.assessed_on("GONE").await, None);

        // An assessment is authorised for the wrong child, and then for the right one.
        let done = |id: &str| {
            let row = format!("{id},2025-10-06,2026-03-11");
            children().assessed(&ASSESSED).add("assessments", &row)
        };
        council.send(&done("JO"), 12, true).await;
        assert_eq!(council.listed("overdue", ASSESSMENT).await, ["IVY", "PIP"]);
        let (import, _) = council.send(&done("IVY"), 13, true).await;
        assert_eq!(council.listed("overdue", ASSESSMENT).await, ["JO", "PIP"]);
        council.by(Role::IntegrationClient).undo_import(&import, "It was the test system.").await;
        assert_eq!(council.listed("overdue", ASSESSMENT).await, ["IVY", "PIP"]);
    }

    async fn siblings_are_linked_and_a_separation_is_asked_about(database: &TestDatabase) {
        let council = Council::start(database, "bradford").await;
        council.send(&families(), 1, true).await;
        assert_eq!(council.siblings(Role::HeadOfService, "ASH").await, ["IVY"]);
        for alone in ["JO", "PIP", "OLD"] {
            assert_eq!(council.siblings(Role::HeadOfService, alone).await, [""; 0], "{alone}");
        }
        assert_eq!(council.fact("ASH", "livedWithSiblingOn").await, Some(json!("2025-10-06")));
        assert_eq!(council.fact("GONE", "siblingGroupId").await, None);
        assert_eq!(council.asked().await, [""; 0]);

        council.send(&families().moved("ASH"), 3, true).await;
        assert_eq!(council.asked().await, ["ASH", "IVY"]);
        // Ivy's move of the same day is entered late.
        let together = families().moved("ASH").moved("IVY");
        council.send(&together, 4, true).await;
        assert_eq!(council.asked().await, [""; 0]);

        let (import, _) = council.send(&together.without(&["IVY,17"]), 5, true).await;
        assert_eq!(council.siblings(Role::HeadOfService, "ASH").await, [""; 0]);
        council.by(Role::IntegrationClient).undo_import(&import, "It was the test system.").await;
        assert_eq!(council.siblings(Role::HeadOfService, "ASH").await, ["IVY"]);
    }
);

#[tokio::test]
async fn a_separation_is_listed_beside_the_table_of_assessments() {
    let council = Council::start(&TestDatabase::sqlite(), "bradford").await;
    let both = || families().assessed(&["ASH,2026-01-05,2026-02-16", "IVY,2026-01-05,2026-02-16"]);
    council.send(&both(), 1, true).await;
    council.send(&both().moved("ASH"), 3, true).await;
    assert_eq!(council.listed("missing_data", APART).await, ["ASH", "IVY"]);
}

#[tokio::test]
async fn a_missing_assessment_belongs_in_the_case_system() {
    let council = Council::start(&TestDatabase::sqlite(), "east-riding").await;
    council.send(&children().assessed(&ASSESSED), 10, true).await;
    let path = format!("/exceptions?clause={ASSESSMENT}");
    let found = council.by(Role::HeadOfService).all(&path).await;
    let late = found.iter().find(|it| it["reference"] == "IVY").unwrap();
    assert_eq!(late["step"]["kind"], "correct_case_system", "{late}");
}

#[tokio::test]
async fn an_empty_or_old_table_makes_no_assessment_overdue() {
    for rows in [&[][..], &["ASH,2025-10-06,2025-11-10"]] {
        let council = Council::start(&TestDatabase::sqlite(), "east-riding").await;
        let (_, rules) = council.send(&children().assessed(rows), 10, true).await;
        assert!(rules.contains(&"assessments_implausible".to_owned()), "{rules:?}");
        assert_eq!(council.listed("overdue", ASSESSMENT).await, [""; 0]);
    }
}

#[tokio::test]
async fn an_unreadable_assessment_proves_nothing_and_one_that_staff_entered_counts() {
    let council = Council::start(&TestDatabase::sqlite(), "east-riding").await;
    let extract = children().assessed(&ASSESSED).add("assessments", "PIP,2025-11-03,soon");
    let (_, rules) = council.send(&extract, 10, true).await;
    assert!(rules.contains(&"row_end_invalid".to_owned()), "{rules:?}");
    let event = json!({ "kind": "assessment", "startedOn": "2026-03-02", "details": { "assessment": "single" } });
    let path = format!("{}/care-events", council.path("JO").await);
    council.post(Role::PanelAdministrator, &path, event).await.expect(201);
    council.send(&extract, 11, true).await;
    assert_eq!(council.listed("overdue", ASSESSMENT).await, ["IVY"]);
}

#[tokio::test]
async fn a_correction_of_the_family_survives_the_next_night() {
    let council = Council::start(&TestDatabase::sqlite(), "bradford").await;
    council.send(&families(), 1, true).await;
    let path = format!("{}/facts/siblingGroupId", council.path("IVY").await);
    let cousin = json!({ "value": null });
    council.put(Role::PanelAdministrator, &path, cousin).if_match("*").success().await;
    council.send(&families().moved("IVY"), 3, true).await;
    assert_eq!(council.siblings(Role::HeadOfService, "ASH").await, [""; 0]);
    assert!(!council.asked().await.contains(&"IVY".to_owned()));
}

#[tokio::test]
async fn a_restricted_child_leaves_no_trace_in_a_siblings_case() {
    let listed = |extract: Extract, id| extract.with("restricted", "restricted_person_id", &[id]);
    let council = Council::start(&TestDatabase::sqlite(), "bradford").await;
    council.send(&listed(families().moved("IVY"), "IVY"), 3, true).await;
    assert_eq!(council.siblings(Role::PanelAdministrator, "ASH").await, [""; 0]);
    council.assert_ash_has_no_sibling().await;

    // The same if a person restricts the case, or if it waits for a good list.
    let council = Council::start(&TestDatabase::sqlite(), "bradford").await;
    council.send(&families(), 1, true).await;
    let path = format!("{}/restriction", council.path("IVY").await);
    let body = json!({ "restricted": true, "reason": "A relative works here." });
    council.put(Role::HeadOfService, &path, body).if_match("*").await.expect(200);
    council.send(&families().moved("IVY"), 3, true).await;
    council.assert_ash_has_no_sibling().await;

    let council = Council::start(&TestDatabase::sqlite(), "bradford").await;
    council.send(&listed(families().without(&["IVY"]), "OLD"), 1, true).await;
    council.send(&families().moved("IVY"), 3, true).await;
    council.assert_ash_has_no_sibling().await;
}

#[tokio::test]
async fn rules_read_each_assessment_as_a_care_event() {
    let council = Council::start(&TestDatabase::sqlite(), "bradford").await;
    council.send(&children().assessed(&ASSESSED), 10, true).await;
    let both = json!([
        { "startedOn": "2025-10-06", "completedOn": "2025-11-10" },
        { "startedOn": "2026-01-05", "completedOn": "2026-02-16" },
    ]);
    assert_eq!(council.fact("ASH", "assessments").await, Some(both));
}

#[tokio::test]
async fn a_table_that_loses_its_families_is_held_back_and_a_placeholder_links_no_one() {
    let council = Council::start(&TestDatabase::sqlite(), "bradford").await;
    council.send(&families(), 1, true).await;
    let (_, rules) = council.send(&children().in_families(&[]), 2, true).await;
    assert!(rules.contains(&"removes_many_records".to_owned()), "{rules:?}");
    assert_eq!(council.siblings(Role::HeadOfService, "ASH").await, ["IVY"]);

    let strangers = (1..=16).fold(families(), |it, n| {
        it.add("person", &format!("N{n},F,2016-01-01"))
            .add("episodes", &format!("N{n},cN{n},2025-10-06,S,,"))
            .add("family", &format!("N{n},9999"))
    });
    let (_, rules) = council.send(&strangers, 3, true).await;
    assert!(rules.contains(&"family_implausible".to_owned()), "{rules:?}");
    assert_eq!(council.siblings(Role::HeadOfService, "N1").await, [""; 0]);
    assert_eq!(council.siblings(Role::HeadOfService, "ASH").await, ["IVY"]);
}

#[tokio::test]
async fn a_family_does_not_limit_with_whom_a_child_can_be_booked() {
    let council = Council::start(&TestDatabase::sqlite(), "bradford").await;
    council.send(&families(), 1, true).await;
    let case = council.path("JO").await;
    let path = format!("{case}/booking-form?requestType=permanent_fostering_match");
    let form = council.get(Role::PanelAdministrator, &path).ok().await;
    assert_eq!(form.get("bookedSiblings"), Some(&Value::Null));
}
