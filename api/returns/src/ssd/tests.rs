#![allow(clippy::unwrap_used)]
use permanence_core::care::{CareHistory, FactSource, LegalStatus, Placement};
use serde_json::json;

use crate::report::Rule;
use crate::{Reading, SourceFile, read};

const EPISODES: &str = "clae_cla_episode_id,clae_person_id,clae_cla_placement_id,clae_cla_episode_start_date,clae_cla_episode_start_reason,clae_cla_primary_need_code,clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason,clae_cla_id\n\
    e1,7001,p1,2024-01-10 00:00:00,S,N1,2024-06-20 00:00:00,X1,c1\ne2,7001,p1,2024-06-20 00:00:00,L,N1,,,c1\n";
const STATUSES: &str = "lega_legal_status_id,lega_person_id,lega_legal_status,lega_legal_status_start_date,lega_legal_status_end_date\n\
    l1,7001,V2,2024-01-10,2024-06-20\nl2,7001,C2,2024-06-20,\nl3,7001,Care leaver,2024-06-20,\n";
const PLACEMENTS: &str = "clap_cla_placement_id,clap_cla_id,clap_cla_placement_start_date,clap_cla_placement_type,clap_cla_placement_urn,clap_cla_placement_provider,clap_cla_placement_end_date,clap_cla_placement_change_reason\n\
    p1,c1,2024-01-10,U4,SC123,PR1,,\n";
const REVIEWS: &str = "clar_cla_review_id,clar_cla_id,clar_cla_review_due_date,clar_cla_review_date,clar_cla_review_cancelled,clar_cla_review_participation\n\
    r1,c1,2024-02-06,2024-02-05,N,PN1\nr2,c1,2024-05-05,2024-05-01,Y,\nr3,c1,2025-12-30,,N,\nr4,c9,2024-05-05,2024-05-01,N,PN1\n";

fn reading(files: &[(&str, &str)]) -> Reading {
    let files: Vec<SourceFile<'_>> = files
        .iter()
        .map(|(name, text)| SourceFile { name, content: text.as_bytes().into(), year: None })
        .collect();
    read(&files, "2025-12-18".parse().unwrap()).unwrap()
}

fn history<'a>(reading: &'a Reading, child: &str) -> &'a CareHistory {
    let child = reading.children.get(child).unwrap();
    child.others.get(&FactSource::Ssd).unwrap()
}

#[test]
fn rows_of_several_tables_are_combined_into_episodes() {
    // The reviews come first: their child is only known after all files are read.
    let reading = reading(&[
        ("reviews 2025-10-01.csv", REVIEWS),
        ("placements 2025-10-01.csv", PLACEMENTS),
        ("statuses 2025-10-01.csv", STATUSES),
        ("episodes 2025-10-01.csv", EPISODES),
    ]);
    let history = history(&reading, "7001");
    let [first, second] = &history.episodes[..] else { unreachable!("there are two episodes") };
    assert_eq!(first.legal_status, Some(LegalStatus::Section20));
    assert_eq!(second.legal_status, Some(LegalStatus::CareOrder));
    assert_eq!(second.placement, Some(Placement::FosterLongTerm));
    assert_eq!(second.source.known_on, "2025-10-01".parse().ok());
    assert_eq!(history.reviews.len(), 1);
    let rules: Vec<Rule> = reading.issues.iter().map(|issue| issue.rule).collect();
    assert_eq!(
        rules,
        [Rule::ReviewNotHeld, Rule::ReviewNotHeld, Rule::ChildMissing, Rule::StatusNotOfCare]
    );
    for section in &reading.sections {
        assert_eq!(section.read, section.used + section.not_used, "{}", section.file);
    }
    // The history of the return is unchanged.
    assert!(reading.children.get("7001").unwrap().history.episodes.is_empty());
    assert!(reading.coverage.episodes.is_empty());
}

#[test]
fn json_is_accepted_as_a_list_of_rows_and_as_an_object_of_tables() {
    let episode = json!({ "clae_person_id": "7001", "clae_cla_id": "c1", "clae_cla_episode_start_date": "2024-01-10T00:00:00",
        "clae_cla_episode_start_reason": "S", "clae_cla_episode_ceased_date": null });
    let review = json!({ "clar_cla_id": "c1", "clar_cla_review_date": "2024-02-05", "clar_cla_review_cancelled": "N" });
    let rows = json!([episode]).to_string();
    let tables = json!({
        "ssd_cla_reviews": [review], "ssd_cla_episodes": [episode], "ssd_address": [{ "addr_person_id": "7001" }],
    });
    let alone = reading(&[("rows.json", &rows)]);
    assert_eq!(history(&alone, "7001").episodes.len(), 1);
    let all = reading(&[("tables.json", &tables.to_string())]);
    assert_eq!(history(&all, "7001").reviews.len(), 1);
    let rules: Vec<Rule> = all.issues.iter().map(|issue| issue.rule).collect();
    assert_eq!(rules, [Rule::RowsUnknown]);
    let broken = reading(&[("rows.json", rows.trim_end_matches(']'))]);
    assert!(broken.children.is_empty());
    assert!(broken.issues.iter().any(|issue| issue.rule == Rule::FileUnreadable));
}

