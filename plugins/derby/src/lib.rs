#![doc = include_str!("../README.md")]

mod papers;
mod period;
mod rules;

use permanence_plugin::{
    ClauseAnswer, Code, CodedError, Context, CouncilPlugin, CouncilPolicy, Rule, StartError,
};

/// Derby's coded rules.
#[derive(Debug, Clone, Copy)]
pub struct Derby;

/// The rulebook as JSON.
pub const RULEBOOK: &str = include_str!(concat!(env!("OUT_DIR"), "/rulebook.json"));

impl CouncilPlugin for Derby {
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
            "annual_report" => rules::annual_report::answer(context, rule)?,
            "decision_indicator" => rules::decision_indicator::answer(context),
            "delay_reason" | "stored_delay_reason" => rules::delay_reason::answer(context, rule)?,
            "next_available_panel" | "stored_next_available_panel" => {
                rules::next_available_panel::answer(context)
            }
            "papers_complete" => rules::papers_complete::answer(context),
            "removal_from_list" => rules::removal_from_list::answer(context),
            "return_to_list" => rules::return_to_list::answer(context, rule),
            "slot_length" => rules::slot_length::answer(context, rule)?,
            "stability_indicator" => rules::stability_indicator::answer(context, rule)?,
            "undecided_children" => rules::undecided_children::answer(context, rule)?,
            _ => return Err(CodedError::NotAnswered),
        })
    }
}

permanence_plugin::export_plugin!(Derby, rulebook = RULEBOOK, sittings = declared);
