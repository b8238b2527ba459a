//! Thread pool for plugin calls.
//!
//! A call into a library cannot be interrupted, so it runs on a thread of the plugin's own pool and never on a thread that serves
//! requests.
//! The caller stops waiting when the call exceeds its time budget. The thread is then abandoned and replaced, up to a limit; it
//! ends if its call returns later.

use std::collections::{HashMap, VecDeque};
use std::panic::{AssertUnwindSafe, catch_unwind};
use std::sync::mpsc::{RecvTimeoutError, sync_channel};
use std::sync::{Arc, Condvar, Mutex, MutexGuard, OnceLock, PoisonError};
use std::time::{Duration, Instant};

use tokio::sync::oneshot;
use tokio::time::timeout;

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct PoolLimits {
    /// Number of concurrent calls.
    pub threads: usize,
    /// Maximum number of threads stuck in calls that never return. Beyond it, no more calls are made.
    pub lost_threads: usize,
    pub queue: usize,
    /// Maximum duration of a call, and of the wait for a thread before it.
    pub budget: Duration,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum PoolError {
    /// The call was not made, because too many calls are waiting or it waited too long for a thread.
    Busy,
    TimedOut,
    /// Too many threads are stuck.
    Exhausted,
    /// The work panicked within the server, or no thread could be started.
    Failed,
}

/// A bounded pool of replaceable threads.
#[derive(Debug)]
pub struct Pool {
    shared: Arc<Shared>,
}

#[derive(Debug)]
struct Shared {
    name: String,
    limits: PoolLimits,
    state: Mutex<State>,
    work_available: Condvar,
}

#[derive(Default)]
struct State {
    queue: VecDeque<Job>,
    idle: usize,
    /// Start times and time budgets of the working threads, by number.
    running: HashMap<u64, (Instant, Duration)>,
    /// Number of abandoned threads that have not returned.
    lost: usize,
    next: u64,
    closed: bool,
}

/// Work with its time budget.
type Job = (Duration, Box<dyn FnOnce() + Send>);

/// Work for which a caller waits.
struct Call {
    budget: Duration,
    /// The time at which a thread began the call; `None` if the caller stopped waiting first.
    begun: Arc<OnceLock<Option<Instant>>>,
}

impl Call {
    /// What is left of the call's time budget. If no thread has begun the call, this cancels it and returns `None`.
    fn time_left(&self) -> Option<Duration> {
        self.begun.get_or_init(|| None).map(|begun| self.budget.saturating_sub(begun.elapsed()))
    }
}

impl Default for PoolLimits {
    fn default() -> Self {
        Self { threads: 2, lost_threads: 4, queue: 256, budget: Duration::from_secs(2) }
    }
}

impl Pool {
    /// Creates a pool that starts its threads on demand.
    pub fn new(name: impl Into<String>, limits: PoolLimits) -> Self {
        let (state, work_available) = (Mutex::default(), Condvar::new());
        Self { shared: Arc::new(Shared { name: name.into(), limits, state, work_available }) }
    }

    /// Runs the work on a thread of the pool, and waits for at most the time budget of the `calls` that it makes.
    ///
    /// It blocks, so do not call it on a thread that serves requests.
    pub fn run<T: Send + 'static>(
        &self,
        calls: usize,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, PoolError> {
        let (sender, answer) = sync_channel(1);
        let call = self.begin(calls, move || drop(sender.send(work())))?;
        let mut received = answer.recv_timeout(self.shared.limits.budget);
        if let Err(RecvTimeoutError::Timeout) = received
            && let Some(left) = call.time_left()
        {
            received = answer.recv_timeout(left);
        }
        received.map_err(|error| match error {
            RecvTimeoutError::Disconnected => PoolError::Failed,
            RecvTimeoutError::Timeout => self.give_up(&call),
        })
    }

    /// Like [`Self::run`], without blocking the thread.
    pub async fn run_async<T: Send + 'static>(
        &self,
        calls: usize,
        work: impl FnOnce() -> T + Send + 'static,
    ) -> Result<T, PoolError> {
        let (sender, mut answer) = oneshot::channel();
        let call = self.begin(calls, move || drop(sender.send(work())))?;
        let mut received = timeout(self.shared.limits.budget, &mut answer).await;
        if received.is_err()
            && let Some(left) = call.time_left()
        {
            received = timeout(left, answer).await;
        }
        received.map_err(|_| self.give_up(&call))?.map_err(|_| PoolError::Failed)
    }

    fn begin(&self, calls: usize, work: impl FnOnce() + Send + 'static) -> Result<Call, PoolError> {
        let calls = u32::try_from(calls).unwrap_or(u32::MAX);
        let budget = self.shared.limits.budget.saturating_mul(calls);
        let call = Call { budget, begun: Arc::default() };
        let begun = Arc::clone(&call.begun);
        let job = move || {
            if begun.set(Some(Instant::now())).is_ok() {
                work();
            }
        };
        self.submit((budget, Box::new(job))).map(|()| call)
    }

    fn give_up(&self, call: &Call) -> PoolError {
        self.shared.give_up_overdue(&mut self.shared.lock());
        call.time_left().map_or(PoolError::Busy, |_| PoolError::TimedOut)
    }

    /// Number of threads stuck in calls that have not returned.
    pub fn lost_threads(&self) -> usize {
        let mut state = self.shared.lock();
        self.shared.give_up_overdue(&mut state);
        state.lost
    }

    /// Whether so many threads are stuck that no more work is accepted.
    pub fn is_exhausted(&self) -> bool {
        self.lost_threads() >= self.shared.limits.lost_threads
    }

    fn submit(&self, job: Job) -> Result<(), PoolError> {
        let limits = self.shared.limits;
        let mut state = self.shared.lock();
        self.shared.give_up_overdue(&mut state);
        if state.lost >= limits.lost_threads {
            return Err(PoolError::Exhausted);
        }
        if state.queue.len() >= limits.queue {
            return Err(PoolError::Busy);
        }
        state.queue.push_back(job);
        let busy = state.idle + state.running.len();
        let may_start = state.idle < state.queue.len() && busy < limits.threads;
        // If no thread can be started, a running one will process the job later.
        if may_start && self.shared.start_thread(&mut state).is_err() && busy == 0 {
            state.queue.pop_back();
            return Err(PoolError::Failed);
        }
        drop(state);
        self.shared.work_available.notify_one();
        Ok(())
    }
}

