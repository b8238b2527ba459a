//! Ranks the reasons on the weekly list by how serious they are. The first sheet of the weekly page, the lists for a
//! meeting and a child's overview all use this order.

use chrono::{NaiveDate, TimeDelta};
use itertools::Itertools as _;
use permanence_core::Certainty;
use permanence_core::weekly::{Basis, Rank, Reason, WaitState, length};

use super::lists::{Entry, ListKind, Weekly};
use crate::steps::UNLISTED_PLACEMENT;

pub(super) const RULE: &str = "Breaches of the law come first, by kind: where the child lives, then the plan, then its reviews. The council's policy, long waits and the other lists follow. Within each, the child for whom the delay is the largest part of their life comes first.";

/// The lists that a reason can belong to, the gravest first.
pub(super) const BY_GRAVITY: [ListKind; 4] =
    [ListKind::Overdue, ListKind::WaitingLongest, ListKind::DueSoon, ListKind::Questions];

/// The order of the lists for a person's own work, in which a duty that is due soon comes before a long wait.
pub(super) const BY_DEADLINE: [ListKind; 4] =
    [ListKind::Overdue, ListKind::DueSoon, ListKind::WaitingLongest, ListKind::Questions];

/// The lists that come last in both orders.
const LAST: [ListKind; 3] = [ListKind::MissingData, ListKind::Accepted, ListKind::Tracker];

/// The sort key of a reason under [`RULE`]: its list, its basis, its kind, and the child's rank. The smallest comes
/// first.
pub(super) type Urgency = (usize, Option<Basis>, usize, Rank);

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

/// The sort key of an overdue duty: its basis, and its position in [`BREACHES`]. Duties of the policy come last.
pub(super) fn gravity(reason: &Reason) -> (Basis, usize) {
    (
        reason.basis,
        BREACHES
            .iter()
            .rposition(|(it, _)| reason.matter == *it || reason.code == *it)
            .unwrap_or(BREACHES.len()),
    )
}

/// What a reason of the law is about, in a few words.
pub(super) fn breach(reason: &Reason) -> String {
    BREACHES.get(gravity(reason).1).map_or(reason.matter.label(), |(_, it)| (*it).to_owned())
}

/// The time since a reason's due date, in words.
pub(super) fn delay(reason: &Reason, as_of: NaiveDate) -> Option<String> {
    let bound = if reason.certainty == Certainty::AtLeast { "at least " } else { "" };
    Some(format!("{bound}{}", length(reason.due_on?, as_of)))
}

/// The sort key of a child in [the order of the first sheet](super::words::ORDER_OF_WAITING).
pub(super) fn order_of_wait(child: &Entry, main: &Reason, as_of: NaiveDate) -> (usize, Rank) {
    let tracked = &child.tracked;
    let wait = tracked.wait.as_ref();
    let due_on =
        wait.and_then(|it| it.due_on?.checked_add_signed(TimeDelta::days(it.doubtful_days)));
    let has_no_limit = due_on.is_none() && tracked.state() != Some(WaitState::Unconfirmed);
    (
        2 * usize::from(!tracked.has_lost_home()) + usize::from(has_no_limit),
        Rank::by_wait(due_on.or(main.due_on).unwrap_or(as_of), &child.situation, as_of),
    )
}

impl Entry {
    /// The child's reasons, each once and with its list; the stage is left out. A duty or a gap that is shown as a
    /// question appears only on the list of questions.
    pub(super) fn listed_reasons(&self) -> impl Iterator<Item = (ListKind, &Reason)> {
        let (now, tracked) = (&self.now, &self.tracked);
        let all = [
            (ListKind::Overdue, &now.overdue),
            (ListKind::WaitingLongest, &tracked.waiting),
            (ListKind::DueSoon, &now.due_soon),
            (ListKind::Questions, &tracked.questions),
            (ListKind::MissingData, &now.unknown),
            (ListKind::Accepted, &now.accepted),
            (ListKind::Accepted, &tracked.accepted),
        ];
        let all = all.into_iter().flat_map(|(list, own)| own.iter().map(move |it| (list, it)));
        all.filter(|(list, reason)| match list {
            ListKind::Overdue => !tracked.is_question(reason),
            ListKind::MissingData => {
                !self.unchecked.has_reason(reason)
                    && tracked.questions.iter().all(|it| it.code != reason.code)
            }
            _ => true,
        })
    }

    /// The list that says best what kind of reason this is.
    pub(super) fn list_of(&self, reason: &Reason) -> ListKind {
        match self.listed_reasons().find(|(_, own)| *own == reason) {
            Some((list, _)) => list,
            None if self.tracked.stage.as_ref() == Some(reason) => ListKind::Tracker,
            None if self.now.unknown.contains(reason) => ListKind::MissingData,
            None if self.now.overdue.contains(reason) => ListKind::Questions,
            None => ListKind::Resolved,
        }
    }

    pub(super) fn urgency(&self, reason: &Reason, as_of: NaiveDate, order: &[ListKind]) -> Urgency {
        let own = self.list_of(reason);
        let list = if may_be_unlawful(own, reason) { ListKind::Overdue } else { own };
        let at = order.iter().chain(&LAST).take_while(|it| **it != list).count();
        let progress = self.tracked.progress.as_ref();
        match list {
            ListKind::WaitingLongest => {
                let main = self.tracked.waiting.first().unwrap_or(reason);
                let (group, rank) = order_of_wait(self, main, as_of);
                (at, None, group, rank)
            }
            ListKind::DueSoon => (at, None, 0, Rank::by_day(reason.due_on)),
            ListKind::Accepted => {
                let kind = if reason.basis == Basis::Law { gravity(reason).1 } else { usize::MAX };
                (at, None, kind, Rank::by_day(reason.accepted_until))
            }
            ListKind::Tracker => (at, None, 0, progress.map_or(Rank::by_day(None), Rank::by_stage)),
            _ => {
                let (basis, kind) = gravity(reason);
                let kind = if basis == Basis::Law { kind } else { BREACHES.len() };
                (at, Some(basis), kind, Rank::by_delay(reason, &self.situation, as_of))
            }
        }
    }
}

fn may_be_unlawful(list: ListKind, reason: &Reason) -> bool {
    list == ListKind::Questions && reason.code == UNLISTED_PLACEMENT
}

impl Weekly {
    /// The breaches that a manager has accepted, the gravest first. That does not make them lawful.
    pub(super) fn accepted_breaches(&self) -> Vec<&Reason> {
        let all =
            self.children().flat_map(|it| &it.now.accepted).filter(|it| it.basis == Basis::Law);
        all.sorted_by_key(|it| (gravity(it), &it.matter)).collect()
    }

    /// Each breach of the law, and each placement that may be unlawful, the gravest first.
    pub(super) fn breaches(&self) -> Vec<(&Entry, &Reason)> {
        let all = self.children().flat_map(|child| {
            let own = child.listed_reasons().filter(|(list, it)| {
                it.basis == Basis::Law && (*list == ListKind::Overdue || may_be_unlawful(*list, it))
            });
            own.map(move |(_, reason)| (child, reason))
        });
        let all = all.sorted_by_key(|(child, it)| {
            let rank = Rank::by_delay(it, &child.situation, self.window.as_of);
            (gravity(it), &it.matter, rank, &child.case.reference)
        });
        all.collect()
    }
}
