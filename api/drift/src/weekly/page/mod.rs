//! The weekly page, a printable document made from the weekly list. Its first sheet is a summary for the head of
//! service, and the following pages have the details.

mod breaches;
mod charts;
mod children;
mod details;
mod news;
mod sheet;
mod teams;

use std::collections::BTreeSet;

use permanence_core::rulebook::{Clause, Policy};
use permanence_core::statute;
use permanence_core::weekly::Practice;
use permanence_pages::{Block, Document, Run, Text};
use permanence_store::ids::CaseId;

pub use charts::tally;
pub use children::NameStyle;
pub(super) use children::WITHOUT_NAMES;

use super::changes::Changes;
use super::lists::{ListKind, Row, Weekly};
use super::notes::{Delay, Notes};

const TITLE: &str = "Permanence for children in care";
const FOOTER: &str = "This page contains personal data about looked-after children. The other lists name the children who are due soon or have missing data, and give every child's stage.";

pub struct PageOne<'a> {
    pub lists: &'a Weekly,
    /// The edition of the day of the list.
    pub policy: &'a Policy,
    pub council: Option<&'a str>,
    /// Which children it is about, in words; `None` for the whole council.
    pub filters: Option<String>,
    pub cautions: Vec<String>,
    pub changes: Option<&'a Changes<'a>>,
    pub notes: &'a Notes,
    /// The delays that people accepted in the workbook of `permanence report`.
    pub delays: &'a [Delay],
    /// How children are named, if at all. Free text can name people, so it is left out if this is `None`.
    pub names: Option<NameStyle>,
}

impl PageOne<'_> {
    pub fn document(&self) -> Document {
        let about = self.filters.as_deref().or(self.council);
        let title = about.map_or(TITLE.to_owned(), |about| format!("{TITLE}: {about}"));
        let teams = self.teams();
        let mut page = Document { blocks: self.sheet(&title), title, footer: FOOTER.to_owned() };
        page.blocks.push(Block::PageBreak);
        self.add_cautions(&mut page);
        self.add_changes(&mut page);
        self.add_accepted(&mut page);
        self.add_other_agreed(&mut page);
        self.add_confirmed_ends(&mut page);
        self.add_teams(&mut page, &teams);
        self.add_rest(&mut page);
        page
    }

    /// Every case whose reference is on the page.
    pub(super) fn cases(&self) -> BTreeSet<CaseId> {
        let named = self.lists.children().filter(|it| it.matters().next().is_some());
        let changed = self.changes.iter().flat_map(|it| &it.all).filter_map(|it| it.child);
        let others = self.confirmed_ends().chain(self.with_other_agreed());
        named.chain(changed).chain(others).map(|it| it.case.id).collect()
    }

    /// The clauses that the rows of these lists cite, in the order of their ids.
    pub fn clauses(&self, of: &[ListKind]) -> Vec<Clause> {
        let rows: Vec<Row<'_>> = of.iter().flat_map(|list| self.lists.rows(*list)).collect();
        let reasons = rows.iter().flat_map(Row::reasons);
        let ids: BTreeSet<_> = reasons.flat_map(|reason| &reason.clauses).collect();
        let practice = Practice::of(self.policy);
        let books = [
            statute::on(self.lists.window.as_of),
            practice.as_ref().map(Practice::policy),
            Some(self.policy),
        ];
        let clause = |id| books.iter().flatten().find_map(|book| book.clause(id));
        ids.into_iter().filter_map(clause).cloned().collect()
    }
}

fn plain(text: impl Into<String>) -> Run {
    Run::Plain(text.into())
}

fn bold(text: impl Into<String>) -> Run {
    Run::Bold(text.into())
}

fn link(text: impl Into<String>, to: &str) -> Run {
    Run::Link { text: text.into(), to: to.to_owned() }
}

/// A heading that links can lead to.
fn target(name: &str, text: impl Into<String>) -> Text {
    Text(vec![Run::Anchor(name.to_owned()), plain(text)])
}

fn joined(parts: impl Iterator<Item = Vec<Run>>, between: &Run) -> Vec<Run> {
    parts.collect::<Vec<_>>().join(between)
}
