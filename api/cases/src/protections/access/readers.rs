//! Who can open a case today, and why.

use chrono::NaiveDate;
use permanence_service::access::claims::Claim;
use permanence_service::access::readers::Ways;
use permanence_service::access::record::CaseAccess;
use permanence_service::access::store_claims::claims_on_cases;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::ids::SittingId;

use super::record::ReadingBasis;
use super::service::guard_of;
use crate::record::Case;

pub(super) struct Readers {
    /// Those with lasting access to a restricted case.
    pub lasting: Vec<String>,
    pub all: Vec<Reader>,
}

/// A person, or all holders of a role, with one reason.
pub(super) struct Reader {
    pub basis: ReadingBasis,
    pub person: Option<String>,
    pub post: Option<String>,
    pub sitting_id: Option<SittingId>,
    pub from_on: Option<NaiveDate>,
    pub to_on: Option<NaiveDate>,
}

pub(super) async fn readers(
    services: &Services,
    caller: &Caller,
    case: &Case,
) -> Result<Readers, ServiceError> {
    let (id, now, as_of) = (case.id, services.now(), services.access_as_of());
    let read = services.work(caller).list(async move |conn, caller| {
        let claims = claims_on_cases(conn, &caller.council, &[id], as_of).await?;
        Ok::<_, ServiceError>((claims, guard_of(conn, &caller.council, id, now).await?))
    });
    let (mut claims, guard) = read.await?;
    claims.retain(|it| it.holds_on(as_of.today) && guard.admits(&it.person, Ways::ALL));
    let mut all: Vec<Reader> = claims.into_iter().map(Reader::from).collect();
    match case.restricted {
        true => all.extend(guard.current().filter(|it| !it.grant.ends_with_post).map(Reader::from)),
        false => all.extend(Role::ALL.iter().filter_map(|role| of_role(*role, case))),
    }
    all.retain(|it| it.person.iter().all(|person| guard.admits(person, Ways::ALL)));
    let lasting = guard.readers().into_iter().filter(|_| case.restricted).cloned().collect();
    Ok(Readers { lasting, all })
}

fn of_role(role: Role, case: &Case) -> Option<Reader> {
    let basis = match reach(role, Right::CasesRead) {
        reach if reach.council => ReadingBasis::Role,
        reach if reach.teams && case.team.is_some() => ReadingBasis::Team,
        _ => return None,
    };
    let post = Some(role.as_str().to_owned());
    Some(Reader { basis, person: None, post, sitting_id: None, from_on: None, to_on: None })
}

impl From<Claim> for Reader {
    fn from(Claim { person, post, sitting_id, is_for_other_child, from, to, .. }: Claim) -> Self {
        let basis = if sitting_id.is_some() { ReadingBasis::Seat } else { ReadingBasis::Post };
        // Who came for another child is a part of that child's record.
        let (person, post) = (!is_for_other_child).then_some((person, post)).unzip();
        Self { basis, person, post, sitting_id, from_on: from, to_on: to }
    }
}

impl From<&CaseAccess> for Reader {
    fn from(access: &CaseAccess) -> Self {
        Self {
            basis: if access.emergency { ReadingBasis::Emergency } else { ReadingBasis::Grant },
            person: Some(access.person.clone()),
            post: None,
            sitting_id: None,
            from_on: Some(local_day(access.created_at)),
            to_on: access.until_at.map(local_day),
        }
    }
}
