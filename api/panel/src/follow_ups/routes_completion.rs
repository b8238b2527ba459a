//! Completing follow-ups: actions, letters, records and distribution. Permission: `actions.write`, within the caller's
//! scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::values::codes;
use permanence_http::{IfMatch, Json, Path, Reply, Routes, Tagged};
use permanence_service::CouncilContext;
use serde_json::{Map, Value, json};
use uuid::Uuid;

use super::completion;
use super::completion::Completion;
use super::judgement::load;
use super::record::{Disclosure, FollowUp, FollowUpDetails, FollowUpKind};
use super::routes::names;
use super::views::FollowUpView;
use crate::letters::issuing;
use crate::letters::issuing::LetterDraft as Draft;
use crate::minutes::sign_off::take_step;
use crate::offers::tasks::TaskOffers;

pub fn configure(routes: &mut Routes) {
    routes
        .add(complete_action)
        .add(draft_letter)
        .add(issue_letter)
        .add(complete_record)
        .add(complete_distribution);
}

/// Path of an action.
#[dto(path)]
pub struct ActionPath {
    /// Id of the action.
    pub action_id: Uuid,
}

/// Path of a letter.
#[dto(path)]
pub struct LetterPath {
    /// Id of the letter.
    pub letter_id: Uuid,
}

/// Path of a record.
#[dto(path)]
pub struct RecordPath {
    /// Id of the record.
    pub record_id: Uuid,
}

/// Path of a distribution.
#[dto(path)]
pub struct DistributionPath {
    /// Id of the distribution.
    pub distribution_id: Uuid,
}

/// Completion of an action.
#[dto(input)]
pub struct ActionCompletion {
    /// Date of completion, not in the future. Default: today.
    #[schema(example = "2026-02-27")]
    pub completed_on: Option<NaiveDate>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "Told the child at home.")]
    pub note: Option<String>,
    /// Evidence that it was done: documents in the council's own systems. `details.evidence` returns it.
    #[serde(default)]
    #[rule(items(0, 20), nested)]
    #[schema(example = json!([]))]
    pub evidence: Vec<Evidence>,
}

/// A document that shows that an action was done.
#[dto(both)]
pub struct Evidence {
    /// Title of the document.
    #[rule(len(1, 200))]
    #[schema(example = "Record of the visit")]
    pub title: String,
    /// Its reference in the council's own systems.
    #[rule(len(1, 200))]
    #[schema(example = "DOC-20988")]
    pub reference: String,
}

/// Draft of a letter.
#[dto(input)]
pub struct LetterDraft {
    /// Facts stated in the letter, named as in the council's fact dictionary.
    #[serde(default)]
    #[schema(value_type = Object, example = json!({}))]
    pub facts: Map<String, Value>,
    /// Text of the letter.
    #[rule(len(1, 20000))]
    #[schema(example = "The panel met on 25 March and agreed to the match.")]
    pub text: Option<String>,
}

/// Issue of a letter, or distribution of a document.
#[dto(input)]
pub struct SendingRecord {
    /// Date of sending, not in the future. Default: today.
    #[schema(example = "2026-02-27")]
    pub completed_on: Option<NaiveDate>,
    /// Recipients, by role.
    #[rule(items(1, 50))]
    #[schema(example = json!(["social_worker"]))]
    pub sent_to: Vec<String>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "By secure mail.")]
    pub note: Option<String>,
    /// Whether legal advice was taken on sending it to a recipient outside the panel.
    #[schema(example = false)]
    pub legal_advice_taken: Option<bool>,
    /// Whether the chair consented to sending it to a recipient outside the panel.
    #[schema(example = false)]
    pub chair_consent: Option<bool>,
}

/// Completion of a record.
#[dto(input)]
pub struct RecordCompletion {
    /// Date of completion, not in the future. Default: today.
    #[schema(example = "2026-02-27")]
    pub completed_on: Option<NaiveDate>,
    /// Reference of the record in the council's case management system.
    #[rule(len(1, 200))]
    #[schema(example = "DOC-20931")]
    pub reference: Option<String>,
    /// Free-text note.
    #[rule(len(1, 2000))]
    #[schema(example = "Under the forms of the child's file.")]
    pub note: Option<String>,
}

pub(crate) async fn shown(
    context: &CouncilContext,
    done: &FollowUp,
) -> Reply<Tagged<FollowUpView>> {
    let names = names(context, std::slice::from_ref(done)).await?;
    let offers =
        Box::pin(TaskOffers::of_one(context, done, done.case_id.and_then(|id| names.case(id))))
            .await?;
    let mut view = FollowUpView::listed(done, context.services.today(), &names, &offers);
    view.not_offered = Some(view.operations.not_offered());
    Ok(Tagged::computed(view, done.version))
}

impl SendingRecord {
    fn read(self) -> Reply<(Completion, Vec<permanence_core::Code>)> {
        let sent_to = codes("/sentTo", &self.sent_to)?;
        let Self { legal_advice_taken, chair_consent, .. } = self;
        let details = Disclosure { legal_advice_taken, chair_consent }.details();
        let done = Completion { on: self.completed_on, note: self.note, details };
        Ok((done, sent_to))
    }
}

