//! The trend as the API returns it.

use chrono::Datelike as _;
use permanence_api_macros::dto;

use super::measures::{Measure, TrendUnit};
use super::record::{TrendState, TrendValue};
use super::shown::VisibleTrend;
use crate::audience::Precision;

/// The measures of permanence for each of the last 36 whole months.
#[dto]
pub struct Trend {
    /// The team whose children are counted; null for the whole council.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// What a reader must know about these figures, such as whom they omit.
    #[rule(items(0, 10))]
    #[schema(example = json!(["A number from 1 to 4 that could identify a child is hidden."]))]
    pub cautions: Vec<String>,
    /// The measures, in the order in which to show them.
    #[rule(items(0, 100))]
    pub measures: Vec<TrendMeasure>,
}

/// One measure over time.
#[dto]
pub struct TrendMeasure {
    /// Its code, such as `in_care`, `days_to_home` or `reviews_in_time`.
    #[rule(len(1, 80))]
    #[schema(example = "without_home_after_one_year")]
    pub code: String,
    /// Its name for readers.
    #[rule(len(1, 200))]
    #[schema(example = "No permanent home after one year")]
    pub label: String,
    /// The heading under which it stands, which says for what period it counts.
    #[rule(len(1, 200))]
    #[schema(example = "At the end of each month")]
    pub group: String,
    /// The unit of its values.
    pub unit: TrendUnit,
    /// Whether each value is for the twelve months up to its month, and not for that month's last day.
    #[schema(example = false)]
    pub is_over_twelve_months: bool,
    /// Whether the numbers behind its values are rounded up, so that a change is only approximate.
    #[schema(example = false)]
    pub is_rounded: bool,
    /// One for each month, the earliest first. A caller who gets only whole quarters has every third month.
    #[rule(items(0, 36))]
    pub values: Vec<TrendValue>,
    /// The last of the values that the records can tell; null if there is none.
    pub latest: Option<TrendValue>,
    /// The value twelve months before `latest`, if it has a number.
    pub year_before: Option<TrendValue>,
    /// Whether the change since then is good for children. It is absent if there is no clear change, or neither way is better.
    #[schema(example = true)]
    pub has_improved: Option<bool>,
}

impl Trend {
    pub(super) fn new(shown: &VisibleTrend<'_>) -> Self {
        let measures = Measure::all().into_iter().map(|it| TrendMeasure::new(it, shown));
        let measures: Vec<TrendMeasure> = measures.collect();
        let mut values = measures.iter().flat_map(|it| &it.values);
        let hidden = "A number from 1 to 4 that could identify a child is hidden, and so is any that would give it away.";
        let hidden = values.any(|it| it.state == TrendState::Hidden).then_some(hidden);
        let rounding = match shown.audience.precision {
            Precision::Days => shown.hides_few.then_some(
                "This counts a few restricted children whose cases you may not read. So numbers are rounded up to a multiple of 5, and waits to a multiple of 30 days.",
            ),
            Precision::Months => Some(
                "Figures over twelve months are rounded up: numbers to a multiple of 5, and waits to a multiple of 30 days.",
            ),
            Precision::Quarters => Some(
                "You may read only some cases, so you get the end of each quarter, with numbers rounded up to a multiple of 5, and no waits.",
            ),
        };
        let general = [rounding, hidden].into_iter().flatten().map(str::to_owned);
        let cautions = shown.audience.omission().into_iter().chain(general).collect();
        Self { team: shown.audience.team.clone(), cautions, measures }
    }
}

impl TrendMeasure {
    fn new(measure: Measure, shown: &VisibleTrend<'_>) -> Self {
        let (values, is_rounded) = (shown.values(measure), shown.is_rounded(measure));
        let latest = values.iter().rfind(|it| it.state != TrendState::NotKnown).copied();
        let year_before = latest.and_then(|latest| {
            let month = |it: &TrendValue| (it.month_ends_on.year(), it.month_ends_on.month());
            let (year, number) = month(&latest);
            values.iter().find(|it| month(it) == (year - 1, number) && it.value.is_some()).copied()
        });
        let exact = |it: TrendValue| if is_rounded { it.before_rounding() } else { it };
        let change =
            latest.zip(year_before).and_then(|(now, then)| exact(now).change_since(exact(then)));
        let has_improved = change.zip(measure.is_higher_better());
        Self {
            code: measure.code(),
            label: measure.label(),
            group: measure.group().to_owned(),
            unit: measure.unit(),
            is_over_twelve_months: measure.is_of_year(),
            is_rounded,
            values,
            latest,
            year_before,
            has_improved: has_improved.map(|(change, is_good)| change.is_gt() == is_good),
        }
    }
}
