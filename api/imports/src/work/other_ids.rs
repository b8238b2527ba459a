//! An SSD extract has two ids for a child, a person id and a legacy id, and only one of them is the case's reference.
//! This module stores the other id in the case, and finds the case by it when a later file uses that id.

use std::collections::HashMap;

use permanence_cases::imported::{Imported, details_of};
use permanence_cases::merged::duplicates;
use permanence_core::care::FactSource;
use permanence_returns::report::{Action, Rule};
use permanence_returns::{Child, reference_key};
use permanence_store::StoreError;

use super::changes::CaseUpdate;

/// The reference of each case, by the `reference_key` of its other ids.
#[derive(Clone, Default)]
pub(super) struct OtherIds {
    by_reference: HashMap<String, String>,
    by_person_id: HashMap<String, String>,
}

impl OtherIds {
    pub(super) fn add(&mut self, reference: &str, imported: &Imported) {
        let entry = |id: &String| (reference_key(id), reference.to_owned());
        self.by_reference.extend(imported.other_reference.as_ref().map(entry));
        self.by_person_id.extend(imported.ssd_person_id.as_ref().map(entry));
    }

    pub(super) fn has_legacy_references(&self) -> bool {
        !self.by_person_id.is_empty()
    }

    /// The reference of the case that has this other reference.
    pub(super) fn of_reference(&self, other: &str) -> Option<&String> {
        self.by_reference.get(&reference_key(other))
    }

    /// The reference under which the child may have a case. Their records must confirm it. `is_in_files` says whether the files have
    /// a child with a reference.
    pub(super) fn of_child<'a>(
        &'a self,
        child: &'a Child,
        is_in_files: impl Fn(&str) -> bool,
    ) -> Option<&'a String> {
        let [person, _] = &child.ssd_ids;
        let by_person_id =
            self.by_person_id.get(&reference_key(person.as_ref().unwrap_or(&child.reference)));
        let by_reference = self.of_reference(&child.reference);
        // An id that another child in the files has is not used.
        // The records could not tell twins apart, who share a date of birth and often have adjacent ids.
        let is_free = |it: &&String| !is_in_files(it);
        match person {
            Some(_) => {
                let own =
                    || child.ssd_ids.iter().flatten().find(is_free).filter(|_| child.opens_case);
                by_person_id.filter(is_free).or(by_reference).or_else(own)
            }
            None if child.is_in(FactSource::Ssd) => by_person_id.or(by_reference),
            None => by_reference.or(by_person_id),
        }
    }
}

impl CaseUpdate<'_> {
    /// Remembers the child's other id in an SSD extract, and makes it the reference once another source uses it.
    pub(super) fn identify(&mut self, may_rename: bool) -> Result<(), StoreError> {
        let (child, [person, legacy]) = (self.child, &self.child.ssd_ids);
        let may_rename = may_rename
            && FactSource::of(&self.case.source) == FactSource::Ssd
            && [FactSource::Ssda903, FactSource::AnnexA].into_iter().any(|it| child.is_in(it));
        if !may_rename && legacy.is_none() {
            return Ok(());
        }
        let mut details = details_of(&self.case)?;
        let imported = &mut details.imported;
        let key = |id: &Option<String>| id.as_deref().map(reference_key);
        if may_rename && imported.former_references.is_empty() {
            let former = std::mem::replace(&mut self.case.reference, child.reference.clone());
            (imported.other_reference, imported.ssd_person_id) = (Some(former), None);
            self.line(Rule::ReferenceChanged, Action::KeptAsItStands, Some("reference"));
        } else if legacy.is_some() {
            let is_reference = key(legacy) == Some(reference_key(&self.case.reference));
            // The stored other reference is kept if it is the case's former reference, or if the case has merged duplicates.
            let stays = imported.other_reference.is_some()
                && (key(&imported.other_reference) == key(person)
                    || !duplicates(&self.case).is_empty());
            if !stays {
                imported.other_reference = legacy.clone().filter(|_| !is_reference);
            }
            if is_reference {
                imported.ssd_person_id = person.clone().filter(|_| key(person) != key(legacy));
            }
        }
        details.write(&mut self.case.details);
        Ok(())
    }
}
