//! Finds the siblings among the children whom a caller sees, so that their rows stand together.
//!
//! Children are siblings if they share an identifier, if a record of one names the reference of the other, or if they were
//! booked as one item. A hidden child links no one.

use std::collections::HashMap;

use itertools::Itertools as _;
use permanence_cases::care_events::kinds::CareEventKind;
use permanence_cases::facts::sheet::Sheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{AnyId, CaseId, ItemId};

use super::lists::{Entry, Weekly};
use super::store::joint_bookings;

/// What the records of a child say about siblings.
#[derive(Default)]
pub(crate) struct SiblingLinks {
    group: Option<String>,
    /// The id of each sibling event, with the council's reference for that sibling.
    people: Vec<(AnyId, String)>,
}

#[derive(PartialEq, Eq, Hash)]
enum Link<'a> {
    Group(&'a str),
    Reference(&'a str),
    Item(ItemId),
}

/// The families, as a union-find structure: each child points to a sibling, and the last child of the chain identifies
/// the family.
#[derive(Default)]
pub(super) struct Families(HashMap<CaseId, CaseId>);

impl SiblingLinks {
    pub(super) fn of(sheet: &Sheet<'_>) -> Self {
        let events =
            sheet.child.events.iter().filter(|it| it.kind == CareEventKind::Sibling.as_str());
        Self {
            group: sheet
                .value("sibling_group_id")
                .and_then(|it| Some(it.to_text()?.to_uppercase())),
            people: events
                .filter_map(|it| {
                    Some((it.id.untyped(), it.details.get("person")?.as_str()?.to_owned()))
                })
                .collect(),
        }
    }
}

impl Families {
    /// Groups the children of the lists into families. A child with sealed records is left out, because a sibling
    /// would reveal the birth family.
    pub(super) async fn load(
        context: &CouncilContext,
        lists: &Weekly,
    ) -> Result<Self, ServiceError> {
        let read =
            context.work().list(async |conn, caller| joint_bookings(conn, &caller.council).await);
        let items = read.await?.into_iter().into_group_map();
        let seal = context.work().seal().await?;
        let children = || lists.children().filter(|it| seal.up_to(it.case.id).is_none());
        let mut firsts: HashMap<Link<'_>, CaseId> =
            children().map(|it| (Link::Reference(&it.case.reference), it.case.id)).collect();
        let mut families = Self::default();
        for Entry { case, kin, .. } in children() {
            let named = kin.people.iter().filter(|(id, _)| !seal.hides(*id));
            let mut others =
                named.filter_map(|(_, it)| firsts.get(&Link::Reference(it)).copied()).collect_vec();
            let booked = items.get(&case.id).into_iter().flatten().copied().map(Link::Item);
            let shared = booked.chain(kin.group.as_deref().map(Link::Group));
            others.extend(shared.map(|link| *firsts.entry(link).or_insert(case.id)));
            for other in others {
                let (own, other) = (families.of(case.id), families.of(other));
                families.0.extend((own != other).then_some((own, other)));
            }
        }
        Ok(families)
    }

    pub(super) fn of(&self, child: CaseId) -> CaseId {
        std::iter::successors(Some(child), |it| self.0.get(it).copied()).last().unwrap_or(child)
    }

    /// Reorders rows so that siblings directly follow the first child of their family.
    pub(super) fn together<T>(&self, rows: Vec<T>, child: impl Fn(&T) -> CaseId) -> Vec<T> {
        let mut places = HashMap::new();
        let placed = rows
            .into_iter()
            .enumerate()
            .map(|(at, row)| (*places.entry(self.of(child(&row))).or_insert(at), row));
        placed.sorted_by_key(|(place, _)| *place).map(|(_, row)| row).collect()
    }
}

impl Weekly {
    /// A child's brothers and sisters among these children.
    pub(super) fn siblings<'a>(&'a self, child: &'a Entry) -> impl Iterator<Item = &'a Entry> {
        let (families, id) = (&self.families, child.case.id);
        let has_any = families.0.contains_key(&id) || families.0.values().contains(&id);
        let others = has_any.then(|| self.children()).into_iter().flatten();
        others.filter(move |it| it.case.id != id && families.of(it.case.id) == families.of(id))
    }
}
