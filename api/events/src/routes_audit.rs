//! The audit trail: who changed and read what. Permission: `audit.read`.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::{About, Listing, Page, Query, Reply, Routes};
use permanence_panel::people::names::Names;
use permanence_service::audit::service;
use permanence_store::audit::AuditFilter;
use permanence_store::audit::record::AuditEvent;
use uuid::Uuid;

pub fn configure(routes: &mut Routes) {
    routes.add(list_audit_events);
}

/// Filters for audit events.
#[dto(query, paged)]
pub struct ListAuditEvents {
    /// Only events of this case and its records.
    pub case_id: Option<Uuid>,
    /// Only events of this caller, by the `sub` claim of their token.
    #[rule(len(1, 255))]
    #[schema(example = "sw-104")]
    pub actor: Option<String>,
    /// Only events of these operations. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["getCase"]))]
    pub operation: Vec<String>,
    /// Only events at or after this time.
    pub from_at: Option<DateTime<Utc>>,
    /// Only events before this time.
    pub until_at: Option<DateTime<Utc>>,
    /// Only refused attempts. Their `subjectKind` is `refused_attempt`.
    #[serde(default)]
    #[schema(default = false, example = false)]
    pub refused_only: bool,
    /// Sort order: `seq` (default) for oldest first, `-seq` for newest first.
    #[rule(len(1, 4), pattern = "^-?seq$")]
    #[schema(example = "-seq")]
    pub sort: Option<String>,
}

/// A change or a read.
#[dto(from(event: &AuditEvent))]
pub struct AuditEventView {
    /// Id.
    pub id: Uuid,
    /// Position in the council's audit log. Numbers are left out only before an event of the type `recovery`.
    #[schema(minimum = 1, example = 4711)]
    pub seq: i64,
    /// Time of the event.
    pub occurred_at: DateTime<Utc>,
    /// The caller, by the `sub` claim of their token; for jobs it starts with `job:`.
    #[rule(len(1, 255))]
    #[schema(example = "sw-104")]
    #[value(event.actor.id.clone())]
    pub actor: String,
    /// The role that permitted it.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    #[value(event.actor.role.clone())]
    pub actor_role: Option<String>,
    /// Operation id of this API.
    #[rule(len(1, 80))]
    #[schema(example = "getCase")]
    pub operation: String,
    /// Type of the record.
    #[rule(len(1, 80))]
    #[schema(example = "case")]
    pub subject_kind: String,
    /// Id of the record.
    pub subject_id: Option<Uuid>,
    /// Version of the record after the event; null for reads.
    #[schema(minimum = 1, example = 2)]
    pub subject_version: Option<i64>,
    /// The related case.
    pub case_id: Option<Uuid>,
    /// The id of the request.
    #[rule(len(1, 64))]
    #[schema(example = "01980f0e-8a70-7c55-9d36-1b1f5a8f0c11")]
    pub request_id: Option<String>,
    /// Hash over the event and the previous hash, in hexadecimal.
    #[rule(len(64, 64))]
    #[schema(example = "2c26b46b68ffc68ff99b453c1d30413413422d706483bfa0f98a5e886266e7ae")]
    #[value(hex::encode(&event.hash))]
    pub hash: String,
    /// The caller's name, if a person has that id. Null unless you may also read the council's people (`panel.read`).
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    #[value(None)]
    pub actor_name: Option<String>,
}

/// List the events of the audit log
///
/// Returns the changes to the council's records and the reads of cases, in the order of the audit log. The content of the records
/// is not included.
///
/// After a restore, a failover or a crash of PostgreSQL, the next change adds the event `recoverDatabase`. Positions then jump
/// to 16 digits, so that none is used twice.
#[op(get "/v1/councils/{council}/audit-events", tag = "Audit")]
async fn list_audit_events(
    who: Authz<scope::AuditRead>,
    query: Query<ListAuditEvents>,
    listing: Listing,
) -> Reply<About<Page<AuditEventView>>> {
    let after = listing.after(&query.0)?;
    let filter = AuditFilter {
        case_id: query.case_id.map(Into::into),
        actor: query.actor.clone(),
        operations: query.operation.clone(),
        from: query.from_at,
        until: query.until_at,
        refused_only: query.refused_only,
        ..AuditFilter::default()
    };
    let newest_first = query.sort.as_deref() == Some("-seq");
    let (events, next) =
        service::list(who.services(), &who.caller(), filter, after, newest_first, query.limit)
            .await?;
    let mut names = Names::default();
    if !who.reach_of(Right::PanelRead).is_none() {
        let actors: BTreeSet<String> = events.iter().map(|it| it.actor.id.clone()).collect();
        names = Names::load(&who.context()?, [], [], actors).await?;
    }
    let view = |event: &AuditEvent| AuditEventView {
        actor_name: names.by_reference(&event.actor.id).map(str::to_owned),
        ..AuditEventView::from(event)
    };
    listing.page(events.iter().map(view), next).map(About::no_case)
}
