//! Words the instruction of a task, such as "Send the decision letter".
//! It uses only texts of the server or the rulebook, which name no child, so emails can use it too.

use permanence_core::contract::code::{MINUTES, REMOVED_FROM_LIST};
use permanence_core::rulebook::Policy;
use permanence_service::codes::{in_sentence, label};

use super::minutes_steps::revision_of;
use super::record::{FollowUpKind, Task};

/// A name that begins with one of these words is already an instruction.
const VERBS: [&str; 22] = [
    "add",
    "circulate",
    "complete",
    "copy",
    "distribute",
    "email",
    "enter",
    "file",
    "give",
    "inform",
    "issue",
    "log",
    "notify",
    "prepare",
    "put",
    "record",
    "send",
    "share",
    "tell",
    "update",
    "upload",
    "write",
];

/// Instructions for the codes that also name a status, a paper or an assessment.
/// Their usual label is a noun, and would not read as an instruction.
const OF_SHARED_CODES: [(&str, &str); 6] = [
    (REMOVED_FROM_LIST, "Say that the case is off the agenda, because its papers are late"),
    ("connected_carer_viability", "Assess whether a relative or friend could care for the child"),
    ("family_group_conference_referral", "Refer the family for a family group conference"),
    ("parenting_assessment", "Complete the parenting assessment"),
    ("risk_assessment", "Complete the risk assessment"),
    ("sibling_assessment", "Complete the sibling assessment"),
];

/// The instruction, without a full stop, such as "Send the decision letter".
pub(crate) fn instruction(policy: &Policy, task: &Task) -> String {
    if let Some(text) = of_duty(task) {
        return text.trim_end_matches('.').to_owned();
    }
    let shared = OF_SHARED_CODES.iter().find(|(code, _)| task.code == **code);
    if let Some((_, text)) = shared.filter(|_| !has_label(policy, task)) {
        return (*text).to_owned();
    }
    let verb = match task.kind {
        FollowUpKind::Action | FollowUpKind::Notice => return label(policy, task.code.as_str()),
        FollowUpKind::Record => "Write",
        FollowUpKind::Letter | FollowUpKind::Distribution => "Send",
    };
    // Writing and sending the minutes have one code, and so one label.
    if task.code == *MINUTES {
        let which = if revision_of(task) > 1 { "corrected minutes" } else { "minutes" };
        return format!("{verb} the {which}");
    }
    let name = label(policy, task.code.as_str());
    let first = name.split(' ').next().unwrap_or_default().to_lowercase();
    // A letter's label is the heading of its page, so it is never used as an instruction.
    let is_labelled = task.kind != FollowUpKind::Letter && has_label(policy, task);
    match first.as_str() {
        word if is_labelled || VERBS.contains(&word) => name,
        "the" | "a" => format!("{verb} {}", in_sentence(&name)),
        _ => format!("{verb} the {}", in_sentence(&name)),
    }
}

/// The next step that the rulebook gives a repeating duty.
fn of_duty(task: &Task) -> Option<String> {
    task.details.period_from.filter(|_| task.case_id.is_none())?;
    task.details.description.clone()
}

fn has_label(policy: &Policy, task: &Task) -> bool {
    let actions = policy.dictionary().vocabulary().lists().get("actions");
    actions.and_then(|it| it.codes.get(&task.code)).is_some_and(|it| !it.label.is_empty())
}
