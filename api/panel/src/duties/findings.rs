//! Computes the policy's findings on panel members, and on forms about the council, that depend on the council's other records.
//! They are not stored, because a later record can raise or clear them.
//!
//! A member is checked by the `quorum` rules that read `appointments` or `PANEL_members`.
//! A form about the council is checked by those of these rules that read its facts.
//! `sittings::findings` does the same for sittings.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use permanence_core::code::camel;
use permanence_core::contract::fact;
use permanence_core::rulebook::{About, Form, Policy};
use permanence_core::{Answer, Capability, ClauseId, FactName, Facts, Finding};
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ALL_ROWS;
use serde_json::{Map, Value, json};

use super::done::council_forms;
use crate::forms::record::FormSubmission;
use crate::members::record::{MemberFilter, PanelMember};
use crate::members::store::panel_member_list;

/// The findings on each of these appointments. `members` take the place of their stored versions.
pub(crate) async fn on_members(
    context: &CouncilContext,
    members: &[PanelMember],
) -> Result<Vec<Vec<Finding>>, ServiceError> {
    let policy = context.policy(context.services.today())?;
    let clauses = on_membership(policy);
    if clauses.is_empty() {
        return Ok(vec![Vec::new(); members.len()]);
    }
    let mut all = stored_members(context).await?;
    all.retain(|stored| members.iter().all(|member| member.id != stored.id));
    all.extend(members.iter().cloned());
    let forms = form_facts(context, policy, None).await?;
    about_members(context, members, &all, &forms, &clauses).await
}

/// The findings on the panels' members to which a form about the council contributes, each once.
pub(crate) async fn on_form(
    context: &CouncilContext,
    submission: &FormSubmission,
) -> Result<Vec<Finding>, ServiceError> {
    let policy = context.policy(context.services.today())?;
    let own = forms_of(policy).filter(|form| form.code == submission.form);
    let given: BTreeSet<FactName> = own.flat_map(|form| facts_of(policy, form)).collect();
    let clauses = &clauses_reading(policy, Capability::Quorum, &given) & &on_membership(policy);
    if clauses.is_empty() {
        return Ok(Vec::new());
    }
    let all = stored_members(context).await?;
    let forms = form_facts(context, policy, Some(submission)).await?;
    let mut findings: Vec<Finding> = Vec::new();
    for finding in about_members(context, &all, &all, &forms, &clauses).await?.into_iter().flatten()
    {
        if !findings.contains(&finding) {
            findings.push(finding);
        }
    }
    Ok(findings)
}

/// Asks about each of `members` on the first day of the term, or today if it has begun. A term that is over has no findings.
async fn about_members(
    context: &CouncilContext,
    members: &[PanelMember],
    all: &[PanelMember],
    forms: &Map<String, Value>,
    clauses: &BTreeSet<ClauseId>,
) -> Result<Vec<Vec<Finding>>, ServiceError> {
    let today = context.services.today();
    let dictionary = context.policy(today)?.dictionary();
    let lasts = |member: &PanelMember, day: NaiveDate| member.to_on.is_none_or(|last| day <= last);
    let question = |member: &PanelMember| {
        let day = member.from_on.max(today);
        let in_office =
            all.iter().filter(|it| it.panel == member.panel && it.from_on <= day && lasts(it, day));
        let list = in_office.map(|it| json!({ fact::NAME: it.name, fact::ROLE: it.role }));
        let own = json!([{
            fact::NAME: member.name,
            fact::ROLE: member.role,
            camel(fact::APPOINTED_ON): member.from_on,
        }]);
        let mut facts = forms.clone();
        facts.insert(camel(&fact::members_of(&member.panel)), Value::Array(list.collect()));
        facts.insert(camel(fact::APPOINTMENTS), own);
        let mut sheet = FactSheet::default();
        sheet.read(&facts, dictionary).code(fact::PANEL, Some(&member.panel));
        sheet.into_facts()
    };
    let facts: Vec<Facts> = members.iter().filter(|it| lasts(it, today)).map(question).collect();
    let mut answers = context.ask_each(Capability::Quorum, today, facts).await?.into_iter();
    let findings = members.iter().map(|member| {
        let answer = if lasts(member, today) { answers.next() } else { None };
        answer.map(|answer| citing(answer, clauses)).unwrap_or_default()
    });
    Ok(findings.collect())
}

