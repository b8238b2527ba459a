//! Classifies the error of a webhook request that got no response, such as a DNS, TLS or connection failure.

use std::error::Error;
use std::io;

use super::addresses::Unusable;

/// The problem of a request that failed, as [`super::record::Delivery::problem`] has it.
pub(super) fn problem(error: &reqwest::Error, is_through_proxy: bool) -> &'static str {
    match (find::<Unusable>(error), find::<rustls::Error>(error)) {
        (Some(Unusable::NotPublic), _) => "address_not_allowed",
        (Some(Unusable::Unknown(_)), _) => "not_reached:dns",
        (_, Some(rustls::Error::InvalidCertificate(_))) => "not_reached:certificate",
        (_, Some(_)) => "not_reached:tls",
        _ if error.is_timeout() => "timeout",
        _ if !error.is_connect() => "not_reached:no_response",
        _ if is_through_proxy => "not_reached:proxy",
        _ => "not_reached:connection",
    }
}

/// The error of this type among the causes.
pub(crate) fn find<'e, T: Error + 'static>(error: &'e (dyn Error + 'static)) -> Option<&'e T> {
    // `io::Error::source` skips the error that it wraps, so that one is fetched with `get_ref`.
    let next = match error.downcast_ref::<io::Error>().and_then(io::Error::get_ref) {
        Some(wrapped) => Some(wrapped as &(dyn Error + 'static)),
        None => error.source(),
    };
    error.downcast_ref().or_else(|| find(next?))
}
