//! Attendance at sittings. Permission: `panel.manage`.

use permanence_api_macros::{dto, op};
use permanence_core::identifier::owned_id;
use permanence_http::auth::{Authz, scope};
use permanence_http::outcome::admits;
use permanence_http::values::{code, optional_code};
use permanence_http::{About, IfMatch, Json, Path, Reply, Routes, Tagged};
use permanence_service::CouncilContext;
use permanence_store::ids::{PanelMemberId, SittingId};
use uuid::Uuid;

use super::record::Capacity;
use super::service::{AttendanceList, ListOptions, Present};
use super::ticked::TickedPeople;
use super::views::{ApologyRecord, InterestRecord};
use super::{record as stored, service, ticked};
use crate::minutes::changes::follow_records;
use crate::sittings::routes::SittingPath;
use crate::sittings::views::SittingDetail;

pub fn configure(routes: &mut Routes) {
    routes.add(record_attendance);
    super::routes_apologies::configure(routes);
}

/// Attendance at a sitting: the complete list, which replaces the previous one.
#[dto(both)]
pub struct AttendanceRecord {
    /// Everyone who attends, apart from those in `membersPresent`.
    #[rule(items(0, 500), nested)]
    pub present: Vec<PresentInput>,
    /// Ids of panel members who attend in their post, as returned by `listMembers`. The server adds each to `present`, unless
    /// they are already there.
    #[serde(default)]
    #[rule(items(0, 500))]
    #[schema(example = json!([]))]
    pub members_present: Vec<Uuid>,
    /// Role that chairs the sitting. Default: the planned chair if present, otherwise their deputy.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "head_of_service")]
    pub chair: Option<String>,
    /// Roles that chair single sessions, where they differ from the chair of the sitting.
    #[serde(default)]
    #[rule(items(0, 50), nested)]
    pub session_chairs: Vec<SessionChair>,
    /// People who sent their apologies.
    #[serde(default)]
    #[rule(items(0, 100), nested)]
    #[schema(example = json!([]))]
    pub apologies: Vec<ApologyRecord>,
    /// Reason for a correction, recorded in the history.
    #[rule(len(1, 2000))]
    #[schema(example = json!(null))]
    pub reason: Option<String>,
    /// The council's ids for social workers and team managers of children on the agenda. The server adds each to `present`, only
    /// for their own children's bookings.
    #[serde(default)]
    #[rule(items(0, 500))]
    #[schema(example = json!([]))]
    pub workers_present: Vec<String>,
    /// Ids of panel members who sent their apologies. The server adds each to `apologies`, with their name.
    #[serde(default)]
    #[rule(items(0, 100))]
    #[schema(example = json!([]))]
    pub members_apologising: Vec<Uuid>,
    /// Whether to refuse the list with 409 if a recorded decision would lose its quorum. Default: false.
    #[schema(example = false)]
    pub keep_quorum: Option<bool>,
    /// Whether to refuse the request if it has `warnings`, so that the user can be asked first. The 422 then has an error with the
    /// code `unusual` for each. Default: false.
    #[schema(example = false)]
    pub refuse_if_unusual: Option<bool>,
}

/// A person at a sitting.
#[dto(both)]
pub struct PresentInput {
    /// Role of the person, a code of the list `roles`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "iro_manager")]
    pub role: String,
    /// Capacity in which the person attends.
    pub capacity: Capacity,
    /// How the person takes part, a code of the list `attendance_modes`.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "remote")]
    pub mode: Option<String>,
    /// The council's id for the person.
    #[rule(len(1, 200))]
    #[schema(example = "p-311")]
    pub person_ref: Option<String>,
    /// Id of the panel member, as returned by `listMembers`. This or `personRef` leads to the member's independence and
    /// experience, if the quorum asks for them.
    #[schema(example = json!(null))]
    pub member_id: Option<Uuid>,
    /// Role that the person substitutes for.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "connected_persons_team_manager")]
    pub substitute_for: Option<String>,
    /// Grade of the substitute, if the council's policy uses grades.
    #[rule(len(1, 80))]
    #[schema(example = "14")]
    pub grade: Option<String>,
    /// Grade of the member who is substituted, if the council's policy uses grades.
    #[rule(len(1, 80))]
    #[schema(example = "14")]
    pub member_grade: Option<String>,
    /// Id of the only booking that the person attends for. Default: all bookings.
    pub booking_id: Option<Uuid>,
    /// Interests that the person declares.
    #[serde(default)]
    #[rule(items(0, 100), nested)]
    #[schema(example = json!([]))]
    pub interests: Vec<InterestRecord>,
    /// Name of a person of whom the council has no record, such as a carer. A carer, a parent or a child also needs `bookingId`.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub guest_name: Option<String>,
}

/// Chair of a session.
#[dto(both)]
pub struct SessionChair {
    /// Session.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "staying_put")]
    pub session: String,
    /// Role that chairs the session.
    #[rule(len(1, 80), pattern = "^[a-z0-9_]+$")]
    #[schema(example = "head_of_service")]
    pub chair: String,
}

