//! Calculates the figures of a report that a council's policy defines, by running the policy's rules on the children's facts.
//!
//! The rules run once on all children together, and once on each child alone.
//! The single runs show which children a figure includes, and give the counts within one child's history, such as moves.

use std::collections::HashMap;
use std::mem::take;

use chrono::{Months, NaiveDate};
use permanence_cases::facts::child::Child;
use permanence_cases::facts::sheet::Sheet;
use permanence_core::calendar::Period;
use permanence_core::care::Home;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::facts::FactValue;
use permanence_core::rulebook::{Policy, Report};
use permanence_core::{Answer, Capability, ClauseId, Facts, Finding};
use permanence_panel::duties::done::duty_facts;
use permanence_service::calendar::Calendar;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;
use serde_json::{Map, Value, json};

use super::arrangements::{decisions, homes, is_long_term, permanence_decision};
use super::figures::Group;
use super::reasons::{self, reason};
use super::records::{ExceptionReports, exception_reports};
use super::results::{SingleResults, figures, leaves, titled};

/// The results about the children who were added so far, and their facts for the question about all children.
#[derive(Default)]
pub(super) struct PolicyResults {
    /// Why children have no permanence decision, if the clauses ask for that.
    pub reasons: Option<HashMap<CaseId, String>>,
    exception_reports: ExceptionReports,
    by_reference: HashMap<String, CaseId>,
    rows: Vec<Value>,
    admissions: Vec<Value>,
    decisions: Vec<FactValue>,
    clauses: Vec<(ClauseId, SingleResults)>,
}

impl PolicyResults {
    pub(super) async fn new(
        context: &CouncilContext,
        policy: &Policy,
        clauses: &[ClauseId],
    ) -> Result<Self, ServiceError> {
        Ok(Self {
            reasons: reasons::are_asked_for(policy, clauses).then(HashMap::new),
            exception_reports: exception_reports(context).await?,
            clauses: clauses.iter().map(|id| (id.clone(), SingleResults::new())).collect(),
            ..Self::default()
        })
    }

    /// Adds a child to the question about all children. Returns the facts for the question about this child alone.
    pub(super) fn add_child(
        &mut self,
        context: &CouncilContext,
        known: &Sheet<'_>,
        period: Period,
    ) -> Result<Facts, ServiceError> {
        let (policy, case, facts) = (context.policy(period.to)?, &known.child.case, known.facts());
        let with_settings = context.council.ask(period.to, facts.clone()).question.facts;
        let why = reason(&self.exception_reports, known);
        let own = ChildFacts::of(policy, why.as_deref(), known, &with_settings, period);
        let mut sheet = FactSheet::from(facts);
        sheet.read(&own.alone(period), policy.dictionary());
        let facts = sheet.into_facts();
        self.by_reference.insert(case.reference.clone(), case.id);
        self.decisions.extend(facts.list(fact::PANEL_DECISIONS).iter().cloned());
        self.rows.extend(own.row);
        self.admissions.extend(own.admission);
        if let Some(reasons) = &mut self.reasons {
            reasons.extend(why.map(|text| (case.id, text)));
        }
        Ok(facts)
    }

    /// Runs the rules on each of these children alone, on the current thread, and keeps the results of the report's clauses.
    pub(super) fn ask_about_each(
        &mut self,
        context: &CouncilContext,
        children: Vec<(CaseId, Facts)>,
        period: Period,
    ) -> Result<(), ServiceError> {
        let policy = context.policy(period.to)?;
        let asked =
            children.into_iter().map(|(id, facts)| (id, context.council.ask(period.to, facts)));
        let (cases, asked): (Vec<_>, Vec<_>) = asked.unzip();
        let answers = context.council.evaluate_here(Capability::Reports, &asked)?;
        let mut answers: Vec<_> = answers.iter().map(Answer::results_by_clause).collect();
        for (clause, single) in &mut self.clauses {
            let fixed = fixed_results(policy, clause);
            for (case, answer) in cases.iter().zip(&mut answers) {
                let Some(results) = answer.get_mut(&*clause) else { continue };
                results.retain(|name, _| !fixed.contains(name));
                for (place, leaf) in leaves("", results) {
                    single.entry(place).or_default().push((*case, leaf));
                }
            }
        }
        Ok(())
    }

    /// Runs the rules on all children together, and returns the figures and the findings of the clauses.
    /// `forms` has the days of the report's submitted forms.
    pub(super) async fn groups(
        mut self,
        context: &CouncilContext,
        report: Option<&Report>,
        forms: Vec<NaiveDate>,
        period: Period,
    ) -> Result<(Vec<Group>, Vec<Finding>), ServiceError> {
        let (policy, report) = (context.policy(period.to)?, report.cloned());
        // A rule may look at the whole week or month in which the period begins.
        let since = period.from.checked_sub_months(Months::new(1)).unwrap_or(period.from);
        let duties = duty_facts(context, policy, since).await?;
        let calendar = Calendar::of(context, policy, &[Capability::Reports], period.to).await?;
        let compute = context.off_the_async_threads(move |context| {
            let policy = context.policy(period.to)?;
            let mut whole = period_facts(period, take(&mut self.rows), take(&mut self.admissions));
            whole.insert(camel(fact::REPORTS), json!(forms));
            let mut sheet = FactSheet::default();
            sheet.read(&whole, policy.dictionary()).read(&duties, policy.dictionary());
            sheet.set(fact::PANEL_DECISIONS, Some(FactValue::List(take(&mut self.decisions))));
            let facts = sheet.into_facts();
            let answer =
                context.ask_here(policy, &calendar, Capability::Reports, period.to, facts)?;
            let mut findings = answer.findings.clone();
            findings.retain(|it| self.clauses.iter().any(|(id, _)| it.clauses.contains(id)));
            Ok((self.into_groups(policy, report.as_ref(), &answer), findings))
        });
        compute.await
    }

    /// Makes figures from the answer about all children and the results about single children.
    fn into_groups(self, policy: &Policy, report: Option<&Report>, answer: &Answer) -> Vec<Group> {
        let (mut groups, by_clause) = (Vec::<Group>::new(), answer.results_by_clause());
        for (clause, single) in &self.clauses {
            let fixed = fixed_results(policy, clause);
            let mut results = by_clause.get(clause).cloned().unwrap_or_default();
            results.retain(|name, _| !fixed.contains(name));
            let whole = leaves("", &results);
            for figure in figures(policy, report, whole, single, &self.by_reference) {
                // A result with several fields becomes a group of its own.
                let title = match (figure.code.rsplit_once('.'), report) {
                    (Some((result, _)), _) => titled(policy, report, result),
                    (None, Some(report)) => report.title.clone(),
                    (None, None) => policy
                        .clause(clause)
                        .map_or_else(|| clause.to_string(), |it| it.says.clone()),
                };
                match groups.iter_mut().find(|it| it.title == title && it.clauses.contains(clause))
                {
                    Some(group) => group.figures.push(figure),
                    None => groups.push(Group {
                        title,
                        clauses: vec![clause.clone()],
                        figures: vec![figure],
                    }),
                }
            }
        }
        groups
    }
}

/// The names of the fixed results of a clause's rules, such as the recipients. They are not figures.
fn fixed_results(policy: &Policy, clause: &ClauseId) -> Vec<String> {
    policy.rules_of(clause).flat_map(|rule| rule.states.keys()).map(|name| name.camel()).collect()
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
        reason: Option<&str>,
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
            row.extend(reason.map(|it| (camel(fact::REASON), json!(it))));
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
