//! Finds the protections that are newer in the destruction log than in the database, and brings them back.

use std::collections::BTreeMap;

use permanence_core::CouncilCode;
use permanence_service::{Caller, ServiceError, Unit};
use permanence_store::ids::{CaseAccessId, HoldId};
use permanence_store::{Conn, StoreError};

use super::record::{Protected, Protections, latest};
use super::service::stored;
use super::store::protection_positions;
use crate::protections::access::record::CaseAccess;
use crate::protections::access::service::{NewAccess, RESTRICT, granted};
use crate::protections::access::store::case_access_get;
use crate::protections::holds::record::Hold;
use crate::protections::holds::store::hold_get;
use crate::record::Case;
use crate::store::case_of;

const REASON: &str = "Brought back after a restore, which lost the reason.";

/// The newest lines of a case, which are newer than the database.
pub struct Lost {
    pub lines: Vec<Protections>,
    /// `None` if the database does not have the case.
    pub change: Option<Change>,
}

/// What the database has, and what it should have.
pub struct Change {
    stored: Protections,
    restricted: bool,
    holds: BTreeMap<HoldId, Hold>,
    access: BTreeMap<CaseAccessId, CaseAccess>,
    /// Staff whom only the older database names. Their posts must not open the case.
    replaced: Vec<String>,
}

pub async fn find(
    conn: &mut Conn,
    council: &CouncilCode,
    lines: &[Protections],
) -> Result<BTreeMap<Protected, Lost>, StoreError> {
    let positions = protection_positions(conn, council).await?;
    let (latest, mut lost) = (latest(lines), BTreeMap::new());
    for (of, line) in latest.iter().filter(|(of, it)| positions.get(*of) < Some(&it.position)) {
        let Some(stored) = stored(conn, council, &positions, *of).await? else {
            if !line.is_empty() {
                lost.insert(*of, Lost { lines: vec![(*line).clone()], change: None });
            }
            continue;
        };
        if stored.position >= line.position {
            continue;
        }
        // If the undo of a merge was lost, one case has the records of two children, and needs the protections of both.
        let lines: Vec<_> =
            stored.protects.iter().filter_map(|it| latest.get(it).copied()).cloned().collect();
        lost.insert(stored.case_id(), Lost { change: Some(Change::new(stored, &lines)), lines });
    }
    Ok(lost)
}

impl Change {
    /// The change to the protections of all these lines together.
    pub(super) fn new(stored: Protections, lines: &[Protections]) -> Self {
        let mut replaced = stored.named.clone();
        replaced.retain(|person| {
            let has_part = |it: &Protections| {
                it.named.contains(person) || it.access.iter().any(|it| it.person == *person)
            };
            lines.iter().any(|it| it.restricted && !has_part(it))
        });
        Self {
            replaced,
            restricted: lines.iter().any(|it| it.restricted),
            holds: lines.iter().flat_map(|it| &it.holds).map(|it| (it.id, it.clone())).collect(),
            access: lines.iter().flat_map(|it| &it.access).map(|it| (it.id, it.clone())).collect(),
            stored,
        }
    }

    /// The ways in which it weakens the protections, in words.
    #[must_use]
    pub fn openings(&self) -> Vec<&'static str> {
        let Protections { restricted, holds, access, .. } = &self.stored;
        let has_ended =
            |it: &CaseAccess| self.access.get(&it.id).is_none_or(|it| it.revoked_at.is_some());
        let is_new = |new: &CaseAccess| access.iter().all(|it| it.id != new.id);
        let gives =
            self.access.values().any(|it| !it.excluded && it.revoked_at.is_none() && is_new(it));
        let all = [
            ("lifts the restriction", *restricted && !self.restricted),
            ("releases a hold", holds.iter().any(|it| !self.holds.contains_key(&it.id))),
            (
                "ends an exclusion",
                access.iter().any(|it| it.excluded && it.revoked_at.is_none() && has_ended(it)),
            ),
            // A new restriction comes with its list of people.
            ("gives access", gives && (*restricted || !self.restricted)),
        ];
        all.into_iter().filter_map(|(words, applies)| applies.then_some(words)).collect()
    }

    #[must_use]
    pub fn is_empty(&self) -> bool {
        let state = |it: &CaseAccess| (it.id, it.revoked_at.is_some());
        self.restricted == self.stored.restricted
            && self.holds.keys().eq(self.stored.holds.iter().map(|it| &it.id))
            && self.access.values().map(state).eq(self.stored.access.iter().map(state))
    }

    /// A record keeps its id. If a merge was lost, the other case gets a copy.
    pub async fn apply(mut self, unit: &mut Unit<'_>) -> Result<(), ServiceError> {
        let (case_id, now) = (self.stored.case_id(), unit.now);
        let why = || Some(REASON.to_owned());
        for hold in self.stored.holds {
            if self.holds.remove(&hold.id).is_none() {
                let released_by = Some(unit.caller.actor.id.clone());
                unit.update(Hold { released_by, released_at: Some(now), ..hold }, why()).await?;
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
            let has_ended = self.access.remove(&access.id).is_none_or(|it| it.revoked_at.is_some());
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
        if self.restricted != self.stored.restricted {
            // Followers learn of a restriction by this operation.
            let caller = Caller { operation: RESTRICT, ..unit.caller.clone() };
            let case = case_of(unit.tx, &caller, case_id).await?;
            let case = Case { restricted: self.restricted, ..case };
            Unit::new(unit.tx, &caller, now).update(case, why()).await?;
        }
        Ok(())
    }
}
