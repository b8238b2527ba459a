//! The threshold below which a count of children could identify a child, and the rounding that prevents this.

/// Counts of children below this number can identify a child.
pub const SMALLEST: u64 = 5;

/// Rounds a count up to a multiple of five, for a caller who may not see the children.
#[must_use]
pub fn coarse(count: u64) -> u64 {
    count.next_multiple_of(SMALLEST)
}
