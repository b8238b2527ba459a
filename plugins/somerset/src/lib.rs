#![doc = include_str!("../README.md")]

use permanence_plugin::{CouncilPlugin, CouncilPolicy, StartError};

/// Somerset's plugin. All its rules are data.
#[derive(Debug, Clone, Copy)]
pub struct Somerset;

/// The rulebook as JSON.
pub const RULEBOOK: &str = include_str!(concat!(env!("OUT_DIR"), "/rulebook.json"));

impl CouncilPlugin for Somerset {
    fn new(_: &CouncilPolicy) -> Result<Self, StartError> {
        Ok(Self)
    }
}

permanence_plugin::export_plugin!(Somerset, rulebook = RULEBOOK, sittings = declared);
