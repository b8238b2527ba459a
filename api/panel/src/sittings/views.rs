//! A sitting and its attendance as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::Finding;
use permanence_core::contract::NamedDay;
use permanence_http::values::time_text;
use permanence_http::{About, ETag, NotOffered, Operations, Reply, Tagged, UnofferedOperation};
use permanence_service::rights::Right;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::SittingId;
use uuid::Uuid;

use super::changes::changeable;
use super::deadlines::stored_list;
use super::record::{Sitting, SittingStatus};
use super::reinstatement::{can_return, reinstatable};
use super::views_forms::of_sitting;
use super::views_sessions::SessionView;
use crate::attendance::apologies;
use crate::attendance::earlier::stood_down_before;
use crate::attendance::quorum::ItemQuorum;
use crate::attendance::record::Attendance;
use crate::attendance::service as attendance;
use crate::attendance::typed_names::apology_name;
use crate::attendance::views::{ApologyRecord, AttendanceView, StoodDownView};
use crate::minutes::service::{has_taken_place, refuse_second_draft, with_draft};
use crate::offers::views::OperationForm;
use crate::views::{NamedDayView, QuorumView};

// `drafts` are the sittings whose minutes have a draft.
/// A sitting of a panel.
#[dto(from(sitting: &Sitting, drafts: &[SittingId], today: NaiveDate))]
pub struct SittingView {
    /// Unique id.
    pub id: Uuid,
    /// Panel.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_panel")]
    pub panel: String,
    /// Date of the sitting.
    #[schema(example = "2026-03-25")]
    pub held_on: NaiveDate,
    /// Start time, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "13:30")]
    #[value(time_text(sitting.starts_at))]
    pub start_time: Option<String>,
    /// End time, in local time.
    #[rule(len(5, 5))]
    #[schema(example = "16:30")]
    #[value(time_text(sitting.ends_at))]
    pub end_time: Option<String>,
    /// Sessions; empty if the panel has none.
    #[rule(items(0, 50))]
    pub sessions: Vec<SessionView>,
    /// Maximum number of cases; null without a limit.
    #[schema(example = 12)]
    pub capacity: Option<u16>,
    /// Length of a slot in minutes, for sittings without sessions and sessions without a length of their own.
    #[schema(example = 30)]
    pub slot_minutes: Option<u16>,
    /// Role that chairs sessions without a chair of their own.
    #[rule(len(1, 80))]
    #[schema(example = "head_of_service")]
    pub chair_role: Option<String>,
    /// Venue.
    #[rule(len(1, 200))]
    #[schema(example = "Committee room 2")]
    pub location: Option<String>,
    /// Status of the sitting.
    pub status: SittingStatus,
    /// Whether the sitting does not fit the panel's pattern.
    pub off_pattern: bool,
    /// Reason for creating, moving or cancelling the sitting.
    #[rule(len(1, 2000))]
    #[schema(example = "Moved ahead of the holidays.")]
    #[value(sitting.off_pattern_reason.clone())]
    pub reason: Option<String>,
    /// Previous date, if the sitting was moved.
    pub moved_from: Option<NaiveDate>,
    /// Deadlines of the sitting, for example for papers and minutes.
    #[rule(items(0, 100))]
    #[value(stored_list::<NamedDay>(sitting, "dates").iter().map(NamedDayView::from).collect())]
    pub dates: Vec<NamedDayView>,
    /// Clauses that say when the panel sits.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-FREQUENCY-01"]))]
    #[value(stored_list(sitting, "clauses"))]
    pub clauses: Vec<String>,
    /// Findings of the policy on the date and time; for a cancelled or moved sitting also on the period that it leaves without one.
    #[rule(items(0, 200))]
    #[value(stored_list(sitting, "findings"))]
    pub findings: Vec<Finding>,
    /// Operations that the caller may call next. Only `getSitting` has `sendApologies` and `withdrawApologies`.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updateSitting", "recordAttendance"]))]
    #[value(operations(sitting, drafts.contains(&sitting.id), today))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// Version, to send as `If-Match` when changing the sitting.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(sitting.version).into())]
    pub etag: String,
    /// What is unusual about the day that `updateSitting` has set; absent if nothing is.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 1000))]
    #[schema(example = json!([]))]
    #[value(None)]
    pub warnings: Option<Vec<RecordWarning>>,
}

