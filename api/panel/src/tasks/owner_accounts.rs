//! Loads the [`Accounts`](super::staff::Accounts) of an [`Owner`]: what the audit log shows about other users, such as who can chair or has never signed in.
//! A task can pass to the caller if those users cannot do it.

use std::collections::BTreeSet;
use std::mem::take;

use permanence_core::contract::code::PANEL_ADMINISTRATOR;
use permanence_service::access::store_chairs::{BusinessOf, chairs as business};
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use permanence_store::ids::{CaseId, SittingId};
use permanence_store::of_cases::distinct;

use super::owner::Owner;
use crate::panel_file::record::FilePart;
use crate::people::store_users::{people_without_account, roles_used};
use crate::posts::chair::Chair;
use crate::posts::holders::Candidate;

impl Owner<'_> {
    /// Loads who can act as the chair for these sittings, and for the cases of the file.
    pub(super) async fn load_chairs(
        &mut self,
        context: &CouncilContext,
        sittings: Vec<SittingId>,
    ) -> Result<(), ServiceError> {
        self.accounts.without_administrator = self.without_administrator(context).await?;
        let parts = [FilePart::Sittings, FilePart::Attendance, FilePart::Agendas];
        self.file =
            take(&mut self.file).for_sittings(sittings.clone()).read(context, parts).await?;
        let (file, mut named) = (&self.file, Vec::new());
        for sitting in sittings.iter().filter_map(|id| file.sittings.get(id)) {
            named.extend(Chair::approving(self.policy, file, sitting, self.today).successors);
            for item in file.agenda(sitting.id).iter().map(|it| Some(it.id)).chain([None]) {
                named.extend(Chair::in_file(self.policy, file, Some(sitting.id), item).named);
            }
        }
        let mut named = distinct(named);
        named.retain(|it| self.accounts.asked.insert(it.clone()));
        let (cases, now) = (file.case_ids().to_vec(), context.services.now());
        let posts = context.services.chair_posts(&context.caller.council);
        let read = context.work().list(async move |conn, caller| {
            let (mut chairs, mut heads) = (BTreeSet::new(), BTreeSet::new());
            for person in named {
                let roles = roles_used(conn, &caller.council, &person).await?;
                heads.extend(roles.contains(&Role::HeadOfService).then(|| person.clone()));
                if roles.iter().any(|it| !reach(*it, Right::PanelDecide).is_none()) {
                    chairs.insert(person);
                }
            }
            let wanted = BusinessOf::Records(&cases, &sittings);
            let chaired = business(conn, &caller.council, &posts, wanted, now).await?;
            Ok::<_, StoreError>((chairs, heads, chaired))
        });
        let (chairs, heads, chaired) = read.await?;
        self.accounts.chairs.extend(chairs);
        self.accounts.heads.extend(heads);
        self.accounts.business = chaired;
        Ok(())
    }

    /// Loads all recorded people, and who has no account. An administrator gets the tasks that none of them can do.
    pub(super) async fn load_users(
        &mut self,
        context: &CouncilContext,
    ) -> Result<(), ServiceError> {
        let read =
            context.work().list(async |conn, it| people_without_account(conn, &it.council).await);
        self.accounts.missing = read.await?;
        let recorded = self.file.people.iter().filter_map(|it| it.reference.as_deref());
        self.accounts.people = recorded.map(|it| Candidate::in_file(&self.file, it)).collect();
        Ok(())
    }

    /// The loaded cases from which a panel administrator is excluded. They are read only for a head of service.
    async fn without_administrator(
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
