//! The table of roles and permissions.

use super::Reach;

macro_rules! rights {
    ($($name:ident = $text:literal, $who:literal;)*) => {
        /// A permission; each operation requires one, as its scope.
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
        pub enum Right { $(#[doc = $who] $name,)* }

        impl Right {
            /// All values.
            pub const ALL: &'static [Self] = &[$(Self::$name,)*];

            /// Name, as in `security` in the API description.
            pub fn as_str(self) -> &'static str { match self { $(Self::$name => $text,)* } }

            /// Short description.
            pub fn about(self) -> &'static str { match self { $(Self::$name => $who,)* } }
        }

        /// Permissions as types, for the signatures of handlers.
        pub mod scope {
            $(
                #[doc = $who]
                #[derive(Debug, Clone, Copy)]
                pub struct $name;

                impl super::Scope for $name {
                    const RIGHT: super::Right = super::Right::$name;
                }
            )*
        }
    };
}

rights! {
    PolicyRead = "policy.read", "read policies and code lists, and evaluate policy questions";
    CasesRead = "cases.read", "read cases and their care history";
    CasesWrite = "cases.write", "create, change and close cases";
    CasesExport = "cases.export", "export everything that is held on a child";
    PanelRead = "panel.read", "read sittings, bookings, attendance and decisions";
    PanelBook = "panel.book", "book a case for a sitting, submit its papers, and withdraw it";
    PanelManage = "panel.manage", "schedule sittings, record attendance, and move bookings";
    PanelDecide = "panel.decide", "decide in one's own name, correct decisions, and defer bookings";
    PanelRecord = "panel.record", "record a recommendation, a decision, a ratification or the override of a removal, also on behalf of the person who made it";
    ActionsWrite = "actions.write", "complete the actions, letters and records that follow from a decision";
    FormsRead = "forms.read", "read submitted forms";
    FormsWrite = "forms.write", "submit forms and change them";
    LegalAdvice = "legal.write", "record legal advice";
    PrivilegedRead = "minutes.privileged.read", "read legally privileged minutes and advice";
    ExceptionsRead = "exceptions.read", "read due dates and findings for individual children";
    ExceptionsWrite = "exceptions.write", "write and sign exception reports on overdue children";
    ExceptionsAccept = "exceptions.accept", "accept a delay until a review date, and confirm that unusual records are right";
    TrackersWrite = "trackers.write", "add children to trackers, move them between sections, and record reports on them";
    ReportsRead = "reports.read", "read aggregated figures without personal data";
    ReportsMonthly = "reports.monthly", "read the council's figures for whole months, with small numbers hidden";
    ExceptionsCount = "exceptions.count", "count overdue children; it follows from each of `reports.read` and `exceptions.read`";
    ImportsRead = "imports.read", "read imports and their reports";
    ImportsWrite = "imports.write", "import returns and other data from the council's systems";
    AuditRead = "audit.read", "read the audit log";
    EventsRead = "events.read", "follow changes to the council's records, without their content";
    WebhooksManage = "webhooks.manage", "register addresses that receive each change";
    AccessManage = "access.manage", "restrict cases, and decide who has access to them";
    RetentionManage = "retention.manage", "place and release holds, which stop the removal of data";
    RecordsRedact = "records.redact", "ask for the removal of wrong data or a whole case, and approve the request of another person";
}

impl Right {
    /// The error message for a caller who lacks this permission.
    #[must_use]
    pub fn refusal(self) -> String {
        let about = self.about().split(';').next().unwrap_or_default();
        format!("None of your roles has the permission {}, which lets you {about}.", self.as_str())
    }

    /// Whether this permission gives access to the records of individual children, so that restricted cases must be hidden.
    pub fn is_about_children(self) -> bool {
        !matches!(
            self,
            Self::PolicyRead
                | Self::ReportsRead
                | Self::ReportsMonthly
                | Self::ExceptionsCount
                | Self::AuditRead
                | Self::WebhooksManage
                | Self::AccessManage
        )
    }

    /// Whether this permission only reads a case, so that emergency access and a loan for reading include it.
    pub fn is_for_emergencies(self) -> bool {
        matches!(
            self,
            Self::CasesRead
                | Self::PanelRead
                | Self::FormsRead
                | Self::PrivilegedRead
                | Self::ExceptionsRead
        )
    }
}

/// Role of a caller at their council.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, serde::Deserialize)]
#[serde(rename_all = "snake_case")]
pub enum Role {
    /// Is responsible for cases.
    SocialWorker,
    /// Leads a team of social workers.
    TeamManager,
    /// Reviews the plans of looked-after children.
    IndependentReviewingOfficer,
    /// Chairs the panel.
    PanelChair,
    /// Sits on the panel.
    PanelMember,
    /// Prepares and minutes the panel.
    PanelAdministrator,
    /// Advises the panel on law.
    LegalAdviser,
    /// Is responsible for a service.
    HeadOfService,
    /// Works with aggregated figures, without access to individual cases.
    PerformanceAnalyst,
    /// The council's case management system.
    IntegrationClient,
    /// Reviews the audit trail.
    Auditor,
    /// Maintains the council's policy, without access to individual cases.
    CouncilOfficer,
    /// Imports the council's data and reads the weekly list, with access to individual cases.
    DataAnalyst,
    /// Answers the requests of data subjects, and looks after retention and disposal.
    DataProtectionOfficer,
}

impl Role {
    /// All values.
    pub const ALL: &'static [Self] = &[
        Self::SocialWorker,
        Self::TeamManager,
        Self::IndependentReviewingOfficer,
        Self::PanelChair,
        Self::PanelMember,
        Self::PanelAdministrator,
        Self::LegalAdviser,
        Self::HeadOfService,
        Self::PerformanceAnalyst,
        Self::IntegrationClient,
        Self::Auditor,
        Self::CouncilOfficer,
        Self::DataAnalyst,
        Self::DataProtectionOfficer,
    ];

    /// Code.
    pub fn as_str(self) -> &'static str {
        match self {
            Self::SocialWorker => "social_worker",
            Self::TeamManager => "team_manager",
            Self::IndependentReviewingOfficer => "independent_reviewing_officer",
            Self::PanelChair => "panel_chair",
            Self::PanelMember => "panel_member",
            Self::PanelAdministrator => "panel_administrator",
            Self::LegalAdviser => "legal_adviser",
            Self::HeadOfService => "head_of_service",
            Self::PerformanceAnalyst => "performance_analyst",
            Self::IntegrationClient => "integration_client",
            Self::Auditor => "auditor",
            Self::CouncilOfficer => "council_officer",
            Self::DataAnalyst => "data_analyst",
            Self::DataProtectionOfficer => "data_protection_officer",
        }
    }

    /// The role with this code.
    pub fn parse(code: &str) -> Option<Self> {
        Self::ALL.iter().copied().find(|role| role.as_str() == code)
    }
}

