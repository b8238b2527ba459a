//! The back-off between requests for an issuer's public keys.
//!
//! A request is repeated soon after a failure or a change of keys. The pause grows while tokens name unknown keys, so that
//! invalid tokens cannot flood the issuer.

use std::time::{Duration, Instant};

/// The shortest pause after a failed request, or after one that brought nothing new. It doubles each time.
const MIN_PAUSE: Duration = Duration::from_secs(1);

/// The longest pause after failed requests. It is short, so that callers are served again soon after the issuer recovers.
const MAX_PAUSE_AFTER_FAILURE: Duration = Duration::from_secs(3);

/// Time after which an unanswered request no longer delays the next one, because the issuer may have recovered since.
const HANGING: Duration = Duration::from_secs(2);

/// Decides when the next request to an issuer may begin.
#[derive(Debug)]
pub(super) struct Backoff {
    /// The longest pause while tokens name unknown keys.
    pause: Duration,
    begun: Option<Instant>,
    next: Option<Instant>,
    running: u32,
    failures: u32,
    in_vain: u32,
}

impl Backoff {
    pub(super) fn new(pause: Duration) -> Self {
        Self { pause, begun: None, next: None, running: 0, failures: 0, in_vain: 0 }
    }

    /// Time until the next request may begin.
    pub(super) fn wait(&self, now: Instant) -> Duration {
        self.next.map_or(Duration::ZERO, |next| next.saturating_duration_since(now))
    }

    /// Records the start of a request; returns false if it is too early for one.
    pub(super) fn begin(&mut self, now: Instant) -> bool {
        if !self.wait(now).is_zero() {
            return false;
        }
        if self.begun.is_some_and(|begun| now.saturating_duration_since(begun) >= self.pause) {
            self.in_vain = 0;
        }
        self.begun = Some(now);
        self.next = now.checked_add(HANGING);
        self.running = self.running.saturating_add(1);
        true
    }

    /// Ends a request that succeeded or failed.
    pub(super) fn end(&mut self) {
        self.running = self.running.saturating_sub(1);
    }

    pub(super) fn is_running(&self) -> bool {
        self.running > 0
    }

    pub(super) fn has_failed(&self) -> bool {
        self.failures > 0
    }

    /// Records that a request failed, and returns the number of failures in a row.
    pub(super) fn failed(&mut self, begun: Instant) -> u32 {
        self.failures = self.failures.saturating_add(1);
        self.pause_after(begun, self.failures, MAX_PAUSE_AFTER_FAILURE.min(self.pause));
        self.failures
    }

    /// Records the success of a request, and whether the keys have changed.
    pub(super) fn succeeded(&mut self, begun: Instant, changed: bool) {
        self.failures = 0;
        self.in_vain = if changed { 0 } else { self.in_vain.saturating_add(1) };
        self.pause_after(begun, self.in_vain, self.pause);
    }

    fn pause_after(&mut self, begun: Instant, times: u32, longest: Duration) {
        if self.begun.is_some_and(|latest| latest > begun) {
            // A later request has begun, and its result sets the pause.
            return;
        }
        let doubled = match times.checked_sub(1) {
            Some(doublings) => MIN_PAUSE.saturating_mul(1 << doublings.min(16)),
            None => Duration::ZERO,
        };
        self.next = begun.checked_add(doubled.min(longest));
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const SECOND: Duration = Duration::from_secs(1);

    /// Counts the requests that are allowed in this time, if one is tried every tenth of a second and ends at once.
    fn requests(pace: &mut Backoff, lasting: Duration, end: impl Fn(&mut Backoff, Instant)) -> u32 {
        let start = Instant::now();
        let mut count = 0;
        for tenth in 0..lasting.as_secs() * 10 {
            let now = start + Duration::from_millis(tenth * 100);
            if pace.begin(now) {
                count += 1;
                end(pace, now);
                pace.end();
            }
        }
        count
    }

    #[test]
    fn an_issuer_that_was_down_is_asked_again_within_seconds() {
        let mut pace = Backoff::new(60 * SECOND);
        let asked = requests(&mut pace, 600 * SECOND, |pace, now| {
            pace.failed(now);
            assert!(pace.wait(now) <= 3 * SECOND);
        });
        assert!((200..=210).contains(&asked), "{asked}");
    }

    #[test]
    fn an_issuer_that_hangs_is_asked_again_before_the_request_ends() {
        let mut pace = Backoff::new(60 * SECOND);
        let start = Instant::now();
        assert!(pace.begin(start) && !pace.begin(start + SECOND));
        assert!(pace.begin(start + 2 * SECOND) && pace.is_running());
    }

    #[test]
    fn a_flood_of_unknown_keys_causes_few_requests() {
        let mut pace = Backoff::new(60 * SECOND);
        let asked = requests(&mut pace, 3600 * SECOND, |pace, now| pace.succeeded(now, false));
        assert!(asked <= 240, "{asked} requests in an hour");
    }

    #[test]
    fn changed_keys_can_change_again_at_once() {
        let mut pace = Backoff::new(60 * SECOND);
        let start = Instant::now();
        assert!(pace.begin(start));
        pace.succeeded(start, true);
        assert!(pace.begin(start));
        pace.succeeded(start, false);
        assert_eq!(pace.wait(start), SECOND);
    }

    #[test]
    fn without_a_pause_every_request_may_begin() {
        let mut pace = Backoff::new(Duration::ZERO);
        let start = Instant::now();
        assert!(pace.begin(start));
        pace.failed(start);
        assert!(pace.begin(start));
    }
}
