//! Signatures on exception reports. The council's policy determines who has to sign, how many signatures are required
//! and in which order.

use std::collections::BTreeSet;

use chrono::{DateTime, Utc};
use permanence_cases::facts::child::Child;
use permanence_cases::record::Case;
use permanence_core::contract::{Output, Reading, fact};
use permanence_core::life_cycle::ExceptionReportMove;
use permanence_core::rulebook::{Policy, Rule};
use permanence_core::{Capability, ClauseId, Code, FactName, FactValue};
use permanence_panel::offers::any_of;
use permanence_panel::people::names::Names;
use permanence_panel::posts::record::check_posts;
use permanence_panel::posts::service::Posts;
use permanence_panel::tasks::plausibility::refuse_before_child;
use permanence_service::codes::known_code;
use permanence_service::fact_sheet::{FactSheet, local, local_day, record};
use permanence_service::{Admits, CouncilContext, ServiceError, current};
use permanence_store::ids::ExceptionReportId;

use super::record::{ExceptionReport, SignOff, Signature};
use super::service::find;
use super::signers::weigh;
use super::withdrawal::in_force;

#[derive(Debug, Clone, PartialEq, Eq)]
pub struct NewSignature {
    pub role: Code,
    pub name: Option<String>,
    /// Time of the signature. Default: now.
    pub signed_at: Option<DateTime<Utc>>,
}

/// Adds a signature, and updates the list of missing ones.
///
/// # Errors
/// [`ServiceError::NotFound`]; [`ServiceError::Stale`]; [`ServiceError::Invalid`]; [`ServiceError::Conflict`] if the
/// report is already signed off, or the role has signed and does not have to sign again.
pub async fn sign(
    context: &CouncilContext,
    id: ExceptionReportId,
    admits: Admits,
    new: NewSignature,
) -> Result<ExceptionReport, ServiceError> {
    let (report, child) = find(context, id).await?;
    let mut report = current(Some(report), &admits)?;
    let work = context.work();
    let signed_at = new.signed_at.unwrap_or(work.now);
    if signed_at > work.now {
        let message = "The time of the signature must not be in the future.";
        return Err(ServiceError::invalid("/signedAt", "in_the_future", message));
    }
    refuse_before_child(&child.case, local_day(signed_at), "/signedAt")?;
    known_code(context.policy(report.as_of)?, "roles", "/role", &new.role)?;
    let posts = Posts::of(context, local_day(signed_at)).await?;
    let signers = report.signatures.iter().map(|one| one.recorded_by.clone());
    let people: Vec<String> = signers
        .chain([context.caller.actor.id.clone()])
        .chain(child.case.social_worker.clone())
        .collect();
    let names = Names::load(context, [], [], people).await?;
    add_signature(context, &mut report, &child.case, &names, &posts, new, signed_at)?;
    judge(context, &child, &mut report).await?;
    work.write(async move |unit| unit.update(report, None).await).await
}

/// Asks the policy which signatures are missing today. The edition and the child's facts are those of the day of the report.
pub(crate) async fn judge(
    context: &CouncilContext,
    child: &Child,
    report: &mut ExceptionReport,
) -> Result<(), ServiceError> {
    let policy = context.policy(report.as_of)?;
    let clauses = signing(policy, &report.signatures);
    if clauses.is_empty() {
        report.status = report.status.after(ExceptionReportMove::Waive).ok_or_else(signed_off)?;
        return Ok(());
    }
    let known = child.facts(policy.dictionary(), report.as_of)?;
    let mut sheet = FactSheet::default();
    for (name, value) in known.iter().filter(|(name, _)| *name != fact::SIGNATURES) {
        sheet.set(name.as_str(), Some(value.clone()));
    }
    for (name, value) in own_facts(&report.signatures) {
        sheet.set(name.as_str(), Some(value));
    }
    let today = context.services.today();
    let [answer] =
        context.ask_edition(policy, [Capability::Exceptions], today, sheet.into_facts()).await?;
    let ours = |cited: &[ClauseId]| cited.iter().any(|id| clauses.contains(id));
    let mut because = answer.because.clone();
    because.retain(|_, cited| ours(cited));
    let missing = match ours(&Output::MissingSignatures.clauses(policy, &answer)) {
        true => Output::MissingSignatures.codes(policy, &answer),
        false => Reading::NoRule,
    };
    let made = match &missing {
        Reading::NoRule => ExceptionReportMove::Waive,
        Reading::Known(roles) if roles.is_empty() => ExceptionReportMove::SignOff,
        Reading::Known(_) | Reading::Unknown | Reading::Conflicting => ExceptionReportMove::Sign,
    };
    report.status = report.status.after(made).ok_or_else(signed_off)?;
    let mut results = answer.results;
    results.retain(|name, _| because.contains_key(name));
    report.sign_off = SignOff {
        missing: missing.known().unwrap_or_default(),
        results,
        clauses: clauses.into_iter().collect(),
    };
    Ok(())
}

