//! The entries of a destruction log that a database lacks.

use std::collections::{BTreeMap, BTreeSet};

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::facts::child::child_load;
use permanence_cases::protections::lost::{self, Change, Lost};
use permanence_cases::protections::record::{Protected, Protections};
use permanence_cases::record::CaseStatus;
use permanence_cases::retention::{hold_in_force, is_on_hold};
use permanence_cases::store::{case_get, case_remaining};
use permanence_core::CouncilCode;
use permanence_core::facts::Dictionary;
use permanence_core::vocabulary::Vocabulary;
use permanence_service::destruction_log::lineage::{Lineage, Origin};
use permanence_service::destruction_log::store::decided_list;
use permanence_store::clock::Clock;
use permanence_store::ids::{AnyId, CaseId};
use permanence_store::{CaseScope, Conn, Store, StoreError};
use sha2::{Digest as _, Sha256};

use super::log::{Entry, Line, Log, entries};
use super::record::Target;

pub struct Waiting {
    /// What an operator types. The redaction's id would not do: a copy can approve a request that is pending in both databases.
    pub id: String,
    pub name: String,
    pub origin: Origin,
    pub(super) content: Content,
}

pub(super) enum Content {
    Redaction(Box<Entry>),
    Protections(Protected, Box<Lost>),
}

impl Waiting {
    fn new(key: &str, name: String, origin: Origin, content: Content) -> Self {
        let id = hex::encode(Sha256::digest(format!("{name} {key}"))).chars().take(12).collect();
        Self { id, name, origin, content }
    }

    /// What applying it does, in words.
    #[must_use]
    pub fn effect(&self) -> String {
        match &self.content {
            Content::Redaction(entry) => {
                let what = match entry.redaction.target {
                    Target::Case => "DESTROYS the whole case",
                    Target::Text => "removes a text",
                    Target::Record { .. } => "removes a record",
                    Target::EarlierVersions { .. } => "removes earlier versions of a record",
                    Target::Person { .. } => "removes the person",
                };
                let time = entry.redaction.decided_at.map(|at| at.format(", approved %F %R UTC"));
                format!("{what}{}", time.iter().format(""))
            }
            Content::Protections(_, lost) => match lost.change.as_ref().map(Change::openings) {
                None => "protects a case that the database does not have".to_owned(),
                Some(openings) if openings.is_empty() => "only adds protection".to_owned(),
                Some(openings) => openings.join(", "),
            },
        }
    }

    /// Whether it destroys nothing and opens nothing.
    #[must_use]
    pub fn only_protects(&self) -> bool {
        self.protections()
            .is_some_and(|(_, it)| it.change.iter().all(|it| it.openings().is_empty()))
    }

    #[must_use]
    pub fn is_disposal(&self) -> bool {
        self.redaction().is_some_and(|it| it.redaction.target == Target::Case)
    }

    /// Whether it weakens or removes anything of a child who is on hold or may be in care.
    pub async fn needs_confirmation(
        &self,
        store: &Store,
        council: &CouncilCode,
        today: NaiveDate,
    ) -> Result<bool, StoreError> {
        let cases = match &self.content {
            _ if self.only_protects() => return Ok(false),
            Content::Redaction(entry) => entry.redaction.cases(),
            Content::Protections(of, _) => of.iter().copied().collect(),
        };
        let read = async |conn: &mut Conn| {
            let mut is_needed = hold_in_force(conn, council, &[], today).await?.is_some();
            for id in cases {
                is_needed |= is_held_or_in_care(conn, council, id, today).await?;
            }
            Ok(is_needed)
        };
        store.read(read).await
    }

    pub(super) fn redaction(&self) -> Option<&Entry> {
        if let Content::Redaction(entry) = &self.content { Some(entry) } else { None }
    }

    pub(super) fn protections(&self) -> Option<(Protected, &Lost)> {
        if let Content::Protections(of, lost) = &self.content { Some((*of, lost)) } else { None }
    }

    /// A position that the audit trail of its writer had reached.
    pub(super) fn position(&self) -> Option<i64> {
        match &self.content {
            Content::Redaction(entry) => entry.redaction.removed.first_position,
            Content::Protections(_, lost) => lost.lines.iter().map(|it| it.position).max(),
        }
    }

    /// Whether both can be real protections of one case, and this one is the later.
    pub(super) fn follows(&self, other: &Self) -> bool {
        self.protections().zip(other.protections()).is_some_and(|(own, other)| own.0 == other.0)
            && self.origin.max(other.origin) != Origin::Other
            && self.position() > other.position()
    }
}

async fn is_held_or_in_care(
    conn: &mut Conn,
    council: &CouncilCode,
    id: CaseId,
    today: NaiveDate,
) -> Result<bool, StoreError> {
    let own = case_get(conn, council, &CaseScope::all(), id).await?;
    let Some(case) = case_remaining(conn, council, own).await? else { return Ok(false) };
    if case.status != CaseStatus::Closed || is_on_hold(conn, council, case.id, today).await? {
        return Ok(true);
    }
    let Some(child) = child_load(conn, council, &CaseScope::all(), case.id).await? else {
        return Ok(true);
    };
    let shared = Dictionary::new(Vocabulary::shared(), &BTreeMap::new());
    // Records that cannot be read do not show that the child has left.
    Ok(!child.open_work(&shared, today).is_ok_and(|it| !it.care(today).may_be_in_care()))
}

