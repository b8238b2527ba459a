//! Works out the scope of a caller: the cases that their roles and their [`claims`] cover, without those that a restriction or an
//! exclusion hides.
//!
//! [`Limits::of`] loads all that this depends on, once for each request.

pub mod chairs;
pub mod claims;
pub mod cover;
mod grounds;
mod of_caller;
pub mod readers;
pub mod record;
pub mod sealed;
pub mod store;
mod store_adjourned;
pub mod store_chairs;
pub mod store_claims;
pub mod store_cover;
pub mod store_readers;
pub mod store_stood_down;
pub mod teams;
pub mod terms;

use std::sync::Arc;

use futures_util::future::LocalBoxFuture;
use permanence_core::CouncilCode;
use permanence_store::ids::{AnyId, CaseId, SittingId};
use permanence_store::of_cases::distinct;
use permanence_store::{CaseScope, Conn, StoreError};

use self::chairs::Chairing;
use self::claims::Claim;
use self::grounds::{Grounds, OwnClaims};
use self::readers::{AcceptedAccess, AccessList, Withheld, withheld, withheld_by};
use self::record::Loan;
use self::sealed::Sealed;
use self::store::{case_ids_of_scope, case_ids_within, excluded_case_ids, remaining_cases};
use self::store_chairs::{BusinessOf, chairs};
use self::store_claims::{PersonClaimsFilter, claims_of_person};
use self::store_readers::{access_list_of, guards_for_person, has_left};
use crate::records::Case;
use crate::rights::{Principal, Reach, Right, Role, reach};
use crate::{ServiceError, Services};

pub use of_caller::CallerAccess;

/// What widens or narrows the cases of one caller in one operation, beyond their roles.
#[derive(Debug, Clone, Default)]
pub struct Limits {
    /// The cases that are hidden from the caller, whatever their roles.
    pub hidden: Vec<CaseId>,
    /// The caller's claims that are valid today.
    claims: Vec<Claim>,
    /// The cases that the caller heard at the sitting which the request is about. The caller keeps access to that sitting's
    /// papers and minutes.
    heard: Vec<CaseId>,
    /// The cases that are left out of a chair's weekly list, because the chair stood down for them and has no other access to
    /// them.
    stood_down: Vec<CaseId>,
    /// Whether the caller has left the council, and so has no case in their scope.
    pub has_left: bool,
    pub sealed: Vec<Sealed>,
    /// The hidden cases that the caller's roles would cover.
    pub omitted: Vec<CaseId>,
    /// The restricted cases that the caller can read but not change.
    pub read_only: Vec<CaseId>,
    lent: Vec<(CaseId, Loan)>,
    /// `None` unless the caller is a chair whose role does not cover every case.
    pub chairing: Option<Arc<Chairing>>,
    /// The sitting that the request is about, if the scope depends on it.
    pub sitting_id: Option<SittingId>,
    /// The records from which these limits were worked out; `None` if the permission is not about children.
    grounds: Option<Arc<Grounds>>,
}

/// What a request has already loaded about its caller's access.
#[derive(Debug, Default)]
pub struct Preloaded {
    list: Option<AccessList>,
    /// The only case for which the limits will be used.
    case: Option<OneCase>,
    grounds: Option<Arc<Grounds>>,
}

/// A case that is not a merged duplicate, for a request that is about nothing else.
#[derive(Debug, Clone, Copy)]
pub struct OneCase {
    pub id: CaseId,
    /// False if the case does not name the caller among its people, and the caller covers for no one.
    pub may_hold_post: bool,
}

impl Preloaded {
    /// For a request that has loaded the caller's list for one case. The resulting limits must not be used for other cases.
    #[must_use]
    pub fn for_case(case: OneCase, list: AccessList) -> Self {
        Self { list: Some(list), case: Some(case), grounds: None }
    }
}

