//! The figures of the first sheet and of each team, and the week's changes, as the API returns them.

use std::collections::BTreeMap;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_core::Code;
use permanence_core::weekly::Reason;
use permanence_http::values::number;
use uuid::Uuid;

use super::changes::{Change, ChangeKind, Changes};
use super::lists::{Entry, ListKind, Weekly};
use super::snapshot::{FIGURES, SnapshotChild, counts_in};
use super::views::title;
use super::views_summary::StageCount;

/// The list of the children behind each of the [`FIGURES`].
const LISTS: [ListKind; 6] = [
    ListKind::InCare,
    ListKind::NoPermanentHome,
    ListKind::WaitingLongest,
    ListKind::Breaches,
    ListKind::Questions,
    ListKind::Accepted,
];

/// A child, with what the lists had about them on the earlier day.
type OnTwoDays<'a> = (&'a Entry, Option<&'a SnapshotChild>);

/// How the children within the caller's scope are doing; identifies no child.
#[dto]
pub struct WeeklyFigures {
    /// The day of the figures.
    pub as_of: NaiveDate,
    /// The day with which they are compared.
    pub since: NaiveDate,
    /// The last day of the imported or synced data; null if there is none about these children.
    pub known_to: Option<NaiveDate>,
    /// What a reader must know before trusting the figures, such as that the data is old.
    #[rule(items(0, 10))]
    #[schema(example = json!([]))]
    pub cautions: Vec<String>,
    /// The figures of the first sheet, in its order.
    #[rule(items(0, 20))]
    pub figures: Vec<WeeklyFigure>,
    /// The children with an overdue matter of the law or the policy.
    pub overdue: WeeklyFigure,
    /// The kinds of change since that day that occur; null if the server had no records then.
    #[rule(items(0, 50))]
    pub changes: Option<Vec<ChangeCount>>,
    /// The kinds of breach of the law that occur, the gravest first.
    #[rule(items(0, 200))]
    pub breaches: Vec<BreachCount>,
    /// The same for the breaches whose delay a manager has accepted. They are in no figure of breaches, but are still unlawful.
    #[rule(items(0, 200))]
    pub accepted_breaches: Vec<BreachCount>,
    /// The children in care by stage.
    #[rule(items(0, 50))]
    pub stages: Vec<StageCount>,
    /// The counts of all these children.
    pub counts: CaseloadCounts,
    /// Each team that has a child in one of the counts, today or on the day `since`, by name.
    #[rule(items(0, 10000))]
    pub teams: Vec<TeamCounts>,
}

/// A figure of the first sheet.
#[dto]
pub struct WeeklyFigure {
    /// The list of `listOverdueChildren` that has its children.
    pub list: ListKind,
    /// Its name for readers.
    #[rule(len(1, 80))]
    #[schema(example = "Waiting too long")]
    pub label: String,
    /// Number of children.
    #[schema(example = 25)]
    pub children: u32,
    /// The same on the day `since`; null if the server had no records then.
    #[schema(example = 27)]
    pub earlier: Option<u32>,
}

/// A kind of change.
#[dto]
pub struct ChangeCount {
    /// The kind, for `listWeeklyChanges`.
    pub kind: ChangeKind,
    /// Its name for readers.
    #[rule(len(1, 80))]
    #[schema(example = "Lost a permanent home")]
    pub label: String,
    /// Number of children.
    #[schema(example = 1)]
    pub children: u32,
}

/// A kind of breach of the law.
#[dto]
pub struct BreachCount {
    /// The list that has its children: `breaches`, `accepted`, or `questions` for a placement that may be unlawful.
    pub list: ListKind,
    /// The value for that list's filter `matter`.
    #[rule(len(1, 80))]
    #[schema(example = "statutory_review")]
    pub matter: String,
    /// Its name for readers.
    #[rule(len(1, 200))]
    #[schema(example = "Review overdue")]
    pub label: String,
    /// Number of children.
    #[schema(example = 4)]
    pub children: u32,
}

