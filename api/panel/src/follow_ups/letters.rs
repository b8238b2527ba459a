//! Letters required by decisions: storing a draft, which reports missing content, and issuing the letter.
//!
//! The council's policy determines the required content; the edition that assessed the decision applies.

use permanence_core::contract::Output;
use permanence_core::life_cycle::FollowUpMove;
use permanence_core::{Answer, Capability, Code};
use permanence_service::ask::refuse_blocked;
use permanence_service::fact_sheet::read_sent;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::Tx;
use permanence_store::ids::{FollowUpId, IssuedLetterId};
use serde_json::{Map, Value, json};

use super::completion::{Completion, add_details, change, change_in_txn, load_in_txn};
use super::judgement::{Known, known, load, only_about};
use super::record::{FollowUp, FollowUpKind};
use crate::letters::record::IssuedLetter;
use crate::letters::store::issued_letter_create_in_txn;
use crate::letters::text;

/// Draft of a letter.
#[derive(Debug, Clone, Default, PartialEq)]
pub struct LetterDraft {
    /// Facts stated in the letter, by their API names.
    pub facts: Map<String, Value>,
    /// Text of the letter.
    pub text: Option<String>,
}

/// Member of a letter's details that stores its draft.
const DRAFT: &str = "draft";

/// Stores the draft of a letter with the content that the policy still requires. Replaces any earlier draft.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the letter was already issued;
/// [`ServiceError::Invalid`] for facts that are not in the council's dictionary.
pub async fn draft(
    context: &CouncilContext,
    id: FollowUpId,
    admits: Admits,
    draft: LetterDraft,
) -> Result<FollowUp, ServiceError> {
    let letter = load(context, (FollowUpKind::Letter, id)).await?;
    let answer = ask(context, &letter, &draft.facts).await?;
    let missing = answer.as_ref().map(|answer| missing(context, &letter, answer)).transpose()?;
    let kept = json!({
        "facts": draft.facts,
        "text": draft.text,
        "draftedOn": context.services.today(),
        "draftedBy": context.caller.actor.id,
        "missing": missing.unwrap_or_default(),
    });
    let letter = (FollowUpKind::Letter, id);
    change(context, letter, admits, FollowUpMove::Edit, move |letter, _| {
        add_details(letter, Map::from_iter([(DRAFT.to_owned(), kept)]));
        Ok(())
    })
    .await
}

/// Marks a letter as issued, and stores its text as it is then. A letter without the content required by the policy is rejected with the clause.
///
/// # Errors
/// [`ServiceError::Refused`]; [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Conflict`] if the
/// letter was already issued; [`ServiceError::Invalid`] for a date in the future or an unknown role.
pub async fn issue(
    context: &CouncilContext,
    id: FollowUpId,
    admits: Admits,
    mut done: Completion,
    sent_to: Vec<Code>,
) -> Result<FollowUp, ServiceError> {
    let letter = load(context, (FollowUpKind::Letter, id)).await?;
    done.sent_to(context, &sent_to)?;
    let drafted = letter.details.get(DRAFT).and_then(|draft| draft.get("facts"));
    let facts = drafted.and_then(Value::as_object).cloned().unwrap_or_default();
    if let Some(answer) = ask(context, &letter, &facts).await? {
        refuse_blocked([&answer], "")?;
    }
    let content = text::letter(context, &letter).await?;
    let (now, today, caller) =
        (context.services.now(), context.services.today(), context.caller.clone());
    let work = async move |tx: &mut Tx| {
        let letter = load_in_txn(tx, &caller, id, &admits).await?;
        let edit = |one: &mut FollowUp| done.note_on(one, &caller.actor.id, today);
        let letter =
            change_in_txn(tx, &caller, letter, FollowUpMove::Complete, None, now, edit).await?;
        let issued = IssuedLetter {
            id: IssuedLetterId::generate(),
            follow_up_id: id,
            content,
            issued_at: now,
        };
        issued_letter_create_in_txn(tx, &caller.council, &issued).await?;
        Ok(letter)
    };
    context.services.store.write(work).await
}

/// Asks the policy about a letter with these facts. Returns `None` if the letter does not belong to a decision.
async fn ask(
    context: &CouncilContext,
    letter: &FollowUp,
    facts: &Map<String, Value>,
) -> Result<Option<Answer>, ServiceError> {
    let Some(Known { decision, facts: mut asked, .. }) = known(context, letter).await? else {
        return Ok(None);
    };
    let as_of = decision.decided_on;
    let dictionary = context.policy(as_of)?.dictionary();
    for (name, value) in read_sent("/facts", facts, dictionary)?.iter() {
        asked.insert(name.clone(), value.clone());
    }
    let mut answer = context.ask(Capability::FollowUp, as_of, asked).await?;
    only_about(letter, &mut answer);
    Ok(Some(answer))
}

/// The content that the letter's clauses still require.
fn missing(
    context: &CouncilContext,
    letter: &FollowUp,
    answer: &Answer,
) -> Result<Vec<Value>, ServiceError> {
    let all = Output::MissingContent.by_clause(context.policy(answer.as_of)?, answer);
    let own = all.iter().filter(|(clause, _)| letter.clauses.contains(clause));
    Ok(own.filter_map(|(_, list)| list.as_array()).flatten().cloned().collect())
}