/// The cases covered by a permission for a role. A permission missing from the table is denied. `Limits` narrows a chair to
/// [their business](crate::access::chairs).
pub fn reach(role: Role, right: Right) -> Reach {
    if right == Right::ExceptionsCount {
        let own = reach(role, Right::ExceptionsRead);
        return if own.is_none() { reach(role, Right::ReportsRead) } else { own };
    }
    rights_of(role).iter().find(|(held, _)| *held == right).map_or(Reach::NONE, |(_, reach)| *reach)
}

fn rights_of(role: Role) -> &'static [(Right, Reach)] {
    use Right::*;
    const ALL: Reach = Reach::COUNCIL;
    const OWN: Reach = Reach::OWN;
    const TEAM: Reach = Reach::TEAMS;
    const SEAT: Reach = Reach::SITTINGS;
    match role {
        Role::SocialWorker => &[
            (PolicyRead, ALL),
            (CasesRead, OWN),
            (CasesWrite, OWN),
            (PanelRead, OWN),
            (PanelBook, OWN),
            (FormsRead, OWN),
            (FormsWrite, OWN),
            (ActionsWrite, OWN),
            (ExceptionsRead, OWN),
            (ExceptionsWrite, OWN),
        ],
        Role::TeamManager => &[
            (PolicyRead, ALL),
            (CasesRead, TEAM),
            (CasesWrite, TEAM),
            (PanelRead, TEAM),
            (PanelBook, TEAM),
            (FormsRead, TEAM),
            (FormsWrite, TEAM),
            (ActionsWrite, TEAM),
            (ExceptionsRead, TEAM),
            (ExceptionsWrite, TEAM),
            (ExceptionsAccept, TEAM),
            (TrackersWrite, TEAM),
            (ReportsRead, ALL),
        ],
        Role::IndependentReviewingOfficer => &[
            (PolicyRead, ALL),
            (CasesRead, ALL),
            (PanelRead, ALL),
            (FormsRead, ALL),
            (FormsWrite, ALL),
            (ExceptionsRead, ALL),
            (ReportsRead, ALL),
        ],
        Role::PanelChair => &[
            (PolicyRead, ALL),
            (CasesRead, SEAT),
            (PanelRead, ALL),
            (PanelManage, ALL),
            (PanelDecide, ALL),
            (PanelRecord, ALL),
            (FormsRead, ALL),
            (FormsWrite, ALL),
            (ActionsWrite, ALL),
            (PrivilegedRead, SEAT),
            (ExceptionsRead, ALL),
            (ReportsRead, ALL),
        ],
        Role::PanelMember => {
            &[(PolicyRead, ALL), (CasesRead, SEAT), (PanelRead, SEAT), (FormsRead, SEAT)]
        }
        Role::PanelAdministrator => &[
            (PolicyRead, ALL),
            (CasesRead, ALL),
            (CasesWrite, ALL),
            (PanelRead, ALL),
            (PanelBook, ALL),
            (PanelManage, ALL),
            (PanelRecord, ALL),
            (FormsRead, ALL),
            (FormsWrite, ALL),
            (LegalAdvice, ALL),
            (ActionsWrite, ALL),
            (ExceptionsRead, ALL),
            (ExceptionsWrite, ALL),
            (ExceptionsAccept, ALL),
            (TrackersWrite, ALL),
            (ReportsRead, ALL),
        ],
        Role::LegalAdviser => &[
            (PolicyRead, ALL),
            (CasesRead, ALL),
            (PanelRead, ALL),
            (FormsRead, ALL),
            (FormsWrite, ALL),
            (LegalAdvice, ALL),
            (PrivilegedRead, ALL),
        ],
        Role::HeadOfService => &[
            (PolicyRead, ALL),
            (CasesRead, ALL),
            (CasesWrite, ALL),
            (PanelRead, ALL),
            (PanelBook, ALL),
            (PanelManage, ALL),
            (PanelDecide, ALL),
            (PanelRecord, ALL),
            (FormsRead, ALL),
            (FormsWrite, ALL),
            (ActionsWrite, ALL),
            (PrivilegedRead, ALL),
            (ExceptionsRead, ALL),
            (ExceptionsWrite, ALL),
            (ExceptionsAccept, ALL),
            (TrackersWrite, ALL),
            (ReportsRead, ALL),
            (ImportsRead, ALL),
            (WebhooksManage, ALL),
            (AccessManage, ALL),
            (CasesExport, ALL),
            (RetentionManage, ALL),
            (RecordsRedact, ALL),
        ],
        Role::PerformanceAnalyst => &[(PolicyRead, ALL), (ReportsRead, ALL), (ReportsMonthly, ALL)],
        Role::IntegrationClient => &[
            (PolicyRead, ALL),
            (CasesRead, ALL),
            (CasesWrite, ALL),
            (PanelRead, ALL),
            (PanelBook, ALL),
            (FormsRead, ALL),
            (FormsWrite, ALL),
            (ActionsWrite, ALL),
            (ExceptionsRead, ALL),
            (ExceptionsWrite, ALL),
            (ExceptionsAccept, ALL),
            (TrackersWrite, ALL),
            (ReportsRead, ALL),
            (ImportsRead, ALL),
            (ImportsWrite, ALL),
            (EventsRead, ALL),
            (WebhooksManage, ALL),
        ],
        Role::Auditor => &[(PolicyRead, ALL), (AuditRead, ALL), (ReportsRead, ALL)],
        Role::CouncilOfficer => &[(PolicyRead, ALL), (ReportsRead, ALL)],
        Role::DataAnalyst => &[
            (PolicyRead, ALL),
            (CasesRead, ALL),
            (PanelRead, ALL),
            (FormsRead, ALL),
            (ExceptionsRead, ALL),
            (ReportsRead, ALL),
            (ImportsRead, ALL),
            (ImportsWrite, ALL),
        ],
        Role::DataProtectionOfficer => &[
            (PolicyRead, ALL),
            (CasesRead, ALL),
            (CasesExport, ALL),
            (PanelRead, ALL),
            (FormsRead, ALL),
            (PrivilegedRead, ALL),
            (ExceptionsRead, ALL),
            (AuditRead, ALL),
            (RetentionManage, ALL),
            (RecordsRedact, ALL),
        ],
    }
}

