//! The fields `operations` and `notOffered` of a response, which tell a front end what the caller can do next with a record.
//!
//! A record lists the operations that its state allows. Those for which the caller has no permission are removed before the
//! response is written, so no use case has to know the permissions.

use std::borrow::Cow;
use std::sync::Arc;

use permanence_core::CouncilCode;
use permanence_service::access::chairs::Chairing;
use permanence_service::access::covers;
use permanence_service::access::store::case_ids_within;
use permanence_service::records::Case;
use permanence_service::rights::{Right, Rights};
use permanence_service::{ServiceError, Services};
use permanence_store::ids::{CaseId, SittingId};
use permanence_store::{CaseScope, Conn};
use serde::{Serialize, Serializer};
use utoipa::ToSchema;

use crate::{Json, Overview, Page, Printed, Spreadsheet, Tagged};

/// Operations on a record, each with the permission that it requires, and the reason if it is not offered.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct Operations {
    all: Vec<(&'static str, Right, Option<Cow<'static, str>>)>,
    case: Option<Allocation>,
    sitting: Option<SittingId>,
    /// An operation that is reserved by [`Self::for_staff`], with the managers whom the case names.
    for_staff: Option<(&'static str, Vec<String>)>,
}

/// The fields of a case that decide whether a caller's permission covers it.
#[derive(Debug, Clone, PartialEq, Eq)]
struct Allocation {
    id: CaseId,
    worker: Option<String>,
    team: Option<String>,
}

impl Operations {
    /// The operations that the state of a record allows.
    pub fn of<const N: usize>(all: [(&'static str, Right, bool); N]) -> Self {
        let reason = |is_allowed: bool| (!is_allowed).then_some(Cow::Borrowed(NOT_NOW));
        Self {
            all: all.map(|(name, right, is_allowed)| (name, right, reason(is_allowed))).into(),
            ..Self::default()
        }
    }

    /// The operations whose own checks pass. The error of a check is the reason.
    pub fn checked<const N: usize>(
        all: [(&'static str, Right, Result<(), ServiceError>); N],
    ) -> Self {
        Self {
            all: all.map(|(name, right, check)| (name, right, check.err().map(reason))).into(),
            ..Self::default()
        }
    }

    /// Sets the record's case, which the caller's permission must cover. A permission for the caller's own or their team's cases
    /// only counts once [`on`](Self::on) has added the case's worker and team.
    #[must_use]
    pub fn of_case(self, id: impl Into<Option<CaseId>>) -> Self {
        Self { case: id.into().map(|id| Allocation { id, worker: None, team: None }), ..self }
    }

    /// Names the case with its worker and team, if it is loaded.
    #[must_use]
    pub fn on(self, case: Option<&Case>) -> Self {
        let of = |it: &Case| Allocation {
            id: it.id,
            worker: it.social_worker.clone(),
            team: it.team.clone(),
        };
        Self { case: case.map(of).or(self.case), ..self }
    }

    /// Sets the record's sitting. A chair is offered the operations only if they chair that sitting.
    #[must_use]
    pub fn at(self, sitting: SittingId) -> Self {
        Self { sitting: Some(sitting), ..self }
    }

    /// Reserves an operation for the child's social worker, these managers, the team's managers, and roles that cover every case.
    #[must_use]
    pub fn for_staff(self, name: &'static str, managers: Vec<String>) -> Self {
        Self { for_staff: Some((name, managers)), ..self }
    }

    /// Leaves an operation out of both `operations` and `notOffered`, if it is of no use for this record.
    #[must_use]
    pub fn without_if(mut self, has_no_use: bool, name: &str) -> Self {
        self.all.retain(|it| !has_no_use || it.0 != name);
        self
    }

    /// Offers an operation to a caller who may call it without its usual permission.
    pub fn add(&mut self, name: &'static str, right: Right) {
        match self.all.iter_mut().find(|it| it.0 == name) {
            Some(known) => known.1 = right,
            None => self.all.push((name, right, None)),
        }
    }

    /// Moves an operation to `notOffered`. If it is already there, it keeps its first reason.
    pub fn refuse(&mut self, name: &str, why: &'static str) {
        if let Some(offer) = self.all.iter_mut().find(|it| it.0 == name) {
            offer.2.get_or_insert(Cow::Borrowed(why));
        }
    }

    /// Moves each operation whose check has failed to `notOffered`. If it is already there, it keeps its first reason.
    pub fn require<'a>(
        &mut self,
        checks: impl IntoIterator<Item = (&'a str, Result<(), ServiceError>)>,
    ) {
        for (name, check) in checks {
            if let Some(offer) = self.all.iter_mut().find(|it| it.0 == name && it.2.is_none()) {
                offer.2 = check.err().map(reason);
            }
        }
    }

    /// Whether the operation is offered to a caller with these permissions, whichever cases they cover.
    #[must_use]
    pub fn offers(&self, name: &str, rights: Rights) -> bool {
        self.all.iter().any(|it| it.0 == name && rights.has(it.1) && it.2.is_none())
    }

    /// The operations that are not offered, with their reasons.
    #[must_use]
    pub fn not_offered(&self) -> NotOffered {
        NotOffered(self.clone())
    }
}

const LOG_TARGET: &str = "permanence_api::http::operations";

const NOT_NOW: &str = "The status of the record does not allow it.";

/// Maximum length of a reason in characters, as documented in the API description.
const MAX_REASON: usize = 500;

fn reason(error: ServiceError) -> Cow<'static, str> {
    match error {
        ServiceError::Conflict(why) => why.into(),
        ServiceError::ConflictAt(fault) => fault.message.into(),
        ServiceError::Invalid(faults) | ServiceError::Refused(faults) => {
            faults.iter().take(1).flat_map(|it| it.message.chars()).take(MAX_REASON).collect()
        }
        // A fault in the rules must not keep anyone from reading the record.
        other => {
            tracing::warn!(target: LOG_TARGET, error = %other, "offer not checked");
            "It could not be checked. Try again.".into()
        }
    }
}

impl Serialize for Operations {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.all.iter().filter(|it| it.2.is_none()).map(|it| it.0))
    }
}

/// The operations on a record that the caller cannot call now. It is written as a list of [`UnofferedOperation`].
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct NotOffered(Operations);

/// An operation that the caller cannot call now.
#[derive(Debug, Serialize, ToSchema)]
pub struct UnofferedOperation {
    /// Name of the operation.
    #[schema(value_type = String, max_length = 80, example = "recordDecision")]
    pub operation: &'static str,
    /// Why not, in words for the user.
    #[schema(value_type = String, max_length = 500, example = "The booking is already decided.")]
    pub reason: Cow<'static, str>,
}

impl Serialize for NotOffered {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.collect_seq(self.0.all.iter().filter_map(|(operation, _, reason)| {
            Some(UnofferedOperation { operation, reason: reason.clone()? })
        }))
    }
}

