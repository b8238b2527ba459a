//! Reads Annex A list 8, the looked-after children, into facts.

use chrono::NaiveDate;
use permanence_core::PermanenceOption;
use permanence_core::care::{Leaver, LegalStatus, PlacementGroup, provider_type};
use serde_json::json;

use super::words::{self, Ending};
use super::{born, family, happened, left};
use crate::list_facts::Facts;
use crate::plans::PlanReading;
use crate::records::{Cell, Cells};
use crate::report::{Action, Rule};
use crate::unread::Dependents;

const STARTED: &str = "DATE_STARTED_TO_BE_LOOKED_AFTER";
const CEASED: &str = "DATE_CEASED_TO_BE_LOOKED_AFTER";
const REASON: &str = "REASON_CEASED_TO_BE_LOOKED_AFTER";
const STATUS: &str = "CHILD_S_LEGAL_STATUS";
const STATUS_SINCE: &str = "START_DATE_OF_CURRENT_LEGAL_STATUS";
const REVIEW: &str = "DATE_OF_LATEST_STATUTORY_REVIEW";
const PLAN: &str = "WHAT_IS_THE_PERMANENCE_PLAN_FOR_THIS_CHILD";
const PLACED: &str = "START_DATE_OF_MOST_RECENT_PLACEMENT";
const PLACEMENT: &str = "PLACEMENT_TYPE";
const PROVIDER: &str = "PLACEMENT_PROVIDER";
const PLACEMENTS: &str = "NUMBER_OF_PLACEMENTS_IN_THE_LAST_12_MONTHS";
/// It is read only to find the newest of a child's rows.
pub(crate) const VISITED: &str = "DATE_OF_LAST_SOCIAL_WORK_VISIT";

/// The columns whose dates change over time, and so show which of two extracts is newer.
pub(crate) const MOVING_DATES: [&str; 6] = [STARTED, CEASED, STATUS_SINCE, REVIEW, PLACED, VISITED];

/// Columns that are used if they can be read. A fault in them refuses no row and no list.
pub(crate) const HINTS: [&str; 4] = [PLACEMENTS, VISITED, super::FAMILY, crate::ssd::ADMITTED];

/// The columns that have a value for most children.
pub(crate) const USUALLY_FILLED: [&str; 4] = [STATUS, REVIEW, PLAN, PLACEMENT];

/// The facts that depend on each column.
pub(crate) const DEPENDENTS: Dependents = &[
    (
        STATUS,
        &[
            "legal_status",
            "placement_order_on",
            "interim_care_order_on",
            "looked_after_before_remand",
        ],
    ),
    (STATUS_SINCE, &["placement_order_on", "interim_care_order_on", "looked_after_before_remand"]),
    (
        PLACEMENT,
        &[
            "placement_type",
            "placed_for_adoption_on",
            "provider_type",
            "matched",
            "short_break_placement_type",
        ],
    ),
    (PLACED, &["placement_started_on", "placed_for_adoption_on"]),
    (PROVIDER, &["provider_type"]),
    (REVIEW, &["reviews", "reviews_known_from", "reviews_known_to", "short_breaks_reviewed_on"]),
    (PLAN, &["has_permanence_plan", "option", "plan_is_order_for_carers"]),
];

