//! The forms that a sitting offers: for a booking, and for the attendance list.

use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::contract::code::{PANEL_CHAIR, SOCIAL_WORKER, TEAM_MANAGER};
use permanence_core::rulebook::{Panel, Policy};
use permanence_service::codes::{known_code, label};
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use serde_json::{Value, json};
use uuid::Uuid;

use super::record::Sitting;
use super::views::SittingDetail;
use crate::attendance::service::SittingAttendance;
use crate::attendance::terms::all_terms;
use crate::attendance::views::AttendanceView;
use crate::attendance::workers::{self, Worker};
use crate::members::record::PanelMember;
use crate::offers::schemas::{listed, object, text, tick, with};
use crate::offers::views::{OperationForm, form};

const BOOKS: &str = "createBooking";
const ATTENDS: &str = "recordAttendance";

const GUESTS: [&str; 8] = [
    "supervising_social_worker",
    "independent_reviewing_officer",
    "foster_carer",
    "carer",
    "parent",
    "extended_family_member",
    "child",
    "professional",
];

pub(super) async fn of_sitting(
    context: &CouncilContext,
    attended: &SittingAttendance,
    view: &SittingDetail,
) -> Result<Vec<OperationForm>, ServiceError> {
    let sitting = &attended.sitting;
    let offers = |name| view.sitting.operations.offers(name, context.caller.rights);
    let policy = context.policy(sitting.held_on).ok();
    let Some((policy, panel)) =
        policy.and_then(|it| Some((it, it.panel(Some(sitting.panel.as_str()))?)))
    else {
        return Ok(Vec::new());
    };
    let mut forms = Vec::new();
    if offers(BOOKS) {
        forms.push(form(BOOKS, booking(context, policy, panel, sitting)));
    }
    if offers(ATTENDS) {
        let members = all_terms(context).await?;
        let mut workers = Worker::all(context, sitting, &attended.visible).await?;
        workers.retain(|it| !it.is_on(&attended.attendance));
        let workers = workers::ticks(context, policy, sitting, &workers).await?;
        forms.push(form(ATTENDS, attendance(policy, panel, sitting, view, &members, workers)));
    }
    Ok(forms)
}

pub(crate) fn booking(
    context: &CouncilContext,
    policy: &Policy,
    panel: &Panel,
    sitting: &Sitting,
) -> Value {
    let choice = |codes: &[Code]| policy.dictionary().choice(codes);
    let requests = match panel.request_types.is_empty() {
        true => listed(policy, "request_types"),
        false => panel.request_types.clone(),
    };
    let carers = ["present_carers", "next_carers"].into_iter().filter_map(|it| Code::new(it).ok());
    let about: Vec<Code> = listed(policy, "options").into_iter().chain(carers).collect();
    let id = sitting.id.to_string();
    let fields = [
        ("caseId", "Case", json!({ "type": "string", "format": "uuid" })),
        ("sittingId", "Sitting", json!({ "type": "string", "const": id })),
        ("requestType", "Request", choice(&requests)),
        (
            "requestedBy",
            "Requested by, if you book for someone else",
            choice(&roles(policy, panel)),
        ),
        ("about", "What it is about, if not the present plan or carers", choice(&about)),
        ("waitIfFull", "Wait for a place if the sitting is full", tick()),
    ];
    let mut required = vec!["caseId", "sittingId", "requestType"];
    // A system books for a person, and has to say for whom.
    required
        .extend(context.caller.rights.has_role(Role::IntegrationClient).then_some("requestedBy"));
    object(fields, &required)
}

