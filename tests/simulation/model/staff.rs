//! The callers. Each has one role.

use permanence_api::auth::Role;

#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Person {
    /// Workers with an even number are in one team, the others in another.
    Worker(u8),
    /// The manager of team 0 or 1.
    Manager(u8),
    Administrator,
    Head,
    Chair,
    /// Observes every sitting, and has no other work.
    Member,
    /// Has the role of a chair, and is appointed to no panel.
    OtherChair,
    /// Has that role too, and may have chaired a sitting.
    Deputy,
    /// Reads every unrestricted case, and a restricted one in an emergency.
    Analyst,
    /// Was the family finder of a child who was adopted long ago.
    Finder,
    /// Is lent each booked case for ten days.
    Inspector,
    /// Covers for the first worker in the first months, and for others at times.
    Locum,
    ReviewingOfficer,
    Lawyer,
    /// The job that syncs and imports.
    System,
    /// Opens and allocates cases, and keeps the records of restricted ones.
    Clerk,
    /// The data protection officer, through whom the invariants read every case.
    Officer,
    /// Approves redactions.
    SecondOfficer,
    /// In a pilot, holds this post and chairs in it.
    InChair(&'static str),
    /// In a pilot, holds this post and is a member of a panel.
    InSeat(&'static str),
}

/// Those who get access to every restricted case. They do not work with children, so they do not count as staff.
pub const TRUSTED: [Person; 3] = [Person::Clerk, Person::Officer, Person::SecondOfficer];

impl Person {
    pub fn role(self) -> Role {
        match self {
            Self::Worker(_) | Self::Locum | Self::Finder => Role::SocialWorker,
            Self::Manager(_) => Role::TeamManager,
            Self::Administrator | Self::Clerk => Role::PanelAdministrator,
            Self::Head => Role::HeadOfService,
            Self::Member | Self::Inspector | Self::InSeat(_) => Role::PanelMember,
            Self::Chair | Self::OtherChair | Self::Deputy | Self::InChair(_) => Role::PanelChair,
            Self::Analyst => Role::DataAnalyst,
            Self::ReviewingOfficer => Role::IndependentReviewingOfficer,
            Self::Lawyer => Role::LegalAdviser,
            Self::System => Role::IntegrationClient,
            Self::Officer | Self::SecondOfficer => Role::DataProtectionOfficer,
        }
    }

    pub fn post(self) -> &'static str {
        match self {
            Self::Lawyer => "local_authority_lawyer",
            Self::InChair(post) | Self::InSeat(post) => post,
            _ => self.role().as_str(),
        }
    }

    /// The subject of the token, such as `worker-1`.
    pub fn subject(self) -> String {
        format!("{self:?}").to_lowercase().replace('(', "-").replace([')', '"'], "")
    }

    pub fn team(self) -> Option<&'static str> {
        match self {
            Self::Worker(number) | Self::Manager(number) => {
                Some(["north", "south"][usize::from(number % 2)])
            }
            _ => None,
        }
    }
}
