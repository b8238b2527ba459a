//! Selects and sorts the rows that a request for the weekly list asks for. They are in the list's own order, or in the
//! order for a meeting, with the most serious child and reason first.

use itertools::Itertools as _;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Rank, Reason, WaitState};
use permanence_store::ids::CaseId;
use serde::{Deserialize, Serialize};

use super::gravity::{self, BY_DEADLINE, BY_GRAVITY, Urgency};
use super::lists::{Entry, ListKind, Row, Weekly};
use super::own_work::OwnWork;

/// The sort key of a row, which is also its cursor. It ends with the child's reference.
#[derive(PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(untagged)]
pub(super) enum RowKey {
    Own(Rank, String),
    /// Whether the step is a colleague's, and the urgency of the main reason.
    Gravity(bool, Urgency, String),
}

/// Which rows and reasons a request asks for.
pub(super) struct RowChoice<'a> {
    pub list: ListKind,
    pub fact: Option<&'a str>,
    pub matter: Option<&'a str>,
    /// The caller's own children and posts. It is set only for the list `to_do`.
    pub reader: Option<&'a OwnWork>,
    pub policy: &'a Policy,
    pub sibling_of: Option<CaseId>,
    /// Whether the most serious rows come first. The filters `matter` and `sibling_of` need this order, and only its
    /// rows name their siblings.
    pub is_by_gravity: bool,
}

impl RowChoice<'_> {
    /// The order of the rows, in words.
    pub(super) const fn order(&self) -> &'static str {
        if self.is_by_gravity { gravity::RULE } else { Rank::RULE }
    }

    fn admits(&self, reason: &Reason) -> bool {
        self.fact.is_none_or(|fact| reason.missing.iter().any(|it| it == fact))
            && self.matter.is_none_or(|matter| reason.matter == *matter)
    }
}

impl Weekly {
    /// The first of the chosen rows after a key.
    pub(super) fn chosen_rows<'a>(
        &'a self,
        choice: &RowChoice<'_>,
        after: Option<&RowKey>,
        limit: usize,
    ) -> Vec<(RowKey, Row<'a>)> {
        let in_own_order = |rows: Vec<Row<'a>>| -> Vec<(RowKey, Row<'a>)> {
            let key = |(rank, reference): (Rank, &str)| RowKey::Own(rank, reference.to_owned());
            rows.into_iter().map(|row| (key(row.key()), row)).collect()
        };
        let all = match (choice.fact, after) {
            _ if choice.is_by_gravity => self.gravest_first(choice),
            (Some(fact), _) => in_own_order(self.lacking(choice.list, fact)),
            (None, Some(RowKey::Own(rank, reference))) => {
                in_own_order(self.rows_after(choice.list, Some(&(*rank, reference.clone())), limit))
            }
            (None, _) => in_own_order(self.rows_after(choice.list, None, limit)),
        };
        let is_sibling = |row: &Row<'_>| {
            choice.sibling_of.is_none_or(|id| self.siblings(row.child).any(|it| it.case.id == id))
        };
        let rest = all.into_iter().filter(|(key, row)| Some(key) > after && is_sibling(row));
        rest.take(limit).collect()
    }

    fn gravest_first<'a>(&'a self, choice: &RowChoice<'_>) -> Vec<(RowKey, Row<'a>)> {
        let rows = match choice.fact {
            _ if choice.list.is_combined() => self.rows_with(|child| self.combined(child, choice)),
            Some(fact) => self.lacking(choice.list, fact),
            None => self.rows(choice.list),
        };
        let order = if choice.list == ListKind::ToDo { &BY_DEADLINE } else { &BY_GRAVITY };
        let placed = rows.into_iter().filter_map(|mut row| {
            let (child, as_of) = (row.child, self.window.as_of);
            let own = row.reasons().filter(|it| choice.admits(it));
            let own = own.map(|it| (child.urgency(it, as_of, order), it));
            let mut own = own.sorted_by_key(|(urgency, _)| *urgency);
            let (urgency, main) = own.next()?;
            (row.main, row.further) = (main, own.map(|(_, it)| it).collect());
            let is_colleagues = self.is_own_step(child, main, choice) == Some(false);
            Some((RowKey::Gravity(is_colleagues, urgency, child.case.reference.clone()), row))
        });
        placed.sorted_by(|one, other| one.0.cmp(&other.0)).collect()
    }

    /// Whether the caller owns the step of a reason; `None` unless the list is the caller's own `to_do`.
    pub(super) fn is_own_step(
        &self,
        child: &Entry,
        reason: &Reason,
        choice: &RowChoice<'_>,
    ) -> Option<bool> {
        let reader = choice.reader?;
        let step = self.step(child, reason).filter(|it| !it.waits_for_panel());
        let mut posts = step.into_iter().flat_map(|it| it.usual_owner.iter().chain([&it.owner]));
        Some(posts.any(|post| reader.holds(post, child, choice.policy)))
    }

    fn combined<'a>(&self, child: &'a Entry, choice: &RowChoice<'_>) -> Vec<&'a Reason> {
        let on = |is_wanted: &dyn Fn(ListKind, &Reason) -> bool| -> Vec<&'a Reason> {
            child
                .listed_reasons()
                .filter(|(list, it)| is_wanted(*list, it))
                .map(|it| it.1)
                .collect()
        };
        let tracked = &child.tracked;
        match choice.list {
            ListKind::Breaches => {
                on(&|list, it| list == ListKind::Overdue && tracked.is_breach(it))
            }
            ListKind::ToDo => {
                let own = on(&|list, it| {
                    list != ListKind::Accepted && self.is_own_step(child, it, choice) == Some(true)
                });
                match own.is_empty() && choice.reader.is_some_and(|it| it.has_child(&child.case)) {
                    true => on(&|list, _| list == ListKind::Overdue),
                    false => own,
                }
            }
            ListKind::NoPermanentHome if tracked.state() != Some(WaitState::Waiting) => Vec::new(),
            _ if tracked.progress.is_none() => Vec::new(),
            _ => {
                let all = on(&|_, _| true);
                if all.is_empty() { tracked.stage.iter().collect() } else { all }
            }
        }
    }
}
