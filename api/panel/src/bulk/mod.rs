//! Several papers, attendance lists or completed actions in one request, each with its own result.

pub mod routes;
pub(crate) mod views;
