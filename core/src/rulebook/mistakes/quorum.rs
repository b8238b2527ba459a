//! Finds a quorum in a rulebook that the panel's members could never meet.

use super::Checker;
use crate::code::Code;
use crate::lists::add_new;
use crate::mechanism::{QuorumNeed, QuorumRule, Seat, Seats};
use crate::rulebook::{Panel, Rule, Rulebook};

/// Roles that any number of members can have.
const OF_MANY: [&str; 3] = ["member", "independent_member", "specialist_member"];

/// The panels that a rule can be about. Empty, so that nothing is checked, if one of them has a mistake or lists no members but
/// its chairs.
fn panels<'a>(rule: &Rule, found: &Checker<'a>) -> Vec<&'a Panel> {
    let all = found.rulebook.panels.iter().filter(|it| !rule.is_for_other_panels(&it.code));
    let is_known = |panel: &Panel| {
        panel.counted_roles().any(|role| panel.chairs().all(|chair| chair != role))
            && !found.has_mistake(&format!("panel {}", panel.code))
    };
    if all.clone().all(is_known) { all.collect() } else { Vec::new() }
}

/// Whether a member or a chair of the panel can attend in this role.
fn has(panel: &Panel, role: &Code, rulebook: &Rulebook) -> bool {
    let is_chair = *role == "chair" || *role == "panel_chair";
    let mut roles = panel.members.iter().map(|post| &post.role).chain(panel.chairs());
    let holders = rulebook.holders.get(role);
    is_chair || roles.any(|own| own == role || holders.is_some_and(|it| it.contains(own)))
}

/// Each need must name a member's role, and the panel must have enough members.
pub(super) fn people(rule: &Rule, it: &QuorumRule, found: &mut Checker<'_>) {
    let (rulebook, panels) = (found.rulebook, panels(rule, found));
    // A rule that only raises a flag may be about guests, who are not members.
    if panels.is_empty() || it.flag.is_some() || found.has_mistake(&found.place) {
        return;
    }
    let is_member = |role: &Code| panels.iter().any(|panel| has(panel, role, rulebook));
    for need in it.needs.iter().filter(|need| need.unless_present.is_empty()) {
        let of = need.of.first().filter(|_| !need.of.iter().any(is_member));
        for role in of.into_iter().chain(need.each_of.iter().filter(|role| !is_member(role))) {
            let text = format!(
                "the quorum needs {role}, who is not on the panel. Add this role to its members."
            );
            found.about(role, text);
        }
    }
    let most = panels.iter().map(|panel| size(panel, &it.needs)).max().unwrap_or(usize::MAX);
    let of_all = it.needs.iter().filter(|need| need.of.is_empty() && need.each_of.is_empty());
    if let Some(needed) = of_all.map(|need| need.at_least).max().filter(|it| *it as usize > most)
        && !found.has_mistake(&found.place)
    {
        let text = format!(
            "the quorum needs {needed} members, but the panel has {most}. Add the others to its members, and name a role once for each person who has it."
        );
        found.about(needed.to_string(), text);
    }
}

/// The number of members: one for each post, or as many as a need asks of its role.
fn size(panel: &Panel, needs: &[QuorumNeed]) -> usize {
    let mut roles: Vec<&Code> = panel.counted_roles().collect();
    let named = needs.iter().flat_map(|need| need.of.iter().chain(&need.each_of));
    add_new(&mut roles, panel.chairs().chain(named));
    if roles.iter().any(|role| OF_MANY.contains(&role.as_str())) {
        return usize::MAX;
    }
    let further = |need: &QuorumNeed| match need.of.len() {
        0 => need.each_of.len().saturating_mul((need.at_least as usize).saturating_sub(1)),
        named => (need.at_least as usize).saturating_sub(named),
    };
    needs.iter().map(further).fold(roles.len(), usize::saturating_add)
}

/// The members must be able to fill enough seats.
pub(super) fn seats(rule: &Rule, it: &Seats, found: &mut Checker<'_>) {
    if found.has_mistake(&found.place) {
        return;
    }
    let reaches = |is_member: &dyn Fn(&Code) -> bool| {
        let can_fill = |seat: &&Seat| seat.filled_by.iter().chain([&seat.seat]).any(is_member);
        let filled: Vec<&Code> = it.seats.iter().filter(can_fill).map(|it| &it.seat).collect();
        let grade = &it.second_grade;
        let second = grade.seats.iter().filter(|seat| filled.contains(seat)).count();
        let mut chairs = it.chair.iter().enumerate().filter(|(_, seat)| filled.contains(seat));
        let least = |at| if at == 0 { grade.with_first_chair } else { grade.with_delegated_chair };
        filled.len() >= it.minimum as usize && chairs.any(|(at, _)| second >= least(at) as usize)
    };
    if !reaches(&|_| true) {
        found.report("these seats can never make a quorum. Name a chair and enough seats of the second grade");
        return;
    }
    let (rulebook, panels) = (found.rulebook, panels(rule, found));
    if !panels.is_empty() && !panels.iter().any(|panel| reaches(&|role| has(panel, role, rulebook)))
    {
        found.report("the members of the panel can never make this quorum. Add the missing roles to its members");
    }
}