impl Drop for Pool {
    fn drop(&mut self) {
        let mut state = self.shared.lock();
        state.closed = true;
        state.queue.clear();
        drop(state);
        self.shared.work_available.notify_all();
    }
}

impl Shared {
    fn lock(&self) -> MutexGuard<'_, State> {
        // No plugin code runs while this lock is held, and the state is always consistent.
        self.state.lock().unwrap_or_else(PoisonError::into_inner)
    }

    /// Abandons threads whose call has exceeded its time budget.
    fn give_up_overdue(self: &Arc<Self>, state: &mut State) {
        let before = state.running.len();
        state.running.retain(|_, (since, budget)| since.elapsed() < *budget);
        let overdue = before - state.running.len();
        state.lost += overdue;
        let wanted = state.queue.len().saturating_sub(state.idle).min(overdue);
        for _ in 0..wanted {
            if state.lost < self.limits.lost_threads {
                let _ = self.start_thread(state);
            }
        }
    }

    fn start_thread(self: &Arc<Self>, state: &mut State) -> std::io::Result<()> {
        let number = state.next;
        let shared = Arc::clone(self);
        std::thread::Builder::new()
            .name(format!("plugin-{}", self.name))
            .spawn(move || shared.work(number))?;
        state.next += 1;
        // The new thread counts as idle immediately, so that two consecutive calls do not start an unnecessary thread.
        state.idle += 1;
        Ok(())
    }

    fn work(&self, number: u64) {
        let mut state = self.lock();
        loop {
            if let Some((budget, job)) = state.queue.pop_front() {
                state.idle -= 1;
                state.running.insert(number, (Instant::now(), budget));
                drop(state);
                // A panic within the server fails only this call and does not end the thread.
                let _ = catch_unwind(AssertUnwindSafe(job));
                state = self.lock();
                if state.running.remove(&number).is_none() {
                    state.lost = state.lost.saturating_sub(1);
                    return;
                }
                state.idle += 1;
            } else if state.closed {
                return;
            } else {
                state = self.work_available.wait(state).unwrap_or_else(PoisonError::into_inner);
            }
        }
    }
}

impl std::fmt::Debug for State {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_struct("State")
            .field("queued", &self.queue.len())
            .field("idle", &self.idle)
            .field("running", &self.running.len())
            .field("lost", &self.lost)
            .finish_non_exhaustive()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::sync::mpsc;

