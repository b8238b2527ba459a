//! Maps the posts that a policy names, such as `minute_taker`, to the roles of the API that hold them.

use permanence_core::Code;
use permanence_core::rulebook::Policy;
use permanence_service::rights::{Rights, Role};

/// A role that never decides anything, used to probe a policy: a rule that refuses it must have a list of decision
/// makers.
pub const NO_POST: &str = "foster_carer";

/// Posts of the shared vocabulary that are a role of the API under another name.
const OF_EVERY_COUNCIL: [(&str, Role); 3] = [
    ("local_authority_lawyer", Role::LegalAdviser),
    ("legal_services_representative", Role::LegalAdviser),
    ("minute_taker", Role::PanelAdministrator),
];

/// The roles whose job is to record what others did: the administrator keeps the panel's records, and the case system passes
/// on what people did there.
const RECORD_FOR_OTHERS: [Role; 2] = [Role::PanelAdministrator, Role::IntegrationClient];

#[must_use]
pub fn records_for_others(rights: Rights) -> bool {
    RECORD_FOR_OTHERS.iter().any(|role| rights.has_role(*role))
}

/// The posts that a role of another name can hold.
pub fn held_by_others(policy: &Policy) -> impl Iterator<Item = &str> {
    policy.rulebook.holders.keys().map(Code::as_str).chain(OF_EVERY_COUNCIL.map(|(post, _)| post))
}

/// The roles that hold a post, beginning with the role that has the post's name.
pub fn roles_in_post<'a>(policy: &'a Policy, post: &'a str) -> impl Iterator<Item = &'a str> {
    let stated = policy.rulebook.holders.get(post).into_iter().flatten().map(Code::as_str);
    let usual = OF_EVERY_COUNCIL.into_iter().filter(move |(own, _)| *own == post);
    std::iter::once(post).chain(stated).chain(usual.map(|(_, role)| -> &'a str { role.as_str() }))
}

/// The posts that chair a panel or one of its sessions; without a panel, those of all panels.
pub fn chairs_of<'a>(
    policy: &'a Policy,
    panel: Option<&'a Code>,
) -> impl Iterator<Item = &'a Code> {
    let panels =
        policy.rulebook.panels.iter().filter(move |it| panel.is_none_or(|own| it.code == *own));
    panels
        .flat_map(|it| it.chair.iter().chain(it.sessions.iter().flat_map(|session| &session.chair)))
}