impl From<InterestRecord> for stored::Interest {
    fn from(one: InterestRecord) -> Self {
        Self {
            booking_id: one.booking_id.into(),
            interest: one.interest,
            stands_down: one.stands_down,
        }
    }
}

impl AttendanceRecord {
    /// Converts the request into the complete attendance list, including the people who were ticked on the form.
    pub(crate) async fn list(
        self,
        context: &CouncilContext,
        sitting_id: SittingId,
    ) -> Reply<(AttendanceList, ListOptions)> {
        let ids = |all: &[Uuid]| all.iter().map(|&id| id.into()).collect::<Vec<PanelMemberId>>();
        let ticked = TickedPeople {
            present: ids(&self.members_present),
            apologising: ids(&self.members_apologising),
            workers: self.workers_present.iter().map(owned_id).collect(),
        };
        let mut options = ListOptions {
            guest_names: self.present.iter().map(|it| it.guest_name.clone()).collect(),
            apology_names: self.apologies.iter().map(|it| it.name.clone()).collect(),
            keeps_quorum: self.keep_quorum.unwrap_or_default(),
            stops_on_warnings: self.refuse_if_unusual.unwrap_or_default(),
        };
        let mut list = self.read()?;
        ticked::add(context, sitting_id, &ticked, &mut list, &mut options).await?;
        Ok((list, options))
    }

    fn read(self) -> Reply<AttendanceList> {
        let present = self.present.into_iter().enumerate().map(|(index, one)| {
            let at = |name: &str| format!("/present/{index}/{name}");
            Ok(Present {
                role: code(&at("role"), &one.role)?,
                capacity: one.capacity,
                mode: optional_code(&at("mode"), one.mode.as_ref())?,
                person_ref: one.person_ref.map(owned_id),
                member_id: one.member_id.map(Into::into),
                substitute_for: optional_code(&at("substituteFor"), one.substitute_for.as_ref())?,
                grade: one.grade,
                member_grade: one.member_grade,
                booking_id: one.booking_id.map(Into::into),
                interests: one.interests.into_iter().map(stored::Interest::from).collect(),
            })
        });
        let apologies = self.apologies.into_iter().enumerate().map(|(index, one)| {
            Ok(stored::Apology {
                role: code(&format!("/apologies/{index}/role"), &one.role)?,
                person_ref: one.person_ref.map(owned_id),
                reason: one.reason,
            })
        });
        let chairs = self.session_chairs.iter().enumerate().map(|(index, one)| {
            let at = |name: &str| format!("/sessionChairs/{index}/{name}");
            Ok((code(&at("session"), &one.session)?, code(&at("chair"), &one.chair)?))
        });
        Ok(AttendanceList {
            present: present.collect::<Reply<_>>()?,
            session_chairs: chairs.collect::<Reply<_>>()?,
            chair: optional_code("/chair", self.chair.as_ref())?,
            apologies: apologies.collect::<Reply<_>>()?,
            reason: self.reason,
        })
    }
}

/// Record attendance
///
/// Replaces the complete attendance list of a sitting. Returns whether the panel is quorate, with the reasons. Before
/// the day of the sitting the list shows who is expected; from that day on, recording it marks the sitting as held.
///
/// If a person stood down for a booking that has moved to another sitting, that stays on the list. To undo it, send the interest
/// with `standsDown: false`.
///
/// A person cannot be present for the whole sitting and among the apologies. `warnings` names each new entry that is unusual: a
/// person who is listed twice, is unknown or has left, or whose roles may not open the papers of a coming sitting.
///
/// A correction also changes the `quorum` of decisions that are already recorded. If the panel was not quorate for one of them,
/// its chair gets the task `confirm_decision`. If someone arrives or leaves during the sitting, use `recordAttendanceAtItem`.
///
/// Entries with the same `personRef` are one person, and each entry without a name counts as another person. If the quorum
/// requires an independent or an experienced member, give that person's `memberId` or `personRef`.
///
/// If you name no `chair`, or the chair is away for a booking, the chair is the person present whose role comes first under
/// `chair` in the rulebook. If several people present have that role, the quorum may be unknown, so list all but one of them in
/// another role. Once the minutes are approved, a chair cannot add themselves to the list. A chair who is not
/// appointed to the panel cannot do so after the day of the sitting.
#[op(put "/v1/councils/{council}/sittings/{sittingId}/attendance", tag = "Panel", also(409, 503))]
async fn record_attendance(
    who: Authz<scope::PanelManage>,
    path: Path<SittingPath>,
    version: IfMatch,
    body: Json<AttendanceRecord>,
) -> Reply<About<Tagged<SittingDetail>>> {
    let context = who.context()?;
    let (list, options) = body.0.list(&context, path.sitting_id.into()).await?;
    let (attended, warnings) =
        service::record(&context, path.sitting_id.into(), admits(version), list, options).await?;
    follow_records(&context, attended.sitting.id).await;
    SittingDetail::with_warnings(&context, &attended, warnings).await
}