/// The undecided entries that the database lacks, and the names of the redactions that it has.
pub(super) async fn find(
    log: &Log,
    lineage: &Lineage<'_>,
    store: &Store,
    council: &CouncilCode,
) -> Result<(Vec<Waiting>, Vec<String>), StoreError> {
    let decided = store.read(async |conn: &mut Conn| decided_list(conn, council).await).await?;
    let mut rejected = BTreeSet::new();
    let mut witnessed = BTreeSet::new();
    let (mut redactions, mut branches) = (Vec::new(), Branches::new());
    for (number, it) in log.lines.iter().enumerate().filter(|(_, it)| it.line.council() == council)
    {
        let (origin, branch) = match it.period {
            None if log.checkpoints.is_none() => (Origin::Unlabelled, None),
            period => lineage.origin(period, Some(number)),
        };
        match &it.line {
            Line::Redaction(entry) => {
                witnessed
                    .extend(it.period.filter(|id| lineage.has(*id)).map(|_| entry.redaction.id));
                redactions.push((origin, entry));
            }
            Line::Protections(line) => {
                branches.entry((origin, branch)).or_default().push(line.clone())
            }
            Line::Rejection(line) if it.period.is_some_and(|id| lineage.is_at_own_address(id)) => {
                rejected.insert(&line.rejects);
            }
            Line::Period(_) | Line::Rejection(_) => {}
        }
    }
    redactions.sort_by_key(|(origin, it)| (it.redaction.decided_at, *origin));
    let disposals = redactions.iter().filter(|(_, it)| it.redaction.target == Target::Case);
    let disposed: BTreeSet<_> = disposals
        .flat_map(|(origin, it)| it.redaction.cases().into_iter().map(|id| (*origin, Some(id))))
        .collect();
    let mut all = protections(&branches, store, council).await?;
    // A case that only a copy has, or that was disposed of, needs no protection here.
    all.retain(|it| {
        let Some((of, Lost { change: None, .. })) = it.protections() else { return true };
        !disposed.contains(&(it.origin, of))
            && (it.origin != Origin::Other || log.checkpoints.is_none())
    });
    let known: BTreeSet<_> =
        entries(store, council).await?.iter().map(|it| it.redaction.id).collect();
    let mut present = Vec::new();
    for (origin, entry) in
        redactions.into_iter().unique_by(|(_, it)| (it.redaction.id, it.redaction.decided_at))
    {
        let key = entry.redaction.decided_at.iter().join("");
        match known.contains(&entry.redaction.id) {
            true => present.push(entry.name()),
            false => all.push(Waiting::new(
                &key,
                entry.name(),
                origin,
                Content::Redaction(entry.clone()),
            )),
        }
    }
    // Only a known copy's entry: an exact clone can have rejected the real ones.
    all.retain(|it| {
        !(decided.contains(&it.id) || (it.origin == Origin::Other && rejected.contains(&it.id)))
    });
    // A later period in the same place can be that of an exact clone. That is too little proof to destroy such a child.
    for entry in all.iter_mut().filter(|it| it.origin == Origin::Own && it.is_disposal()) {
        if entry.redaction().is_some_and(|it| !witnessed.contains(&it.redaction.id))
            && entry.needs_confirmation(store, council, Clock::System.today()).await?
        {
            entry.origin = Origin::SamePlace;
        }
    }
    Ok((all, present))
}

/// The protections that each branch has logged. Positions can be compared only within one.
type Branches = BTreeMap<(Origin, Option<AnyId>), Vec<Protections>>;

async fn protections(
    branches: &Branches,
    store: &Store,
    council: &CouncilCode,
) -> Result<Vec<Waiting>, StoreError> {
    let (mut all, mut unchanged) = (Vec::<Waiting>::new(), Vec::new());
    let trunk =
        branches.iter().filter(|((_, branch), _)| branch.is_none()).flat_map(|(_, lines)| lines);
    for ((origin, branch), lines) in branches {
        let (code, lines) = (council.clone(), lines.clone());
        let found = store.list(async move |conn: &mut Conn| lost::find(conn, &code, &lines).await);
        for (of, lost) in found.await? {
            // A restored database logs again what it has taken from the log.
            let is_repeat = |line: &Protections| match origin {
                Origin::Other => trunk.clone().any(|it| it.is_like(line)),
                _ => all
                    .iter()
                    .filter_map(Waiting::protections)
                    .flat_map(|(_, it)| &it.lines)
                    .any(|it| it.is_like(line)),
            };
            if branch.is_some() && lost.lines.iter().all(is_repeat) {
                continue;
            }
            let name = match of {
                Some(case) => format!("{council} restriction, access and holds of case {case}"),
                None => format!("{council} holds of the council"),
            };
            let (key, is_same) = (
                serde_json::to_string(&lost.lines)?,
                lost.change.as_ref().is_some_and(Change::is_empty),
            );
            let entry = Waiting::new(&key, name, *origin, Content::Protections(of, Box::new(lost)));
            if is_same { unchanged.push(entry) } else { all.push(entry) }
        }
    }
    // One branch can put back what another has lifted.
    unchanged.retain(|it| all.iter().any(|earlier| it.follows(earlier)));
    all.extend(unchanged);
    Ok(all)
}
