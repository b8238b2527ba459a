//! Limits a caller with the role `panel_chair` to their own *business*: the panels that they are appointed to chair, the sittings
//! that they chaired, and the cases heard there.
//!
//! The role in a token opens no case by itself. `store_chairs.rs` loads the business from appointments and attendance lists.

use std::collections::{BTreeMap, BTreeSet};

use chrono::{Days, NaiveDate};
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::panel::Capacity;
use permanence_core::rulebook::Policy;
use permanence_core::{Code, CouncilCode};
use permanence_store::ids::{CaseId, SittingId};

use super::store_stood_down::StoodDown;
use crate::records::Attendance;
use crate::rights::{Reach, Right, Role, reach};
use crate::{CouncilContext, Fault, ServiceError, Services};

/// How long after a sitting its chair still has access to it, whether or not its minutes are approved.
pub const CHAIRING_LASTS: Days = Days::new(84);

/// The codes by which rulebooks refer to the chair. `panel` is among them, because the chair acts for the panel as a whole.
pub const THE_CHAIR: [&str; 3] = [PANEL_CHAIR, "chair", "panel"];

/// Whether this code of a post, in a task, a rule or a decision, means the person in the chair.
#[must_use]
pub fn means_the_chair(code: &str) -> bool {
    THE_CHAIR.contains(&code)
}

/// For each panel, the posts whose holders can chair it.
#[derive(Debug, Clone, Default)]
pub struct ChairPosts(BTreeMap<String, BTreeSet<String>>);

impl ChairPosts {
    #[must_use]
    pub fn of(policy: &Policy) -> Self {
        let holders = |post: &Code| policy.rulebook.holders.get(post).cloned().unwrap_or_default();
        let panels = policy.rulebook.panels.iter().map(|panel| {
            let posts = panel.chair.iter().chain(panel.sessions.iter().flat_map(|it| &it.chair));
            let all = posts.clone().cloned().chain(posts.flat_map(holders));
            (panel.code.to_string(), all.map(String::from).collect())
        });
        Self(panels.collect())
    }

    /// Whether a post can chair a panel.
    #[must_use]
    pub fn has(&self, panel: &str, post: &str) -> bool {
        Self::is_general(post) || self.0.get(panel).is_some_and(|posts| posts.contains(post))
    }

    /// Whether an attendance entry is that of a present member or substitute who can chair the panel. `declared` is the post that
    /// the attendance list names as the chair, for policies that name none.
    #[must_use]
    pub fn seats(&self, panel: &str, declared: Option<&str>, entry: &Attendance) -> bool {
        let mut posts = entry.substitute_for.iter().chain([&entry.role]);
        matches!(entry.capacity, Capacity::Member | Capacity::Substitute)
            && !entry.is_absent()
            && posts.any(|post| self.has(panel, post.as_str()) || declared == Some(post.as_str()))
    }

    /// Whether a post can chair some panel.
    #[must_use]
    pub fn has_for_any(&self, post: &str) -> bool {
        Self::is_general(post) || self.0.values().any(|posts| posts.contains(post))
    }

    /// Whether the name of a post ends in `chair`, as `vice_chair` does. An appointment to such a post counts only on its own
    /// panel.
    #[must_use]
    pub fn is_general(post: &str) -> bool {
        post.rsplit('_').next() == Some("chair")
    }
}

impl Services {
    /// The posts that can chair the council's panels today.
    #[must_use]
    pub fn chair_posts(&self, council: &CouncilCode) -> ChairPosts {
        let policy =
            self.councils.get(council.as_str()).and_then(|it| it.policy().on(self.today()));
        policy.map(ChairPosts::of).unwrap_or_default()
    }
}

/// A panel, sitting or case to which one chair has access, with the period of that access.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Business<T> {
    pub person: String,
    pub of: T,
    /// The last day; `None` while no end is known.
    pub to: Option<NaiveDate>,
}

/// The panels, sittings and cases to which the chairs of a council have access today.
#[derive(Debug, Clone, Default)]
pub struct Chairs {
    /// The appointments that hold today.
    pub panels: Vec<Business<String>>,
    pub sittings: Vec<Business<SittingId>>,
    /// The cases, each with the sitting that hears it. The sitting is `None` if the chair made a decision outside panel.
    pub cases: Vec<Business<(CaseId, Option<SittingId>)>>,
    pub(super) stood_down: Vec<StoodDown>,
    /// The sittings that heard a case which has since closed and is hidden from the chair. No chair can approve their minutes.
    pub incomplete: BTreeSet<SittingId>,
}

