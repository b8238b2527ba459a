//! The caller, as described by the token.

use std::collections::{BTreeMap, BTreeSet};
use std::sync::LazyLock;

use permanence_core::CouncilCode;

use super::{Right, Role, matrix};

/// The reach of each role, in the order of the permissions.
static REACHES: LazyLock<BTreeMap<Role, Vec<Reach>>> = LazyLock::new(|| {
    let of = |role: Role| Right::ALL.iter().map(|right| matrix::reach(role, *right)).collect();
    Role::ALL.iter().map(|role| (*role, of(*role))).collect()
});

/// An authenticated caller.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Principal {
    pub issuer: String,
    /// Permanent id of the caller at the issuer; never an email address.
    pub subject: String,
    pub councils: BTreeSet<CouncilCode>,
    pub roles: BTreeSet<Role>,
    /// Name of the claim from which the roles were read.
    pub roles_claim: String,
    /// Teams of the caller, by the council's own names.
    pub teams: BTreeSet<String>,
}

/// The cases covered by a permission. Several roles are combined.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Reach {
    /// All cases of the council.
    pub council: bool,
    /// Cases allocated to the caller.
    pub own: bool,
    /// Cases of the caller's teams.
    pub teams: bool,
    /// Cases on sittings of which the caller is a member.
    pub sittings: bool,
}

impl Reach {
    pub const NONE: Self = Self { council: false, own: false, teams: false, sittings: false };
    pub const COUNCIL: Self = Self { council: true, ..Self::NONE };
    pub const OWN: Self = Self { own: true, ..Self::NONE };
    /// Cases allocated to the caller or to one of their teams.
    pub const TEAMS: Self = Self { own: true, teams: true, ..Self::NONE };
    pub const SITTINGS: Self = Self { sittings: true, ..Self::NONE };

    #[must_use]
    pub fn and(self, other: Self) -> Self {
        Self {
            council: self.council || other.council,
            own: self.own || other.own,
            teams: self.teams || other.teams,
            sittings: self.sittings || other.sittings,
        }
    }

    /// Whether no cases are covered, so that the caller does not have the permission.
    pub fn is_none(self) -> bool {
        self == Self::NONE
    }
}

impl Principal {
    /// The cases covered by a permission for this caller.
    pub fn reach(&self, right: Right) -> Reach {
        let of_roles = self.roles.iter().filter_map(|role| REACHES.get(role)?.get(right as usize));
        of_roles.fold(Reach::NONE, |all, reach| all.and(*reach))
    }

    /// [`Self::reach`] for every permission, in one pass over the roles.
    pub fn reaches(&self) -> Vec<(Right, Reach)> {
        let mut all: Vec<_> = Right::ALL.iter().map(|right| (*right, Reach::NONE)).collect();
        for of_role in self.roles.iter().filter_map(|role| REACHES.get(role)) {
            for ((_, reach), more) in all.iter_mut().zip(of_role) {
                *reach = reach.and(*more);
            }
        }
        all
    }
}
