//! Derives the form of a paper from the rules, so that it needs no second definition. The rules run on an empty paper, and
//! the content that they report as missing becomes the form.

use std::borrow::Cow;
use std::collections::BTreeSet;

use serde_json::{Value, json};

use super::approvals::{listed_approvals, missing_approvals};
use super::{Papers, fact};
use crate::code::{Code, FactName, camel};
use crate::derived::Deriving;
use crate::evaluation::{Answer, Capability, Question};
use crate::facts::FactValue;
use crate::facts::schema::titled;
use crate::mechanism::Mechanism;
use crate::rulebook::Policy;

impl Papers {
    /// Whether the rules can read the day on which a paper was written.
    pub fn have_dates(policy: &Policy) -> bool {
        let own = policy.rulebook.facts.get(fact::DOCUMENTS);
        own.is_some_and(|papers| papers.kind.has_member(fact::WRITTEN_ON))
    }

    /// The JSON Schema (2020-12) of the body of `submitPaperwork` for an entry of a checklist. `answer` is the policy's answer to
    /// `question`.
    pub fn schema(policy: &Policy, question: &Question, answer: &Answer, entry: &Code) -> Value {
        Self::schemas(policy, question, answer, [entry]).pop().unwrap_or_default()
    }

    /// Like [`Self::schema`], for several entries in their order.
    pub fn schemas<'a>(
        policy: &Policy,
        question: &Question,
        answer: &Answer,
        entries: impl IntoIterator<Item = &'a Code>,
    ) -> Vec<Value> {
        let before = missing(policy, question, None);
        entries
            .into_iter()
            .map(|entry| Self::form(policy, question, answer, entry, &before))
            .collect()
    }

    fn form(
        policy: &Policy,
        question: &Question,
        answer: &Answer,
        entry: &Code,
        before: &BTreeSet<Code>,
    ) -> Value {
        let dictionary = policy.dictionary();
        let documents: Vec<Code> =
            entry.as_str().split('|').filter_map(|it| Code::new(it).ok()).collect();
        let lacking = documents.iter().flat_map(|it| missing(policy, question, Some(it)));
        let contents = lacking.filter(|it| !before.contains(it)).collect();
        let document = titled("Paper", dictionary.choice(&documents));
        let mut members = serde_json::Map::from_iter([("document".to_owned(), document)]);
        for (name, title, codes) in [
            ("approvals", "Approved by", approvers(policy, answer, &documents)),
            ("contents", "Subjects that it covers", contents),
        ] {
            let codes: Vec<Code> = Vec::from_iter(codes);
            if !codes.is_empty() {
                let list = json!({ "title": title, "type": "array", "items": dictionary.choice(&codes), "uniqueItems": true });
                members.insert(name.to_owned(), list);
            }
        }
        if Self::have_dates(policy) {
            let day = json!({ "title": "Date of the paper", "type": "string", "format": "date" });
            members.insert(camel(fact::WRITTEN_ON), day);
        }
        json!({ "type": "object", "required": ["document"], "properties": members })
    }
}

/// What the checklists report as missing if there is no paper, or only an empty paper of this type.
fn missing(policy: &Policy, question: &Question, document: Option<&Code>) -> BTreeSet<Code> {
    let nothing = FactValue::List(Code::new("nothing").into_iter().map(FactValue::Code).collect());
    let paper = |document: &Code| {
        let members = [
            (fact::DOCUMENT, FactValue::Code(document.clone())),
            (fact::CONTENTS, nothing.clone()),
        ];
        let named = members.into_iter().filter_map(|(it, value)| Some((it.parse().ok()?, value)));
        FactValue::Record(named.collect())
    };
    let mut question = question.clone();
    question.facts.retain(|name, _| *name != fact::CONTENTS);
    let papers = FactValue::List(document.into_iter().map(paper).collect());
    question.facts.insert(FactName::known(fact::DOCUMENTS), papers);
    let rules = || {
        let all = policy.rules(Capability::Paperwork);
        all.filter(|rule| matches!(rule.rule, Mechanism::Checklist(_)))
    };
    let mut facts = Deriving::new(Cow::Owned(question));
    rules().for_each(|rule| facts.add(policy, &rule.plan.all));
    let context = facts.context(policy);
    let names = rules().flat_map(|rule| rule.missing(&context));
    names.filter_map(|name| Code::new(name).ok()).collect()
}

fn approvers(policy: &Policy, answer: &Answer, documents: &[Code]) -> BTreeSet<Code> {
    let of_lists = documents.iter().flat_map(|it| listed_approvals(policy, it)).flatten().cloned();
    of_lists.chain(missing_approvals(answer)).collect()
}
