//! Writes a list of children as a sheet of a workbook, and defines its columns. `permanence report` and a server's
//! download both use it.

use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Progress, WaitState, length};
use permanence_core::{Certainty, Code};
use permanence_pages::{Cell, Sheet};
use permanence_service::codes::label;
use strum::VariantArray as _;

use super::changes::Changes;
use super::lists::{Entry, ListKind, Row, Weekly};
use super::page::NameStyle;
use super::words::{Basis, cited, further, plan};

pub const KNOWN_AS: &str = "Known as";
/// The last column that says who the child is.
pub const AGE: &str = "Age";

pub struct SheetWriter<'a> {
    pub lists: &'a Weekly,
    pub policy: &'a Policy,
    /// How children are named. If it is set, each sheet has the column [`KNOWN_AS`].
    pub names: Option<NameStyle>,
    /// The changes since the earlier list, which fill the column "New".
    pub changes: Option<&'a Changes<'a>>,
}

/// A row with all that its cells need.
struct Line<'a> {
    writer: &'a SheetWriter<'a>,
    child: &'a Entry,
    row: &'a Row<'a>,
    rank: u64,
}

/// A heading, and the cell of a row.
type Column = (&'static str, fn(&Line<'_>) -> Cell);

const REFERENCE: Column = ("Reference", |it| text(&it.child.case.reference));
const NAME: Column =
    (KNOWN_AS, |it| it.writer.names.and_then(|style| style.of(it.child)).as_ref().into());
const CHILD: [Column; 5] = [
    (AGE, |it| number(it.child.situation.age(it.writer.lists.window.as_of))),
    ("Legal status", |it| it.label(it.child.situation.legal_status.as_ref().map(Code::as_str))),
    ("Placement", |it| it.label(it.child.situation.placement.as_ref().map(Code::as_str))),
    ("Team", |it| it.child.case.team.as_ref().into()),
    ("Social worker", |it| it.writer.lists.worker_of(it.child).map_or(Cell::Empty, text)),
];
const REASON: Column = ("Reason", |it| text(&it.row.main.message));
const CLAUSES: Column = ("Clauses", |it| text(&cited(&it.row.main.clauses)));
const BASIS: Column = ("Basis", |it| text(Basis::of(it.row.main).label()));
const DUE: Column = ("Due on", |it| it.row.main.due_on.into());
const DAYS: Column =
    ("Days overdue", |it| number(it.row.main.days_overdue(it.writer.lists.window.as_of)));
const UNTIL: Column = ("Accepted until", |it| it.row.main.accepted_until.into());
const CERTAINTY: Column = ("Certainty", |it| {
    text(if it.row.main.certainty == Certainty::AtLeast { "At least this long" } else { "Certain" })
});
const STEP: Column =
    ("Next step", |it| it.writer.lists.step(it.child, it.row.main).map(|step| &step.text).into());
const OWNER: Column = ("Owner", |it| {
    it.label(it.writer.lists.step(it.child, it.row.main).map(|step| step.owner.as_str()))
});
const FURTHER: Column = ("Further reasons", |it| text(&further(it.row).join(" ")));
const KNOWN_TO: Column =
    ("Data up to", |it| it.row.main.known_to.or(it.child.situation.known_to).into());
/// The row's number, with which a reader can restore the order after sorting.
const RANK: Column = ("Rank", |it| Cell::Number(it.rank));
const NEW: Column = ("New", |line| {
    let is_new =
        |all: &Changes<'_>| line.row.reasons().any(|reason| all.is_new(line.child, reason));
    text(if line.writer.changes.is_some_and(is_new) { "New" } else { "" })
});

const STAGE: Column = ("Stage", |it| it.of_stage(|own| text(own.stage.label())));
const SINCE: Column = ("In stage since", |it| it.of_stage(|own| own.known_since().into()));
const TIME: Column = ("Time in stage", |line| {
    line.of_stage(|own| {
        let bound = if own.may_be_later { "up to " } else { "" };
        let time = own.since.map(|day| length(day, line.writer.lists.window.as_of));
        time.map(|time| format!("{bound}{time}")).as_ref().into()
    })
});
const IN_CARE: Column = ("In care since", |it| it.of_stage(|own| own.in_care_since.into()));
const PLAN: Column =
    ("Plan", |it| it.of_stage(|own| text(&plan(own, it.writer.policy.dictionary().vocabulary()))));
