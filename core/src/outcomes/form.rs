//! Builds the form for recording a decision with one outcome: the JSON Schema of the body of `recordDecision` or
//! `recordUrgentDecision`.

use serde_json::{Map, Value, json};

use super::needs::Need;
use crate::code::{Code, FactName};
use crate::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use crate::contract::fact;
use crate::evaluation::Capability;
use crate::facts::schema::{described, titled};
use crate::facts::{Dictionary, FactType};
use crate::lists::distinct;
use crate::mechanism::Context;

/// The facts that a member of the body sets, with that member.
const MEMBERS: [(&str, &str); 9] = [
    (fact::RATIONALE, "rationale"),
    (fact::ACTION_PLAN_TIMESCALE, "timescale"),
    (fact::CONDITIONS, "conditions"),
    (fact::CONSENSUS, "consensus"),
    (fact::MEMBER_VIEWS, "memberViews"),
    (fact::VIEWS_RECORDED, "memberViews"),
    (fact::CHAIR_DECISION, "chairDecision"),
    (fact::DECIDED_ON, "decidedOn"),
    (fact::DECIDED_BY, "decidedBy"),
];

/// The members that only a decision of the panel has.
const ONLY_AT_PANEL: [&str; 5] =
    ["consensus", "memberViews", "chairDecision", "actions", "reviewOn"];

/// The roles that a decision may name as its maker.
pub(super) struct Deciders<'a> {
    /// Empty if the policy names none.
    pub(super) roles: &'a [Code],
    pub(super) is_required: bool,
}

pub(super) fn schema(
    context: &Context<'_>,
    outcome: &Code,
    deciders: &Deciders<'_>,
    needs: &[Need],
) -> Value {
    let members = usual_members(context, outcome);
    with_members(context, members, &MEMBERS, outcome, deciders, needs)
}

/// The schema of the body for a decision outside panel.
pub(super) fn outside_panel(
    context: &Context<'_>,
    outcome: &Code,
    deciders: &Deciders<'_>,
    needs: &[Need],
) -> Value {
    let mut members = usual_members(context, outcome);
    members.retain(|name, _| !ONLY_AT_PANEL.contains(&name.as_str()));
    members.insert("decidedOn".into(), titled("Date of the decision, if not today", day()));
    let listed = needs.iter().find(|it| it.fact == fact::REASON && !it.values.is_empty());
    let reason = listed.map_or_else(
        || text(2000),
        |it| of_kind(context.policy().dictionary(), &FactType::Text, &it.values),
    );
    members.insert("reason".into(), titled("Why it could not wait for the panel", reason));
    let mut setting = MEMBERS.to_vec();
    setting.retain(|(_, member)| !ONLY_AT_PANEL.contains(member));
    setting.push((fact::REASON, "reason"));
    with_members(context, members, &setting, outcome, deciders, needs)
}

/// Completes the schema of a body with these members. `setting` pairs each fact with the member that sets it.
fn with_members(
    context: &Context<'_>,
    mut members: Map<String, Value>,
    setting: &[(&str, &str)],
    outcome: &Code,
    deciders: &Deciders<'_>,
    needs: &[Need],
) -> Value {
    let dictionary = context.policy().dictionary();
    let mut required: Vec<&str> = vec!["outcome", "rationale"];
    if !deciders.roles.is_empty() {
        let roles = dictionary.choice(deciders.roles);
        members.insert("decidedBy".into(), titled("Decided by", roles));
        required.extend(deciders.is_required.then_some("decidedBy"));
    }
    let mut others: Vec<&Need> = Vec::new();
    for need in needs {
        match setting.iter().find(|(name, _)| need.fact == *name) {
            Some((_, member)) => required.extend(need.is_required.then_some(*member)),
            None => others.push(need),
        }
    }
    if let Some(facts) = facts(dictionary, &others) {
        required.extend(others.iter().any(|it| it.is_required).then_some("facts"));
        members.insert("facts".into(), facts);
    }
    json!({
        "title": dictionary.vocabulary().label(outcome),
        "type": "object",
        "properties": members,
        "required": distinct(required),
    })
}

/// The member `facts` of a body; `None` if nothing is needed.
pub(super) fn facts(dictionary: &Dictionary, needs: &[&Need]) -> Option<Value> {
    let field = |it: &&Need| Some((it.fact.camel(), dictionary.field(&it.fact, &it.values)?));
    let fields: Map<String, Value> = needs.iter().filter_map(field).collect();
    let required = needs.iter().filter(|it| it.is_required).map(|it| it.fact.camel());
    let required: Vec<String> = required.collect();
    let facts = json!({ "type": "object", "properties": fields, "required": required });
    (!needs.is_empty()).then(|| titled("What the policy asks for", facts))
}

