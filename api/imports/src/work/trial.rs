//! Reads all children of an import once without writing, to find the tables that must wait for a confirmation.

use permanence_cases::imported::details_of;
use permanence_cases::record::CaseStatus;
use permanence_core::care::Coverage;
use permanence_returns::format::Table;
use permanence_returns::{Holds, ImportReader, Openness, Trial};

use super::children::{READER_PANICKED, next_batch};
use super::ended::EarlyEnd;
use super::matching::{MatchedChild, Matcher};
use super::officer::OFFICER;
use super::restrictions::review::ListReview;
use super::stored::SOURCES;
use super::writer::Writer;

/// Number of children compared at a time.
const CHILDREN_AT_ONCE: usize = 500;

/// Compares the files with the stored records, and returns the tables to hold back.
/// It also adds each child to the `review` of restricted records.
pub(super) async fn holds(
    writer: &mut Writer<'_>,
    mut matcher: Matcher<'_>,
    mut reader: ImportReader,
    earlier: &Coverage,
    review: &mut Option<ListReview<'_>>,
) -> Result<Holds, EarlyEnd> {
    let refresh = reader.refresh(earlier, writer.progress.confirmed);
    let mut trial = Trial::new(refresh, writer.services.today());
    loop {
        let batch;
        (reader, batch) = next_batch(reader).await?;
        let Some(mut children) = batch.map(|batch| batch.children) else {
            let first = writer.progress.verdict.as_ref().map(|it| &it.held_tables);
            return Ok(trial.holds(&reader, first));
        };
        while !children.is_empty() {
            let some = children.split_off(children.len().saturating_sub(CHILDREN_AT_ONCE));
            if let Some(review) = review {
                some.iter().for_each(|child| review.add_person(child));
            }
            let matched = matcher.matches(some, &mut reader, &mut Vec::new()).await?;
            if let Some(review) = review {
                matched.iter().try_for_each(|it| review.add_child(&it.child, it.case.as_ref()))?;
            }
            for it in &matched {
                trial.add_member(&it.child, openness(it, review.as_ref()));
            }
            let earlier = earlier.clone();
            let added = tokio::task::spawn_blocking(move || {
                matched.iter().for_each(|matched| add(&mut trial, matched, &earlier));
                trial
            });
            trial = added.await.map_err(|_| READER_PANICKED)?;
            writer.touch().await?;
        }
    }
}

/// Whether the child's case will be restricted after the import.
fn openness(
    MatchedChild { child, case, .. }: &MatchedChild,
    review: Option<&ListReview<'_>>,
) -> Openness {
    let is_listed = review.is_some_and(|it| it.may_restrict(child, case.as_ref()));
    match case {
        _ if is_listed || case.as_ref().is_some_and(|it| it.restricted) => Openness::Restricted,
        Some(_) => Openness::Open,
        None => Openness::New,
    }
}

fn add(
    trial: &mut Trial,
    MatchedChild { child, case, stored, .. }: &MatchedChild,
    earlier: &Coverage,
) {
    let details = case.as_ref().and_then(|case| details_of(case).ok());
    let imported = details.unwrap_or_default().imported;
    let is_involved = |member| {
        let last = imported.allocated(member);
        last.is_some_and(|it| it.table == Table::SsdInvolvements && it.value.is_some())
    };
    if is_involved("socialWorker") {
        trial.add_worker(child);
    }
    if is_involved(OFFICER) {
        trial.add_officer(child);
    }
    let behind = imported.known_to;
    let is_open = case.as_ref().is_some_and(|case| case.status == CaseStatus::Open);
    for source in SOURCES.into_iter().filter(|source| child.is_in(*source)) {
        let history = stored.history(source);
        trial.add(child, source, &history);
        if is_open {
            trial.add_open(child, source, &history, &behind);
        }
    }
    trial.add_lists(child, is_open, |name| {
        let list = stored.lists.iter().find(|list| list.list == name && !list.is_undone())?;
        Some((behind.known_on(name, list.known_on, earlier), list.facts.as_slice()))
    });
}
