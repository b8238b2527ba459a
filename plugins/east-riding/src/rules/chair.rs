//! ERY-CHAIR-01: the meeting is chaired by the Chair of the Adoption Panel or, if that is not possible, one of its Vice Chairs.
//!
//! Passes: A is Chair of the Adoption Panel, B Vice Chair, and B chairs the meeting.
//! Fails: C chairs it. If no names are known, the post counts: a team manager is neither Chair nor Vice Chair.

use permanence_core::facts::FactValue;
use permanence_plugin::answering::flag;
use permanence_plugin::reading::value;
use permanence_plugin::{ClauseAnswer, Context, Rule};

use crate::people::same;
use crate::reading::{member_of, word};

const POSTS: [&str; 7] = [
    "adoption_panel_chair",
    "adoption_panel_deputy_chair",
    "adoption_panel_vice_chair",
    "chair",
    "deputy_chair",
    "panel_chair",
    "vice_chair",
];

pub(crate) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    if context.facts().list("appointments").iter().any(|one| is_another(context, one)) {
        answer.findings.extend(flag(context, rule, "chair_not_as_policy"));
        return answer;
    }
    let led =
        value(context, "chair").or_else(|| member_of(context, "permanence_panel", &["chair"]));
    let Some((chair, led_by)) = led.and_then(|chair| Some((chair, word(chair)?))) else {
        return answer;
    };
    let named =
        [value(context, "adoption_panel_chair"), value(context, "adoption_panel_deputy_chairs")];
    let of_panel =
        ["chair", "deputy_chairs"].map(|member| member_of(context, "adoption_panel", &[member]));
    let mut leaders: Vec<&str> = Vec::new();
    for leader in named.into_iter().chain(of_panel).flatten() {
        match leader {
            FactValue::List(several) => leaders.extend(several.iter().filter_map(word)),
            one => leaders.extend(word(one)),
        }
    }
    let one_of_them = leaders.iter().any(|leader| leader.to_lowercase() == led_by.to_lowercase());
    let by_post = POSTS.contains(&led_by);
    // A name can only be checked if the Chair is known; a post can always be checked.
    let known = !leaders.is_empty() || is_role(context, chair);
    if known && !one_of_them && !by_post {
        answer.findings.extend(flag(context, rule, "chair_not_as_policy"));
    }
    answer
}

/// Whether somebody is appointed as Chair or Vice Chair who does not have that post on the Adoption Panel.
fn is_another(context: &Context<'_>, appointment: &FactValue) -> bool {
    let members = context.facts().list("adoption_panel_members");
    let post = appointment.member("role").and_then(word);
    let holds_it = |member: &FactValue| {
        member.member("role").and_then(word) == post && same(member, appointment)
    };
    // A list without posts does not say who chairs.
    let has_posts = members.iter().any(|member| member.member("role").is_some());
    matches!(post, Some("chair" | "deputy_chair")) && has_posts && !members.iter().any(holds_it)
}

fn is_role(context: &Context<'_>, chair: &FactValue) -> bool {
    let lists = context.policy().dictionary().vocabulary().lists();
    chair.as_code().is_some_and(|code| {
        lists.iter().any(|(name, list)| *name == "roles" && list.codes.contains_key(code))
    })
}
