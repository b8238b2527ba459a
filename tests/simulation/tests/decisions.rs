//! The stories of a decision. Invariant 9 is checked after each of their steps.

use super::simulation;
use crate::fitting;
use crate::run::Checks;

/// A policy may refuse a step, so a story says how many decisions, recommendations and corrections it has.
fn assert_story(council: &str, decisions: usize, steps: &str) {
    let (simulation, steps) = (simulation(council), fitting(steps).unwrap());
    let played = simulation.play(&steps, Checks::AtTheEnd);
    assert!(played.faults.is_empty(), "{}", simulation.shorten(&steps, &played));
    assert_eq!(played.decisions, decisions, "{}", simulation.command(&steps));
}

#[test]
fn a_letter_goes_to_the_carers_whom_the_panel_heard() {
    let steps = "Use(A, Sync); SiblingsEnter; Match(A, Present); Match(B, Next); Hear; Life(A, Breakdown); \
        Correct(B, Carers); Match(A, Unnamed); Hear; Correct(A, Carers)";
    assert_story("derby", 5, steps);
}

#[test]
fn a_correction_keeps_drafts_and_sent_letters_unless_the_outcome_changes() {
    let steps = "Life(A, Enters); Book(A); Hear; Correct(A, Word); DoTasks; Correct(A, Action); Correct(A, Word); \
        Correct(A, Outcome)";
    assert_story("derby", 5, steps);
}

#[test]
fn a_ratification_is_corrected_with_its_finished_tasks() {
    let steps = "Life(A, Enters); Urgent(A); Correct(A, Word); Hear; DoTasks; Correct(A, Word); Correct(A, Outcome)";
    assert_story("bradford", 5, steps);
}

#[test]
fn the_head_of_service_refuses_a_recommended_match_on_a_later_day() {
    let steps = "SiblingsEnter; Match(A, Next); Match(B, Present); Hear; Correct(A, Word); Decide(A, Against); \
        Decide(B, Against); Correct(A, Word)";
    assert_story("dudley", 6, steps);
}

#[test]
fn a_recommendation_by_either_operation_waits_for_its_decision() {
    let steps =
        "SiblingsEnter; Book(A); Book(B); Hear; DoTasks; Decide(A, Against); Decide(B, For)";
    assert_story("east-riding", 4, steps);
}

#[test]
fn the_panel_refuses_an_urgent_decision_whose_papers_were_already_due() {
    let steps = "SiblingsEnter; Match(B, Next); Wait(26); Urgent(A); Refuse";
    assert_story("somerset", 3, steps);
}
