//! An officer changes an included council with the lines that its README names.

use std::fs;
use std::path::Path;
use std::process::Command;

use permanence_core::rulebook::{CouncilPolicy, PolicyDocument};
use tempfile::{TempDir, tempdir};

use crate::support::library;

/// A copy of a council's rulebook in which each text is replaced once.
fn edited(council: &str, edits: &[(&str, &str)]) -> TempDir {
    let own = Path::new(env!("CARGO_MANIFEST_DIR")).join(format!("../plugins/{council}/rulebook"));
    let (folder, mut left) = (tempdir().unwrap(), edits.to_vec());
    fs::create_dir(folder.path().join("rulebook")).unwrap();
    for file in fs::read_dir(own).unwrap().flatten() {
        let mut text = fs::read_to_string(file.path()).unwrap();
        for (old, new) in left.extract_if(.., |it| text.contains(it.0)).collect::<Vec<_>>() {
            text = text.replacen(old, new, 1);
        }
        fs::write(folder.path().join("rulebook").join(file.file_name()), text).unwrap();
    }
    assert!(left.is_empty(), "{council}: {left:?}");
    folder
}

#[test]
#[ignore = "takes long: run ./test --release"]
fn a_new_quorum_refuses_a_decision() {
    let added = ("    stated_in:", "    quorum: [{ at_least: 4 }]\n    stated_in:");
    for (council, edit, request, outcome, members) in [
        (
            "somerset",
            added,
            "placement_move",
            "ratified",
            ["iro_manager", "virtual_school_head", "operations_manager_cla"],
        ),
        (
            "dudley",
            added,
            "early_permanence_consideration",
            "actions_set",
            ["fostering_team_manager", "sgo_team_manager", "adoption_team_manager"],
        ),
        (
            "derby",
            added,
            "staying_put",
            "approved",
            ["head_of_service_specialist_services", "iro_representative", "fostering_team_manager"],
        ),
        (
            "east-riding",
            added,
            "permanence_option_advice",
            "advice_given",
            ["chair", "medical_adviser", "specialist_member"],
        ),
        (
            "bradford",
            ("quorum_size: 3", "quorum_size: 4"),
            "care_planning_advice",
            "advice_given",
            ["head_of_service", "social_work_service_manager", "court_consultant"],
        ),
    ] {
        let folder = edited(council, &[edit]);
        let present =
            members.map(|role| format!("{{ role: {role}, capacity: member }}")).join(", ");
        // Derby removes an item that has no papers.
        let kept = match council {
            "derby" => {
                "- panel_chair overridePaperworkRemoval: { requestedBy: team_manager, decidedBy: head_of_service_specialist_services, reason: They come today. }\n"
            }
            _ => "",
        };
        let refusal =
            if council == "bradford" { "fewer_than_three_members" } else { "not_quorate" };
        let story = format!(
            "title: Three members are too few
steps:
- day: 2026-03-02
- social_worker createCase: {{ reference: CH-1, dateOfBirth: 2009-05-04 }}
- panel_administrator createSitting: {{ heldOn: 2026-03-02, reason: An extra one. }}
- social_worker createBooking: {{ requestType: {request} }}
{kept}- panel_administrator recordAttendance: {{ present: [{present}] }}
  has: {{ quorum: [{{ state: not_quorate }}] }}
- panel_administrator recordDecision: {{ outcome: {outcome}, rationale: It suits., onBehalfOf: Rowan Ashdown }}
  status: 422
  has: {{ errors: [{{ code: {refusal} }}] }}
"
        );
        fs::write(folder.path().join("story.yaml"), story).unwrap();
        let code = library(&format!("libpermanence_council_{}.so", council.replace('-', "_")));
        let mut check = Command::new(library("permanence"));
        check.current_dir(folder.path()).args(["rulebook", "check", "rulebook", "--quiet"]);
        let output =
            check.args(["--stories", "story.yaml", "--library"]).arg(code).output().unwrap();
        assert!(output.status.success(), "{council}: {}", String::from_utf8_lossy(&output.stderr));
    }
}

#[test]
#[ignore = "takes long: run ./test --release"]
fn check_names_the_place_of_a_paper_or_a_worked_case_that_needs_a_change() {
    let hears = "[permanent_fostering_match, special_guardianship_support, staying_put]";
    let with_paper = "[{ permanent_fostering_match: [carer_annual_review] }, special_guardianship_support, staying_put]";
    let (anchored, listed) = (format!("&requests {hears}"), format!(" {hears}"));
    let derby = edited("derby", &[(&anchored, with_paper), (" *requests", &listed)]);
    let dudley = edited("dudley", &[("early_panel_limit: 2 weeks", "early_panel_limit: 3 weeks")]);
    let cases = Path::new(env!("CARGO_MANIFEST_DIR")).join("../plugins/dudley/cases");
    std::os::unix::fs::symlink(cases, dudley.path().join("cases")).unwrap();
    for (folder, parts) in [
        (derby, ["panel.yaml, line", "its deadline does not apply to the papers under hears"]),
        (dudley, ["cases/panel.yaml", "the example of DUD-DEADLINE-01"]),
    ] {
        let mut check = Command::new(library("permanence"));
        let done = check
            .current_dir(folder.path())
            .args(["rulebook", "check", "rulebook", "--quiet"])
            .output()
            .unwrap();
        let said = String::from_utf8_lossy(&[done.stdout, done.stderr].concat()).into_owned();
        assert!(said.lines().any(|line| parts.iter().all(|it| line.contains(it))), "{said}");
    }
}

#[test]
fn the_frequency_the_members_and_a_threshold_have_one_line_each() {
    for (council, sits, threshold, words) in [
        (
            "somerset",
            ("between_sittings: 14 calendar_days", "between_sittings: 21 calendar_days"),
            "match_limit: 6",
            "every 21 days from a Thursday",
        ),
        ("dudley", ("weekly: monday", "weekly: tuesday"), "early_panel_limit: 2", "every Tuesday"),
        (
            "derby",
            ("last wednesday", "first friday"),
            "papers_notice: 7",
            "on the first Friday of each month",
        ),
        (
            "bradford",
            ("weekly: tuesday", "weekly: friday"),
            "time_with_parents: 12",
            "every Friday",
        ),
        (
            "east-riding",
            ("sits: { ", "sits: { monthly: first tuesday, "),
            "assessment_limit: 35",
            "on the first Tuesday of each month",
        ),
    ] {
        let longer = format!("{}41", threshold.trim_end_matches(char::is_numeric));
        let member = ("\n    hears:", "\n      - housing_officer\n    hears:");
        let folder = edited(council, &[sits, (threshold, &longer), member]);
        fs::write(
            folder.path().join("rulebook/housing.yaml"),
            "codes: { roles: { housing_officer: Housing officer } }",
        )
        .unwrap();
        let built = permanence_plugin::build::compile(&folder.path().join("rulebook")).unwrap();
        let policy = CouncilPolicy::new(PolicyDocument::from_json(&built).unwrap()).unwrap();
        let rulebook = &policy.editions()[0].rulebook;
        assert_eq!(rulebook.panels[0].sits.to_string(), words);
        assert!(rulebook.panels[0].counted_roles().any(|it| it == "housing_officer"), "{council}");
        let periods = serde_json::json!([&rulebook.rules, &rulebook.derived]).to_string();
        assert!(periods.contains("41 "), "{council}");
    }
}
