//! Reads the record ids in the path and the query of a request.
//!
//! They affect what the caller may see: a panel member keeps the papers of a sitting that they attended, and a request that names
//! a sealed record must not find its case.

use actix_web::HttpRequest;
use permanence_core::CouncilCode;
use permanence_store::ids::AnyId;

use permanence_service::Services;
use permanence_service::access::{Limits, Preloaded};

use super::{Principal, Right};
use crate::Matched;
use crate::audited::ids_in;
use crate::problem::Problem;

/// The records that the address of a request names.
#[derive(Clone)]
pub(super) struct Address {
    /// The id in the path of a sitting, or of a record that belongs to one.
    pub(super) of_sitting: Option<AnyId>,
    /// The ids in the path and the query.
    all: Vec<AnyId>,
    /// Whether the request only reads, and so cannot change its own access.
    pub(super) is_safe: bool,
}

impl Address {
    pub(super) fn of(request: &HttpRequest, route: Option<&Matched>) -> Self {
        let mut names = ["sittingId", "minutesId", "bookingId", "paperId"].into_iter();
        let of_sitting = names.find_map(|name| route?.variable(name)?.parse().ok());
        let mut all = Vec::new();
        for part in [request.uri().path(), request.query_string()] {
            for (name, value) in form_urlencoded::parse(part.as_bytes()) {
                all.extend(ids_in(&name).chain(ids_in(&value)));
            }
        }
        Self { of_sitting, all, is_safe: request.method().is_safe() }
    }

    /// Loads the caller's limits for a permission. If the request names a sealed record, that record's whole case is hidden.
    pub(super) async fn limits(
        &self,
        services: &Services,
        council: &CouncilCode,
        principal: &Principal,
        right: Right,
        preloaded: Preloaded,
    ) -> Result<Limits, Problem> {
        let mut limits =
            Limits::from_preloaded(services, council, principal, right, self.of_sitting, preloaded)
                .await?;
        limits.hide_sealed(|sealed| self.all.iter().any(|id| sealed.covers(*id)));
        Ok(limits)
    }
}
