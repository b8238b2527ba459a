//! Changes the two case records themselves in a merge and in its undo: names, ids, status, and what imports have stored in them.
//! `moves` handles the records that belong to the cases.

use chrono::NaiveDate;
use permanence_cases::imported::{Imported, SYNCED, Synced, details_of};
use permanence_cases::last_sent::{Sender, Values};
use permanence_cases::merged::{Duplicate, MERGED_FROM, MERGED_INTO, duplicates};
use permanence_cases::record::{Case, CaseStatus};
use permanence_service::case_people;
use permanence_service::external::record::{ExternalRef, set_refs};
use permanence_store::StoreError;
use serde::Deserialize as _;
use serde_json::{Map, Value, json};

use super::record::{CaseBefore, Merge};

/// The field of a duplicate's details that holds the [`Merge`].
const MERGE: &str = "merge";
/// The reason for closing a duplicate.
const MERGED: &str = "merged";
/// The prefix of those names in [`Merge::filled`] that only imports use. Responses omit them.
pub(super) const IMPORT_PREFIX: &str = "imported.";

pub(super) fn merge_of(duplicate: &Case) -> Result<Merge, StoreError> {
    Ok(Merge::deserialize(duplicate.details.get(MERGE).unwrap_or(&Value::Null))?)
}

impl CaseBefore {
    pub(super) fn of(case: &Case) -> Self {
        Self {
            is_open: case.status == CaseStatus::Open,
            closed_on: case.closed_on,
            closed_reason: case.closed_reason.clone(),
            restricted: case.restricted,
            members: members_of(case)
                .into_iter()
                .filter(|(it, _)| SYNCED.contains(&it.as_str()))
                .collect(),
        }
    }

    pub(crate) fn restore_status(&self, case: &mut Case) {
        case.status = if self.is_open { CaseStatus::Open } else { CaseStatus::Closed };
        (case.closed_on, case.closed_reason) = (self.closed_on, self.closed_reason.clone());
    }
}

pub(crate) fn members_of(case: &Case) -> Map<String, Value> {
    json!(case).as_object().cloned().unwrap_or_default()
}

/// Notes that a system has merged its record `gone` into `kept`, so that the sync of `kept` covers the events of both.
pub(super) fn note_merged_id(
    case: &mut Case,
    [kept, gone]: [&ExternalRef; 2],
) -> Result<(), StoreError> {
    let mut details = details_of(case)?;
    let ids = &mut details.imported.merged_ids;
    // A client that repeats an old request must not overwrite a later merge.
    if !ids.contains(gone) {
        ids.retain(|id| id != kept);
        ids.push(gone.clone());
    }
    details.write(&mut case.details);
    Ok(())
}

/// Merges the duplicate's fields into the case, closes the duplicate, and notes the filled fields in `merge`.
/// `has_imported` says whether the remaining case has imported records.
pub(super) fn join(
    case: &mut Case,
    duplicate: &mut Case,
    merge: &mut Merge,
    has_imported: bool,
    today: NaiveDate,
) -> Result<(), StoreError> {
    Filling { names: &mut merge.filled, is_undo: false }.all(case, duplicate, !has_imported)?;
    let Imported { former_references: mut references, merged_ids, .. } =
        details_of(duplicate)?.imported;
    references.push(duplicate.reference.clone());
    let mut details = details_of(case)?;
    // The duplicate's references come first, because changing a case back to a former reference drops all later ones.
    details.imported.former_references.splice(0..0, references.iter().cloned());
    details.imported.merged_ids.extend(merged_ids);
    details.write(&mut case.details);

    let external_refs = duplicate.external_refs();
    let both = [case.external_refs(), external_refs.clone()].concat();
    set_refs(&mut case.details, both);
    set_refs(&mut duplicate.details, Vec::new());
    let Case { id, date_of_birth, created_at, .. } = *duplicate;
    let last = Duplicate { id, references, external_refs, date_of_birth, created_at };
    let all = [duplicates(case), duplicates(duplicate), vec![last]].concat();
    set(case, MERGED_FROM, Some(json!(all)));

    // A child whose other case is open must not drop off the weekly list.
    if merge.duplicate.is_open {
        merge.duplicate.restore_status(case);
    }
    duplicate.status = CaseStatus::Closed;
    (duplicate.closed_on, duplicate.closed_reason) = (Some(today), Some(MERGED.to_owned()));
    set(duplicate, MERGED_INTO, Some(json!(case.id)));
    set(duplicate, MERGE, Some(json!(merge)));
    Ok(())
}

/// Reverts [`join`] for the last duplicate of a case, except for fields that have been changed since.
pub(super) fn separate(
    case: &mut Case,
    duplicate: &mut Case,
    merge: &Merge,
    last: Duplicate,
) -> Result<(), StoreError> {
    Filling { names: &mut merge.filled.clone(), is_undo: true }.all(case, duplicate, true)?;
    let mut details = details_of(case)?;
    let references = &mut details.imported.former_references;
    for reference in &last.references {
        if let Some(place) = references.iter().position(|it| it == reference) {
            references.remove(place);
        }
    }
    details.write(&mut case.details);

    let mut own = case.external_refs();
    own.retain(|id| !last.external_refs.contains(id));
    set_refs(&mut case.details, own);
    set_refs(&mut duplicate.details, last.external_refs);
    let (mut all, inner) = (duplicates(case), duplicates(duplicate));
    all.retain(|it| it.id != duplicate.id && !inner.contains(it));
    set(case, MERGED_FROM, (!all.is_empty()).then(|| json!(all)));
    unsync(case, &merge.case)?;

    if merge.duplicate.is_open && case.status == CaseStatus::Open {
        merge.case.restore_status(case);
    }
    merge.duplicate.restore_status(duplicate);
    set(duplicate, MERGED_INTO, None);
    set(duplicate, MERGE, None);
    Ok(())
}

