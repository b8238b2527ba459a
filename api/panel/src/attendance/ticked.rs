//! Turns the people who were ticked on the attendance form into entries of the list.

use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::{PanelMemberId, SittingId};

use super::record::{Apology, Capacity};
use super::service::{AttendanceList, ListOptions, Present, of_sitting};
use super::terms::all_terms;
use super::workers::{self, Worker};
use crate::members::record::PanelMember;
use crate::sittings::record::Sitting;
use crate::sittings::service::get as sitting;

/// The ids that were ticked on the form: members who are present, members who sent apologies, and workers.
pub(super) struct TickedPeople {
    pub(super) present: Vec<PanelMemberId>,
    pub(super) apologising: Vec<PanelMemberId>,
    pub(super) workers: Vec<String>,
}

/// Adds each person in their post, unless the list already has them in it.
pub(super) async fn add(
    context: &CouncilContext,
    sitting_id: SittingId,
    ticked: &TickedPeople,
    list: &mut AttendanceList,
    options: &mut ListOptions,
) -> Result<(), ServiceError> {
    if !(ticked.present.is_empty() && ticked.apologising.is_empty()) {
        let (sitting, terms) = (sitting(context, sitting_id).await?, all_terms(context).await?);
        for (index, id) in ticked.present.iter().enumerate() {
            let member = in_office(&terms, &sitting, *id, format!("/membersPresent/{index}"))?;
            if !list.present.iter().any(|entry| is_entry_of(member, entry)) {
                list.present.push(entry_of(member));
            }
        }
        for (index, id) in ticked.apologising.iter().enumerate() {
            let pointer = format!("/membersApologising/{index}");
            let member = in_office(&terms, &sitting, *id, pointer.clone())?;
            if list.present.iter().any(|entry| is_entry_of(member, entry)) {
                let message = "A member who sent apologies is also among those present.";
                return Err(ServiceError::invalid(pointer, "not_both", message));
            }
            let (role, person_ref) = (member.role.clone(), member.person_ref.clone());
            let is_same = |it: &Apology| it.role == role && it.person_ref == person_ref;
            if person_ref.is_some() && list.apologies.iter().any(is_same) {
                continue;
            }
            list.apologies.push(Apology { role, person_ref, reason: None });
            options.apology_names.push(Some(member.name.clone()));
        }
    }
    if !ticked.workers.is_empty() {
        let attended = of_sitting(context, sitting_id).await?;
        let all = Worker::all(context, &attended.sitting, &attended.visible).await?;
        for worker in workers::ticked(&all, &ticked.workers)? {
            let is_theirs = |entry: &Present| {
                worker.is(entry.person_ref.as_ref(), &entry.role, entry.booking_id)
            };
            if !list.present.iter().any(is_theirs) {
                list.present.push(worker.entry());
            }
        }
    }
    Ok(())
}

fn in_office<'a>(
    terms: &'a [PanelMember],
    sitting: &Sitting,
    id: PanelMemberId,
    pointer: String,
) -> Result<&'a PanelMember, ServiceError> {
    let Some(member) = terms.iter().find(|it| it.id == id && it.panel == sitting.panel) else {
        let message = "The sitting's panel has no member with this id.";
        return Err(ServiceError::invalid(pointer, "not_found", message));
    };
    if !member.includes(sitting.held_on) {
        let message = "The member's term does not include the day of the sitting.";
        return Err(ServiceError::invalid(pointer, "not_in_office", message));
    }
    Ok(member)
}

fn is_entry_of(member: &PanelMember, entry: &Present) -> bool {
    let is_person = member.person_ref.is_some() && entry.person_ref == member.person_ref;
    entry.member_id == Some(member.id) || (is_person && entry.role == member.role)
}

pub(crate) fn entry_of(member: &PanelMember) -> Present {
    let is_substitute = member.substitute_for.is_some();
    let capacity = if is_substitute { Capacity::Substitute } else { Capacity::Member };
    Present {
        member_id: Some(member.id),
        substitute_for: member.substitute_for.clone(),
        ..Present::new(member.role.clone(), capacity)
    }
}