/// The members that a decision can have in every council.
fn usual_members(context: &Context<'_>, outcome: &Code) -> Map<String, Value> {
    let policy = context.policy();
    let dictionary = policy.dictionary();
    let posts = context.panel().into_iter().flat_map(|panel| &panel.members);
    let posts: Vec<Code> = distinct(posts.map(|post| post.role.clone()));
    let responsible = policy.rulebook.rules.iter().filter_map(|rule| rule.responsible.clone());
    let known = |role: &Code| dictionary.vocabulary().entry("roles", role).is_some();
    let of_child = [SOCIAL_WORKER, TEAM_MANAGER].into_iter().filter_map(|it| Code::new(it).ok());
    let acting: Vec<Code> =
        distinct(responsible.chain(posts.iter().cloned()).chain(of_child).filter(known));
    let agreement = json!({ "type": "string", "oneOf": [
        { "const": "reached", "title": "All members agreed" },
        { "const": "not_reached", "title": "Not all members agreed" },
    ] });
    let view = json!({ "type": "object", "required": ["role", "dissents"], "properties": {
        "role": titled("Member", dictionary.choice(if posts.is_empty() { &acting } else { &posts })),
        "view": titled("View", text(4000)),
        "dissents": { "title": "Dissents", "type": "boolean", "default": false },
    } });
    let action = json!({ "type": "object", "required": ["description"], "properties": {
        "description": titled("What is to be done", text(2000)),
        "responsibleRole": titled("Responsible", dictionary.choice(&acting)),
        "dueOn": titled("Due on", day()),
        "action": {
            "title": "Code of the action", "description": "Leave this empty, unless your council gives its actions codes.",
            "type": "string", "pattern": "^[a-z0-9_]{1,80}$", "examples": ["visit_child"],
        },
    } });
    let own = json!({ "type": "string", "const": outcome, "default": outcome });
    let mut members: Vec<(&str, &str, Value)> = vec![
        ("outcome", "Outcome", own),
        ("rationale", "Reasons", text(20000)),
        ("conditions", "Conditions", list(&text(4000), 50)),
        ("timescale", "Timescale", text(500)),
        ("consensus", "Agreement", agreement),
        ("memberViews", "Views of the members", list(&view, 100)),
        ("actions", "Further actions", list(&action, 50)),
        ("decidedOn", "Date of the decision, if it was not today", day()),
        ("reviewOn", "Date of a review", day()),
        ("onBehalfOf", "Who decided, if you record it for them", text(200)),
    ];
    if policy.capability_reads(Capability::Decision, &FactName::known(fact::CHAIR_DECISION)) {
        let title = "Decision of the chair, if the members did not agree";
        members.push(("chairDecision", title, dictionary.choice(std::slice::from_ref(outcome))));
    }
    members.into_iter().map(|(name, title, it)| (name.to_owned(), titled(title, it))).collect()
}

impl Dictionary {
    /// The field of a form for a fact: its simplest type, but a text rather than a tick box. Any `values` are its only choices.
    pub fn field(&self, name: &FactName, values: &[Value]) -> Option<Value> {
        let definition = self.get(name.as_str())?;
        let schema = described(&definition.means, of_kind(self, &definition.kind, values));
        Some(titled(&self.label(name), schema))
    }
}

fn of_kind(dictionary: &Dictionary, kind: &FactType, values: &[Value]) -> Value {
    let codes: Option<Vec<Code>> = values.iter().map(|it| Code::new(it.as_str()?).ok()).collect();
    match (kind, values) {
        (FactType::OneOf(kinds), _) => {
            let text = kinds.iter().find(|kind| {
                **kind == FactType::Text
                    && values.is_empty()
                    && kinds.first() == Some(&FactType::Boolean)
            });
            text.or(kinds.first())
                .map_or_else(|| json!({}), |kind| of_kind(dictionary, kind, values))
        }
        (FactType::List(of), _) => {
            let items = of_kind(dictionary, of, values);
            json!({ "type": "array", "items": items, "minItems": 1, "maxItems": 1000 })
        }
        (FactType::Text | FactType::Answer, []) => text(4000),
        (FactType::Code(Some(name)), []) => match dictionary.vocabulary().list(name) {
            Some(list) => dictionary.choice(&list.codes.keys().cloned().collect::<Vec<Code>>()),
            None => dictionary.labelled_schema(kind),
        },
        (_, []) => dictionary.labelled_schema(kind),
        (FactType::Entries { .. }, _) => {
            let items = of_kind(dictionary, &FactType::Code(None), values);
            json!({ "type": "array", "items": items, "minItems": 1, "maxItems": 1000 })
        }
        (_, [Value::Bool(answer)]) => json!({ "type": "boolean", "const": answer }),
        _ => codes.map_or_else(|| json!({ "enum": values }), |codes| dictionary.choice(&codes)),
    }
}

fn text(longest: u32) -> Value {
    json!({ "type": "string", "minLength": 1, "maxLength": longest })
}

fn day() -> Value {
    json!({ "type": "string", "format": "date" })
}

fn list(items: &Value, most: u32) -> Value {
    json!({ "type": "array", "items": items, "maxItems": most })
}
