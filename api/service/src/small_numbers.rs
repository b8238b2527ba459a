//! Small numbers of children, from which a reader could recognise a child.

/// Counts of children below this number can identify a child.
pub const SMALLEST: u64 = 5;

/// A number of children for a caller who may not see them, where it cannot be left out: it is rounded up to a multiple of five.
#[must_use]
pub fn coarse(count: u64) -> u64 {
    count.next_multiple_of(SMALLEST)
}
