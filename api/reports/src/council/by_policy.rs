//! Calculates the figures of a report that a council's policy defines, by running the policy's rules on the children's facts.
//!
//! The rules run once on all children together, and once on each child alone.
//! The single runs show which children a figure includes, and give the counts within one child's history, such as moves.

use std::collections::{BTreeMap, HashMap};

use chrono::{Months, NaiveDate};
use permanence_cases::facts::child::Child;
use permanence_cases::facts::sheet::Sheet;
use permanence_core::calendar::Period;
use permanence_core::care::Home;
use permanence_core::code::{camel, snake};
use permanence_core::contract::code::is_median;
use permanence_core::contract::fact;
use permanence_core::facts::FactValue;
use permanence_core::rulebook::{Policy, Report};
use permanence_core::{Answer, Capability, ClauseId, Facts, Finding};
use permanence_panel::duties::done::duty_facts;
use permanence_service::codes::label;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use serde_json::{Map, Value, json};

use super::arrangements::{decisions, homes, is_long_term, permanence_decision};
use super::figures::{Figure, Group};
use super::reasons::reason;
use super::records::Records;

/// Number of children in one question to the plugin.
const BATCH_SIZE: usize = 200;

/// A value in the results of a rule.
#[derive(Debug, Clone, PartialEq, Eq)]
enum Leaf {
    Number(u64),
    Texts(Vec<String>),
    Children(Vec<CaseId>),
}

/// Calculates the figures of some clauses. Also returns the findings of these clauses.
pub async fn groups(
    context: &CouncilContext,
    policy: &Policy,
    report: Option<&Report>,
    clauses: &[ClauseId],
    records: &Records,
    forms: &[NaiveDate],
    period: Period,
) -> Result<(Vec<Group>, Vec<Finding>), ServiceError> {
    let by_reference: HashMap<&str, CaseId> =
        records.children.iter().map(|it| (it.case.reference.as_str(), it.case.id)).collect();
    let (mut rows, mut admitted) = (Vec::new(), Vec::new());
    let mut decided: Vec<FactValue> = Vec::new();
    let mut questions: Vec<(CaseId, Facts)> = Vec::with_capacity(records.children.len());
    for child in &records.children {
        let known = child.sheet(policy.dictionary(), period.to)?;
        let facts = known.facts();
        let with_settings = context.council.ask(period.to, facts.clone()).question.facts;
        let own = ChildFacts::of(policy, records, &known, &with_settings, period);
        let mut sheet = FactSheet::from(facts);
        sheet.read(&own.alone(period), policy.dictionary());
        let facts = sheet.into_facts();
        decided.extend(facts.list(fact::PANEL_DECISIONS).iter().cloned());
        questions.push((child.case.id, facts));
        rows.extend(own.row);
        admitted.extend(own.admission);
    }
    let mut whole = period_facts(period, rows, admitted);
    whole.insert(camel(fact::REPORTS), json!(forms));
    let mut sheet = FactSheet::default();
    sheet.read(&whole, policy.dictionary());
    // A rule may look at the whole week or month in which the period begins.
    let since = period.from.checked_sub_months(Months::new(1)).unwrap_or(period.from);
    sheet.read(&duty_facts(context, policy, since).await?, policy.dictionary());
    sheet.set(fact::PANEL_DECISIONS, Some(FactValue::List(decided)));
    let answer = context.ask(Capability::Reports, period.to, sheet.into_facts()).await?;
    let mut alone: Vec<(CaseId, Answer)> = Vec::with_capacity(questions.len());
    for some in questions.chunks(BATCH_SIZE) {
        let asked = some.iter().map(|(_, facts)| context.council.ask(period.to, facts.clone()));
        let answers = context.council.evaluate_batch(Capability::Reports, asked.collect()).await?;
        alone.extend(some.iter().map(|(case, _)| *case).zip(answers));
    }
    let mut groups: Vec<Group> = Vec::new();
    for clause in clauses {
        // A rule's fixed results, such as the recipients, are not figures.
        let stated: Vec<String> = policy
            .rules_of(clause)
            .flat_map(|rule| rule.states.keys())
            .map(|it| it.camel())
            .collect();
        let results = |answer: &Answer| {
            let mut results = answer.results_by_clause().remove(clause)?;
            results.retain(|name, _| !stated.contains(name));
            Some(leaves("", &results, &by_reference))
        };
        let whole = results(&answer).unwrap_or_default();
        let of_children: Vec<(CaseId, BTreeMap<String, Leaf>)> =
            alone.iter().filter_map(|(case, answer)| Some((*case, results(answer)?))).collect();
        for figure in figures(policy, report, whole, &of_children) {
            // A result with several fields becomes a group of its own.
            let title = match (figure.code.rsplit_once('.'), report) {
                (Some((result, _)), _) => titled(policy, report, result),
                (None, Some(report)) => report.title.clone(),
                (None, None) => {
                    policy.clause(clause).map_or_else(|| clause.to_string(), |it| it.says.clone())
                }
            };
            match groups.iter_mut().find(|it| it.title == title && it.clauses.contains(clause)) {
                Some(group) => group.figures.push(figure),
                None => groups.push(Group {
                    title,
                    clauses: vec![clause.clone()],
                    figures: vec![figure],
                }),
            }
        }
    }
    let is_ours = |finding: &&Finding| finding.clauses.iter().any(|id| clauses.contains(id));
    Ok((groups, answer.findings.iter().filter(is_ours).cloned().collect()))
}

