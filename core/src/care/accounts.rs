//! Merges what several sources say about one child. Each source gives an [`Account`]: its values for some facts. For each fact
//! one value is chosen for the rules, and the others stay visible beside it.
//!
//! Of two sources, the higher one in this order takes precedence:
//! 1. care events that were recorded through the API;
//! 2. the source with the later date;
//! 3. for the same date, the order of [`FactSource`].
//!
//! Facts that belong together ([`GROUPS`]) come from one source. Another source fills in what that one leaves out, if
//! the two agree on every fact that both give: an old type of placement says nothing about a newer placement.
//!
//! A date that may in truth be earlier is replaced by an earlier date from another source, if that source's data
//! reaches the later day. It becomes exact if another source has the same date as exact.

mod last_days;
mod outdated;
mod reviews;

use std::collections::BTreeMap;

use chrono::NaiveDate;
use compact_str::CompactString;
use serde::{Deserialize, Serialize};

pub use self::last_days::last_days;
use super::{CareFacts, CareValue};

/// A source of facts about a child. If all else is equal, the first one takes precedence.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum FactSource {
    /// Care events that were recorded through the API.
    Api,
    /// The statutory return (SSDA903).
    Ssda903,
    /// Rows named as in the Standard Safeguarding Dataset.
    Ssd,
    /// The payload of the department's API for children's social care.
    CscApi,
    /// The lists that Ofsted asks for (Annex A).
    AnnexA,
    /// Forms that were submitted through the API.
    Form,
    /// Bookings on a panel, and its decisions.
    Panel,
}

impl FactSource {
    /// The sources of care events and lists, in order.
    pub const ALL: [Self; 5] = [Self::Api, Self::Ssda903, Self::Ssd, Self::CscApi, Self::AnnexA];

    /// The code under which its records and facts are stored.
    #[must_use]
    pub const fn as_str(self) -> &'static str {
        match self {
            Self::Api => "api",
            Self::Ssda903 => "ssda903",
            Self::Ssd => "ssd",
            Self::CscApi => "csc_api",
            Self::AnnexA => "annex_a",
            Self::Form => "form",
            Self::Panel => "panel",
        }
    }

    /// Whether the source is imported, so that its data ends on some day. The council's own records are always current.
    pub const fn is_import(self) -> bool {
        !matches!(self, Self::Api | Self::Form | Self::Panel)
    }

    /// The import source with this code. Any other code names a caller of the API.
    #[must_use]
    pub fn of(source: &str) -> Self {
        let mut imports = Self::ALL.into_iter();
        imports.find(|teller| teller.as_str() == source).unwrap_or(Self::Api)
    }
}

/// One fact as given by one source.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct SourcedValue {
    /// The value.
    pub value: CareValue,
    /// The day as of which the source gives it.
    pub known_on: NaiveDate,
    /// Whether the true date may be earlier.
    pub may_be_earlier: bool,
}

/// The name of a fact in snake case. A council's dictionary need not have it.
pub type FactKey = CompactString;

/// The value that is used for each fact.
pub type SettledFacts = BTreeMap<FactKey, ChosenFact>;

/// The facts that one source gives.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Account {
    /// The source.
    pub by: FactSource,
    /// Its facts.
    pub facts: BTreeMap<FactKey, SourcedValue>,
}

/// A fact with the value that is used.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ChosenFact {
    /// The source of the value.
    pub by: FactSource,
    /// The value.
    pub sourced: SourcedValue,
}

/// Groups of facts that belong together.
pub const GROUPS: [&[&str]; 4] = [
    &[
        "looked_after",
        "became_looked_after_on",
        "adoption_order_on",
        "special_guardianship_order_on",
        "child_arrangements_order_on",
    ],
    &["legal_status", "placement_order_on", "placement_order_revoked_on"],
    &[
        "placement_type",
        "placement_started_on",
        "placed_for_adoption_on",
        "provider_type",
        "matched",
    ],
    &["shobpa_decision", "shobpa_decision_on"],
];

impl Account {
    /// The facts of a history, as of the last day that its source covers. Facts based on a record without a file are
    /// attributed to [`FactSource::Api`].
    #[must_use]
    pub fn of_history(by: FactSource, facts: &CareFacts, known_on: NaiveDate) -> Vec<Self> {
        let mut accounts = [by, FactSource::Api].map(|by| Self { by, facts: BTreeMap::new() });
        for (name, fact) in facts.iter() {
            // The facts on the period for which reviews are known get the same source as the list of reviews.
            let shown_by = match reviews::NAMES.contains(&name) {
                true => facts.get(reviews::LIST),
                false => Some(fact),
            };
            let source = shown_by.and_then(|fact| fact.source.as_ref());
            let by_hand = source.is_some_and(|source| source.file.is_none());
            let sourced = SourcedValue {
                value: fact.value.clone(),
                known_on,
                may_be_earlier: fact.may_be_earlier,
            };
            let [imported, recorded] = &mut accounts;
            let account = if by_hand { recorded } else { imported };
            account.facts.insert(FactKey::const_new(name), sourced);
        }
        let is_told = |account: &Self| !account.facts.is_empty();
        accounts.into_iter().filter(is_told).collect()
    }

    /// Notes that the source has every review from its first one up to this day, because it would have listed a later review.
    pub fn knows_reviews_to(&mut self, day: NaiveDate) {
        if let Some(list) = self.facts.get(reviews::LIST) {
            let sourced = SourcedValue { value: day.into(), ..list.clone() };
            self.facts.insert(reviews::TO.into(), sourced);
        }
    }

