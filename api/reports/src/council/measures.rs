//! The national measures of adoption and stability. This report exists for every council.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use permanence_cases::facts::child::Child;
use permanence_core::calendar::Period;
use permanence_core::care::{CareHistory, EndReason, FromAdmission, Gap, Stability, Timeliness};
use permanence_core::contract::fact;
use permanence_core::facts::Dictionary;
use permanence_panel::sittings::page::date_text;
use permanence_service::ServiceError;
use permanence_store::ids::CaseId;

use super::figures::{Figure, Group, MEAN, PERCENT};

pub const MEASURES: &str = "national_measures";

pub const TITLE: &str = "National measures of adoption and stability";

/// The measures in this report, each with its code.
pub const INDICATORS: [(&str, &str); 6] = [
    ("a1", "Days from entering care to the placement for adoption"),
    ("a2", "Days from the placement order to the match"),
    ("a10", "Days from entering care to moving in with the adopters, who may have fostered first"),
    ("a20", "Days from entering care to the placement order"),
    ("s1", "Children with three or more placements in twelve months"),
    ("s2", "Children long in care who have had the same carer for two years"),
];

/// The value of one measure for each child whom it is about.
type Values<T> = Vec<(CaseId, Result<T, Gap>)>;

/// The children's care histories. They are all kept, because the day for which S1 and S2 are measured depends on every child.
#[derive(Default)]
pub(super) struct Histories {
    all: Vec<History>,
    /// The children without episodes, whose facts on that day say whether they are missing from a measure.
    without_episodes: Vec<Child>,
}

struct History {
    id: CaseId,
    care: CareHistory,
    /// The last day of the source of the episodes.
    known_to: Option<NaiveDate>,
    matches: Vec<NaiveDate>,
}

impl Histories {
    pub(super) fn add(
        &mut self,
        dictionary: &Dictionary,
        child: Child,
        period: Period,
    ) -> Result<(), ServiceError> {
        let (id, (care, known_to)) = (child.case.id, child.care_history()?);
        let matches = matches(dictionary, &child, &care, period)?;
        self.without_episodes.extend(care.episodes.is_empty().then_some(child));
        self.all.push(History { id, care, known_to, matches });
        Ok(())
    }
}

pub(super) fn groups(
    histories: &Histories,
    dictionary: &Dictionary,
    knows_adoptions: bool,
    period: Period,
) -> Result<Vec<Group>, ServiceError> {
    let newest = histories.all.iter().max_by_key(|history| history.known_to);
    // An open episode does not show where a child is after the last day of the data.
    let last = newest.and_then(|history| history.known_to);
    let day = last.filter(|last| period.contains(*last)).unwrap_or(period.to);
    let (mut a10, mut a2, mut s1, mut s2) = (Vec::new(), Vec::new(), Vec::new(), Vec::new());
    let (mut a1, mut a20) = (Vec::new(), Vec::new());
    for History { id, care, known_to, matches } in &histories.all {
        let id = *id;
        if let Some(adopted) = Timeliness::of(care, period, matches) {
            a10.push((id, adopted.to_moving_in));
            a2.push((id, adopted.to_match));
        }
        if let Some(adopted) = FromAdmission::of(care, period) {
            a1.push((id, adopted.to_placement));
            a20.push((id, adopted.to_order));
        }
        if let Some(in_care) = Stability::of(care, day, *known_to) {
            s1.push((id, in_care.has_many_placements));
            s2.extend(in_care.has_same_carer.map(|value| (id, value)));
        }
    }
    for child in &histories.without_episodes {
        let (id, facts) = (child.case.id, child.facts(dictionary, day)?);
        if facts.date(fact::ADOPTION_ORDER_ON).is_some_and(|on| period.contains(on)) {
            for values in [&mut a10, &mut a2, &mut a1, &mut a20] {
                values.push((id, Err(Gap::NoEpisodes)));
            }
        } else if facts.boolean(fact::LOOKED_AFTER) == Some(true) {
            s1.push((id, Err(Gap::NoEpisodes)));
            s2.push((id, Err(Gap::NoEpisodes)));
        }
    }
    let on = match date_text(day) {
        text if day < period.to => format!("{text}, the last day of the imported data"),
        text => text,
    };
    let s1_title = format!("S1: three or more placements in the twelve months to {on}");
    let s2_title =
        format!("S2: children under 16 who had been in care for two and a half years on {on}");
    let mean = |code: &str, span: &str, values: &Values<u64>| {
        mean(code, span, knows_adoptions.then_some(values))
    };
    let mut groups = vec![
        mean("a10", "from entering care to moving in", &a10),
        mean("a2", "from the placement order to the match", &a2),
        share("s1", s1_title, ["Three or more placements", "Fewer placements"], &s1),
        share(
            "s2",
            s2_title,
            ["With the same carer for two years", "Moved in the last two years"],
            &s2,
        ),
        mean("a1", "from entering care to the placement for adoption", &a1),
        mean("a20", "from entering care to the placement order", &a20),
    ];
    let newest = newest.filter(|_| knows_adoptions);
    groups.extend(newest.and_then(|history| not_covered(&history.care, period)));
    Ok(groups)
}

