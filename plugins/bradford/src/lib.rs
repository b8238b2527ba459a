#![doc = include_str!("../README.md")]

mod ask;
mod rules;

use permanence_plugin::{
    ClauseAnswer, Code, CodedError, Context, CouncilPlugin, CouncilPolicy, Rule, StartError,
    export_plugin,
};

/// The rulebook as JSON.
pub const RULEBOOK: &str = include_str!(concat!(env!("OUT_DIR"), "/rulebook.json"));

/// Bradford's coded rules.
#[derive(Debug, Clone, Copy)]
pub struct Bradford;

impl CouncilPlugin for Bradford {
    fn new(_: &CouncilPolicy) -> Result<Self, StartError> {
        Ok(Self)
    }

    fn coded(
        &self,
        name: &Code,
        context: &Context<'_>,
        rule: &Rule,
    ) -> Result<ClauseAnswer, CodedError> {
        rules::answer(name.as_str(), context, rule)
    }
}

export_plugin!(Bradford, rulebook = RULEBOOK, sittings = declared);
