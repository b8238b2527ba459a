//! Letters required by decisions: storing a draft, which reports missing content, and issuing the letter.
//!
//! The council's policy determines the required content; the edition that assessed the decision applies.

use chrono::NaiveDate;
use permanence_core::contract::Output;
use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_core::contract::code::task::SEND_COPIES;
use permanence_core::life_cycle::TaskMove;
use permanence_core::panel::DraftedLetter;
use permanence_core::{Answer, Capability, Code};
use permanence_pages::Document;
use permanence_service::ask::refuse_blocked;
use permanence_service::case_people::is_same_post;
use permanence_service::codes::in_sentence;
use permanence_service::fact_sheet::read_sent;
use permanence_service::{Admits, CouncilContext, ServiceError, Unit};
use permanence_store::StoreError;
use permanence_store::ids::{IssuedLetterId, TaskId};
use serde_json::{Map, Value, json};

use super::people::{People, with_printable_names};
use super::record::{IssuedLetter, digest_of};
use super::store::issued_letter_create_in_txn;
use super::text;
use crate::tasks::completion::{Completion, apply_move, load_in_txn, store_change_in_txn};
use crate::tasks::corrections::due_after;
use crate::tasks::distribution::roles_in;
use crate::tasks::engine::add_in_txn;
use crate::tasks::judgement::{TaskDecision, known, load, only_about};
use crate::tasks::record::{FollowUpKind, Task, joined};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::siblings::complete_twin_in_txn;

#[derive(Debug, Clone, Default, PartialEq)]
pub struct LetterDraft {
    /// Facts stated in the letter, by their API names.
    pub facts: Map<String, Value>,
    pub text: Option<String>,
}

/// Stores the draft of a letter with the content that the policy still requires. Replaces any earlier draft.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the letter was already issued;
/// [`ServiceError::Invalid`] for facts that are not in the council's dictionary.
pub async fn draft(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    draft: LetterDraft,
) -> Result<Task, ServiceError> {
    let letter = load(context, FollowUpKind::Letter, id).await?;
    let kept = drafted(context, &letter, draft).await?;
    let work = context.work();
    work.write(async move |unit| {
        let mut letter = load_in_txn(unit, id, &admits).await?;
        apply_move(&mut letter, TaskMove::Edit)?;
        letter.details.draft = Some(kept);
        store_change_in_txn(unit, letter, None).await
    })
    .await
}

async fn drafted(
    context: &CouncilContext,
    letter: &Task,
    draft: LetterDraft,
) -> Result<DraftedLetter, ServiceError> {
    let missing = ask(context, letter, &draft.facts).await?.map(|(_, missing)| missing);
    Ok(DraftedLetter {
        facts: draft.facts,
        text: draft.text,
        drafted_on: context.services.today(),
        drafted_by: context.caller.actor.id.clone(),
        missing: missing.unwrap_or_default(),
    })
}

/// Marks a letter as issued, and stores its text as it is then. A letter without the content required by the policy is rejected with the clause.
/// A draft replaces the stored one. The letter stays open until its addressees have it.
///
/// # Errors
/// [`ServiceError::Refused`]; [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the
/// letter was already issued; [`ServiceError::Invalid`] for a date in the future or an unknown role.
pub(crate) async fn issue(
    context: &CouncilContext,
    id: TaskId,
    admits: Admits,
    mut done: Completion,
    sent_to: Vec<Code>,
    mut draft: Option<LetterDraft>,
) -> Result<Task, ServiceError> {
    let mut letter = load(context, FollowUpKind::Letter, id).await?;
    done.sent_to(context, &sent_to)?;
    let mut done = done.for_post(context, &letter).await?;
    let mut theirs = None;
    if draft.is_none() && letter.details.draft.is_none() {
        let siblings = text::siblings(context, &letter).await?;
        theirs = siblings.iter().find_map(|it| it.task.details.draft.clone());
        draft = theirs
            .clone()
            .map(for_sibling)
            .map(|DraftedLetter { facts, text, .. }| LetterDraft { facts, text });
    }
    if let Some(draft) = draft {
        let kept = drafted(context, &letter, draft).await?;
        done.details.draft = Some(kept);
        letter.details.replace_with(&done.details);
    }
    // A joint letter includes the text that was typed in the sibling's draft.
    let whole = with_draft(&letter, theirs);
    let facts = whole.details.draft.clone().unwrap_or_default().facts;
    if let Some((answer, lacking)) = ask(context, &letter, &facts).await? {
        refuse_blocked(context.policy(answer.as_of)?, [&answer], "")
            .map_err(|error| naming(error, &lacking))?;
    }
    let (work, today) = (context.work(), context.services.today());
    let content = text::letter(context, &letter, &[], today).await?;
    let (joint, twins) = for_siblings(context, &whole).await?;
    work.write(async move |unit| {
        let mut letter = load_in_txn(unit, id, &admits).await?;
        let sent_to = joined(letter.details.sent_to.clone().unwrap_or_default(), &sent_to);
        let [lacking, without_copy] = [Output::Addressees, Output::Copies].map(|output| {
            let mut roles = roles_in(&letter.details, output);
            roles.retain(|role| !sent_to.iter().any(|to| is_same_post(to.as_str(), role.as_str())));
            roles
        });
        let (mut done, on) = (done.clone(), done.on.unwrap_or(today));
        done.details.sent_to = Some(sent_to.clone());
        done.details.other.insert(Output::MissingRecipients.name().to_owned(), json!(lacking));
        if !lacking.is_empty() && on <= today {
            return done.store_partial_in_txn(unit, letter).await;
        }
        for (mut twin, own) in twins {
            keep_text_in_txn(unit, &mut twin, own, joint.as_deref()).await?;
            complete_twin_in_txn(unit, twin, on, Some(sent_to.clone())).await?;
        }
        keep_text_in_txn(unit, &mut letter, content, joint.as_deref()).await?;
        let origin = Origin { decision_id: None, ..Origin::from(&letter) };
        let issued = done.store_in_txn(unit, letter, today).await?;
        add_in_txn(unit, origin, copies_to(&without_copy, today)).await?;
        Ok(issued)
    })
    .await
}

