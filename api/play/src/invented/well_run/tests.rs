#![allow(clippy::unwrap_used, clippy::indexing_slicing)]

use super::*;
use permanence_returns::report::Severity;
use permanence_returns::{SourceFile, read};

#[test]
fn a_well_run_council_is_read_without_warnings_on_any_day() {
    for (seed, children, as_of) in [
        (1, 560, "2026-12-25"),
        (2, 90, "2026-04-02"),
        (3, 90, "2024-03-03"),
        (u64::MAX, 60, "2026-12-16"),
    ] {
        let options =
            InventOptions { seed, ..InventOptions::new(children, as_of.parse().unwrap()) };
        let council = well_run(&options);
        let files = council.files.iter().map(|file| SourceFile {
            name: &file.name,
            content: file.text.as_bytes().into(),
            year: None,
        });
        let reading = read(&files.collect::<Vec<_>>(), options.as_of).unwrap();

        let warning = reading.issues.iter().find(|issue| issue.severity != Severity::Notice);
        assert!(warning.is_none(), "{as_of}: {warning:?}");
        let in_care: Vec<_> = (reading.children.values())
            .filter(|child| {
                child.history.episodes.last().is_some_and(|last| last.ended_on.is_none())
            })
            .collect();
        assert_eq!(in_care.len(), usize::try_from(children).unwrap());
        for child in in_care {
            assert!(months_after(child.history.date_of_birth.unwrap(), 18 * 12) > options.as_of);
            assert!(child.facts.iter().any(|list| list.known_on == council.drawn_on));
        }
        assert_eq!(council.overdue.len(), 25);
        assert!(council.overdue.iter().all(|child| child.due_on < council.drawn_on));
    }
}

#[test]
fn children_without_a_delay_have_every_review_in_time() {
    for seed in 0..3_000 {
        let until = after("2025-01-01".parse().unwrap(), seed % 730);
        let life =
            LifePath { reference: String::new(), until, chance: Chance::new(seed) }.in_care();
        let next =
            |day| life.reviews.iter().copied().find(|held| *held > day).unwrap_or(after(until, 3));
        for start in [Some(life.started_on()), life.placed_for_adoption_on()].into_iter().flatten()
        {
            assert!(next(start) <= after(start, 28), "{seed}");
            assert!(next(next(start)) <= months_after(next(start), 3), "{seed}");
        }
        assert!(
            life.placement_order_on().is_none_or(|day| next(day) <= months_after(day, 3)),
            "{seed}"
        );
        assert!(life.reviews.iter().all(|day| next(*day) <= months_after(*day, 6)), "{seed}");
    }
}

#[test]
fn an_ordinary_council_has_the_proportions_of_england() {
    let council = like_england(&InventOptions::new(560, "2026-12-21".parse().unwrap()));
    let list = council.files.iter().find(|it| it.name.contains("list-8")).unwrap();
    let rows = list.text.lines().map(|line| line.split(',').collect::<Vec<_>>());
    let in_care: Vec<_> = rows.filter(|row| row[8].is_empty()).collect();
    assert_eq!((in_care.len(), council.drifting.len()), (560, 25));
    let count =
        |code: &str| in_care.iter().filter(|it| it[4] == code || it[11].starts_with(code)).count();
    for (code, percent) in [("C1", 15), ("E1", 6), ("V2", 21), ("P1", 7), ("U", 67)] {
        assert!((count(code) * 100 / 560).abs_diff(percent) <= 1, "{code}: {}", count(code));
    }
    assert!(((count("U1") + count("U4")) * 100 / count("U")).abs_diff(37) <= 1);
}
