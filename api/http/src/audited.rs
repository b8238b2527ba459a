//! Wraps every operation, to record in the audit log which cases its response showed, or which cases it was refused.

use std::collections::BTreeSet;
use std::sync::Arc;

use actix_web::web::Bytes;
use actix_web::{Error, HttpMessage as _, HttpRequest, HttpResponse};
use futures_util::future::LocalBoxFuture;
use itertools::Itertools as _;
use permanence_core::CouncilCode;
use permanence_service::Caller;
use permanence_service::access::CallerAccess;
use permanence_service::audit::access::{RequestedRecords, record_disclosure, record_refusal};
use permanence_service::external::record::{ExternalRef, ReferredKind, refs_in};
use permanence_service::rights::{Principal, Rights};
use permanence_store::CaseScope;
use permanence_store::audit::record::Actor;
use permanence_store::ids::{AnyId, CaseId};
use serde_json::Value;

use crate::app::State;
use crate::problem::Problem;
use crate::{Disclosure, Matched, RequestId};

const LOG_TARGET: &str = "permanence_api::http::audited";

/// For a refused request, the maximum number of its ids that are looked up to find their cases.
const MAX_IDS: usize = 500;

/// The maximum number of other systems' ids that are looked up for a refused request. Each needs a query.
const MAX_EXTERNAL_IDS: usize = 20;

/// The body of a request, stored with it by the extractor that reads it.
pub(super) struct SentBody(pub(super) Bytes);

impl SentBody {
    /// Keeps only the ids of a body that is too large to keep whole.
    pub(super) fn ids_of(body: &[u8]) -> Self {
        let mut ids = ids_in(std::str::from_utf8(body).unwrap_or_default()).take(MAX_IDS);
        Self(Bytes::from(ids.join(" ")))
    }
}

/// Runs an operation. Its response is not sent unless what it discloses is recorded.
pub(super) async fn audited(
    request: &HttpRequest,
    operation: LocalBoxFuture<'static, Result<HttpResponse, Error>>,
) -> Result<HttpResponse, Error> {
    let Some(state) = request.app_data::<State>() else { return operation.await };
    let begun = state.services.now();
    let answered = operation.await;
    let status = match &answered {
        Ok(response) => response.status().as_u16(),
        Err(error) => error.as_response_error().status_code().as_u16(),
    };
    let permitted = request.extensions_mut().remove::<Caller>();
    let Some(caller) = permitted.or_else(|| without_permission(request, state)) else {
        return answered;
    };
    let mut found = request.extensions_mut().remove::<Disclosure>().unwrap_or_default();
    let names_record = ids_in(request.query_string()).next().is_some()
        || sought_reference(request, caller.operation).is_some();
    let may_refuse = matches!(status, 404 | 409 | 412 | 422) || names_record;
    if status == 403 || (may_refuse && !caller.scope.is_whole_council()) {
        match record_refusal(&state.services, &caller, named(request), status == 403).await {
            Ok(refused) => found.cases.retain(|id| !refused.contains(id)),
            // The error is only logged, because a response that differs from the usual refusal would show that the case exists.
            Err(fault) => tracing::error!(target: LOG_TARGET,
                error = &fault as &dyn std::error::Error,
                "refused attempt not recorded"
            ),
        }
    }
    if status < 400 {
        found.cases.extend(variable(request, "caseId").and_then(|id| id.parse::<CaseId>().ok()));
        let wrote_since = (!request.method().is_safe()).then_some(begun);
        record_disclosure(&state.services, &caller, found.cases, wrote_since)
            .await
            .map_err(Problem::from)?;
    }
    answered
}

/// For the audit log, the caller of a request that lacked the permission. Their scope is empty.
fn without_permission(request: &HttpRequest, state: &State) -> Option<Caller> {
    let extensions = request.extensions();
    let (principal, route) = (extensions.get::<Arc<Principal>>()?, extensions.get::<Matched>()?);
    let council: &CouncilCode = state.councils.get(route.variable("council")?)?.code();
    Some(Caller {
        council: principal.councils.get(council)?.clone(),
        actor: Actor {
            id: principal.subject.clone(),
            role: principal.roles.first().map(|role| role.as_str().to_owned()),
        },
        scope: CaseScope::default(),
        access: CallerAccess::unread(),
        rights: Rights::of(principal),
        request_id: extensions.get::<RequestId>().map(|id| id.as_str().to_owned()),
        operation: route.operation?,
    })
}

fn variable(request: &HttpRequest, name: &str) -> Option<String> {
    request.extensions().get::<Matched>()?.variable(name).map(str::to_owned)
}

/// The records that a request names in its address and its body.
fn named(request: &HttpRequest) -> RequestedRecords {
    let extensions = request.extensions();
    let body = extensions.get::<SentBody>().and_then(|body| std::str::from_utf8(&body.0).ok());
    let body = body.unwrap_or_default();
    let texts = [request.match_info().as_str(), request.query_string(), body];
    let ids: BTreeSet<AnyId> = texts.into_iter().flat_map(ids_in).take(MAX_IDS).collect();
    let route = extensions.get::<Matched>();
    let operation = route.and_then(|route| route.operation).unwrap_or_default();
    let kind = match route.and_then(|route| route.pattern.rsplit('/').nth(1)) {
        Some("cases") => Some(ReferredKind::Case),
        Some("bookings") => Some(ReferredKind::Booking),
        Some("papers") => Some(ReferredKind::Paper),
        _ => None,
    };
    let key = variable(request, "system").zip(variable(request, "externalId"));
    // Only these operations take the reference of a case; in others it may be that of a paper or a person.
    let is_of_case = operation.ends_with("Case") || operation == "takeEmergencyAccess";
    let case: Option<Value> = is_of_case.then(|| serde_json::from_str(body).ok()).flatten();
    let in_body = case.iter().flat_map(refs_in).take(MAX_EXTERNAL_IDS);
    let in_address = kind.zip(key.map(|(system, id)| ExternalRef { system, id }));
    let reference = case.as_ref().and_then(reference_in);
    RequestedRecords {
        ids: ids.into_iter().collect(),
        external: in_body.map(|key| (ReferredKind::Case, key)).chain(in_address).collect(),
        reference: reference.or_else(|| sought_reference(request, operation)),
    }
}

/// The case reference that a list or a search of cases filters by.
fn sought_reference(request: &HttpRequest, operation: &str) -> Option<String> {
    match operation {
        "listCases" => form_urlencoded::parse(request.query_string().as_bytes())
            .find(|(name, _)| name == "reference")
            .map(|(_, value)| value.into_owned()),
        "searchCases" => {
            let body = request.extensions().get::<SentBody>()?.0.clone();
            reference_in(&serde_json::from_slice::<Value>(&body).ok()?)
        }
        _ => None,
    }
}

fn reference_in(body: &Value) -> Option<String> {
    body.get("reference")?.as_str().map(str::to_owned)
}

pub(crate) fn ids_in(text: &str) -> impl Iterator<Item = AnyId> {
    let words = text.split(|one: char| !one.is_ascii_hexdigit() && one != '-');
    words.filter(|word| matches!(word.len(), 32 | 36)).filter_map(|word| word.parse().ok())
}
