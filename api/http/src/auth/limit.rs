//! Rate limit for each caller, identified by issuer and subject and not by network address.

use std::collections::HashMap;
use std::sync::{Mutex, PoisonError};
use std::time::Instant;

use actix_web::http::header::{HeaderMap, HeaderName, HeaderValue};
use permanence_service::config::{CallerLimit, Limits};

use super::Principal;
use crate::problem::{Problem, ProblemCode};

/// Maximum number of callers tracked. Beyond it, all start again with full allowances.
const MAX_CALLERS: usize = 10_000;

/// What is left of a caller's rate limit.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Allowance {
    limit: CallerLimit,
    left: u32,
}

impl Allowance {
    /// The `RateLimit` headers, with the caller's limit and what is left of it (draft-ietf-httpapi-ratelimit-headers-10).
    fn headers(self) -> impl Iterator<Item = (HeaderName, HeaderValue)> {
        let CallerLimit { requests_per_second: rate, burst } = self.limit;
        let seconds = |requests: u32| requests.div_ceil(rate.max(1));
        // For a caller with nothing left, report the time until one more request is allowed, as `Retry-After` does.
        let missing = if self.left == 0 { 1 } else { burst.saturating_sub(self.left) };
        let headers = [
            ("ratelimit-policy", format!("\"caller\";q={burst};w={}", seconds(burst))),
            ("ratelimit", format!("\"caller\";r={};t={}", self.left, seconds(missing))),
        ];
        headers.into_iter().filter_map(|(name, value)| {
            Some((HeaderName::from_static(name), HeaderValue::from_str(&value).ok()?))
        })
    }

    /// Adds the headers to a response.
    pub fn stamp(self, headers: &mut HeaderMap) {
        for (name, value) in self.headers() {
            headers.insert(name, value);
        }
    }
}

struct Bucket {
    left: f64,
    seen: Instant,
}

pub(super) struct Limiter {
    limits: Limits,
    buckets: Mutex<HashMap<String, Bucket>>,
}

impl Limiter {
    pub(super) fn new(limits: &Limits) -> Self {
        Self { limits: limits.clone(), buckets: Mutex::default() }
    }

    /// Deducts one request from the caller's allowance; `None` if the caller has no limit.
    pub(super) fn admit(&self, caller: &Principal) -> Result<Option<Allowance>, Problem> {
        let limit = self.limits.of(&caller.subject);
        if limit.requests_per_second == 0 {
            return Ok(None);
        }
        let name = format!("{}|{}", caller.issuer, caller.subject);
        self.admit_at(&name, limit, Instant::now()).map(Some)
    }

    fn admit_at(
        &self,
        caller: &str,
        limit: CallerLimit,
        now: Instant,
    ) -> Result<Allowance, Problem> {
        let limit = CallerLimit { burst: limit.burst.max(1), ..limit };
        let rate = f64::from(limit.requests_per_second);
        let most = f64::from(limit.burst);
        let mut buckets = self.buckets.lock().unwrap_or_else(PoisonError::into_inner);
        if buckets.len() >= MAX_CALLERS && !buckets.contains_key(caller) {
            buckets.clear();
        }
        let bucket = buckets.entry(caller.to_owned()).or_insert(Bucket { left: most, seen: now });
        let since = now.saturating_duration_since(bucket.seen).as_secs_f64();
        bucket.left = (bucket.left + since * rate).min(most);
        bucket.seen = now;
        if bucket.left >= 1.0 {
            bucket.left -= 1.0;
            // The value is between 0 and the burst.
            return Ok(Allowance { limit, left: bucket.left as u32 });
        }
        let mut problem = Problem::new(
            ProblemCode::TooManyRequests,
            "You have exceeded the rate limit. Try again later.",
        );
        problem.headers.extend(Allowance { limit, left: 0 }.headers());
        Err(problem)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeMap;
    use std::time::Duration;

    #[test]
    fn an_allowance_is_used_up_and_refilled() {
        let limit = CallerLimit { requests_per_second: 2, burst: 3 };
        let limiter = Limiter::new(&Limits {
            requests_per_second: 2,
            burst: 3,
            clients: BTreeMap::default(),
        });
        let begun = Instant::now();
        let admitted = |caller: &str, after: u64| {
            limiter.admit_at(caller, limit, begun + Duration::from_millis(after)).is_ok()
        };
        assert!((0..3).all(|_| admitted("one", 0)));
        assert!(!admitted("one", 0) && admitted("other", 0));
        assert!(admitted("one", 500) && !admitted("one", 500));
    }
}
