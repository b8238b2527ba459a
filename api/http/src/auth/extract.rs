//! Permission as an extractor: a handler that takes `Authz<S>` runs only for callers with permission `S`.

use std::fmt;
use std::marker::PhantomData;
use std::ops::Deref;
use std::sync::Arc;

use actix_web::dev::Payload;
use actix_web::{FromRequest, HttpMessage, HttpRequest};
use futures_util::future::LocalBoxFuture;
use permanence_core::CouncilCode;
use permanence_store::CaseScope;
use permanence_store::ids::CaseId;
use utoipa::openapi::Required;
use utoipa::openapi::path::{ParameterBuilder, ParameterIn};
use utoipa::openapi::schema::Schema;

use permanence_host::plugins::Councils;
use permanence_service::Services;
use permanence_service::access::readers::AccessList;
use permanence_service::access::{CallerAccess, Limits, OneCase, Preloaded};
use permanence_service::rights::{Right, Scope};

use super::address::Address;
use super::authz::held;
use super::bearer::authenticate;
use super::{Principal, Reach};
use crate::app::State;
use crate::openapi::{Sketch, Takes, text_schema};
use crate::problem::{Problem, ProblemCode};
use crate::{Matched, Permissions, RequestId};

pub use super::authz::Authz;

/// Description of a council whose plugin was rejected at the start.
const NOT_LOADED: &str =
    "This council's rulebook or plugin could not be loaded. The server's log contains the reason.";

/// A caller with this permission, for paths without a council.
pub struct Permitted<S> {
    principal: Arc<Principal>,
    scope: PhantomData<S>,
}

impl<S> Deref for Permitted<S> {
    type Target = Principal;

    fn deref(&self) -> &Principal {
        &self.principal
    }
}

impl<S> fmt::Debug for Permitted<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Caller").finish_non_exhaustive()
    }
}

/// An [`Authz`] whose scope has not been loaded yet. It lets a handler load the caller's [`AccessList`] in the same query as its
/// own records.
pub struct PendingAuthz<S> {
    who: Authz<S>,
    request: HttpRequest,
    case_id: Option<CaseId>,
}

impl<S: Scope> PendingAuthz<S> {
    pub fn parts(&self) -> (&Services, &CouncilCode, &Principal) {
        (self.who.services(), self.who.council(), self.who.principal())
    }

    /// Loads the scope. `of_case` has the caller's list for the case in the path. With it, the resulting scope must not be used for
    /// other cases.
    pub async fn complete(
        self,
        of_case: Option<(OneCase, AccessList)>,
    ) -> Result<Authz<S>, Problem> {
        let (services, council, principal) = self.parts();
        // A handler that passes the list has already loaded the case in the same query.
        let has_case = of_case.is_some();
        // A query can name other cases, and the audit log checks those against the scope.
        let of_case = of_case.filter(|(it, _)| {
            Some(it.id) == self.case_id && self.request.query_string().is_empty()
        });
        let preloaded =
            of_case.map(|(case, list)| Preloaded::for_case(case, list)).unwrap_or_default();
        let limits =
            self.who.address.limits(services, council, principal, S::RIGHT, preloaded).await?;
        // An empty scope would not stop a person who has left: imports, reports and the audit log do not use the scope.
        if limits.has_left && self.who.reach.council {
            let detail = "The council's records say that you have left. If that is wrong, ask the panel administrator to correct your `leftOn`.";
            return Err(Problem::new(ProblemCode::Forbidden, detail));
        }
        let who = Authz { access: CallerAccess::from(&limits), limits, ..self.who }.into_chair()?;
        let caller = who.caller();
        let mut permissions = Permissions {
            held: caller.rights,
            narrower: who.narrower_scopes(),
            case_id: self.case_id,
            chairing: who.limits.chairing.clone(),
            caller_id: caller.actor.id.clone(),
            allocated: CaseScope {
                cases: Vec::new(),
                hidden: Vec::new(),
                ..who.scope_of(Right::PanelBook)
            },
        };
        if !has_case {
            permissions.look_up_case(who.services(), who.council()).await?;
        }
        let mut extensions = self.request.extensions_mut();
        extensions.insert(permissions);
        extensions.insert(caller);
        Ok(who)
    }
}

