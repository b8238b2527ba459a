//! Works out which approvals the papers of a booking still need, and from which post, by reading the checklists in the council's
//! rules.

use serde_json::{Value, json};

use super::{Papers, fact};
use crate::code::Code;
use crate::evaluation::{Answer, Capability};
use crate::mechanism::Mechanism;
use crate::rulebook::Policy;

/// The result of a rule that lists the roles whose approval a paper lacks, in the order in which they approve.
const MISSING_APPROVALS: &str = "missingApprovals";

impl Papers {
    /// Each paper that has arrived and awaits an approval, with the post that has to give it next. `arrived` has the latest paper
    /// of each type with its approvals. `answer` is the policy's answer for the capability `paperwork`.
    pub fn awaited_approvals(
        policy: &Policy,
        answer: &Answer,
        arrived: &[(&Code, &[Code])],
    ) -> Vec<(Code, Code)> {
        let papers = Self::of(policy, answer);
        let missing = papers.missing.known().unwrap_or_default();
        let is_among = |list: &[Code], paper: &Code| list.iter().any(|it| Self::serves(paper, it));
        // A checklist counts a paper as missing until it has its approvals.
        let uncounted = arrived.iter().filter(|(paper, _)| is_among(&missing, paper));
        let next = |(paper, given): &(&Code, &[Code])| {
            let mut needed = listed_approvals(policy, paper);
            let first = needed.find(|posts| posts.iter().all(|it| !given.contains(it)));
            let further =
                || needed_together(policy, paper).into_iter().find(|it| !given.contains(it));
            Some(((*paper).clone(), first.and_then(|it| it.first().cloned()).or_else(further)?))
        };
        let mut awaited: Vec<(Code, Code)> = uncounted.filter_map(next).collect();
        // The result `missingApprovals` does not say which paper it is about, so a required paper is assumed before an optional
        // one.
        if let Some(post) = missing_approvals(answer).next() {
            let lacking = arrived.iter().filter(|(_, given)| !given.contains(&post));
            let (required, others): (Vec<&Code>, Vec<&Code>) =
                lacking.map(|(paper, _)| *paper).partition(|it| is_among(&papers.required, it));
            let first = if required.is_empty() { others } else { required };
            awaited.extend(first.into_iter().map(|paper| (paper.clone(), post.clone())));
        }
        awaited
    }
}

/// The approvals that the checklists name for a paper, each as the posts of which one is enough.
pub(super) fn listed_approvals<'a>(
    policy: &'a Policy,
    paper: &'a Code,
) -> impl Iterator<Item = &'a [Code]> {
    let lists = policy.rules(Capability::Paperwork).filter_map(|rule| match &rule.rule {
        Mechanism::Checklist(list) => Some(list),
        _ => None,
    });
    lists.flat_map(|list| list.approvals(paper))
}

/// The posts that must all approve a paper. A checklist states them in the derived fact that counts the approved papers.
fn needed_together(policy: &Policy, paper: &Code) -> Vec<Code> {
    let mut posts = Vec::new();
    for derived in policy.rulebook.derived.values().map(|it| json!(it)) {
        let tests = items(&derived, "where");
        let mut papers =
            ["is", "one_of"].into_iter().flat_map(|it| operands(tests, fact::DOCUMENT, it));
        if papers.any(|it| it == *paper) {
            let together = tests.iter().map(|it| items(it, "all"));
            posts.extend(together.flat_map(|it| operands(it, fact::APPROVED_BY, "contains")));
        }
    }
    posts
}

/// The value under `key` as a list.
fn items<'a>(value: &'a Value, key: &str) -> &'a [Value] {
    value.get(key).map_or(&[], |it| it.as_array().map_or(std::slice::from_ref(it), Vec::as_slice))
}

/// The codes that `tests` compare `member` with, by `operator`.
fn operands(tests: &[Value], member: &str, operator: &str) -> Vec<Code> {
    let own = tests.iter().filter(|it| it.get("member").is_some_and(|name| name == member));
    own.flat_map(|it| items(it, operator)).filter_map(|it| Code::new(it.as_str()?).ok()).collect()
}

pub(super) fn missing_approvals(answer: &Answer) -> impl Iterator<Item = Code> {
    let said = answer.results.get(MISSING_APPROVALS).and_then(Value::as_array);
    said.into_iter().flatten().filter_map(|role| Code::new(role.as_str()?).ok())
}
