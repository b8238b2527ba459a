//! Plays a council: invents its children and acts as its staff, for the demo, the sandbox, and the checks of a rulebook.

pub mod coverage;
pub mod demo;
pub mod forms;
pub mod invented;
pub mod remote;
pub mod sandbox;
mod staff;
pub mod stories;
pub mod trial;

/// Any error. The command that receives it prints it and ends.
type Failure = Box<dyn std::error::Error>;