/// A permission as a type.
pub trait Scope: 'static {
    /// The permission.
    const RIGHT: Right;
    /// A role that may call the operation for all cases without having the permission. The handler decides what it may do.
    const OR_ROLE: Option<Role> = None;
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_permission_has_a_role_and_only_policy_read_has_all() {
        for right in Right::ALL {
            let holders = Role::ALL.iter().filter(|role| !reach(**role, *right).is_none()).count();
            assert!(holders > 0, "{}", right.as_str());
            assert!(*right == Right::PolicyRead || holders < Role::ALL.len(), "{}", right.as_str());
        }
    }

    #[test]
    fn reporting_roles_cannot_read_cases() {
        for role in [Role::PerformanceAnalyst, Role::CouncilOfficer, Role::Auditor] {
            for right in [
                Right::CasesRead,
                Right::PanelRead,
                Right::FormsRead,
                Right::ExceptionsRead,
                Right::PrivilegedRead,
            ] {
                assert!(reach(role, right).is_none(), "{} {}", role.as_str(), right.as_str());
            }
        }
    }

    /// The preview of a redaction shows where a text occurs, also in privileged records, so the role must be allowed to read
    /// them.
    #[test]
    fn a_role_that_redacts_reads_every_kind_of_record() {
        for role in Role::ALL.iter().filter(|role| !reach(**role, Right::RecordsRedact).is_none()) {
            for right in Right::ALL.iter().filter(|right| right.is_for_emergencies()) {
                assert!(!reach(*role, *right).is_none(), "{} {}", role.as_str(), right.as_str());
            }
        }
    }

    #[test]
    fn roles_are_parsed_by_code() {
        assert!(Role::ALL.iter().all(|role| Role::parse(role.as_str()) == Some(*role)));
        assert_eq!(Role::parse("caretaker"), None);
    }
}
