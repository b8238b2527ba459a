//! What two servers with the same lives have asked for, and where they differ.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

use chrono::NaiveDate;

use crate::pilot::lives::Lives;

/// The only differences that may remain: the field that one way lacks, and the clauses that need it.
const EXPLAINED: [(MissingData, &[&str]); 3] = [
    (
        MissingData::DayOfFirstPlan,
        &[
            "PRACTICE-ADOPTION-PLAN",
            "PRACTICE-FAMILY-FINDING",
            "PRACTICE-FINAL-ORDER",
            "PRACTICE-RETURN-HOME",
            "DUD-ROUTE-05",
            "DUD-ROUTE-06",
            "DUD-ROUTE-07",
        ],
    ),
    (MissingData::DayOfVersion, &["DUD-ASSESSMENT-02"]),
    (MissingData::NoMatch, &["SOM-EXCEPTION-01", "ENG-ADOPTION-06"]),
];

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum MissingData {
    /// The tables lack the day of a plan that the child had on the first day.
    DayOfFirstPlan,
    /// A new version of a plan is not a record in the tables. Both ways have the row, but staff enter the version in another place.
    DayOfVersion,
    /// A sync cannot say that a child has no match with adopters, so only the tables show the delay.
    NoMatch,
}

/// A row of a list, an open task, or a child's stage.
#[derive(Debug, Clone, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Item {
    pub reference: String,
    pub list: &'static str,
    pub code: String,
    pub clauses: Vec<String>,
    /// The due date, the owner's post and the kind of step.
    pub details: String,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum FeedKind {
    Sync,
    Ssd,
}

#[derive(Default)]
pub struct Comparison {
    /// The children and codes under the council's own clauses, by the way that has raised them.
    raised: BTreeMap<FeedKind, BTreeSet<(String, String)>>,
    /// What only one way has, with the first day on which it had and the explanation.
    differences: BTreeMap<(FeedKind, Item), (NaiveDate, Option<MissingData>)>,
    pub failure: Option<String>,
}

impl Item {
    pub const STAGES: &str = "stages";

    /// Why the other way does not have it.
    fn lack(&self, lives: &Lives, other: &BTreeSet<&Self>) -> Option<MissingData> {
        let is_beside = |it: &&&Self| {
            (&it.reference, it.list, &it.code) == (&self.reference, self.list, &self.code)
        };
        let due_on = |it: &Self| it.details.split(' ').next().map(str::to_owned);
        let applies = |lack: MissingData| match lack {
            MissingData::DayOfFirstPlan => lives.has_first_day_plan(&self.reference),
            MissingData::DayOfVersion => {
                other.iter().find(is_beside).is_some_and(|it| due_on(it) == due_on(self))
            }
            MissingData::NoMatch => true,
        };
        let is_named =
            |clauses: &[&str]| self.clauses.iter().any(|it| clauses.contains(&it.as_str()));
        EXPLAINED
            .into_iter()
            .find(|(lack, clauses)| is_named(clauses) && applies(*lack))
            .map(|it| it.0)
    }
}

impl Comparison {
    pub fn add(
        &mut self,
        today: NaiveDate,
        lives: &Lives,
        [synced, imported]: [BTreeSet<&Item>; 2],
    ) {
        for (way, own, other) in
            [(FeedKind::Sync, &synced, &imported), (FeedKind::Ssd, &imported, &synced)]
        {
            let of_policy = own.iter().filter(|it| {
                it.clauses.iter().any(|id| !id.starts_with("ENG-") && !id.starts_with("PRACTICE-"))
            });
            let raised = of_policy.map(|it| (it.reference.clone(), it.code.clone()));
            self.raised.entry(way).or_default().extend(raised);
            for item in own.difference(other) {
                let lack = item.lack(lives, other);
                let known = self.differences.entry((way, (*item).clone())).or_insert((today, lack));
                known.1 = known.1.and(lack);
            }
        }
    }

    /// The numbers of the policy's rows and tasks that both ways, only the sync, and only the tables have raised.
    pub fn counts(&self) -> [usize; 3] {
        let [synced, imported] = [FeedKind::Sync, FeedKind::Ssd]
            .map(|it| self.raised.get(&it).cloned().unwrap_or_default());
        let both = synced.intersection(&imported).count();
        [both, synced.len() - both, imported.len() - both]
    }

    pub fn is_clean(&self) -> bool {
        self.differences.values().all(|(_, lack)| lack.is_some()) && self.failure.is_none()
    }
}

impl fmt::Display for Comparison {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        let [both, lacking, further] = self.counts();
        write!(
            out,
            "SSD tables raise {both} of the policy's {} rows and tasks, and {further} others",
            both + lacking
        )?;
        let mut explained: BTreeMap<MissingData, usize> = BTreeMap::new();
        for ((way, item), (since, lack)) in &self.differences {
            let Item { reference, list, code, clauses, details } = item;
            match lack {
                Some(lack) => *explained.entry(*lack).or_default() += 1,
                None => write!(
                    out,
                    "\n  only by {way:?} on {since}: {reference} {list} {code} {clauses:?} {details}"
                )?,
            }
        }
        write!(out, "\n  explained differences: {explained:?}")?;
        self.failure.iter().try_for_each(|it| write!(out, "\n  failed: {it}"))
    }
}
