//! Waiting for background work.

use std::time::{Duration, Instant};

/// Repeats `attempt` until it succeeds, and returns its value. After `seconds` the test fails with the last error.
///
/// The pauses grow, so that waiting takes little processor time from the work that is waited for.
pub async fn wait_until<T>(seconds: u64, attempt: impl AsyncFnMut() -> Result<T, String>) -> T {
    repeat(seconds, Duration::from_millis(200), attempt).await
}

/// The same with short pauses, for a state that passes.
pub async fn wait_closely<T>(seconds: u64, attempt: impl AsyncFnMut() -> Result<T, String>) -> T {
    repeat(seconds, MIN_PAUSE, attempt).await
}

const MIN_PAUSE: Duration = Duration::from_millis(10);

async fn repeat<T>(
    seconds: u64,
    max_pause: Duration,
    mut attempt: impl AsyncFnMut() -> Result<T, String>,
) -> T {
    let begun = Instant::now();
    loop {
        let why = match attempt().await {
            Ok(value) => return value,
            Err(why) => why,
        };
        let waited = begun.elapsed();
        assert!(waited.as_secs() < seconds, "after {seconds} seconds: {why}");
        let pause = (waited / 10).clamp(MIN_PAUSE, max_pause);
        tokio::time::sleep(pause).await;
    }
}
