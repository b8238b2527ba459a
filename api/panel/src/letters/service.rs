//! The council's templates for letters, and letters as pages.

use permanence_core::Code;
use permanence_core::rulebook::Policy;
use permanence_pages::{Block, Document, Text};
use permanence_service::fact_sheet::local_day;
use permanence_service::{Admits, CouncilContext, ServiceError, audited};
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, TaskId, TemplateId};

use super::issuing::with_draft;
use super::record::{LetterTemplate, digest_of};
use super::store::{
    issued_letter_get_last, letter_template_get, letter_template_list, letter_template_put_in_txn,
};
use super::text;
use crate::decisions::store::decision_get;
use crate::sittings::page::date_text;
use crate::tasks::judgement::load;
use crate::tasks::record::{FollowUpKind, Task, TaskState};
use crate::tasks::siblings::was_done_with_sibling;

/// Lists the council's own templates, and the default for each other letter of its policy, sorted by code.
pub async fn list(context: &CouncilContext) -> Result<Vec<LetterTemplate>, ServiceError> {
    let read = context.read(async |conn, council| letter_template_list(conn, council).await);
    let mut all = read.await?;
    let policy = context.council.policy().on(context.services.today());
    for code in policy.map(letters).unwrap_or_default() {
        if all.iter().all(|known| known.code != code) {
            all.push(default(context, code)?);
        }
    }
    all.sort_by(|one, other| one.code.as_str().cmp(other.code.as_str()));
    Ok(all)
}

/// The codes of the letters that a policy can require.
fn letters(policy: &Policy) -> Vec<Code> {
    let stated = policy.rulebook.rules.iter().filter_map(|rule| rule.creates.as_ref());
    let stated = stated.filter(|one| FollowUpKind::from(one.kind) == FollowUpKind::Letter);
    stated.filter_map(|one| one.code.clone()).collect()
}

/// Returns the template of a letter; without a stored one, that of the rulebook or the default.
pub async fn get(context: &CouncilContext, code: Code) -> Result<LetterTemplate, ServiceError> {
    let read = context.read(async |conn, council| letter_template_get(conn, council, &code).await);
    let own = read.await?;
    own.map_or_else(|| default(context, code), Ok)
}

fn default(context: &CouncilContext, code: Code) -> Result<LetterTemplate, ServiceError> {
    let now = context.services.now();
    let text = text::standard(context.policy(context.services.today())?, &code).to_owned();
    let id = TemplateId::generate();
    Ok(LetterTemplate { id, code, text, version: 0, created_at: now, updated_at: now })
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
    let work = context.work();
    let template =
        LetterTemplate { text, version: before.version + 1, updated_at: work.now, ..before };
    work.write(async move |unit| {
        match letter_template_put_in_txn(unit.tx, unit.council, &template).await {
            Ok(true) => {}
            Ok(false) | Err(StoreError::Duplicate(_)) => return Err(ServiceError::Stale),
            Err(other) => return Err(other.into()),
        }
        unit.audit(&template, None)?;
        Ok(template)
    })
    .await
}

/// The template of a letter filled with invented values.
pub async fn example(context: &CouncilContext, code: Code) -> Result<Document, ServiceError> {
    text::sample(context, &get(context, code).await?.text)
}

/// A letter as it was issued, or as it would be issued today, with the cases that it names.
pub(crate) async fn page(
    context: &CouncilContext,
    id: TaskId,
) -> Result<(Vec<CaseId>, Document), ServiceError> {
    let letter = load(context, FollowUpKind::Letter, id).await?;
    let (cases, mut page) = as_written(context, &letter).await?;
    if let Some(decision_id) = letter.decision_id {
        let read =
            context.read(async |conn, council| decision_get(conn, council, decision_id).await);
        let decision = read.await?;
        if let Some(on) = decision.and_then(|it| it.withdrawn_on).map(date_text) {
            let note =
                format!("Note added later: the decision in this letter was withdrawn on {on}.");
            page.paragraph(Text::bold(&note));
            // The note goes above the letter.
            page.blocks.rotate_right(1);
        }
    }
    Ok((cases, page))
}

/// The text with all cases that it names.
///
/// A child's file keeps only their own part of a letter about siblings. The whole is written again from the records, and is shown
/// if its digest proves that it is what was issued.
async fn as_written(
    context: &CouncilContext,
    letter: &Task,
) -> Result<(Vec<CaseId>, Document), ServiceError> {
    let (own, siblings) = (Vec::from_iter(letter.case_id), text::siblings(context, letter).await?);
    let all = siblings.iter().map(|it| it.case.id).chain(letter.case_id).collect();
    let read =
        context.read(async |conn, council| issued_letter_get_last(conn, council, letter.id).await);
    let issued = read.await?;
    let Some(issued) = issued.filter(|_| letter.status == TaskState::Completed) else {
        let page = text::letter(context, letter, &siblings, context.services.today()).await?;
        return Ok((all, page));
    };
    let lead = siblings.iter().map(|it| &it.task).find(|it| !was_done_with_sibling(it));
    let (lead, others) = match lead {
        Some(lead) => (lead, text::siblings(context, lead).await?),
        None => (letter, siblings.clone()),
    };
    // The letter that went out can have what was typed for any of the children.
    let typed_for = [lead].into_iter().chain(others.iter().map(|it| &it.task));
    for draft in typed_for.map(|it| it.details.draft.clone()).filter(|_| !others.is_empty()) {
        let lead = with_draft(lead, draft);
        if let Ok(joint) = text::letter(context, &lead, &others, local_day(issued.issued_at)).await
            && digest_of(&joint).ok() == letter.details.marks.joint_sha256
        {
            return Ok((all, joint));
        }
    }
    let mut page = issued.content;
    if letter.details.marks.joint_sha256.is_some() {
        let note = "Extract for this child's file. The letter that was sent was about a brother or sister too.";
        page.blocks.insert(0, Block::Paragraph(Text::bold(note)));
    }
    Ok((own, page))
}

audited!(LetterTemplate as LETTER_TEMPLATE);