    use super::*;

    fn limits(threads: usize, lost_threads: usize) -> PoolLimits {
        PoolLimits { threads, lost_threads, queue: 2, budget: Duration::from_millis(100) }
    }

    /// A call that ends only when the returned sender is dropped.
    fn endless() -> (mpsc::Sender<()>, impl FnOnce() + Send + 'static) {
        let (sender, receiver) = mpsc::channel::<()>();
        (sender, move || {
            let _ = receiver.recv();
        })
    }

    #[test]
    fn work_runs_on_another_thread() {
        let pool = Pool::new("test", limits(1, 1));
        let here = std::thread::current().id();
        assert_ne!(pool.run(1, move || std::thread::current().id()).unwrap(), here);
        assert_eq!(pool.run(1, || 7), Ok(7));
    }

    #[test]
    fn work_that_never_ends_gets_the_budget_of_all_its_calls() {
        let pool = Pool::new("test", limits(1, 2));
        let ((_keep, stuck), begun) = (endless(), Instant::now());
        assert_eq!(pool.run(3, stuck), Err(PoolError::TimedOut));
        assert!(begun.elapsed() >= 3 * limits(1, 2).budget);
        assert_eq!(pool.lost_threads(), 1);
    }

    #[tokio::test]
    async fn an_async_caller_gets_the_same_results() {
        let pool = Pool::new("test", limits(1, 2));
        assert_eq!(pool.run_async(1, || 7).await, Ok(7));
        let panicking = || -> i32 { std::panic::resume_unwind(Box::new("planned")) };
        assert_eq!(pool.run_async(1, panicking).await, Err(PoolError::Failed));
        let ((_keep, stuck), begun) = (endless(), Instant::now());
        let both = tokio::join!(biased; pool.run_async(5, stuck), pool.run_async(1, || 7));
        assert_eq!(both, (Err(PoolError::TimedOut), Err(PoolError::Busy)));
        assert!(begun.elapsed() >= 5 * limits(1, 2).budget);
        assert_eq!(pool.lost_threads(), 1);
        assert_eq!(pool.run_async(1, || 7).await, Ok(7));
    }

    #[test]
    fn a_panic_fails_only_one_call() {
        let pool = Pool::new("test", limits(1, 1));
        let panicking = || -> i32 { std::panic::resume_unwind(Box::new("planned")) };
        assert_eq!(pool.run(1, panicking), Err(PoolError::Failed));
        assert_eq!(pool.run(1, || 7), Ok(7));
        assert_eq!(pool.lost_threads(), 0);
    }

    #[test]
    fn stuck_threads_are_replaced_up_to_the_limit() {
        let pool = Pool::new("test", limits(1, 2));
        let (_keep, stuck) = endless();
        assert_eq!(pool.run(1, stuck), Err(PoolError::TimedOut));
        assert_eq!(pool.run(1, || 7), Ok(7));
        assert_eq!(pool.lost_threads(), 1);
        let (_keep, stuck) = endless();
        assert_eq!(pool.run(1, stuck), Err(PoolError::TimedOut));
        assert_eq!(pool.run(1, || 7), Err(PoolError::Exhausted));
    }

    #[test]
    fn a_thread_that_returns_no_longer_counts_as_stuck() {
        let pool = Pool::new("test", limits(1, 1));
        let (release, stuck) = endless();
        assert_eq!(pool.run(1, stuck), Err(PoolError::TimedOut));
        assert_eq!(pool.lost_threads(), 1);
        drop(release);
        while pool.lost_threads() > 0 {
            std::thread::yield_now();
        }
        assert_eq!(pool.run(1, || 7), Ok(7));
    }

    #[test]
    fn a_full_queue_rejects_calls() {
        let pool = Arc::new(Pool::new("test", limits(1, 1)));
        let (release, stuck) = endless();
        let other = Arc::clone(&pool);
        let running = std::thread::spawn(move || other.run(1, stuck));
        while pool.shared.lock().running.is_empty() {
            std::thread::yield_now();
        }
        for _ in 0..2 {
            pool.submit((Duration::MAX, Box::new(|| {}))).unwrap();
        }
        assert_eq!(pool.run(1, || 7), Err(PoolError::Busy));
        drop(release);
        assert_eq!(running.join().unwrap(), Ok(()));
    }
}
