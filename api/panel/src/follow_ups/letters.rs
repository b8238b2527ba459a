//! Letters required by decisions: storing a draft, which reports missing content, and issuing the letter.
//!
//! The council's policy determines the required content; the edition that assessed the decision applies.

use permanence_core::code::camel;
use permanence_core::contract::Output;
use permanence_core::life_cycle::FollowUpMove;
use permanence_core::panel::DraftedLetter;
use permanence_core::{Answer, Capability, Code};
use permanence_service::ask::refuse_blocked;
use permanence_service::fact_sheet::read_sent;
use permanence_service::{Admits, CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{FollowUpId, IssuedLetterId};
use serde_json::{Map, Value};

use super::completion::{Completion, change, load_in_txn};
use super::judgement::{Known, known, load, only_about};
use super::record::{FollowUp, FollowUpKind};
use crate::letters::people::People;
use crate::letters::record::{ISSUED_DIGEST, IssuedLetter};
use crate::letters::store::issued_letter_create_in_txn;
use crate::letters::text;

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
    id: FollowUpId,
    admits: Admits,
    draft: LetterDraft,
) -> Result<FollowUp, ServiceError> {
    let letter = load(context, (FollowUpKind::Letter, id)).await?;
    let answer = ask(context, &letter, &draft.facts).await?;
    let missing = answer.as_ref().map(|answer| missing(context, &letter, answer)).transpose()?;
    let kept = DraftedLetter {
        facts: draft.facts,
        text: draft.text,
        drafted_on: context.services.today(),
        drafted_by: context.caller.actor.id.clone(),
        missing: missing.unwrap_or_default(),
    };
    let letter = (FollowUpKind::Letter, id);
    change(context, letter, admits, FollowUpMove::Edit, move |letter, _| {
        letter.set_details(|details| details.draft = Some(kept));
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
    let done = done.for_post(context, &letter).await?;
    let facts = letter.details().draft.unwrap_or_default().facts;
    if let Some(answer) = ask(context, &letter, &facts).await? {
        let lacking = missing(context, &letter, &answer)?;
        refuse_blocked([&answer], "").map_err(|error| naming(error, &lacking))?;
    }
    let content = text::letter(context, &letter).await?;
    let (work, today) = (context.work(), context.services.today());
    work.write(async move |unit| {
        let mut letter = load_in_txn(unit, id, &admits).await?;
        let issued = IssuedLetter {
            id: IssuedLetterId::generate(),
            follow_up_id: id,
            content,
            issued_at: unit.now,
        };
        let digest = issued.digest().map_err(StoreError::from)?;
        letter.add_details(Map::from_iter([(ISSUED_DIGEST.to_owned(), digest.into())]));
        let letter = done.store_in_txn(unit, letter, today).await?;
        issued_letter_create_in_txn(unit.tx, unit.council, &issued).await?;
        Ok(letter)
    })
    .await
}

/// Asks the policy about a letter with these facts. Returns `None` if the letter does not belong to a decision.
async fn ask(
    context: &CouncilContext,
    letter: &FollowUp,
    facts: &Map<String, Value>,
) -> Result<Option<Answer>, ServiceError> {
    let Some(Known { decision, facts: asked, .. }) = known(context, letter).await? else {
        return Ok(None);
    };
    let as_of = decision.decided_on;
    let dictionary = context.policy(as_of)?.dictionary();
    let people = People::load(context, &decision, &letter.code, &letter.details).await?;
    let mut asked = people.added_to(asked, dictionary);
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

/// Adds to a refusal the fields of the draft that would supply what is missing.
fn naming(mut error: ServiceError, missing: &[Value]) -> ServiceError {
    let names = missing.iter().filter_map(Value::as_str);
    let fields: Vec<String> = names.map(|name| format!("facts.{}", camel(name))).collect();
    if let ServiceError::Refused(faults) = &mut error
        && let Some(first) = faults.first_mut().filter(|_| !fields.is_empty())
    {
        first.message = format!("{} Send {} with draftLetter.", first.message, fields.join(", "));
    }
    error
}
