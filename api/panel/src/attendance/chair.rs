//! Compares a sitting's planned chair with its attendance list: names a deputy if the chair is away, and reports a chair who is not present.

use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::evaluation::{Effect, Finding};
use permanence_core::rulebook::Policy;

use super::record::{Attendance, Capacity};
use crate::sittings::record::{Sitting, planned_chair};

/// Whether a person attends in a post, or in a more specific form of it: `head_of_service_lac` counts as `head_of_service`.
fn holds(entry: &Attendance, post: &str) -> bool {
    let rest = entry.role.as_str().strip_prefix(post);
    !entry.is_absent() && rest.is_some_and(|rest| rest.is_empty() || rest.starts_with('_'))
}

fn is_there(post: &Code, attendance: &[Attendance]) -> bool {
    attendance.iter().any(|it| holds(it, post.as_str()) || holds(it, PANEL_CHAIR))
}

/// The post that chairs if the list names no chair and the planned chair is away.
/// It is the first attending post that the policy allows to chair, or else the chair's substitute.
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

/// Records a deputy as the chair of the sitting, and of each session, whose planned chair is away.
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

/// A finding if the named chair is not on the attendance list, or if the planned chair sent apologies and has no substitute.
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
