//! The administrator's task to appoint the chair of a panel that is going to sit. In strict mode a chair's access follows from that.

use chrono::NaiveDate;
use permanence_core::contract::code::task::APPOINT_CHAIR;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, PANEL_CHAIR};
use permanence_core::rulebook::Policy;
use permanence_core::tasks::{A_WEEK, Closer, Returns, SERVER, SUBJECT};
use permanence_service::codes::{in_sentence, label};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::Conn;
use serde_json::json;

use super::store::panels_sitting_from;
use crate::follow_ups::engine::{self, Lock, own_work};
use crate::follow_ups::record::{Verdict, Wanted};
use crate::follow_ups::service::{Draft, Origin};
use crate::follow_ups::store::actions_with_code;
use crate::members::record::PanelMember;
use crate::panel_file::record::{PanelFile, Part};

pub(super) async fn settle(context: &CouncilContext) -> Result<(), ServiceError> {
    let (today, council) = (context.services.today(), &context.caller.council);
    let Some(posts) = context.services.chair_posts(council) else { return Ok(()) };
    let panels = async |conn: &mut Conn| panels_sitting_from(conn, council, today).await;
    let tasks = async |conn: &mut Conn| actions_with_code(conn, council, APPOINT_CHAIR).await;
    let (panels, tasks) = context.read(async |conn, _| conn.both(panels, tasks).await).await?;
    let (file, mut wanted) =
        (PanelFile::default().fetch(context, [Part::Terms]).await?, Vec::new());
    for panel in panels {
        let is_chair = |it: &&PanelMember| {
            it.panel == *panel && it.person_ref.is_some() && posts.has(&panel, it.role.as_str())
        };
        let ends: Option<Vec<NaiveDate>> =
            file.terms.iter().filter(is_chair).map(|it| it.to_on).collect();
        let Some(last) = ends.map(|it| it.into_iter().max()).filter(|last| *last < Some(today))
        else {
            continue;
        };
        let policy = context.policy(today)?;
        let mut members = policy.panel(Some(&panel)).into_iter().flat_map(|it| &it.members);
        let post = members.find(|it| posts.has(&panel, it.role.as_str()));
        let post = post.map_or(PANEL_CHAIR, |it| it.role.as_str());
        wanted.extend(task(policy, &panel, post, last, today));
    }
    let mut plan = engine::plan(tasks, context.services.now());
    plan.want(&wanted, |_| Some(Verdict::Complete { on: today, by: SERVER.to_owned() }));
    engine::settle(own_work(context), Lock::Claims(today), plan.changes()).await.map(drop)
}

/// `last` is the last day of the last chair.
fn task(
    policy: &Policy,
    panel: &str,
    post: &str,
    last: Option<NaiveDate>,
    today: NaiveDate,
) -> Option<Wanted> {
    let until_then = match last {
        Some(_) => "no chair can read its papers before a sitting",
        None => {
            "everyone who signs in as a panel chair can read its papers and minutes, and no chair of it can read the weekly list"
        }
    };
    let text = format!(
        "{}: appoint its chair, in a post such as {}, and give the user id with which they sign in. Until then, {until_then}.",
        label(policy, panel),
        in_sentence(&label(policy, post))
    );
    let mut draft =
        Draft::own(APPOINT_CHAIR, PANEL_ADMINISTRATOR, today.checked_add_days(A_WEEK)?)?;
    draft.details.insert(SUBJECT.to_owned(), json!(panel));
    draft.details.insert("role".to_owned(), json!(post));
    let mut task = draft
        .saying(text)
        .done_by("appointMember")
        .wanted(Origin::default())
        .returning(Returns::UnlessCancelled);
    (task.ended_by, task.since) = (Some(Closer::Server), last);
    task.updates_details = true;
    Some(task)
}
