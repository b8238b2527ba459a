//! The record of a sitting's minutes.

use chrono::{DateTime, NaiveDate, NaiveTime, Utc};
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::life_cycle::{LifeCycle as _, MinutesMove, MinutesState};
use permanence_core::panel::{Carer, DecisionBrief};
use permanence_store::ids::{BookingId, CaseId, DecisionId, MinutesId, SittingId};
use serde::{Deserialize, Serialize};
use serde_json::{Map, Value};

use crate::attendance::record::Capacity;
use crate::decisions::record::{DecisionKind, MemberView};
use crate::posts::record::OnBehalf;
use crate::tasks::record::{Disclosure, joined};

/// Status of minutes.
#[dto(code)]
pub enum MinutesStatus {
    /// Their text can be changed.
    Draft,
    /// The chair approved them.
    Approved,
    /// They were sent to those who receive them.
    Distributed,
    /// A corrected revision applies instead.
    Superseded,
}

impl MinutesStatus {
    /// The status after a move; `None` if the move is not possible.
    #[must_use]
    pub fn after(self, wanted: MinutesMove) -> Option<Self> {
        let state = match self {
            Self::Draft => MinutesState::Draft,
            Self::Approved => MinutesState::Approved,
            Self::Distributed => MinutesState::Distributed,
            Self::Superseded => MinutesState::Superseded,
        };
        state.after(wanted).map(|state| match state {
            MinutesState::Draft => Self::Draft,
            MinutesState::Approved => Self::Approved,
            MinutesState::Distributed => Self::Distributed,
            MinutesState::Superseded => Self::Superseded,
        })
    }
}

/// The minutes of a sitting. The audit log stores their JSON form without privileged text.
#[derive(Debug, Clone, PartialEq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Minutes {
    pub id: MinutesId,
    pub sitting_id: SittingId,
    /// Number of the revision, starting at 1.
    pub revision: i64,
    pub status: MinutesStatus,
    pub content: MinutesContent,
    /// Date on which the chair approved them.
    pub approved_on: Option<NaiveDate>,
    /// Name of the person who approved them.
    pub approved_by: Option<String>,
    /// Date on which they were sent.
    pub distributed_on: Option<NaiveDate>,
    pub details: MinutesDetails,
    pub version: i64,
    pub created_at: DateTime<Utc>,
    pub updated_at: DateTime<Utc>,
}

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct MinutesDetails {
    /// Reason for a corrected revision.
    pub reason: Option<String>,
    /// Roles to which they were sent.
    pub sent_to: Vec<Code>,
    /// The legal advice and consent that were obtained for recipients outside the panel.
    #[serde(flatten)]
    pub disclosure: Disclosure,
    /// Set if another user recorded the approval for the chair.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub on_behalf: Option<OnBehalf>,
    /// The chair's comment, if they have sent this draft back.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub sent_back: Option<SentBack>,
}

/// What the chair last asked to have changed in a draft.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct SentBack {
    pub on: NaiveDate,
    pub comment: String,
}

