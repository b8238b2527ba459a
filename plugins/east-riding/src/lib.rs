#![doc = include_str!("../README.md")]

mod people;
mod reading;
mod rules;

use permanence_plugin::{
    ClauseAnswer, Code, CodedError, Context, CouncilPlugin, CouncilPolicy, Rule, StartError,
};

/// East Riding's coded rules.
#[derive(Debug, Clone, Copy)]
pub struct EastRiding;

/// The rulebook as JSON.
pub const RULEBOOK: &str = include_str!(concat!(env!("OUT_DIR"), "/rulebook.json"));

impl CouncilPlugin for EastRiding {
    fn new(_: &CouncilPolicy) -> Result<Self, StartError> {
        Ok(Self)
    }

    fn coded(
        &self,
        name: &Code,
        context: &Context<'_>,
        rule: &Rule,
    ) -> Result<ClauseAnswer, CodedError> {
        Ok(match name.as_str() {
            "after_adoption_panel" => rules::after_adoption_panel::answer(context, rule),
            "consultees_told" => rules::consultees_told::answer(context, rule),
            "independence" => rules::independence::answer(context, rule)?,
            "parents_views" => rules::parents_views::answer(context, rule),
            "reviewing_officer_told" => rules::reviewing_officer_told::answer(context, rule),
            _ => return Err(CodedError::NotAnswered),
        })
    }
}

permanence_plugin::export_plugin!(EastRiding, rulebook = RULEBOOK, sittings = declared);
