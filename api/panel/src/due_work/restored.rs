//! The task by which the head of service learns that the destruction log has put protections back.

use chrono::TimeDelta;
use itertools::Itertools as _;
use permanence_cases::protections::access::service::RESTRICT;
use permanence_cases::protections::returned::{APPLY_LOG, LOG_ACTOR};
use permanence_core::tasks::Returns;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::Conn;
use permanence_store::audit::{AuditFilter, audit_list};
use serde_json::json;

use crate::follow_ups::engine::{self, Lock, own_work};
use crate::follow_ups::record::{CHECK_RESTORED, FollowUpState};
use crate::follow_ups::service::{Draft, Origin};
use crate::follow_ups::store::actions_with_code;

/// The field of the task's details with the position of the last change that it is about.
const POSITION: &str = "position";
/// An older change is no news, such as one from before an upgrade.
const NEWS_FOR: TimeDelta = TimeDelta::days(14);
const MAX_CHANGES: i64 = 1_000;

const TEXT: &str = "The server has put back restrictions, exclusions, holds or revocations that this database lacked. A restore lost them, or someone tried them on a copy. Check the cases that this task lists and the council's holds, lift what is wrong, and complete this task.";

/// Creates the task, or adds the latest changes to the open one.
pub async fn settle(context: &CouncilContext) -> Result<(), ServiceError> {
    let (council, today) = (&context.caller.council, context.services.today());
    let filter = AuditFilter {
        actor: Some(LOG_ACTOR.to_owned()),
        operations: vec![APPLY_LOG.to_owned(), RESTRICT.to_owned()],
        ..AuditFilter::default()
    };
    let changes =
        async |conn: &mut Conn| audit_list(conn, council, &filter, None, true, MAX_CHANGES).await;
    let tasks = async |conn: &mut Conn| actions_with_code(conn, council, CHECK_RESTORED).await;
    let (mut changes, tasks) =
        context.read(async |conn, _| conn.both(changes, tasks).await).await?;
    let position = |is_open: bool| {
        let own = tasks.iter().filter(|it| (it.status == FollowUpState::Open) == is_open);
        own.filter_map(|it| it.details.get(POSITION)?.as_i64()).max()
    };
    let (checked, asked, now) = (position(false), position(true), context.services.now());
    changes.retain(|it| {
        Some(it.seq) > checked && (asked.is_some() || it.occurred_at + NEWS_FOR > now)
    });
    let last = changes.first().map(|it| it.seq).filter(|it| Some(*it) > asked);
    let draft = Draft::own(CHECK_RESTORED, Role::HeadOfService.as_str(), today);
    let Some((last, mut draft)) = last.zip(draft) else { return Ok(()) };
    let cases = changes.iter().filter_map(|it| it.case_id).unique().collect_vec();
    draft
        .details
        .extend([(POSITION.to_owned(), json!(last)), ("caseIds".to_owned(), json!(cases))]);
    let wanted = draft.saying(TEXT).wanted(Origin::default()).returning(Returns::AtOnce);
    let mut plan = engine::plan(tasks, now);
    plan.want(&[wanted], |_| None);
    engine::settle(own_work(context), Lock::Claims(today), plan.changes()).await.map(drop)
}
