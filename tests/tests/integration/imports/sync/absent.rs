//! A child whom a complete source drops or contradicts is a record to check, whatever the source.

use super::pilot::Pilot;
use super::sources::{ALL, SOURCES, Source, tables};
use super::*;
use crate::databases::TestDatabase;

const NO_ONE: [&str; 0] = [];

async fn without_first(from: Source) -> (Pilot, Value) {
    let pilot = Pilot::derby("2026-11-02").await;
    pilot.arrive("2026-11-02", from, &ALL).await;
    assert_eq!(pilot.on_list("questions").await, NO_ONE, "{from:?}");
    let import = pilot.arrive("2026-11-16", from, &ALL[1..]).await;
    (pilot, import)
}

async fn assert_asked(pilot: &Pilot, from: Source, expected: &[&str]) {
    for list in ["questions", "not_in_files"] {
        assert_eq!(pilot.on_list(list).await, expected, "{list} from {from:?}");
    }
    assert_eq!(pilot.summary().await["notInFiles"], expected.len(), "{from:?}");
}

#[tokio::test]
async fn a_dropped_child_is_a_question_and_keeps_their_rows_until_they_come_back() {
    for from in SOURCES {
        let (pilot, _) = without_first(from).await;
        assert_asked(&pilot, from, &["CH0"]).await;
        assert!(pilot.missed("CH0").await.contains(&"2026-10-20".to_owned()), "{from:?}");
        assert_eq!(pilot.summary().await["oldDataEndsOn"], Value::Null, "{from:?}");
        pilot.arrive("2026-11-17", from, &ALL).await;
        assert_asked(&pilot, from, &[]).await;
    }
}

#[tokio::test]
async fn closing_the_case_ends_all_rows_unless_the_source_has_the_child_again() {
    for from in SOURCES {
        let (pilot, _) = without_first(from).await;
        let [reason] = &pilot.reasons("questions", "CH0").await[..] else { panic!("{from:?}") };
        assert_eq!(reason["step"]["operation"], "closeCase");
        let (path, closure) = (pilot.path("CH0").await + "/closure", json!({ "reason": "Twice." }));
        pilot.by(Role::PanelAdministrator).put(&path, closure).ok().await;
        pilot.arrive("2026-11-17", from, &ALL[1..]).await;
        for list in ["questions", "not_in_files", "overdue", "missing_data", "tracker"] {
            assert_eq!(pilot.codes(list, "CH0").await, NO_ONE, "{list} from {from:?}");
        }
        pilot.arrive("2026-11-18", from, &ALL).await;
        assert_eq!(pilot.codes("questions", "CH0").await, ["closed_while_in_care"], "{from:?}");
    }
}

#[tokio::test]
async fn nothing_becomes_overdue_after_the_last_day_of_a_dropped_child() {
    for council in ["derby", "dudley"] {
        for from in SOURCES {
            let pilot = Pilot::on(&TestDatabase::sqlite(), council, "2026-08-03", &[]).await;
            pilot.arrive("2026-08-03", from, &ALL).await;
            pilot.arrive("2027-01-11", from, &ALL[1..]).await;
            let is_later = |day: &String| day.as_str() > "2026-08-03";
            assert!(pilot.missed("CH1").await.iter().any(is_later), "{council} {from:?}");
            let missed = pilot.missed("CH0").await;
            assert!(!missed.iter().any(is_later), "{council} {from:?}: {missed:?}");
            let unknown = pilot.reasons("missing_data", "CH0").await;
            let steps: Vec<_> = unknown.iter().map(|it| it["step"]["text"].to_string()).collect();
            assert!(steps.iter().all(|it| !it.contains("newer files")), "{from:?}: {steps:?}");
        }
    }
}

#[tokio::test]
async fn an_undo_takes_the_question_back() {
    for from in [Source::Return, Source::AnnexA, Source::Ssd] {
        let (pilot, import) = without_first(from).await;
        assert_asked(&pilot, from, &["CH0"]).await;
        pilot.by(Role::IntegrationClient).undo_import(&import, "It had a filter.").await;
        assert_asked(&pilot, from, &[]).await;
    }
}