/// The task to send the copies of an issued letter to these roles.
fn copies_to(roles: &[Code], today: NaiveDate) -> Option<Draft> {
    let mut draft = Draft::own(SEND_COPIES, PANEL_ADMINISTRATOR, due_after(today))?;
    draft.details.recipients = Some(roles.to_vec());
    (!roles.is_empty()).then_some(draft)
}

/// For a joint letter about siblings: the digest of the whole letter, and each sibling's task with the text for that child's file.
async fn for_siblings(
    context: &CouncilContext,
    letter: &Task,
) -> Result<(Option<String>, Vec<(Task, Document)>), ServiceError> {
    let (siblings, today) = (text::siblings(context, letter).await?, context.services.today());
    if siblings.is_empty() {
        return Ok((None, Vec::new()));
    }
    let joint = text::letter(context, letter, &siblings, today).await?;
    let mut copies = Vec::new();
    for twin in siblings.into_iter().map(|it| it.task) {
        let mut own = Task { details: letter.details.clone(), ..twin.clone() };
        if let Some(draft) = letter.details.draft.clone() {
            let text = draft.text.clone();
            let mut draft = for_sibling(draft);
            if twin.details.draft.as_ref().is_some_and(|it| it.text == text) {
                draft.text = text;
            }
            own.details.draft = Some(draft);
        }
        copies.push((twin, text::letter(context, &own, &[], today).await?));
    }
    Ok((Some(digest_of(&joint).map_err(StoreError::from)?), copies))
}

/// A copy of a letter with another draft, if there is one.
pub(super) fn with_draft(letter: &Task, draft: Option<DraftedLetter>) -> Task {
    let mut copy = letter.clone();
    copy.details.draft = draft.or(copy.details.draft);
    copy
}

/// The version of a draft for a sibling's file.
/// Typed text is replaced by a note, because it belongs to the child for whom it was typed.
fn for_sibling(mut draft: DraftedLetter) -> DraftedLetter {
    let note = "This part of the letter is in the file of a brother or sister.";
    draft.facts.retain(|name, _| !name.starts_with("child"));
    DraftedLetter { text: draft.text.map(|_| note.to_owned()), ..draft }
}

/// Stores the text for a child's file, and notes its digest and that of a `joint` letter.
async fn keep_text_in_txn(
    unit: &mut Unit<'_>,
    letter: &mut Task,
    content: Document,
    joint: Option<&str>,
) -> Result<(), ServiceError> {
    let issued = IssuedLetter {
        id: IssuedLetterId::generate(),
        follow_up_id: letter.id,
        content,
        issued_at: unit.now,
    };
    let digest = issued.digest().map_err(StoreError::from)?;
    let marks = &mut letter.details.marks;
    (marks.issued_sha256, marks.issued_for) = (Some(digest), letter.decision_id);
    marks.joint_sha256 = joint.map(str::to_owned);
    Ok(issued_letter_create_in_txn(unit.tx, unit.council, &issued).await?)
}

/// Asks the policy about a letter with these facts, and lists the content that its clauses still require.
/// Returns `None` if the letter does not belong to a decision.
async fn ask(
    context: &CouncilContext,
    letter: &Task,
    facts: &Map<String, Value>,
) -> Result<Option<(Answer, Vec<Value>)>, ServiceError> {
    let Some(TaskDecision { decision, facts: asked, .. }) = known(context, letter).await? else {
        return Ok(None);
    };
    let as_of = decision.decided_on;
    let dictionary = context.policy(as_of)?.dictionary();
    let people = People::load(context, &decision, &letter.code, &letter.details).await?;
    let mut asked = people.added_to(asked, dictionary);
    for (name, value) in read_sent("/facts", &with_printable_names(facts), dictionary)?.iter() {
        asked.insert(name.clone(), value.clone());
    }
    let mut answer = context.ask(Capability::FollowUp, as_of, asked).await?;
    only_about(letter, &mut answer);
    let all = Output::MissingContent.by_clause(context.policy(answer.as_of)?, &answer);
    let own = all.iter().filter(|(clause, _)| letter.clauses.contains(clause));
    let missing = own.filter_map(|(_, list)| list.as_array()).flatten().cloned().collect();
    Ok(Some((answer, missing)))
}

/// Adds to a refusal the parts of the draft that are missing.
fn naming(mut error: ServiceError, missing: &[Value]) -> ServiceError {
    let names = missing.iter().filter_map(Value::as_str);
    let labels = names.filter_map(|name| Code::new(name).ok()).map(|it| in_sentence(&it.label()));
    let fields: Vec<String> = labels.collect();
    if let ServiceError::Refused(faults) = &mut error
        && let Some(first) = faults.first_mut().filter(|_| !fields.is_empty())
    {
        first.message =
            format!("{} Draft the letter again, and give: {}.", first.message, fields.join(", "));
    }
    error
}
