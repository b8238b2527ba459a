//! What the audit log shows about users: who has worked in the service, and in which roles.

use std::collections::BTreeSet;

use diesel::dsl::{exists, not};
use diesel::prelude::*;
pub(crate) use permanence_cases::store_users::roles_used;
use permanence_core::CouncilCode;
use permanence_core::panel::FollowUpKind::{self, Action, Distribution, Letter, Record};
use permanence_core::panel::TaskState;
use permanence_service::rights::{Right, Role, reach};
use permanence_store::schema::{audit_events, cases, follow_ups, people};
use permanence_store::{Conn, StoreError, load};

/// The recorded people and the social workers with open tasks who have never worked in a role that has a list of tasks.
pub(crate) async fn people_without_account(
    conn: &mut Conn,
    council: &CouncilCode,
) -> Result<BTreeSet<String>, StoreError> {
    let roles: Vec<&str> = Role::ALL
        .iter()
        .filter(|it| !reach(**it, Right::PanelRead).is_none())
        .map(|it| it.as_str())
        .collect();
    let events = || {
        audit_events::table
            .filter(audit_events::council.eq(council.as_str()))
            .filter(audit_events::actor_role.eq_any(&roles))
    };
    let recorded: Vec<Option<String>> = load!(
        conn,
        people::table
            .filter(people::council.eq(council.as_str()))
            .filter(not(exists(
                events().filter(audit_events::actor.nullable().eq(people::reference))
            )))
            .select(people::reference)
    )?;
    let with_task = || {
        follow_ups::table
            .filter(follow_ups::council.eq(council.as_str()))
            .filter(
                follow_ups::kind
                    .eq_any([Action, Letter, Record, Distribution].map(FollowUpKind::as_str)),
            )
            .filter(follow_ups::status.eq(TaskState::Open.as_str()))
            .select(follow_ups::case_id)
    };
    let workers: Vec<Option<String>> = load!(
        conn,
        cases::table
            .filter(cases::council.eq(council.as_str()))
            .filter(cases::id.nullable().eq_any(with_task()))
            .filter(not(exists(
                events().filter(audit_events::actor.nullable().eq(cases::social_worker))
            )))
            .select(cases::social_worker)
            .distinct()
    )?;
    Ok(recorded.into_iter().chain(workers).flatten().collect())
}
