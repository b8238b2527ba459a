//! Compares a child's protections (restriction, access, holds) in a restored database with those in the destruction
//! log, and applies the difference.
//!
//! A [`Change`] can be split into the part that protects the child more, and the part that opens the case.

use std::collections::BTreeMap;

use futures_util::future::LocalBoxFuture;
use permanence_service::fact_sheet::local_day;
use permanence_service::{ServiceError, Unit};
use permanence_store::ids::{CaseAccessId, HoldId};

use super::causes::{Restriction, RestrictionCause, store_in_txn};
use super::record::Protections;
use crate::protections::access::record::CaseAccess;
use crate::protections::access::service::{NewAccess, granted};
use crate::protections::access::store::case_access_get;
use crate::protections::holds::record::Hold;
use crate::protections::holds::store::hold_get;
use crate::store::case_of;

const REASON: &str = "Brought back after a restore, which lost the reason.";

/// The protections that the database has, and the protections that the log asks for.
#[derive(Clone)]
pub struct Change {
    stored: Protections,
    restricted: bool,
    /// The causes of a restriction that the database lacks. Without them, an import could lift what a person has restricted.
    new_causes: Vec<Restriction>,
    holds: BTreeMap<HoldId, Hold>,
    access: BTreeMap<CaseAccessId, CaseAccess>,
    /// Staff whom only the older database names. Their posts must not open the case.
    replaced: Vec<String>,
}

impl Change {
    /// The change to the protections of all these lines together.
    pub(super) fn new(stored: Protections, lines: &[Protections]) -> Self {
        let mut replaced = stored.named.clone();
        replaced.retain(|person| {
            let has_part = |it: &Protections| {
                let mut own = it.access.iter().filter(|it| it.person == *person);
                it.named.contains(person) || own.any(|it| !is_of_post(it))
            };
            lines.iter().any(|it| it.restricted && !has_part(it))
                && !stored
                    .access
                    .iter()
                    .any(|it| it.person == *person && !it.excluded && it.revoked_at.is_some())
        });
        let mut access: BTreeMap<_, _> =
            lines.iter().flat_map(|it| &it.access).map(|it| (it.id, it.clone())).collect();
        for ended in
            access.values_mut().filter(|it| is_of_post(it) && replaced.contains(&it.person))
        {
            ended.revoked_at = Some(ended.updated_at);
        }
        let mut new_causes: Vec<_> = lines.iter().flat_map(|it| it.restrictions.clone()).collect();
        new_causes.retain(|new| stored.restrictions.iter().all(|it| it.cause != new.cause));
        Self {
            replaced,
            new_causes,
            restricted: lines.iter().any(|it| it.restricted),
            holds: lines.iter().flat_map(|it| &it.holds).map(|it| (it.id, it.clone())).collect(),
            access,
            stored,
        }
    }

    /// The part of the change that adds protection. It removes nothing merely because the log lacks it.
    #[must_use]
    pub fn protecting(&self) -> Self {
        let mut part = Self { replaced: self.replaced.clone(), ..self.none() };
        part.restricted |= self.restricted;
        part.new_causes.clone_from(&self.new_causes);
        part.holds.extend(self.holds.clone());
        part.access.extend(
            self.access.iter().filter(|(_, it)| self.closes(it)).map(|(id, it)| (*id, it.clone())),
        );
        part
    }

    /// The part of the change that removes protection or gives access.
    #[must_use]
    pub fn opening(&self) -> Self {
        let mut part = self.none();
        part.restricted &= self.restricted;
        part.holds.retain(|id, _| self.holds.contains_key(id));
        part.access.retain(|id, it| {
            let has_ended = self.access.get(id).is_none_or(|it| it.revoked_at.is_some());
            !(it.excluded && it.revoked_at.is_none() && has_ended)
        });
        let given = self
            .access
            .iter()
            .filter(|(_, it)| it.revoked_at.is_none() && self.is_new(it) && !self.closes(it));
        part.access.extend(given.map(|(id, it)| (*id, it.clone())));
        part
    }

