//! Loads the [`Accounts`] of an [`Owner`]: what the audit log shows about other users, such as who can chair or has never signed in.
//! A task can pass to the caller if those users cannot do it.

use std::collections::BTreeSet;

use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_service::access::chairs::THE_CHAIR;
use permanence_service::access::store_chairs::{BusinessOf, chairs as business};
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, SittingId};
use permanence_store::of_cases::distinct;

use super::owner::Owner;
use super::staff::Accounts;
use super::store_owner::{cases_with_personal_tasks, sittings_with_tasks_for};
use crate::panel_file::record::FilePart;
use crate::people::store_users::{people_without_account, roles_used};
use crate::posts::chair::Chair;
use crate::posts::holders::Candidate;

impl Owner<'_> {
    /// Adds who chaired the sittings. For an administrator, it also adds who has an account.
    pub(super) async fn with_accounts(
        self,
        context: &CouncilContext,
        sittings: Option<Vec<SittingId>>,
        is_administrator: bool,
    ) -> Result<Self, ServiceError> {
        let without_administrator = self.without_administrator(context).await?;
        let (sittings, cases) = match sittings {
            Some(own) => (own, self.file.case_ids().to_vec()),
            None => {
                let read = context.read(async |conn, council| {
                    let sittings = sittings_with_tasks_for(conn, council, &THE_CHAIR).await?;
                    let cases = cases_with_personal_tasks(conn, council, None).await?;
                    Ok::<_, StoreError>((sittings, cases))
                });
                read.await?
            }
        };
        let file = self.file.for_sittings(sittings);
        let file = file
            .read(context, [FilePart::Sittings, FilePart::Attendance, FilePart::Agendas])
            .await?;
        let mut chairs = Vec::new();
        for (id, sitting) in &file.sittings {
            let id = *id;
            chairs.extend(Chair::approving(self.policy, &file, sitting, self.today).successors);
            for item in file.agenda(id).iter().map(|it| Some(it.id)).chain([None]) {
                chairs.extend(Chair::in_file(self.policy, &file, Some(id), item).named);
            }
        }
        let (posts, now) =
            (context.services.chair_posts(&context.caller.council), context.services.now());
        let read = context.work().list(async move |conn, caller| {
            let chaired =
                business(conn, &caller.council, &posts, BusinessOf::Cases(&cases), now).await?;
            let mut accounts =
                Accounts { business: chaired, without_administrator, ..Accounts::default() };
            for person in distinct(chairs) {
                let roles = roles_used(conn, &caller.council, &person).await?;
                accounts.heads.extend(roles.contains(&Role::HeadOfService).then(|| person.clone()));
                if roles.iter().any(|it| !reach(*it, Right::PanelDecide).is_none()) {
                    accounts.chairs.insert(person);
                }
            }
            if is_administrator {
                accounts.missing = people_without_account(conn, &caller.council).await?;
            }
            Ok::<_, StoreError>(accounts)
        });
        let recorded = file.people.iter().filter_map(|it| it.reference.as_deref());
        let people = recorded.filter(|_| is_administrator).map(|it| Candidate::in_file(&file, it));
        Ok(Self { accounts: Accounts { people: people.collect(), ..read.await? }, file, ..self })
    }

    /// The loaded cases from which a panel administrator is excluded. They are read only for a head of service.
    pub(super) async fn without_administrator(
        &self,
        context: &CouncilContext,
    ) -> Result<BTreeSet<CaseId>, ServiceError> {
        let (mut cases, is_head) =
            (BTreeSet::new(), self.me.roles.contains(Role::HeadOfService.as_str()));
        for (id, guard) in self.file.guards.iter().filter(|_| is_head) {
            for person in guard.current().filter(|it| it.excluded).map(|it| &it.person) {
                let record = self.file.person(person);
                if record.is_some_and(|it| it.has_left(self.today)) {
                    continue;
                }
                let is_recorded =
                    record.is_some_and(|it| it.roles.iter().any(|it| *it == *PANEL_ADMINISTRATOR));
                let used =
                    context.read(async |conn, council| roles_used(conn, council, person).await);
                if is_recorded || used.await?.contains(&Role::PanelAdministrator) {
                    cases.insert(*id);
                }
            }
        }
        Ok(cases)
    }
}
