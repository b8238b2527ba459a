//! Authentication and authorisation.
//!
//! The token identifies the caller, roles grant permissions, and the signature of a handler names the permission that it requires.
//! A permission also determines the caller's scope: every query is limited to the cases that it covers.

mod address;
mod authz;
mod bearer;
mod claims;
mod development;
pub mod extract;
mod issuer;
mod jwks;
mod jwks_backoff;
mod key_set;
mod key_source;
mod limit;
mod presented;
mod refusal;
pub mod routes;
mod token;
mod token_cache;

pub use development::{DevelopmentKey, Minted};
pub use extract::{Authz, PendingAuthz, Permitted};
pub use key_source::unreachable;
pub use limit::Allowance;
pub use permanence_service::config::DEVELOPMENT_ISSUER;
pub use permanence_service::rights::{Principal, Reach, Right, Rights, Role, Scope, reach, scope};
pub use token::{Authenticator, install_crypto};
