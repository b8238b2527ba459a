//! Permission for a handler that often does not need to know which cases are hidden from its caller.

use std::fmt;

use actix_web::dev::Payload;
use actix_web::{FromRequest, HttpMessage as _, HttpRequest};
use futures_util::future::LocalBoxFuture;
use permanence_service::rights::Scope;
use permanence_service::{Caller, Services};

use super::Authz;
use crate::openapi::{Sketch, Takes};
use crate::problem::Problem;

/// Like [`Authz`], before the query for the caller's limits.
pub struct DeferredAuthz<S> {
    who: Authz<S>,
    request: HttpRequest,
}

impl<S: Scope> DeferredAuthz<S> {
    pub fn services(&self) -> &Services {
        self.who.services()
    }

    /// The caller, only for a case that is hidden from no one. A seat on a panel adds nothing to the scope.
    pub fn caller_without_limits(&self) -> Caller {
        self.who.caller()
    }

    /// Reads the limits, for any other case.
    pub async fn limited(self) -> Result<Authz<S>, Problem> {
        self.who.limited(&self.request).await
    }
}

impl<S> fmt::Debug for DeferredAuthz<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.who.fmt(f)
    }
}

impl<S: Scope> FromRequest for DeferredAuthz<S> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, _: &mut Payload) -> Self::Future {
        let (who, request) = (Authz::without_limits(request), request.clone());
        Box::pin(async move {
            let who = who.await?;
            request.extensions_mut().insert(who.caller());
            Ok(Self { who, request })
        })
    }
}

impl<S: Scope> Takes for DeferredAuthz<S> {
    fn describe(sketch: &mut Sketch) {
        Authz::<S>::describe(sketch);
    }
}
