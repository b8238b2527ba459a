//! Who may read legal advice and the privileged text of minutes.

use permanence_core::contract::{Output, Reading, fact};
use permanence_core::{Capability, ClauseId, Code, Facts};
use permanence_service::access::store_stood_down::stood_down;
use permanence_service::fact_sheet::FactSheet;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{CaseScope, Conn};

use super::service::Posts;

/// What a caller may read of privileged text.
#[derive(Debug, Clone, Default)]
pub struct Privilege {
    /// The cases whose text they may read; `None` if there are none.
    pub scope: Option<CaseScope>,
    /// The clauses that say so; empty if the policy is silent.
    pub clauses: Vec<ClauseId>,
}

impl Privilege {
    /// Works out what the caller may read, by the policy or else by their permission.
    /// Cases from which they stood down for an interest are excluded.
    pub async fn of(
        context: &CouncilContext,
        permitted: Option<CaseScope>,
        readable: CaseScope,
    ) -> Result<Self, ServiceError> {
        let mut privilege = Self::by_post(context, permitted, readable).await?;
        if let Some(scope) = &mut privilege.scope {
            let (council, me) = (&context.caller.council, &context.caller.actor.id);
            let read = async |conn: &mut Conn| stood_down(conn, council, Some(me)).await;
            let lost = context.services.store.read(read).await?;
            scope.hidden.extend(lost.into_iter().map(|it| it.case_id));
        }
        Ok(privilege)
    }

    /// Asks the policy about each post of the caller. It can give access within `readable`, the cases that the caller may
    /// read. Where it is silent, `permitted` applies: the scope of `minutes.privileged.read`.
    async fn by_post(
        context: &CouncilContext,
        permitted: Option<CaseScope>,
        readable: CaseScope,
    ) -> Result<Self, ServiceError> {
        let today = context.services.today();
        let policy = context.policy(today)?;
        if policy.dictionary().get(fact::READER_ROLE).is_none() {
            return Ok(Self { scope: permitted, clauses: Vec::new() });
        }
        let posts = Posts::of(context, today).await?;
        let posts: Vec<Code> =
            posts.all().into_iter().filter_map(|post| Code::new(post).ok()).collect();
        let mut clauses: Vec<ClauseId> = Vec::new();
        let mut is_refused = true;
        for own_case in [false, true] {
            let questions = posts.iter().map(|post| question(post, own_case)).collect();
            for answer in context.ask_each(Capability::FollowUp, today, questions).await? {
                let cited = Output::PrivilegedVisible.clauses(policy, &answer);
                let said = Output::PrivilegedVisible.value(policy, &answer);
                match said.and_then(|value| value.as_bool()) {
                    Reading::Known(true) => {
                        let scope = if own_case { own(context, readable) } else { readable };
                        return Ok(Self { scope: Some(scope), clauses: cited });
                    }
                    Reading::Known(false) => clauses = cited,
                    Reading::NoRule | Reading::Unknown | Reading::Conflicting => is_refused = false,
                }
            }
        }
        Ok(match is_refused {
            true => Self { scope: None, clauses },
            false => Self { scope: permitted, clauses: Vec::new() },
        })
    }
}

fn question(post: &Code, own_case: bool) -> Facts {
    let mut sheet = FactSheet::default();
    sheet
        .code(fact::READER_ROLE, Some(post))
        .answer(fact::OWN_CASE, Some(own_case))
        .answer(fact::PRIVILEGED, Some(true));
    sheet.into_facts()
}

/// The cases of a scope that are allocated to the caller or to their teams.
fn own(context: &CouncilContext, readable: CaseScope) -> CaseScope {
    let CaseScope { all, worker, teams, hidden, .. } = readable;
    let worker = worker.or_else(|| all.then(|| context.caller.actor.id.clone()));
    CaseScope { worker, teams, hidden, ..CaseScope::default() }
}
