//! Refuses the data of a sync that may belong to another child.

use itertools::Itertools as _;
use permanence_cases::imported::details_of;
use permanence_cases::store::case_find_by_reference;
use permanence_core::identifier::is_same_reference;
use permanence_returns::reference_key;
use permanence_returns::report::Rule;
use permanence_service::Caller;
use permanence_store::{Conn, StoreError};

use super::events::EPISODE;
use super::lookup::LoadedChild;
use super::members::REFERENCE;
use crate::sync::record::{SentChild, SyncIssue};
use crate::work::matching::MatchedChild;

/// Checks that the case which was found is really this child's, and returns the error if it may not be.
/// It also completes `found.ids`.
pub(super) async fn refusal(
    conn: &mut Conn,
    caller: &Caller,
    found: &mut LoadedChild,
    confirm: bool,
) -> Result<Option<SyncIssue>, StoreError> {
    let MatchedChild { child, case, stored, .. } = &found.matched;
    let Some(case) = case else {
        found.ids.former.clear();
        let other = case_find_by_reference(conn, &caller.council, &child.reference).await?;
        return Ok(other.map(|_| reference_used()));
    };
    let refuse = |rule, member, message| Ok(Some(SyncIssue::refusal(rule, member, message)));
    let (ids, merged) = (&mut found.ids, details_of(case)?.imported.merged_ids);
    ids.others = case.external_refs();
    ids.others.retain(|it| it.system == ids.own.system && !merged.contains(it));
    ids.former.retain(|it| ids.others.contains(it) && *it != ids.own);
    ids.others.retain(|it| !ids.former.contains(it));
    ids.is_first = ids.others.first().is_none_or(|first| *first == ids.own);
    ids.others.retain(|it| *it != ids.own);
    if merged.contains(&ids.own) && !ids.others.is_empty() {
        let message = "Your system has merged this record into another one. Send that one, or undo the merge.";
        return refuse("case_merged", "id", message);
    }
    let is_renamed = reference_key(&case.reference) != reference_key(&child.reference);
    if found.is_new_id && (!ids.others.is_empty() || (found.is_hidden && ids.former.is_empty())) {
        return refuse(
            "already_used",
            REFERENCE,
            "The case with this reference has another id in your system. If it is the same child, change the `externalRefs` of the case.",
        );
    }
    let mut identity = stored.identity(case);
    let episodes = stored.events.iter().filter(|it| it.kind == EPISODE && !is_renamed);
    let system = &ids.own.system;
    identity
        .episode_ids
        .extend(episodes.filter_map(|it| Some(format!("{system}:{}", it.id_in(system)?))));
    if identity.conflicts_with(&child.identity)
        && ids.former.is_empty()
        && (found.is_new_id || !confirm)
    {
        let message = match found.is_new_id {
            true if is_same_reference(&case.reference, &child.reference) => Rule::ChildOther.text(),
            true => {
                "A case with a similar or former reference has another date of birth. Correct one of the dates, or send the child again with `confirm` to create a second case."
            }
            false => {
                "The case with this id has another date of birth and other episodes. Check the id, or send the child again with `confirm`."
            }
        };
        return refuse(Rule::ChildOther.id(), "dateOfBirth", message);
    }
    if !is_renamed || !ids.is_first {
        return Ok(None);
    }
    let other = case_find_by_reference(conn, &caller.council, &child.reference).await?;
    if (found.is_new_id && ids.former.is_empty())
        || other.as_ref().is_some_and(|other| other.id == case.id)
    {
        // The sent reference is a former one, or that of a merged case, so the stored reference counts as a user's correction.
        found.values.insert(REFERENCE.to_owned(), Some(child.reference.clone()));
    }
    let follows = found
        .values
        .get(REFERENCE)
        .and_then(Option::as_ref)
        .is_none_or(|last| *last == case.reference);
    Ok(other.filter(|_| follows).map(|_| reference_used()))
}

fn reference_used() -> SyncIssue {
    let message = "Another case has this reference. If it is the same child, merge the two cases.";
    SyncIssue::refusal("already_used", REFERENCE, message)
}

/// Refuses all entries that have the same id or reference, because nothing shows which of them is right.
pub(super) fn refuse_repeats(found: &mut [LoadedChild], children: &[SentChild]) {
    // An earlier release could store two cases whose references differ only in surrounding spaces. They are still two children.
    let keys = found.iter().zip(children).map(|(found, given)| {
        let stored = found.matched.case.as_ref().map(|it| &it.reference);
        let stored =
            stored.filter(|it| !found.is_new_id && is_same_reference(it, &given.reference));
        [("id", found.ids.own.id.clone()), (REFERENCE, stored.unwrap_or(&given.reference).clone())]
    });
    let keys: Vec<_> = keys.collect();
    let counts = keys.iter().flatten().counts();
    for (found, keys) in found.iter_mut().zip(&keys) {
        if let Some((member, _)) =
            keys.iter().find(|key| !key.1.is_empty() && counts.get(key) > Some(&1))
        {
            let message = "The request has this child more than once.";
            found.refusals.push(SyncIssue::refusal("child_repeated", member, message));
        }
    }
}