    /// Whether this source shows a return to care: a time in care that began after the end that another source shows. If both
    /// sources have the same date, this one then counts as the newer.
    fn shows_return(&self, accounts: &[Self]) -> bool {
        const ENDS: [&str; 4] = [
            "left_care_on",
            "adoption_order_on",
            "special_guardianship_order_on",
            "child_arrangements_order_on",
        ];
        let date = |account: &Self, name: &str| account.facts.get(name)?.value.day();
        let left = accounts.iter().filter(|it| {
            it.facts.get("looked_after").is_some_and(|sourced| sourced.value == false)
        });
        let ended_on = left.flat_map(|it| ENDS.map(|name| date(it, name))).flatten().max();
        ended_on.is_some() && date(self, "became_looked_after_on") > ended_on
    }

    /// The date of the latest of these facts.
    fn latest(&self, names: &[&str]) -> Option<NaiveDate> {
        let days = names.iter().filter_map(|name| self.facts.get(*name));
        days.map(|sourced| sourced.known_on).max()
    }
}

/// The value to use for each fact that any source gives.
#[must_use]
pub fn settle(accounts: &[Account]) -> SettledFacts {
    let mut all: Vec<(&FactKey, FactSource, &SourcedValue)> = Vec::new();
    for account in accounts {
        all.extend(account.facts.iter().map(|(name, sourced)| (name, account.by, sourced)));
    }
    all.sort_by_key(|(name, ..)| *name);
    let mut chosen = Vec::with_capacity(all.len());
    for same in all.chunk_by(|one, other| one.0 == other.0) {
        match *same {
            [(name, ..), ..] if is_merged(name) => {}
            [(name, by, sourced)] => {
                chosen.push((name.clone(), ChosenFact { by, sourced: sourced.clone() }));
            }
            [(name, ..), ..] => {
                chosen.extend(choose(accounts, &[name]).into_iter().map(|it| (name.clone(), it.1)));
            }
            [] => {}
        }
    }
    let mut settled = SettledFacts::from_iter(chosen);
    for (name, fact) in GROUPS.iter().flat_map(|group| choose(accounts, group)) {
        settled.insert(FactKey::const_new(name), fact);
    }
    reviews::add(&mut settled, accounts);
    outdated::correct(&mut settled);
    last_days::add(&mut settled, accounts);
    settled
}

/// Whether a fact is chosen together with others: it is in a group, or about the reviews.
fn is_merged(name: &str) -> bool {
    GROUPS.iter().any(|group| group.contains(&name)) || reviews::NAMES.contains(&name)
}

/// The accounts that give any of these facts, in order of precedence.
fn ranked<'a>(accounts: &'a [Account], names: &[&str]) -> Vec<&'a Account> {
    let mut telling: Vec<(NaiveDate, &Account)> =
        accounts.iter().filter_map(|account| Some((account.latest(names)?, account))).collect();
    let rank = |(day, account): &(NaiveDate, &Account)| {
        (account.by != FactSource::Api, std::cmp::Reverse(*day))
    };
    let on_one_day = |account: &Account| (!account.shows_return(accounts), account.by);
    telling.sort_by(|one, other| {
        rank(one).cmp(&rank(other)).then_with(|| on_one_day(one.1).cmp(&on_one_day(other.1)))
    });
    telling.into_iter().map(|(_, account)| account).collect()
}

/// Chooses the values for a group of facts that must come from one source.
fn choose<'n>(accounts: &[Account], names: &[&'n str]) -> Vec<(&'n str, ChosenFact)> {
    let mut group: Vec<(&str, ChosenFact)> = Vec::new();
    for account in ranked(accounts, names) {
        let given = |name: &&'n str| Some((*name, account.facts.get(*name)?));
        let agrees = |(name, counts): &(&str, ChosenFact)| {
            account.facts.get(*name).is_none_or(|other| agree(&counts.sourced, other))
        };
        if !group.iter().all(agrees) {
            continue;
        }
        for (name, other) in names.iter().filter_map(given) {
            let chosen = || ChosenFact { by: account.by, sourced: other.clone() };
            match group.iter_mut().find(|(own, _)| *own == name) {
                Some((_, counts)) if counts.sourced.value == other.value => {
                    counts.sourced.may_be_earlier &= other.may_be_earlier;
                }
                Some((_, counts))
                    if counts.sourced.may_be_earlier && precedes(other, &counts.sourced) =>
                {
                    *counts = chosen();
                }
                Some(_) => {}
                None => group.push((name, chosen())),
            }
        }
    }
    group
}

/// Whether two sources can both be right.
fn agree(counts: &SourcedValue, other: &SourcedValue) -> bool {
    counts.value == other.value
        || (counts.may_be_earlier && precedes(other, counts))
        || (other.may_be_earlier
            && counts.value.day().is_some_and(|it| Some(it) < other.value.day()))
}

/// Whether `other` gives an earlier date than the chosen value, and its data reaches as far as the chosen date.
fn precedes(other: &SourcedValue, counts: &SourcedValue) -> bool {
    match (other.value.day(), counts.value.day()) {
        (Some(earlier), Some(later)) => earlier < later && later <= other.known_on,
        _ => false,
    }
}

#[cfg(test)]
mod tests;
