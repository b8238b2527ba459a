//! Children join a tracker by the conditions of the rulebook, and only staff move them or take them off.

use super::pilot::{Pilot, Way, held, plan, stay, with};
use super::*;
use crate::databases::TestDatabase;
use crate::on_both_databases;
use crate::support::{id, text};

const BRADFORD: &str = "/tracker-entries?tracker=permanence_tracker";
const SOMERSET: &str = "/tracker-entries?tracker=permanence_panel_tracker";
const BEGAN: &str = "2026-01-05";

async fn bradford() -> Pilot {
    let first_day = [("PERMANENCE__COUNCILS__BRADFORD__STEPS_TRACKED_FROM", "2026-03-02")];
    Pilot::on(&TestDatabase::sqlite(), "bradford", "2026-03-02", &first_day).await
}

/// Each open entry as the child's reference and section, and `!` if it is marked.
async fn lines(user: &Client, path: &str) -> Vec<String> {
    let line = |it: &Value| {
        let mark = if it["noLongerFits"] == true { " !" } else { "" };
        let section = it["section"].as_str().unwrap_or("-");
        format!("{} {section}{mark}", text(&it["child"]["reference"]))
    };
    let mut all: Vec<String> = user.all(path).await.iter().map(line).collect();
    all.sort();
    all
}

async fn entry_path(user: &Client, reference: &str) -> String {
    let all = user.all("/tracker-entries").await;
    let own = all.iter().find(|it| it["child"]["reference"] == reference).expect("an entry");
    format!("/tracker-entries/{}", id(own))
}

/// A child whose first episode ended on a day, and who may have a second.
fn changed(reference: &str, first: &str, on: &str, end: &str, then: Option<Value>) -> Value {
    let events: Vec<Value> = [ended(stay(BEGAN, first), on, end)].into_iter().chain(then).collect();
    with(reference, &events)
}

#[tokio::test]
async fn each_child_joins_the_first_section_that_fits() {
    let pilot = bradford().await;
    let child = |name: &str, codes: &str, option: Option<&str>| {
        let plans = option.map(|it| plan("2026-02-02", it));
        with(name, &[stay(BEGAN, codes)].into_iter().chain(plans).collect::<Vec<_>>())
    };
    pilot
        .sync(&[
            child("A", "S E1 A5", Some("adoption")),
            child("B", "S E1 U6", Some("adoption")),
            child("C", "S C1 U6", Some("adoption")),
            child("D", "S E1 U6", Some("permanent_fostering")),
            child("E", "S C2 U6", Some("permanent_fostering")),
            child("F", "S V2 K2", None),
            child("H", "S C2 K2", None),
            child("I", "S C2 U3", None),
            child("J", "S C2 P1", None),
            child("SETTLED", "S C2 U1", Some("permanent_fostering")),
            child("NO-PLAN", "S C2 U6", None),
            child("BREAKS", "S V3 K2", None),
            changed("LEFT", "S V2 K2", "2026-02-02", "E8", None),
        ])
        .await;
    let clerk = pilot.by(Role::PanelAdministrator);
    let tasks = clerk.all("/tasks").await;
    let expected = [
        "A pre_adoptive_placement",
        "B placement_order",
        "C pre_shobpa",
        "D placement_order_no_adoption_plan",
        "E fostering_plan_unmatched_under_16",
        "F section_20",
        "H residential",
        "I connected_carer",
        "J placed_with_parents",
    ];
    assert_eq!(lines(&clerk, BRADFORD).await, expected);
    for entry in clerk.all(BRADFORD).await {
        let told = [&entry["joinedOn"], &entry["addedBy"], &entry["joinedByCondition"]];
        assert_eq!(json!(told), json!(["2026-03-02", null, true]));
    }

    // The leads report from now on, and no child has a task or a row because of the tracker.
    let of_tracker = |it: &&Value| it.to_string().contains("BRA-TRACKER-04");
    let reports: Vec<&Value> = tasks.iter().filter(of_tracker).collect();
    assert_eq!(reports.len(), 6, "{reports:?}");
    assert!(reports.iter().all(|it| it["followUp"]["dueOn"] == "2026-05-02"), "{reports:?}");
    assert!(reports.iter().all(|it| it["followUp"]["caseId"].is_null()));
    let rows = pilot.by(Role::HeadOfService).all("/exceptions").await;
    assert!(!json!(rows).to_string().contains("BRA-TRACKER"));
}

