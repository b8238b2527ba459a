//! Works out the scope of a caller: the cases that their roles and claims cover, without those that a restriction or an exclusion
//! hides.

pub mod claims;
pub mod readers;
pub mod record;
pub mod sealed;
pub mod store;
pub mod store_claims;
pub mod store_readers;

use permanence_core::CouncilCode;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::of_cases::distinct;
use permanence_store::{CaseScope, Conn, StoreError};

use self::claims::Claim;
use self::readers::{AccessList, Ways, Withheld, withheld, withheld_by};
use self::sealed::Sealed;
use self::store::{case_ids_within, excluded_case_ids, remaining_cases};
use self::store_claims::{AsOf, OfPerson, claims_of_person, sitting_of_record, still_heard};
use self::store_readers::access_list_of;
use crate::rights::{Principal, Reach, Right, Role};
use crate::{ServiceError, Services};

/// The limits of one caller in one operation.
#[derive(Debug, Clone, Default)]
pub struct Limits {
    /// Cases that no role of the caller covers.
    pub hidden: Vec<CaseId>,
    /// Those that hold today.
    claims: Vec<Claim>,
    /// The cases that the caller heard at the sitting which the request is about. They keep its papers and minutes.
    heard: Vec<CaseId>,
    /// A person who has left has no case in their scope.
    pub has_left: bool,
    pub sealed: Vec<Sealed>,
    /// The hidden cases that the caller's roles would cover.
    pub omitted: Vec<CaseId>,
    /// The cases that they can read and not change, because their access is for an emergency.
    pub read_only: Vec<CaseId>,
    /// The list that they were made from, if the permission needs one.
    pub list: Option<AccessList>,
}

impl Limits {
    /// Reads them for an operation that needs this permission. `about` is the record in its path. `list` is the caller's, if the request
    /// has read it already.
    pub async fn of(
        services: &Services,
        council: &CouncilCode,
        principal: &Principal,
        right: Right,
        about: Option<AnyId>,
        list: Option<AccessList>,
    ) -> Result<Self, ServiceError> {
        if !right.is_about_children() && right != Right::AccessManage {
            return Ok(Self::default());
        }
        let (now, person, as_of) = (services.now(), &principal.subject, services.access_as_of());
        // A claim adds nothing to a permission that another role gives for the whole council.
        let narrow =
            Right::ALL.iter().map(|right| principal.reach(*right)).filter(|it| !it.council);
        let (posts, seats) =
            (narrow.clone().any(|it| it.own), narrow.clone().any(|it| it.sittings));
        let read = async |conn: &mut Conn| {
            let post = principal.reach(Right::ImportsWrite).is_none();
            let ways = Ways { post, emergency: !as_of.is_strict || right.is_for_emergencies() };
            let list = match list {
                Some(list) => list,
                None => access_list_of(conn, council, person, as_of.today).await?,
            };
            let Withheld { hidden, sealed, has_left, in_emergency } =
                withheld_by(conn, council, (person, &list), now, ways).await?;
            // A system is not a person, even if a person's record has its id.
            let has_left = has_left && !principal.roles.contains(&Role::IntegrationClient);
            if right == Right::AccessManage {
                let hidden = excluded_case_ids(conn, council, person, now).await?;
                return Ok(Self { hidden, has_left, ..Self::default() });
            }
            let mut limits = Self {
                omitted: hidden.clone(),
                hidden,
                has_left,
                sealed,
                list: Some(list),
                ..Self::default()
            };
            if as_of.is_strict {
                limits.read_only = in_emergency;
            }
            if posts || seats {
                let sitting_id = match about.filter(|_| seats) {
                    Some(id) => sitting_of_record(conn, council, id).await?,
                    None => None,
                };
                let wanted = OfPerson { person, posts, seats, sitting_id };
                limits.claims = Box::pin(claims_of_person(conn, council, wanted, as_of)).await?;
                let there = limits
                    .claims
                    .iter()
                    .filter(|it| sitting_id.is_some() && it.sitting_id == sitting_id);
                let there: Vec<Claim> = there.cloned().collect();
                limits.heard = Box::pin(still_heard(conn, council, there, as_of.today)).await?;
                limits.claims.retain(|it| it.holds_on(as_of.today));
            }
            let scope = limits.scope(principal, principal.reach(right), right);
            if !scope.all {
                limits.narrow(conn, council, scope).await?;
            }
            Ok(limits)
        };
        services.store.read(read).await
    }

    /// The cases that this reach covers, for the records of a permission.
    #[must_use]
    pub fn scope(&self, principal: &Principal, reach: Reach, right: Right) -> CaseScope {
        let hidden = self.hidden.clone();
        if self.has_left {
            return CaseScope { hidden, ..CaseScope::default() };
        }
        let counts = |it: &&Claim| if it.sitting_id.is_some() { reach.sittings } else { reach.own };
        let keeps = reach.sittings && matches!(right, Right::PanelRead | Right::PrivilegedRead);
        let heard = self.heard.iter().copied().filter(|_| keeps);
        CaseScope {
            all: reach.council,
            worker: reach.own.then(|| principal.subject.clone()),
            teams: principal.teams.iter().filter(|_| reach.teams).cloned().collect(),
            person: None,
            cases: distinct(self.claims.iter().filter(counts).map(|it| it.case_id).chain(heard)),
            hidden,
        }
    }

    /// The same without what the caller keeps from a seat that has ended.
    #[must_use]
    pub fn without_past_seats(self) -> Self {
        Self { heard: Vec::new(), ..self }
    }

    /// Hides the whole case of these sealed records.
    pub fn hide_sealed(&mut self, is_shown: impl Fn(&Sealed) -> bool) {
        let ids = self.sealed.iter().filter(|it| is_shown(it)).map(|it| it.case_id);
        self.hidden.extend(ids.clone());
        self.omitted.extend(ids);
    }

    /// A duplicate keeps the people of the day of its merge, so it is hidden unless the scope has the remaining case.
    async fn narrow(
        &mut self,
        conn: &mut Conn,
        council: &CouncilCode,
        mut scope: CaseScope,
    ) -> Result<(), StoreError> {
        let links = remaining_cases(conn, council).await?;
        let ids: Vec<CaseId> = scope.hidden.drain(..).chain(links.values().copied()).collect();
        if !ids.is_empty() {
            let covered = case_ids_within(conn, council, &scope, &ids).await?;
            self.omitted.retain(|id| covered.contains(id) && !links.contains_key(id));
            self.hidden
                .extend(links.iter().filter(|(_, it)| !covered.contains(it)).map(|(id, _)| id));
        }
        Ok(())
    }
}

impl Services {
    /// What today's claims depend on.
    #[must_use]
    pub fn access_as_of(&self) -> AsOf {
        AsOf { today: self.today(), is_strict: self.access.strict }
    }
}

/// Returns the cases that a person may not read now, regardless of their roles.
pub async fn hidden_cases(
    services: &Services,
    council: &CouncilCode,
    person: &str,
    ways: Ways,
) -> Result<Vec<CaseId>, ServiceError> {
    let now = services.now();
    let read = async |conn: &mut Conn| withheld(conn, council, person, now, ways).await;
    Ok(services.store.read(read).await?.hidden)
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
