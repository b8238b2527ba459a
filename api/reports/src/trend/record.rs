//! The value of one measure of the trend in one month, as a reader may see it: exact, a range, or hidden.

use std::cmp::Ordering;

use chrono::NaiveDate;
use permanence_api_macros::dto;

/// The most that rounding adds to a number of children.
const ROUNDED_UP_BY: u32 = 4;

/// A measure in one month.
#[dto]
#[derive(Copy)]
pub struct TrendValue {
    /// The last day of the month.
    #[schema(example = "2026-02-28")]
    pub month_ends_on: NaiveDate,
    /// Whether it has a number, or why not.
    pub state: TrendState,
    /// The number, or with `highest` the least that it can be.
    #[schema(example = 85)]
    pub value: Option<u32>,
    /// The most that it can be, if the records cannot tell for some children.
    #[schema(example = 90)]
    pub highest: Option<u32>,
    /// The number of children or reviews that make up a share, or from which a median is taken.
    #[schema(example = 17)]
    pub count: Option<u32>,
    /// The number of which a share is taken.
    #[schema(example = 20)]
    pub out_of: Option<u32>,
}

/// Whether a measure has a number in a month.
#[dto(code)]
pub enum TrendState {
    /// It has a number.
    Known,
    /// The records cannot tell.
    NotKnown,
    /// There is no child to take a share or a median of.
    NoChildren,
    /// The number could identify a child.
    Hidden,
}

impl TrendValue {
    pub(super) const fn without_number(month_ends_on: NaiveDate, state: TrendState) -> Self {
        Self { month_ends_on, state, value: None, highest: None, count: None, out_of: None }
    }

    /// The range in which the exact percentage lies, given that both of its counts were rounded up.
    /// Other values are returned unchanged.
    pub(super) fn before_rounding(self) -> Self {
        let (Some(count), Some(out_of)) = (self.count, self.out_of) else { return self };
        let spread = self.highest.zip(self.value).map_or(0, |(high, low)| high - low);
        let most = 100 * count / out_of.saturating_sub(ROUNDED_UP_BY).max(1) + 1 + spread;
        let least = 100 * count.saturating_sub(ROUNDED_UP_BY) / out_of.max(1);
        Self { value: Some(least), highest: Some(most), ..self }
    }

    /// Whether the value has risen or fallen since `earlier`. Returns `None` if their ranges overlap.
    pub(super) fn change_since(self, earlier: Self) -> Option<Ordering> {
        let (now, then) = (self.value?, earlier.value?);
        if now > earlier.highest.unwrap_or(then) {
            Some(Ordering::Greater)
        } else {
            (self.highest.unwrap_or(now) < then).then_some(Ordering::Less)
        }
    }
}