impl Limits {
    /// Loads the caller's limits for an operation that needs this permission. `about` is the record in the request's path.
    pub fn of<'a>(
        services: &'a Services,
        council: &'a CouncilCode,
        principal: &'a Principal,
        right: Right,
        about: Option<AnyId>,
    ) -> LocalBoxFuture<'a, Result<Self, ServiceError>> {
        Self::from_preloaded(services, council, principal, right, about, Preloaded::default())
    }

    /// The records behind these limits, for another permission of the same caller in the same request. They are out of date
    /// once the request has changed anything.
    #[must_use]
    pub fn preloaded(&self) -> Preloaded {
        Preloaded { grounds: self.grounds.clone(), ..Preloaded::default() }
    }

    /// Works out the limits that [`Self::of`] describes, and loads the records that `preloaded` lacks.
    pub fn from_preloaded<'a>(
        services: &'a Services,
        council: &'a CouncilCode,
        principal: &'a Principal,
        right: Right,
        about: Option<AnyId>,
        preloaded: Preloaded,
    ) -> LocalBoxFuture<'a, Result<Self, ServiceError>> {
        Box::pin(async move {
            let Preloaded { list, case, grounds } = preloaded;
            let chairing = match &grounds {
                Some(grounds) if right != Right::PolicyRead => grounds.chairing.clone(),
                _ => chairing(services, council, principal, right).await?,
            };
            let own = Self { chairing, ..Self::default() };
            let (now, person, today) = (services.now(), &principal.subject, services.today());
            // A client system never counts as having left, even if a person's record has the same user id.
            let can_leave = !principal.roles.contains(&Role::IntegrationClient);
            if !right.is_about_children() && right != Right::AccessManage {
                let read = async |conn: &mut Conn| has_left(conn, council, person, today).await;
                let has_left =
                    can_leave && right != Right::PolicyRead && services.store.read(read).await?;
                return Ok(Self { has_left, ..own });
            }
            // A claim adds nothing to a permission that another role gives for the whole council.
            let narrow = own.reaches(principal).into_iter().filter(|(_, it)| !it.council);
            let narrow = narrow.fold(Reach::NONE, |all, (_, it)| all.and(it));
            let read = async |conn: &mut Conn| {
                let list = match list.or_else(|| grounds.as_ref().map(|it| it.list.clone())) {
                    Some(list) => list,
                    None => access_list_of(conn, council, person, today).await?,
                };
                let has_left = can_leave && list.has_left();
                if right == Right::AccessManage {
                    let hidden = excluded_case_ids(conn, council, person, now).await?;
                    return Ok(Self { hidden, has_left, ..Self::default() });
                }
                let grounds = match grounds {
                    Some(grounds) => grounds,
                    None => Arc::new(Grounds {
                        guards: guards_for_person(conn, council, person, &list, now).await?,
                        claims: OwnClaims::load(conn, council, person, narrow, about, case, today)
                            .await?,
                        chairing: own.chairing.clone(),
                        list,
                    }),
                };
                let post = principal.reach(Right::ImportsWrite).is_none();
                let changing = AcceptedAccess { post, emergency: false, reading: false };
                let ways = if right.is_for_emergencies() {
                    AcceptedAccess { post, ..AcceptedAccess::ALL }
                } else {
                    changing
                };
                let Grounds { list, guards, claims, .. } = &*grounds;
                let Withheld { hidden, sealed, read_only, lent, .. } =
                    withheld_by(conn, council, person, list, guards, ways, changing).await?;
                let mut limits = Self {
                    omitted: hidden.clone(),
                    hidden,
                    claims: claims.valid.clone(),
                    heard: claims.heard.clone(),
                    stood_down: Vec::new(),
                    has_left,
                    sealed,
                    read_only,
                    lent,
                    chairing: own
                        .chairing
                        .clone()
                        .map(|it| if has_left { Arc::default() } else { it }),
                    sitting_id: claims.sitting_id,
                    grounds: Some(Arc::clone(&grounds)),
                };
                Box::pin(limits.stand_down(conn, council, principal, right)).await?;
                let scope = limits.scope(principal, limits.reach(principal, right), right);
                if !scope.all && case.is_none() {
                    limits.narrow(conn, council, &scope).await?;
                }
                Ok(limits)
            };
            services.store.read(read).await
        })
    }

    /// Which cases the caller's roles cover for a permission.
    #[must_use]
    pub fn reach(&self, principal: &Principal, right: Right) -> Reach {
        let Some(chairing) = &self.chairing else { return principal.reach(right) };
        chairing.reach(right).and(of_other_roles(principal, right))
    }

    /// [`Self::reach`] for every permission.
    #[must_use]
    pub fn reaches(&self, principal: &Principal) -> Vec<(Right, Reach)> {
        match self.chairing {
            Some(_) => Right::ALL.iter().map(|it| (*it, self.reach(principal, *it))).collect(),
            None => principal.reaches(),
        }
    }

    /// Whether two permissions with the same reach can cover different cases.
    #[must_use]
    pub fn differ_by_right(&self) -> bool {
        self.chairing.is_some() || self.lent.iter().any(|it| it.1 == Loan::Read)
    }

    /// The cases that this reach covers, for the records of a permission.
    #[must_use]
    pub fn scope(&self, principal: &Principal, reach: Reach, right: Right) -> CaseScope {
        let mut hidden = self.hidden.clone();
        hidden.extend(self.stood_down.iter().filter(|_| right == Right::ExceptionsRead));
        if self.has_left {
            return CaseScope { hidden, ..CaseScope::default() };
        }
        let opens_case = matches!(right, Right::CasesRead | Right::PrivilegedRead);
        let has_seats =
            reach.sittings && (opens_case || matches!(right, Right::PanelRead | Right::FormsRead));
        let counts = |it: &&Claim| if it.sitting_id.is_some() { has_seats } else { reach.own };
        let mut cases: Vec<CaseId> =
            self.claims.iter().filter(counts).map(|it| it.case_id).collect();
        // A chair loses access to legal advice when their access through the sitting ends.
        let keeps_advice = right == Right::PrivilegedRead && self.chairing.is_none();
        if has_seats && (right == Right::PanelRead || keeps_advice) {
            cases.extend(&self.heard);
        }
        if let Some(own) = self.chairing.as_ref().filter(|it| it.reach(right).sittings) {
            cases.extend(&own.cases);
        }
        let allows =
            |loan: Loan| !reach.is_none() && (loan == Loan::Write || right.is_for_emergencies());
        cases.extend(self.lent.iter().filter(|it| allows(it.1)).map(|it| it.0));
        CaseScope {
            all: reach.council,
            worker: reach.own.then(|| principal.subject.clone()),
            teams: principal.teams.iter().filter(|_| reach.teams).cloned().collect(),
            cases: distinct(cases),
            hidden,
        }
    }

    /// Removes the cases that the caller can only see because they heard them at a past sitting.
    #[must_use]
    pub fn without_past_seats(self) -> Self {
        Self { heard: Vec::new(), ..self }
    }

    /// Hides each case whose sealed records the response would show.
    pub fn hide_sealed(&mut self, is_shown: impl Fn(&Sealed) -> bool) {
        let ids = self.sealed.iter().filter(|it| is_shown(it)).map(|it| it.case_id);
        self.hidden.extend(ids.clone());
        self.omitted.extend(ids);
    }

    /// Removes the children for whom a chair stood down from their weekly list, which otherwise covers the whole council.
    async fn stand_down(
        &mut self,
        conn: &mut Conn,
        council: &CouncilCode,
        principal: &Principal,
        right: Right,
    ) -> Result<(), StoreError> {
        let mut ids = self.chairing.as_ref().map(|it| it.stood_down.clone()).unwrap_or_default();
        if ids.is_empty() {
            return Ok(());
        }
        let others = of_other_roles(principal, Right::ExceptionsRead).and(Reach::SITTINGS);
        let scope = self.scope(principal, others, Right::ExceptionsRead);
        let kept = case_ids_within(conn, council, &scope, &ids).await?;
        ids.retain(|id| !kept.contains(id));
        self.omitted.extend(ids.iter().filter(|_| right == Right::ExceptionsRead));
        self.stood_down = ids;
        Ok(())
    }

    /// Hides each merged duplicate whose remaining case is outside the scope. A duplicate still names the staff of the day of its
    /// merge, who may have lost access since.
    async fn narrow(
        &mut self,
        conn: &mut Conn,
        council: &CouncilCode,
        scope: &CaseScope,
    ) -> Result<(), StoreError> {
        let links = remaining_cases(conn, council).await?;
        if !(scope.hidden.is_empty() && links.is_empty()) {
            let covered = case_ids_of_scope(conn, council, scope).await?;
            self.omitted.retain(|id| covered.contains(id) && !links.contains_key(id));
            self.hidden
                .extend(links.iter().filter(|(_, it)| !covered.contains(it)).map(|(id, _)| id));
        }
        Ok(())
    }
}

