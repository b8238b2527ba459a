//! Gives the administrator a task to appoint a chair for each panel that has a coming sitting and no chair.
//! Without an appointment, a chair cannot read the papers before a sitting.

use chrono::NaiveDate;
use permanence_core::contract::code::task::APPOINT_CHAIR;
use permanence_core::contract::code::{PANEL_ADMINISTRATOR, PANEL_CHAIR};
use permanence_core::rulebook::Policy;
use permanence_core::tasks::{A_WEEK, Closer, ComesBack, SERVER};
use permanence_core::{Code, CouncilCode};
use permanence_service::access::chairs::ChairPosts;
use permanence_service::codes::{in_sentence, label};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{Conn, StoreError};
use serde_json::json;

use super::store::panels_sitting_from;
use crate::members::record::{MemberFilter, PanelMember};
use crate::members::store::panel_member_list;
use crate::panel_file::record::{FilePart, PanelFile};
use crate::tasks::engine::{self, Lock, Tally};
use crate::tasks::record::{Verdict, WantedTask};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::actions_with_code;

/// A panel has no appointed chair, now or to come.
struct Vacancy {
    /// The last day in office of the panel's last chair, if it has had one.
    since: Option<NaiveDate>,
}

/// The panels of a policy that have no appointed chair.
pub async fn panels_without_chair(
    conn: &mut Conn,
    council: &CouncilCode,
    policy: &Policy,
    today: NaiveDate,
) -> Result<Vec<Code>, StoreError> {
    let all = MemberFilter::default();
    let terms = panel_member_list(conn, council, &all, None, i64::from(i32::MAX)).await?;
    let (posts, panels) =
        (ChairPosts::of(policy), policy.rulebook.panels.iter().map(|it| &it.code));
    Ok(panels.filter(|it| vacancy(&terms, &posts, it.as_str(), today).is_some()).cloned().collect())
}

fn vacancy(
    terms: &[PanelMember],
    posts: &ChairPosts,
    panel: &str,
    today: NaiveDate,
) -> Option<Vacancy> {
    let is_chair = |member: &&PanelMember| {
        member.panel == *panel
            && member.person_ref.is_some()
            && posts.has(panel, member.role.as_str())
    };
    let ends: Vec<NaiveDate> =
        terms.iter().filter(is_chair).map(|it| it.to_on).collect::<Option<_>>()?;
    let since = ends.into_iter().max();
    (since < Some(today)).then_some(Vacancy { since })
}

pub(super) async fn settle(context: &CouncilContext) -> Result<Tally, ServiceError> {
    let (today, council) = (context.services.today(), &context.caller.council);
    let Ok(policy) = context.policy(today) else { return Ok(Tally::default()) };
    let posts = ChairPosts::of(policy);
    let panels = async |conn: &mut Conn| panels_sitting_from(conn, council, today).await;
    let tasks = async |conn: &mut Conn| actions_with_code(conn, council, APPOINT_CHAIR).await;
    let (panels, tasks) = context.read(async |conn, _| conn.both(panels, tasks).await).await?;
    let (file, mut wanted) =
        (PanelFile::default().fetch(context, [FilePart::Terms]).await?, Vec::new());
    for panel in panels {
        let Some(Vacancy { since: last }) = vacancy(&file.terms, &posts, &panel, today) else {
            continue;
        };
        let mut members = policy.panel(Some(&panel)).into_iter().flat_map(|it| &it.members);
        let post = members.find(|it| posts.has(&panel, it.role.as_str()));
        let post = post.map_or(PANEL_CHAIR, |it| it.role.as_str());
        wanted.extend(task(policy, &panel, post, last, today));
    }
    let mut plan = engine::plan(tasks, context.services.now());
    plan.want(&wanted, |_| Some(Verdict::Complete { on: today, by: SERVER.to_owned() }));
    let mut tally = Tally::default();
    tally.settle(context, Lock::Claims(today), plan).await?;
    Ok(tally)
}

/// The task for one panel. `last` is the last day in office of its last chair.
fn task(
    policy: &Policy,
    panel: &str,
    post: &str,
    last: Option<NaiveDate>,
    today: NaiveDate,
) -> Option<WantedTask> {
    let text = format!(
        "{}: appoint its chair, in a post such as {}, and give the user id with which they sign in. Until then, no chair can read its papers before a sitting.",
        label(policy, panel),
        in_sentence(&label(policy, post))
    );
    let mut draft =
        Draft::own(APPOINT_CHAIR, PANEL_ADMINISTRATOR, today.checked_add_days(A_WEEK)?)?;
    draft.details.subject = Some(panel.to_string());
    draft.details.other.insert("role".to_owned(), json!(post));
    let mut task = draft
        .saying(text)
        .done_by("appointMember")
        .wanted(Origin::default())
        .returning(ComesBack::UnlessCancelled);
    (task.ended_by, task.since) = (Some(Closer::Server), last);
    task.updates_details = true;
    Some(task)
}
