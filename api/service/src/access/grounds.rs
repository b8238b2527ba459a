//! The records from which a caller's [`Limits`](super::Limits) are worked out.
//!
//! They are the same for every permission, so a request that only reads loads them once. They never outlive the request.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_store::ids::{AnyId, CaseId, SittingId};
use permanence_store::{Conn, StoreError};

use super::OneCase;
use super::chairs::Chairing;
use super::claims::Claim;
use super::readers::{AccessList, Guards};
use super::store_claims::{PersonClaimsFilter, claims_of_person, sitting_of_record, still_heard};
use crate::rights::Reach;

/// What gives one person access to cases, or withholds it, beyond their roles.
#[derive(Debug)]
pub(super) struct Grounds {
    pub list: AccessList,
    /// The guards of the cases in `list`. They answer only for this person.
    pub guards: Guards,
    pub chairing: Option<Arc<Chairing>>,
    pub claims: OwnClaims,
}

/// The claims of a caller in one request.
#[derive(Debug, Default)]
pub(super) struct OwnClaims {
    /// The claims that are valid today.
    pub valid: Vec<Claim>,
    /// The sitting that the request is about, if the caller's scope depends on it.
    pub sitting_id: Option<SittingId>,
    /// The cases that the caller heard at that sitting.
    pub heard: Vec<CaseId>,
}

impl OwnClaims {
    /// Loads the kinds of claim that `reach` uses. `about` is the record in the request's path. With `case`, claims on other
    /// cases may be missing.
    pub async fn load(
        conn: &mut Conn,
        council: &CouncilCode,
        person: &str,
        reach: Reach,
        about: Option<AnyId>,
        case: Option<OneCase>,
        today: NaiveDate,
    ) -> Result<Self, StoreError> {
        let (posts, seats) = (reach.own && case.is_none_or(|it| it.may_hold_post), reach.sittings);
        if !posts && !seats {
            return Ok(Self::default());
        }
        let sitting_id = match about.filter(|_| seats) {
            Some(id) => sitting_of_record(conn, council, id).await?,
            None => None,
        };
        let case_id = case.map(|it| it.id);
        let filter = PersonClaimsFilter { person, posts, seats, sitting_id, case_id };
        let mut claims = Box::pin(claims_of_person(conn, council, filter, today)).await?;
        let there = claims.iter().filter(|it| sitting_id.is_some() && it.sitting_id == sitting_id);
        let there = Box::pin(still_heard(conn, council, there.cloned().collect(), today)).await?;
        claims.retain(|it| it.holds_on(today));
        Ok(Self { valid: claims, sitting_id, heard: there.iter().map(|it| it.case_id).collect() })
    }
}
