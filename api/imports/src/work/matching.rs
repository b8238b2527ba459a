//! Matches the children of an import to stored cases, by reference and date of birth.
//!
//! Returns write a reference with or without leading zeros, and in upper or lower case: `000732` and `732` are the same child.
//! An exact match takes precedence; if several cases match otherwise, none of them is used.

use std::collections::{HashMap, HashSet};
use std::sync::Arc;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::imported::details_of;
use permanence_cases::merged::{duplicates, merged_into};
use permanence_cases::record::Case;
use permanence_cases::store::{case_list_by_index_keys, index_key};
use permanence_core::{CouncilCode, identifier};
use permanence_returns::report::Rule;
use permanence_returns::{Child, ImportReader, reference_key};
use permanence_service::Services;
use permanence_store::ids::CaseId;
use permanence_store::{Conn, StoreError};

use super::other_ids::OtherIds;
use super::stored::{StoredRecords, next_cases, stored_of};
use crate::report::{Line, padded_twin, several_cases};

/// Finds the cases of one import.
#[derive(Clone)]
pub(super) struct Matcher<'a> {
    services: &'a Services,
    council: CouncilCode,
    /// The current reference of each renamed case, by the `reference_key` of its former references.
    renamed: HashMap<String, String>,
    pub(super) other_ids: OtherIds,
    /// The references that an earlier release stored with surrounding spaces, by their `reference_key`.
    padded: HashMap<String, Vec<String>>,
    /// The references that several cases share when surrounding spaces are ignored.
    shared: HashSet<String>,
    /// The reference and date of birth of each case before the import.
    pub(super) known: Arc<[(String, Option<NaiveDate>)]>,
    /// Cases that a child of this import belongs to.
    pub(super) seen: HashSet<CaseId>,
}

/// A child whose rows are used, with its case if it has one.
#[derive(Default)]
pub(super) struct MatchedChild {
    pub(super) child: Child,
    pub(super) case: Option<Case>,
    pub(super) stored: StoredRecords,
    /// Whether the case was found by the child's second SSD id, and no case has the reference in the files.
    pub(super) may_rename: bool,
}

type Candidates = (Vec<[CaseMatch; 2]>, Vec<CaseId>);

/// The result of looking for the case with a reference.
pub(super) enum CaseMatch {
    Case(Box<Case>),
    None,
    Several,
}

impl<'a> Matcher<'a> {
    pub(super) async fn new(
        services: &'a Services,
        council: CouncilCode,
    ) -> Result<Self, StoreError> {
        let (mut renamed, mut known, mut after) = (HashMap::new(), Vec::new(), None);
        let mut other_ids = OtherIds::default();
        while let Some(cases) = next_cases(services, &council, &mut after).await? {
            for case in cases.into_iter().filter(|case| merged_into(case).is_none()) {
                known.push((case.reference.clone(), case.date_of_birth));
                let imported = details_of(&case)?.imported;
                other_ids.add(&case.reference, &imported);
                for former in imported.former_references {
                    renamed.insert(reference_key(&former), case.reference.clone());
                }
            }
        }
        let references = || known.iter().map(|(reference, _)| reference);
        let padded = references().filter(|it| identifier::reference(it) != *it).cloned();
        let padded = padded.into_group_map_by(|it| reference_key(it));
        let shared = references().map(|it| identifier::reference(it)).duplicates();
        let shared = shared.map(str::to_owned).collect();
        let (known, seen) = (known.into(), HashSet::new());
        Ok(Self { services, council, renamed, other_ids, padded, shared, known, seen })
    }

    /// Matches children to their cases. A child who is refused is left out of the result, and gets an issue in `lines`.
    pub(super) async fn matches(
        &mut self,
        children: Vec<Child>,
        reader: &mut ImportReader,
        lines: &mut Vec<Line>,
    ) -> Result<Vec<MatchedChild>, StoreError> {
        let (found, mut records) = self.load(&children, |it| reader.names(it)).await?;
        let mut matched = Vec::with_capacity(children.len());
        for (mut child, cases) in children.into_iter().zip(found) {
            let is_unknown = matches!(cases, [CaseMatch::None, _]);
            let (mut found, has_other_id) = preferred(&child, cases, &mut records);
            if child.is_unidentified && !agrees(&child, &found, &mut records) {
                found = CaseMatch::None;
            }
            let may_rename = has_other_id && is_unknown;
            if matches!(found, CaseMatch::Several) {
                lines.push(several_cases(&child.reference));
                continue;
            }
            if let CaseMatch::Case(case) = found {
                let identity = records.entry(case.id).or_default().identity(&case);
                let is_other = identity.conflicts_with(&child.identity);
                let is_former = !has_other_id
                    && reference_key(&case.reference) != reference_key(&child.reference);
                let refusal = match () {
                    () if is_other => Some(Rule::ChildOther),
                    () if is_former && reader.names(&case.reference) => Some(Rule::FormerReference),
                    () => self.seen.contains(&case.id).then_some(Rule::ChildAmbiguous),
                };
                let about = |issue| Line::from(issue).about(case.id);
                let Some(rule) = refusal else {
                    lines.extend(
                        reader.check_births(&mut child, &identity.births).into_iter().map(about),
                    );
                    if child.opens_case
                        && self.shared.contains(identifier::reference(&case.reference))
                    {
                        lines.push(padded_twin(&child.reference).about(case.id));
                    }
                    self.seen.insert(case.id);
                    let mut stored = records.remove(&case.id).unwrap_or_default();
                    let mut others = duplicates(&case).into_iter().flat_map(|it| it.references);
                    if is_former || !others.any(|other| reader.names(&other)) {
                        stored.of_duplicates.clear();
                    }
                    matched.push(MatchedChild { child, case: Some(*case), stored, may_rename });
                    continue;
                };
                // A return's header can have a different child whose reference is only similar, such as `0732` beside `732`.
                // That child gets a new case.
                let is_apart = !identifier::is_same_reference(&case.reference, &child.reference)
                    && child.history.date_of_birth.is_some()
                    && (is_other || !is_former);
                if !is_apart {
                    lines.extend(reader.refuse_for(&child, rule).into_iter().map(about));
                    continue;
                }
            }
            if child.opens_case {
                matched.push(MatchedChild { child, ..MatchedChild::default() });
            } else {
                lines.extend(reader.refuse(&child).into_iter().map(Line::from));
            }
        }
        Ok(matched)
    }

