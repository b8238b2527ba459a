//! Decides who may see a case that has a restriction or an exclusion. Requests, tasks and mail all use this check.

use std::collections::{BTreeSet, HashMap};

use chrono::{DateTime, Utc};
use futures_util::future::BoxFuture;
use permanence_core::CouncilCode;
use permanence_store::audit::record::CaseEvent;
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};

use super::record::{CaseAccess, Loan};
use super::sealed::Sealed;
use super::store::with_duplicates;
use super::store_readers::{access_list_of, guards_for_person};
use crate::audit::kinds::CASE;
use crate::case_people;
use crate::fact_sheet::local_day;
use crate::records::Case;
use crate::rights::{Right, Role, reach};

/// How much of a case a person may see, if their roles cover it.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub enum Access {
    Hidden,
    /// Everything except the sealed records from before an adoption.
    Without(Sealed),
    #[default]
    Whole,
}

/// Which kinds of access to a restricted case are accepted besides a grant: a post on the case, emergency access, or a loan.
#[derive(Debug, Clone, Copy)]
pub struct AcceptedAccess {
    pub post: bool,
    pub emergency: bool,
    /// A loan of the case that allows only reading.
    pub reading: bool,
}

impl AcceptedAccess {
    pub const ALL: Self = Self { post: true, emergency: true, reading: true };
    /// Only access that does not expire soon, as is needed to give a person a task.
    pub const LASTING: Self = Self { post: true, emergency: false, reading: false };
    /// For a client system. It writes the people of cases and could give itself any post, so posts do not count.
    pub const OF_SYSTEM: Self = Self { post: false, ..Self::ALL };

    fn include(self, grant: &CaseAccess) -> bool {
        (self.emergency || !grant.emergency) && (self.reading || grant.loan != Some(Loan::Read))
    }
}

/// The restriction, grants, exclusions and posts that decide who may see one case.
#[derive(Debug, Clone, Default)]
pub struct Guard {
    pub(super) now: DateTime<Utc>,
    pub(super) is_restricted: bool,
    /// The staff whose post on the case holds today.
    pub named: BTreeSet<String>,
    /// The staff whom the case already named before posts gave access to restricted cases. Their post gives them none.
    pub(super) left_out: BTreeSet<String>,
    /// The people who have left the council. Their grants give no access.
    pub(super) gone: BTreeSet<String>,
    /// The staff who were added to the case during its restriction, by a caller who does not manage access.
    pub(super) added: BTreeSet<String>,
    /// All grants, loans and exclusions, including those that have ended.
    pub(super) grants: Vec<CaseAccess>,
    /// How much of the case a post on it lets a person see.
    pub(super) by_post: Access,
}

impl Guard {
    #[must_use]
    pub fn access(&self, person: &str, ways: AcceptedAccess) -> &Access {
        let mut current = self.current().filter(|it| it.person == person);
        if self.gone.contains(person) || current.clone().any(|it| it.excluded) {
            &Access::Hidden
        } else if !self.is_restricted || current.any(|it| ways.include(it)) {
            &Access::Whole
        } else if ways.post && self.follows_post(person) {
            &self.by_post
        } else {
            &Access::Hidden
        }
    }

    #[must_use]
    pub fn admits(&self, person: &str, ways: AcceptedAccess) -> bool {
        *self.access(person, ways) != Access::Hidden
    }

    /// What the person's loans of the case allow.
    #[must_use]
    pub fn loan(&self, person: &str) -> Option<Loan> {
        let own = self
            .current()
            .filter(|it| it.person == person && self.admits(person, AcceptedAccess::ALL));
        own.filter_map(|it| it.loan).max_by_key(|it| *it == Loan::Write)
    }

    /// The grants and exclusions that apply now, oldest first.
    pub fn current(&self) -> impl Iterator<Item = &CaseAccess> + Clone {
        self.grants.iter().filter(|grant| {
            grant.is_current(self.now)
                && (!grant.grant.ends_with_post || self.named.contains(&grant.person))
        })
    }

    /// All access that was taken in an emergency, also if it has ended.
    pub fn emergencies(&self) -> impl Iterator<Item = &CaseAccess> {
        self.grants.iter().filter(|it| it.emergency)
    }

    /// The people who have lasting access through a post or a grant.
    #[must_use]
    pub fn readers(&self) -> BTreeSet<&String> {
        let people = self.named.iter().chain(self.grants.iter().map(|it| &it.person));
        people.filter(|it| self.admits(it, AcceptedAccess::LASTING)).collect()
    }

    /// The people who have access through a post that no one who manages access has reviewed.
    pub fn unchecked(&self) -> impl Iterator<Item = &String> {
        self.added
            .iter()
            .filter(|it| self.follows_post(it) && self.admits(it, AcceptedAccess::LASTING))
    }

