//! Waiting for background work.

use std::time::{Duration, Instant};

/// Repeats `attempt` until it succeeds, and returns its value. After `seconds` the test fails with the last error.
///
/// The pauses grow, so that waiting takes little processor time from the work that is waited for.
pub async fn wait_until<T>(seconds: u64, mut attempt: impl AsyncFnMut() -> Result<T, String>) -> T {
    let begun = Instant::now();
    loop {
        let why = match attempt().await {
            Ok(value) => return value,
            Err(why) => why,
        };
        let waited = begun.elapsed();
        assert!(waited.as_secs() < seconds, "after {seconds} seconds: {why}");
        let pause = (waited / 10).clamp(Duration::from_millis(10), Duration::from_millis(200));
        tokio::time::sleep(pause).await;
    }
}
