//! Finds the siblings in care among the children who share a family in an SSD extract.
//!
//! The table has no relationships. A family can be a household or a group of any size, and a person can be in several. So a child
//! gets one family, and is linked only within their own generation.
//!
//! A child's stored row names no other child, and has nothing that follows from the placements of a restricted or adopted one.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use permanence_core::care::{EndReason, FactSource, Placement, Placements, Provider};
use permanence_core::contract::fact;
use sha2::{Digest as _, Sha256};

use super::missing_plans::in_care_since;
use crate::list_facts::{Facts, SourceFact};
use crate::merge::Child;
use crate::ssd::SsdPeriod;

/// An id that more children with cases share is a placeholder, or a group that is not a family.
const MAX_CHILDREN: usize = 15;
/// A child who is so many years younger than the eldest may be the eldest's own child.
const GENERATION: u32 = 13;

/// Whether a child's case is restricted, which decides whether the staff of a sibling may learn of the child.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Openness {
    Open,
    /// The import creates the case, which is open unless the list of restricted records is in doubt.
    New,
    Restricted,
}

/// The children of the files, while they are collected.
#[derive(Debug, Default)]
pub(super) struct Members {
    in_care: Vec<Member>,
    /// The number of children with each id, including those who have left care.
    sizes: BTreeMap<String, usize>,
}

#[derive(Debug, Default)]
pub(crate) struct Families {
    /// The siblings, by the id of their group.
    groups: BTreeMap<String, Vec<Member>>,
    /// The id of each child's group, by reference.
    ids: BTreeMap<String, String>,
    /// Whether an id was not used, because too many children share it.
    pub(crate) has_placeholder: bool,
}

#[derive(Debug)]
struct Member {
    reference: String,
    born_on: NaiveDate,
    families: BTreeSet<String>,
    openness: Openness,
    /// The homes of the current time in care, each with its last day.
    homes: Vec<(Home, Option<NaiveDate>)>,
}

/// The tables do not name carers. Siblings count as living together if all of this is the same.
#[derive(Debug, PartialEq, Eq)]
struct Home {
    started_on: NaiveDate,
    placement: Option<Placement>,
    provider: Option<Provider>,
    provision: Option<String>,
}

impl Members {
    pub(super) fn add(&mut self, child: &Child, openness: Openness, today: NaiveDate) {
        for id in &child.families {
            *self.sizes.entry(id.clone()).or_default() += 1;
        }
        self.in_care.extend(Member::of(child, openness, today));
    }

    pub(super) fn families(self) -> Families {
        let is_usable = |id: &&String| self.sizes.get(*id).is_some_and(|it| *it <= MAX_CHILDREN);
        let mut in_care: BTreeMap<String, usize> = BTreeMap::new();
        for id in self.in_care.iter().flat_map(|it| &it.families).filter(is_usable) {
            *in_care.entry(id.clone()).or_default() += 1;
        }
        let has_placeholder = self.sizes.values().any(|size| *size > MAX_CHILDREN);
        let mut by_family: BTreeMap<&String, Vec<Member>> = BTreeMap::new();
        for member in self.in_care {
            let own = member.families.iter().filter_map(|id| in_care.get_key_value(id));
            if let Some((id, _)) = own.max_by_key(|(id, size)| (**size, *id)) {
                by_family.entry(id).or_default().push(member);
            }
        }
        let mut families = Families { has_placeholder, ..Families::default() };
        for (family, members) in by_family {
            let eldest = members.iter().map(|it| it.born_on).min();
            for member in members {
                let years = eldest.and_then(|eldest| member.born_on.years_since(eldest));
                let id = group_id(family, years >= Some(GENERATION));
                families.ids.insert(member.reference.clone(), id.clone());
                families.groups.entry(id).or_default().push(member);
            }
        }
        families
    }
}

impl Families {
    /// The stored row of a child who is in care and has a family.
    pub(super) fn row(&self, reference: &str, are_new_hidden: bool) -> Option<Vec<SourceFact>> {
        let id = self.ids.get(reference)?;
        let group = self.groups.get(id)?;
        let own = group.iter().find(|it| it.reference == reference)?;
        let is_open = |other: &&Member| match other.openness {
            Openness::Open => true,
            Openness::New => !are_new_hidden,
            Openness::Restricted => false,
        };
        let others = group.iter().filter(|it| it.reference != reference).filter(is_open);
        let mut facts = Facts::default();
        facts.since(None, fact::SIBLING_GROUP_ID, id.as_str());
        facts.known.extend(SsdPeriod::entry(others.filter_map(|it| own.last_with(it)).collect()));
        Some(facts.known)
    }
}

impl Member {
    /// The family of a child who was adopted, and is back in care, may be the birth family.
    fn of(child: &Child, openness: Openness, today: NaiveDate) -> Option<Self> {
        let history = child.history_of(FactSource::Ssd).filter(|_| !child.families.is_empty())?;
        let episodes = &history.episodes;
        let was_adopted = episodes.iter().any(|it| it.end.is_some_and(EndReason::is_adoption));
        if was_adopted || in_care_since(child).is_none() {
            return None;
        }
        let stays = Placements::on(history, today, None).unwrap_or_default().stays;
        let homes = stays.iter().filter_map(|stay| {
            let first = episodes.iter().rfind(|it| it.started_on == stay.started_on)?;
            let home = Home {
                started_on: stay.started_on,
                placement: first.placement,
                provider: first.provider,
                provision: first.provision.clone(),
            };
            Some((home, stay.ended_on))
        });
        Some(Self {
            reference: child.reference.clone(),
            born_on: child.date_of_birth()?,
            families: child.families.clone(),
            openness,
            homes: homes.collect(),
        })
    }

    /// The last time in one home with another child.
    fn last_with(&self, other: &Self) -> Option<SsdPeriod> {
        self.homes.iter().rev().find_map(|(home, own_end)| {
            let (_, other_end) = other.homes.iter().find(|(theirs, _)| theirs == home)?;
            let ended_on = [*own_end, *other_end].into_iter().flatten().min();
            Some(SsdPeriod { started_on: home.started_on, ended_on })
        })
    }
}

/// The id of a group of siblings. It is a digest, because a readable mark of the younger generation would show that an older
/// child is in care.
fn group_id(family: &str, is_younger: bool) -> String {
    let digest = Sha256::digest(format!("{family} {is_younger}"));
    format!("{:016X}", u64::from_be_bytes(digest.first_chunk().copied().unwrap_or_default()))
}