/// The facts that the questions about all children and about one child share.
fn period_facts(period: Period, rows: Vec<Value>, admissions: Vec<Value>) -> Map<String, Value> {
    Map::from_iter([
        (camel(fact::FROM), json!(period.from)),
        (camel(fact::TO), json!(period.to)),
        (camel(fact::CHILDREN), Value::Array(rows)),
        (camel(fact::ADMISSIONS), Value::Array(admissions)),
    ])
}

/// The facts about one child that the rules of a report read.
struct ChildFacts {
    row: Option<Value>,
    admission: Option<Value>,
    /// `None` for a child who was not looked after in the period.
    placements: Option<Value>,
    decisions: Vec<Value>,
}

impl ChildFacts {
    fn of(
        policy: &Policy,
        records: &Records,
        sheet: &Sheet<'_>,
        facts: &Facts,
        period: Period,
    ) -> Self {
        let (child, all): (&Child, Vec<&Home>) = (sheet.child, homes(&sheet.timeline).collect());
        let reference = &child.case.reference;
        let current = all.last().filter(|last| last.ended_on.is_none());
        let row = current.map(|current| {
            let mut row = Map::new();
            row.insert(camel(fact::CHILD), json!(reference));
            let long_term = is_long_term(policy, sheet, current, period.to);
            row.insert(camel(fact::IN_LONG_TERM_CARE), long_term.into());
            let decided = permanence_decision(policy, sheet, facts, current);
            row.insert(camel(fact::PERMANENCE_DECISION), decided);
            row.extend(reason(records, sheet).map(|it| (camel(fact::REASON), json!(it))));
            Value::Object(row)
        });
        let mut times = sheet.timeline.times_in_care().iter();
        let began = times.rfind(|one| !one.may_be_earlier && period.contains(one.started_on));
        let admission =
            began.map(|one| json!({ fact::CHILD: reference, camel(fact::BECAME_LOOKED_AFTER_ON): one.started_on }));
        let spells = all.iter().map(|one| {
            let mut spell = Map::new();
            spell.insert(camel(fact::STARTED_ON), json!(one.started_on));
            spell.extend(one.ended_on.map(|end| (camel(fact::ENDED_ON), json!(end))));
            Value::Object(spell)
        });
        let in_care =
            all.last().is_some_and(|last| last.ended_on.is_none_or(|end| end >= period.from));
        let placements = in_care.then(|| Value::Array(spells.collect()));
        Self { row, admission, placements, decisions: decisions(sheet) }
    }

    /// The facts for a question about this child alone.
    fn alone(&self, period: Period) -> Map<String, Value> {
        let list = |one: &Option<Value>| one.iter().cloned().collect();
        let mut facts = period_facts(period, list(&self.row), list(&self.admission));
        facts.extend(self.placements.clone().map(|all| (camel(fact::PLACEMENTS), all)));
        if !self.decisions.is_empty() {
            facts.insert(camel(fact::PANEL_DECISIONS), json!(self.decisions));
        }
        facts
    }
}

