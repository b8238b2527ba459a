//! Builds the forms for a booking and for a decision outside panel, from the facts that the council's rules require of them.

use serde_json::Value;

use super::named::named_codes;
use super::needs::{Capabilities, Need, Verdict};
use super::{ANY_OTHER_ROLE, AllowedOutcome, candidates, form, is_usual, set, together, verdict};
use crate::code::Code;
use crate::contract::code::{PANEL, is_favourable, postpones};
use crate::contract::fact;
use crate::evaluation::{Capability, Question};
use crate::lists::distinct;
use crate::mechanism::Context;
use crate::rulebook::Policy;

const BOOKING: Capabilities = &[Capability::Booking];
const ROUTE: Capabilities = &[Capability::Routing];
const OUTSIDE_PANEL: Capabilities = &[Capability::UrgentDecision, Capability::Decision];

/// The JSON Schema of the member `facts` of a booking; `None` if the rules lack no fact. The rules on routes are about the child's
/// whole plan, so only their refusals count.
pub fn booking_facts(policy: &Policy, question: &Question) -> Option<Value> {
    let mut route = Verdict::of(policy, ROUTE, question);
    route.needs.retain(|it| it.is_required);
    route.follow_answers(policy, ROUTE, question);
    let mut booking = Verdict::of(policy, BOOKING, question);
    booking.follow_answers(policy, BOOKING, question);
    let mut needs: Vec<&Need> = route.needs.iter().chain(&booking.needs).collect();
    // Papers are sent after the booking, and an answer on the form cannot replace one.
    let papers = policy.dictionary().vocabulary().lists().get("documents");
    let is_paper = |name: &str| papers.is_some_and(|it| it.codes.keys().any(|code| *code == *name));
    needs.retain(|it| it.is_required || !is_paper(it.fact.as_str()));
    needs.sort_by_key(|it| !it.is_required);
    let names = distinct(needs.iter().map(|it| &it.fact));
    let first = |name| needs.iter().copied().find(|it| it.fact == name);
    let needs: Vec<&Need> = names.into_iter().cloned().filter_map(first).collect();
    form::facts(policy.dictionary(), &needs)
}

/// The outcomes of a decision outside panel on these facts, each with the body of `recordUrgentDecision`. `otherwise` are the posts
/// that decide if the rules name none.
pub fn outside_panel(
    policy: &Policy,
    question: &Question,
    otherwise: &[Code],
) -> Vec<AllowedOutcome> {
    let panel = question.facts.code(fact::PANEL);
    let named = named_codes(policy, OUTSIDE_PANEL, panel, fact::DECIDED_BY).all();
    let dictionary = policy.dictionary();
    let is_post = |it: &Code| *it != *PANEL && dictionary.vocabulary().entry("roles", it).is_some();
    let allowed = |code: Code| {
        let mut question = question.clone();
        set(&mut question.facts, fact::OUTCOME, &code);
        let is_usual = is_usual(policy, panel, &code);
        let by_role = |role: &Code| {
            let mut question = question.clone();
            set(&mut question.facts, fact::DECIDED_BY, role);
            Some((role.clone(), verdict(policy, OUTSIDE_PANEL, &question, is_usual)?))
        };
        let is_for_anyone = Code::new(ANY_OTHER_ROLE).is_ok_and(|role| by_role(&role).is_some());
        let posts = if is_for_anyone { otherwise } else { &named };
        let (roles, verdicts): (Vec<Code>, Vec<Verdict>) =
            posts.iter().filter(|it| is_post(it)).filter_map(by_role).unzip();
        let verdict = together(verdicts.into_iter())?;
        let context = Context::new(policy, question.as_of, &question.facts);
        let deciders = form::Deciders { roles: &roles, is_required: true };
        Some(AllowedOutcome {
            label: dictionary.vocabulary().label(&code),
            favourable: is_favourable(dictionary, &code),
            postpones: postpones(dictionary, &code),
            schema: form::outside_panel(&context, &code, &deciders, &verdict.needs),
            decided_by: roles,
            recommendation_first: verdict.lacks_recommendation,
            clauses: distinct(verdict.clauses),
            code,
        })
    };
    candidates(policy, panel).into_iter().filter_map(allowed).collect()
}
