//! Who can open a case today, and why. Every way in which a request can show the child's records has an entry.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::Finding;
use permanence_service::access::chairs::Chairs;
use permanence_service::access::claims::Claim;
use permanence_service::access::readers::{AcceptedAccess, Guard};
use permanence_service::access::record::CaseAccess;
use permanence_service::access::store_chairs::{BusinessOf, chairs};
use permanence_service::access::store_claims::{claims_on_cases, still_heard};
use permanence_service::access::store_readers::not_at_work;
use permanence_service::case_people;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::{CaseId, SittingId};

use super::effect::AccessEffect;
use super::record::ReadingBasis;
use super::service::guard_of;
use crate::record::Case;
use crate::users::find_all;

pub(super) struct ReadingRights {
    /// The people with lasting access to a restricted case.
    pub lasting: Vec<String>,
    pub all: Vec<ReadingRight>,
    /// The ids in grants and exclusions that no known user has.
    pub unknown: BTreeSet<String>,
}

/// One way in which a person, or every holder of a role, can read the case.
#[derive(Clone, PartialEq)]
pub(super) struct ReadingRight {
    pub basis: ReadingBasis,
    pub person: Option<String>,
    pub post: Option<String>,
    pub sitting_id: Option<SittingId>,
    pub from_on: Option<NaiveDate>,
    pub to_on: Option<NaiveDate>,
    /// Why a grant or a loan may open nothing.
    pub doubt: Option<Finding>,
}

pub(super) async fn readers(
    services: &Services,
    caller: &Caller,
    case: &Case,
) -> Result<ReadingRights, ServiceError> {
    let (all, guard) = load(services, caller, case).await?;
    let lasting = guard.readers().into_iter().filter(|_| case.restricted).cloned().collect();
    let unknown = unknown(services, caller, case, &guard).await?;
    Ok(ReadingRights { lasting, all, unknown })
}

async fn load(
    services: &Services,
    caller: &Caller,
    case: &Case,
) -> Result<(Vec<ReadingRight>, Guard), ServiceError> {
    let id = case.id;
    let (now, today) = (services.now(), services.today());
    let posts = services.chair_posts(&caller.council);
    let read = services.work(caller).list(async move |conn, caller| {
        let council = &caller.council;
        let mut claims = claims_on_cases(conn, council, &[id], today).await?;
        claims.retain(|it| it.holds_on(today) || it.sitting_id.is_some());
        let claims = still_heard(conn, council, claims, today).await?;
        let in_chair = chairs(conn, council, &posts, BusinessOf::Records(&[id], &[]), now).await?;
        let (gone, _) = not_at_work(conn, council, today).await?;
        Ok::<_, ServiceError>((claims, in_chair, gone, guard_of(conn, council, id, now).await?))
    });
    let (mut claims, chairs, gone, guard) = read.await?;
    let admits =
        |person: &String| !gone.contains(person) && guard.admits(person, AcceptedAccess::ALL);
    claims.retain(|it| admits(&it.person));
    let mut all: Vec<ReadingRight> = claims.into_iter().map(|it| of_claim(it, today)).collect();
    let opens =
        |it: &&CaseAccess| it.loan.is_some() || (case.restricted && !it.grant.ends_with_post);
    all.extend(
        of_grants(services, caller, case, guard.current().filter(opens).cloned().collect()).await?,
    );
    all.extend(Role::ALL.iter().filter_map(|role| of_role(*role, case)));
    all.extend(of_chairs(&chairs, id));
    // A role opens a restricted case only with a grant, which has its own entry.
    all.retain(|it| it.person.as_ref().map_or(!case.restricted || it.sitting_id.is_some(), admits));
    all.dedup();
    Ok((all, guard))
}

