//! The sections of the weekly page after its first sheet that cover the whole council: changes, accepted delays,
//! charts and missing data.

use chrono::{Days, NaiveDate};
use itertools::Itertools as _;
use permanence_core::rulebook::Clause;
use permanence_core::weekly::long_date;
use permanence_pages::{Document, Text};

use super::teams::team_of;
use super::{PageOne, charts, target};
use crate::weekly::changes::Change;
use crate::weekly::lists::{Entry, ListKind, MissingFact};

const CONFIRMED_END_SHOWN: Days = Days::new(28);

impl PageOne<'_> {
    pub(super) fn add_changes(&self, page: &mut Document) {
        let Some(changes) = self.changes.filter(|it| !it.all.is_empty()) else { return };
        let row = |all: &[Change<'_>]| {
            let Change { cause, child, reference, .. } = all.first()?;
            Some(vec![
                Text::bold(cause.label()),
                child.map_or(Text::bold(reference), |it| Text(self.name(it))),
                child.map_or("", team_of).into(),
                all.iter().map(|it| &it.detail).join("\n").into(),
            ])
        };
        let rows = changes.by_child();
        page.heading(2, target("changes", format!("Changes since {}", long_date(changes.since))));
        page.table(&["Change", "Child", "Team", "What happened"], rows.filter_map(row).collect());
    }

    pub(super) fn add_accepted(&self, page: &mut Document) {
        let mut rows = Vec::new();
        for row in self.lists.rows(ListKind::Accepted) {
            for ((until, note), reasons) in
                &row.reasons().chunk_by(|it| (it.accepted_until, self.excuse(row.child, it)))
            {
                let words = reasons
                    .map(|it| it.message.clone())
                    .chain(note.map(|it| format!("Why: {it}")))
                    .join("\n");
                let until = until.map(long_date).unwrap_or_default();
                rows.push(vec![
                    Text(self.name(row.child)),
                    team_of(row.child).into(),
                    until.into(),
                    words.into(),
                    Text(self.agreed(row.child)),
                ]);
            }
        }
        if !rows.is_empty() {
            page.heading(2, target("accepted", "Accepted delays"))
                .table(&["Child", "Team", "Until", "Delay", "Agreed"], rows);
        }
    }

    /// The children with an agreed action whom no other table has, the earliest due date first.
    pub(super) fn with_other_agreed(&self) -> impl Iterator<Item = &Entry> {
        let others = self.lists.children().filter(|it| it.matters().next().is_none());
        let due = others.filter_map(|it| Some((self.notes.get(&it.case.reference)?.by, it)));
        due.sorted_by_key(|(by, it)| (by.is_none(), *by, &it.case.reference)).map(|(_, it)| it)
    }

    pub(super) fn add_other_agreed(&self, page: &mut Document) {
        let row = |child: &Entry| {
            vec![Text(self.name(child)), team_of(child).into(), Text(self.agreed(child))]
        };
        let rows: Vec<Vec<Text>> = self.with_other_agreed().map(row).collect();
        if !rows.is_empty() {
            page.heading(2, "Agreed for other children").table(&["Child", "Team", "Agreed"], rows);
        }
    }

    /// The children whose end of care a manager has lately confirmed. They are on no list, so this is the last check on it.
    pub(super) fn confirmed_ends(&self) -> impl Iterator<Item = &Entry> {
        let from = self.lists.window.as_of.checked_sub_days(CONFIRMED_END_SHOWN);
        let all = self.lists.children().filter(move |it| it.end_confirmed_on > from);
        all.sorted_by_key(|it| (it.end_confirmed_on, &it.case.reference))
    }

    pub(super) fn add_confirmed_ends(&self, page: &mut Document) {
        let row = |child: &Entry| {
            let day = |on: Option<NaiveDate>| on.map(long_date).unwrap_or_default().into();
            let reason = child.case.closed_reason.clone().unwrap_or_default();
            let (left, confirmed) = (day(child.care.left_on()), day(child.end_confirmed_on));
            vec![Text(self.name(child)), team_of(child).into(), left, confirmed, reason.into()]
        };
        let rows: Vec<Vec<Text>> = self.confirmed_ends().map(row).collect();
        if !rows.is_empty() {
            page.heading(2, "Unusual ends of care that a manager confirmed")
                .table(&["Child", "Team", "Left care", "Confirmed", "Reason"], rows);
        }
    }

    pub(super) fn add_rest(&self, page: &mut Document) {
        let lists = self.lists;
        let [waiting, soon] =
            [ListKind::WaitingLongest, ListKind::DueSoon].map(|it| lists.rows(it));
        page.heading(2, target("stages", "Stages")).blocks.push(charts::stages(lists));
        page.blocks.extend(
            (!waiting.is_empty()).then(|| charts::by_stage("Waiting too long, by stage", &waiting)),
        );
        if !soon.is_empty() {
            page.heading(
                2,
                target("due", format!("Due by {}", long_date(lists.window.last_day()))),
            );
            page.blocks
                .extend([charts::by_reason("By reason", &soon), charts::by_team("By team", &soon)]);
        }
        self.add_unknown(page);
        let clauses =
            self.clauses(&[ListKind::WaitingLongest, ListKind::Overdue, ListKind::Questions]);
        if !clauses.is_empty() {
            let rows = clauses.into_iter().map(|it: Clause| vec![it.says.into(), it.at.into()]);
            page.heading(2, "Duties and limits").table(&["Rule", "Source"], rows.collect());
        }
    }

    fn add_unknown(&self, page: &mut Document) {
        let row = |fact: &MissingFact| {
            let cells = [&fact.with_missing_data().to_string(), &fact.description, &fact.remedy];
            cells.map(|it| it.as_str().into()).to_vec()
        };
        if self.lists.count(ListKind::MissingData) > 0 {
            let missing = self.lists.missing.iter().filter(|fact| fact.with_missing_data() > 0);
            page.heading(2, target("missing", "Missing data"))
                .paragraph("The records do not show whether these children are overdue.")
                .table(
                    &["Children", "What is missing", "What would settle it"],
                    missing.map(row).collect(),
                );
        }
        let unchecked = self.lists.unchecked(false);
        if !unchecked.is_empty() {
            page.heading(2, target("unchecked", "Not checked"));
            page.paragraph(format!(
                "Not checked, because no file shows it: {}.",
                unchecked.join("; ")
            ));
            let clauses = self.lists.unchecked_clauses().into_iter();
            let rows = clauses.map(|(clause, children)| {
                vec![clause.as_str().into(), children.to_string().into()]
            });
            let rows: Vec<Vec<Text>> = rows.collect();
            if !rows.is_empty() {
                page.table(&["Clause", "Children not checked"], rows);
            }
        }
    }
}
