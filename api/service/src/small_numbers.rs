//! Small numbers of children, from which a reader could recognise a child.

/// Counts of children below this number can identify a child.
pub const SMALLEST: u64 = 5;

/// A number of children for a caller who may not see them, where it cannot be left out: a small one is raised to five, and
/// with `strict` each is rounded up to a multiple of five.
#[must_use]
pub fn coarse(count: u64, strict: bool) -> u64 {
    if strict || count < SMALLEST { count.next_multiple_of(SMALLEST) } else { count }
}