impl Restrict for NotOffered {
    fn restrict(&mut self, rights: &Permissions) {
        self.0.restrict(rights);
    }
}

/// A caller's permissions, for the records of one response.
#[derive(Debug, Clone, Default)]
pub struct Permissions {
    pub(crate) held: Rights,
    /// The permissions that may cover fewer cases than the response contains, because they come from another role or the caller
    /// has only emergency access.
    pub(crate) narrower: Vec<(Right, CaseScope)>,
    /// The case in the path of the request, for records that do not name theirs.
    pub(crate) case_id: Option<CaseId>,
    pub(crate) chairing: Option<Arc<Chairing>>,
    pub(crate) caller_id: String,
    /// The cases that the caller can book as their worker or through their team.
    pub(crate) allocated: CaseScope,
}

impl Permissions {
    /// Finds out which permissions cover the case in the path. It queries the database only if the caller's roles differ in
    /// scope.
    pub(crate) async fn look_up_case(
        &mut self,
        services: &Services,
        council: &CouncilCode,
    ) -> Result<(), ServiceError> {
        let Some(id) = self.case_id else { return Ok(()) };
        let mut known: Vec<(CaseScope, Vec<CaseId>)> = Vec::new();
        for (_, scope) in self.narrower.iter_mut().filter(|it| !it.1.all) {
            if known.iter().all(|it| it.0 != *scope) {
                let read =
                    async |conn: &mut Conn| case_ids_within(conn, council, scope, &[id]).await;
                let covered = services.store.read(read).await?;
                known.push((scope.clone(), covered));
            }
            if let Some((_, covered)) = known.iter().find(|it| it.0 == *scope) {
                scope.cases.extend(covered);
            }
        }
        Ok(())
    }

