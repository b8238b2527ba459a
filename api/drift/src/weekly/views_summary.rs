//! The counts of the weekly list.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_core::ClauseId;
use permanence_core::weekly::{Rank, Stage};
use permanence_http::values::number;

use super::lists::{ListKind, MissingFact, Weekly};
use super::words::STALE_AFTER;

/// Number of children on each list, within the caller's scope; identifies no child.
#[dto]
pub struct OverdueSummary {
    /// The day of the lists.
    pub as_of: NaiveDate,
    /// The last day of the imported or synced data; null if there is none about these children.
    pub known_to: Option<NaiveDate>,
    /// The rule for the order of overdue children, to show with the list.
    #[rule(len(1, 1000))]
    #[schema(example = "Legal duties come first, then the council's policy.")]
    pub order: String,
    /// Children who were checked.
    #[schema(example = 560)]
    pub checked: u32,
    /// Children who need action.
    #[schema(example = 25)]
    pub overdue: u32,
    /// Those of them with an overdue legal duty.
    #[schema(example = 14)]
    pub overdue_in_law: u32,
    /// Children with a time limit that ends soon.
    #[schema(example = 40)]
    pub due_soon: u32,
    /// The last due date that counts as soon.
    pub due_soon_to: NaiveDate,
    /// Children with an accepted delay.
    #[schema(example = 2)]
    pub accepted: u32,
    /// The day with which the list was compared.
    pub since: Option<NaiveDate>,
    /// Children with a new overdue matter; null without `since`.
    #[schema(example = 3)]
    pub new_since: Option<u32>,
    /// Children with a resolved matter; null without `since`.
    #[schema(example = 5)]
    pub resolved_since: Option<u32>,
    /// Children with missing data.
    #[schema(example = 31)]
    pub missing_data: u32,
    /// The missing facts, the most frequent first.
    #[rule(items(0, 1000))]
    pub missing_facts: Vec<MissingFactCount>,
    /// Children whom the newest complete file or a running sync has dropped. They also count in `questions`.
    #[schema(example = 3)]
    pub not_in_files: u32,
    /// Children with a warning of drift.
    #[schema(example = 25)]
    pub waiting_longest: u32,
    /// Children whose record probably has a gap.
    #[schema(example = 5)]
    pub questions: u32,
    /// The children in care by stage. Empty if the numbers are rounded, because their sum would reveal a small one.
    #[rule(items(0, 50))]
    pub stages: Vec<StageCount>,
    /// One sentence on the steps that no source of the children can show; null if there are none.
    #[rule(len(1, 100000))]
    #[schema(
        example = "Not checked, because no file shows it: the planning meetings (ANY-MEETING-01)."
    )]
    pub not_checked: Option<String>,
    /// If any data about a child in care is over 14 days old, the last day of the oldest; otherwise null. Warn the reader then,
    /// because later delays are not known.
    pub old_data_ends_on: Option<NaiveDate>,
    /// The clauses that were not checked for some children, such as a step that was due before the council began to record its
    /// steps here. These children are on no list for it.
    #[rule(items(0, 1000))]
    pub not_checked_clauses: Vec<UncheckedClauseCount>,
    /// Children in care.
    #[schema(example = 540)]
    pub in_care: u32,
    /// Those of them who wait for a permanent home.
    #[schema(example = 310)]
    pub no_permanent_home: u32,
    /// Children with a breach of the law: those of `overdueInLaw` whose matter is not a question.
    #[schema(example = 12)]
    pub breaches: u32,
    /// Only on the list `to_do`: the number of tasks that the caller asked for, and that someone else has done, dropped or put off
    /// in the last 14 days. `listTasks` with `asked` returns them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 2)]
    pub requests_with_news: Option<u32>,
    /// Only on the list `to_do`, and 0 unless the caller is a team manager: the number of other tasks about their children that
    /// someone else has dropped in the last 14 days. `listTasks` with `dropped` returns them.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[schema(example = 1)]
    pub tasks_dropped: Option<u32>,
}

/// A clause that was not checked for some children.
#[dto]
pub struct UncheckedClauseCount {
    /// Id of the clause.
    #[rule(len(1, 80))]
    #[schema(example = "ANY-MEETING-01")]
    pub clause: String,
    /// Number of children.
    #[schema(example = 40)]
    pub children: u32,
}

