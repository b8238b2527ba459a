//! Gives an invented child their reviews, some days before the law requires them.

use chrono::NaiveDate;
use permanence_core::calendar::working_days::is_working_day;

use super::months_after;
use crate::invented::chance::Chance;
use crate::invented::life::Life;
use crate::invented::{after, before};

/// Adds the reviews up to this day. The next one is then due more than three days later.
pub(super) fn hold(life: &mut Life, until: NaiveDate, chance: &mut Chance) {
    while let Some(due) = next_due(life) {
        let mut day = working_day(before(due, chance.between(3, 12)));
        // A review on the day of an order or a move could count as before it or as after it.
        if [life.placement_order_on(), life.placed_for_adoption_on()].contains(&Some(day)) {
            day = working_day(before(day, 1));
        }
        if day > until || life.reviews.last().is_some_and(|last| day <= *last) {
            return;
        }
        life.reviews.push(day);
    }
}

/// Adds the reviews up to this day, the last of them in the three weeks before it. Returns the day of that one.
pub(super) fn hold_last(life: &mut Life, until: NaiveDate, chance: &mut Chance) -> NaiveDate {
    hold(life, until, chance);
    if life.reviews.last().is_none_or(|last| *last < before(until, 21)) {
        life.reviews.push(working_day(until));
    }
    life.reviews.last().copied().unwrap_or(until)
}

/// This day, or the last working day before it.
pub(super) fn working_day(day: NaiveDate) -> NaiveDate {
    (0..7).map(|days| before(day, days)).find(|day| is_working_day(*day)).unwrap_or(day)
}

/// The earliest limit under regulation 33 of the Care Planning Regulations and 36 of the Adoption Agencies Regulations.
fn next_due(life: &Life) -> Option<NaiveDate> {
    let since = |day| life.reviews.split_at(life.reviews.partition_point(|held| *held <= day)).1;
    // The reviews after coming into care and after a placement for adoption both begin at four weeks,
    // which are never more than 20 working days.
    let series = |start| match since(start) {
        [] => after(start, 28),
        [first] => months_after(*first, 3),
        [.., last] => months_after(*last, 6),
    };
    let order = life.placement_order_on().filter(|day| since(*day).is_empty());
    let starts = [Some(life.started_on()), life.placed_for_adoption_on()];
    starts.into_iter().flatten().map(series).chain(order.map(|day| months_after(day, 3))).min()
}