const REVIEW: Column = ("Last review", |it| it.of_stage(|own| own.last_review_on.into()));
const PROGRESS: [Column; 5] = [STAGE, SINCE, IN_CARE, PLAN, REVIEW];
const WAIT: [Column; 3] = [
    ("Without a permanent home", |it| it.child.tracked.wait.as_ref().map(|own| &own.words).into()),
    ("Days without", |it| number(it.child.tracked.wait.as_ref().map(|own| own.days))),
    ("Permanent home", |line| {
        text(match line.child.tracked.state() {
            _ if line.child.tracked.is_settled() => "Yes",
            Some(WaitState::HasHome) => "Has a home, but still waits",
            Some(WaitState::Unconfirmed) => "To be confirmed",
            Some(WaitState::Independent) => "Preparing for independence",
            _ => "No",
        })
    }),
];

/// The columns of a list, after those that say who the child is.
fn columns(list: ListKind) -> Vec<Column> {
    let parts: &[&[Column]] = match list {
        ListKind::Overdue | ListKind::Breaches | ListKind::New => &[
            &[REASON, DAYS, DUE, STEP, OWNER, BASIS, CLAUSES, FURTHER, CERTAINTY, KNOWN_TO, RANK],
            &PROGRESS,
            &[NEW],
        ],
        ListKind::WaitingLongest | ListKind::InCare | ListKind::NoPermanentHome => {
            &[&[REASON, STEP, OWNER], &PROGRESS, &[CLAUSES, FURTHER, NEW], &WAIT]
        }
        ListKind::Questions | ListKind::NotInFiles => {
            &[&[REASON, STEP, OWNER], &PROGRESS, &[FURTHER, NEW]]
        }
        ListKind::Tracker => {
            &[&[STAGE, TIME, PLAN, STEP, OWNER, SINCE, IN_CARE, REVIEW, FURTHER], &WAIT]
        }
        ListKind::DueSoon | ListKind::ToDo | ListKind::MissingData => {
            &[&[REASON, DUE, STEP, OWNER, BASIS, CLAUSES, FURTHER, KNOWN_TO], &PROGRESS]
        }
        ListKind::Accepted => &[&[REASON, UNTIL, DUE, BASIS, CLAUSES, FURTHER], &PROGRESS],
        ListKind::Resolved => &[&[REASON, DUE, BASIS, CLAUSES, FURTHER], &PROGRESS],
    };
    parts.concat()
}

/// The headings of all these sheets.
pub fn headings() -> impl Iterator<Item = &'static str> {
    let of_lists = ListKind::VARIANTS.iter().flat_map(|it| columns(*it));
    [REFERENCE, NAME].into_iter().chain(CHILD).chain(of_lists).map(|(heading, _)| heading)
}

impl SheetWriter<'_> {
    #[must_use]
    pub fn list(&self, name: &'static str, list: ListKind, rows: &[Row<'_>]) -> Sheet {
        self.sheet(name, columns(list), rows)
    }

    /// Only the children and their reasons, for a sheet to which the caller adds columns.
    #[must_use]
    pub fn reasons(&self, name: &'static str, rows: &[Row<'_>]) -> Sheet {
        self.sheet(name, vec![REASON, DUE, CLAUSES], rows)
    }

    fn sheet(&self, name: &'static str, own: Vec<Column>, rows: &[Row<'_>]) -> Sheet {
        let known_as = self.names.map(|_| NAME);
        let all: Vec<Column> =
            [REFERENCE].into_iter().chain(known_as).chain(CHILD).chain(own).collect();
        let lines = rows.iter().zip(1..).map(|(row, rank)| Line {
            writer: self,
            child: row.child,
            row,
            rank,
        });
        let rows = lines.map(|line| all.iter().map(|(_, cell)| cell(&line)).collect()).collect();
        Sheet { name, head: all.iter().map(|(heading, _)| *heading).collect(), rows }
    }
}

impl Line<'_> {
    fn label(&self, code: Option<&str>) -> Cell {
        code.map_or(Cell::Empty, |code| text(&label(self.writer.policy, code)))
    }

    fn of_stage(&self, cell: impl Fn(&Progress) -> Cell) -> Cell {
        self.child.tracked.progress.as_ref().map_or(Cell::Empty, cell)
    }
}

#[must_use]
pub fn text(text: &str) -> Cell {
    Cell::from(text)
}

pub fn number(number: Option<impl TryInto<u64>>) -> Cell {
    number.and_then(|it| it.try_into().ok()).map_or(Cell::Empty, Cell::Number)
}
