//! Coded rules with typed questions and answers, on each of the four subjects.

use permanence_plugin::build::failed_examples;
use permanence_plugin::chrono::Datelike as _;
use permanence_plugin::typed::{
    self, Appointment, Attendance, Child, Fit, LegalStatus, Outcome, Quorum, Sitting, Threshold,
    Values,
};
use permanence_plugin::{
    ClauseAnswer, Code, CodedError, Context, CouncilPlugin, CouncilPolicy, Rule, StartError,
};

struct Anytown;

impl CouncilPlugin for Anytown {
    fn new(_: &CouncilPolicy) -> Result<Self, StartError> {
        Ok(Self)
    }

    fn coded(
        &self,
        name: &Code,
        context: &Context<'_>,
        rule: &Rule,
    ) -> Result<ClauseAnswer, CodedError> {
        match name.as_str() {
            "most_members" => typed::answer(context, rule, most_members),
            "second_head" => typed::answer(context, rule, second_head),
            "in_recess" => typed::answer(context, rule, in_recess),
            "long_accommodated" => typed::answer(context, rule, long_accommodated),
            _ => Err(CodedError::NotAnswered),
        }
    }
}

fn most_members(attendance: &Attendance<'_>, _: &Values<'_>) -> Outcome<Quorum> {
    let is_met = attendance.members_present()? * 2 > attendance.seats()
        && attendance.present_as("head_of_service")? > 0;
    Ok(if is_met { Quorum::Met } else { Quorum::NotMet("Too few.".into()) })
}

fn second_head(appointment: &Appointment<'_>, _: &Values<'_>) -> Outcome<Fit> {
    let is_second =
        appointment.is_as("head_of_service")? && appointment.members_as("head_of_service")? > 1;
    Ok(if is_second { Fit::Flagged("One is enough.".into()) } else { Fit::Fits })
}

fn in_recess(sitting: &Sitting, values: &Values<'_>) -> Outcome<Fit> {
    let is_recess = usize::try_from(sitting.held_on.month()) == Ok(values.number("month")?);
    Ok(if is_recess { Fit::Flagged("It is the recess.".into()) } else { Fit::Fits })
}

fn long_accommodated(child: &Child<'_>, values: &Values<'_>) -> Outcome<Threshold> {
    if !child.is_under(LegalStatus::Section20)? {
        return Ok(Threshold::DoesNotApply);
    }
    Ok(Threshold::After(child.legal_status_started_on()?, values.period("limit")?))
}

fn failures(old: &str, new: &str) -> String {
    let folder = tempfile::tempdir().unwrap();
    let file = folder.path().join("anytown.yaml");
    std::fs::write(&file, include_str!("typed.yaml").replace(old, new)).unwrap();
    failed_examples::<Anytown>(file).join("\n")
}

#[test]
fn each_subject_answers_its_examples() {
    assert_eq!(failures("", ""), "");
}

#[test]
fn a_clause_that_does_not_fit_its_code_fails_its_examples() {
    for (old, new, words) in [
        ("9 calendar_months", "8 calendar_months", "flagged is true"),
        ("limit:", "limits:", "values.limit"),
        ("quorum: most_members", "quorum: most_membres", "no code"),
        ("frequency: in_recess", "quorum: in_recess", "names another subject"),
        ("    panel: board\n", "", "needs the clause's panel"),
    ] {
        let failures = failures(old, new);
        assert!(failures.contains(words), "{old}: {failures}");
    }
}
