//! The chair is one of the people present.

use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::evaluation::{Effect, Finding};
use permanence_core::rulebook::Policy;

use super::record::{Attendance, Capacity};
use crate::sittings::record::{Sitting, planned_chair};

/// A post such as `head_of_service_lac` is one of its kind, `head_of_service`.
fn holds(entry: &Attendance, post: &str) -> bool {
    let rest = entry.role.as_str().strip_prefix(post);
    !entry.is_absent() && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('_'))
}

fn is_there(post: &Code, attendance: &[Attendance]) -> bool {
    attendance.iter().any(|it| holds(it, post.as_str()) || holds(it, PANEL_CHAIR))
}

/// Who chairs if the list does not say, and the planned chair is away: the next whom the policy allows, or else the substitute.
fn deputy(
    policy: &Policy,
    sitting: &Sitting,
    session: Option<&Code>,
    attendance: &[Attendance],
) -> Option<Code> {
    let planned = planned_chair(sitting, session).filter(|it| !is_there(it, attendance))?;
    let panel = policy
        .panel(Some(sitting.panel.as_str()))
        .filter(|_| sitting.chaired_by(session).is_none())?;
    let of_session =
        panel.sessions.iter().find(|it| Some(&it.code) == session && !it.chair.is_empty());
    let sits = |post: &&Code| {
        attendance.iter().any(|it| it.capacity == Capacity::Member && holds(it, post.as_str()))
    };
    let allowed = of_session.map_or(&panel.chair, |it| &it.chair).iter().find(sits);
    let substitute = attendance.iter().find(|it| it.substitute_for.as_ref() == Some(&planned));
    allowed.or(substitute.map(|it| &it.role)).cloned()
}

/// Names these deputies as the chairs of the sitting and its sessions.
pub(super) fn name_deputies(
    policy: &Policy,
    sitting: &mut Sitting,
    attendance: &[Attendance],
) -> Result<(), serde_json::Error> {
    let whole = deputy(policy, sitting, None, attendance);
    let of_session = |session: &Code| {
        // A session with a chair of its own must not get the sitting's deputy.
        let own =
            sitting.chaired_by(Some(session)).or_else(|| planned_chair(sitting, Some(session)));
        let chair =
            deputy(policy, sitting, Some(session), attendance).or(own.filter(|_| whole.is_some()));
        Some((session.clone(), chair?))
    };
    let chairs: Vec<_> = sitting.sessions.iter().filter_map(|it| of_session(&it.session)).collect();
    sitting.edit_details(|details| {
        details.chair = details.chair.take().or(whole);
        details.chairs.extend(chairs);
    })
}

/// A finding if the chair whom the list names is not on it, or the planned one sent apologies and has no substitute.
pub(super) fn not_present(
    sitting: &Sitting,
    session: Option<&Code>,
    attendance: &[Attendance],
) -> Option<Finding> {
    let excused = || {
        planned_chair(sitting, session)
            .filter(|post| sitting.apologies().iter().any(|it| it.role == *post))
    };
    sitting.chaired_by(session).or_else(excused).filter(|post| !is_there(post, attendance))?;
    let message =
        "The chair is not among the people present. Add them to the list, or say who chaired.";
    Some(Finding::new(Code::new("chair_not_present").ok()?, Effect::Flag, message))
}
