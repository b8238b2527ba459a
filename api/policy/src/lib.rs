//! A council's policy: clauses, code lists, evaluations and guidance, and the law.

pub mod clauses;
pub mod councils;
pub mod dictionary;
pub mod evaluations;
pub mod guidance;
pub mod statute;
