//! The section on breaches of the law, on the first sheet of the weekly page: the number of each kind, and the
//! children with the most serious breaches.

use itertools::Itertools as _;
use permanence_core::weekly::Reason;
use permanence_pages::{Document, Text, paragraph_within, row_within};

use super::sheet::{AGREED, ROW_LINES};
use super::{PageOne, bold, link, plain};
use crate::weekly::gravity::{breach, gravity};
use crate::weekly::lists::{Entry, ListKind};

const NAMED: usize = 5;

/// The number of each kind, as sentences.
fn counts<'a>(reasons: impl Iterator<Item = &'a Reason>) -> String {
    let kinds = reasons.sorted_by_key(|it| (gravity(it), &it.matter)).map(breach);
    kinds.dedup_with_count().map(|(count, label)| format!("{label}: {count}.")).join(" ")
}

impl PageOne<'_> {
    pub(super) fn breaches(&self, page: &mut Document) {
        let (lists, all) = (self.lists, self.lists.breaches());
        let accepted = counts(lists.accepted_breaches().into_iter());
        let gravest: Vec<_> = all.iter().copied().unique_by(|(it, _)| it.case.id).collect();
        let mut summary = Vec::new();
        if gravest.len() > NAMED {
            let rest = format!("{} more, by team", gravest.len() - NAMED);
            summary.extend([
                plain(format!("{NAMED} children are named here, and ")),
                link(rest, "teams"),
                plain(". "),
            ]);
        }
        let (certain, in_doubt): (Vec<_>, Vec<_>) =
            all.iter().partition(|(child, it)| child.list_of(it) == ListKind::Overdue);
        let kinds = |some: &[&(&Entry, &Reason)]| counts(some.iter().map(|it| it.1));
        summary.push(plain(kinds(&certain)));
        if certain.is_empty() && accepted.is_empty() {
            summary.push(plain("No legal duty is known to be overdue."));
        }
        let mut heading = "Breaches of the law";
        if !in_doubt.is_empty() {
            heading = "Breaches of the law, and placements to check";
            summary.push(plain(format!(" Counted as a question. {}", kinds(&in_doubt))));
        }
        if !accepted.is_empty() {
            summary.extend([plain(" "), link("Accepted for now", "accepted")]);
            summary.push(plain(format!(". {accepted}")));
        }
        let named =
            lists.families.together(gravest.into_iter().take(NAMED).collect(), |it| it.0.case.id);
        let above = std::iter::once(None).chain(named.iter().map(|it| Some(it.0)));
        let rows = named.iter().zip(above).map(|(&(child, reason), above)| {
            let delay = self.delay(reason).map(|it| format!(", for {it}")).unwrap_or_default();
            let mut words = self.mark(child, [reason]);
            words.push(bold(format!("{}{delay}. ", breach(reason))));
            let cells = [self.child_and_team(child, above), Text(words), Text(self.agreed(child))];
            row_within(cells, &self.step(child, reason), ROW_LINES)
        });
        page.heading(2, heading).paragraph(paragraph_within(Text(summary), 2));
        page.table(&["Gravest first", "The breach, and the next step", AGREED], rows.collect());
    }
}