/// Flattens the numbers and lists in a clause's results, keyed by their dotted path.
fn leaves(
    prefix: &str,
    results: &Map<String, Value>,
    by_reference: &HashMap<&str, CaseId>,
) -> BTreeMap<String, Leaf> {
    let mut found = BTreeMap::new();
    for (name, value) in results {
        let place = format!("{prefix}{name}");
        match value {
            Value::Number(number) => {
                found.extend(number.as_u64().map(|number| (place, Leaf::Number(number))));
            }
            Value::Object(all) => found.extend(leaves(&format!("{place}."), all, by_reference)),
            Value::Array(entries) => {
                let named = |entry: &Value| {
                    entry.get(fact::CHILD).unwrap_or(entry).as_str().map(str::to_owned)
                };
                let Some(texts) = entries.iter().map(named).collect::<Option<Vec<String>>>() else {
                    continue;
                };
                let cases = texts.iter().map(|text| by_reference.get(text.as_str()).copied());
                let leaf = match cases.collect::<Option<Vec<CaseId>>>() {
                    Some(cases) if !cases.is_empty() => Leaf::Children(cases),
                    _ => Leaf::Texts(texts),
                };
                found.insert(place, leaf);
            }
            Value::Null | Value::Bool(_) | Value::String(_) => {}
        }
    }
    found
}

fn figures(
    policy: &Policy,
    report: Option<&Report>,
    mut whole: BTreeMap<String, Leaf>,
    alone: &[(CaseId, BTreeMap<String, Leaf>)],
) -> Vec<Figure> {
    let behind = |place: &str| {
        let counts = |leaves: &BTreeMap<String, Leaf>| match leaves.get(place) {
            Some(Leaf::Number(count)) => *count > 0,
            Some(Leaf::Children(_)) => true,
            _ => false,
        };
        alone.iter().filter(|(_, leaves)| counts(leaves)).map(|(case, _)| *case).collect::<Vec<_>>()
    };
    // Figures that appear only in the answers about single children are added up here.
    let mut within: BTreeMap<&String, Vec<u64>> = BTreeMap::new();
    for (place, leaf) in alone.iter().flat_map(|(_, leaves)| leaves) {
        if let (Leaf::Number(count), false) = (leaf, whole.contains_key(place)) {
            within.entry(place).or_default().push(*count);
        }
    }
    let mut figures = Vec::new();
    // A list of children that only repeats a number is not a figure of its own.
    let numbers: Vec<Leaf> =
        whole.values().filter(|leaf| matches!(leaf, Leaf::Number(_))).cloned().collect();
    whole.retain(|_, leaf| match leaf {
        Leaf::Children(cases) => !numbers.contains(&Leaf::Number(cases.len() as u64)),
        Leaf::Texts(texts) => !texts.is_empty() || numbers.is_empty(),
        Leaf::Number(_) => true,
    });
    for (place, leaf) in whole {
        let label = titled(policy, report, &place);
        figures.push(match leaf {
            Leaf::Number(count) => {
                Figure { count, ..Figure::of_children(&place, label, behind(&place)) }
            }
            // The list comes from the answers about single children, which had more facts and can exclude a child.
            Leaf::Children(_) => {
                Figure { is_list: true, ..Figure::of_children(&place, label, behind(&place)) }
            }
            Leaf::Texts(entries) => Figure {
                entries: entries.clone(),
                is_list: true,
                ..Figure::of_others(&place, label, entries.len())
            },
        });
    }
    for (place, mut counts) in within {
        let label = titled(policy, report, place);
        counts.sort_unstable();
        let (count, label) = if is_median(place) {
            let at = |place: usize| counts.get(place).copied().unwrap_or_default();
            let middle = at(counts.len().saturating_sub(1) / 2).midpoint(at(counts.len() / 2));
            (middle, format!("{label} (median)"))
        } else {
            (counts.iter().sum(), label)
        };
        figures.push(Figure { count, ..Figure::of_children(place, label, behind(place)) });
    }
    figures
}

/// The label for the last name in a dotted path: the report's own label or indicator, or else the name in words.
fn titled(policy: &Policy, report: Option<&Report>, place: &str) -> String {
    let code = snake(place.rsplit('.').next().unwrap_or(place));
    let mut named = report.iter().flat_map(|report| report.labels.iter().chain(&report.indicators));
    let found = named.find(|(indicator, _)| **indicator == *code);
    found.map_or_else(|| label(policy, &code), |(_, means)| means.clone())
}
