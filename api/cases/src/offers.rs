//! Decides whether a case's response offers certain operations to the caller, such as an urgent decision. These checks
//! depend on the caller's roles and posts, or on the policy, and not only on permissions.

use std::collections::{BTreeMap, BTreeSet, HashMap};
use std::sync::{Mutex, PoisonError};

use chrono::NaiveDate;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::contract::fact;
use permanence_core::mechanism::Mechanism;
use permanence_core::rulebook::Policy;
use permanence_core::{Capability, Code, CouncilCode, Effect, Finding};
use permanence_service::access::chairs::{ChairPosts, means_the_chair};
use permanence_service::fact_sheet::FactSheet;
use permanence_service::rights::{Right, Rights, Role, reach};
use permanence_service::{Caller, CouncilContext, ServiceError, Services, case_people};
use permanence_store::Conn;

use crate::posts::{NO_POST, held_by_others, records_for_others, roles_in_post};
use crate::record::Case;
use crate::store_posts::posts_of_person;

/// The caller with the scope that they have under another permission: one role may read the whole council, while
/// another changes only some cases. Use it to check an offer, never for a query.
#[must_use]
pub fn acting_with(mut caller: Caller, right: Right) -> Caller {
    if caller.rights.has(right) {
        caller.scope.all = roles(caller.rights).any(|role| reach(role, right).council);
    }
    caller
}

fn roles(rights: Rights) -> impl Iterator<Item = Role> {
    Role::ALL.iter().copied().filter(move |role| rights.has_role(*role))
}

/// A post, with the panel to which the caller's appointment is limited, if any.
type HeldPost = (String, Option<String>);

/// A cache of whether each post may decide outside panel, with the day for which the policy was asked.
#[derive(Default)]
struct UrgentDeciders(Mutex<HashMap<HeldPost, (NaiveDate, bool)>>);

impl UrgentDeciders {
    fn get(&self, held: &HeldPost, today: NaiveDate) -> Option<bool> {
        let known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        known.get(held).filter(|it| it.0 == today).map(|it| it.1)
    }

    fn set(&self, held: HeldPost, today: NaiveDate, decides: bool) {
        let mut known = self.0.lock().unwrap_or_else(PoisonError::into_inner);
        known.insert(held, (today, decides));
    }
}

/// Whether the offer of an urgent decision can depend on the posts that the council has recorded for the caller.
fn needs_posts(services: &Services, council: &CouncilCode, rights: Rights) -> bool {
    if !rights.has(Right::PanelDecide) || records_for_others(rights) {
        return false;
    }
    let (known, today) = (services.kept.of::<UrgentDeciders>(council), services.today());
    roles(rights).all(|role| known.get(&(role.as_str().to_owned(), None), today) != Some(true))
}

/// Checks that the policy lets a post of the caller decide some request outside panel.
pub(crate) async fn decides_urgently(
    services: &Services,
    caller: &Caller,
    case: Option<&Case>,
) -> Result<(), ServiceError> {
    let (council, me) = (&caller.council, &caller.actor.id);
    if !needs_posts(services, council, caller.rights) {
        return Ok(());
    }
    let (context, today) = (services.context(caller.clone())?, services.today());
    let read = async |conn: &mut Conn| posts_of_person(conn, council, me, today).await;
    let recorded = services.store.read(read).await?;
    let named = case.map(case_people::of).unwrap_or_default();
    let named = named.iter().filter(|it| it.staff() == Some(me)).map(|it| it.role.as_str());
    let mut own: BTreeMap<Option<&str>, BTreeSet<&str>> = BTreeMap::new();
    own.entry(None).or_default().extend(named);
    for role in roles(caller.rights) {
        own.entry(None).or_default().insert(role.as_str());
    }
    for one in &recorded {
        let panel = one.panel.as_deref().filter(|_| ChairPosts::is_general(&one.post));
        own.entry(panel).or_default().insert(&one.post);
    }
    let known = services.kept.of::<UrgentDeciders>(council);
    let mut decides = false;
    for (panel, posts) in own {
        for post in with_implied(context.policy(today)?, posts) {
            let held = (post.to_owned(), panel.map(str::to_owned));
            let answer = match known.get(&held, today) {
                Some(answer) => answer,
                None => Box::pin(accepts(&context, post, panel, today)).await?,
            };
            known.set(held, today, answer);
            decides |= answer;
        }
    }
    let reason = "The policy lets none of your posts decide outside panel.";
    decides.then_some(()).ok_or_else(|| ServiceError::Conflict(reason.into()))
}

