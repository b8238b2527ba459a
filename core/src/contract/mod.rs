//! The contract between a council's rules and the server's records: the facts that the server supplies, and the results and
//! codes that it acts on. The server uses no other name of a rulebook. `docs/plugin-reference.md` lists them for authors of rules.

mod approvals;
pub mod code;
mod days;
mod effects;
pub mod fact;
pub mod hearings;
mod origin;
mod output;
mod paper_form;
mod papers;
mod quorum;
mod reading;
pub mod record;
pub mod signatures;
pub mod source;
mod supplied;
pub mod tasks;
mod values;

pub use days::NamedDay;
pub use effects::{ClauseEffect, effects};
pub use origin::{Origin, origin};
pub use output::Output;
pub(crate) use output::{Names, name_papers};
pub use papers::Papers;
pub use quorum::Quorum;
pub use reading::Reading;
pub use supplied::never_supplied;
pub use values::long_term_care_after;
