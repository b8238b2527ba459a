//! Refused tokens: which check failed, for the log and for the client.

use actix_web::http::header::{HeaderValue, RETRY_AFTER, WWW_AUTHENTICATE};

use crate::problem::{Problem, ProblemCode};

const LOG_TARGET: &str = "permanence_api::auth::refusal";

const MAX_VALUE_LENGTH: usize = 200;

/// Maximum difference between the clocks of an issuer and this server that is treated as temporary, in seconds.
const CLOCKS_DIFFER: i64 = 300;

macro_rules! checks {
    ($($name:ident = $code:literal, $detail:literal;)*) => {
        /// The check that a token failed.
        #[derive(Debug, Clone, Copy, PartialEq, Eq)]
        pub(super) enum Check { $($name,)* }

        impl Check {
            #[cfg(test)]
            const ALL: &[Self] = &[$(Self::$name,)*];

            /// The name of the check in the log.
            fn as_str(self) -> &'static str { match self { $(Self::$name => $code,)* } }

            /// The text for the client. It repeats nothing from the token.
            fn detail(self) -> &'static str { match self { $(Self::$name => $detail,)* } }
        }
    };
}

checks! {
    Format = "format", "The token is not a signed JWT, or it is too long.";
    Critical = "crit", "The token's header requires an extension (`crit`) that is not supported.";
    Type = "type", "The token is not an access token.";
    Issuer = "issuer", "The token's issuer is not configured.";
    Algorithm = "algorithm", "The token's signature algorithm is not accepted.";
    Key = "key", "The token's issuer has no matching key for this algorithm.";
    Signature = "signature", "The token's signature is wrong.";
    Expiry = "expiry", "The token has expired, or it does not say when it expires.";
    NotBefore = "not_before", "The token is not valid yet: the clocks of its issuer and of this server differ.";
    Audience = "audience", "The token was issued for a different audience.";
    Tenant = "tenant", "The token belongs to a different tenant.";
    Scope = "scope", "The token does not have the scope that this server requires.";
    ClientKey = "client_key", "The token is bound to a key of the client, which is not supported.";
    Subject = "subject", "The token does not identify the caller.";
    Overage = "overage", "You are in too many groups for the token to list, so your roles or teams are not known. \
        Ask your administrator to use app roles, or to put only the groups assigned to the application into tokens.";
}

/// A failed check, with what the token has instead of the expected value.
#[derive(Debug, Clone, PartialEq, Eq)]
pub(super) struct Refusal {
    check: Check,
    found: Option<String>,
    /// Seconds after which the same token will be accepted.
    passes_in: Option<i64>,
}

impl Refusal {
    /// The token has something else than expected. `found` must not identify a person.
    pub(super) fn found(check: Check, found: &str) -> Self {
        Self { check, found: Some(shown(found)), passes_in: None }
    }

    /// The token expired this number of seconds ago.
    pub(super) fn late(seconds: i64) -> Self {
        let found = Some(format!("{seconds} seconds ago"));
        Self { check: Check::Expiry, found, passes_in: None }
    }

    /// The token is not valid yet: it will be in this number of seconds, and is accepted `leeway` seconds earlier. A short time
    /// means that the clocks differ, so the client is told to wait instead of getting another token.
    pub(super) fn early(seconds: i64, leeway: i64) -> Self {
        let found = Some(format!("in {seconds} seconds"));
        let passes_in = (seconds < CLOCKS_DIFFER).then_some(seconds.saturating_sub(leeway).max(1));
        Self { check: Check::NotBefore, found, passes_in }
    }

    /// Logs the refusal and returns the response for the client. The token itself is never logged.
    ///
    /// `issuer` is the configured one, and `key` the id that the token names.
    pub(super) fn report(&self, issuer: Option<&str>, key: Option<&str>) -> Problem {
        let (check, found) = (self.check.as_str(), self.found.as_deref());
        tracing::info!(target: LOG_TARGET, check, found, issuer, key = key.map(shown), "token refused");
        if let Some(seconds) = self.passes_in {
            return Problem::new(ProblemCode::Unavailable, self.check.detail())
                .header(RETRY_AFTER, HeaderValue::from(seconds));
        }
        let challenge = HeaderValue::from_static("Bearer error=\"invalid_token\"");
        Problem::new(ProblemCode::Unauthorized, self.check.detail())
            .header(WWW_AUTHENTICATE, challenge)
    }
}

impl From<Check> for Refusal {
    fn from(check: Check) -> Self {
        Self { check, found: None, passes_in: None }
    }
}

/// A technical name from a token, such as an issuer or a key id. Text that could be an address or a name of a person is left out.
pub(super) fn shown(text: &str) -> String {
    let technical = |byte: u8| byte.is_ascii_alphanumeric() || b"-_.:/+=~,".contains(&byte);
    if text.len() <= MAX_VALUE_LENGTH && text.bytes().all(technical) {
        return text.to_owned();
    }
    "(not shown)".to_owned()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_documentation_explains_every_check() {
        let page = include_str!("../../../../docs/deployment.md");
        for check in Check::ALL {
            assert!(page.contains(&format!("| `check=\"{}\"`", check.as_str())), "{check:?}");
        }
    }

    #[test]
    fn only_technical_names_are_shown() {
        let issuer = "https://login.example.org/11111111-2222/v2.0";
        assert_eq!(shown(issuer), issuer);
        for text in ["a.b@example.org", "Arthur Dent", "x\ny", "?q=1", &"x".repeat(201)] {
            assert_eq!(shown(text), "(not shown)", "{text}");
        }
    }
}