#[tokio::test]
async fn a_source_that_lacks_many_children_raises_no_question() {
    for from in SOURCES {
        let pilot = Pilot::derby("2026-11-02").await;
        pilot.arrive("2026-11-02", from, &ALL).await;
        let import = pilot.arrive("2026-11-16", from, &ALL[3..]).await;
        assert_asked(&pilot, from, &[]).await;
        if let Some(id) = import["id"].as_str().filter(|_| from != Source::Sync) {
            let path = format!("/imports/{id}/issues?rule=many_children_missing");
            assert_eq!(pilot.by(Role::IntegrationClient).all(&path).await.len(), 1, "{from:?}");
        }
        // Only the child whom the whole source lacks remains.
        pilot.arrive("2026-11-17", from, &ALL[1..]).await;
        assert_asked(&pilot, from, &["CH0"]).await;
    }
}

#[tokio::test]
async fn neither_one_request_nor_a_partial_extract_is_a_complete_source() {
    for from in [Source::Sync, Source::Ssd] {
        let pilot = Pilot::derby("2026-11-02").await;
        pilot.arrive("2026-11-02", from, &ALL).await;
        match from {
            Source::Sync => pilot.arrive("2026-11-03", from, &ALL[1..]).await,
            _ => pilot.send_tables("2026-11-03", &tables(from, &ALL[1..]), false).await,
        };
        assert_asked(&pilot, from, &[]).await;
    }
}

#[tokio::test]
async fn a_child_whose_only_episode_was_deleted_is_a_question_although_a_user_created_the_case() {
    let pilot = Pilot::derby("2026-08-03").await;
    pilot
        .by(Role::PanelAdministrator)
        .case("CH0")
        .set("dateOfBirth", json!("2018-06-11"))
        .id()
        .await;
    pilot.arrive("2026-08-03", Source::Ssd, &ALL).await;
    let mut extract = tables(Source::Ssd, &ALL[1..]);
    extract[0].1 += "CH0,F,2018-06-11\n";
    pilot.send_tables("2026-11-16", &extract, true).await;
    assert_asked(&pilot, Source::Ssd, &["CH0"]).await;
    assert_eq!(pilot.missed("CH0").await, NO_ONE);
}

#[tokio::test]
async fn a_move_without_an_episode_is_a_question_until_the_tables_agree() {
    const MOVED: [&str; 1] = ["episode_out_of_date"];
    let pilot = Pilot::derby("2026-11-02").await;
    pilot.arrive("2026-11-02", Source::Ssd, &ALL).await;
    let edit = |extract: &mut super::sources::Tables, from: &str, to: &str| {
        extract.iter_mut().for_each(|(_, text)| *text = text.replace(from, to));
    };
    let mut extract = tables(Source::Ssd, &ALL);
    edit(
        &mut extract,
        "cCH0,2026-07-01,U6,",
        "cCH0,2026-07-01,U6,2026-09-03\np9,cCH0,2026-09-03,K3,",
    );
    let import = pilot.send_tables("2026-11-03", &extract, true).await;
    assert_eq!(pilot.on_list("questions").await, ["CH0"]);
    let reason = pilot.reason("questions", "CH0", MOVED[0]).await.unwrap();
    assert_eq!(reason["step"]["kind"], "correct_case_system");
    assert_eq!(pilot.on_list("not_in_files").await, NO_ONE);
    pilot.by(Role::IntegrationClient).undo_import(&import, "A wrong extract.").await;
    assert_eq!(pilot.on_list("questions").await, NO_ONE);

    // An extract without the placements does not show that they agree.
    pilot.send_tables("2026-11-04", &extract, true).await;
    let mut fewer = extract.clone();
    fewer.retain(|(name, _)| *name != "placements.csv");
    pilot.send_tables("2026-11-05", &fewer, true).await;
    assert_eq!(pilot.codes("questions", "CH0").await, MOVED);

    edit(
        &mut extract,
        "cCH0,2026-07-01,S,,",
        "cCH0,2026-07-01,S,2026-09-03,X1\ne9,CH0,cCH0,2026-09-03,P,,",
    );
    pilot.send_tables("2026-11-06", &extract, true).await;
    assert_eq!(pilot.on_list("questions").await, NO_ONE);
    assert!(pilot.reason("overdue", "CH0", "unregistered_accommodation_under_16").await.is_some());
}