/// Adds to `own` the posts that the rulebook gives to their holders.
fn with_implied<'a>(policy: &'a Policy, mut own: BTreeSet<&'a str>) -> BTreeSet<&'a str> {
    let holds = |post: &&str| roles_in_post(policy, post).any(|role| own.contains(role));
    let held: Vec<&str> = held_by_others(policy).filter(holds).collect();
    own.extend(held);
    let chairs = ChairPosts::of(policy);
    if own.iter().any(|it| chairs.has_for_any(it)) {
        own.insert(PANEL_CHAIR);
    }
    own
}

/// Whether the policy lets a post decide some type of request outside panel: its rules name the post, or they do not
/// refuse it and it is the head of service. Other conditions are ignored, because the caller can still meet them.
async fn accepts(
    context: &CouncilContext,
    post: &str,
    panel: Option<&str>,
    today: NaiveDate,
) -> Result<bool, ServiceError> {
    let (policy, is_head) = (context.policy(today)?, post == Role::HeadOfService.as_str());
    let is_of_list = |code: &Code| {
        policy.rules(Capability::UrgentDecision).any(|rule| match &rule.rule {
            Mechanism::ClosedList(list) => {
                list.error == *code
                    && (list.fact == fact::DECIDED_BY || list.fact == fact::REQUEST_TYPE)
            }
            _ => false,
        })
    };
    let refuses = |finding: &Finding| {
        finding.effect == Effect::Block
            && (finding.code.as_str() == "decision_maker_not_authorised"
                || is_of_list(&finding.code))
    };
    let list =
        Code::new("request_types").ok().and_then(|it| policy.dictionary().vocabulary().list(&it));
    let heard = policy.rulebook.panels.iter().flat_map(|it| &it.request_types);
    let types: BTreeSet<&Code> =
        heard.chain(list.into_iter().flat_map(|it| it.codes.keys())).collect();
    let is_heard = |request: &&Code| {
        panel.is_none_or(|own| policy.panel_for(request).is_none_or(|it| it.code == *own))
    };
    for request_type in types.into_iter().filter(is_heard) {
        let is_refused = async |capability: Capability, post: &str| {
            let mut sheet = FactSheet::default();
            sheet
                .answer(fact::DECIDED_OUTSIDE_PANEL, Some(true))
                .code(fact::REQUEST_TYPE, Some(request_type))
                .code(fact::PANEL, policy.panel_for(request_type).map(|it| &it.code))
                .code(fact::DECIDED_BY, Code::new(post).ok().as_ref())
                .code(fact::OUTCOME, Code::new("approved").ok().as_ref())
                .day(fact::DECIDED_ON, Some(today));
            let answer = context.ask(capability, today, sheet.into_facts()).await?;
            Ok::<_, ServiceError>(answer.findings.iter().any(refuses))
        };
        let (urgent, any) = (Capability::UrgentDecision, Capability::Decision);
        if is_refused(urgent, post).await? {
            continue;
        }
        if is_head
            || is_refused(urgent, NO_POST).await?
            || (!means_the_chair(post)
                && is_refused(any, NO_POST).await?
                && !is_refused(any, post).await?)
        {
            return Ok(true);
        }
    }
    Ok(false)
}

/// Whether the caller is the child's reviewing officer, who may create a task without the permission for tasks.
#[must_use]
pub fn asks_as_officer(caller: &Caller, case: &Case, today: NaiveDate) -> bool {
    let role = Role::IndependentReviewingOfficer;
    caller.rights.has_role(role)
        && case_people::staff_in_role(case, role.as_str(), today).contains(&caller.actor.id)
}
