#![doc = include_str!("../README.md")]
#![warn(missing_docs)]

pub mod calendar;
pub mod care;
#[expect(missing_docs, reason = "a comment on these fields would repeat the name")]
pub mod case;
pub mod code;
pub mod coded;
mod codes;
pub mod compare;
pub mod condition;
pub mod contract;
pub mod coverage;
pub mod derived;
pub mod evaluation;
pub mod evaluator;
pub mod facts;
pub mod identifier;
pub mod ids;
pub mod labels;
pub mod life_cycle;
mod lists;
pub mod mechanism;
pub mod option;
pub mod outcomes;
#[expect(missing_docs, reason = "a comment on these fields would repeat the name")]
pub mod panel;
pub mod rejection;
pub mod retention;
pub mod rulebook;
pub mod scope;
pub mod statute;
pub mod story;
pub mod tasks;
pub mod unused;
pub mod vocabulary;
pub mod weekly;
mod word_or;

pub use code::{ClauseId, Code, CouncilCode, FactName};
pub use evaluation::{
    Answer, Capability, Certainty, ClauseAnswer, Effect, Finding, Question, Request,
};
pub use evaluator::{CodedRules, EvaluationError, NoCodedRules, evaluate, evaluate_clause};
pub use facts::{FactError, FactValue, Facts};
pub use option::PermanenceOption;
pub use rulebook::{PolicyDocument, Rulebook};
