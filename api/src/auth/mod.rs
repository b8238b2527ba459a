//! Authentication and authorisation.
//!
//! The token identifies the caller, roles grant permissions, and the signature of a handler names the permission that it requires.
//! A permission also determines the caller's scope: every query is limited to the cases that it covers.

mod claims;
mod development;
mod extract;
mod issuer;
mod jwks;
mod jwks_backoff;
mod key_set;
mod key_source;
mod limit;
mod matrix;
mod presented;
mod principal;
mod refusal;
mod rights;
pub(crate) mod routes;
mod token;
mod token_cache;

pub use development::{DEVELOPMENT_ISSUER, DevelopmentKey, Minted};
pub use extract::{Authz, Permitted, Scope, scope};
pub use key_source::unreachable;
pub use limit::Allowance;
pub use matrix::{Right, Role, reach};
pub use principal::{Principal, Reach};
pub use rights::Rights;
pub use token::{Authenticator, install_crypto};
