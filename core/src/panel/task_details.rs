//! The further details of a task, which are stored together as JSON: what the server notes, beside the details that the council's
//! policy gives it.

use chrono::NaiveDate;
use serde::{Deserialize, Deserializer, Serialize, Serializer};
use serde_json::{Map, Value, value};

use super::members::{Members, stored, stored_with};
use super::{FollowUpKind, OnBehalf, SentApologies};
use crate::code::Code;
use crate::contract::record::RecordKind;
use crate::ids::Ids;

/// The details of a task. A policy may use any of these names for a result of its own, so a member that does not fit its field
/// stays in `other`.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", bound = "", remote = "Self")]
pub struct TaskDetails<I: Ids> {
    /// Whether the panel set the action, and not the policy.
    pub set_by_panel: Option<bool>,
    /// What is to be done.
    pub description: Option<String>,
    /// Role that carries out the action, if not the responsible one.
    pub assigned_to: Option<Code>,
    /// The role or roles to which the policy reports it.
    pub reported_to: Option<Value>,
    /// The task that a notice is about.
    pub follow_up_id: Option<I::Task>,
    /// For a notice: the kind of the task that it is about.
    pub kind: Option<FollowUpKind>,
    /// For a notice: the code of the task that it is about.
    pub code: Option<Code>,
    /// For a notice: the due date of the task that it is about.
    pub due_on: Option<NaiveDate>,
    /// For a notice: why the task that it is about was escalated.
    pub reason: Option<String>,
    /// The task's escalations, oldest first.
    pub escalations: Option<Vec<Escalation>>,
    /// The latest draft of a letter.
    pub draft: Option<DraftedLetter>,
    /// Date on which the chair approved minutes.
    pub approved_by_chair_on: Option<NaiveDate>,
    /// Why it was cancelled: a code of the server, or the caller's words.
    pub cancelled_because: Option<String>,
    /// Roles that are to get it.
    pub recipients: Option<Vec<Code>>,
    /// Roles to which it was sent.
    pub sent_to: Option<Vec<Code>>,
    /// Whether legal advice was taken on a recipient outside the panel.
    pub legal_advice_taken: Option<bool>,
    /// Whether the chair consented to a recipient outside the panel.
    pub chair_consent: Option<bool>,
    /// Reference of a record in the case management system.
    pub reference: Option<String>,
    /// Documents that show that an action was done.
    pub evidence: Option<Value>,
    /// Date of what caused it, if the server creates and cancels it as the records change.
    pub occasion_on: Option<NaiveDate>,
    /// What the task is about if the server has found a fault, such as a panel without a chair.
    pub subject: Option<String>,
    /// First day of the period of a council's duty.
    pub period_from: Option<NaiveDate>,
    /// Last day of the period of a council's duty.
    pub period_to: Option<NaiveDate>,
    /// Number of the revision of the minutes that it is about.
    pub revision: Option<i64>,
    /// Position of the last audit event that it is about.
    pub position: Option<i64>,
    /// Type of request that is to be booked.
    pub request_type: Option<Code>,
    /// The sent letter that may have to be sent again.
    pub letter_id: Option<I::Task>,
    /// The decision whose withdrawal it follows.
    pub withdrawn_decision_id: Option<I::Decision>,
    /// The form that is to be filled in.
    pub form_code: Option<Code>,
    /// Operation of the API that resolves it, if completing it is not enough.
    pub operation: Option<String>,
    /// Kind of the record that completed it, if no user did.
    pub completed_by_record: Option<RecordKind>,
    /// Whether the same task for a sibling has completed it.
    pub completed_with_sibling: Option<bool>,
    /// The responsible post, if a user who does not hold it completed the task.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub on_behalf: Vec<OnBehalf>,
    /// Date on which a user opened it again. Only later records complete it.
    pub reopened_on: Option<NaiveDate>,
    /// Why the user reopened it.
    pub reopened_because: Option<String>,
    /// The user who asked for it, if it is an action without a decision or is about their apologies.
    pub asked_by: Option<String>,
    /// The apologies that it answers.
    pub apologies: Option<SentApologies>,
    /// The due date that was asked for, if another user has set a later one or none.
    pub put_off_from: Option<NaiveDate>,
    /// Why the due date was put off, if the user gave a reason.
    pub put_off_because: Option<String>,
    /// User who cancelled it, if the server did not.
    pub cancelled_by: Option<String>,
    /// User who set the due date, because the policy gives none.
    pub due_set_by: Option<String>,
    /// Whether it was assigned to the child's social worker, and so passes to the next one.
    pub follows_worker: Option<bool>,
    /// Its ids in other systems.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    pub external_refs: Vec<I::External>,
    /// The notes that only the server reads, and no response shows.
    #[serde(skip)]
    pub marks: Marks<I>,
    /// The policy's own members, and those that the server only writes.
    #[serde(skip)]
    pub other: Map<String, Value>,
}

/// What only the server reads in the details of a task.
#[derive(Debug, Clone, PartialEq, Eq, Serialize)]
#[serde(rename_all = "camelCase", bound = "")]
pub struct Marks<I: Ids> {
    /// Whether it is about the child's carers, so that siblings with the same carers can share it.
    pub about_carers: Option<bool>,
    /// Whether it is the task to file the note of a decision. A change of the decision then requires the task again.
    pub files_decision: Option<bool>,
    /// The digest of an issued letter.
    pub issued_sha256: Option<String>,
    /// The version of the decision from which that letter was written. Letters from before version 2.0 have none.
    pub issued_for: Option<I::Decision>,
    /// For a letter without `issued_for`: the version of the decision before its first correction.
    pub corrected_from: Option<I::Decision>,
    /// The digest of the letter that was issued for all siblings.
    pub joint_sha256: Option<String>,
    /// For a sitting's minutes: whether only the approval meets the policy's clauses.
    pub met_by_approval: Option<bool>,
    /// The version of the minutes: for the chair's approval, that of the draft; for the last child's distribution, the one that
    /// completing the task produced.
    pub minutes_version: Option<i64>,
    /// For an imported action: the values of its row.
    pub imported_row: Option<Value>,
    /// For a task without a due date: the day from which emails mention it. Imports and older versions do not set it.
    pub mention_on: Option<NaiveDate>,
}