/// Complete an action
///
/// Marks the action as completed. Completion after the due date is accepted and reported as late; the due date itself
/// is on time.
#[op(post "/v1/councils/{council}/actions/{actionId}/completion", tag = "Panel", also(409, 503), deprecated = "2026-12-30 for completeTask")]
async fn complete_action(
    who: Authz<scope::ActionsWrite>,
    path: Path<ActionPath>,
    version: IfMatch,
    body: Json<ActionCompletion>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let evidence = (!body.evidence.is_empty()).then(|| json!(body.evidence));
    let details = FollowUpDetails::members(|details| details.evidence = evidence);
    let done = Completion { on: body.completed_on, note: body.0.note, details };
    let id = path.action_id.into();
    shown(&context, &completion::complete_action(&context, id, admits(version), done).await?).await
}

/// Draft a letter
///
/// Stores a draft of the letter and replaces any earlier one. `details.draft.missing` in the response lists the content
/// that the council's policy still requires; the letter cannot be issued until it is complete. The names of the child, the
/// chair and the addressees come from the records; state them only if they are missing or wrong.
///
/// The addressees are the people of the case. If it names none, they come from the facts under the letter's `names` in the
/// rulebook, or else from the people who attended for this child only. Carers of an earlier placement are not used. Each
/// sibling's case keeps only their own part of a joint letter. Only a redaction can change the text of a sent letter.
#[op(put "/v1/councils/{council}/letters/{letterId}/draft", tag = "Panel", also(409, 503))]
async fn draft_letter(
    who: Authz<scope::ActionsWrite>,
    path: Path<LetterPath>,
    version: IfMatch,
    body: Json<LetterDraft>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let LetterDraft { facts, text } = body.0;
    let id = path.letter_id.into();
    let letter = issuing::draft(&context, id, admits(version), Draft { facts, text }).await?;
    shown(&context, &letter).await
}

/// Issue a letter
///
/// Marks the letter as sent, with the date and recipients. The council's policy checks the facts of the draft; if
/// required content is missing, the response is 422 with the clause. A letter sent after its due date is accepted and
/// reported as late. It stays open until its addressees are among the recipients, and names those who are not in
/// `details.missingRecipients`. Siblings with the same carers and outcome get one letter. `getLetterPage` returns the text exactly as it was issued.
#[op(post "/v1/councils/{council}/letters/{letterId}/issue", tag = "Panel", also(409, 503), deprecated = "2026-12-30 for completeTask")]
async fn issue_letter(
    who: Authz<scope::ActionsWrite>,
    path: Path<LetterPath>,
    version: IfMatch,
    body: Json<SendingRecord>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let (done, sent_to) = body.0.read()?;
    let id = path.letter_id.into();
    shown(&context, &issuing::issue(&context, id, admits(version), done, sent_to).await?).await
}

/// Complete a record
///
/// Marks the record as created in the case management system, with its reference there. Completion after the due date
/// is accepted and reported as late.
#[op(post "/v1/councils/{council}/records/{recordId}/completion", tag = "Panel", also(409, 503), deprecated = "2026-12-30 for completeTask")]
async fn complete_record(
    who: Authz<scope::ActionsWrite>,
    path: Path<RecordPath>,
    version: IfMatch,
    body: Json<RecordCompletion>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let RecordCompletion { completed_on: on, reference, note } = body.0;
    let done = Completion { on, note, details: Map::new() };
    let id = path.record_id.into();
    let done = completion::complete_record(&context, id, admits(version), done, reference).await?;
    shown(&context, &done).await
}

/// Complete a distribution
///
/// Marks the document as distributed, with the date and recipients. Distribution after the due date is accepted and
/// reported as late. If the council's policy does not allow it yet, for example because the chair has not approved the
/// minutes, the response is 422 with the clause; see `approveMinutes`. The same applies to a recipient who may not have
/// them. While a recipient whom the policy requires is missing, a distribution of minutes stays open and names them in
/// `details.missingRecipients`; the next request adds to the recipients.
#[op(post "/v1/councils/{council}/distribution/{distributionId}/completion", tag = "Panel", also(409, 503), deprecated = "2026-12-30 for completeTask")]
async fn complete_distribution(
    who: Authz<scope::ActionsWrite>,
    path: Path<DistributionPath>,
    version: IfMatch,
    body: Json<SendingRecord>,
) -> Reply<Tagged<FollowUpView>> {
    let context = who.context()?;
    let (done, sent_to) = body.0.read()?;
    let id = path.distribution_id.into();
    let (task, admits) = (load(&context, (FollowUpKind::Distribution, id)).await?, admits(version));
    if let Some(task) = Box::pin(take_step(&context, &task, &admits, (&done, &sent_to))).await? {
        return shown(&context, &task).await;
    }
    let done = completion::complete_distribution(&context, id, admits, done, sent_to);
    shown(&context, &done.await?).await
}
