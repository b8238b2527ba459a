//! Restricts the cases that the council's case system has marked as restricted, from the list of such records in an import.
//!
//! If a council sends these lists, each new case is restricted too, until a trustworthy list shows that it need not be.
//! That is the only restriction that an import lifts; a sync lifts none.
//! `list` reads the list, `review` checks it against the cases, and `verdict` has the result of that check.

pub(crate) mod list;
pub(super) mod review;
pub(crate) mod verdict;

use std::collections::HashMap;

use chrono::{DateTime, Utc};
use permanence_cases::imported::{Imported, details_of};
use permanence_cases::protections::causes::{
    BY_CASE_SYSTEM, Restriction, RestrictionCause, is_waiting, store_in_txn,
};
use permanence_cases::store::case_list_by_ids;
use permanence_core::care::{Coverage, FactSource};
use permanence_service::fact_sheet::local_day;
use permanence_service::{Caller, ServiceError};
use permanence_store::ids::{CaseId, ImportId};
use permanence_store::{StoreError, Tx};

use self::list::RestrictedList;
use self::verdict::{ListVerdict, References};
use super::changes::CaseUpdate;

/// An import's list of restricted records, and whether it can be trusted. The list is empty if the files lack it.
#[derive(Debug)]
pub(crate) struct JudgedList {
    pub(crate) list: RestrictedList,
    pub(crate) verdict: ListVerdict,
}

/// The change to make in the restrictions of a case.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ruling {
    /// The case system restricts the record.
    /// The import's id is given if the head of service should be asked to check the restriction.
    Restricted(Option<ImportId>),
    /// The case is new, and stays restricted until a trustworthy list omits it.
    Waits,
    Cleared,
}

impl CaseUpdate<'_> {
    /// Records whether the list has the child, and decides the change to the case's restrictions.
    /// If a person has lifted a restriction, it is set again only when the child drops off the list and comes back.
    pub(super) fn follow_restrictions(&mut self) -> Result<(), StoreError> {
        let context = self.context;
        let Some(JudgedList { list, verdict }) = context.restricted.as_deref() else {
            return Ok(());
        };
        let mut details = details_of(&self.case)?;
        let was_listed = details.imported.is_listed_as_restricted;
        let is_listed = list.has_case(self.child, &self.case, &details.imported);
        let is_cleared = !is_listed
            && verdict.doubt.is_none()
            && list.could_name(self.known_ids(&details.imported, verdict.references));
        let waits = self.case.restriction(RestrictionCause::AwaitingList).is_some();
        let counts = &mut self.changes.counts;
        let ruling = if is_listed && (!was_listed || waits) {
            counts.cases_restricted += u32::from(!self.case.restricted || is_waiting(&self.case));
            let is_news = !self.is_new && context.refresh.earlier != Coverage::default();
            Some(Ruling::Restricted(context.import.filter(|_| is_news)))
        } else if is_cleared {
            counts.cases_cleared += u32::from(waits);
            waits.then_some(Ruling::Cleared)
        } else {
            counts.cases_waiting += u32::from(self.is_new);
            self.is_new.then_some(Ruling::Waits)
        };
        self.changes.rulings.extend(ruling.map(|it| (self.case.id, it)));
        if (is_listed || is_cleared) && is_listed != was_listed {
            details.imported.is_listed_as_restricted = is_listed;
            details.write(&mut self.case.details);
        }
        Ok(())
    }

    /// Whether the child's person id and their legacy id are known.
    fn known_ids(&self, imported: &Imported, references: References) -> [bool; 2] {
        let has_both = imported.ssd_person_id.is_some() || imported.other_reference.is_some();
        match &self.child.ssd_ids {
            _ if references == References::OnlyId => [true; 2],
            [None, None] if has_both => [true; 2],
            // A child from the SSD who has no legacy id has their person id as the reference.
            [None, None] if FactSource::of(&self.case.source) == FactSource::Ssd => [true, false],
            [None, None] => {
                [references == References::PersonIds, references == References::LegacyIds]
            }
            [_, legacy] => [true, legacy.is_some()],
        }
    }
}

/// Applies the rulings.
/// Call it after the other changes, so that the head of service is not asked about a case that was just sealed anyway.
pub(crate) async fn rule_in_txn(
    tx: &mut Tx,
    caller: &Caller,
    rulings: &HashMap<CaseId, Ruling>,
    now: DateTime<Utc>,
) -> Result<(), ServiceError> {
    if rulings.is_empty() {
        return Ok(());
    }
    let (ids, server) = (Vec::from_iter(rulings.keys().copied()), Caller::of_jobs(&caller.council));
    for mut case in case_list_by_ids(tx, &caller.council, &ids).await? {
        let Some(ruling) = rulings.get(&case.id) else { continue };
        let (before, today) = (case.restrictions.clone(), local_day(now));
        let (by, why) = match ruling {
            Ruling::Restricted(import) => {
                let hidden_by_import = import.filter(|_| !case.restricted).map(|it| it.to_string());
                let cause = RestrictionCause::CaseSystem;
                case.restrict(Restriction { cause, on: today, hidden_by_import });
                case.lift(RestrictionCause::AwaitingList);
                (caller, BY_CASE_SYSTEM)
            }
            Ruling::Waits => {
                case.restrict(Restriction::new(RestrictionCause::AwaitingList, today));
                (&server, "No good list of restricted records has cleared this new case yet.")
            }
            Ruling::Cleared => {
                case.lift(RestrictionCause::AwaitingList);
                (&server, "The list of restricted records has cleared this case.")
            }
        };
        if case.restrictions != before {
            store_in_txn(tx, by, now, case, why).await?;
        }
    }
    Ok(())
}