/// Numbers of children on the lists of the same names.
#[dto]
#[derive(Default, PartialEq, Eq)]
pub struct CaseloadCounts {
    /// Children in care.
    #[schema(example = 90)]
    pub in_care: u32,
    /// Children with an overdue matter.
    #[schema(example = 7)]
    pub overdue: u32,
    /// Those of them with a breach of the law.
    #[schema(example = 2)]
    pub breaches: u32,
    /// Children who have waited too long.
    #[schema(example = 5)]
    pub waiting_longest: u32,
    /// Children with an accepted delay.
    #[schema(example = 1)]
    pub accepted: u32,
}

/// The children of a team.
#[dto]
pub struct TeamCounts {
    /// The team; null for the children without one, who come last.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// The counts of the team.
    pub counts: CaseloadCounts,
    /// The same for these children on the day `since`; null if the server had no records then.
    pub earlier: Option<CaseloadCounts>,
    /// Its social workers, by name.
    #[rule(items(0, 10000))]
    pub workers: Vec<WorkerCounts>,
}

/// The children of a social worker in one team.
#[dto]
pub struct WorkerCounts {
    /// The social worker; null for the children without one, who come last.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub social_worker: Option<String>,
    /// Name of the social worker; null unless a person has that reference.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub social_worker_name: Option<String>,
    /// The counts of the worker.
    pub counts: CaseloadCounts,
    /// The same for these children on the day `since`; null if the server had no records then.
    pub earlier: Option<CaseloadCounts>,
}

/// One kind of change for one child.
#[dto]
pub struct WeeklyChange {
    /// The kind of change.
    pub kind: ChangeKind,
    /// Its name for readers.
    #[rule(len(1, 80))]
    #[schema(example = "Matched")]
    pub label: String,
    /// What happened, in sentences.
    #[rule(len(0, 100000))]
    #[schema(example = "Matched with adopters on 25 February 2026.")]
    pub detail: String,
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Given names of the child.
    #[rule(len(1, 200))]
    #[schema(example = "Wren")]
    pub given_name: Option<String>,
    /// Family name of the child.
    #[rule(len(1, 200))]
    #[schema(example = "Finch")]
    pub family_name: Option<String>,
    /// Team of the child.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// Social worker of the child.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub social_worker: Option<String>,
    /// Name of the social worker; null unless a person has that reference.
    #[rule(len(1, 200))]
    #[schema(example = "Rowan Ashdown")]
    pub social_worker_name: Option<String>,
}

impl WeeklyFigures {
    pub(super) fn new(lists: &Weekly, since: NaiveDate, changes: Option<&Changes<'_>>) -> Self {
        let earlier = changes.and_then(|it| it.figures);
        let figures = FIGURES.into_iter().zip(LISTS).zip(lists.figures()).enumerate();
        let figures = figures.map(|(at, ((label, list), children))| WeeklyFigure {
            list,
            label: label.to_owned(),
            children: number(children),
            earlier: earlier.and_then(|it| it.get(at).copied()).map(number),
        });
        let change = |(kind, all): (ChangeKind, Vec<&Change<'_>>)| ChangeCount {
            kind,
            label: kind.label().to_owned(),
            children: number(all.len()),
        };
        Self {
            as_of: lists.window.as_of,
            since,
            known_to: lists.known_to(),
            cautions: lists.cautions(),
            figures: figures.collect(),
            changes: changes.map(|it| it.by_cause().map(change).collect()),
            overdue: WeeklyFigure {
                list: ListKind::Overdue,
                label: "Overdue".to_owned(),
                children: number(lists.count(ListKind::Overdue)),
                earlier: changes.map(|it| number(it.overdue)),
            },
            breaches: BreachCount::of(
                lists.breaches().into_iter().map(|(child, it)| (child.list_of(it), it)),
            ),
            accepted_breaches: BreachCount::of(
                lists.accepted_breaches().into_iter().map(|it| (ListKind::Accepted, it)),
            ),
            stages: StageCount::all(lists),
            counts: CaseloadCounts::of(lists.children()),
            teams: TeamCounts::all(lists),
        }
    }
}

