//! The hearing of a booking as the API returns it.

use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::outcomes::AllowedOutcome;
use permanence_core::rulebook::Policy;
use permanence_http::{About, ETag, Reply, Tagged};
use permanence_service::access::chairs::{ChairPosts, means_the_chair};
use permanence_service::codes::label;
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::Value;
use uuid::Uuid;

use super::room::Room;
use super::views_forms::ItemForm;
use super::{obstacles, views_correction, views_room};
use crate::attendance::earlier::{StoodDownBefore, stood_down_before};
use crate::attendance::record::Attendance;
use crate::attendance::service::takes_attendance;
use crate::attendance::views::StoodDownView;
use crate::bookings::item::Item;
use crate::bookings::record::recommendation_of;
use crate::decisions::outcomes::{outcomes_of, outcomes_of_request};
use crate::decisions::service as decisions;
use crate::offers::views::{OperationForm, form};
use crate::people::names::Names;
use crate::posts::chair::chair_of;
use crate::views::QuorumView;

/// What a screen needs, beside the booking, to record one item of a sitting.
#[dto]
pub struct HearingView {
    /// Id of the booking.
    pub booking_id: Uuid,
    /// Version of the sitting, to send as `If-Match` with `recordAttendanceAtItem`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// Name of the person in the chair, for `onBehalfOf`. It is null if the list does not show who that is, or if they have stood
    /// down for the child, also at another sitting.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub chair_name: Option<String>,
    /// The quorum for this item; null until attendance is recorded.
    pub quorum: Option<QuorumView>,
    /// Who stood down for a child of this item at another sitting, and has not done so here; empty without the permission
    /// `panel.manage`.
    #[rule(items(0, 1000))]
    #[schema(example = json!([]))]
    pub stood_down_before: Vec<StoodDownView>,
    /// Ids of the bookings of the siblings who are heard with the child, within the caller's scope.
    #[rule(items(0, 500))]
    #[schema(example = json!([]))]
    pub sibling_booking_ids: Vec<Uuid>,
    /// Whether to offer one text and one decision for these siblings. It is false if one of the children is restricted.
    pub can_share: bool,
    /// Whether to begin with that choice: the siblings also have the same social worker and the same type of request.
    pub shares_by_default: bool,
    /// Id of the panel's recommendation, for `getDecision`; null if it has made none.
    #[schema(example = json!(null))]
    pub recommendation_id: Option<Uuid>,
    /// The outcomes that the policy refuses with the present papers, attendance and recommendation.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub obstacles: Vec<ObstacleView>,
    /// The form for `recordAttendanceAtItem`, if the caller can record attendance.
    #[rule(items(0, 50))]
    pub forms: Vec<OperationForm>,
    /// What a correction of the booking's decision, or else of its recommendation, begins with; null if it has neither, or without
    /// the permission `panel.record`.
    pub correction: Option<CorrectionForm>,
    /// The outcomes that another post decides than the panel or its chair, so that `chairName` is not their `onBehalfOf`.
    #[rule(items(0, 200))]
    #[schema(example = json!([]))]
    pub decided_by_others: Vec<String>,
    /// The forms that the policy needs for this type of request; empty if you cannot open the case.
    #[rule(items(0, 50))]
    #[schema(example = json!([]))]
    pub item_forms: Vec<ItemForm>,
    /// The names or posts of those who have stood down for a sibling, and so take no part in this item either.
    #[rule(items(0, 500))]
    #[schema(example = json!([]))]
    pub stood_down_with_sibling: Vec<String>,
}

/// Why the policy refuses an outcome.
#[dto]
pub struct ObstacleView {
    /// Outcome.
    #[rule(len(1, 80))]
    #[schema(example = "approved")]
    pub outcome: String,
    /// What the policy requires.
    #[rule(len(1, 4000))]
    #[schema(example = "The panel agrees a match only with its papers.")]
    pub message: String,
}

/// The form of a correction.
#[dto]
pub struct CorrectionForm {
    /// Id of the decision or recommendation. Its `operations` say whether the caller can correct it.
    pub decision_id: Uuid,
    /// The outcomes that it can have. Each `schema` is that of `decision` in `correctDecision`.
    #[rule(items(0, 200))]
    pub outcomes: Vec<AllowedOutcome>,
    /// What was recorded, in the same form. It has the actions that the panel set, and not the policy's own tasks.
    #[schema(value_type = Object, example = json!({"outcome": "approved", "rationale": "The child wants to stay."}))]
    pub recorded: Value,
}