async fn stored_members(context: &CouncilContext) -> Result<Vec<PanelMember>, ServiceError> {
    let work = context.work();
    work.list(async move |conn, caller| {
        panel_member_list(conn, &caller.council, &MemberFilter::default(), None, ALL_ROWS).await
    })
    .await
}

/// The facts of the forms about the council: the latest value of each field, and the list of each form's submissions.
/// `unsaved` takes the place of its stored version.
pub(crate) async fn form_facts(
    context: &CouncilContext,
    policy: &Policy,
    unsaved: Option<&FormSubmission>,
) -> Result<Map<String, Value>, ServiceError> {
    let work = context.work();
    let mut all = work
        .list(async move |conn, caller| council_forms(conn, &caller.council, Vec::new()).await)
        .await?;
    if let Some(unsaved) = unsaved {
        match all.iter_mut().find(|stored| stored.id == unsaved.id) {
            Some(stored) => stored.clone_from(unsaved),
            None => all.push(unsaved.clone()),
        }
    }
    let mut facts: Map<String, Value> = Map::new();
    for form in forms_of(policy) {
        let contents: Vec<&Map<String, Value>> =
            all.iter().filter(|it| it.form == form.code).map(|it| &it.content).collect();
        let list = fact::submissions_of(&form.code);
        if policy.dictionary().get(&list).is_some() {
            facts.insert(camel(&list), json!(contents));
        } else {
            facts.extend(contents.into_iter().flat_map(Map::clone));
        }
    }
    Ok(facts)
}

pub(crate) fn forms_of(policy: &Policy) -> impl Iterator<Item = &Form> {
    policy.rulebook.forms.iter().filter(|form| form.about == About::Council)
}

/// The facts that a form about the council gives.
pub(crate) fn facts_of(policy: &Policy, form: &Form) -> Vec<FactName> {
    let named = |wire: &str| policy.dictionary().by_wire_name(wire).map(|(name, _)| name.clone());
    match named(&camel(&fact::submissions_of(&form.code))) {
        Some(list) => vec![list],
        None => form.fields().filter_map(|(field, _)| named(field)).collect(),
    }
}

/// The clauses whose rules read who is appointed.
fn on_membership(policy: &Policy) -> BTreeSet<ClauseId> {
    let lists = policy.rulebook.panels.iter().map(|panel| fact::members_of(&panel.code));
    let names = lists.chain([fact::APPOINTMENTS.to_owned()]);
    let names: BTreeSet<FactName> = names.filter_map(|name| FactName::new(name).ok()).collect();
    clauses_reading(policy, Capability::Quorum, &names)
}

/// The clauses of a capability whose rules read one of these facts.
pub(crate) fn clauses_reading(
    policy: &Policy,
    capability: Capability,
    facts: &BTreeSet<FactName>,
) -> BTreeSet<ClauseId> {
    let mut clauses = BTreeSet::new();
    for rule in policy.rules(capability) {
        let mut reads = BTreeSet::new();
        rule.facts(&mut reads);
        if !reads.is_disjoint(facts) {
            clauses.extend(rule.clauses.iter().cloned());
        }
    }
    clauses
}

pub(crate) fn citing(answer: Answer, clauses: &BTreeSet<ClauseId>) -> Vec<Finding> {
    let mut findings = answer.findings;
    findings.retain(|finding| finding.clauses.iter().any(|id| clauses.contains(id)));
    findings
}
