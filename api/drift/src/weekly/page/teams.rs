//! A section for each team, with every child who has an overdue duty, a warning or a question.

use std::collections::BTreeMap;

use itertools::Itertools as _;
use permanence_core::weekly::{Basis, Reason, long_date};
use permanence_pages::timeline::Timeline;
use permanence_pages::{Block, Document, Run, Text};

use super::{PageOne, bold, joined, link, plain, target};
use crate::weekly::gravity::gravity;
use crate::weekly::lists::{Entry, ListKind};

#[derive(Default)]
pub(super) struct Team<'a> {
    name: &'a str,
    anchor: String,
    /// The children with an overdue duty, the most serious first, and then the children who have waited too long.
    action: Vec<&'a Entry>,
    questions: Vec<&'a Entry>,
}

pub(super) fn team_of(child: &Entry) -> &str {
    child.case.team.as_deref().unwrap_or("No team recorded")
}

fn duties(child: &Entry) -> impl Iterator<Item = &Reason> {
    child
        .now
        .overdue
        .iter()
        .filter(|it| !child.tracked.is_question(it))
        .sorted_by_key(|it| gravity(it))
}

impl PageOne<'_> {
    pub(super) fn teams(&self) -> Vec<Team<'_>> {
        let lists = self.lists;
        let together = |children| lists.families.together(children, |it: &&Entry| it.case.id);
        let overdue =
            lists.duties().into_iter().sorted_by_key(|row| row.reasons().map(gravity).min());
        let action = overdue.chain(lists.waiting()).map(|row| row.child).unique_by(|it| it.case.id);
        let mut teams: BTreeMap<&str, Team<'_>> = BTreeMap::new();
        for child in together(action.collect()) {
            teams.entry(team_of(child)).or_default().action.push(child);
        }
        for child in together(lists.rows(ListKind::Questions).iter().map(|row| row.child).collect())
        {
            teams.entry(team_of(child)).or_default().questions.push(child);
        }
        teams
            .into_iter()
            .zip(1..)
            .map(|((name, team), number)| Team { name, anchor: format!("team-{number}"), ..team })
            .collect()
    }

    pub(super) fn add_teams(&self, page: &mut Document, teams: &[Team<'_>]) {
        if teams.is_empty() {
            return;
        }
        let counts = teams.iter().map(|team| {
            let overdue = team.action.iter().filter(|it| duties(it).next().is_some()).count();
            let waiting = team.action.iter().filter(|it| !it.tracked.waiting.is_empty()).count();
            let counts = [overdue, waiting, team.questions.len()].map(|it| it.to_string().into());
            [Text(vec![link(team.name, &team.anchor)])].into_iter().chain(counts).collect()
        });
        page.heading(2, target("teams", "Teams"));
        page.table(
            &["Team", "With an overdue duty", "Waiting too long", "With a question"],
            counts.collect(),
        );
        for team in teams {
            page.blocks.push(Block::PageBreak);
            page.heading(2, target(&team.anchor, team.name));
            if !team.action.is_empty() {
                page.blocks.push(Block::Timeline(Timeline::default()));
            }
            let rows = self.rows(&team.action, |child| vec![self.life(child), self.action(child)]);
            page.table(&["Child", "From birth to today", "Why, and the next step"], rows);
            if !team.questions.is_empty() {
                let rows = self.rows(&team.questions, |child| {
                    let all =
                        child.tracked.questions.iter().map(|it| self.reason(child, it, None, true));
                    vec![Text(joined(all, &Run::Break))]
                });
                page.heading(3, "Questions about the record").table(&["Child", "Question"], rows);
            }
        }
        page.blocks.push(Block::PageBreak);
    }

    fn rows(&self, children: &[&Entry], cells: impl Fn(&Entry) -> Vec<Text>) -> Vec<Vec<Text>> {
        let above = std::iter::once(None).chain(children.iter().copied().map(Some));
        let row = |(child, above): (&&Entry, _)| {
            let mut name = self.child(child, above);
            name.extend(self.lists.worker_of(child).map(plain));
            let (mut cells, agreed) = (cells(child), self.agreed(child));
            if let Some(last) = cells.last_mut().filter(|_| !agreed.is_empty()) {
                last.0.extend([Run::Break, bold("Agreed"), plain(": ")].into_iter().chain(agreed));
            }
            [vec![Text(name)], cells].concat()
        };
        children.iter().zip(above).map(row).collect()
    }

    fn life(&self, child: &Entry) -> Text {
        let picture = child.tracked.picture.iter().map(|it| Run::Timeline((**it).clone()));
        let home =
            child.situation.placement.iter().map(|it| plain(format!(" Home: {}.", self.label(it))));
        Text(picture.chain([plain(self.stage(child))]).chain(home).collect())
    }

    fn action(&self, child: &Entry) -> Text {
        let duties = duties(child).map(|it| {
            let basis = if it.basis == Basis::Law { "Law" } else { "Policy" };
            let delay = self.delay(it).map(|it| format!(", {it} overdue")).unwrap_or_default();
            self.reason(child, it, Some(format!("{basis}{delay}. ")), true)
        });
        let warnings = child
            .tracked
            .waiting
            .iter()
            .enumerate()
            .map(|(at, it)| self.reason(child, it, None, at == 0));
        Text(joined(duties.chain(warnings), &Run::Break))
    }

    fn reason(
        &self,
        child: &Entry,
        reason: &Reason,
        title: Option<String>,
        is_main: bool,
    ) -> Vec<Run> {
        let old = reason.known_to.filter(|day| Some(*day) != self.lists.known_to());
        let more = [
            old.map(|day| format!("From data up to {}.", long_date(day))),
            Some(self.step(child, reason)),
        ];
        let mut runs = self.mark(child, [reason]);
        runs.extend(title.map(bold));
        runs.push(plain(&reason.message));
        runs.extend(
            more.into_iter().flatten().filter(|_| is_main).map(|it| plain(format!(" {it}"))),
        );
        runs
    }
}