/// The days of the match with adopters, for a child who was adopted in the period.
/// The fact is read both just before the order and at the end of the period, because sources record it at different times.
fn matches(
    dictionary: &Dictionary,
    child: &Child,
    history: &CareHistory,
    period: Period,
) -> Result<Vec<NaiveDate>, ServiceError> {
    let adopted = history.episodes.iter().filter(|it| it.end.is_some_and(EndReason::is_adoption));
    let adopted_on = adopted.filter_map(|it| it.ended_on).filter(|on| period.contains(*on)).max();
    let mut days = Vec::new();
    for as_of in adopted_on.into_iter().flat_map(|on| [Some(period.to), on.pred_opt()]).flatten() {
        days.extend(child.facts(dictionary, as_of)?.date(fact::MATCHED_ON));
    }
    Ok(days)
}

/// The figures of a measure that is a mean number of days. Without `values`, the measure is shown as not known.
fn mean(code: &str, span: &str, values: Option<&Values<u64>>) -> Group {
    const LABEL: &str = "Mean days of the children counted";
    let title = format!("{}: {span}, for children adopted in the period", code.to_uppercase());
    let Some(values) = values else {
        return Group::new(&title, vec![Figure::not_known(format!("{code}{MEAN}"), LABEL)]);
    };
    let counted = || values.iter().filter_map(|(id, days)| Some((*id, days.ok()?)));
    let children = counted().map(|(id, _)| id);
    let children = Figure::of_children(format!("{code}_counted"), "Children counted", children);
    let mean = nearest(counted().map(|(_, days)| days).sum(), children.count);
    let mean = mean.map(|it| number(format!("{code}{MEAN}"), LABEL, it));
    let figures = mean.into_iter().chain([children]).chain(gaps(code, values)).collect();
    Group::new(&title, figures)
}

/// The figures of a measure that is a percentage.
/// If some children cannot be counted it is a range, because those with complete records are not a fair sample.
fn share(code: &str, title: String, [yes, no]: [&str; 2], values: &Values<bool>) -> Group {
    let with = |answer: bool| values.iter().filter(move |it| it.1 == Ok(answer)).map(|it| it.0);
    let yes = Figure::of_children(format!("{code}_yes"), yes, with(true));
    let no = Figure::of_children(format!("{code}_no"), no, with(false));
    let all = values.len() as u64;
    let percent = |end: &str, words: &str, count: u64| {
        let label = format!("{}, per cent{words}", yes.label);
        Some(number(format!("{code}{end}{PERCENT}"), &label, nearest(100 * count, all)?))
    };
    let shares = if yes.count + no.count == all {
        [percent("", "", yes.count), None]
    } else {
        [
            percent("_lowest", " at least", yes.count),
            percent("_highest", " at most", all - no.count),
        ]
    };
    let figures = shares.into_iter().flatten().chain([yes, no]).chain(gaps(code, values));
    Group::new(&title, figures.collect())
}

/// The children without a value, by the reason.
fn gaps<T>(code: &str, values: &Values<T>) -> Vec<Figure> {
    let mut by_reason: BTreeMap<Gap, Vec<CaseId>> = BTreeMap::new();
    for (id, value) in values {
        if let Err(gap) = value {
            by_reason.entry(*gap).or_default().push(*id);
        }
    }
    let figure = |(gap, children): (Gap, Vec<CaseId>)| {
        let (reason, words) = match gap {
            Gap::NoEpisodes => ("no_episodes", "no episodes of care are on record"),
            Gap::NotCovered => ("not_covered", "the imported data does not cover the days"),
            Gap::StartOfCare => ("start_unknown", "the records begin after the start of care"),
            Gap::Moves => ("moves_unknown", "the records do not show every change of carer"),
            Gap::DateOfBirth => ("age_unknown", "the date of birth is missing"),
            Gap::NotPlaced => ("not_placed", "no adoptive placement precedes the order"),
            Gap::FosterCarer => {
                ("fostering_unknown", "the episodes do not show when the adopters began to foster")
            }
            Gap::NoOrder => {
                ("no_order", "the measure leaves out adoptions without a placement order")
            }
            Gap::DayOfOrder => ("order_unknown", "the day of the placement order is missing"),
            Gap::DayOfMatch => ("match_unknown", "the day of the match is missing"),
        };
        Figure::of_children(format!("{code}_{reason}"), format!("Not counted: {words}"), children)
    };
    by_reason.into_iter().map(figure).collect()
}

/// A figure for the days of the period that no imported return covers, since adoptions on those days are missing altogether.
fn not_covered(newest: &CareHistory, period: Period) -> Option<Group> {
    let (coverage, years) = (&newest.coverage, &newest.coverage.episodes);
    let is_missing = |day: &NaiveDate| coverage.run_with(years, *day).is_none();
    let days =
        period.from.iter_days().take_while(|day| *day <= period.to).filter(is_missing).count();
    let label = "Days of the period that no imported return covers; their adoptions may be missing";
    (days > 0 && !years.is_empty())
        .then(|| Group::new("Data", vec![Figure::of_others("days_not_covered", label, days)]))
}

fn number(code: String, label: &str, count: u64) -> Figure {
    Figure { count, ..Figure::of_others(code, label, 0) }
}

/// The quotient, rounded to the nearest whole number.
fn nearest(sum: u64, count: u64) -> Option<u64> {
    (sum + count / 2).checked_div(count)
}