    /// What an [opening](Self::opening) does, in words.
    #[must_use]
    pub fn openings(&self) -> Vec<&'static str> {
        let Protections { restricted, holds, access, .. } = &self.stored;
        let all = [
            ("lifts the restriction", *restricted && !self.restricted),
            ("releases a hold", holds.len() > self.holds.len()),
            ("ends an exclusion", access.iter().any(|it| !self.access.contains_key(&it.id))),
            ("gives access", self.access.values().any(|it| self.is_new(it))),
        ];
        all.into_iter().filter_map(|(words, applies)| applies.then_some(words)).collect()
    }

    /// The change that leaves the database as it is.
    fn none(&self) -> Self {
        Self::new(self.stored.clone(), std::slice::from_ref(&self.stored))
    }

    fn is_new(&self, access: &CaseAccess) -> bool {
        self.stored.access.iter().all(|it| it.id != access.id)
    }

    /// Whether an access record of the log belongs to the protecting part. Grants that come with a new restriction do,
    /// because their holders could see the case before.
    fn closes(&self, access: &CaseAccess) -> bool {
        let restricts = self.restricted && !self.stored.restricted;
        match (access.excluded, access.revoked_at) {
            (true, None) => self.is_new(access),
            (true, Some(_)) => false,
            (false, None) => self.is_new(access) && restricts && access.loan.is_none(),
            (false, Some(_)) => true,
        }
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        let state = |it: &CaseAccess| (it.id, it.revoked_at.is_some());
        self.restricted == self.stored.restricted
            && self.new_causes.is_empty()
            && self.replaced.is_empty()
            && self.holds.keys().eq(self.stored.holds.iter().map(|it| &it.id))
            && self.access.values().map(state).eq(self.stored.access.iter().map(state))
    }

    /// Stores the change. Holds and access keep their ids, unless a lost merge left them on another case; this case
    /// then gets a copy.
    pub fn apply<'a>(
        mut self,
        unit: &'a mut Unit<'_>,
    ) -> LocalBoxFuture<'a, Result<(), ServiceError>> {
        Box::pin(async move {
            let (case_id, now) = (self.stored.case_id(), unit.now);
            let why = || Some(REASON.to_owned());
            for hold in self.stored.holds {
                if self.holds.remove(&hold.id).is_none() {
                    let released_by = Some(unit.caller.actor.id.clone());
                    unit.update(Hold { released_by, released_at: Some(now), ..hold }, why())
                        .await?;
                }
            }
            for mut hold in self.holds.into_values() {
                if !self.stored.protects.contains(&hold.case_id)
                    || hold_get(unit.tx, unit.council, hold.id).await?.is_some()
                {
                    (hold.id, hold.case_id) = (HoldId::generate(), case_id);
                }
                unit.create(&Hold { reason: REASON.to_owned(), version: 1, ..hold }, None).await?;
            }
            let Some(case_id) = case_id else { return Ok(()) };
            for access in self.stored.access {
                let has_ended =
                    self.access.remove(&access.id).is_none_or(|it| it.revoked_at.is_some());
                if has_ended && access.revoked_at.is_none() {
                    unit.update(CaseAccess { revoked_at: Some(now), ..access }, why()).await?;
                }
            }
            for mut access in self.access.into_values() {
                if access.case_id != case_id
                    || case_access_get(unit.tx, unit.council, access.id).await?.is_some()
                {
                    (access.id, access.case_id) = (CaseAccessId::generate(), case_id);
                }
                let access = CaseAccess { reason: REASON.to_owned(), version: 1, ..access };
                unit.create(&access, None).await?;
            }
            for person in self.replaced {
                let reason = "A restore brought back a post that had ended.".to_owned();
                let new = NewAccess { person, reason, until_at: None, excluded: false };
                let revoked = CaseAccess { revoked_at: Some(now), ..granted(unit, case_id, new) };
                unit.create(&revoked, None).await?;
            }
            if self.restricted != self.stored.restricted || !self.new_causes.is_empty() {
                let mut case = case_of(unit.tx, unit.caller, case_id).await?;
                // The log is newer, so it also has the causes that an earlier version did not store.
                if !self.restricted || case.restrictions.is_empty() {
                    case.lift_all();
                }
                self.new_causes.into_iter().for_each(|it| case.restrict(it));
                if self.restricted && !case.restricted {
                    case.restrict(Restriction::new(RestrictionCause::Unknown, local_day(now)));
                }
                store_in_txn(unit.tx, unit.caller, now, case, REASON).await?;
            }
            Ok(())
        })
    }
}

/// Whether it is a grant that lasts only while the case names the person.
fn is_of_post(access: &CaseAccess) -> bool {
    access.grant.ends_with_post && access.revoked_at.is_none()
}
