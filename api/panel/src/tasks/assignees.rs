//! Lists the staff to whom a child's task can be assigned, and warns of an assignee who cannot see the child.
//! Assigning a task gives no access to its case, so such a person would never see the task.

use itertools::Itertools as _;
use permanence_cases::record::Case;
use permanence_cases::views_warnings::RecordWarning;
use permanence_core::contract::code::{SOCIAL_WORKER, TEAM_MANAGER};
use permanence_service::codes::{in_sentence, label};
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, ServiceError};

use super::own::is_own;
use super::owner::{Owner, TodoList};
use super::record::Task;
use super::staff::Staff;
use crate::panel_file::record::PanelFile;
use crate::people::record::Person;
use crate::people::store_users::roles_used;

/// The maximum number of people whom a warning names as still having the task.
const MAX_NAMED: usize = 3;

/// A person who works on a case.
pub(super) struct Colleague {
    pub person: Person,
    pub post: String,
    pub is_cover: bool,
}

/// The recorded staff whom a case names, the managers of its team, and those who cover for them. Each can open it today.
pub(super) async fn colleagues(
    context: &CouncilContext,
    case: &Case,
) -> Result<Vec<Colleague>, ServiceError> {
    let owner = Owner::without_accounts(context, PanelFile::of_cases([case.id])).await?;
    let staff = owner.list().staff;
    let claims = staff.file.claims(case.id).iter();
    let named = claims.filter(|it| it.sitting_id.is_none() && it.holds_on(staff.today));
    let named = named.map(|it| (it.person.as_str(), it.post.as_str(), it.is_cover));
    let managers = staff.file.people.iter().filter(|it| manages(it, &recorded_roles(it), case));
    let managers = managers.filter_map(|it| Some((it.reference.as_deref()?, TEAM_MANAGER, false)));
    let all = named.chain(managers).filter(|(id, ..)| staff.can_work(id, Some(case)));
    let all = all.sorted_by_key(|(_, post, is_cover)| {
        (*post != SOCIAL_WORKER, *post != TEAM_MANAGER, *post, *is_cover)
    });
    let colleague = |(id, post, is_cover): (&str, &str, bool)| {
        Some(Colleague { person: staff.file.person(id)?.clone(), post: post.to_owned(), is_cover })
    };
    Ok(all.unique_by(|(id, ..)| *id).filter_map(colleague).collect())
}

/// A warning if the records do not show that the assignee of a task can see its child. It says who has the task instead.
pub(super) async fn warnings(
    context: &CouncilContext,
    task: &Task,
    case: Option<&Case>,
) -> Result<Vec<RecordWarning>, ServiceError> {
    let Some((id, case)) = task.assignee_id.zip(case) else { return Ok(Vec::new()) };
    let owner = Owner::for_all_staff(context, case, task.sitting_id).await?;
    let list = owner.list();
    let Some(person) = list.staff.file.people.iter().find(|it| it.id == id) else {
        return Ok(Vec::new());
    };
    let mut roles = recorded_roles(person);
    if let Some(user) = person.reference.clone() {
        let used = context.read(async move |conn, council| roles_used(conn, council, &user).await);
        roles.extend(used.await?);
    }
    if sees(list.staff, person, &roles, case) {
        return Ok(Vec::new());
    }
    let name = &person.name;
    // If no role is on record, the warning is cautious, because the person's token may still give them access.
    let cause = match roles.is_empty() && person.reference.is_some() {
        true => format!(
            "The records do not show that {name} can open this case, so they may never see the task."
        ),
        false => format!("{name} cannot open this case, so they will not see the task."),
    };
    Ok(vec![RecordWarning {
        code: "assignee_cannot_see_case".to_owned(),
        message: format!("{cause} {}", keepers(&list, task, case)).chars().take(500).collect(),
        next_step: "Give the task to one of the child's staff, arrange cover for the social worker's leave, or ask the head of service to lend the case.".to_owned(),
    }])
}

fn recorded_roles(person: &Person) -> Vec<Role> {
    person.roles.iter().filter_map(|it| Role::parse(it.as_str())).collect()
}

fn manages(person: &Person, roles: &[Role], case: &Case) -> bool {
    case.team.is_some()
        && person.team == case.team
        && roles.iter().any(|it| reach(*it, Right::PanelRead).teams)
}

fn sees(staff: Staff<'_>, person: &Person, roles: &[Role], case: &Case) -> bool {
    let Some(user) = person.reference.as_deref() else { return false };
    let is_lent = staff.file.guards.get(&case.id).is_some_and(|it| it.loan(user).is_some());
    staff.is_available(user, Some(case))
        && (is_lent
            || staff.surely_sees(user, Some(case))
            || manages(person, roles, case)
            || roles.iter().any(|it| staff.covers(*it, user, Some(case))))
}

/// Who else has a task on their own list, as a sentence.
fn keepers(list: &TodoList<'_>, task: &Task, case: &Case) -> String {
    let TodoList { policy, staff, .. } = *list;
    let others = staff.accounts.people.iter().filter(|me| {
        me.record.as_ref().is_some_and(|it| {
            Some(it.id) != task.assignee_id && sees(staff, it, &recorded_roles(it), case)
        }) && TodoList { policy, staff, me }.has(task, Some(case))
    });
    let names = others.filter_map(|it| Some(it.record.as_ref()?.name.as_str())).collect_vec();
    let has_lost = task.assignee_id.is_some_and(|id| staff.has_lost(id, case));
    let who = match task.responsible_role.as_ref().filter(|_| is_own(task) || has_lost) {
        _ if (1..=MAX_NAMED).contains(&names.len()) => names.join(" and "),
        _ if list.is_stranded(task, Some(case)) => "the panel administrator".to_owned(),
        Some(post) => format!("the {}", in_sentence(&label(policy, post.as_str()))),
        None => return "No one else has it on their list.".to_owned(),
    };
    format!("It is on the list of {who}.")
}
