//! Permission as an extractor: a handler that takes `Authz<S>` runs only for callers with permission `S`.

use std::fmt;
use std::future::Future;
use std::marker::PhantomData;
use std::ops::Deref;
use std::sync::Arc;

use actix_web::dev::Payload;
use actix_web::http::header::AUTHORIZATION;
use actix_web::{FromRequest, HttpMessage, HttpRequest};
use futures_util::future::LocalBoxFuture;
use permanence_core::CouncilCode;
use permanence_service::access::sealed::withhold;
use permanence_store::ids::{AnyId, CaseId};
use utoipa::openapi::Required;
use utoipa::openapi::path::{ParameterBuilder, ParameterIn};
use utoipa::openapi::schema::Schema;

use permanence_host::plugins::Councils;
use permanence_service::access::Limits;
use permanence_service::access::readers::AccessList;
use permanence_service::rights::{Scope, reach, scope};
use permanence_service::{Caller, CouncilContext, Services};
use permanence_store::CaseScope;
use permanence_store::audit::record::Actor;

use super::{Principal, Reach, Right, Rights, Role};
use crate::app::State;
use crate::audited::ids_in;
use crate::openapi::{Sketch, Takes, text_schema};
use crate::problem::{Problem, ProblemCode};
use crate::{Matched, Permissions, RequestId};

const LOG_TARGET: &str = "permanence_api::auth::extract";

/// A caller with this permission for the council in the path.
pub struct Authz<S> {
    council: CouncilCode,
    reach: Reach,
    principal: Arc<Principal>,
    request_id: Option<String>,
    operation: &'static str,
    limits: Limits,
    address: Address,
    state: State,
    scope: PhantomData<S>,
}

/// The records that the address of a request names.
#[derive(Clone)]
struct Address {
    /// The sitting in the path, or a record of one.
    of_sitting: Option<AnyId>,
    /// The ids in the path and the query.
    all: Vec<AnyId>,
    /// Whether the request only reads, and so cannot change its own access.
    is_safe: bool,
}

impl Address {
    fn of(request: &HttpRequest, route: Option<&Matched>) -> Self {
        let mut names = ["sittingId", "minutesId", "bookingId", "paperId"].into_iter();
        let of_sitting = names.find_map(|name| route?.variable(name)?.parse().ok());
        let mut all = Vec::new();
        for part in [request.uri().path(), request.query_string()] {
            for (name, value) in form_urlencoded::parse(part.as_bytes()) {
                all.extend(ids_in(&name).chain(ids_in(&value)));
            }
        }
        Self { of_sitting, all, is_safe: request.method().is_safe() }
    }

    /// The limits for a permission. A case is hidden from a request that names one of its sealed records.
    async fn limits(
        &self,
        services: &Services,
        council: &CouncilCode,
        principal: &Principal,
        right: Right,
        list: Option<AccessList>,
    ) -> Result<Limits, Problem> {
        let mut limits =
            Limits::of(services, council, principal, right, self.of_sitting, list).await?;
        let is_withheld = withhold(&limits.sealed);
        limits.hide_sealed(|sealed| !is_withheld || self.all.iter().any(|id| sealed.covers(*id)));
        Ok(limits)
    }
}

impl<S: Scope> Authz<S> {
    /// The caller for the services, with their scope and the data for the audit trail.
    pub fn caller(&self) -> Caller {
        let principal = &self.principal;
        let by_this_right =
            |role: &&Role| !reach(**role, S::RIGHT).is_none() || Some(**role) == S::OR_ROLE;
        Caller {
            council: self.council.clone(),
            actor: Actor {
                id: principal.subject.clone(),
                role: principal
                    .roles
                    .iter()
                    .find(by_this_right)
                    .map(|role| role.as_str().to_owned()),
            },
            scope: self.scope_of(S::RIGHT),
            rights: Rights::of(principal),
            request_id: self.request_id.clone(),
            operation: self.operation,
        }
    }

