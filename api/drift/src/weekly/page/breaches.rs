//! The breaches of the law on the first sheet: the number of each kind, and the children with the gravest.

use itertools::Itertools as _;
use permanence_core::weekly::{Basis, Rank, Reason};
use permanence_pages::{Document, Text, paragraph_within, row_within};

use super::sheet::{AGREED, ROW_LINES};
use super::{PageOne, bold, link, plain};
use crate::steps::UNLISTED_PLACEMENT;
use crate::weekly::lists::{Entry, ListKind, Row};

const NAMED: usize = 5;

/// The matters or findings of the law in a manager's words, the gravest first: where the child lives, then the plan, then its reviews.
const BREACHES: [(&str, &str); 12] = [
    ("unregistered_accommodation", "Unlawful accommodation"),
    (UNLISTED_PLACEMENT, "Placement may be unlawful"),
    ("temporary_approval", "Carers without approval"),
    ("placement_with_parents", "With parents without due steps"),
    ("leaving_care", "Left care without due steps"),
    ("short_breaks", "Short breaks too long"),
    ("permanence_plan", "No plan for permanence"),
    ("statutory_review", "Review overdue"),
    ("adoption_match", "Wait for adopters not reviewed"),
    ("care_proceedings", "Proceedings past their limit"),
    ("pathway_plan", "Pathway assessment overdue"),
    ("fostering_match", "Long-term match without due steps"),
];

/// The place of a duty among the breaches. Those of the policy come last.
pub(super) fn gravity(reason: &Reason) -> (Basis, usize) {
    (
        reason.basis,
        BREACHES
            .iter()
            .rposition(|(it, _)| reason.matter == *it || reason.code == *it)
            .unwrap_or(BREACHES.len()),
    )
}

fn breach(reason: &Reason) -> String {
    BREACHES.get(gravity(reason).1).map_or(reason.matter.label(), |(_, it)| (*it).to_owned())
}

/// The number of each kind, as sentences.
fn counts<'a>(reasons: impl Iterator<Item = &'a Reason>) -> String {
    let kinds = reasons.sorted_by_key(|it| (gravity(it), &it.matter)).map(breach);
    kinds.dedup_with_count().map(|(count, label)| format!("{label}: {count}.")).join(" ")
}

impl PageOne<'_> {
    pub(super) fn breaches(&self, page: &mut Document, duties: &[Row<'_>]) {
        let lists = self.lists;
        let overdue = duties.iter().flat_map(|row| row.reasons().map(|it| (row.child, it)));
        let asked = lists.rows(ListKind::Questions);
        let asked = asked.iter().filter(|row| row.main.code == UNLISTED_PLACEMENT);
        let mut all: Vec<(&Entry, &Reason)> =
            overdue.chain(asked.map(|row| (row.child, row.main))).collect();
        all.retain(|(_, it)| it.basis == Basis::Law);
        all.sort_by_key(|(child, it)| {
            (gravity(it), &it.matter, Rank::by_delay(it, &child.situation, lists.window.as_of))
        });
        // A manager can accept a delay, but that does not make it lawful.
        let accepted = lists.children().flat_map(|it| &it.now.accepted);
        let accepted = counts(accepted.filter(|it| it.basis == Basis::Law));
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
        summary.push(plain(counts(all.iter().map(|it| it.1))));
        if !accepted.is_empty() {
            summary.extend([plain(" "), link("Accepted for now", "accepted")]);
            summary.push(plain(format!(". {accepted}")));
        } else if all.is_empty() {
            summary.push(plain("No legal duty is known to be overdue."));
        }
        let named =
            lists.families.together(gravest.into_iter().take(NAMED).collect(), |it| it.0.case.id);
        let above = std::iter::once(None).chain(named.iter().map(|it| Some(it.0)));
        let rows = named.iter().zip(above).map(|(&(child, reason), above)| {
            let delay = self.delay(reason).map(|it| format!(", for {it}")).unwrap_or_default();
            let mut words = self.mark(child, [reason]);
            words.push(bold(format!("{}{delay}. ", breach(reason))));
            words.push(plain(self.step(child, reason)));
            let cells = [self.child_and_team(child, above), Text(words), Text(self.agreed(child))];
            row_within(cells, ROW_LINES)
        });
        page.heading(2, "Breaches of the law").paragraph(paragraph_within(Text(summary), 2));
        page.table(&["Gravest first", "The breach, and the next step", AGREED], rows.collect());
    }
}
