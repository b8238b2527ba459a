//! Writes one of the weekly lists as a workbook for download. One sheet has the children with their agreed tasks, and
//! a second describes the list and its filters.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::rulebook::Policy;
use permanence_core::weekly::long_date;
use permanence_pages::{Cell, Sheet, WorkbookError, titled_workbook};
use permanence_panel::people::names::Names;
use permanence_panel::tasks::record::{Task, TaskState};

use super::agreed::{AgreedTasks, note};
use super::changes::Changes;
use super::lists::{Row, Weekly};
use super::meeting::RowChoice;
use super::notes::Note;
use super::page::{NameStyle, WITHOUT_NAMES};
use super::sheet::{AGE, SheetWriter, number, text};

pub(super) struct Download<'a> {
    pub lists: &'a Weekly,
    pub choice: &'a RowChoice<'a>,
    pub rows: &'a [Row<'a>],
    /// The filters on children, in words.
    pub filters: Option<String>,
    /// `None` if the server had no records on the earlier day.
    pub changes: Option<&'a Changes<'a>>,
    pub agreed: &'a AgreedTasks,
    /// The names of the people to whom the agreed tasks are assigned.
    pub assignees: &'a Names,
    /// How children are named, if at all. Free text can name people, so it is left out if this is `None`.
    pub names: Option<NameStyle>,
}

impl Download<'_> {
    pub(super) fn workbook(&self) -> Result<Vec<u8>, WorkbookError> {
        let parts = [Some(self.list_name()), self.filters.clone()];
        let (council, dates) = (&self.policy().council.name, self.lists.dates());
        let title = format!("{}. {council}. {dates}", parts.into_iter().flatten().join(", "));
        titled_workbook(&[self.children(), self.about()], &title, AGE)
    }

    const fn policy(&self) -> &Policy {
        self.choice.policy
    }

    fn list_name(&self) -> String {
        let (name, RowChoice { fact, matter, sibling_of, .. }) =
            (self.choice.list.label(), self.choice);
        let parts = [
            Some(name.to_owned()),
            matter.map(|it| format!("only {}", it.replace('_', " "))),
            fact.map(|it| format!("only where {it} is missing")),
            sibling_of.map(|_| "only one child's siblings".to_owned()),
        ];
        parts.into_iter().flatten().join(", ")
    }

    fn children(&self) -> Sheet {
        let Self { lists, names, changes, .. } = *self;
        let (writer, list) =
            (SheetWriter { lists, policy: self.policy(), names, changes }, self.choice.list);
        let mut sheet = writer.list(list.label(), list, self.rows);
        let after_owner = sheet.head.iter().position(|it| *it == "Owner").map(|at| at + 1);
        let at = after_owner.or_else(|| sheet.head.iter().position(|it| *it == "Basis"));
        let at = at.unwrap_or(sheet.head.len());
        sheet.head.insert(at, "Agreed");
        for (cells, row) in sheet.rows.iter_mut().zip(self.rows) {
            let tasks = self.agreed.of(row.child.case.id).iter();
            let open_first = tasks.sorted_by_key(|it| it.status != TaskState::Open);
            cells.insert(at, text(&open_first.map(|it| self.task(it)).join("\n")));
        }
        sheet
    }

    fn task(&self, task: &Task) -> String {
        let agreed: Note = note(task, self.assignees, self.policy());
        let on = |words: &str, day: NaiveDate| format!("{words} {}. ", long_date(day));
        let state = match task.status {
            TaskState::Open if agreed.is_late(self.lists.window.as_of) => {
                agreed.by.map(|day| on("Late: due", day))
            }
            TaskState::Open => agreed.by.map(|day| on("By", day)),
            TaskState::Cancelled => Some(on("Dropped on", task.changed_on())),
            _ => task.completed_on.map(|day| on("Done on", day)),
        };
        let words = match self.names {
            Some(_) => [agreed.who, agreed.text].iter().filter(|it| !it.is_empty()).join(": "),
            None => WITHOUT_NAMES.to_owned(),
        };
        state.unwrap_or_default() + &words
    }

    fn about(&self) -> Sheet {
        let lists = self.lists;
        let mut rows = vec![
            ("Council", text(&self.policy().council.name)),
            ("List", text(&self.list_name())),
            ("Limited to", text(self.filters.as_deref().unwrap_or("No filter"))),
            ("Children on the list", number(Some(self.rows.len()))),
            ("As of", Cell::Day(lists.window.as_of)),
            ("Data up to", lists.known_to().into()),
            ("New means since", self.changes.map(|it| it.since).into()),
            ("Order", text(self.choice.order())),
            ("Confidential", text("Personal data about children.")),
        ];
        rows.extend(lists.not_checked().map(|line| ("Not checked", text(&line))));
        rows.extend(lists.cautions().iter().map(|line| ("Warning", text(line))));
        let rows = rows.into_iter().filter(|(_, value)| *value != Cell::Empty);
        let rows = rows.map(|(name, value)| vec![text(name), value]).collect();
        Sheet { name: "About", head: vec!["Item", "Value"], rows }
    }
}
