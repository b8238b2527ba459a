//! Finds the entries of the destruction log that a database lacks, as it does after a restore from a backup.
//!
//! The log is a file outside the database with all redactions, restrictions and holds.
//! A copy of the database, such as a test system, may have written to it too; its entries are marked `is_of_copy`.

use std::collections::{BTreeMap, BTreeSet};

use itertools::Itertools as _;
use permanence_cases::protections::lost::{self, LostProtections};
use permanence_cases::protections::record::{Protected, Protections};
use permanence_core::CouncilCode;
use permanence_panel::calendars::revoked::still_working;
use permanence_service::destruction_log::lineage::Lineage;
use permanence_service::destruction_log::store::{decided_list, opening_list};
use permanence_store::ids::AnyId;
use permanence_store::{Conn, Store, StoreError};

use super::log::{Line, Log, entries};
use super::record::Target;
use super::waiting::{Content, MissingEntry};

/// The logged restrictions, grants and holds, grouped by whether a copy wrote them and by the branch of the database's history.
/// Positions in the audit log can be compared only within one group.
type Branches = BTreeMap<(bool, Option<AnyId>), Vec<Protections>>;

/// The result of comparing a destruction log with a database.
pub(super) struct LogComparison {
    /// The undecided entries that the database lacks.
    pub waiting: Vec<MissingEntry>,
    /// The names of the logged redactions that the database has.
    pub present: Vec<String>,
    /// The number of redactions that the database lacks and that no known copy wrote, including rejected ones.
    pub removals: i64,
}

pub(super) async fn find(
    log: &Log,
    lineage: &Lineage<'_>,
    store: &Store,
    council: &CouncilCode,
) -> Result<LogComparison, StoreError> {
    let (mut rejected, mut calendars) = (BTreeMap::<_, bool>::new(), Vec::new());
    let (mut redactions, mut branches) = (Vec::new(), Branches::new());
    for (number, it) in log.lines.iter().enumerate().filter(|(_, it)| it.line.council() == council)
    {
        let (is_of_copy, branch) = match it.period {
            None if log.checkpoints.is_none() => (false, None),
            period => lineage.writer(period, Some(number)),
        };
        match &it.line {
            Line::Redaction(entry) => redactions.push((is_of_copy, entry)),
            Line::Protections(line) => {
                branches.entry((is_of_copy, branch)).or_default().push(line.clone())
            }
            Line::RevokedCalendar(line) => calendars.push(line.revokes_calendar),
            Line::Rejection(line) => {
                let is_own = it.period.is_some_and(|id| lineage.is_at_own_address(id));
                *rejected.entry(&line.rejects).or_default() |= is_own;
            }
            Line::Period(_) => {}
        }
    }
    redactions.sort_by_key(|(is_of_copy, it)| (it.redaction.decided_at, *is_of_copy));
    let disposals = redactions.iter().filter(|(_, it)| it.redaction.target == Target::Case);
    let disposed: BTreeSet<_> = disposals
        .flat_map(|(of_copy, it)| it.redaction.cases().into_iter().map(|id| (*of_copy, Some(id))))
        .collect();
    let mut all = protections(&branches, store, council).await?;
    // A case that only a copy has, or that was disposed of, needs no protection here.
    all.retain(|entry| match &entry.content {
        Content::Protections(of, lost) if lost.change.is_none() => {
            !disposed.contains(&(entry.is_of_copy, *of))
                && (!entry.is_of_copy || log.checkpoints.is_none())
        }
        _ => true,
    });
    let (seen, openings) = openings(store, council).await?;
    all.retain(|it| !seen.contains(&it.id));
    all.extend(openings);
    all.extend(still_working(store, council, &calendars).await?.into_iter().map(|id| {
        MissingEntry::new(
            "",
            format!("{council} calendar {id}"),
            false,
            Content::RevokedCalendar(id),
        )
    }));
    let known: BTreeSet<_> =
        entries(store, council).await?.iter().map(|it| it.redaction.id).collect();
    let mut present = Vec::new();
    for (is_of_copy, entry) in
        redactions.into_iter().unique_by(|(_, it)| (it.redaction.id, it.redaction.decided_at))
    {
        let (key, content) =
            (entry.redaction.decided_at.iter().join(""), Content::Redaction(entry.clone()));
        match known.contains(&entry.redaction.id) {
            true => present.push(entry.name()),
            false => all.push(MissingEntry::new(&key, entry.name(), is_of_copy, content)),
        }
    }
    let decided = store.read(async |conn: &mut Conn| decided_list(conn, council).await).await?;
    // A rejection in the log settles only entries of a known copy, because an exact clone may have rejected genuine ones.
    let is_settled = |it: &MissingEntry| it.is_of_copy && rejected.get(&it.id) == Some(&true);
    let removals = all.iter().map(|it| i64::from(it.stops_start())).sum();
    all.retain(|it| !(decided.contains(&it.id) || is_settled(it)));
    all.iter_mut().for_each(|it| it.was_rejected = rejected.contains_key(&it.id));
    Ok(LogComparison { waiting: all, present, removals })
}

