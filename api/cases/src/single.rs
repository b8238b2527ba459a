//! Reads one case, its retention and the caller's access to it in one statement, for `getCase`.

use permanence_core::CouncilCode;
use permanence_service::access::readers::AccessList;
use permanence_service::access::{OneCase, is_in_scope};
use permanence_service::signs::Signs;
use permanence_service::{Caller, ServiceError, Services};
use permanence_store::Conn;
use permanence_store::ids::CaseId;

use crate::record::{Case, merged_into};
use crate::retention::record::Retention;
use crate::retention::service::of_case;
use crate::store_single::case_get_with_access;

/// A case that was read before the caller's scope is known. [`UnscopedCase::for_caller`] checks the scope and releases
/// it.
pub struct UnscopedCase {
    case: Option<Case>,
    signs: Signs,
}

impl UnscopedCase {
    /// Reads a case, and the part of the person's access list that concerns it. That part is `None` for a merged
    /// duplicate, because access to the remaining case decides.
    pub async fn read(
        services: &Services,
        council: &CouncilCode,
        person: &str,
        id: CaseId,
    ) -> Result<(Self, Option<(OneCase, AccessList)>), ServiceError> {
        let today = services.today();
        let read =
            async |conn: &mut Conn| case_get_with_access(conn, council, id, person, today).await;
        let (case, list, signs) = services.store.read(read).await?;
        let list = case.as_ref().and_then(merged_into).is_none().then_some(list);
        Ok((Self { case, signs }, list))
    }

    pub async fn for_caller(
        self,
        services: &Services,
        caller: &Caller,
    ) -> Result<(Case, Retention), ServiceError> {
        let (case, council) = (self.case.ok_or(ServiceError::NotFound)?, &caller.council);
        let read = async |conn: &mut Conn| {
            if !is_in_scope(&caller.scope, &case) {
                return Err(ServiceError::NotFound);
            }
            of_case(conn, services, council, &case, Some(&self.signs)).await
        };
        let retention = services.store.read(read).await?;
        Ok((case, retention))
    }
}