    /// The services, the caller and their council.
    pub fn context(&self) -> Result<CouncilContext, Problem> {
        Ok(self.services().context(self.caller())?)
    }

    /// The cases that a permission of the caller covers, without those that are hidden from this operation.
    pub fn scope_of(&self, right: Right) -> CaseScope {
        let principal = &self.principal;
        let reach = if right == S::RIGHT { self.reach } else { principal.reach(right) };
        self.limits.scope(principal, reach, right)
    }

    /// The permissions to change records that may not cover all cases of this operation.
    fn narrower_scopes(&self) -> Vec<(Right, CaseScope)> {
        let read_only = &self.limits.read_only;
        let is_narrower = |right: &Right| {
            let reach = self.principal.reach(*right);
            !reach.is_none() && (!read_only.is_empty() || (!reach.council && reach != self.reach))
        };
        let scope = |right: Right| {
            let mut scope = self.scope_of(right);
            scope.hidden.extend(read_only);
            (right, scope)
        };
        let changing = Right::ALL
            .iter()
            .copied()
            .filter(|it| it.is_about_children() && !it.is_for_emergencies());
        changing.filter(is_narrower).map(scope).collect()
    }
}

impl<S> Authz<S> {
    pub fn services(&self) -> &Services {
        &self.state.services
    }

    /// For a response from which sealed records cannot be removed: hides the cases that have any.
    #[must_use]
    pub fn without_sealed_cases(mut self) -> Self {
        self.limits.hide_sealed(|_| true);
        self
    }

    /// For records that were written after a sitting: leaves out the cases of a seat that has ended.
    #[must_use]
    pub fn without_past_seats(self) -> Self {
        Self { limits: self.limits.without_past_seats(), ..self }
    }

    pub fn limits(&self) -> &Limits {
        &self.limits
    }

    /// Whether a list of children has all whom the caller's roles cover. Filters do not count, or they would find a hidden child.
    pub fn sees_all(&self) -> bool {
        self.limits.omitted.is_empty()
    }

    /// The same caller with another permission, for operations that require it in part.
    ///
    /// # Errors
    ///
    /// 403 if the caller does not have the permission.
    pub async fn also<T: Scope>(&self, state: &State) -> Result<Authz<T>, Problem> {
        let list = self.limits.list.clone().filter(|_| self.address.is_safe);
        Ok(Authz {
            limits: self
                .address
                .limits(&state.services, &self.council, &self.principal, T::RIGHT, list)
                .await?,
            address: self.address.clone(),
            council: self.council.clone(),
            reach: held(&self.principal, T::RIGHT)?,
            principal: Arc::clone(&self.principal),
            request_id: self.request_id.clone(),
            operation: self.operation,
            state: self.state.clone(),
            scope: PhantomData,
        })
    }

    /// Like [`also`](Self::also), but `None` if the caller does not have the permission.
    pub async fn if_permitted<T: Scope>(&self) -> Result<Option<Authz<T>>, Problem> {
        if self.principal.reach(T::RIGHT).is_none() {
            return Ok(None);
        }
        self.also::<T>(&self.state).await.map(Some)
    }

    /// Whether strict access keeps exact figures on the whole council from the caller, who reads only some cases or none.
    pub async fn needs_rounding(&self) -> Result<bool, Problem> {
        if !self.services().access.strict {
            return Ok(false);
        }
        let reading = self.if_permitted::<scope::CasesRead>().await?;
        Ok(!reading.is_some_and(|reading| reading.scope_of(Right::CasesRead).all))
    }

    /// The council in the path, to which the caller has access.
    pub fn council(&self) -> &CouncilCode {
        &self.council
    }

    /// The cases covered by the permission. Every query is limited to them.
    pub fn reach(&self) -> Reach {
        self.reach
    }

    pub fn principal(&self) -> &Principal {
        &self.principal
    }
}