/// A request to a role to see to a task.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Escalation {
    pub on: NaiveDate,
    /// The role.
    pub to: Code,
    /// User who escalated it.
    pub by: String,
    pub reason: String,
}

/// The stored draft of a letter.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct DraftedLetter {
    /// Facts stated in the letter, by their API names.
    pub facts: Map<String, Value>,
    /// Text of the letter.
    pub text: Option<String>,
    /// Date of the draft.
    pub drafted_on: NaiveDate,
    /// User who drafted it.
    pub drafted_by: String,
    /// Content that the policy still requires.
    pub missing: Vec<Value>,
}

impl<I: Ids> TaskDetails<I> {
    /// The members that a response shows as `details`. It has `onBehalf` in a field of its own.
    pub fn shown(&self) -> Map<String, Value> {
        let mut all = stored(&self.other, Self::serialize(self, value::Serializer));
        all.shift_remove("onBehalf");
        all
    }

    /// The stored form.
    pub fn members(&self) -> Map<String, Value> {
        stored_with(&stored(&self.other, Self::serialize(self, value::Serializer)), &self.marks)
    }

    /// Overwrites the members that `more` has.
    pub fn replace_with(&mut self, more: &Self) {
        let mut all = self.members();
        all.extend(more.members());
        *self = all.into();
    }

    /// Copies from `more` the members that these details lack.
    pub fn fill_from(&mut self, more: &Self) {
        let mut all = self.members();
        for (name, value) in more.members() {
            all.entry(name).or_insert(value);
        }
        *self = all.into();
    }

    /// Makes responses show a field as null if it has no value, instead of leaving it out.
    pub fn show_null(&mut self, name: &str) {
        self.other.insert(name.to_owned(), Value::Null);
    }

    /// Whether a user entered the action in the form of a decision. A rule can mark an action as set by the panel too, but gives
    /// it no description.
    pub fn is_typed_at_panel(&self) -> bool {
        self.set_by_panel == Some(true)
            && (self.description.is_some() || self.other.contains_key("description"))
    }
}

impl<I: Ids> From<Map<String, Value>> for TaskDetails<I> {
    fn from(all: Map<String, Value>) -> Self {
        let mut all = Members::new(all);
        Self {
            set_by_panel: all.take("setByPanel"),
            description: all.take("description"),
            assigned_to: all.take("assignedTo"),
            reported_to: all.take("reportedTo"),
            follow_up_id: all.take("followUpId"),
            kind: all.take("kind"),
            code: all.take("code"),
            due_on: all.take("dueOn"),
            reason: all.take("reason"),
            escalations: all.take("escalations"),
            draft: all.take("draft"),
            approved_by_chair_on: all.take("approvedByChairOn"),
            cancelled_because: all.take("cancelledBecause"),
            recipients: all.take("recipients"),
            sent_to: all.take("sentTo"),
            legal_advice_taken: all.take("legalAdviceTaken"),
            chair_consent: all.take("chairConsent"),
            reference: all.take("reference"),
            evidence: all.take("evidence"),
            occasion_on: all.take("occasionOn"),
            subject: all.take("subject"),
            period_from: all.take("periodFrom"),
            period_to: all.take("periodTo"),
            revision: all.take("revision"),
            position: all.take("position"),
            request_type: all.take("requestType"),
            letter_id: all.take("letterId"),
            withdrawn_decision_id: all.take("withdrawnDecisionId"),
            form_code: all.take("formCode"),
            operation: all.take("operation"),
            completed_by_record: all.take("completedByRecord"),
            completed_with_sibling: all.take("completedWithSibling"),
            on_behalf: all.take_or_default("onBehalf"),
            reopened_on: all.take("reopenedOn"),
            reopened_because: all.take("reopenedBecause"),
            asked_by: all.take("askedBy"),
            apologies: all.take("apologies"),
            put_off_from: all.take("putOffFrom"),
            put_off_because: all.take("putOffBecause"),
            cancelled_by: all.take("cancelledBy"),
            due_set_by: all.take("dueSetBy"),
            follows_worker: all.take("followsWorker"),
            external_refs: all.take_or_default("externalRefs"),
            marks: Marks {
                about_carers: all.take("aboutCarers"),
                files_decision: all.take("filesDecision"),
                issued_sha256: all.take("issuedSha256"),
                issued_for: all.take("issuedFor"),
                corrected_from: all.take("correctedFrom"),
                joint_sha256: all.take("jointSha256"),
                met_by_approval: all.take("metByApproval"),
                minutes_version: all.take("minutesVersion"),
                imported_row: all.take("importedRow"),
                mention_on: all.take("mentionOn"),
            },
            other: all.rest,
        }
    }
}

impl<I: Ids> Default for TaskDetails<I> {
    fn default() -> Self {
        Map::new().into()
    }
}

impl<I: Ids> Serialize for TaskDetails<I> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        self.members().serialize(serializer)
    }
}

impl<'de, I: Ids> Deserialize<'de> for TaskDetails<I> {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
        Ok(Option::<Map<String, Value>>::deserialize(deserializer)?.unwrap_or_default().into())
    }
}
