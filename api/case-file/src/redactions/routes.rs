//! Redactions and the destruction log. Permission: `records.redact`.

use permanence_api_macros::{dto, op};
use permanence_core::FactName;
use permanence_core::code::snake;
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::once;
use permanence_http::{
    About, Created, Idempotency, Json, Listing, Page, Path, Query, Reply, Routes, Tagged,
};
use permanence_service::ServiceError;
use uuid::Uuid;

use super::record::{RedactionFilter, RedactionReason, RedactionScope, RedactionStatus};
use super::service::{self, RecordName, RedactionWithPreview, RequestedTarget};
use super::views::{RedactionCreate, RedactionDecision, RedactionVerdict, RedactionView};

pub fn configure(routes: &mut Routes) {
    routes.add(create_redaction).add(list_redactions).add(get_redaction).add(decide_redaction);
}

/// Path of a redaction.
#[dto(path)]
pub struct RedactionPath {
    /// Id of the redaction.
    pub redaction_id: Uuid,
}

/// Filters for redactions.
#[dto(query, paged)]
pub struct ListRedactions {
    /// Only those with this status. The approved ones are the destruction log.
    pub status: Option<RedactionStatus>,
    /// Only those of this case.
    pub case_id: Option<Uuid>,
}

/// Request a redaction
///
/// Asks for data to be removed for good, and returns a preview. Nothing is removed until a second person approves with
/// `decideRedaction`.
///
/// The scope says what is removed:
///
/// - `case` disposes of a closed case with its merged duplicates.
/// - `person` erases a person with their earlier values, calendars and ids in other systems. A name or reference that now belongs
///   to another person does not prevent this. Other users' changes wait while the server searches for the name, so on a large
///   database erase people outside working hours.
/// - `text` puts `[removed]` in place of the words. It searches codes only in forms and in the facts of decisions.
/// - `record` and `earlier_versions` both also remove quotations of the removed text from letters, minutes and decisions.
///
/// A 409 has one of these codes:
///
/// - `on_hold`, `still_retained`, `case_open`, `case_merged`, `already_pending` or `import_running`.
/// - `not_withdrawn`: the decision or booking still counts.
/// - `in_use`: the text is in the case's current reference.
/// - `still_named`: other records name the person. The response lists their kinds.
/// - `chain_broken`: the audit log fails verification, and the redaction would hide the altered event.
#[op(
    post "/v1/councils/{council}/redactions",
    tag = "Audit",
    also(409),
    example({
        "caseId": "01980f0e-8a70-7c55-9d36-1b1f5a8f0c11", "scope": "text", "text": "Her aunt spoke of the move.",
        "reason": "wrong_child"
    })
)]
async fn create_redaction(
    who: Authz<scope::RecordsRedact>,
    key: Idempotency,
    body: Json<RedactionCreate>,
) -> Reply<Created<RedactionView>> {
    let who = who.without_sealed_cases();
    let (caller, body) = (who.caller(), body.0);
    let (case_id, target) = (body.case_id.unwrap_or_default().into(), requested_target(&body)?);
    let council = caller.council.clone();
    let answer = move |(redaction, preview): &RedactionWithPreview| {
        let location = format!("/v1/councils/{council}/redactions/{}", redaction.id);
        let view = RedactionView::new(redaction, preview.clone());
        Ok(Created::new(view, location, redaction.version))
    };
    let (once, created) = once(&key, &caller, answer);
    created(service::create(who.services(), &caller, case_id, target, body.reason, once).await?)
}