impl<S: Scope> FromRequest for Authz<S> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let pending = PendingAuthz::<S>::from_request(request, payload);
        Box::pin(async move { pending.await?.complete(None).await })
    }
}

impl<S: Scope> FromRequest for PendingAuthz<S> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let extensions = request.extensions();
        let route = extensions.get::<Matched>();
        let council = route.and_then(|route| CouncilCode::new(route.variable("council")?).ok());
        let operation = route.and_then(|route| route.operation);
        let address = Address::of(request, route);
        let case_id = route.and_then(|route| route.variable("caseId")?.parse().ok());
        let request_id = extensions.get::<RequestId>().map(|id| id.as_str().to_owned());
        let state = request.app_data::<State>().cloned();
        let (caller, request) = (authenticate(request), request.clone());
        Box::pin(async move {
            let principal = caller.await?;
            let operation = operation
                .ok_or_else(|| Problem::internal("the route was not declared with #[op]"))?;
            // Check the council before the role, so that another council's records look like missing ones.
            let council = council
                .filter(|code| principal.councils.contains(code))
                .ok_or_else(Problem::not_found)?;
            let is_admitted = S::OR_ROLE.is_some_and(|role| principal.roles.contains(&role));
            let reach = match held(&principal, S::RIGHT) {
                Err(_) if is_admitted => Reach::COUNCIL,
                reach => reach?,
            };
            let state =
                state.ok_or_else(|| Problem::internal("the application state is missing"))?;
            is_served(&state.councils, &council)?;
            let (limits, scope) = (Limits::default(), PhantomData);
            let who = Authz {
                council,
                reach,
                principal,
                request_id,
                operation,
                limits,
                access: CallerAccess::unread(),
                address,
                state,
                scope,
            };
            Ok(Self { who, request, case_id })
        })
    }
}

impl<S: Scope> FromRequest for Permitted<S> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let caller = authenticate(request);
        Box::pin(async move {
            let principal = caller.await?;
            held(&principal, S::RIGHT)?;
            Ok(Self { principal, scope: PhantomData })
        })
    }
}

/// Returns 503 for a council that did not load, and 404 for one that this server does not have.
fn is_served(councils: &Councils, council: &CouncilCode) -> Result<(), Problem> {
    if councils.is_not_loaded(council) {
        return Err(Problem::new(ProblemCode::CouncilUnavailable, NOT_LOADED));
    }
    // A server without any council accepts every code, because it is only used with routes that need no policy.
    let is_known = councils.get(council.as_str()).is_some() || councils.iter().next().is_none();
    is_known.then_some(()).ok_or_else(Problem::not_found)
}

impl<S: Scope> Takes for Authz<S> {
    fn describe(sketch: &mut Sketch) {
        sketch.permission(S::RIGHT.as_str(), S::RIGHT.about());
        let schema = text_schema(80, "anytown").min_length(Some(1)).build();
        let parameter = ParameterBuilder::new()
            .name("council")
            .parameter_in(ParameterIn::Path)
            .description(Some("Council code, as returned by `listCouncils`."))
            .required(Required::True)
            .schema(Some(Schema::Object(schema)));
        sketch.parameters.insert(0, parameter.build());
    }
}

impl<S: Scope> Takes for PendingAuthz<S> {
    fn describe(sketch: &mut Sketch) {
        Authz::<S>::describe(sketch);
    }
}

impl<S: Scope> Takes for Permitted<S> {
    fn describe(sketch: &mut Sketch) {
        sketch.permission(S::RIGHT.as_str(), S::RIGHT.about());
    }
}
