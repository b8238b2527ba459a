//! Narrows the cases that a caller's roles allow: by restrictions, by exclusions and, with strict access, to the items that
//! the caller hears.

pub mod readers;
pub mod record;
pub mod sealed;
pub mod store;
pub mod store_readers;

use permanence_core::CouncilCode;
use permanence_store::ids::CaseId;
use permanence_store::{CaseScope, Conn, StoreError};

use self::readers::{Ways, withheld};
use self::sealed::Sealed;
use self::store::{
    attendance_cases_heard, case_ids_within, cases_naming, cases_of_appointments,
    excluded_case_ids, remaining_cases,
};
use crate::rights::{Principal, Reach, Right};
use crate::{ServiceError, Services};

/// The limits of one caller in one operation.
#[derive(Debug, Clone, Default)]
pub struct Limits {
    /// Cases that no role of the caller covers.
    pub hidden: Vec<CaseId>,
    /// The cases that a seat on a panel covers, if it does not cover whole sittings.
    pub heard: Option<Vec<CaseId>>,
    /// The cases that a seat covers because the caller is an appointed member of their panel.
    pub appointed: Vec<CaseId>,
    /// The cases that name the caller among their people. They count as the caller's own.
    pub named: Vec<CaseId>,
    pub sealed: Vec<Sealed>,
    /// The hidden cases that the caller's roles would cover.
    pub omitted: Vec<CaseId>,
}

impl Limits {
    /// Reads them for an operation that needs this permission.
    pub async fn of(
        services: &Services,
        council: &CouncilCode,
        principal: &Principal,
        right: Right,
    ) -> Result<Self, ServiceError> {
        let (now, person, strict) = (services.now(), &principal.subject, services.access.strict);
        if right == Right::AccessManage {
            let read = async |conn: &mut Conn| excluded_case_ids(conn, council, person, now).await;
            return Ok(Self { hidden: services.store.read(read).await?, ..Self::default() });
        }
        if !right.is_about_children() {
            return Ok(Self::default());
        }
        // A seat adds nothing to a permission that another role gives for the whole council.
        let reaches = Right::ALL.iter().map(|right| principal.reach(*right));
        let has_seat = reaches.clone().any(|reach| reach.sittings && !reach.council);
        let has_own = reaches.clone().any(|reach| reach.own && !reach.council);
        let read = async |conn: &mut Conn| {
            let post = principal.reach(Right::ImportsWrite).is_none();
            let ways = Ways { post, emergency: !strict || right.is_for_emergencies() };
            let (hidden, sealed) = withheld(conn, council, person, now, ways).await?;
            let heard = match strict && has_seat {
                true => Some(attendance_cases_heard(conn, council, person).await?),
                false => None,
            };
            let appointed = match has_seat {
                true => {
                    cases_of_appointments(conn, council, person, services.today(), strict).await?
                }
                false => Vec::new(),
            };
            let named = match has_own {
                true => cases_naming(conn, council, person, services.today()).await?,
                false => Vec::new(),
            };
            let mut limits =
                Self { omitted: hidden.clone(), hidden, heard, appointed, named, sealed };
            let scope = limits.scope(principal, principal.reach(right));
            if !scope.all {
                limits.narrow(conn, council, scope).await?;
            }
            Ok(limits)
        };
        services.store.read(read).await
    }

    /// The cases that a permission with this reach covers.
    #[must_use]
    pub fn scope(&self, principal: &Principal, reach: Reach) -> CaseScope {
        let own = self.named.iter().filter(|_| reach.own);
        let named = |wanted: bool| wanted.then(|| principal.subject.clone());
        let seated = self.heard.iter().flatten().chain(&self.appointed);
        CaseScope {
            all: reach.council,
            worker: named(reach.own),
            teams: principal.teams.iter().filter(|_| reach.teams).cloned().collect(),
            person: named(reach.sittings && self.heard.is_none()),
            cases: seated.filter(|_| reach.sittings).chain(own).copied().collect(),
            hidden: self.hidden.clone(),
        }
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

/// Returns the cases that a person may not read now, regardless of their roles.
pub async fn hidden_cases(
    services: &Services,
    council: &CouncilCode,
    person: &str,
    ways: Ways,
) -> Result<Vec<CaseId>, ServiceError> {
    let now = services.now();
    let read = async |conn: &mut Conn| withheld(conn, council, person, now, ways).await;
    Ok(services.store.read(read).await?.0)
}