/// The content of minutes, as the records were when they were last changed or approved.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase", default)]
pub struct MinutesContent {
    /// Role that chaired the sitting.
    pub chair: Option<Code>,
    /// People who attended.
    pub present: Vec<MinutesPerson>,
    /// People who sent their apologies.
    pub apologies: Vec<MinutesPerson>,
    /// What was said before the first case.
    pub opening: Option<String>,
    /// The cases, in the order of the agenda.
    pub items: Vec<MinutesItem>,
    /// What was said after the last case.
    pub closing: Option<String>,
    /// Whether the panel's present chair approved them in place of the person who chaired.
    #[serde(rename = "approvedBySuccessor", skip_serializing_if = "std::ops::Not::not")]
    pub is_approved_by_successor: bool,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MinutesPerson {
    pub role: Code,
    /// Name, if it is on record.
    pub name: Option<String>,
    /// The booking for which the person attended, if it was only one.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub booking_id: Option<BookingId>,
    /// How the person attended. It is absent for apologies, and in minutes from earlier releases.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub capacity: Option<Capacity>,
}

/// One case in the minutes.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MinutesItem {
    /// Number of the item on the agenda. Minutes from earlier releases have none.
    pub number: Option<u32>,
    pub chair: Option<MinutesPerson>,
    pub booking_id: BookingId,
    pub case_id: CaseId,
    /// The council's reference for the case.
    pub reference: String,
    pub child_name: String,
    pub request_type: Code,
    /// Start of the slot.
    pub starts_at: Option<NaiveTime>,
    /// Interests that people declared.
    pub interests: Vec<String>,
    /// What was said, as typed.
    pub discussion: Option<String>,
    /// The decision or recommendation; `None` if the panel postponed the case before either.
    pub decision: Option<MinutesDecision>,
    /// The recommendation on which the decision was made.
    pub recommendation: Option<MinutesDecision>,
    /// The reason why the case was postponed without a decision.
    pub postponed: Option<String>,
    /// Legally privileged text.
    pub privileged: Option<String>,
    /// The option or the carers that the hearing was about, if its booking or decision says so.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) about: Option<Code>,
    /// The booking of the sibling for which the discussion was typed.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) discussed_with: Option<BookingId>,
    /// The decision outside panel that the panel was asked to ratify.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(crate) urgent_decision: Option<MinutesUrgentDecision>,
    /// The decision on a recommendation, if it was made after these minutes were approved. It is looked up for each reader.
    #[serde(skip)]
    pub(crate) later_decision: Option<DecisionBrief>,
    /// Whether too few members heard the item.
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub(crate) lacks_quorum: bool,
    /// The submitted forms that the policy requires for this request.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) forms: Vec<MinutesForm>,
    /// The privileged texts that were replaced during a hold, oldest first.
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub(crate) earlier_wordings: Vec<EarlierWording>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct MinutesUrgentDecision {
    pub decision_id: DecisionId,
    #[serde(flatten)]
    pub brief: DecisionBrief,
    /// Why the decision could not wait for the panel.
    pub reason: Option<String>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct MinutesForm {
    pub form: Code,
    pub content: Map<String, Value>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub(crate) struct EarlierWording {
    pub privileged: String,
    pub replaced_at: DateTime<Utc>,
}

/// A decision or recommendation, as the minutes copied it.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MinutesDecision {
    /// The decision that was copied. Minutes from earlier releases do not name it.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub decision_id: Option<DecisionId>,
    /// The day on which the decision was withdrawn.
    /// It is looked up on each read and never stored, because approved minutes do not change.
    #[serde(skip)]
    pub withdrawn_on: Option<NaiveDate>,
    /// The day of the last correction that kept the outcome. It is looked up on each read too.
    #[serde(skip)]
    pub corrected_on: Option<NaiveDate>,
    pub kind: DecisionKind,
    pub outcome: Code,
    pub rationale: String,
    pub conditions: Vec<String>,
    pub timescale: Option<String>,
    pub member_views: Vec<MemberView>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub on_behalf: Vec<OnBehalf>,
    pub actions: Vec<MinutesAction>,
    /// Who decided; the role `panel` stands for the whole panel.
    pub decided_by: Option<MinutesPerson>,
    pub decided_on: Option<NaiveDate>,
    pub review_on: Option<NaiveDate>,
    /// The facts that were sent with the decision, by their API names.
    #[serde(default)]
    pub facts: Map<String, Value>,
    #[serde(default, skip_serializing_if = "Vec::is_empty")]
    pub carers: Vec<Carer>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct MinutesAction {
    /// What is to be done, a code.
    pub action: Code,
    pub description: Option<String>,
    pub responsible_role: Option<Code>,
    pub due_on: Option<NaiveDate>,
}

impl MinutesDecision {
    /// A summary of the decision. `None` for the oldest minutes, which have neither its day nor its maker.
    pub(super) fn brief(&self) -> Option<DecisionBrief> {
        let maker = self.decided_by.as_ref()?;
        Some(DecisionBrief {
            kind: self.kind,
            outcome: self.outcome.clone(),
            decided_on: self.decided_on?,
            decided_by: maker.role.to_string(),
            decided_by_name: maker.name.clone(),
        })
    }
}

impl MinutesItem {
    /// Whether a user has typed anything for it.
    pub(super) fn has_text(&self) -> bool {
        self.discussion.is_some() || self.privileged.is_some() || !self.earlier_wordings.is_empty()
    }

    /// Leaves out the carers, for a reader who cannot open the case.
    pub(super) fn remove_carers(&mut self) {
        self.decision.iter_mut().chain(&mut self.recommendation).for_each(|it| it.carers.clear());
    }

    pub fn remove_privileged(&mut self) {
        self.privileged = None;
        self.earlier_wordings.clear();
    }
}

impl Minutes {
    /// The status after they are sent to these roles; `None` if that is not possible. They can be sent again to a new recipient.
    pub(super) fn after_sending(&self, sent_to: &[Code]) -> Option<MinutesStatus> {
        let is_new = sent_to.iter().any(|role| !self.details.sent_to.contains(role));
        let again = (self.status == MinutesStatus::Distributed && is_new).then_some(self.status);
        self.status.after(MinutesMove::Distribute).or(again)
    }

    /// Adds recipients. The date stays that of the first sending.
    pub(crate) fn note_sending(&mut self, on: NaiveDate, sent_to: &[Code], stated: Disclosure) {
        self.distributed_on = self.distributed_on.or(Some(on));
        self.details.sent_to = joined(std::mem::take(&mut self.details.sent_to), sent_to);
        // A later sending within the panel does not undo what was obtained for an earlier one.
        let known = &mut self.details.disclosure;
        known.legal_advice_taken = known.legal_advice_taken.max(stated.legal_advice_taken);
        known.chair_consent = known.chair_consent.max(stated.chair_consent);
    }
}

/// A revision of minutes without its content.
#[derive(Debug, Clone, PartialEq)]
pub(crate) struct Revision {
    pub id: MinutesId,
    pub sitting_id: SittingId,
    pub number: i64,
    pub status: MinutesStatus,
    pub approved_on: Option<NaiveDate>,
    pub distributed_on: Option<NaiveDate>,
    pub sent_to: Vec<Code>,
    /// The chair's comment, if they have sent this revision back.
    pub comment: Option<String>,
    pub version: i64,
    pub created_at: DateTime<Utc>,
}