/// The panels, sittings and cases to which one chair has access.
#[derive(Debug, Clone, Default)]
pub struct Chairing {
    /// The panels that this person is appointed to chair.
    panels: BTreeSet<String>,
    pub sittings: BTreeSet<SittingId>,
    pub(super) cases: BTreeSet<CaseId>,
    /// The cases for which this person stood down because of a conflict of interest.
    pub stood_down: Vec<CaseId>,
    /// The sittings whose minutes no chair can approve, because a case that was heard there has closed.
    pub incomplete: BTreeSet<SittingId>,
}

impl Chairs {
    #[must_use]
    pub fn of(&self, person: &str) -> Chairing {
        fn own<'a, T>(
            all: &'a [Business<T>],
            person: &'a str,
        ) -> impl Iterator<Item = &'a Business<T>> {
            all.iter().filter(move |it| it.person == person)
        }
        let stood_down = self.stood_down.iter().filter(|it| it.person == person);
        Chairing {
            panels: own(&self.panels, person).map(|it| it.of.clone()).collect(),
            sittings: own(&self.sittings, person).map(|it| it.of).collect(),
            cases: own(&self.cases, person).map(|it| it.of.0).collect(),
            stood_down: stood_down.map(|it| it.case_id).collect(),
            incomplete: self.incomplete.clone(),
        }
    }

    #[must_use]
    pub fn has_stood_down(&self, person: &str, case_id: CaseId) -> bool {
        self.stood_down.iter().any(|it| it.is_of(person, case_id))
    }

    /// Whether a chair has access to a record; any chair if `person` is `None`. The record's case decides, or its sitting if it
    /// has no case.
    #[must_use]
    pub fn has(
        &self,
        person: Option<&str>,
        case: Option<CaseId>,
        sitting: Option<SittingId>,
    ) -> bool {
        let is_own = |of: &String| person.is_none_or(|it| it == of);
        match (case, sitting) {
            (Some(id), _) => self.cases.iter().any(|it| it.of.0 == id && is_own(&it.person)),
            (None, Some(id)) => self.sittings.iter().any(|it| it.of == id && is_own(&it.person)),
            (None, None) => self.panels.iter().any(|it| is_own(&it.person)),
        }
    }
}

impl Chairing {
    #[must_use]
    pub fn has(&self, sitting: Option<SittingId>) -> bool {
        sitting.map_or(self.is_in_office(), |id| self.sittings.contains(&id))
    }

    #[must_use]
    pub fn has_case(&self, id: CaseId) -> bool {
        self.cases.contains(&id)
    }

    #[must_use]
    pub fn is_appointed_to(&self, panel: &Code) -> bool {
        self.panels.contains(panel.as_str())
    }

    pub fn require_panel(&self, panel: &Code) -> Result<(), ServiceError> {
        self.is_appointed_to(panel).then_some(()).ok_or_else(|| not_in_the_chair("/panel"))
    }

    /// Whether this person is appointed to chair a panel today.
    #[must_use]
    pub fn is_in_office(&self) -> bool {
        !self.panels.is_empty()
    }

    /// The cases that a permission covers for this chair. The weekly list and reports cover the whole council only during an
    /// appointment, because they name children.
    pub(super) fn reach(&self, right: Right) -> Reach {
        let widest = reach(Role::PanelChair, right);
        match right {
            _ if widest.is_none() => widest,
            Right::PolicyRead => widest,
            Right::ExceptionsRead | Right::ExceptionsCount | Right::ReportsRead
                if self.is_in_office() =>
            {
                widest
            }
            Right::ReportsRead => Reach::NONE,
            _ => Reach::SITTINGS,
        }
    }
}

/// The error for a change outside a chair's business.
#[must_use]
pub fn not_in_the_chair(pointer: &str) -> ServiceError {
    let message = "You can change only the panels that you are appointed to chair, and the sittings that you chaired. Ask the panel administrator to appoint you, or to put you on the attendance list.";
    ServiceError::invalid(pointer, "post_not_held", message)
}

/// Refuses a request that sets these fields, which give someone authority, if the caller has `panel.manage` only as a chair.
pub fn check_authority(context: &CouncilContext, pointers: &[&str]) -> Result<(), ServiceError> {
    if pointers.is_empty() || !context.caller.rights.manages_only_as_chair() {
        return Ok(());
    }
    let message = "A chair cannot set a person's posts, user ids or last day, or appoint themselves. Ask the panel administrator.";
    let faults = pointers.iter().map(|it| Fault::new(*it, "post_not_held", message));
    Err(ServiceError::Invalid(faults.collect()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_post_is_a_chair_by_its_last_word_or_by_the_rulebook() {
        let posts = ChairPosts([("fostering".to_owned(), ["manager".to_owned()].into())].into());
        assert!(posts.has("adoption", "vice_chair") && posts.has("adoption", "chair"));
        assert!(posts.has("fostering", "manager") && posts.has_for_any("manager"));
        assert!(!posts.has("adoption", "manager") && !posts.has_for_any("chair_support"));
    }
}
