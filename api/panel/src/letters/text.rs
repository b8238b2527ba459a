//! Fills the template of a letter with the values of its decision.

use chrono::NaiveDate;
use permanence_cases::record::Case;
use permanence_cases::store::case_get;
use permanence_core::Code;
use permanence_core::rulebook::Policy;
use permanence_pages::{Document, TemplateError, fill};
use permanence_service::codes::label;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{CaseScope, Conn, StoreError};
use serde_json::{Map, Value, json};

use super::people::{People, is_of_earlier_version};
use super::record::LetterTemplate;
use super::sample::filled;
use super::store::letter_template_get;
use crate::bookings::store::booking_get;
use crate::decisions::record::Decision;
use crate::decisions::store::decision_get;
use crate::sittings::page::in_words;
use crate::sittings::record::Sitting;
use crate::sittings::store::sitting_get;
use crate::tasks::record::{Task, TaskState};
use crate::tasks::siblings::{SiblingTask, twins, written_from};
use crate::wording::{Wording, listed};

/// The template of a letter for which the council has none.
const DEFAULT: &str = include_str!("default.md");

/// The template that applies unless the council has stored one: that of its rulebook, or the default.
pub(super) fn standard<'a>(policy: &'a Policy, code: &Code) -> &'a str {
    policy.rulebook.letter(code).map_or(DEFAULT, |letter| letter.template.as_str())
}

/// What a letter is about.
#[derive(Clone)]
struct LetterSubject {
    decision: Option<Decision>,
    case: Option<Case>,
    sitting: Option<Sitting>,
    request_type: Option<Code>,
    template: Option<LetterTemplate>,
}

impl LetterSubject {
    /// Adds siblings to the letter.
    /// A reason or condition that is not the same for all children is prefixed with the child's name.
    fn add(&mut self, siblings: &[SiblingTask]) {
        let (Some(case), Some(decision), false) =
            (&mut self.case, &mut self.decision, siblings.is_empty())
        else {
            return;
        };
        let others = siblings.iter().filter_map(|it| Some((it.case.clone(), it.decision.clone()?)));
        let mut all: Vec<(Case, Decision)> =
            others.chain([(case.clone(), decision.clone())]).collect();
        all.sort_by_key(|(_, decision)| decision.booking_id);
        let each = |part: fn(&Decision) -> Vec<String>| -> Vec<String> {
            let mut common = part(decision);
            common.retain(|text| all.iter().all(|(_, it)| part(it).contains(text)));
            let mut texts = common.clone();
            for (case, it) in &all {
                let own = part(it).into_iter().filter(|text| !common.contains(text));
                texts.extend(own.map(|text| format!("{}: {text}", case.full_name())));
            }
            texts
        };
        let (reasons, conditions) =
            (each(|it| vec![it.rationale.clone()]), each(|it| it.conditions.clone()));
        let timescales = each(|it| it.timescale.iter().cloned().collect());
        (decision.rationale, decision.conditions) = (reasons.join("\n\n"), conditions);
        decision.timescale = (!timescales.is_empty()).then(|| timescales.join("; "));
        let names = |part: fn(&Case) -> String| {
            listed(&all.iter().map(|(it, _)| part(it)).collect::<Vec<_>>())
        };
        case.reference = names(|it| it.reference.clone()).unwrap_or_default();
        (case.given_name, case.family_name) = (names(Case::full_name), None);
    }
}

/// The siblings whom a letter is also about: those whose letters are still open like this one, or were issued with it.
pub(crate) async fn siblings(
    context: &CouncilContext,
    letter: &Task,
) -> Result<Vec<SiblingTask>, ServiceError> {
    let read = async |conn: &mut Conn| twins(conn, &context.caller, letter).await;
    let mut twins = context.services.store.read(read).await?;
    let joint = &letter.details.marks.joint_sha256;
    twins.retain(|SiblingTask { task: it, .. }| match letter.status {
        TaskState::Open => it.status == TaskState::Open,
        _ => joint.is_some() && it.details.marks.joint_sha256 == *joint,
    });
    Ok(twins)
}

