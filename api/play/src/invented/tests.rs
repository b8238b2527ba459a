//! The generated returns can be read without errors or warnings, and contain the planted stories.

#![allow(clippy::unwrap_used, clippy::indexing_slicing, clippy::panic)]

use std::collections::{BTreeMap, BTreeSet};

use permanence_core::care::{CareFacts, CareValue, CollectionYear, facts};

use super::*;
use permanence_returns::report::Severity;
use permanence_returns::{Reading, SourceFile, read};

fn day(text: &str) -> NaiveDate {
    text.parse().unwrap()
}

fn reading(invented: &Invented, as_of: NaiveDate) -> Reading {
    let files: Vec<SourceFile<'_>> = invented
        .files
        .iter()
        .map(|file| SourceFile {
            name: &file.name,
            content: file.text.as_bytes().into(),
            year: None,
        })
        .collect();
    read(&files, as_of).unwrap()
}

fn original(reading: &Reading, as_of: NaiveDate) -> BTreeMap<String, CareFacts> {
    reading
        .children
        .iter()
        .map(|(child, known)| (child.clone(), facts(&known.history, as_of)))
        .collect()
}

#[test]
fn a_generated_council_is_read_without_errors_or_warnings() {
    for (children, as_of) in [(545, "2026-11-22"), (1366, "2026-03-31"), (60, "2024-04-01")] {
        let options = InventOptions::new(children, day(as_of));
        let reading = reading(&invent(&options), options.as_of);
        let complaints: Vec<_> = reading
            .issues
            .iter()
            .filter(|issue| issue.severity != Severity::Notice)
            .map(|issue| (&issue.file, issue.row, issue.rule))
            .collect();
        assert!(
            complaints.is_empty(),
            "{children}: {} {:?}",
            complaints.len(),
            &complaints[..complaints.len().min(5)]
        );
        for section in &reading.sections {
            assert_eq!(section.read, section.used, "{section:?}");
        }
        let in_care = original(&reading, options.as_of)
            .values()
            .filter(|facts| {
                facts.get("looked_after").map(|fact| &fact.value) == Some(&CareValue::Answer(true))
            })
            .count();
        assert_eq!(in_care, usize::try_from(children).unwrap());
    }
}

#[test]
fn the_collection_years_are_determined_from_the_files_alone() {
    let options = InventOptions::new(100, day("2026-11-22"));
    let invented = invent(&options);
    let reading = reading(&invented, options.as_of);
    assert_eq!(
        reading.coverage.episodes,
        [2022, 2023, 2024, 2025, 2026].map(CollectionYear::starting)
    );
    for section in &reading.sections {
        let file = invented.files.iter().find(|file| file.name == section.file).unwrap();
        assert_eq!(section.year, Some(file.year));
    }
}

#[test]
fn the_same_seed_generates_the_same_council() {
    let options = InventOptions::new(120, day("2026-11-22"));
    assert_eq!(invent(&options), invent(&options));
    let other = InventOptions { seed: 2, ..options };
    assert_ne!(invent(&options).files, invent(&other).files);
    let references: BTreeSet<_> = invent(&InventOptions::new(1366, options.as_of))
        .planted
        .into_iter()
        .map(|planted| planted.child)
        .collect();
    assert_eq!(references.len(), 1366);
    assert!(references.iter().any(|reference| reference.starts_with('0')));
}

/// The fact and the placement type that show the start of each story's time limit.
fn clock(story: Story) -> Option<(&'static str, &'static str)> {
    use Story::*;
    Some(match story {
        PlacementOrderWaiting
        | PlacementOrderWaitingLong
        | PlacementOrderPlanChanged
        | PlacementOrderRecent => ("placement_order_on", "foster_placement"),
        AdoptiveNoApplication | AdoptiveNoApplicationLong | AdoptiveApplied | AdoptiveRecent => {
            ("placed_for_adoption_on", "adoptive_placement")
        }
        ConnectedOverAYear | ConnectedRecent => ("placement_started_on", "connected_person"),
        SameCarersOverTwoYears
        | SameCarersSinceBeforeReturns
        | SettledLongTerm
        | FosteredRecently
        | NoPlanAtSecondReview => ("placement_started_on", "foster_placement"),
        WithParentsOverAYear | WithParentsRecent => ("placement_started_on", "with_parents"),
        ResidentialOverSixMonths | ResidentialOverAYear | ResidentialRecent => {
            ("placement_started_on", "residential")
        }
        SupportedAccommodation => ("placement_started_on", "supported_accommodation"),
        // These start with facts that a return does not contain.
        LetterOverFourMonths | LetterRecent | GuardianAssessmentOverdue => return None,
    })
}

#[test]
fn every_planted_date_is_found_in_the_facts() {
    let options = InventOptions::new(545, day("2026-11-22"));
    let invented = invent(&options);
    let original = original(&reading(&invented, options.as_of), options.as_of);
    let mut stories = BTreeSet::new();
    for planted in &invented.planted {
        stories.insert(planted.story);
        let facts = &original[&planted.child];
        let Some((name, kind)) = clock(planted.story) else {
            continue;
        };
        let fact = facts.get(name).unwrap_or_else(|| panic!("{planted:?} has no {name}"));
        assert_eq!(fact.value.day(), Some(planted.shown_on), "{planted:?} {name}");
        assert_eq!(fact.may_be_earlier, planted.shown_on != planted.began_on, "{planted:?}");
        let Some(CareValue::Text(shown)) = facts.get("placement_type").map(|fact| &fact.value)
        else {
            panic!("{planted:?} has no placement")
        };
        assert_eq!(*shown, kind, "{planted:?}");
    }
    assert_eq!(stories.len(), Story::ALL.len(), "every story occurs");
    let late =
        invented.planted.iter().filter(|planted| planted.shown_on != planted.began_on).count();
    assert!(late > 10, "only {late} time limits began before the first return");
}

#[test]
fn adoption_is_the_plan_if_it_was_decided_and_not_reversed() {
    let options = InventOptions::new(545, day("2026-11-22"));
    let invented = invent(&options);
    let original = original(&reading(&invented, options.as_of), options.as_of);
    for planted in &invented.planted {
        let option = original[&planted.child].get("option").map(|fact| &fact.value);
        match planted.story {
            Story::PlacementOrderWaiting
            | Story::PlacementOrderWaitingLong
            | Story::AdoptiveRecent => {
                assert_eq!(option, Some(&CareValue::code("adoption")));
            }
            Story::PlacementOrderPlanChanged => assert_eq!(option, None),
            _ => {}
        }
    }
}

#[test]
fn every_other_fact_is_in_the_dictionary() {
    use permanence_core::facts::{Dictionary, Facts};
    let dictionary =
        Dictionary::new(permanence_core::vocabulary::Vocabulary::shared(), &BTreeMap::new());
    let invented = invent(&InventOptions::new(545, day("2026-11-22")));
    for other in &invented.facts {
        let wire = other
            .facts
            .iter()
            .map(|(name, value)| (permanence_core::code::camel(name), value.clone()))
            .collect();
        assert_eq!(Facts::read(&wire, &dictionary).err(), None, "{other:?}");
    }
    assert!(invented.facts.len() > 400);
}
