//! Turns the members who were ticked on the attendance form into entries of the list.

use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{PanelMemberId, SittingId};

use super::record::Capacity;
use super::service::Present;
use super::terms::all_terms;
use crate::members::record::PanelMember;
use crate::sittings::service::get as sitting;

/// Adds each member in their post, unless the list already has them in it.
pub(super) async fn add(
    context: &CouncilContext,
    sitting_id: SittingId,
    ticked: &[PanelMemberId],
    present: &mut Vec<Present>,
) -> Result<(), ServiceError> {
    if ticked.is_empty() {
        return Ok(());
    }
    let sitting = sitting(context, sitting_id).await?;
    let terms = all_terms(context).await?;
    for (index, id) in ticked.iter().enumerate() {
        let pointer = format!("/membersPresent/{index}");
        let Some(member) = terms.iter().find(|it| it.id == *id && it.panel == sitting.panel) else {
            let message = "The sitting's panel has no member with this id.";
            return Err(ServiceError::invalid(pointer, "not_found", message));
        };
        if !member.includes(sitting.held_on) {
            let message = "The member's term does not include the day of the sitting.";
            return Err(ServiceError::invalid(pointer, "not_in_office", message));
        }
        if !present.iter().any(|entry| is_entry_of(member, entry)) {
            present.push(entry_of(member));
        }
    }
    Ok(())
}

fn is_entry_of(member: &PanelMember, entry: &Present) -> bool {
    let is_person = member.person_ref.is_some() && entry.person_ref == member.person_ref;
    entry.member_id == Some(member.id) || (is_person && entry.role == member.role)
}

fn entry_of(member: &PanelMember) -> Present {
    let is_substitute = member.substitute_for.is_some();
    Present {
        role: member.role.clone(),
        capacity: if is_substitute { Capacity::Substitute } else { Capacity::Member },
        mode: None,
        person_ref: None,
        member_id: Some(member.id),
        substitute_for: member.substitute_for.clone(),
        grade: None,
        member_grade: None,
        booking_id: None,
        interests: Vec::new(),
    }
}
