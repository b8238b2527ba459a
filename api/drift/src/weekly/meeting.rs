//! The rows of any list as a meeting needs them: the gravest child first, and in each row the gravest reason.

use itertools::Itertools as _;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Reason, WaitState};

use super::gravity::{BY_DEADLINE, BY_GRAVITY, Urgency};
use super::lists::{Entry, ListKind, Row, Weekly};
use super::reader::Reader;

/// The place of a row, which is also its cursor: whether it is a colleague's, its main reason's urgency, and the reference.
pub(super) type RowKey = (bool, Urgency, String);

/// Which rows and reasons a request asks for.
pub(super) struct Wanted<'a> {
    pub list: ListKind,
    pub fact: Option<&'a str>,
    pub matter: Option<&'a str>,
    /// Only for the list `to_do`.
    pub reader: Option<&'a Reader>,
    pub policy: &'a Policy,
    /// Whether the families of the lists are loaded.
    pub has_siblings: bool,
}

impl Wanted<'_> {
    fn admits(&self, reason: &Reason) -> bool {
        self.fact.is_none_or(|fact| reason.missing.iter().any(|it| it == fact))
            && self.matter.is_none_or(|matter| reason.matter == *matter)
    }
}

impl Weekly {
    pub(super) fn gravest_first<'a>(&'a self, wanted: &Wanted<'_>) -> Vec<(RowKey, Row<'a>)> {
        let rows = match wanted.fact {
            _ if wanted.list.is_combined() => self.rows_with(|child| self.combined(child, wanted)),
            Some(fact) => self.lacking(wanted.list, fact),
            None => self.rows(wanted.list),
        };
        let order = if wanted.list == ListKind::ToDo { &BY_DEADLINE } else { &BY_GRAVITY };
        let placed = rows.into_iter().filter_map(|mut row| {
            let (child, as_of) = (row.child, self.window.as_of);
            let own = row.reasons().filter(|it| wanted.admits(it));
            let own = own.map(|it| (child.urgency(it, as_of, order), it));
            let mut own = own.sorted_by_key(|(urgency, _)| *urgency);
            let (urgency, main) = own.next()?;
            (row.main, row.further) = (main, own.map(|(_, it)| it).collect());
            let is_colleagues = self.is_readers(child, main, wanted) == Some(false);
            Some(((is_colleagues, urgency, child.case.reference.clone()), row))
        });
        placed.sorted_by(|one, other| one.0.cmp(&other.0)).collect()
    }

    /// Whether the step of a reason is for the reader; `None` unless the list is theirs.
    pub(super) fn is_readers(
        &self,
        child: &Entry,
        reason: &Reason,
        wanted: &Wanted<'_>,
    ) -> Option<bool> {
        let reader = wanted.reader?;
        let step = self.step(child, reason).filter(|it| !it.waits_for_panel());
        let mut posts = step.into_iter().flat_map(|it| it.usual_owner.iter().chain([&it.owner]));
        Some(posts.any(|post| reader.holds(post, child, wanted.policy)))
    }

    fn combined<'a>(&self, child: &'a Entry, wanted: &Wanted<'_>) -> Vec<&'a Reason> {
        let on = |is_wanted: &dyn Fn(ListKind, &Reason) -> bool| -> Vec<&'a Reason> {
            child
                .listed_reasons()
                .filter(|(list, it)| is_wanted(*list, it))
                .map(|it| it.1)
                .collect()
        };
        let tracked = &child.tracked;
        match wanted.list {
            ListKind::Breaches => {
                on(&|list, it| list == ListKind::Overdue && tracked.is_breach(it))
            }
            ListKind::ToDo => {
                let own = on(&|list, it| {
                    list != ListKind::Accepted && self.is_readers(child, it, wanted) == Some(true)
                });
                match own.is_empty() && wanted.reader.is_some_and(|it| it.has_child(&child.case)) {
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