#[tokio::test]
async fn a_child_who_no_longer_fits_stays_until_a_meeting_acts() {
    let pilot = bradford().await;
    let clerk = pilot.by(Role::PanelAdministrator);
    pilot.sync(&["HOME", "MOVES", "TYPO"].map(|it| with(it, &[stay(BEGAN, "S C2 K2")]))).await;
    assert_eq!(lines(&clerk, BRADFORD).await.len(), 3);

    pilot.move_to("2026-04-07");
    let clerk = pilot.by(Role::PanelAdministrator);
    pilot
        .sync(&[
            changed("HOME", "S C2 K2", "2026-03-20", "E4A", None),
            changed("MOVES", "S C2 K2", "2026-03-20", "X1", Some(stay("2026-03-20", "P C2 U3"))),
            with("TYPO", &[stay(BEGAN, "S C2 U6")]),
        ])
        .await;
    let marked = ["HOME residential !", "MOVES residential !", "TYPO residential !"];
    assert_eq!(lines(&clerk, BRADFORD).await, marked);
    let moves = entry_path(&clerk, "MOVES").await + "/transfers";
    let archive = json!({ "leavesTracker": true, "meetingOn": "2026-04-07" });
    clerk.post(&moves, &archive).await.problem(422, "rule_refused");
    let to_aunt = json!({ "toSection": "connected_carer", "meetingOn": "2026-04-07" });
    clerk.post(&moves, to_aunt).ok().await;
    // The second has no permanence, but should never have been on the tracker.
    for name in ["HOME", "TYPO"] {
        clerk.post(&(entry_path(&clerk, name).await + "/transfers"), &archive).ok().await;
    }

    pilot.move_to("2026-04-08");
    let clerk = pilot.by(Role::PanelAdministrator);
    assert_eq!(lines(&clerk, BRADFORD).await, ["MOVES connected_carer"]);
    let sections = clerk.all("/tracker-sections?tracker=permanence_tracker").await;
    assert!(sections.iter().all(|it| it["lastMeetingOn"] == "2026-04-07"), "{sections:?}");

    // The end of care was typed on the wrong child.
    pilot.sync(&[with("HOME", &[stay(BEGAN, "S C2 K2")])]).await;
    assert_eq!(lines(&clerk, BRADFORD).await, ["HOME residential", "MOVES connected_carer"]);
}

#[tokio::test]
async fn an_entry_by_staff_wins_over_the_condition() {
    let pilot = bradford().await;
    let clerk = pilot.by(Role::PanelAdministrator);
    let children = [("BOTH", "S V2 K2"), ("UNSEEN", "S C2 U6")];
    pilot.sync(&children.map(|(name, codes)| with(name, &[stay(BEGAN, codes)]))).await;
    assert_eq!(lines(&clerk, BRADFORD).await, ["BOTH section_20"]);

    let entry = json!({
        "tracker": "permanence_tracker", "section": "residential", "content": { "analysis": "A note." },
    });
    for name in ["BOTH", "UNSEEN"] {
        let path = pilot.path(name).await + "/tracker-entries";
        assert_eq!(clerk.post(&path, &entry).created().await["joinedByCondition"], false);
        clerk.post(&path, &entry).await.problem(409, "already_exists");
    }
    pilot.move_to("2026-03-09");
    let clerk = pilot.by(Role::PanelAdministrator);
    assert_eq!(lines(&clerk, BRADFORD).await, ["BOTH residential", "UNSEEN residential"]);

    let table = clerk.get(BRADFORD).header("accept", "text/csv").await.expect(200).text;
    let end = ",child,content.analysis,decisions,joinedByCondition,noLongerFits,fittingSections";
    assert!(table.lines().next().is_some_and(|it| it.ends_with(end)), "{table}");
}

#[tokio::test]
async fn no_list_or_number_shows_a_hidden_child_or_an_adoption() {
    let pilot = bradford().await;
    let allocated = |worker: &str, mut child: Value| {
        child["socialWorker"] = worker.into();
        child
    };
    let worker = || pilot.app.user("bradford", "sw-2", Role::SocialWorker, &[]);
    let counted = async |user: &Client, query: &str| {
        let sections = user.all(&format!("/tracker-sections{query}")).await;
        let used = sections.iter().filter(|it| it["entries"] != 0 || it["noLongerFitting"] != 0);
        used.map(|it| text(&it["section"])).collect::<Vec<_>>()
    };
    let placed = allocated("sw-1", with("WREN", &[stay(BEGAN, "S E1 A5")]));
    pilot.sync(&[placed, with("HIDDEN", &[stay(BEGAN, "S C2 K2")])]).await;
    let (wren, hidden) = (pilot.case("WREN").await, pilot.path("HIDDEN").await);
    let restriction = json!({ "restricted": true, "reason": "A relative works here." });
    pilot.by(Role::HeadOfService).put(&(hidden + "/restriction"), restriction).ok().await;
    let clerk = pilot.by(Role::PanelAdministrator);
    assert_eq!(lines(&clerk, BRADFORD).await, ["WREN pre_adoptive_placement"]);
    assert_eq!(counted(&clerk, "").await, ["pre_adoptive_placement"]);

    pilot.move_to("2026-04-08");
    pilot.sync(&[allocated("sw-1", changed("WREN", "S E1 A5", "2026-04-07", "E11", None))]).await;
    let clerk = pilot.by(Role::PanelAdministrator);
    assert!(lines(&clerk, BRADFORD).await.is_empty());
    assert!(counted(&clerk, "").await.is_empty());

    // Only the worker at the time of the order keeps the earlier records.
    pilot.move_to("2026-11-03");
    let back = Some(stay("2026-11-02", "S V2 U6"));
    pilot.sync(&[allocated("sw-2", changed("WREN", "S E1 A5", "2026-04-07", "E11", back))]).await;
    let all = format!("{BRADFORD}&includeLeft=true");
    assert_eq!(lines(&worker(), &all).await, ["WREN section_20"]);
    assert_eq!(counted(&worker(), &format!("?caseId={}", id(&wren))).await, ["section_20"]);
}

