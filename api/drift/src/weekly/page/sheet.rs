//! The first sheet, for the weekly meeting. Each part names a fixed number of children in a fixed number of lines, so that it is
//! one side of A4. The following pages have every child and every text in full.

use permanence_core::weekly::{Basis, Practice, WaitState, long_date};
use permanence_pages::{Block, Document, Text, paragraph_within, row_within};

use super::{PageOne, bold, link, plain};
use crate::weekly::lists::{ListKind, Row};
use crate::weekly::snapshot::FIGURES;
use crate::weekly::words::ORDER_OF_WAITING;

/// The position of the figure "Overdue": just before the children with a breach of the law, who are a part of it.
const OVERDUE_AT: usize = 3;
const WAITS: usize = 10;
/// The most children with a lost home that the sheet names. They rank first for up to six months, so in a large
/// council they would fill all rows.
const LOST_HOMES: usize = 3;
pub(super) const ROW_LINES: u8 = 3;
pub(super) const AGREED: &str = "Agreed";

impl PageOne<'_> {
    pub(super) fn sheet(&self, title: &str) -> Vec<Block> {
        let (duties, figures) = (self.lists.duties(), self.figures());
        let now: Vec<Text> = figures.iter().map(|it| it.1.to_string().into()).collect();
        let earlier = figures.iter().map(|it| Some(format!("was {}", it.2?).into())).collect();
        let names: Vec<&str> = figures.iter().map(|it| it.0).collect();
        // The filters have taken the council's place in the title.
        let council = self.council.filter(|_| self.filters.is_some()).map(|it| format!("{it}. "));
        let mut page = Document::default();
        page.heading(1, title)
            .paragraph(format!(
                "{}{} Confidential: personal data about children.",
                council.unwrap_or_default(),
                self.lists.dates()
            ))
            .paragraph(self.first_cautions())
            .table(&names, [Some(now), earlier].into_iter().flatten().collect());
        self.news(&mut page);
        self.breaches(&mut page);
        let mut longest = self.lists.waiting_with_lost_homes(LOST_HOMES);
        longest.truncate(WAITS);
        self.longest(&mut page, &longest);
        self.others(&mut page, &duties, &longest);
        page.blocks
    }

    fn first_cautions(&self) -> Text {
        paragraph_within(Text::bold(&self.cautions.join(" ")), 3)
    }

    /// Repeats the cautions after the sheet, if it has no room for all.
    pub(super) fn add_cautions(&self, page: &mut Document) {
        if self.first_cautions() != Text::bold(&self.cautions.join(" ")) {
            let all = self.cautions.iter().map(|it| it.as_str().into());
            page.heading(2, "Before you trust this list").list(all.collect());
        }
    }

    /// Each figure with its value, and that of the earlier day.
    pub fn figures(&self) -> Vec<(&'static str, usize, Option<usize>)> {
        let now = self.lists.figures();
        let earlier = self.changes.and_then(|it| it.figures);
        let all = FIGURES.into_iter().zip(now).enumerate();
        let mut all: Vec<_> = all
            .map(|(at, (name, count))| (name, count, earlier.and_then(|it| it.get(at).copied())))
            .collect();
        let was_overdue = earlier.and(self.changes).map(|it| it.overdue);
        all.insert(OVERDUE_AT, ("Overdue", self.lists.count(ListKind::Overdue), was_overdue));
        all
    }

    fn longest(&self, page: &mut Document, waiting: &[Row<'_>]) {
        page.heading(2, "Waiting longest");
        if waiting.is_empty() {
            page.paragraph("No child has a warning of drift.");
            return;
        }
        let above = std::iter::once(None).chain(waiting.iter().map(|it| Some(it.child)));
        let rows = waiting.iter().zip(above).map(|(row, above)| {
            let child = row.child;
            let waited = child.tracked.wait.as_ref().map(|wait| match wait.state {
                WaitState::HasHome if child.tracked.has_lost_home() => "In a new home. ".to_owned(),
                WaitState::HasHome => "Has a home. ".to_owned(),
                _ => format!("Waiting {}. ", wait.words),
            });
            // The whole wait is already shown, so the explanation is the step that is slow, or else the stage.
            let slow = row
                .reasons()
                .find(|it| it.matter != Practice::WHOLE_WAIT || child.tracked.has_lost_home());
            let why = slow.map_or_else(|| self.stage(child), |it| it.message.clone());
            let mut words = self.mark(child, row.reasons());
            words.extend(waited.map(bold));
            words.push(plain(format!("{why} ")));
            let cells = [self.child_and_team(child, above), Text(words), Text(self.agreed(child))];
            row_within(cells, &self.step(child, slow.unwrap_or(row.main)), ROW_LINES)
        });
        page.paragraph(ORDER_OF_WAITING)
            .table(&["Child", "Why, and the next step", AGREED], rows.collect());
    }

    fn others(&self, page: &mut Document, duties: &[Row<'_>], named: &[Row<'_>]) {
        let lists = self.lists;
        let waiting = lists.rows(ListKind::WaitingLongest);
        let lost =
            |rows: &[Row<'_>]| rows.iter().filter(|it| it.child.tracked.has_lost_home()).count();
        let late = self.notes.values().filter(|it| it.is_late(lists.window.as_of));
        let questions = lists.rows(ListKind::Questions);
        let asked = |about_carer: bool| {
            questions
                .iter()
                .filter(|row| {
                    row.reasons().any(|it| (it.matter == Practice::SAME_CARER) == about_carer)
                })
                .count()
        };
        let independent =
            lists.children().filter(|it| it.tracked.state() == Some(WaitState::Independent));
        let due_by = format!("With a duty due by {}", long_date(lists.window.last_day()));
        let groups = [
            ("Also waiting too long", waiting.len().saturating_sub(named.len()), "teams"),
            ("Of these, lost a home", lost(&waiting).saturating_sub(lost(named)), "teams"),
            (
                "Overdue under the council's policy",
                duties
                    .iter()
                    .filter(|row| row.reasons().any(|it| it.basis == Basis::Policy))
                    .count(),
                "teams",
            ),
            ("Years with one carer, match to confirm", asked(true), "teams"),
            ("With another question", asked(false), "teams"),
            ("Delay accepted", lists.count(ListKind::Accepted), "accepted"),
            (&due_by, lists.count(ListKind::DueSoon), "due"),
            ("With missing data", lists.count(ListKind::MissingData), "missing"),
            ("Preparing for independence", independent.count(), "stages"),
            (
                "In a permanent home",
                lists.children().filter(|it| it.tracked.is_settled()).count(),
                "stages",
            ),
            ("Kinds of fact not checked", lists.unchecked(false).len(), "unchecked"),
        ];
        let groups = groups.into_iter().filter(|(_, count, _)| *count > 0);
        let groups =
            groups.flat_map(|(name, count, to)| [link(name, to), plain(format!(": {count}. "))]);
        let late = Some(late.count()).filter(|it| *it > 0);
        let late = late.map(|it| bold(format!("Agreed and late: {it}.")));
        let all = [bold("On the following pages. ")].into_iter().chain(groups).chain(late);
        page.paragraph(Text(all.collect()));
    }
}