/// The facts of a row. Returns `None` if the row cannot be used; the report then has an issue for it.
pub(crate) fn looked_after(cells: &mut Cells<'_>) -> Option<Facts> {
    let started = cells.required_day(STARTED, Rule::ListStartInvalid)?;
    let ceased = cells.day(CEASED);
    // An unreadable end date is not a missing one: the child would look as if still in care today.
    if ceased == Cell::Unusable {
        return cells.refuse(Rule::ListEndInvalid, CEASED);
    }
    let mut facts = Facts::default();
    born(&mut facts, cells);
    let ending = words::ending(cells.text(REASON));
    let ended_on = happened(cells, CEASED, ceased.value());
    let fits = ended_on.is_none_or(|day| end_fits(&facts, day, cells));
    match ended_on {
        Some(day) if day < started => return cells.refuse(Rule::ListEndInvalid, CEASED),
        Some(_) if ending == Ending::NotStated => {
            return cells.refuse(Rule::ListEndWithoutReason, REASON);
        }
        Some(day) if ending != Ending::NextEpisode && fits => {
            let order = match ending {
                Ending::Order(order) => Some(order),
                _ => None,
            };
            left(&mut facts, day, order);
            // A review after the end of care suggests that the end is a mistake.
            if let Cell::Value(on) = cells.day(REVIEW)
                && on > day
                && Some(on) <= cells.drawn_on()
            {
                facts.since(Some(on), "reviews", json!([{ "reviewOn": on }]));
            }
            return Some(facts);
        }
        _ => {}
    }
    let status = coded(cells, STATUS, Rule::ListLegalStatusUnknown, words::legal_status);
    if status.is_some_and(LegalStatus::is_short_breaks) {
        short_breaks(&mut facts, started, cells);
        return Some(facts);
    }
    facts.since(Some(started), "looked_after", true);
    facts.day("became_looked_after_on", started);
    facts.none(Some(started), &PermanenceOption::order_facts());
    legal_status(&mut facts, status, started, cells);
    placement(&mut facts, started, cells);
    review(&mut facts, started, cells);
    plan(&mut facts, started, cells);
    placement_count(&mut facts, cells);
    family(&mut facts, cells);
    // The child is still in care by law, but the list knows nothing after that day.
    facts.known.iter_mut().for_each(|fact| fact.known_on = ended_on.filter(|_| !fits));
    Some(facts)
}

/// Whether the reason for leaving care fits the other cells of the row.
fn end_fits(facts: &Facts, left_on: NaiveDate, cells: &Cells<'_>) -> bool {
    let born = facts.known.iter().find(|it| it.name == "date_of_birth");
    let born = born.and_then(|it| it.value.as_str()?.parse().ok());
    let home = words::placement(cells.text(PLACEMENT)).map(|it| it.group);
    let child = Leaver::new(born, left_on, words::legal_status(cells.text(STATUS)), home);
    words::end_reason(cells.text(REASON)).is_none_or(|reason| reason.fits(&child))
}

fn coded<T>(
    cells: &mut Cells<'_>,
    column: &str,
    rule: Rule,
    read: fn(&str) -> Option<T>,
) -> Option<T> {
    let text = cells.text(column);
    let value = read(text);
    if value.is_none() && !text.is_empty() {
        cells.note(rule, Action::ValueNotUsed, column);
    }
    value
}

/// The time limits of permanence policies do not apply to a child who lives at home and has short breaks.
fn short_breaks(facts: &mut Facts, started: NaiveDate, cells: &mut Cells<'_>) {
    let since = Some(started);
    facts.since(since, "looked_after", false);
    facts.since(since, "legal_status", "short_breaks");
    let nothing =
        ["became_looked_after_on", "placement_type", "placement_started_on", "placement_order_on"];
    facts.none(since, &nothing);
    facts.day_or_earlier("short_breaks_started_on", started);
    if let Some(kind) = words::placement(cells.text(PLACEMENT)).and_then(|it| it.group.fact()) {
        facts.since(since, "short_break_placement_type", kind);
    }
    if let Some(reviewed) = reviewed_on(cells) {
        facts.day("short_breaks_reviewed_on", reviewed);
    }
}

