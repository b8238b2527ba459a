//! Removes the typed values that this week's lists do not need, such as the accepted delay of a finding that has ended. Each
//! value stays, is added to the child's note, or is reported with the reason for dropping it.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_core::Certainty;
use permanence_core::weekly::{Basis, Reason};
use permanence_drift::weekly::lists::{Entry, Weekly};
use permanence_drift::weekly::notes::{Delay, latest_review_date};
use permanence_drift::weekly::words::why_not_accepted;

use super::{Field, TypedValues};

pub(in crate::cli::report) fn settle(typed: &mut TypedValues, lists: &Weekly) {
    let children: HashMap<&str, &Entry> =
        lists.children().map(|it| (&*it.case.reference, it)).collect();
    let as_of = lists.window.as_of;
    for delay in std::mem::take(&mut typed.overtaken) {
        // The files have been corrected since this morning's report.
        if overtaken(&delay, children.get(&*delay.reference).copied()).is_none() {
            typed.add_delay(&delay);
        } else {
            typed.overtaken.push(delay);
        }
    }
    for delay in typed.delays() {
        let child = children.get(&*delay.reference).copied();
        let key = |field: fn(_) -> Field| (delay.reference.clone(), field(delay.matters.clone()));
        let reasons = reasons(&delay, child);
        let may_apply = delay.matters.iter().any(|it| child.is_none_or(|own| own.may_have(it)));
        if delay.accepted_until <= Some(as_of) {
            typed.values.remove(&key(Field::Until));
        } else if let Some(why) = overtaken(&delay, child) {
            typed.values.remove(&key(Field::Until));
            typed
                .values
                .entry(key(Field::Reason))
                .and_modify(|it| it.text = format!("{} ({why})", it.text));
            typed.overtaken.push(delay);
        } else if reasons.is_empty() && !may_apply {
            for field in [Field::Until, Field::Reason] {
                typed.drop_value(key(field), "The delay that it accepted has ended.", false);
            }
        } else if !reasons.is_empty() && reasons.iter().all(|it| it.accepted_until.is_none()) {
            let why = match reasons.iter().all(|it| it.certainty == Certainty::CannotBeKnown) {
                true => "A gap in the records must be corrected. No delay was accepted.",
                false if reasons.iter().any(|it| it.basis == Basis::Law) => {
                    "A time limit of the law has passed, and this date does not cover it. Accept the delay again in the child's row."
                }
                false => "This finding cannot be accepted.",
            };
            typed.drop_value(key(Field::Until), why, true);
        }
    }
    for ((reference, field), value) in typed.values.clone() {
        if let Field::Reason(matters) = &field
            && typed.text(&reference, Field::Until(matters.clone())).is_empty()
        {
            typed.values.remove(&(reference.clone(), field));
            typed.add(&reference, Field::Note, &value.text, value.on);
        }
    }
    for (key, value) in typed.values.clone() {
        // One faulty export must lose nothing.
        let why = match children.get(&*key.0).filter(|it| !it.is_out_of_sight()) {
            _ if matches!(key.1, Field::Until(_) | Field::Reason(_)) => continue,
            None if as_of > latest_review_date(value.on) => {
                "It is a year old, and the files do not have the child."
            }
            Some(child) if !child.is_listed => "The child has left care.",
            Some(child) if !matches!(key.1, Field::Answer(_)) && !child.is_on_a_list() => {
                "The child is no longer on a list."
            }
            _ => continue,
        };
        typed.drop_value(key, why, false);
    }
}

fn overtaken(delay: &Delay, child: Option<&Entry>) -> Option<&'static str> {
    let found = child?.overtaken.iter().find(|it| delay.matters.contains(&it.0));
    found.map(|(_, why)| why_not_accepted(*why))
}

pub(super) fn reasons<'a>(delay: &Delay, child: Option<&'a Entry>) -> Vec<&'a Reason> {
    let all = child.into_iter().flat_map(Entry::matters).map(|(_, reason)| reason);
    all.filter(|it| delay.matters.contains(&it.matter)).collect_vec()
}
