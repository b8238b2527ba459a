//! A case in minutes as the API returns it.

use permanence_api_macros::dto;
use permanence_http::values::time_text;
use permanence_service::CouncilContext;
use uuid::Uuid;

use super::record::{MinutesContent, MinutesForm, MinutesItem, MinutesUrgentDecision};
use super::views::MinutesPersonView;
use super::views_decision::MinutesDecisionView;
use crate::decisions::views_urgent::UrgentDecisionBrief;
use crate::wording::Wording;

/// A case in minutes.
#[dto(from(item: &MinutesItem, context: &CouncilContext, restricted: bool, content: &MinutesContent))]
pub struct MinutesItemView {
    /// Number on the agenda; null in minutes of earlier versions.
    #[schema(minimum = 1, example = 1)]
    pub number: Option<u32>,
    /// Who chaired this part of the sitting.
    pub chair: Option<MinutesPersonView>,
    /// Id of the booking.
    pub booking_id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Name of the child.
    #[rule(len(1, 500))]
    #[schema(example = "Wren Finch")]
    pub child_name: String,
    /// Type of request.
    #[rule(len(1, 80))]
    #[schema(example = "permanent_fostering_match")]
    pub request_type: String,
    /// The option or the carers that the hearing is about; null if the booking does not say.
    #[rule(len(1, 80))]
    #[schema(example = "next_carers")]
    #[value(item.about.as_ref().map(ToString::to_string))]
    pub about: Option<String>,
    /// Start of the slot, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "13:30")]
    #[value(time_text(item.starts_at))]
    pub slot_start_time: Option<String>,
    /// Interests that people declared.
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub interests: Vec<String>,
    /// What was said.
    #[rule(len(1, 20000))]
    #[schema(example = "The social worker presented the plan.")]
    pub discussion: Option<String>,
    /// The decision or recommendation; null if the panel made none.
    #[value(item.decision.as_ref().map(|it| MinutesDecisionView::new(it, context)))]
    pub decision: Option<MinutesDecisionView>,
    /// The panel's recommendation, if `decision` was made on it.
    #[value(item.recommendation.as_ref().map(|it| MinutesDecisionView::new(it, context)))]
    pub recommendation: Option<MinutesDecisionView>,
    /// Reason why the case was postponed without a decision.
    #[rule(len(1, 2000))]
    #[schema(example = "The carers asked for more time.")]
    pub postponed: Option<String>,
    /// Legally privileged text; null for callers who may not read it.
    #[rule(len(1, 20000))]
    #[schema(example = json!(null))]
    pub privileged: Option<String>,
    /// Whether the case is restricted. It is then not on the main page of the minutes.
    #[schema(example = false)]
    #[value(restricted)]
    pub restricted: bool,
    /// The workers and guests who came for this case.
    #[rule(items(0, 500))]
    #[schema(example = json!([]))]
    #[value(content.visitors(std::slice::from_ref(item)).iter().map(Into::into).collect())]
    pub also_present: Vec<MinutesPersonView>,
    /// Whether a sibling has the same `discussion`, because it was typed once for both.
    #[schema(example = false)]
    #[value(item.discussed_with.is_some() || content.items.iter().any(|it| it.discussed_with == Some(item.booking_id)))]
    pub shares_discussion: bool,
    /// The decision outside panel that the panel is asked to ratify; null if there is none.
    #[schema(example = json!(null))]
    #[value(item.urgent_decision.as_ref().map(|it| urgent(context, it)))]
    pub urgent_decision: Option<UrgentDecisionBrief>,
    /// The decision on the recommendation in words, if it was made after these minutes were approved.
    #[rule(len(1, 2000))]
    #[schema(example = json!(null))]
    #[value(item.later_decision.as_ref().map(|it| Wording::in_council(context, it).summary))]
    pub later_decision: Option<String>,
    /// Whether the panel had no quorum for it.
    #[schema(example = false)]
    pub lacks_quorum: bool,
    /// The forms that its request needs, as far as they are filled in.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    #[value(forms(context, item))]
    pub forms: Vec<MinutesFormView>,
}

/// A form in minutes.
#[dto]
pub struct MinutesFormView {
    /// Code of the form.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_tracking")]
    pub form: String,
    /// Its title.
    #[rule(len(1, 500))]
    #[schema(example = "Tracking of a permanence plan")]
    pub title: String,
    /// Its questions, in order.
    #[rule(items(0, 500))]
    pub answers: Vec<MinutesAnswer>,
}

/// A question of a form with its answer, as the minutes print them.
#[dto]
pub struct MinutesAnswer {
    /// The question.
    #[rule(len(1, 4000))]
    #[schema(example = "Whether a sibling assessment is needed")]
    pub question: String,
    /// The answer in words.
    #[rule(len(0, 100000))]
    #[schema(example = "No")]
    pub answer: String,
}

fn forms(context: &CouncilContext, item: &MinutesItem) -> Vec<MinutesFormView> {
    let Ok(policy) = context.policy(context.services.today()) else { return Vec::new() };
    let answer = |(question, answer): (String, String)| MinutesAnswer { question, answer };
    let view = |it: &MinutesForm| MinutesFormView {
        form: it.form.to_string(),
        title: it.title(policy),
        answers: it.answers(policy).into_iter().map(answer).collect(),
    };
    item.forms.iter().map(view).collect()
}

fn urgent(context: &CouncilContext, it: &MinutesUrgentDecision) -> UrgentDecisionBrief {
    let summary = Wording::in_council(context, &it.brief).summary;
    UrgentDecisionBrief::new(it.decision_id, &it.brief, it.reason.clone(), summary)
}