fn set(case: &mut Case, member: &str, value: Option<Value>) {
    if let Value::Object(members) = &mut case.details {
        match value {
            Some(value) => members.insert(member.to_owned(), value),
            None => members.shift_remove(member),
        };
    }
}

/// In a merge, fills the empty fields of a case from the duplicate and records their names.
/// In an undo, empties those of the recorded fields that still have the duplicate's value.
struct Filling<'a> {
    names: &'a mut Vec<String>,
    is_undo: bool,
}

impl Filling<'_> {
    fn all(mut self, case: &mut Case, duplicate: &Case, with_days: bool) -> Result<(), StoreError> {
        self.one("givenName", &mut case.given_name, &duplicate.given_name);
        self.one("familyName", &mut case.family_name, &duplicate.family_name);
        self.one("dateOfBirth", &mut case.date_of_birth, &duplicate.date_of_birth);
        self.one("sex", &mut case.sex, &duplicate.sex);
        self.one("kind", &mut case.kind, &duplicate.kind);
        self.one("socialWorker", &mut case.social_worker, &duplicate.social_worker);
        self.one("team", &mut case.team, &duplicate.team);
        self.one("service", &mut case.service, &duplicate.service);
        let mut people = case_people::stored(&case.details);
        let theirs = case_people::stored(&duplicate.details);
        self.one("people", &mut people, &theirs);
        // People may have been added since the merge. The duplicate's are removed one by one, because each has access to the case.
        if self.is_undo && self.names.iter().any(|it| it == "people") {
            people.retain(|one| {
                !theirs.iter().any(|it| (&it.person, &it.name) == (&one.person, &one.name))
            });
        }
        case_people::store(case, &people);
        // The import's own state is copied too. Otherwise the next import would mistake a copied team for a user's correction.
        let (mut details, other) = (details_of(case)?, details_of(duplicate)?.imported);
        let own = &mut details.imported;
        let officer = self.names.iter().any(|it| it == "people").then_some("reviewingOfficer");
        for member in ["team", "socialWorker"].into_iter().chain(officer) {
            let mut last = own.allocated(member);
            self.one(&format!("{IMPORT_PREFIX}{member}"), &mut last, &other.allocated(member));
            own.set_allocated(member, last);
        }
        self.one("imported.otherReference", &mut own.other_reference, &other.other_reference);
        self.one("imported.ssdPersonId", &mut own.ssd_person_id, &other.ssd_person_id);
        if with_days {
            self.one("imported.knownTo", &mut own.known_to, &other.known_to);
            self.one("imported.complete", &mut own.complete, &other.complete);
        }
        for (system, sent) in &other.synced {
            let kinds = &mut own.synced.entry(system.clone()).or_default().complete_kinds;
            self.one(&format!("{IMPORT_PREFIX}{system}"), kinds, &sent.complete_kinds);
            let sender = Sender::System(system);
            for (member, value) in other.last_sent.of(sender) {
                if self.names.contains(&member) && value.is_some() {
                    let mut last = own.last_sent.get(sender, &member).flatten().cloned();
                    self.one(&format!("{IMPORT_PREFIX}{system}/{member}"), &mut last, &value);
                    match last {
                        Some(_) => own.last_sent.note(sender, &member, last),
                        None => own.last_sent.forget(sender, &member),
                    }
                }
            }
        }
        own.synced.retain(|system, sent| {
            *sent != Synced::default()
                || !other.synced.contains_key(system)
                || !own.last_sent.of(Sender::System(system)).is_empty()
        });
        details.write(&mut case.details);
        Ok(())
    }

    fn one<T: Clone + Default + PartialEq>(&mut self, name: &str, own: &mut T, other: &T) {
        if self.is_undo && own == other && self.names.iter().any(|it| it == name) {
            *own = T::default();
        } else if !self.is_undo && *own == T::default() && own != other {
            own.clone_from(other);
            self.names.push(name.to_owned());
        }
    }
}

/// Reverts the changes that syncs made to the case under external ids that have gone back to the duplicate.
fn unsync(case: &mut Case, before: &CaseBefore) -> Result<(), StoreError> {
    let (mut details, own) = (details_of(case)?, case.external_refs());
    let is_lost = |system: &String, _: &mut Synced| own.iter().all(|id| id.system != *system);
    let lost: Vec<_> = details.imported.synced.extract_if(.., is_lost).collect();
    for (system, sync) in lost {
        let sent = details.imported.last_sent.of(Sender::System(&system));
        details.imported.last_sent.replace(Sender::System(&system), Values::new());
        let mut members = members_of(case);
        for (name, value) in &before.members {
            if sent
                .get(name)
                .and_then(Option::as_ref)
                .is_some_and(|sent| members.get(name).is_some_and(|it| it == sent))
            {
                members.insert(name.clone(), value.clone());
            }
        }
        *case = Case::deserialize(members)?;
        if sync.has_episodes && sync.closed_on == case.closed_on {
            before.restore_status(case);
        }
    }
    let merged = duplicates(case);
    details.imported.merged_ids.retain(|id| own.contains(id) && !merged.is_empty());
    details.write(&mut case.details);
    Ok(())
}
