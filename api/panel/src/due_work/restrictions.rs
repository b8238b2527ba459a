//! Gives the head of service tasks to check the cases that imports have restricted.
//! The tasks only count the cases and name no child, because people without access to them can list the tasks too.

use std::collections::BTreeMap;

use chrono::{Days, NaiveDate};
use permanence_cases::protections::causes::{RestrictionCause, is_waiting};
use permanence_cases::protections::store_causes::restricted_by_imports;
use permanence_cases::record::{Case, CaseStatus};
use permanence_core::tasks::{Closer, ComesBack, SERVER};
use permanence_core::weekly::long_date;
use permanence_service::rights::Role;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::{Conn, StoreError};

use crate::tasks::engine::{self, Lock, Tally};
use crate::tasks::record::{CHECK_IMPORTED, CHECK_WAITING, Verdict, WantedTask};
use crate::tasks::service::{Draft, Origin};
use crate::tasks::store::actions_with_code;

/// How long a case may await the list of restricted records before a task is created.
/// A fault that lasts a weekend creates none.
const WAIT: Days = Days::new(3);

/// Creates the tasks, and completes each one whose cases are all unrestricted again.
pub(super) async fn settle(context: &CouncilContext) -> Result<Tally, ServiceError> {
    let (council, today) = (&context.caller.council, context.services.today());
    let cases = async |conn: &mut Conn| restricted_by_imports(conn, council).await;
    let tasks = async |conn: &mut Conn| {
        let mut tasks = actions_with_code(conn, council, CHECK_WAITING).await?;
        tasks.extend(actions_with_code(conn, council, CHECK_IMPORTED).await?);
        Ok::<_, StoreError>(tasks)
    };
    let (cases, tasks) = context.read(async |conn, _| conn.both(cases, tasks).await).await?;
    let mut wanted = by_import(&cases, today);
    wanted.extend(waiting(&cases, today));
    let mut plan = engine::plan(tasks, context.services.now());
    plan.want(&wanted, |_| Some(Verdict::Complete { on: today, by: SERVER.to_owned() }));
    let mut tally = Tally::default();
    tally.settle(context, Lock::Claims(today), plan).await?;
    Ok(tally)
}

fn waiting(cases: &[Case], today: NaiveDate) -> Option<WantedTask> {
    let cases: Vec<&Case> = cases.iter().filter(|it| is_waiting(it)).collect();
    let is_open = |case: &&Case| case.status == CaseStatus::Open;
    let lacks_worker = |case: &&Case| is_open(case) && case.social_worker.is_none();
    let asked_on = |case: &&Case| {
        let on = case.restriction(RestrictionCause::AwaitingList)?.on;
        if lacks_worker(case) { Some(on) } else { on.checked_add_days(WAIT) }
    };
    let since = cases.iter().filter_map(asked_on).filter(|on| *on <= today).max()?;
    let text = format!(
        "New cases that stay restricted until the case system's list of restricted records clears them: {}. Children in care among them who have no social worker: {}. Their managers cannot see them. Ask your IT service to mend the list; the import's report says what is wrong. Until then, find them under the restricted cases, and lift the restriction of each one that the case system does not restrict.",
        cases.len(),
        cases.iter().copied().filter(lacks_worker).count()
    );
    // If only closed cases are left, no one is kept from working, so the task does not come back.
    let returns = if cases.iter().any(is_open) { ComesBack::AfterAWeek } else { ComesBack::Never };
    let task = task(CHECK_WAITING, "awaiting_list", text, today)?;
    Some(WantedTask { since: Some(since), returns, ..task })
}

fn by_import(cases: &[Case], today: NaiveDate) -> Vec<WantedTask> {
    let mut imports: BTreeMap<&String, (NaiveDate, usize)> = BTreeMap::new();
    for it in cases.iter().filter_map(|case| case.restriction(RestrictionCause::CaseSystem)) {
        if let Some(import) = &it.hidden_by_import {
            imports.entry(import).or_insert((it.on, 0)).1 += 1;
        }
    }
    let of_import = |(import, (on, count)): (&String, (NaiveDate, usize))| {
        let text = format!(
            "Cases that staff could open until the import of {} restricted them: {count}. They have left their managers' lists. Find them under the restricted cases by that day. Lift each restriction that is wrong, unless the case has another cause too, and complete this task.",
            long_date(on)
        );
        task(CHECK_IMPORTED, import, text, today)
    };
    imports.into_iter().filter_map(of_import).collect()
}

fn task(code: &str, subject: &str, text: String, today: NaiveDate) -> Option<WantedTask> {
    let mut draft = Draft::own(code, Role::HeadOfService.as_str(), today)?.saying(text);
    draft.details.subject = Some(subject.to_string());
    let task = draft.wanted(Origin::default());
    Some(WantedTask { ended_by: Some(Closer::Server), updates_details: true, ..task })
}