impl HearingView {
    pub(super) async fn tagged(
        context: &CouncilContext,
        item: &Item,
    ) -> Reply<About<Tagged<Self>>> {
        let (room, rights) = (Room::of(context, item).await?, context.caller.rights);
        let (attended, booking) = (&room.attended, &item.booking);
        let mut earlier = Box::pin(stood_down_before(context, attended)).await?;
        earlier.retain(|it| room.item.contains(&it.booking_id));
        let chair_name = chair_name(context, item, &room, &earlier)?;
        let stands_down = |person: &String| {
            let mut own =
                attended.attendance.iter().filter(|it| it.person().as_ref() == Some(person));
            own.any(|it| it.stands_down_for(&room.item))
        };
        earlier.retain(|it| !stands_down(&it.person));

        let seen = room.seen();
        let siblings = item.others.iter().filter(|it| seen.contains(&it.id) && it.holds_place());
        let siblings = siblings.collect_vec();
        let cases = siblings.iter().map(|it| it.case_id).chain([booking.case_id]).collect_vec();
        let names = Names::load(context, cases.iter().copied(), [], []).await?;
        let children = || cases.iter().filter_map(|id| names.case(*id));
        let can_share = !siblings.is_empty() && children().all(|it| !it.restricted);
        let is_alike = children().map(|it| &it.social_worker).all_equal()
            && siblings.iter().all(|it| it.request_type == booking.request_type);

        let mut forms = Vec::new();
        let is_open = booking.holds_place() && takes_attendance(&attended.sitting).is_ok();
        if is_open
            && rights.has(Right::PanelManage)
            && context
                .caller
                .access
                .chairing
                .as_ref()
                .is_none_or(|it| it.has(Some(item.sitting.id)))
        {
            forms.push(form("recordAttendanceAtItem", views_room::schema(context, &room).await?));
        }
        let quorum = attended.items.iter().find(|it| it.booking_id == booking.id);
        let awaited = item.awaited.as_ref().and_then(|task| task.decision_id);
        let view = Self {
            booking_id: booking.id.into(),
            etag: ETag::version(attended.sitting.version).into(),
            chair_name,
            quorum: quorum.map(|it| QuorumView::new(it.session.as_ref(), &it.answer)),
            stood_down_before: earlier.iter().map(StoodDownView::new).collect(),
            sibling_booking_ids: siblings.iter().map(|it| it.id.into()).collect(),
            can_share,
            shares_by_default: can_share && is_alike,
            recommendation_id: awaited.or_else(|| recommendation_of(booking)).map(Uuid::from),
            obstacles: Box::pin(ObstacleView::all(context, item)).await?,
            forms,
            correction: Box::pin(CorrectionForm::of(context, item)).await?,
            decided_by_others: decided_by_others(context, item)?,
            item_forms: Box::pin(ItemForm::all(context, item)).await?,
            stood_down_with_sibling: with_sibling(context.policy(item.sitting.held_on)?, &room),
        };
        Ok(About::cases(cases, Tagged::computed(view, attended.sitting.version)))
    }
}

fn with_sibling(policy: &Policy, room: &Room) -> Vec<String> {
    let attended = &room.attended;
    let name = |entry: &Attendance| {
        attended.names.get(&entry.id).cloned().unwrap_or_else(|| label(policy, entry.role.as_str()))
    };
    let away = attended.attendance.iter().filter(|it| it.stands_down_for(&room.item));
    away.filter(|it| !it.stands_down_for(&[room.booking_id])).map(name).unique().collect()
}

fn decided_by_others(context: &CouncilContext, item: &Item) -> Result<Vec<String>, ServiceError> {
    let chairs = ChairPosts::of(context.policy(item.sitting.held_on)?);
    let is_chair = |post: &Code| {
        means_the_chair(post.as_str())
            || chairs.has(item.sitting.panel.as_str(), post.as_str())
            || item.chairing().as_ref() == Some(post)
    };
    let all = outcomes_of(context, item)?.into_iter();
    // Once the panel has recommended, a post that may decide has the last word.
    let is_recommended = recommendation_of(&item.booking).is_some() || item.awaited.is_some();
    let is_of_other = |outcome: &AllowedOutcome| {
        !outcome.decided_by.iter().any(is_chair)
            || (is_recommended
                && outcome.decided_by.iter().any(|post| !means_the_chair(post.as_str())))
    };
    Ok(all.filter(is_of_other).map(|it| it.code.to_string()).collect())
}

fn chair_name(
    context: &CouncilContext,
    item: &Item,
    room: &Room,
    earlier: &[StoodDownBefore],
) -> Result<Option<String>, ServiceError> {
    let (attended, policy) = (&room.attended, context.policy(item.sitting.held_on)?);
    let away = attended.attendance.iter().filter(|it| it.stands_down_for(&room.item));
    let away =
        away.filter_map(Attendance::person).chain(earlier.iter().map(|it| it.person.clone()));
    let away = away.collect_vec();
    let mut there = Attendance::of_item(&attended.attendance, &room.item);
    there.retain(|it| !it.person().is_some_and(|person| away.contains(&person)));
    let session = item.booking.session.as_ref();
    Ok(chair_of(policy, &attended.sitting, session, &there, &attended.names)
        .and_then(|(_, name)| name))
}

impl ObstacleView {
    async fn all(context: &CouncilContext, item: &Item) -> Result<Vec<Self>, ServiceError> {
        let (outcomes, mut all) = (outcomes_of(context, item)?, Vec::new());
        if item.booking.is_listed() && recommendation_of(&item.booking).is_some() {
            let mut barred = outcomes_of_request(context, &item.sitting, &item.booking)?;
            barred.retain(|it| {
                it.favourable
                    && !outcomes.iter().any(|own| own.code == it.code && !own.recommendation_first)
            });
            all.extend(barred.iter().map(|it| Self {
                outcome: it.code.to_string(),
                message: "The policy allows this only if the panel has recommended it. If its recommendation was recorded wrongly, correct that first.".to_owned(),
            }));
        }
        let item = item.with_all_papers(context, context.services.today()).await?;
        for outcome in outcomes {
            let messages = obstacles::of_outcome(context, &item, &outcome).await?.into_iter();
            all.extend(messages.map(|message| Self { outcome: outcome.code.to_string(), message }));
        }
        Ok(all)
    }
}

impl CorrectionForm {
    async fn of(context: &CouncilContext, item: &Item) -> Result<Option<Self>, ServiceError> {
        let id = item.decision_id.or_else(|| recommendation_of(&item.booking));
        let Some(id) = id.filter(|_| context.caller.rights.has(Right::PanelRecord)) else {
            return Ok(None);
        };
        let decided = decisions::get(context, id).await?;
        Ok(Some(Self {
            decision_id: id.into(),
            outcomes: views_correction::outcomes(context, item, &decided).await?,
            recorded: views_correction::recorded(&context.caller, item, &decided),
        }))
    }
}
