//! Circuit breaker that takes a plugin out of service after repeated failures.

use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct BreakerLimits {
    /// Number of consecutive failures that open the breaker.
    pub faults: u32,
    /// Time for which the breaker stays open.
    pub rest: Duration,
}

#[derive(Debug)]
pub struct Breaker {
    limits: BreakerLimits,
    state: Mutex<State>,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Admission {
    Call,
    /// Create a new instance, then make the call. The waiting time is over, and the result of this call decides.
    Restart,
    Refuse,
}

#[derive(Debug, Default)]
struct State {
    faults: u32,
    rests_until: Option<Instant>,
    on_trial: bool,
}

impl Default for BreakerLimits {
    fn default() -> Self {
        Self { faults: 3, rest: Duration::from_secs(30) }
    }
}

impl Breaker {
    pub fn new(limits: BreakerLimits) -> Self {
        Self { limits, state: Mutex::default() }
    }

    pub fn admit(&self, now: Instant) -> Admission {
        let mut state = self.lock();
        match state.rests_until {
            None => Admission::Call,
            Some(until) if now < until || state.on_trial => Admission::Refuse,
            Some(_) => {
                state.on_trial = true;
                Admission::Restart
            }
        }
    }

    pub fn succeeded(&self) {
        *self.lock() = State::default();
    }

    /// Records a failed call; returns true if this failure opened the breaker.
    pub fn failed(&self, now: Instant) -> bool {
        let mut state = self.lock();
        state.faults = state.faults.saturating_add(1);
        let was_open = state.rests_until.is_some() && !state.on_trial;
        if state.on_trial || state.faults >= self.limits.faults {
            state.rests_until = Some(now + self.limits.rest);
            state.on_trial = false;
        }
        !was_open && state.rests_until.is_some()
    }

    /// Records that an allowed call was not made, so that another call can be the trial.
    pub fn not_called(&self) {
        self.lock().on_trial = false;
    }

    /// Whether the plugin is out of service.
    pub fn is_open(&self) -> bool {
        self.lock().rests_until.is_some()
    }

    /// Number of failures since the last successful call.
    pub fn faults_in_a_row(&self) -> u32 {
        self.lock().faults
    }

    fn lock(&self) -> MutexGuard<'_, State> {
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const REST: Duration = Duration::from_secs(30);

    fn breaker() -> Breaker {
        Breaker::new(BreakerLimits { faults: 3, rest: REST })
    }

    #[test]
    fn three_consecutive_failures_open_the_breaker() {
        let (breaker, now) = (breaker(), Instant::now());
        assert!(!breaker.failed(now));
        assert!(!breaker.failed(now));
        breaker.succeeded();
        assert!(!breaker.failed(now));
        assert!(!breaker.failed(now));
        assert_eq!(breaker.admit(now), Admission::Call);
        assert!(breaker.failed(now));
        assert_eq!(breaker.admit(now), Admission::Refuse);
        assert!(breaker.is_open());
    }

    #[test]
    fn after_the_waiting_time_one_call_decides() {
        let (breaker, now) = (breaker(), Instant::now());
        (0..3).for_each(|_| {
            breaker.failed(now);
        });
        assert_eq!(breaker.admit(now + REST - Duration::from_millis(1)), Admission::Refuse);
        assert_eq!(breaker.admit(now + REST), Admission::Restart);
        assert_eq!(breaker.admit(now + REST), Admission::Refuse);
        breaker.failed(now + REST);
        assert_eq!(breaker.admit(now + REST), Admission::Refuse);
        assert_eq!(breaker.admit(now + REST + REST), Admission::Restart);
        breaker.succeeded();
        assert_eq!(breaker.admit(now + REST + REST), Admission::Call);
        assert!(!breaker.is_open());
    }

    #[test]
    fn a_trial_call_that_was_not_made_can_be_repeated() {
        let (breaker, now) = (breaker(), Instant::now());
        (0..3).for_each(|_| {
            breaker.failed(now);
        });
        assert_eq!(breaker.admit(now + REST), Admission::Restart);
        breaker.not_called();
        assert_eq!(breaker.admit(now + REST), Admission::Restart);
    }
}