async fn protections(
    branches: &Branches,
    store: &Store,
    council: &CouncilCode,
) -> Result<Vec<MissingEntry>, StoreError> {
    let mut found: Vec<(bool, Protected, LostProtections)> = Vec::new();
    let trunk =
        branches.iter().filter(|((_, branch), _)| branch.is_none()).flat_map(|(_, lines)| lines);
    for (&(is_of_copy, branch), lines) in branches {
        let (code, lines) = (council.clone(), lines.clone());
        let lost = store.list(async move |conn: &mut Conn| lost::find(conn, &code, &lines).await);
        // A copy logs the protections that it applied from the log a second time. These repeats are ignored.
        let is_repeat = |line: &Protections| {
            is_of_copy && branch.is_some() && trunk.clone().any(|it| it.is_like(line))
        };
        let new = lost.await?.into_iter().filter(|(_, it)| !it.lines.iter().all(is_repeat));
        found.extend(new.map(|(of, lost)| (is_of_copy, of, lost)));
    }
    // A later branch can restore what an earlier one lifted, so only the latest branch of a case may lift anything.
    let position = |it: &LostProtections| it.lines.iter().map(|it| it.position).max();
    let own = found.iter().filter(|it| !it.0).map(|(_, of, it)| (*of, position(it)));
    let latest: BTreeMap<_, _> = own.sorted().collect();
    let mut all = Vec::new();
    for (is_of_copy, of, mut lost) in found {
        if !is_of_copy && latest.get(&of) > Some(&position(&lost)) {
            lost.change = lost.change.map(|it| it.protecting());
        }
        if lost.protects() || lost.change.as_ref().is_some_and(|it| !it.opening().is_empty()) {
            let key = serde_json::to_string(&lost.lines)?;
            let content = Content::Protections(of, Box::new(lost));
            all.push(MissingEntry::new(&key, name(council, of), is_of_copy, content));
        }
    }
    Ok(all)
}

/// Finds the entries that were applied only as far as they add protection. Returns their ids, and what they would still lift.
async fn openings(
    store: &Store,
    council: &CouncilCode,
) -> Result<(Vec<String>, Vec<MissingEntry>), StoreError> {
    let council = council.clone();
    let read = async move |conn: &mut Conn| {
        let (mut seen, mut all) = (Vec::new(), Vec::new());
        for it in opening_list(conn, &council).await? {
            let lines = serde_json::from_value(it.lines)?;
            if let Some((of, lost)) = lost::opening(conn, &council, lines, it.position).await? {
                let (id, name) = (it.entry.clone(), name(&council, of));
                let content = Content::Opening(of, Box::new(lost));
                all.push(MissingEntry {
                    id,
                    name,
                    is_of_copy: it.is_of_copy,
                    was_rejected: false,
                    content,
                });
            }
            seen.push(it.entry);
        }
        Ok((seen, all))
    };
    store.list(read).await
}

fn name(council: &CouncilCode, of: Protected) -> String {
    match of {
        Some(case) => format!("{council} restriction, access and holds of case {case}"),
        None => format!("{council} holds of the council"),
    }
}
