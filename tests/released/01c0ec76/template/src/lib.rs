//! Anytown Council's permanence policy.

mod rules;

use permanence_plugin::{
    ClauseAnswer, Code, CodedError, Context, CouncilPlugin, CouncilPolicy, Rule, StartError, typed,
};

/// The rulebook as JSON.
pub const RULEBOOK: &str = include_str!(concat!(env!("OUT_DIR"), "/rulebook.json"));

/// The council's coded rules.
pub struct Anytown;

impl CouncilPlugin for Anytown {
    fn new(_: &CouncilPolicy) -> Result<Self, StartError> {
        Ok(Self)
    }

    fn coded(&self, name: &Code, context: &Context<'_>, rule: &Rule) -> Result<ClauseAnswer, CodedError> {
        match name.as_str() {
            "share_of_members" => typed::answer(context, rule, rules::share_of_members),
            _ => Err(CodedError::NotAnswered),
        }
    }
}

permanence_plugin::export_plugin!(Anytown, rulebook = RULEBOOK);
