//! The task by which the head of service learns of each emergency access, and reviews it.

use chrono::Days;
use permanence_core::tasks::A_WEEK;
use permanence_core::weekly::long_date;
use permanence_service::access::record::CaseAccess;
use permanence_service::fact_sheet::local_day;
use permanence_service::rights::Role;

use super::ChildFile;
use crate::tasks::record::{CHECK_ACCESS, WantedTask};
use crate::tasks::service::{Draft, Origin};

/// Older access gets no task, so an upgrade does not ask about past years.
const RECENT: Days = Days::new(28);

/// One task for each recent emergency access. It is created once, and stays open until a person closes it.
pub(super) fn wanted(file: &ChildFile<'_>) -> Vec<WantedTask> {
    let taken = file.panel.guards.get(&file.case.id).into_iter().flat_map(|it| it.emergencies());
    let since = file.today.checked_sub_days(RECENT);
    let recent = taken.filter(|it| Some(local_day(it.created_at)) >= since);
    recent.filter_map(|it| task(file, it)).collect()
}

fn task(file: &ChildFile<'_>, access: &CaseAccess) -> Option<WantedTask> {
    let on = local_day(access.created_at);
    let text = format!(
        "{} took emergency access to this case on {}. Read their reason in the list of access to cases. Complete this task if it was right; if not, exclude them first.",
        file.panel.person(&access.person).map_or(&access.person, |it| &it.name),
        long_date(on)
    );
    let mut draft =
        Draft::own(CHECK_ACCESS, Role::HeadOfService.as_str(), on.checked_add_days(A_WEEK)?)?;
    draft.details.subject = Some(access.id.to_string());
    Some(draft.saying(text).done_by("completeTask").wanted(Origin::from(file.case)))
}