/// The form for the attendance list. Submitting it replaces the list, so its defaults are everything that is recorded.
fn attendance(
    policy: &Policy,
    panel: &Panel,
    sitting: &Sitting,
    view: &SittingDetail,
    members: &[PanelMember],
    workers: Option<Value>,
) -> Value {
    let (dictionary, details) = (policy.dictionary(), sitting.read_details().ok());
    let (chairing, chairs) = details.map(|it| (it.chair, it.chairs)).unwrap_or_default();
    let present: Vec<_> = view.attendance.iter().filter(|it| it.absent.is_none()).collect();
    let recorded = present.iter().flat_map(|it| it.substitute_for.iter().chain([&it.role]));
    let recorded = recorded.chain(view.apologies.iter().map(|it| &it.role));
    let recorded = recorded.filter_map(|it| Code::new(it.as_str()).ok());
    let known = attending(policy, panel)
        .into_iter()
        .chain(recorded)
        .chain(chairing.iter().chain(chairs.values()).cloned());
    let role = dictionary.choice(&known.unique().collect_vec());
    let capacities = ["member", "substitute", "presenter", "observer"];
    let capacities = capacities.into_iter().filter_map(|it| Code::new(it).ok()).collect_vec();
    let is_named = |id| present.iter().any(|it| it.member_id == Some(id));
    // A row has a member id or a staff id, not both.
    // Otherwise a user could choose another member, and leave the first one's id.
    let row = |entry: &&AttendanceView| {
        let is_theirs = |member: &&PanelMember| {
            let has_post = member.panel == sitting.panel
                && member.role == *entry.role
                && member.includes(sitting.held_on);
            has_post && member.person_ref.is_some() && member.person_ref == entry.person_ref
        };
        let member = entry.member_id.or_else(|| Some(members.iter().find(is_theirs)?.id.into()));
        let has_other_id = |id| {
            members.iter().any(|it| Uuid::from(it.id) == id && it.person_ref != entry.person_ref)
        };
        let person = entry.person_ref.as_ref().filter(|_| member.is_none_or(has_other_id));
        let row = with(json!(entry), "name", Value::Null);
        with(with(row, "memberId", json!(member)), "personRef", json!(person))
    };
    let rows = present.iter().map(row).collect_vec();
    let members = members.iter().filter(|it| {
        it.panel == sitting.panel && (it.includes(sitting.held_on) || is_named(it.id.into()))
    });
    let choice = |member: &PanelMember| json!({ "const": member.id, "title": format!("{}, {}", member.name, label(policy, member.role.as_str())) });
    let has_apologised = |member: &&PanelMember| {
        let mut of_post = view.apologies.iter().filter(|it| member.role == *it.role);
        of_post.any(|it| {
            it.name.as_ref() == Some(&member.name)
                || (it.person_ref.is_some() && it.person_ref == member.person_ref)
        })
    };
    let away = members.clone().filter(|it| !has_apologised(it)).map(choice).collect_vec();
    let away = members_to_tick(&away, &[])
        .map(|it| ("membersApologising", "Members who sent apologies", it));
    let members = members.map(choice).collect_vec();
    let ticks = members_to_tick(&members, &rows);
    let member = (!members.is_empty())
        .then(|| ("memberId", "Member", json!({ "type": "string", "oneOf": members })));
    let booking = json!({ "type": "string", "format": "uuid" });
    let interest = [
        ("bookingId", "Booking", booking.clone()),
        ("interest", "Interest", text(2000)),
        ("standsDown", "Stands down for it", tick()),
    ];
    let interest = object(interest, &["bookingId", "interest", "standsDown"]);
    let person = [
        ("role", "Post", role.clone()),
        ("capacity", "Attends as", dictionary.choice(&capacities)),
        ("substituteFor", "Substitutes for", role.clone()),
        ("guestName", "Name, if not a member or one of the staff", text(200)),
        ("personRef", "Staff id, if not chosen as a member", text(200)),
        ("grade", "Grade of the substitute", text(200)),
        ("memberGrade", "Grade of the member who is substituted", text(200)),
        ("bookingId", "Attends only for this booking", booking.clone()),
        ("interests", "Interests", json!({ "type": "array", "items": interest })),
        ("mode", "Takes part", dictionary.choice(&listed(policy, "attendance_modes"))),
    ];
    let person = object(member.into_iter().chain(person), &["role", "capacity"]);
    let apology = object(
        [
            ("name", "Name", text(200)),
            ("role", "Post", role.clone()),
            ("reason", "Reason", text(2000)),
            ("personRef", "Staff id", text(200)),
        ],
        &["role"],
    );
    let sessions = sitting.sessions.iter().map(|it| it.session.clone()).collect_vec();
    let chair =
        [("session", "Session", dictionary.choice(&sessions)), ("chair", "Chair", role.clone())];
    let chairs =
        chairs.iter().map(|(session, chair)| json!({ "session": session, "chair": chair }));
    let chairs = list(object(chair, &["session", "chair"]), chairs);
    let title =
        if rows.is_empty() && ticks.is_some() { "Others who are present" } else { "Present" };
    let rows = rows.into_iter().map(sent).collect_vec();
    let present = json!({ "type": "array", "items": person, "default": rows });
    // If no chair is planned, the form requires one, or the minutes would name none.
    let needs_chair = panel.chair.is_empty()
        && sitting.chair_role.is_none()
        && sitting.sessions.iter().all(|it| it.chair_role.is_none());
    let (of_chair, required) = match needs_chair {
        true => ("Chair", &["present", "chair"][..]),
        false => ("Chair, if not the planned one", &["present"][..]),
    };
    let fields = [
        ("present", title, present),
        ("chair", of_chair, with_default(role, json!(chairing))),
        ("apologies", "Apologies", list(apology, view.apologies.iter().map(|it| json!(it)))),
        ("reason", "Reason for a correction", text(2000)),
    ];
    let chairs =
        (!sessions.is_empty()).then_some(("sessionChairs", "Other chairs of sessions", chairs));
    let ticks = ticks.map(|it| ("membersPresent", "Members who are present", it));
    let workers = workers.map(|it| ("workersPresent", "Workers who present their children", it));
    object(ticks.into_iter().chain(workers).chain(fields).chain(away).chain(chairs), required)
}

