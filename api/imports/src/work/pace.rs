//! Adapts the size of transactions, so that other writers do not wait long.

use std::time::Duration;

/// Target duration of a transaction. Measured durations stay well below a tenth of a second.
const TARGET: Duration = Duration::from_millis(40);

/// Minimum size: each transaction has a fixed cost, and on a busy machine smaller ones only lengthen the queue.
pub const MIN_SIZE: usize = 25;

/// Number of children or cases in the next transaction.
#[derive(Debug, Clone, Copy)]
pub struct Pace {
    size: usize,
    min_size: usize,
    max_size: usize,
}

impl Pace {
    /// Starts with a small size, because nothing has been measured yet.
    pub fn new(max_size: usize) -> Self {
        Self { size: max_size.min(MIN_SIZE), min_size: max_size.min(MIN_SIZE), max_size }
    }

    /// A size that never changes, for a database without other writers.
    pub(crate) fn fixed(size: usize) -> Self {
        Self { size, min_size: size, max_size: size }
    }

    pub fn size(&self) -> usize {
        self.size
    }

    /// Adapts to the duration of a transaction with `count` items: the size at most doubles, and shrinks at once if the
    /// transaction took too long.
    pub fn learn(&mut self, count: usize, took: Duration) {
        if count == 0 || (count < self.size && took < TARGET) {
            return;
        }
        let micros = took.as_micros().max(1);
        let fits = TARGET.as_micros() * (count as u128) / micros;
        let fits = usize::try_from(fits).unwrap_or(self.max_size);
        self.size = fits.min(self.size.saturating_mul(2)).clamp(self.min_size, self.max_size);
    }
}