fn requested_target(body: &RedactionCreate) -> Result<RequestedTarget, ServiceError> {
    let invalid = ServiceError::invalid;
    let scope = body.scope;
    let of_record = matches!(scope, RedactionScope::Record | RedactionScope::EarlierVersions);
    let of_person = scope == RedactionScope::Person;
    if body.case_id.is_none() && !of_person {
        return Err(invalid("/caseId", "missing_member", "Send the id of the case."));
    }
    for (pointer, is_sent, is_used) in [
        ("/caseId", body.case_id.is_some_and(|id| !id.is_nil()), !of_person),
        ("/text", body.text.is_some(), scope == RedactionScope::Text),
        ("/recordId", body.record_id.is_some(), of_record || of_person),
        ("/fact", body.fact.is_some(), of_record && body.record_id.is_none()),
        (
            "/reason",
            body.reason == RedactionReason::RetentionEnded,
            scope == RedactionScope::Case || of_person,
        ),
    ] {
        if is_sent && !is_used {
            return Err(invalid(
                pointer,
                "not_allowed",
                "It does not go with the scope and the other fields.",
            ));
        }
    }
    let named = || match (body.record_id, &body.fact) {
        (Some(id), _) => Ok(RecordName::Id(id.into())),
        (None, Some(name)) => FactName::new(snake(name))
            .map(RecordName::Fact)
            .map_err(|_| invalid("/fact", "not_found", "The case has no such record.")),
        (None, None) => Err(invalid("/recordId", "required", "Send `recordId` or `fact`.")),
    };
    match scope {
        RedactionScope::Case => Ok(RequestedTarget::Case),
        RedactionScope::Person => {
            let required = || invalid("/recordId", "required", "Send the id of the person.");
            body.record_id.map(|id| RequestedTarget::Person(id.into())).ok_or_else(required)
        }
        RedactionScope::Record => named().map(RequestedTarget::Record),
        RedactionScope::EarlierVersions => named().map(RequestedTarget::EarlierVersions),
        RedactionScope::Text => {
            let text = body.text.as_deref().map(str::trim);
            let text = text
                .filter(|text| text.chars().count() > 2 && text.contains(char::is_alphanumeric));
            let required = || invalid("/text", "required", "Send the words to remove.");
            text.map(|text| RequestedTarget::Text(text.to_owned())).ok_or_else(required)
        }
    }
}

/// List redactions
///
/// Returns the requests in the order in which they were made, without their previews. The approved ones are the destruction
/// log: who removed what kind of data from which case, when and why. It has no name and no removed text.
#[op(get "/v1/councils/{council}/redactions", tag = "Audit")]
async fn list_redactions(
    who: Authz<scope::RecordsRedact>,
    query: Query<ListRedactions>,
    listing: Listing,
) -> Reply<About<Page<RedactionView>>> {
    let after = listing.after(&query.0)?;
    let cases = query.case_id.map(Into::into).into_iter().collect();
    let filter = RedactionFilter { status: query.status, cases, hidden: Vec::new() };
    let (found, next) =
        service::list(who.services(), &who.caller(), filter, after, query.limit).await?;
    let cases: Vec<_> = found.iter().map(|redaction| redaction.case_id).collect();
    let page = listing
        .complete(who.sees_all())
        .page(found.iter().map(|one| RedactionView::new(one, None)), next)?;
    Ok(About::cases(cases, page))
}

/// Get a redaction
///
/// While it is pending, `preview` has the text to remove and the records that an approval would change now.
#[op(get "/v1/councils/{council}/redactions/{redactionId}", tag = "Audit")]
async fn get_redaction(
    who: Authz<scope::RecordsRedact>,
    path: Path<RedactionPath>,
) -> Reply<Tagged<RedactionView>> {
    let who = who.without_sealed_cases();
    let (redaction, preview) =
        service::get(who.services(), &who.caller(), path.redaction_id.into()).await?;
    Ok(Tagged::computed(RedactionView::new(&redaction, preview), redaction.version))
}

/// Approve or reject a redaction
///
/// An approval removes the data from the records, their history and every copy, in one transaction, and cannot be undone. No hash
/// of the audit log changes. The person who requested the redaction cannot approve it (409 with `same_person`). The checks of
/// `createRedaction` apply again, and `preview_changed` means that more would be removed than the preview showed. Anyone with the
/// permission can reject. Repeating a decision changes nothing.
///
/// Afterwards, imports and syncs leave out a removed care event, task, past decision, fact, text or synced name. A care event
/// stays out even under another id or from another source, unless it has a new note.
///
/// After a disposal, the child's reference and ids in other systems can be used again, as can the `Idempotency-Key` of each
/// deleted response. If the case was once merged with another and the merge was undone, the child's data is removed from that
/// case too. An import or a sync recognises a disposed child only if the disposal has a `fingerprint` in the destruction log.
///
/// Redacting papers needs a little more free disk space than their size. Without it, the approval returns 503.
#[op(
    post "/v1/councils/{council}/redactions/{redactionId}/decision",
    tag = "Audit",
    also(409),
    example({"status": "rejected"})
)]
async fn decide_redaction(
    who: Authz<scope::RecordsRedact>,
    path: Path<RedactionPath>,
    body: Json<RedactionDecision>,
) -> Reply<Json<RedactionView>> {
    let who = who.without_sealed_cases();
    let (id, approve) = (path.redaction_id.into(), body.0.status == RedactionVerdict::Approved);
    let redaction = service::decide(who.services(), &who.caller(), id, approve).await?;
    Ok(Json(RedactionView::new(&redaction, None)))
}