pub(super) fn signable(report: &ExceptionReport) -> Result<(), ServiceError> {
    in_force(report)?;
    report.status.after(ExceptionReportMove::Sign).map(drop).ok_or_else(signed_off)
}

/// The caller's posts, if they can sign only for these.
pub(super) async fn signing_posts<'a>(
    context: &'a CouncilContext,
    reports: &[ExceptionReport],
) -> Result<Option<Posts<'a>>, ServiceError> {
    if !Posts::are_required(context) || reports.iter().all(|it| signable(it).is_err()) {
        return Ok(None);
    }
    Ok(Some(Posts::of(context, context.services.today()).await?))
}

/// Checks that the caller can still sign for any post.
pub(super) fn may_sign(
    context: &CouncilContext,
    report: &ExceptionReport,
    names: &Names,
    posts: &Posts<'_>,
) -> Result<(), ServiceError> {
    let case = names.case(report.case_id).ok_or(ServiceError::NotFound)?;
    let own = posts.all().into_iter().filter_map(|it| Code::new(it).ok());
    any_of(report.sign_off.missing.iter().cloned().chain(own).map(|role| {
        let new = NewSignature { role, name: None, signed_at: None };
        add_signature(context, &mut report.clone(), case, names, posts, new, context.services.now())
    }))
}

fn add_signature(
    context: &CouncilContext,
    report: &mut ExceptionReport,
    case: &Case,
    names: &Names,
    posts: &Posts<'_>,
    new: NewSignature,
    signed_at: DateTime<Utc>,
) -> Result<(), ServiceError> {
    signable(report)?;
    let signed = report.signatures.iter().any(|one| one.role == new.role && !one.set_aside);
    if signed && !report.sign_off.missing.contains(&new.role) {
        let message = "This role has already signed.";
        return Err(ServiceError::Conflict(message.into()));
    }
    let mut signature = Signature {
        on_behalf: posts.on_behalf(&new.role, Some(case)),
        set_aside: false,
        role: new.role,
        name: new.name,
        signed_at,
        recorded_by: context.caller.actor.id.clone(),
    };
    check_posts(signature.on_behalf.as_slice(), "/role")?;
    let is_unnamed = signature.name.as_deref().is_none_or(|name| name.trim().is_empty());
    if signature.on_behalf.is_some() && is_unnamed {
        let message = "Name the person whose signature you are recording.";
        return Err(ServiceError::invalid("/name", "required", message));
    }
    weigh(report, case, names, &mut signature);
    if signature.set_aside {
        let message =
            "One person cannot sign for two posts. Another person has to sign for this one.";
        return Err(ServiceError::Conflict(message.into()));
    }
    if is_unnamed {
        signature.name = names.by_reference(&signature.recorded_by).map(str::to_owned);
    }
    report.signatures.push(signature);
    Ok(())
}

fn signed_off() -> ServiceError {
    ServiceError::Conflict("The report is already signed off.".into())
}

/// The clauses whose rules use the signatures on a report.
fn signing(policy: &Policy, signatures: &[Signature]) -> BTreeSet<ClauseId> {
    let names: BTreeSet<FactName> = own_facts(signatures)
        .into_iter()
        .filter_map(|(name, _)| policy.dictionary().by_wire_name(&name.camel()))
        .map(|(name, _)| name.clone())
        .collect();
    let reads = |rule: &&Rule| {
        let mut facts = BTreeSet::new();
        rule.facts(&mut facts);
        !facts.is_disjoint(&names)
    };
    policy
        .rules(Capability::Exceptions)
        .filter(reads)
        .flat_map(|rule| rule.clauses.iter().cloned())
        .collect()
}

/// The signatures as facts: a list, and a date and a time for each role. If a role signed more than once, its last
/// signature counts.
fn own_facts(signatures: &[Signature]) -> Vec<(FactName, FactValue)> {
    let mut last: Vec<&Signature> = Vec::new();
    for signature in signatures.iter().filter(|one| !one.set_aside) {
        last.retain(|one| one.role != signature.role);
        last.push(signature);
    }
    let entry = |one: &&Signature| {
        let at = local(one.signed_at);
        record([
            (fact::ROLE, Some(FactValue::Code(one.role.clone()))),
            (fact::SIGNED_ON, at.as_date().map(FactValue::Date)),
            (fact::SIGNED_AT, Some(at)),
            (fact::NAME, one.name.clone().map(FactValue::Text)),
        ])
    };
    let mut facts = Vec::new();
    let mut add = |name: String, value: FactValue| {
        if let Ok(name) = FactName::new(name) {
            facts.push((name, value));
        }
    };
    let list = last.iter().map(entry).collect();
    add(fact::SIGNATURES.to_owned(), FactValue::List(list));
    for one in last {
        let at = local(one.signed_at);
        let [signed_on, signed_at] = fact::signed_by(&one.role);
        if let Some(day) = at.as_date() {
            add(signed_on, FactValue::Date(day));
        }
        add(signed_at, at);
    }
    facts
}