/// Description of a council whose plugin was rejected at the start.
const NOT_LOADED: &str =
    "The plugin of this council could not be loaded. The service's log contains the reason.";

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

impl<S> fmt::Debug for Authz<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Authz").field("council", &self.council).finish_non_exhaustive()
    }
}

impl<S> fmt::Debug for Permitted<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Caller").finish_non_exhaustive()
    }
}

/// The first half of [`Authz`]: the caller has the permission, but no scope yet. The handler can read their access list together
/// with its own records.
pub struct PendingAuthz<S> {
    who: Authz<S>,
    request: HttpRequest,
    case_id: Option<CaseId>,
}

impl<S: Scope> PendingAuthz<S> {
    pub fn parts(&self) -> (&Services, &CouncilCode, &Principal) {
        (self.who.services(), self.who.council(), self.who.principal())
    }

    /// Adds the scope. If `list` is only the part about one case, the scope must not be used for other cases.
    pub async fn complete(self, list: Option<AccessList>) -> Result<Authz<S>, Problem> {
        let (services, council, principal) = self.parts();
        let limits = self.who.address.limits(services, council, principal, S::RIGHT, list).await?;
        // Some operations for the whole council read no scope, such as imports and the change of a person.
        if limits.has_left && self.who.reach.council {
            let detail = "The council's records say that you have left. If that is wrong, ask the panel administrator to correct your `leftOn`.";
            return Err(Problem::new(ProblemCode::Forbidden, detail));
        }
        let who = Authz { limits, ..self.who };
        let (caller, mut extensions) = (who.caller(), self.request.extensions_mut());
        let (held, narrower) = (caller.rights, who.narrower_scopes());
        extensions.insert(Permissions { held, narrower, case_id: self.case_id });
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
    // A server without any council has only routes that need no policy.
    let is_known = councils.get(council.as_str()).is_some() || councils.iter().next().is_none();
    is_known.then_some(()).ok_or_else(Problem::not_found)
}

fn held(principal: &Principal, right: Right) -> Result<Reach, Problem> {
    let reach = principal.reach(right);
    if principal.roles.is_empty() {
        let (issuer, claim) = (&principal.issuer, &principal.roles_claim);
        tracing::info!(target: LOG_TARGET, issuer, claim, "no role of the caller is mapped");
        return Err(Problem::new(
            ProblemCode::Forbidden,
            "Your token is valid, but it gives you no role in this service. Ask your administrator to assign one.",
        ));
    }
    if reach.is_none() {
        let detail = format!("None of your roles has the permission {}.", right.as_str());
        return Err(Problem::new(ProblemCode::Forbidden, detail));
    }
    Ok(reach)
}

/// Authenticates the caller by the bearer token, and stores the result with the request.
fn authenticate(
    request: &HttpRequest,
) -> impl Future<Output = Result<Arc<Principal>, Problem>> + use<> {
    let state = request.app_data::<State>().cloned();
    let mut given = request.headers().get_all(AUTHORIZATION);
    let token = match (given.next(), given.next()) {
        (Some(value), None) => value.to_str().ok().and_then(bearer).map(str::to_owned),
        _ => None,
    };
    let request = request.clone();
    async move {
        let state = state.ok_or_else(|| Problem::internal("the application state is missing"))?;
        let token = token.ok_or_else(|| {
            Problem::new(
                ProblemCode::Unauthorized,
                "Send an access token as `Authorization: Bearer ...`.",
            )
        })?;
        let (principal, allowance) = state.auth.authenticate(&token).await?;
        if let Some(allowance) = allowance {
            request.extensions_mut().insert(allowance);
        }
        request.extensions_mut().insert(principal.clone());
        Ok(principal)
    }
}

fn bearer(value: &str) -> Option<&str> {
    let (scheme, token) = value.split_once(' ')?;
    scheme.eq_ignore_ascii_case("bearer").then(|| token.trim())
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
