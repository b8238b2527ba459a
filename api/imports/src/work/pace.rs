//! Adapts the size of transactions, so that other writers do not wait long.

use std::time::Duration;

/// Target duration of a transaction. Measured durations stay well below a tenth of a second.
const TARGET: Duration = Duration::from_millis(40);

/// Minimum size: each transaction has a fixed cost, and on a busy machine smaller ones only lengthen the queue.
const MIN_SIZE: usize = 25;

/// Number of children or cases in the next transaction.
#[derive(Debug, Clone, Copy)]
pub(crate) struct Pace {
    size: usize,
    least: usize,
    most: usize,
}

impl Pace {
    /// Starts with a small size, because nothing has been measured yet.
    pub(crate) fn new(most: usize) -> Self {
        Self { size: most.min(MIN_SIZE), least: most.min(MIN_SIZE), most }
    }

    /// For a database without other writers.
    pub(crate) fn fixed(size: usize) -> Self {
        Self { size, least: size, most: size }
    }

    pub(crate) fn size(&self) -> usize {
        self.size
    }

    /// Adapts to the duration of a transaction with `count` items: the size at most doubles, and shrinks at once if the
    /// transaction took too long.
    pub(crate) fn learn(&mut self, count: usize, took: Duration) {
        if count == 0 || (count < self.size && took < TARGET) {
            return;
        }
        let micros = took.as_micros().max(1);
        let fits = TARGET.as_micros() * (count as u128) / micros;
        let fits = usize::try_from(fits).unwrap_or(self.most);
        self.size = fits.min(self.size.saturating_mul(2)).clamp(self.least, self.most);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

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
}