    fn covers_sitting(&self, right: Right, sitting: Option<SittingId>) -> bool {
        let is_of_chair =
            matches!(right, Right::PanelManage | Right::PanelRecord | Right::PanelDecide)
                && self.narrower.iter().any(|it| it.0 == right && !it.1.all);
        !is_of_chair || sitting.is_none() || self.chairing.as_ref().is_none_or(|it| it.has(sitting))
    }

    fn covers(&self, right: Right, case: Option<&Allocation>) -> bool {
        self.narrower.iter().filter(|it| it.0 == right).all(|(_, scope)| match case {
            Some(it) => covers(scope, it.id, it.worker.as_ref(), it.team.as_ref()),
            None => self.case_id.is_none_or(|id| covers(scope, id, None, None)),
        })
    }
}

/// A response, or a part of one, that can contain [`Operations`]. `#[dto]` derives it.
pub trait Restrict {
    /// Removes the operations that a caller with these permissions may not call. A type with parts passes the call on.
    fn restrict(&mut self, _rights: &Permissions) {}
}

impl Restrict for Operations {
    fn restrict(&mut self, rights: &Permissions) {
        if let Some(((name, managers), case)) = self.for_staff.as_ref().zip(self.case.as_ref())
            && !managers.contains(&rights.caller_id)
            && !covers(&rights.allocated, case.id, case.worker.as_ref(), case.team.as_ref())
        {
            self.refuse(name, "Only the child's social worker or their manager can do this.");
        }
        for (_, right, reason) in &mut self.all {
            if !rights.held.has(*right) {
                *reason = Some("None of your roles has the permission for it.".into());
            } else if !rights.covers(*right, self.case.as_ref()) {
                *reason = Some("Your permission for it does not cover this child.".into());
            } else if !rights.covers_sitting(*right, self.sitting) {
                *reason = Some("You do not chair this sitting.".into());
            }
        }
    }
}

impl Restrict for Printed {}

impl Restrict for Overview {}

impl<H> Restrict for Spreadsheet<H> {}

impl<T: Restrict> Restrict for Option<T> {
    fn restrict(&mut self, rights: &Permissions) {
        self.iter_mut().for_each(|part| part.restrict(rights));
    }
}

impl<T: Restrict> Restrict for Vec<T> {
    fn restrict(&mut self, rights: &Permissions) {
        self.iter_mut().for_each(|part| part.restrict(rights));
    }
}

impl<T: Restrict> Restrict for Json<T> {
    fn restrict(&mut self, rights: &Permissions) {
        self.0.restrict(rights);
    }
}

impl<T: Restrict> Restrict for Tagged<T> {
    fn restrict(&mut self, rights: &Permissions) {
        self.body.restrict(rights);
    }
}

impl<T: Restrict> Restrict for Page<T> {
    fn restrict(&mut self, rights: &Permissions) {
        self.items.restrict(rights);
    }
}

#[cfg(test)]
mod tests {
    use permanence_api_macros::dto;
    use serde_json::json;

    use super::*;
    use crate::{About, Created};

    /// A record.
    #[dto]
    pub struct Record {
        /// Its operations.
        #[schema(value_type = Vec<String>)]
        pub operations: Operations,
    }

    #[test]
    fn operations_without_permission_are_removed_at_any_depth() {
        let record = Record { operations: Operations::of([("close", Right::CasesWrite, true)]) };
        let mut created = Created::new(vec![Some(record.clone())], "/records/1", 1);
        let stored = |created: &Created<Vec<Option<Record>>>| {
            created.stored().ok().map(|stored| stored.body)
        };
        assert_eq!(stored(&created), Some(json!([{ "operations": ["close"] }])));
        created.restrict(&Permissions::default());
        assert_eq!(stored(&created), Some(json!([{ "operations": [] }])));

        let mut about = About::no_case(Json(record));
        about.restrict(&Permissions::default());
        let request = actix_web::test::TestRequest::get().to_http_request();
        let body = actix_web::Responder::respond_to(about, &request).into_body();
        let body = actix_web::body::MessageBody::try_into_bytes(body).unwrap_or_default();
        assert_eq!(body, r#"{"operations":[]}"#);
    }
}