    /// Whether a person has access through their post on the case. If they have ever had a grant, only their grants count, so
    /// that a post cannot undo a revocation.
    pub(super) fn follows_post(&self, person: &str) -> bool {
        let is_grant = |it: &CaseAccess| !it.emergency && !it.excluded && it.loan.is_none();
        self.named.contains(person)
            && !self.left_out.contains(person)
            && !self.grants.iter().any(|it| it.person == person && is_grant(it))
    }
}

/// Whether one person's grants and exclusions on a case decide their access to it, whichever [`AcceptedAccess`] are accepted and whomever
/// the case names. That needs an exclusion or a lasting grant that applies now, and nothing that ends with a post.
pub(super) fn grants_decide(own: &[CaseAccess], now: DateTime<Utc>) -> bool {
    let mut current = own.iter().filter(|it| it.is_current(now));
    current.clone().all(|it| !it.grant.ends_with_post)
        && current.any(|it| it.excluded || AcceptedAccess::LASTING.include(it))
}

/// The guards of those cases that are restricted, or have had a grant or an exclusion.
pub type Guards = HashMap<CaseId, Guard>;

/// A case that is restricted or has a grant or an exclusion for a person, and whether the person may be named in its [`Guard`].
/// Only the guards of such cases need to be loaded. A row without a case means that the person has left the council.
pub type AccessRow = (Option<CaseId>, Option<bool>);

/// All [`AccessRow`]s of one person.
#[derive(Debug, Clone, Default)]
pub struct AccessList(pub Vec<AccessRow>);

impl AccessList {
    pub(super) fn has_left(&self) -> bool {
        self.0.iter().any(|(id, _)| id.is_none())
    }
}

/// What a person may not see with any role.
pub struct Withheld {
    pub hidden: Vec<CaseId>,
    /// The sealed records of the cases that are not hidden.
    pub sealed: Vec<Sealed>,
    pub has_left: bool,
    /// The restricted cases that the person can read but not change.
    pub read_only: Vec<CaseId>,
    pub lent: Vec<(CaseId, Loan)>,
}

pub async fn withheld(
    conn: &mut Conn,
    council: &CouncilCode,
    person: &str,
    now: DateTime<Utc>,
    ways: AcceptedAccess,
) -> Result<Withheld, StoreError> {
    let list = access_list_of(conn, council, person, local_day(now)).await?;
    let guards = guards_for_person(conn, council, person, &list, now).await?;
    withheld_by(conn, council, person, &list, &guards, ways, ways).await
}

/// Works out what a person may not see. `ways` is the access that is accepted for this request, and `changing` the access that is
/// accepted for changing a case.
pub(super) fn withheld_by<'a>(
    conn: &'a mut Conn,
    council: &'a CouncilCode,
    person: &'a str,
    list: &'a AccessList,
    guards: &'a Guards,
    ways: AcceptedAccess,
    changing: AcceptedAccess,
) -> BoxFuture<'a, Result<Withheld, StoreError>> {
    Box::pin(async move {
        let mut hidden: BTreeSet<CaseId> = list.0.iter().filter_map(|(id, _)| *id).collect();
        let (mut sealed, mut read_only, mut lent) = (Vec::new(), Vec::new(), Vec::new());
        for (&id, guard) in guards {
            lent.extend(guard.loan(person).map(|it| (id, it)));
            match guard.access(person, ways) {
                Access::Hidden => _ = hidden.insert(id),
                Access::Without(records) => sealed.push(records.clone()),
                Access::Whole => {
                    hidden.remove(&id);
                    read_only.extend((!guard.admits(person, changing)).then_some(id));
                }
            }
        }
        // The merged duplicates of a case with sealed records stay hidden.
        let mut hidden = with_duplicates(conn, council, hidden.into_iter().collect()).await?;
        hidden.retain(|id| sealed.iter().all(|it| it.case_id != *id));
        Ok(Withheld { hidden, sealed, has_left: list.has_left(), read_only, lent })
    })
}

/// The staff who were added to a case during its current restriction by a caller who does not manage access.
pub(super) fn added_while_restricted(
    id: CaseId,
    log: &[CaseEvent],
) -> Result<BTreeSet<String>, StoreError> {
    let (mut added, mut before) = (BTreeSet::new(), None);
    for CaseEvent { event, .. } in log {
        let is_case = event.subject_kind == CASE.name
            && event.subject_id == Some(id.untyped())
            && !event.is_removed();
        let Some(text) = event.document.as_ref().filter(|_| is_case) else { continue };
        let case: Case = serde_json::from_str(text)?;
        let staff: BTreeSet<String> =
            case_people::of(&case).iter().filter_map(|it| it.staff().cloned()).collect();
        let role = event.actor.role.as_deref().and_then(Role::parse);
        match &before {
            None => added.clear(),
            Some(_) if role.is_some_and(|it| !reach(it, Right::AccessManage).is_none()) => {}
            Some(before) => added.extend(staff.difference(before).cloned()),
        }
        before = case.restricted.then_some(staff);
    }
    Ok(added)
}
