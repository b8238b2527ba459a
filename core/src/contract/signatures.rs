//! Says which of a rulebook's tasks are signatures, which only the holder of the responsible post may complete.
//!
//! Any other task can be completed on that post's behalf, so `rulebook check` lists such tasks of senior posts.

use std::collections::BTreeSet;

use super::code::is_signed;
use crate::code::Code;
use crate::evaluation::FollowUpKind;
use crate::mechanism::Mechanism;
use crate::rulebook::{Policy, Rule};

/// An action with one of these words in its code is a signature, even if its rulebook does not put it in that group.
const SIGNING: [&str; 6] = ["sign", "signoff", "countersign", "endorse", "approve", "authorise"];

/// A post is senior if its code contains one of these. This gives no one a permission.
const SENIOR: [&str; 9] = [
    "chair",
    "chief",
    "decision_maker",
    "director",
    "head_of",
    "nominated_officer",
    "operations_manager",
    "service_manager",
    "strategic_manager",
];

/// Whether an action is a signature, by a word in its code or by its group in any edition.
pub fn is_signature(editions: &[Policy], action: &Code) -> bool {
    action.as_str().split('_').any(|word| SIGNING.contains(&word))
        || editions.iter().any(|policy| is_signed(policy.dictionary().vocabulary(), action))
}

/// An action that a rulebook gives to a post.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub struct PostAction<'a> {
    /// The responsible post.
    pub post: &'a Code,
    /// What is to be done.
    pub action: &'a Code,
}

/// The actions of senior posts that are not signatures, from the rules and duties of all editions.
pub fn open_senior_actions(editions: &[Policy]) -> BTreeSet<PostAction<'_>> {
    let mut all = BTreeSet::new();
    for policy in editions {
        all.extend(policy.rulebook.rules.iter().flat_map(actions_of));
        for duty in &policy.rulebook.duties {
            all.insert(PostAction { post: &duty.responsible, action: &duty.code });
        }
    }
    all.retain(|one| {
        SENIOR.iter().any(|words| one.post.as_str().contains(*words))
            && !is_signature(editions, one.action)
    });
    all
}

fn actions_of(rule: &Rule) -> Vec<PostAction<'_>> {
    let creates = rule.creates.as_ref();
    let mut stated: Vec<(&Code, Option<&Code>)> = Vec::new();
    if let Some(creates) = creates.filter(|it| it.kind == FollowUpKind::Action)
        && let Some(code) = &creates.code
    {
        stated.push((code, creates.responsible.as_ref()));
    }
    // Only a `creates` without a code turns the rule's own actions into tasks of another kind.
    if let Mechanism::CreateActions(list) = &rule.rule
        && creates.is_none_or(|it| it.code.is_some() || it.kind == FollowUpKind::Action)
    {
        stated.extend(list.actions.iter().map(|one| (&one.action, one.responsible.as_ref())));
    }
    let with_posts = stated.into_iter().filter_map(|(action, post)| {
        Some(PostAction { post: post.or(rule.responsible.as_ref())?, action })
    });
    with_posts.collect()
}