impl BreachCount {
    /// Counts the breaches of each kind. The reasons must be sorted, and each comes with its list.
    fn of<'a>(reasons: impl Iterator<Item = (ListKind, &'a Reason)>) -> Vec<Self> {
        let kinds = reasons.map(|(own, reason)| {
            let list = if own == ListKind::Overdue { ListKind::Breaches } else { own };
            (list, &reason.matter, title(reason, own))
        });
        let count = |(children, (list, matter, label)): (usize, (_, &Code, _))| Self {
            list,
            matter: matter.to_string(),
            label,
            children: number(children),
        };
        kinds.dedup_with_count().map(count).collect()
    }
}

impl CaseloadCounts {
    fn of<'a>(children: impl IntoIterator<Item = &'a Entry>) -> Self {
        let mut sums = Self::default();
        for child in children {
            sums.add(counts_in(&child.tracked, &child.now), !child.now.overdue.is_empty());
        }
        sums
    }

    fn today(children: &[OnTwoDays<'_>]) -> Self {
        Self::of(children.iter().map(|(child, _)| *child))
    }

    /// The counts of the earlier day; `None` if the council had no records then.
    fn earlier(children: &[OnTwoDays<'_>]) -> Option<Self> {
        let mut sums: Option<Self> = None;
        for before in children.iter().filter_map(|(_, before)| *before) {
            sums.get_or_insert_default().add(before.counts, before.was_overdue());
        }
        sums
    }

    fn add(&mut self, figures: [bool; 6], is_overdue: bool) {
        let [in_care, _, waiting, breach, _, accepted] = figures;
        self.in_care += u32::from(in_care);
        self.overdue += u32::from(is_overdue);
        self.breaches += u32::from(breach);
        self.waiting_longest += u32::from(waiting);
        self.accepted += u32::from(accepted);
    }
}

impl TeamCounts {
    fn all(lists: &Weekly) -> Vec<Self> {
        let counted = lists.children_and_earlier().filter(|child| {
            let days = [Some(CaseloadCounts::today(&[*child])), CaseloadCounts::earlier(&[*child])];
            days.iter().flatten().any(|it| *it != CaseloadCounts::default())
        });
        let mut teams: BTreeMap<_, Vec<OnTwoDays<'_>>> = BTreeMap::new();
        for (child, before) in counted {
            let team = &child.case.team;
            teams.entry((team.is_none(), team)).or_default().push((child, before));
        }
        let teams = teams.into_iter().map(|((_, team), children)| Self {
            team: team.clone(),
            counts: CaseloadCounts::today(&children),
            earlier: CaseloadCounts::earlier(&children),
            workers: WorkerCounts::all(lists, children),
        });
        teams.collect()
    }
}

impl WorkerCounts {
    fn all(lists: &Weekly, children: Vec<OnTwoDays<'_>>) -> Vec<Self> {
        let workers =
            children.into_iter().into_group_map_by(|(child, _)| child.case.social_worker.clone());
        let workers = workers.into_iter().map(|(worker, children)| Self {
            social_worker_name: worker_name(lists, worker.as_deref()),
            social_worker: worker,
            counts: CaseloadCounts::today(&children),
            earlier: CaseloadCounts::earlier(&children),
        });
        let place = |counts: &Self| {
            let name = counts.social_worker_name.as_ref().or(counts.social_worker.as_ref());
            (name.is_none(), name.cloned(), counts.social_worker.clone())
        };
        workers.sorted_by_cached_key(place).collect()
    }
}

impl WeeklyChange {
    /// Joins all changes of one kind for one child.
    pub(super) fn new(all: &[Change<'_>], lists: &Weekly) -> Option<Self> {
        let first = all.first()?;
        let case = &first.child?.case;
        Some(Self {
            kind: first.cause,
            label: first.cause.label().to_owned(),
            detail: all.iter().map(|it| &it.detail).join(" "),
            case_id: case.id.into(),
            reference: case.reference.clone(),
            given_name: case.given_name.clone(),
            family_name: case.family_name.clone(),
            team: case.team.clone(),
            social_worker: case.social_worker.clone(),
            social_worker_name: worker_name(lists, case.social_worker.as_deref()),
        })
    }
}

fn worker_name(lists: &Weekly, worker: Option<&str>) -> Option<String> {
    lists.names.by_reference(worker?).map(str::to_owned)
}
