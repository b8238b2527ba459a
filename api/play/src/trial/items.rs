//! Random sittings for the trial of a clause, each with its attendance and one item with its papers and its outcome.

use chrono::TimeDelta;
use permanence_core::contract::fact;
use permanence_core::facts::FactValue;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::{Panel, Policy, Rule};
use permanence_core::{Code, Facts};
use permanence_service::fact_sheet::{FactSheet, code_list, record};

use super::values::RandomValues;

fn list_of(name: &str) -> &'static str {
    if name == fact::OUTCOME { "outcomes" } else { "request_types" }
}

/// The codes to which a rule limits a fact.
fn limit<'a>(rule: &'a Rule, name: &str) -> Option<&'a [Code]> {
    match &rule.rule {
        Mechanism::ClosedList(list) if list.fact == name && list.allowed_by.is_none() => {
            Some(&list.allowed)
        }
        _ => None,
    }
}

/// The types of request or the outcomes that a panel accepts.
pub(super) fn allowed<'a>(policy: &'a Policy, panel: &Panel, name: &str) -> Vec<&'a Code> {
    let rules = policy.rulebook.rules.iter().filter(|it| !it.is_for_other_panels(&panel.code));
    let listed: Vec<&Code> = rules.filter_map(|rule| limit(rule, name)).flatten().collect();
    let all = policy.dictionary().vocabulary().lists().get(list_of(name));
    let all = all.into_iter().flat_map(|list| list.codes.keys());
    if listed.is_empty() { all.collect() } else { listed }
}

impl RandomValues<'_> {
    /// Adds the facts of an agenda item. Its type of request and its outcome are ones that the panel accepts, unless `rules` are
    /// the rules that limit them. A decided item is heard today.
    pub fn add_item(
        &mut self,
        facts: Facts,
        panel: &Panel,
        rules: &[&Rule],
        is_decided: bool,
    ) -> Facts {
        let mut sheet = FactSheet::from(facts);
        for name in [fact::REQUEST_TYPE, fact::OUTCOME] {
            let allowed = allowed(self.policy, panel, name);
            let is_tested = rules.iter().any(|rule| limit(rule, name).is_some());
            let code =
                self.code(Some(list_of(name))).filter(|it| is_tested || allowed.contains(&it));
            sheet.code(name, code.as_ref().or(self.random.choice(allowed)));
        }
        let ahead = if is_decided { TimeDelta::zero() } else { self.as_of - self.days_ago(14) };
        let mut roles = self.named(Some("roles"));
        roles.extend(panel.members.iter().map(|post| post.role.clone()));
        roles.extend(Code::new("member").ok().filter(|_| panel.members.is_empty()));
        let present = self.present(&roles);
        sheet
            .code(fact::PANEL, Some(&panel.code))
            .code(fact::SESSION, self.random.choice(&panel.sessions).map(|it| &it.code))
            .code(fact::CHAIR, self.random.choice(&roles))
            .day(fact::PANEL_DATE, Some(self.as_of + ahead))
            .day(fact::BOOKED_ON, Some(self.days_ago(90)))
            .day(fact::DECIDED_ON, Some(self.as_of))
            .set(fact::PRESENT, Some(present.clone()))
            .set(fact::ATTENDED, Some(present))
            .set(fact::DOCUMENTS, Some(self.papers(&roles)));
        sheet.into_facts()
    }

    /// All of the codes in half of the cases, and otherwise some.
    fn some(&mut self, codes: &[Code]) -> Vec<Code> {
        let share = 2.0 * self.random.f32();
        codes.iter().filter(|_| self.random.f32() < share).cloned().collect()
    }

    fn present(&mut self, roles: &[Code]) -> FactValue {
        // A role can have many holders.
        let rounds = if self.random.u8(..8) == 0 { 12 } else { 1 };
        let people: Vec<Code> = (0..rounds).flat_map(|_| self.some(roles)).collect();
        let person = |(number, role): (usize, Code)| {
            record([
                (fact::ROLE, Some(FactValue::Code(role))),
                (fact::NAME, Some(FactValue::Text(format!("Member {number}")))),
                (fact::INDEPENDENT, Some(FactValue::Boolean(self.random.bool()))),
                (fact::QUALIFIED_ON, Some(FactValue::Date(self.days_ago(20 * 365)))),
            ])
        };
        FactValue::List(people.into_iter().enumerate().map(person).collect())
    }

    fn papers(&mut self, roles: &[Code]) -> FactValue {
        let (approvals, received_on) = (self.some(roles), self.day());
        let paper = |document: Code| {
            record([
                (fact::DOCUMENT, Some(FactValue::Code(document))),
                (fact::RECEIVED_ON, Some(FactValue::Date(received_on))),
                (fact::APPROVED_BY, Some(code_list(&approvals))),
            ])
        };
        let mut documents = self.named(Some("documents"));
        documents.extend(self.code(Some("documents")).filter(|_| documents.is_empty()));
        FactValue::List(self.some(&documents).into_iter().map(paper).collect())
    }
}
