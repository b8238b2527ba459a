//! [`Authz`], which a handler takes as an argument: an authenticated caller who has the permission `S`, with the cases that they
//! may see.

use std::fmt;
use std::marker::PhantomData;
use std::sync::Arc;

use permanence_core::CouncilCode;
use permanence_service::access::chairs::{Chairing, not_in_the_chair};

use permanence_service::access::{CallerAccess, Limits, Preloaded};
use permanence_service::rights::{Scope, reach, scope};
use permanence_service::{Caller, CouncilContext, Services};
use permanence_store::CaseScope;
use permanence_store::audit::record::Actor;

use super::address::Address;
use super::{Principal, Reach, Right, Rights, Role};
use crate::app::State;
use crate::problem::{Problem, ProblemCode};

const LOG_TARGET: &str = "permanence_api::auth::extract";

/// A caller with this permission for the council in the path.
pub struct Authz<S> {
    pub(super) council: CouncilCode,
    pub(super) reach: Reach,
    pub(super) principal: Arc<Principal>,
    pub(super) request_id: Option<String>,
    pub(super) operation: &'static str,
    pub(super) limits: Limits,
    /// The caller's sealed records, chair's business and cover, for this permission and for all that [`also`](Self::also) has
    /// added.
    pub(super) access: CallerAccess,
    pub(super) address: Address,
    pub(super) state: State,
    pub(super) scope: PhantomData<S>,
}

impl<S: Scope> Authz<S> {
    /// The caller for the services, with their scope and the data for the audit log.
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
            access: self.access.clone().opening(self.scope_of(Right::CasesRead)),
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
        let reach = if right == S::RIGHT { self.reach } else { self.reach_of(right) };
        self.limits.scope(principal, reach, right)
    }

    /// The scope of this operation, without the cases that the caller can only see because they heard them at a past sitting.
    pub fn present_scope(&self) -> CaseScope {
        self.limits.clone().without_past_seats().scope(&self.principal, self.reach, S::RIGHT)
    }

    /// Which cases the caller's roles cover for a given permission.
    pub fn reach_of(&self, right: Right) -> Reach {
        self.limits.reach(&self.principal, right)
    }

    /// The panels, sittings and cases to which the caller is limited as a chair; `None` if they are not a chair, or their
    /// permission covers the whole council.
    pub fn chairing(&self) -> Option<&Chairing> {
        self.limits.chairing.as_deref().filter(|_| !self.reach.council)
    }

    /// Limits a chair to their own business: they may change only the sittings that they chair, and other records only while they
    /// are appointed.
    pub(super) fn into_chair(mut self) -> Result<Self, Problem> {
        let Some(own) =
            self.limits.chairing.clone().filter(|_| !self.principal.reach(S::RIGHT).is_none())
        else {
            return Ok(self);
        };
        self.reach = self.reach_of(S::RIGHT);
        if self.reach.is_none() {
            let detail = "The reports are for a chair in office. Ask the panel administrator to appoint you.";
            return Err(Problem::new(ProblemCode::Forbidden, detail));
        }
        let changes =
            matches!(S::RIGHT, Right::PanelManage | Right::PanelRecord | Right::PanelDecide);
        match self.limits.sitting_id {
            _ if self.reach.council || !changes => Ok(self),
            None if S::RIGHT != Right::PanelManage || self.address.of_sitting.is_some() => Ok(self),
            id if own.has(id) => Ok(self),
            // The response is 404, because a 403 would show that the booking exists.
            Some(id) if self.address.of_sitting != Some(id.untyped()) => Err(Problem::not_found()),
            _ => Err(not_in_the_chair("").into()),
        }
    }

    /// The caller's permissions to change records that may cover fewer cases than this operation does, each with its scope.
    pub(super) fn narrower_scopes(&self) -> Vec<(Right, CaseScope)> {
        let (read_only, differ) = (&self.limits.read_only, self.limits.differ_by_right());
        let is_alike = |reach: Reach| !differ && reach == self.reach;
        let is_narrower = |(right, reach): &(Right, Reach)| {
            let changes = right.is_about_children() && !right.is_for_emergencies();
            changes
                && !reach.is_none()
                && (!read_only.is_empty() || (!reach.council && !is_alike(*reach)))
        };
        let scope = |(right, reach): (Right, Reach)| {
            let mut scope = self.scope_of(right);
            // A permission with the same reach as this operation covers every case that the response can contain.
            scope.all |= is_alike(reach);
            scope.hidden.extend(read_only);
            (right, scope)
        };
        self.limits.reaches(&self.principal).into_iter().filter(is_narrower).map(scope).collect()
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

    /// Leaves out the cases that the caller can only see because they heard them at a past sitting. Use it for records that were
    /// written after the sitting.
    #[must_use]
    pub fn without_past_seats(self) -> Self {
        Self { limits: self.limits.without_past_seats(), ..self }
    }

    pub fn limits(&self) -> &Limits {
        &self.limits
    }

    /// Whether no child whom the caller's roles cover is hidden from them. The filters of the request are ignored, because
    /// otherwise a caller could use them to identify a hidden child.
    pub fn sees_all(&self) -> bool {
        self.limits.omitted.is_empty()
    }

    /// The same caller with another permission, for operations that require it in part.
    ///
    /// # Errors
    ///
    /// 403 if the caller does not have the permission.
    pub async fn also<T: Scope>(&self, state: &State) -> Result<Authz<T>, Problem> {
        // A request that writes may have changed its caller's access, so it loads everything again.
        let preloaded =
            if self.address.is_safe { self.limits.preloaded() } else { Preloaded::default() };
        held(&self.principal, T::RIGHT)?;
        let limits = self
            .address
            .limits(&state.services, &self.council, &self.principal, T::RIGHT, preloaded)
            .await?;
        Ok(Authz {
            reach: limits.reach(&self.principal, T::RIGHT),
            access: self.access.and(&limits),
            limits,
            address: self.address.clone(),
            council: self.council.clone(),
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

    /// Whether figures on the whole council must be rounded for the caller, because they may not read every case.
    pub async fn needs_rounding(&self) -> Result<bool, Problem> {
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

impl<S> fmt::Debug for Authz<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Authz").field("council", &self.council).finish_non_exhaustive()
    }
}

pub(super) fn held(principal: &Principal, right: Right) -> Result<Reach, Problem> {
    let reach = principal.reach(right);
    if principal.roles.is_empty() {
        let (issuer, claim) = (&principal.issuer, &principal.roles_claim);
        tracing::info!(target: LOG_TARGET, issuer, claim, "no role of the caller is mapped");
        return Err(Problem::new(
            ProblemCode::Forbidden,
            "Your token is valid, but it gives you no role on this server. Ask your administrator to assign one.",
        ));
    }
    if reach.is_none() {
        return Err(Problem::new(ProblemCode::Forbidden, right.refusal()));
    }
    Ok(reach)
}