#[test]
fn adoption_steps_and_the_care_plan_become_facts() {
    let permanence = "perm_person_id,perm_adm_decision_date,perm_placement_order_date,perm_matched_date,perm_placed_for_adoption_date,perm_decision_reversed_date,perm_permanence_order_date,perm_permanence_order_type\n\
        7001,2024-09-02,2024-12-01,2025-03-10,,,,\n";
    let plan = "lacp_person_id,lacp_cla_care_plan_start_date,lacp_cla_care_plan_end_date,lacp_cla_care_plan_json\n\
        7001,2024-03-01,2024-09-02,\"{\"\"RETURN6M\"\": \"\"Y\"\"}\"\n7001,2024-09-02,,\"{\"\"RETURN6M\"\": \"\"\"\", \"\"ADOPTION\"\": \"\"Y\"\"}\"\n";
    let reading = reading(&[("e.csv", EPISODES), ("p.csv", permanence), ("c.csv", plan)]);
    let child = reading.children.get("7001").unwrap();
    let facts: Vec<String> = child
        .facts
        .iter()
        .flat_map(|list| &list.facts)
        .map(|fact| format!("{} {}", fact.name, fact.value))
        .collect();
    assert_eq!(
        facts,
        [
            "placement_order_on \"2024-12-01\"",
            "matched_on \"2025-03-10\"",
            "has_permanence_plan true",
            "option \"adoption\"",
        ]
    );
    let decisions = &history(&reading, "7001").adoption_decisions;
    assert_eq!(decisions.len(), 1);
}

/// The person id of the first child is the legacy id of the second.
const PEOPLE: &str = "pers_person_id,pers_legacy_id,pers_sex,pers_dob\n7001,55,F,2010-03-17\n9002,7001,M,2021-02-21\n";
const PERMANENCE: &str = "perm_person_id,perm_cla_id,perm_adm_decision_date,perm_placement_order_date,perm_decision_reversed_date\n";

#[test]
fn the_reference_is_the_id_that_the_return_has_with_the_same_date_of_birth() {
    let permanence = format!("{PERMANENCE}55,c1,2024-09-02,,\n");
    for (header, reference, line) in [
        ("55,F,17/03/2010\n7001,M,21/02/2021", "55", Some(Rule::LegacyIdUsed)),
        ("7001,F,17/03/2010\n55,M,19/09/2019", "7001", None),
        ("", "55", Some(Rule::LegacyIdUsed)),
    ] {
        let header = format!("CHILD,SEX,DOB\n{header}");
        let mut files = [
            ("e.csv", EPISODES),
            ("r.csv", REVIEWS),
            ("a.csv", &permanence),
            ("p.csv", PEOPLE),
            ("h.csv", &header),
        ];
        for _ in 0..2 {
            files.reverse();
            let reading = reading(&files);
            let found = history(&reading, reference);
            assert_eq!(
                (found.episodes.len(), found.reviews.len(), found.adoption_decisions.len()),
                (2, 1, 1)
            );
            let of_people = reading.issues.iter().find(|it| it.file == "p.csv" && it.row.is_none());
            assert_eq!(of_people.map(|issue| issue.rule), line);
        }
    }
}

#[test]
fn an_id_that_fits_two_children_is_settled_by_other_rows_or_reported() {
    for (rows, decisions, is_reported) in [
        ("7001,c1,2024-09-02,,", 1, false),
        ("7001,,2024-09-02,,\n9002,,2024-10-02,,", 1, false),
        ("7001,,2024-09-02,,\n55,,,,", 0, false),
        ("7001,,2024-09-02,,", 0, true),
    ] {
        let reading = reading(&[
            ("e.csv", EPISODES),
            ("p.csv", PEOPLE),
            ("a.csv", &format!("{PERMANENCE}{rows}")),
        ]);
        assert_eq!(history(&reading, "55").adoption_decisions.len(), decisions, "{rows}");
        assert_eq!(
            reading.issues.iter().any(|issue| issue.rule == Rule::ChildNotLinked),
            is_reported,
            "{rows}"
        );
    }
}

#[test]
fn rows_that_wait_on_the_disk_find_their_children() {
    let heading = |table: &str| format!("{}\n", table.lines().next().unwrap());
    let [mut reviews, mut permanence, mut episodes, mut people] =
        [REVIEWS, PERMANENCE, EPISODES, PEOPLE].map(heading);
    let day = |child: u32| format!("2024-09-{:02}", 1 + child % 28);
    for child in 1_000..2_000 {
        reviews += &format!("r,c{child},,{},N,PN1\n", day(child));
        permanence += &format!("9{child},,{},,\n", day(child));
        episodes += &format!("e,{child},p,2024-01-10,S,N1,,,c{child}\n");
        people += &format!("{child},9{child},F,2020-03-17\n");
    }
    // The rows of a rejected table have waited too, and must not be taken for those of the next one.
    let rejected = format!("{PERMANENCE}91500,,2024-10-01,,\n\"1\n2,3,4,5\",,,,\n");

    let reading = reading(&[
        ("r.csv", &reviews),
        ("rejected.csv", &rejected),
        ("a.csv", &permanence),
        ("e.csv", &episodes),
        ("p.csv", &people),
    ]);

    let used: Vec<u32> = reading.sections.iter().map(|section| section.used).collect();
    assert_eq!(used, [1_000, 0, 1_000, 1_000, 1_000]);
    for child in 1_000..2_000 {
        let found = history(&reading, &format!("9{child}"));
        let reviews = serde_json::to_string(&found.reviews).unwrap();
        let decisions = serde_json::to_string(&found.adoption_decisions).unwrap();
        assert!(reviews.contains(&day(child)) && decisions.contains(&day(child)), "{child}");
    }
}

#[test]
fn rows_that_cannot_be_linked_count_for_the_limit_of_issues() {
    let rows = format!("{PERMANENCE}{}", "7001,,2024-09-02,,\n".repeat(1_001));
    let is_refused = |name: &str| {
        let reading = reading(&[("p.csv", PEOPLE), (name, &rows)]);
        reading.issues.iter().any(|issue| issue.rule == Rule::TooManyIssues)
    };
    assert!(!is_refused("a.csv"));
    // An issue with so long a name counts 200 times.
    assert!(is_refused(&"a".repeat(51_000)));
}