/// The text of a letter about its child and these siblings, written on a day.
///
/// # Errors
/// [`ServiceError::Conflict`] if the council's template does not fit this letter, or any store error.
pub(crate) async fn letter(
    context: &CouncilContext,
    letter: &Task,
    siblings: &[SiblingTask],
    today: NaiveDate,
) -> Result<Document, ServiceError> {
    let mut about = about(context, letter).await?;
    about.add(siblings);
    written(context, letter, about, today).await
}

/// Whether a sent letter would read differently after a correction, and also differently from the version for which it was sent.
pub(crate) async fn changes_words(
    context: &CouncilContext,
    letter: &Task,
    old: &Decision,
    new: &Decision,
) -> Result<bool, ServiceError> {
    let (sent, today) = (about(context, letter).await?, context.services.today());
    let mut letter = letter.clone();
    letter.details.marks.issued_for = Some(old.id);
    let with = async |decision: Option<Decision>| {
        // A template that cannot be filled must not stop a correction.
        match written(context, &letter, LetterSubject { decision, ..sent.clone() }, today).await {
            Err(ServiceError::Conflict(_)) => Ok(None),
            page => page.map(Some),
        }
    };
    let corrected = with(Some(new.clone())).await?;
    Ok(corrected.is_none()
        || (corrected != with(Some(old.clone())).await?
            && corrected != with(sent.decision.clone()).await?))
}

async fn written(
    context: &CouncilContext,
    letter: &Task,
    about: LetterSubject,
    today: NaiveDate,
) -> Result<Document, ServiceError> {
    let policy = context.policy(about.decision.as_ref().map_or(today, |it| it.decided_on))?;
    let people = match &about.decision {
        Some(decision) => People::load(context, decision, &letter.code, &letter.details).await?,
        None => People::default(),
    };
    let values = values(context, policy, letter, today, &about, people);
    let stored = about.template.as_ref().map(|template| template.text.as_str());
    let template = stored.unwrap_or_else(|| standard(policy, &letter.code));
    let blocks = fill(template, &values).map_err(|error| {
        let error = error_text(&error);
        let reason = format!("The council's template for this letter cannot be filled. {error}");
        ServiceError::Conflict(reason)
    })?;
    let reference = about.case.map_or_else(String::new, |case| case.reference);
    let title = format!("{} {reference}", label(policy, letter.code.as_str()));
    let footer = format!("Confidential. {}", context.council.policy().council.name);
    Ok(Document { title: title.trim().to_owned(), footer, blocks })
}

/// A template filled with invented values.
///
/// # Errors
/// [`ServiceError::Invalid`] if the template is not valid, with the line.
pub(super) fn sample(context: &CouncilContext, template: &str) -> Result<Document, ServiceError> {
    let policy = context.policy(context.services.today())?;
    let blocks = filled(policy, template)
        .map_err(|error| ServiceError::invalid("/text", "invalid_template", error))?;
    let footer = "Example with invented values".to_owned();
    Ok(Document { title: "Example".to_owned(), footer, blocks })
}

pub(super) fn error_text(error: &TemplateError) -> String {
    match error.line {
        Some(line) => format!("Line {line}: {}", error.message),
        None => error.message.clone(),
    }
}