#[tokio::test]
async fn an_import_can_be_undone_after_its_children_have_joined() {
    let pilot = bradford().await;
    let (clerk, system) = (pilot.by(Role::PanelAdministrator), pilot.by(Role::IntegrationClient));
    let wren = with("WREN", &[stay(BEGAN, "S V2 U6")]);
    pilot.deliver(Way::Return, &wren).await;
    assert_eq!(lines(&clerk, BRADFORD).await, ["WREN section_20"]);
    let path = format!("/imports/{}/undo", id(&system.all("/imports").await[0]));
    let accepted = system.post(&path, json!({ "reason": "The wrong files." })).await.expect(202);
    system.follow_undo(&accepted).await;
    assert!(lines(&clerk, BRADFORD).await.is_empty());
}

#[tokio::test]
async fn a_merge_keeps_the_entry_in_which_staff_have_written() {
    let pilot = bradford().await;
    let head = pilot.by(Role::HeadOfService);
    pilot.sync(&["KEPT", "TWICE"].map(|it| with(it, &[stay(BEGAN, "S C2 K2")]))).await;
    let note = json!({ "analysis": "An aunt has come forward." });
    head.patch(&entry_path(&head, "TWICE").await, json!({ "content": note })).ok().await;
    let (kept, twice) = (id(&pilot.case("KEPT").await), id(&pilot.case("TWICE").await));
    let merge = json!({ "caseId": kept, "duplicateId": twice, "reason": "Entered twice." });
    head.post("/case-merges", merge).ok().await;
    assert_eq!(lines(&head, BRADFORD).await, ["KEPT residential"]);
    assert_eq!(head.all(BRADFORD).await[0]["content"], note);

    let undo = json!({ "reason": "They are twins." });
    head.post(&format!("/cases/{twice}/merge-undo"), undo).ok().await;
    assert_eq!(lines(&head, BRADFORD).await, ["KEPT residential", "TWICE residential"]);
    assert_eq!(head.get(&entry_path(&head, "TWICE").await).ok().await["content"], note);
}

on_both_databases!(
    async fn a_child_who_was_taken_off_returns_only_after_a_change(database: &TestDatabase) {
        let pilot = Pilot::on(database, "somerset", "2026-03-02", &[]).await;
        let first = [stay(BEGAN, "S C2 U6"), held("2026-01-26")];
        pilot.sync(&[with("WREN", &first)]).await;
        assert!(lines(&pilot.by(Role::PanelAdministrator), SOMERSET).await.is_empty());

        pilot.move_to("2026-04-21");
        let clerk = pilot.by(Role::PanelAdministrator);
        let mut life = [first.to_vec(), vec![held("2026-04-20")]].concat();
        pilot.sync(&[with("WREN", &life)]).await;
        let (one, other) = futures_util::join!(lines(&clerk, SOMERSET), lines(&clerk, SOMERSET));
        assert_eq!([one, other], [["WREN -"], ["WREN -"]]);
        let off = json!({ "leavesTracker": true });
        clerk.post(&(entry_path(&clerk, "WREN").await + "/transfers"), off).ok().await;
        pilot.move_to("2026-04-28");
        assert!(lines(&pilot.by(Role::PanelAdministrator), SOMERSET).await.is_empty());

        pilot.move_to("2026-11-02");
        life[0] = ended(stay(BEGAN, "S C2 U6"), "2026-05-04", "E4A");
        life.extend([stay("2026-07-06", "S V2 U6"), held("2026-07-27"), held("2026-10-19")]);
        pilot.sync(&[with("WREN", &life)]).await;
        assert_eq!(lines(&pilot.by(Role::PanelAdministrator), SOMERSET).await, ["WREN -"]);
    }
);
