#![doc = include_str!("../README.md")]

mod rules;

use permanence_plugin::{
    ClauseAnswer, Code, CodedError, Context, CouncilPlugin, CouncilPolicy, Rule, StartError,
};

/// Somerset's coded rules.
#[derive(Debug, Clone, Copy)]
pub struct Somerset;

/// The rulebook as JSON.
pub const RULEBOOK: &str = include_str!(concat!(env!("OUT_DIR"), "/rulebook.json"));

impl CouncilPlugin for Somerset {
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
            "carer_files" => rules::filing::carer_files(context, rule),
            "child_files" => rules::filing::child_files(context, rule),
            _ => return Err(CodedError::NotAnswered),
        })
    }
}

permanence_plugin::export_plugin!(Somerset, rulebook = RULEBOOK);
