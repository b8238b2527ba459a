//! The first sheet. It names as many children as fit on one side of A4, and counts and links the others.

use itertools::Itertools as _;
use permanence_core::weekly::{Basis, Practice, Rank, Reason, WaitState, long_date};
use permanence_pages::{Block, Document, Run, Text, fits_one_sheet};

use super::teams::Team;
use super::{PageOne, bold, joined, link, plain};
use crate::steps::UNLISTED_PLACEMENT;
use crate::weekly::changes::Cause;
use crate::weekly::lists::{Entry, ListKind, Row};
use crate::weekly::snapshot::FIGURES;
use crate::weekly::words::{ORDER_OF_WAITING, children};

const MAX_WAITING: usize = 20;
/// The children of the gravest kinds of breach are named up to this number, even if fewer who wait fit then.
const MIN_GRAVEST: usize = 8;
/// The kinds of breach that put a child in a home that the law does not allow.
const GRAVEST: usize = 4;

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

/// How many children each part of the sheet names.
#[derive(Clone, Copy)]
struct Room {
    waiting: usize,
    /// For each kind of breach.
    breaches: usize,
    /// For each cause of a change.
    changes: usize,
    /// With none, the rows leave out the team too, because long names of teams would displace children.
    teams: usize,
}

impl Room {
    fn team(self, child: &Entry) -> Option<String> {
        child.case.team.clone().filter(|_| self.teams > 0)
    }
}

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