/// A stage on the way to a permanent home.
#[dto]
pub struct StageCount {
    /// The stage.
    pub stage: Stage,
    /// Its name for readers.
    #[rule(len(1, 80))]
    #[schema(example = "Looking for a family")]
    pub label: String,
    /// Number of children.
    #[schema(example = 31)]
    pub children: u32,
}

/// A fact that the records of some children lack.
#[dto]
pub struct MissingFactCount {
    /// Name of the fact, for the filter `fact`.
    #[rule(len(1, 200))]
    #[schema(example = "matchedOn")]
    pub fact: String,
    /// What it means.
    #[rule(len(1, 4000))]
    #[schema(example = "When the match with the adopters was approved.")]
    pub description: String,
    /// Number of children.
    #[schema(example = 12)]
    pub children: u32,
    /// The clauses that cannot be checked.
    #[rule(items(0, 1000))]
    #[schema(example = json!(["ANY-EXCEPTION-01"]))]
    pub clauses: Vec<String>,
    /// What would settle it.
    #[rule(len(1, 4000))]
    #[schema(example = "Import Annex A list 10, or record the day on the case.")]
    pub settled_by: String,
    /// Those of the children for whom no source can show it. They are not on the list `missing_data`, unless `fact` selects them.
    #[schema(example = 0)]
    pub not_checked: u32,
}

impl StageCount {
    pub(super) fn all(lists: &Weekly) -> Vec<Self> {
        let count = |(stage, children): (Stage, usize)| Self {
            stage,
            label: stage.label().to_owned(),
            children: number(children),
        };
        lists.stages().map(count).collect()
    }
}

impl OverdueSummary {
    /// Every count of children in the summary except those of the stages, for rounding.
    pub(crate) fn counts_mut(&mut self) -> impl Iterator<Item = &mut u32> {
        let lists =
            [&mut self.overdue, &mut self.overdue_in_law, &mut self.due_soon, &mut self.accepted];
        [&mut self.checked, &mut self.missing_data, &mut self.not_in_files]
            .into_iter()
            .chain(lists)
            .chain(self.new_since.as_mut())
            .chain(self.resolved_since.as_mut())
            .chain([&mut self.waiting_longest, &mut self.questions, &mut self.breaches])
            .chain([&mut self.in_care, &mut self.no_permanent_home])
            .chain(self.not_checked_clauses.iter_mut().map(|it| &mut it.children))
            .chain(
                self.missing_facts
                    .iter_mut()
                    .flat_map(|it| [&mut it.children, &mut it.not_checked]),
            )
    }
}

impl From<&Weekly> for OverdueSummary {
    fn from(lists: &Weekly) -> Self {
        let count = |list: ListKind| number(lists.count(list));
        let fact = |fact: &MissingFact| MissingFactCount {
            fact: fact.name.clone(),
            description: fact.description.clone(),
            children: number(fact.children),
            clauses: fact.clauses.iter().map(ToString::to_string).collect(),
            settled_by: fact.remedy.clone(),
            not_checked: number(fact.not_checked),
        };
        let clause = |(clause, children): (&ClauseId, usize)| UncheckedClauseCount {
            clause: clause.to_string(),
            children: number(children),
        };
        let [in_care, no_permanent_home, _, breaches, ..] = lists.figures().map(number);
        Self {
            in_care,
            no_permanent_home,
            breaches,
            requests_with_news: None,
            tasks_dropped: None,
            as_of: lists.window.as_of,
            known_to: lists.known_to(),
            order: Rank::RULE.to_owned(),
            checked: number(lists.checked()),
            overdue: count(ListKind::Overdue),
            overdue_in_law: number(lists.overdue_in_law()),
            due_soon: count(ListKind::DueSoon),
            due_soon_to: lists.window.last_day(),
            accepted: count(ListKind::Accepted),
            since: lists.since,
            new_since: lists.since.map(|_| count(ListKind::New)),
            resolved_since: lists.since.map(|_| count(ListKind::Resolved)),
            missing_data: count(ListKind::MissingData),
            not_in_files: count(ListKind::NotInFiles),
            waiting_longest: count(ListKind::WaitingLongest),
            questions: count(ListKind::Questions),
            stages: StageCount::all(lists),
            not_checked: lists.not_checked(),
            old_data_ends_on: lists.older_than(STALE_AFTER).map(|(_, day)| day),
            not_checked_clauses: lists.unchecked_clauses().into_iter().map(clause).collect(),
            missing_facts: lists.missing.iter().map(fact).collect(),
        }
    }
}
