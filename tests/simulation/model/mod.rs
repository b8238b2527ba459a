//! What happens in the council, and what is true of it. Nothing here calls the server.

mod changes;
mod conditions;
pub mod decisions;
pub mod generate;
pub mod life;
pub mod staff;
pub mod step;
pub mod truth;
pub mod world;