/// Which cases the caller's roles other than `panel_chair` cover for a permission.
fn of_other_roles(principal: &Principal, right: Right) -> Reach {
    let others = principal.roles.iter().filter(|it| **it != Role::PanelChair);
    others.fold(Reach::NONE, |all, role| all.and(reach(*role, right)))
}

/// Loads the business of a caller who is a chair. A head of service is not limited by it, because that role has every permission
/// of a chair.
async fn chairing(
    services: &Services,
    council: &CouncilCode,
    principal: &Principal,
    right: Right,
) -> Result<Option<Arc<Chairing>>, StoreError> {
    let has = |role: Role| principal.roles.contains(&role);
    if !has(Role::PanelChair) || has(Role::HeadOfService) || right == Right::PolicyRead {
        return Ok(None);
    }
    let posts = services.chair_posts(council);
    let (person, now) = (&principal.subject, services.now());
    let read = async |conn: &mut Conn| {
        chairs(conn, council, &posts, BusinessOf::Person(person), now).await
    };
    Ok(Some(Arc::new(Box::pin(services.store.read(read)).await?.of(person))))
}

/// The caller's limits as a chair. Of several councils, the first in which they are appointed is used, or else the last.
pub async fn of_chair(services: &Services, principal: &Principal) -> Result<Limits, StoreError> {
    let mut limits = Limits::default();
    for council in
        principal.councils.iter().filter(|it| services.councils.get(it.as_str()).is_some())
    {
        limits.chairing = chairing(services, council, principal, Right::PanelRead).await?;
        if limits.chairing.as_ref().is_none_or(|it| it.is_in_office()) {
            break;
        }
    }
    Ok(limits)
}