async fn about(context: &CouncilContext, letter: &Task) -> Result<LetterSubject, ServiceError> {
    let (id, case_id, code) = (written_from(letter), letter.case_id, letter.code.clone());
    let work = context.work();
    work.list(async move |conn, caller| {
        let council = &caller.council;
        let decision = match id {
            Some(id) => decision_get(conn, council, id).await?,
            None => None,
        };
        let sitting = match decision.as_ref().and_then(|decision| decision.sitting_id) {
            Some(id) => sitting_get(conn, council, id).await?,
            None => None,
        };
        let booking = match decision.as_ref().and_then(|decision| decision.booking_id) {
            Some(id) => booking_get(conn, council, id).await?,
            None => None,
        };
        let case = match case_id {
            Some(id) => case_get(conn, council, &CaseScope::all(), id).await?,
            None => None,
        };
        let asked = decision.as_ref().and_then(|decision| decision.details.request_type.clone());
        let template = letter_template_get(conn, council, &code).await?;
        let request_type = booking.map(|booking| booking.request_type.clone()).or(asked);
        Ok::<_, StoreError>(LetterSubject { decision, case, sitting, request_type, template })
    })
    .await
}

fn values(
    context: &CouncilContext,
    policy: &Policy,
    letter: &Task,
    today: NaiveDate,
    about: &LetterSubject,
    mut people: People,
) -> Value {
    let text = |code: &str| label(policy, code);
    let draft = letter.details.draft.clone().unwrap_or_default();
    let mut facts = no_facts(policy);
    people.state(&draft.facts);
    facts.extend(people.facts());
    facts.extend(draft.facts);
    let decision = about.decision.as_ref();
    let panel = about.sitting.as_ref().map(|sitting| text(sitting.panel.as_str()));
    let post = people.chair_post.as_ref().map(|role| text(role.as_str()));
    let decided_by = decision.map(|decision| text(&decision.decided_by));
    let chair = people.chair.clone().or_else(|| post.clone()).or_else(|| decided_by.clone());
    let copy = |(role, names): &(Code, Vec<String>)| json!({ "post": text(role.as_str()), "name": listed(names) });
    let timescale = decision.and_then(|decision| decision.timescale.clone());
    let wording =
        decision.map(|it| Wording::new(&it.brief(false), policy.dictionary().vocabulary()));
    let made =
        wording.as_ref().map(|it| &it.made).filter(|_| !is_of_earlier_version(&letter.details));
    let case = about.case.as_ref();
    let named = case.filter(|case| case.given_name.is_some() || case.family_name.is_some());
    let child = named.map(Case::full_name).or(people.child.take());
    json!({
        "council": { "name": context.council.policy().council.name },
        "today": today,
        "child": {
            "name": child.or_else(|| case.map(Case::full_name)),
            "givenName": about.case.as_ref().and_then(|case| case.given_name.clone()),
            "familyName": about.case.as_ref().and_then(|case| case.family_name.clone()),
            "reference": about.case.as_ref().map(|case| case.reference.clone()),
        },
        "decision": {
            "panel": panel.unwrap_or_else(|| "Decision outside panel".to_owned()),
            "heldOn": about.sitting.as_ref().map(|sitting| sitting.held_on),
            "requestType": about.request_type.as_ref().map(|code| text(code.as_str())),
            "outcome": wording.as_ref().map(|it| &it.outcome),
            "outcomeCode": decision.map(|decision| decision.outcome.as_str()),
            "decidedOn": decision.map(|decision| decision.decided_on),
            "decidedBy": decided_by,
            "made": made,
            "carers": listed(&people.carers),
            "rationale": decision.map(|decision| decision.rationale.clone()),
            "conditions": decision.map(|it| it.conditions.clone()).unwrap_or_default(),
            "timescale": timescale.as_deref().and_then(in_words).or(timescale),
            "reviewOn": decision.and_then(|decision| decision.details.review_on),
            "chair": chair,
            "chairName": people.chair,
            "chairPost": post,
        },
        "letter": {
            "addressee": listed(&people.addressees),
            "copies": people.copies.iter().map(copy).collect::<Vec<_>>(),
            "text": draft.text,
            "facts": facts,
        },
    })
}

/// Every fact that a draft may state, without a value.
pub(super) fn no_facts(policy: &Policy) -> Map<String, Value> {
    policy.dictionary().iter().map(|(name, _)| (name.camel(), Value::Null)).collect()
}
