//! The council's templates for letters, and letters as pages.

use permanence_core::Code;
use permanence_pages::Document;

use super::record::LetterTemplate;
use super::store::{
    issued_letter_get_last, letter_template_get, letter_template_list, letter_template_put_in_txn,
};
use super::text;
use crate::panel::follow_ups::judgement::load;
use crate::panel::follow_ups::record::{FollowUpKind, FollowUpState};
use crate::panel::sittings::service::Admits;
use crate::policy::ask::CouncilContext;
use crate::service::{Audited, ServiceError, Subject};
use crate::store::ids::{CaseId, FollowUpId, TemplateId};
use crate::store::{Conn, StoreError, Tx};

/// Lists the council's own templates, sorted by code.
///
/// # Errors
/// Any store error.
pub async fn list(context: &CouncilContext) -> Result<Vec<LetterTemplate>, ServiceError> {
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| letter_template_list(conn, council).await;
    Ok(context.services.store.read(read).await?)
}

/// Returns the template of a letter; without one of the council's own, the one that applies to all.
///
/// # Errors
/// Any store error.
pub async fn get(context: &CouncilContext, code: Code) -> Result<LetterTemplate, ServiceError> {
    let council = &context.caller.council;
    let read = async |conn: &mut Conn| letter_template_get(conn, council, &code).await;
    let own = context.services.store.read(read).await?;
    let now = context.services.now();
    Ok(own.unwrap_or_else(|| LetterTemplate {
        id: TemplateId::generate(),
        code,
        text: text::DEFAULT.to_owned(),
        version: 0,
        created_at: now,
        updated_at: now,
    }))
}

/// Sets the council's own template for a letter. It is checked with invented values first.
///
/// # Errors
/// [`ServiceError::Invalid`] with the line if the template is not valid; [`ServiceError::Stale`];
/// [`ServiceError::VersionNeeded`] if the council has a template and the request names no version.
pub async fn put(
    context: &CouncilContext,
    code: Code,
    admits: Option<Admits>,
    text: String,
) -> Result<LetterTemplate, ServiceError> {
    text::sample(context, &text)?;
    let before = get(context, code).await?;
    match admits {
        Some(admits) if !admits(before.version) => return Err(ServiceError::Stale),
        None if before.version > 0 => return Err(ServiceError::VersionNeeded),
        _ => {}
    }
    let now = context.services.now();
    let template = LetterTemplate { text, version: before.version + 1, updated_at: now, ..before };
    let caller = context.caller.clone();
    let work = async move |tx: &mut Tx| {
        match letter_template_put_in_txn(tx, &caller.council, &template).await {
            Ok(true) => {}
            Ok(false) | Err(StoreError::Duplicate(_)) => return Err(ServiceError::Stale),
            Err(other) => return Err(other.into()),
        }
        caller.record(tx, now, &template, None)?;
        Ok(template)
    };
    context.services.store.write(work).await
}

/// The template of a letter filled with invented values.
///
/// # Errors
/// Any store error.
pub async fn example(context: &CouncilContext, code: Code) -> Result<Document, ServiceError> {
    text::sample(context, &get(context, code).await?.text)
}

/// The case of a letter, and the letter as it was issued, or as it would be issued today.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Conflict`] if the council's template does not fit it.
pub async fn page(
    context: &CouncilContext,
    id: FollowUpId,
) -> Result<(Option<CaseId>, Document), ServiceError> {
    let letter = load(context, (FollowUpKind::Letter, id)).await?;
    if letter.status == FollowUpState::Completed {
        let council = &context.caller.council;
        let read = async |conn: &mut Conn| issued_letter_get_last(conn, council, id).await;
        if let Some(issued) = context.services.store.read(read).await? {
            return Ok((letter.case_id, issued.content));
        }
    }
    Ok((letter.case_id, text::letter(context, &letter).await?))
}

impl Audited for LetterTemplate {
    fn subject(&self) -> Subject {
        Subject {
            kind: "letter_template",
            id: self.id.untyped(),
            version: self.version,
            case_id: None,
        }
    }
}