/// A sitting with its attendance.
#[dto]
pub struct SittingDetail {
    /// Id of the sitting.
    pub id: Uuid,
    /// Its version, to send as `If-Match`.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// The sitting.
    pub sitting: SittingView,
    /// Everyone whose attendance is recorded.
    #[rule(items(0, 500))]
    pub attendance: Vec<AttendanceView>,
    /// The policy's answer on the quorum of each session with bookings; empty until attendance is recorded.
    #[rule(items(0, 50))]
    pub quorum: Vec<QuorumView>,
    /// The quorum for each booking, without those who stand down for it.
    #[rule(items(0, 500))]
    pub booking_quorum: Vec<BookingQuorumView>,
    /// People who sent their apologies.
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub apologies: Vec<ApologyRecord>,
    /// The operations that are not in `sitting.operations`, each with the reason.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<UnofferedOperation>)]
    pub not_offered: NotOffered,
    /// The forms for a booking and for the attendance list, if the sitting offers them.
    #[rule(items(0, 50))]
    pub forms: Vec<OperationForm>,
    /// Who stood down for one of its children at another sitting; empty without the permission `panel.manage`. If they attend,
    /// record their interest again, or they count for the child's quorum.
    #[rule(items(0, 1000))]
    #[schema(example = json!([]))]
    pub stood_down_before: Vec<StoodDownView>,
    /// What is unusual about the list. Only in the response to `recordAttendance`, and only if there is anything.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 1200))]
    pub warnings: Option<Vec<RecordWarning>>,
}

/// The quorum for one booking.
#[dto(from(item: &ItemQuorum))]
pub struct BookingQuorumView {
    /// Id of the booking.
    pub booking_id: Uuid,
    /// Whether the panel is quorate for the session, but not for this booking.
    #[value(item.is_lost)]
    pub lost: bool,
    /// The policy's answer.
    #[value(QuorumView::new(item.session.as_ref(), &item.answer))]
    pub quorum: QuorumView,
}

fn operations(sitting: &Sitting, has_draft: bool, today: NaiveDate) -> Operations {
    let (attends, drafts) = (
        attendance::takes_attendance(sitting),
        has_taken_place(sitting, today).and(refuse_second_draft(has_draft)),
    );
    let has_nothing_to_minute = attends.is_err() && drafts.is_ok();
    Operations::checked([
        ("updateSitting", Right::PanelManage, changeable(sitting)),
        (
            "createBooking",
            Right::PanelBook,
            sitting.takes_bookings(today).map_err(ServiceError::from),
        ),
        ("recordAttendance", Right::PanelManage, attends),
        ("draftMinutes", Right::PanelRecord, drafts),
        ("reinstateSitting", Right::PanelManage, reinstatable(sitting)),
    ])
    .at(sitting.id)
    .without_if(has_nothing_to_minute, "draftMinutes")
}

impl SittingView {
    /// One sitting, with the operations whose checks pass.
    pub(super) async fn checked(
        context: &CouncilContext,
        sitting: &Sitting,
    ) -> Result<Self, ServiceError> {
        let drafts = with_draft(context, std::slice::from_ref(sitting)).await?;
        let mut view = Self::new(sitting, &drafts, context.services.today());
        view.operations.require([("reinstateSitting", can_return(context, sitting).await)]);
        Ok(view)
    }
}

impl SittingDetail {
    /// The sitting, without the parts that belong to cases outside the caller's scope.
    pub async fn tagged(
        context: &CouncilContext,
        attended: &attendance::SittingAttendance,
    ) -> Reply<About<Tagged<Self>>> {
        Self::with_warnings(context, attended, Vec::new()).await
    }

    pub(crate) async fn with_warnings(
        context: &CouncilContext,
        attended: &attendance::SittingAttendance,
        warnings: Vec<RecordWarning>,
    ) -> Reply<About<Tagged<Self>>> {
        let visible = &attended.visible;
        let entries =
            attended.attendance.iter().filter_map(|entry| entry.limited_to(|id| visible.has(id)));
        let items = attended.items.iter().filter(|item| visible.has(item.booking_id));
        let named = attended.attendance.iter().flat_map(Attendance::bookings);
        let earlier = Box::pin(stood_down_before(context, attended)).await?;
        let named = named.chain(earlier.iter().map(|it| it.booking_id));
        let bookings = named.chain(attended.items.iter().map(|item| item.booking_id));
        let mut sitting = SittingView::checked(context, &attended.sitting).await?;
        for name in Box::pin(apologies::offered(context, attended)).await? {
            sitting.operations.add(name, Right::PanelRead);
        }
        let apologies = attended.sitting.apologies().into_iter().enumerate();
        let mut detail = Self {
            id: sitting.id,
            etag: sitting.etag.clone(),
            forms: Vec::new(),
            warnings: Some(warnings).filter(|all| !all.is_empty()),
            stood_down_before: earlier.iter().map(StoodDownView::new).collect(),
            not_offered: sitting.operations.not_offered(),
            sitting,
            attendance: entries
                .map(|entry| AttendanceView::new(&entry, attended.names.get(&entry.id)))
                .collect(),
            booking_quorum: items.map(BookingQuorumView::from).collect(),
            apologies: apologies
                .map(|(place, it)| ApologyRecord::new(it, apology_name(&attended.sitting, place)))
                .collect(),
            quorum: attended
                .quorum
                .iter()
                .map(|(session, answer)| QuorumView::new(session.as_ref(), answer))
                .collect(),
        };
        detail.forms = of_sitting(context, attended, &detail).await?;
        let cases = bookings.filter_map(|id| visible.case_of(id));
        Ok(About::cases(cases, Tagged::computed(detail, attended.sitting.version)))
    }
}