/// The posts that a person has on cases today, also as cover. The post of social worker is included only if it is held as cover.
pub async fn posts_on_cases(
    services: &Services,
    council: &CouncilCode,
    person: &str,
) -> Result<Vec<(CaseId, String)>, ServiceError> {
    let (wanted, today) = (
        PersonClaimsFilter { person, posts: true, seats: false, sitting_id: None, case_id: None },
        services.today(),
    );
    let read = async |conn: &mut Conn| claims_of_person(conn, council, wanted, today).await;
    let claims = services.store.read(read).await?.into_iter();
    Ok(claims.filter(|it| it.holds_on(today)).map(|it| (it.case_id, it.post)).collect())
}

/// Returns the cases that a person may not read now, regardless of their roles.
pub async fn hidden_cases(
    services: &Services,
    council: &CouncilCode,
    person: &str,
    ways: AcceptedAccess,
) -> Result<Vec<CaseId>, ServiceError> {
    let now = services.now();
    let read = async |conn: &mut Conn| withheld(conn, council, person, now, ways).await;
    Ok(services.store.read(read).await?.hidden)
}

/// Whether a case, in the state given here, is within a scope.
#[must_use]
pub fn is_in_scope(scope: &CaseScope, case: &Case) -> bool {
    covers(scope, case.id, case.social_worker.as_ref(), case.team.as_ref())
}

/// Whether a scope covers a case with this social worker and team.
#[must_use]
pub fn covers(
    scope: &CaseScope,
    id: CaseId,
    worker: Option<&String>,
    team: Option<&String>,
) -> bool {
    let is_own = worker.is_some() && worker == scope.worker.as_ref();
    let is_of_team = team.is_some_and(|team| scope.teams.contains(team));
    !scope.hidden.contains(&id) && (scope.all || is_own || is_of_team || scope.cases.contains(&id))
}