async fn of_grants(
    services: &Services,
    caller: &Caller,
    case: &Case,
    grants: Vec<CaseAccess>,
) -> Result<Vec<ReadingRight>, ServiceError> {
    let (case, today) = (case.clone(), services.today());
    let read = services.work(caller).list(async move |conn, caller| {
        let mut all = Vec::new();
        for access in &grants {
            let warning = match access.emergency || access.excluded {
                true => None,
                false => {
                    AccessEffect::of(conn, &caller.council, &case, access, today).await?.warning()
                }
            };
            all.push(ReadingRight { doubt: warning.and_then(|it| it.finding()), ..access.into() });
        }
        Ok::<_, ServiceError>(all)
    });
    read.await
}

async fn unknown(
    services: &Services,
    caller: &Caller,
    case: &Case,
    guard: &Guard,
) -> Result<BTreeSet<String>, ServiceError> {
    let people = case_people::of(case);
    let is_named = |person: &String| people.iter().any(|it| it.staff() == Some(person));
    let to_check = guard.current().filter(|it| it.excluded || !is_named(&it.person));
    let stored: Vec<String> = to_check.map(|it| it.person.clone()).unique().collect();
    let found = find_all(services, caller, stored.clone()).await?;
    // An earlier version stored a name as it was sent.
    let unknown = stored.into_iter().zip(found).filter(|(text, id)| id.as_ref() != Some(text));
    Ok(unknown.map(|it| it.0).collect())
}

impl ReadingRight {
    fn new(basis: ReadingBasis, person: Option<String>, role: Role) -> Self {
        let post = Some(role.as_str().to_owned());
        Self { basis, person, post, sitting_id: None, from_on: None, to_on: None, doubt: None }
    }
}

fn of_role(role: Role, case: &Case) -> Option<ReadingRight> {
    let basis = match reach(role, Right::CasesRead) {
        reach if reach.council => ReadingBasis::Role,
        reach if reach.teams && case.team.is_some() => ReadingBasis::Team,
        _ => return None,
    };
    Some(ReadingRight::new(basis, None, role))
}

fn of_chairs(chairs: &Chairs, id: CaseId) -> Vec<ReadingRight> {
    let reader = |basis, person: &String, to_on| ReadingRight {
        to_on,
        ..ReadingRight::new(basis, Some(person.clone()), Role::PanelChair)
    };
    let of_case = chairs.cases.iter().filter(|it| it.of.0 == id);
    let of_case = of_case.map(|chair| ReadingRight {
        sitting_id: chair.of.1,
        ..reader(ReadingBasis::Chair, &chair.person, chair.to)
    });
    let in_office = chairs.panels.iter().filter(|it| !chairs.has_stood_down(&it.person, id));
    let in_office = in_office.map(|it| reader(ReadingBasis::WeeklyList, &it.person, it.to));
    of_case.chain(in_office).collect()
}

fn of_claim(claim: Claim, today: NaiveDate) -> ReadingRight {
    let basis = match claim.sitting_id {
        Some(_) if claim.holds_on(today) => ReadingBasis::Seat,
        Some(_) => ReadingBasis::Papers,
        None if claim.is_cover => ReadingBasis::Cover,
        None => ReadingBasis::Post,
    };
    let Claim { person, post, sitting_id, is_for_other_child, from, to, .. } = claim;
    // Leave out who attended for another child, because that belongs to the other child's record.
    let (person, post) = (!is_for_other_child).then_some((person, post)).unzip();
    ReadingRight {
        basis,
        person,
        post,
        sitting_id,
        from_on: from,
        to_on: to.filter(|_| basis != ReadingBasis::Papers),
        doubt: None,
    }
}

impl From<&CaseAccess> for ReadingRight {
    fn from(access: &CaseAccess) -> Self {
        Self {
            basis: match access.loan {
                _ if access.emergency => ReadingBasis::Emergency,
                Some(_) => ReadingBasis::Loan,
                None => ReadingBasis::Grant,
            },
            person: Some(access.person.clone()),
            post: None,
            sitting_id: None,
            from_on: Some(local_day(access.created_at)),
            to_on: access.until_at.map(local_day),
            doubt: None,
        }
    }
}
