//! The week's news on the first sheet: it names the children who lost a home or were matched, and counts the other changes.

use permanence_core::weekly::long_date;
use permanence_pages::{Document, Run, Text, paragraph_within};

use super::{PageOne, bold, joined, link, plain};
use crate::weekly::changes::{Change, ChangeKind};

const BY_NAME: [ChangeKind; 2] = [ChangeKind::HomeLost, ChangeKind::Matched];
const NAMED: usize = 5;

impl PageOne<'_> {
    pub(super) fn news(&self, page: &mut Document) {
        let Some(changes) = self.changes else { return };
        page.heading(2, format!("Since {}", long_date(changes.since)));
        let (named, others): (Vec<_>, Vec<_>) =
            changes.by_cause().partition(|(cause, _)| BY_NAME.contains(cause));
        for (cause, all) in named {
            let more = all.len().saturating_sub(NAMED);
            let more = (more > 0).then(|| vec![plain(format!("and {more} more"))]);
            let names = all.iter().take(NAMED).map(|it| self.changed_child(it)).chain(more);
            let unit = if all.len() == 1 { " child. " } else { " children. " };
            let mut runs = vec![bold(format!("{}: {}", cause.label(), all.len())), plain(unit)];
            runs.extend(joined(names, &plain("; ")));
            page.paragraph(paragraph_within(Text(runs), 3));
        }
        let counts =
            others.iter().map(|(it, all)| plain(format!("{}: {}. ", it.label(), all.len())));
        let last = match changes.all.is_empty() {
            true => plain("Nothing has changed"),
            false => link("Each change and its reason", "changes"),
        };
        page.paragraph(paragraph_within(Text(counts.chain([last, plain(".")]).collect()), 2));
    }

    fn changed_child(&self, change: &Change<'_>) -> Vec<Run> {
        let Some(child) = change.child else { return vec![bold(change.reference)] };
        let team = child.case.team.as_ref().map(|it| plain(format!(" ({it})")));
        self.name(child).into_iter().chain(team).collect()
    }
}
