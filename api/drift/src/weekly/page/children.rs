//! The tables of children on page one.

use itertools::Itertools as _;
use permanence_core::weekly::{length, long_date};
use permanence_core::{Certainty, Code};
use permanence_pages::{Document, Run, Text};

use super::PageOne;
use crate::weekly::lists::{Row, owner};
use crate::weekly::words::{Basis, cited, further, plan};

/// Below this age in years, the months are shown too.
const MONTHS_UNTIL: u32 = 2;

impl PageOne<'_> {
    pub(super) fn table(&self, page: &mut Document, rows: &[Row<'_>], with_delay: bool) {
        let head = ["Child", "From birth to today", "Stage", "Reason", "Next step"];
        let line = |row: &Row<'_>| {
            let step = titled(&self.label(owner(row.main)), &row.main.next_step);
            vec![
                self.child(row),
                self.life(row),
                self.stage(row),
                self.reason(row, with_delay),
                step,
            ]
        };
        page.table(&head, rows.iter().map(line).collect());
    }

    fn child(&self, row: &Row<'_>) -> Text {
        let (case, child, as_of) = (&row.child.case, &row.child.situation, self.lists.window.as_of);
        let age = match child.age(as_of).zip(child.date_of_birth) {
            Some((years, born)) if years < MONTHS_UNTIL => format!("age {}", length(born, as_of)),
            Some((years, _)) => format!("age {years}"),
            None => "age not known".to_owned(),
        };
        let is_new = self.earlier.is_some_and(|it| !it.references.contains(&case.reference));
        let staff = case.team.iter().chain(&case.social_worker).join(", ");
        let mut text = titled(&case.reference, &format!("{age}\n{staff}"));
        if is_new {
            text.0.extend([Run::Break, Run::Bold("New".to_owned())]);
        }
        text
    }

    fn life(&self, row: &Row<'_>) -> Text {
        let (tracked, as_of) = (&row.child.tracked, self.lists.window.as_of);
        let days = tracked.progress.iter().flat_map(|it| {
            let reviewed =
                it.last_review_on.map(|day| format!("Last review {}", day.format("%d/%m/%Y")));
            it.in_care_since
                .map(|day| format!("In care {}", length(day, as_of)))
                .into_iter()
                .chain(reviewed)
        });
        let mut text = Text::from(days.collect::<Vec<_>>().join("\n"));
        text.0.splice(..0, tracked.picture.iter().map(|it| Run::Timeline((**it).clone())));
        text
    }

    fn stage(&self, row: &Row<'_>) -> Text {
        let (child, progress) = (&row.child.situation, row.child.tracked.progress.as_ref());
        let codes = child.legal_status.iter().chain(&child.placement);
        let state = codes.map(|code| self.label(code.as_str())).join(", ");
        let vocabulary = self.policy.dictionary().vocabulary();
        let planned =
            progress.map(|it| format!("Plan: {}", plan(it, vocabulary))).unwrap_or_default();
        titled(progress.map_or("", |it| it.stage.label()), &format!("{state}\n{planned}"))
    }

    fn reason(&self, row: &Row<'_>, with_delay: bool) -> Text {
        let (main, as_of) = (row.main, self.lists.window.as_of);
        let mut lines = vec![main.message.clone()];
        if !main.clauses.is_empty() {
            let (basis, title) = (Basis::of(main).label(), main.matter.label());
            lines.push(format!("{basis}: {title} ({})", cited(&main.clauses)));
        }
        lines.extend(further(row).iter().map(|reason| format!("Also: {reason}")));
        if let Some(day) = main.known_to.filter(|day| Some(*day) != self.lists.known_to()) {
            lines.push(format!("From data up to {}.", long_date(day)));
        }
        let delay = main.due_on.filter(|_| with_delay).map(|due| {
            let bound = if main.certainty == Certainty::AtLeast { "At least " } else { "" };
            format!("{bound}{} overdue, due {}", length(due, as_of), due.format("%d/%m/%Y"))
        });
        titled(&delay.unwrap_or_default(), &lines.join("\n"))
    }

    fn label(&self, code: &str) -> String {
        let vocabulary = self.policy.dictionary().vocabulary();
        Code::new(code).map(|code| vocabulary.label(&code)).unwrap_or_default()
    }
}

fn titled(title: &str, text: &str) -> Text {
    let title = (!title.is_empty()).then(|| [Run::Bold(title.to_owned()), Run::Break]);
    Text(title.into_iter().flatten().chain(Text::from(text).0).collect())
}