impl PageOne<'_> {
    pub(super) fn sheet(&self, title: &str, teams: &[Team<'_>]) -> Vec<Block> {
        let (duties, waiting) = (self.lists.duties(), self.lists.waiting());
        let figure = |(_, count, earlier): (_, usize, Option<usize>)| {
            let earlier = earlier.map(|it| plain(format!(" (was {it})")));
            Text([plain(count.to_string())].into_iter().chain(earlier).collect())
        };
        let figures: Vec<Text> = self.figures().into_iter().map(figure).collect();
        let with = |room: Room| {
            let mut page = Document::default();
            page.heading(1, title).paragraph(format!(
                "{} Confidential: personal data about children.",
                self.lists.dates()
            ));
            page.paragraph(Text::bold(&self.cautions.join(" ")));
            page.table(&FIGURES, vec![figures.clone()]);
            self.breaches(&mut page, &duties, room);
            self.longest(&mut page, &waiting, room);
            self.news(&mut page, room);
            self.others(&mut page, &duties, teams, room);
            page.blocks
        };
        let wide =
            [(24, 8, 20), (16, 4, 10), (12, 3, 10), (8, 2, 8), (24, 4, 0), (12, 2, 0), (6, 2, 0)];
        let wide = wide.map(|(breaches, changes, teams)| Room {
            waiting: MAX_WAITING,
            breaches,
            changes,
            teams,
        });
        let least = Room { waiting: 0, breaches: 3, changes: 0, teams: 0 };
        let narrow = (1..=MAX_WAITING).rev().map(|waiting| Room { waiting, ..least });
        wide.into_iter()
            .chain(narrow)
            .map(with)
            .find(|it| fits_one_sheet(it))
            .unwrap_or_else(|| with(least))
    }

    /// Each figure with its value, and that of the earlier day.
    pub fn figures(&self) -> Vec<(&'static str, usize, Option<usize>)> {
        let now = self.lists.snapshot().figures.unwrap_or_default();
        let earlier = self.changes.and_then(|it| it.figures);
        let all = FIGURES.into_iter().zip(now).enumerate();
        all.map(|(at, (name, count))| (name, count, earlier.and_then(|it| it.get(at).copied())))
            .collect()
    }

    fn breaches(&self, page: &mut Document, duties: &[Row<'_>], room: Room) {
        let all = duties.iter().flat_map(|row| row.reasons().map(|it| (row.child, it)));
        let asked = self.lists.rows(ListKind::Questions);
        let asked = asked
            .iter()
            .map(|row| (row.child, row.main))
            .filter(|(_, it)| it.code == UNLISTED_PLACEMENT);
        let all = all.chain(asked).filter(|(_, it)| it.basis == Basis::Law).sorted_by_key(
            |(child, it)| {
                (
                    gravity(it),
                    &it.matter,
                    Rank::by_delay(it, &child.situation, self.lists.window.as_of),
                )
            },
        );
        let row = |kind: &[(&Entry, &Reason)]| {
            let (_, first) = kind.first()?;
            let (_, place) = gravity(first);
            let label = breach(first);
            let most = if place < GRAVEST { room.breaches.max(MIN_GRAVEST) } else { room.breaches };
            let together = self.lists.families.together(kind.to_vec(), |(it, _)| it.case.id);
            let named = together.into_iter().take(most).map(|(child, reason)| {
                let about = [
                    Some(self.age(child)),
                    room.team(child),
                    self.delay(reason).map(|it| format!("for {it}")),
                ];
                [
                    self.mark(child, [reason]),
                    self.name(child),
                    vec![plain(format!(" ({})", about.iter().flatten().join(", ")))],
                ]
                .concat()
            });
            let more = (kind.len() > most)
                .then(|| vec![link(format!("{} more, by team", kind.len() - most), "teams")]);
            Some(vec![
                Text::bold(&format!("{label}: {}", kind.len())),
                Text(joined(named.chain(more), &plain("; "))),
            ])
        };
        let rows: Vec<_> = all
            .as_slice()
            .chunk_by(|one, next| {
                one.1.matter == next.1.matter && gravity(one.1) == gravity(next.1)
            })
            .filter_map(row)
            .collect();
        page.heading(2, "Breaches of the law");
        // A manager can accept a delay, but that does not make it lawful.
        let accepted = self
            .lists
            .children()
            .flat_map(|it| &it.now.accepted)
            .filter(|it| it.basis == Basis::Law);
        let accepted =
            accepted.sorted_by_key(|it| (gravity(it), &it.matter)).map(breach).dedup_with_count();
        let accepted = accepted.map(|(count, label)| format!("{label}: {count}")).join(". ");
        if !accepted.is_empty() {
            page.paragraph(Text(vec![
                link("Accepted for now", "accepted"),
                plain(format!(". {accepted}.")),
            ]));
        } else if rows.is_empty() {
            page.paragraph("No legal duty is known to be overdue.");
        }
        page.table(&["Gravest first", "Children"], rows);
    }

    fn longest(&self, page: &mut Document, waiting: &[Row<'_>], room: Room) {
        page.heading(2, "Waiting longest");
        if waiting.is_empty() {
            page.paragraph("No child has a warning of drift.");
            return;
        }
        let above = std::iter::once(None).chain(waiting.iter().map(|it| Some(it.child)));
        let rows = waiting.iter().zip(above).take(room.waiting).map(|(row, above)| {
            let child = row.child;
            let waited = child.tracked.wait.as_ref().map_or("", |it| match it.state {
                WaitState::HasHome if child.tracked.has_lost_home() => "In a new home",
                WaitState::HasHome => "Has a home",
                _ => &it.words,
            });
            // The whole wait has its own column, so a slow step or the stage explains it.
            let step = row
                .reasons()
                .find(|it| it.matter != Practice::WHOLE_WAIT || child.tracked.has_lost_home());
            let why = step.map_or_else(|| self.stage(child), |it| it.message.clone());
            let words =
                vec![plain(why), Run::Break, plain(self.step(child, step.unwrap_or(row.main)))];
            vec![
                Text(
                    [self.child(child, above), Vec::from_iter(room.team(child).map(plain))]
                        .concat(),
                ),
                Text::bold(waited),
                Text([self.mark(child, row.reasons()), words].concat()),
            ]
        });
        page.paragraph(ORDER_OF_WAITING)
            .table(&["Child", "Has waited", "Why, and the next step"], rows.collect());
    }

    fn news(&self, page: &mut Document, room: Room) {
        let Some(changes) = self.changes else { return };
        let causes = changes.by_cause().map(|(cause, all)| {
            let most = if cause == Cause::HomeLost { MIN_GRAVEST } else { room.changes };
            let names = all
                .iter()
                .map(|it| it.reference)
                .take(most)
                .chain((all.len() > most).then_some("..."));
            let names = (most > 0).then(|| format!(" ({})", names.format(", ")));
            vec![
                bold(format!("{}: {}", cause.label(), all.len())),
                plain(names.unwrap_or_default()),
            ]
        });
        let last = match changes.all.is_empty() {
            true => vec![plain("Nothing has changed.")],
            false => vec![link("Each change and its reason", "changes"), plain(".")],
        };
        page.heading(2, format!("Since {}", long_date(changes.since)));
        page.paragraph(Text(joined(causes.chain([last]), &plain(". "))));
    }

    fn others(&self, page: &mut Document, duties: &[Row<'_>], teams: &[Team<'_>], room: Room) {
        let lists = self.lists;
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
            (
                "Also waiting too long",
                lists.count(ListKind::WaitingLongest).saturating_sub(room.waiting),
                "teams",
            ),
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
        page.heading(2, "On the following pages").paragraph(Text(groups.collect()));
        if (1..=room.teams).contains(&teams.len()) {
            let each = teams.iter().map(|it| {
                vec![link(it.name, &it.anchor), plain(format!(" ({})", children(it.len())))]
            });
            page.paragraph(Text(
                [vec![plain("Teams: ")], joined(each, &plain(", ")), vec![plain(".")]].concat(),
            ));
        }
    }
}
