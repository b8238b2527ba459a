//! The size of an import's transactions.

use std::time::Duration;

use permanence_imports::work::pace::{MIN_SIZE, Pace};

#[test]
fn batch_size_grows_gradually_and_shrinks_at_once() {
    let mut pace = Pace::new(1_000);
    for _ in 0..10 {
        let size = pace.size();
        pace.learn(size, Duration::from_micros(100 * size as u64));
    }
    assert_eq!(pace.size(), 400);
    pace.learn(400, Duration::from_millis(400));
    assert_eq!(pace.size(), 40);
    pace.learn(3, Duration::from_micros(10));
    assert_eq!(pace.size(), 40, "a small remainder does not change the size");
    pace.learn(40, Duration::from_secs(60));
    assert_eq!(pace.size(), MIN_SIZE);
}