/// The members who are not on the list yet, none of them ticked. They are choices and not rows of the default, so that a
/// client which sends the default unchanged records no one.
fn members_to_tick(members: &[Value], rows: &[Value]) -> Option<Value> {
    let is_listed =
        |member: &&Value| rows.iter().any(|row| row.get("memberId") == member.get("const"));
    let others = members.iter().filter(|it| !is_listed(it)).collect_vec();
    (!others.is_empty()).then(|| {
        let items = json!({ "type": "string", "oneOf": others });
        json!({ "type": "array", "items": items, "uniqueItems": true, "default": [] })
    })
}

/// The posts of the panel, and the other roles that have work under the policy.
fn roles(policy: &Policy, panel: &Panel) -> Vec<Code> {
    let usual = [SOCIAL_WORKER, TEAM_MANAGER].into_iter().filter_map(|it| Code::new(it).ok());
    let posts = panel.members.iter().map(|it| it.role.clone());
    let responsible = policy.rulebook.rules.iter().filter_map(|it| it.responsible.clone());
    let all = usual.chain(posts).chain(Code::new(PANEL_CHAIR)).chain(responsible).unique();
    all.filter(|it| known_code(policy, "roles", "", it).is_ok()).collect()
}

/// The roles in which people can attend: those of [`roles`], and the usual guests.
pub(crate) fn attending(policy: &Policy, panel: &Panel) -> Vec<Code> {
    let guests = GUESTS.into_iter().filter_map(|it| Code::new(it).ok());
    let guests = guests.filter(|it| known_code(policy, "roles", "", it).is_ok());
    roles(policy, panel).into_iter().chain(guests).unique().collect()
}

/// A record without its empty fields and those that only a response has.
fn sent(mut record: Value) -> Value {
    if let Value::Object(fields) = &mut record {
        fields.retain(|name, it| !it.is_null() && name != "id");
    }
    record
}

/// A list that begins with these records.
fn list(items: Value, recorded: impl Iterator<Item = Value>) -> Value {
    let recorded = recorded.map(sent).collect_vec();
    let recorded = if recorded.is_empty() { Value::Null } else { recorded.into() };
    with_default(with(json!({ "type": "array" }), "items", items), recorded)
}

fn with_default(schema: Value, value: Value) -> Value {
    if value.is_null() { schema } else { with(schema, "default", value) }
}
