//! Callers, their roles, and the permissions that follow from them.

pub mod matrix;
mod principal;

pub use matrix::{Right, Role, Scope, reach, scope};
pub use principal::{Principal, Reach};

/// The permissions and roles of a caller, without the cases that they cover.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub struct Rights {
    permissions: u32,
    roles: u32,
}

impl Rights {
    /// The permissions that follow from the roles of a caller.
    #[must_use]
    pub fn of(principal: &Principal) -> Self {
        let held = principal.reaches().into_iter().filter(|(_, reach)| !reach.is_none());
        Self {
            permissions: held.fold(0, |all, (right, _)| all | bit(right)),
            roles: principal.roles.iter().fold(0, |all, role| all | role_bit(*role)),
        }
    }

    #[must_use]
    pub fn has(self, right: Right) -> bool {
        self.permissions & bit(right) != 0
    }

    /// Whether `panel.manage` comes only from the role of a chair, who may not give anyone a post.
    #[must_use]
    pub fn manages_only_as_chair(self) -> bool {
        let manages =
            |role: &&Role| self.has_role(**role) && !reach(**role, Right::PanelManage).is_none();
        Role::ALL.iter().filter(manages).eq([&Role::PanelChair])
    }

    #[must_use]
    pub fn has_role(self, role: Role) -> bool {
        self.roles & role_bit(role) != 0
    }
}

const fn bit(right: Right) -> u32 {
    1 << (right as u32)
}

const fn role_bit(role: Role) -> u32 {
    1 << (role as u32)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_permission_has_its_own_bit() {
        assert!(Right::ALL.len() <= 32 && Role::ALL.len() <= 32);
        let all = Right::ALL.iter().fold(0, |all, right| all | bit(*right));
        assert_eq!(all.count_ones() as usize, Right::ALL.len());
    }

    #[test]
    fn all_permissions_at_once_have_the_reach_that_the_table_gives_the_roles() {
        for (one, other) in itertools::iproduct!(Role::ALL, Role::ALL) {
            let principal = Principal {
                issuer: String::new(),
                subject: String::new(),
                councils: [].into(),
                roles: [*one, *other].into(),
                roles_claim: String::new(),
                teams: [].into(),
            };
            let both = |right: &Right| (*right, reach(*one, *right).and(reach(*other, *right)));
            assert_eq!(principal.reaches(), Right::ALL.iter().map(both).collect::<Vec<_>>());
        }
    }
}
