//! Keeps a mistake that a user corrected in one source from returning through another. The sources are extracts of the
//! same case system, so they usually share its mistakes.

use permanence_core::care::{Account, CareValue, FactSource, GROUPS};
use permanence_core::contract::fact;

/// Removes a corrected mistake from the accounts of the other imports. `wrong` is the account of the corrected source
/// as it was before the correction.
pub(super) fn overrule(accounts: &mut [Account], wrong: &Account) {
    let Some(right) = accounts.iter().find(|it| it.by == wrong.by).cloned() else { return };
    let is_other = |it: &&mut Account| it.by != wrong.by && it.by != FactSource::Api;
    for other in accounts.iter_mut().filter(is_other) {
        let is_mistaken = |name: &&str| {
            let given = value(wrong, name);
            given.is_some() && given != value(&right, name) && given == value(other, name)
        };
        // If the end of care was the mistake, the other source has no legal status or placement either.
        let has_left = is_mistaken(&fact::LOOKED_AFTER);
        let groups = GROUPS.into_iter().filter(|group| {
            (has_left || group.iter().any(is_mistaken)) && !has_news(other, wrong, group)
        });
        for name in groups.flatten().collect::<Vec<_>>() {
            other.facts.remove(*name);
        }
        if let Some(CareValue::List(held)) =
            other.facts.get_mut(fact::REVIEWS).map(|it| &mut it.value)
        {
            held.retain(|review| !has_review(wrong, review) || has_review(&right, review));
        }
    }
}

fn value<'a>(account: &'a Account, name: &str) -> Option<&'a CareValue> {
    account.facts.get(name).map(|sourced| &sourced.value)
}

/// Whether one of these facts has a date that the corrected source could not know yet.
fn has_news(other: &Account, corrected: &Account, names: &[&str]) -> bool {
    let known_to = corrected.facts.values().map(|sourced| sourced.known_on).max();
    let day = |name: &&str| value(other, name)?.day();
    names.iter().any(|name| day(name) > known_to)
}

fn has_review(account: &Account, review: &CareValue) -> bool {
    let day = |review: &CareValue| review.review().map(|it| it.on);
    let held = value(account, fact::REVIEWS).and_then(CareValue::as_list);
    held.into_iter().flatten().any(|it| day(it) == day(review))
}
