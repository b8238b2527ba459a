//! What narrows the scope of a caller's roles: restrictions, exclusions, and with strict access the items that they hear.

pub mod store;

use permanence_core::CouncilCode;
use permanence_store::Conn;
use permanence_store::ids::CaseId;

use self::store::{
    attendance_cases_heard, cases_naming, cases_of_appointments, excluded_case_ids,
    hidden_case_ids, hidden_case_ids_with,
};
use crate::rights::{Principal, Right};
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
            let with_emergency = !strict || right.is_for_emergencies();
            let hidden = hidden_case_ids_with(conn, council, person, now, with_emergency).await?;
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
            Ok(Self { hidden, heard, appointed, named })
        };
        services.store.read(read).await
    }
}

/// Returns the cases that a person may not read now, regardless of their roles.
pub async fn hidden_cases(
    services: &Services,
    council: &CouncilCode,
    person: &str,
) -> Result<Vec<CaseId>, ServiceError> {
    let now = services.now();
    let read = async |conn: &mut Conn| hidden_case_ids(conn, council, person, now).await;
    Ok(services.store.read(read).await?)
}