fn legal_status(
    facts: &mut Facts,
    status: Option<LegalStatus>,
    started: NaiveDate,
    cells: &mut Cells<'_>,
) {
    let since = cells.day_or_none(STATUS_SINCE, Rule::ListLegalStatusSinceInvalid);
    let Some(status) = status else { return };
    // If the status has no start date, it is only known to apply on the day of the list.
    let from = since.or_else(|| cells.drawn_on()).map(|day| day.max(started));
    facts.since(from, "legal_status", status.fact());
    match (status, since) {
        (LegalStatus::PlacementOrder, Some(since)) => facts.day("placement_order_on", since),
        (LegalStatus::PlacementOrder, None) => {}
        _ => facts.none(from, &["placement_order_on"]),
    }
    match (status, since) {
        (LegalStatus::InterimCareOrder, Some(day)) => {
            facts.day_or_earlier("interim_care_order_on", day.max(started));
        }
        // The few days before a remand may be detention by the police.
        (LegalStatus::Remand, Some(day)) if (day - started).num_weeks() > 0 => {
            facts.since(from, "looked_after_before_remand", true);
        }
        _ => {}
    }
}

fn placement(facts: &mut Facts, started: NaiveDate, cells: &mut Cells<'_>) {
    let home = coded(cells, PLACEMENT, Rule::ListPlacementUnknown, words::placement);
    let provider = coded(cells, PROVIDER, Rule::ListProviderUnknown, words::provider);
    let since = cells.day_or_none(PLACED, Rule::ListPlacedInvalid);
    if home.is_some_and(|home| home.group == PlacementGroup::Temporary) {
        // A temporary placement: the list does not show where the child usually lives.
        return;
    }
    let since = since.map(|day| day.max(started));
    if let Some(day) = since {
        facts.day_or_earlier("placement_started_on", day);
    }
    let Some(home) = home else { return };
    let from = since.or_else(|| cells.drawn_on());
    facts.since(from, "placement_type", home.group.fact());
    match (home.group, since) {
        (PlacementGroup::Adoptive, Some(day)) => {
            facts.day_or_earlier("placed_for_adoption_on", day)
        }
        (PlacementGroup::Adoptive, None) => {}
        _ => facts.none(from, &["placed_for_adoption_on"]),
    }
    if let Some(value) = provider_type(home.group, provider) {
        facts.since(from, "provider_type", value.to_json());
    }
    if let Some(long_term) = home.long_term {
        facts.since(from, "matched", long_term);
    }
}

/// The day of the latest review, unless the review is only booked.
fn reviewed_on(cells: &mut Cells<'_>) -> Option<NaiveDate> {
    let on = cells.day_or_none(REVIEW, Rule::ListReviewInvalid)?;
    if on > cells.drawn_on()? {
        cells.note(Rule::ReviewBooked, Action::ValueNotUsed, REVIEW);
        return None;
    }
    Some(on)
}

fn review(facts: &mut Facts, started: NaiveDate, cells: &mut Cells<'_>) {
    let (on, Some(drawn_on)) = (reviewed_on(cells), cells.drawn_on()) else { return };
    // A review before this period of care does not count for it.
    let since = on.map_or(started, |on| on.max(started));
    if on == Some(since) {
        facts.since(on, "reviews", json!([{ "reviewOn": on }]));
        facts.since(on, "reviews_known_from", json!(on));
    } else if on.is_some() || cells.is_left_empty(REVIEW) {
        facts.since(Some(since), "reviews", json!([]));
    } else {
        return;
    }
    facts.since(Some(since), "reviews_known_to", json!(drawn_on));
}

fn plan(facts: &mut Facts, started: NaiveDate, cells: &mut Cells<'_>) {
    let plan = if cells.is_left_empty(PLAN) { PlanReading::NoPlan } else { cells.plan(PLAN) };
    plan.add_to(facts, if plan == PlanReading::NoPlan { Some(started) } else { cells.drawn_on() });
}

/// Reads the number of placements. If it cannot be read, the moves are "not checked". One placement means no move, and needs no
/// fact.
fn placement_count(facts: &mut Facts, cells: &Cells<'_>) {
    if let Ok(count @ 2..) = cells.text(PLACEMENTS).trim_end_matches(".0").parse::<u8>() {
        facts.since(cells.drawn_on(), "placements_in_twelve_months", count);
    }
}
