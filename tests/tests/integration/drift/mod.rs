//! The children who are overdue.

mod invented;
mod known_findings;