    /// The case with each reference, if there is exactly one.
    pub(super) async fn cases(
        &self,
        references: &[String],
    ) -> Result<Vec<Option<Case>>, StoreError> {
        let search = self
            .search(references.iter().map(|it| (it, self.other_ids.of_reference(it))).collect());
        let (found, _) = self.services.store.list(search).await?;
        let case = |found: [CaseMatch; 2]| match found {
            [CaseMatch::Case(case), _] | [CaseMatch::None, CaseMatch::Case(case)] => Some(*case),
            _ => None,
        };
        Ok(found.into_iter().map(case).collect())
    }

    /// Finds two candidates for each child, the case with its reference and the case with its second SSD id, and loads their records.
    pub(super) async fn load(
        &self,
        children: &[Child],
        is_in_files: impl Fn(&str) -> bool,
    ) -> Result<(Vec<[CaseMatch; 2]>, HashMap<CaseId, StoredRecords>), StoreError> {
        let references =
            children.iter().map(|it| (&it.reference, self.other_ids.of_child(it, &is_in_files)));
        let search = self.search(references.collect());
        let council = self.council.clone();
        let read = async move |conn: &mut Conn| {
            let (found, ids) = search(conn).await?;
            Ok((found, stored_of(conn, &council, &ids).await?))
        };
        self.services.store.list(read).await
    }

    /// A query for the cases of each pair of references. It also returns the ids of all cases that it has read.
    fn search(
        &self,
        references: Vec<(&String, Option<&String>)>,
    ) -> impl AsyncFnOnce(&mut Conn) -> Result<Candidates, StoreError> + Send + use<> {
        let council = self.council.clone();
        let with_others = |(reference, other): (&String, Option<&String>)| {
            let current = self.renamed.get(&reference_key(reference));
            (reference.clone(), [current.cloned(), other.cloned()])
        };
        let references: Vec<_> = references.into_iter().map(with_others).collect();
        let all = references.iter().flat_map(|(own, others)| others.iter().flatten().chain([own]));
        let padded = |it: &String| self.padded.get(&reference_key(it)).into_iter().flatten();
        let all = all.flat_map(|it| padded(it).chain([it]));
        let keys: Vec<String> = all.map(|it| index_key(it)).sorted_unstable().dedup().collect();
        async move |conn: &mut Conn| {
            let cases = case_list_by_index_keys(conn, &council, &keys).await?;
            let ids = cases.iter().map(|case| case.id).collect();
            let alike = cases.into_iter().into_group_map_by(|case| reference_key(&case.reference));
            let mut found = Vec::with_capacity(references.len());
            for (own, [current, other]) in &references {
                let by_reference = match (choose(own, &alike), current) {
                    (CaseMatch::None, Some(current)) => choose(current, &alike),
                    (found, _) => found,
                };
                let by_other_id = other.as_ref().map_or(CaseMatch::None, |it| choose(it, &alike));
                found.push([by_reference, by_other_id]);
            }
            Ok((found, ids))
        }
    }
}

/// A child of whom only the reference is known.
pub(super) fn child_with(reference: &str) -> Child {
    let mut child = Child::default();
    reference.clone_into(&mut child.reference);
    child
}

/// Chooses between the two candidates: the case with the reference, unless only the records of the other case agree with the child.
/// Also returns whether the other case was chosen.
pub(super) fn preferred(
    child: &Child,
    [by_reference, by_other_id]: [CaseMatch; 2],
    records: &mut HashMap<CaseId, StoredRecords>,
) -> (CaseMatch, bool) {
    let has_other_id =
        agrees(child, &by_other_id, records) && !agrees(child, &by_reference, records);
    (if has_other_id { by_other_id } else { by_reference }, has_other_id)
}

/// Whether the stored records of a candidate confirm that it is this child's case.
fn agrees(child: &Child, found: &CaseMatch, records: &mut HashMap<CaseId, StoredRecords>) -> bool {
    let CaseMatch::Case(case) = found else { return false };
    records.entry(case.id).or_default().identity(case).agrees_with(&child.identity)
}

fn choose(reference: &str, alike: &HashMap<String, Vec<Case>>) -> CaseMatch {
    let alike = alike.get(&reference_key(reference)).map(Vec::as_slice).unwrap_or_default();
    let same = alike.iter().filter(|it| identifier::is_same_reference(&it.reference, reference));
    match (identifier::closest(reference, same, |it| &it.reference), alike) {
        (Some(case), _) | (None, [case]) => CaseMatch::Case(Box::new(case.clone())),
        (None, []) => CaseMatch::None,
        (None, _) => CaseMatch::Several,
    }
}
