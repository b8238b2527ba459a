//! The parts of a caller's access that a list of cases cannot express: the records that are sealed for them, their business as a
//! chair, and whom they cover for.

use std::sync::Arc;

use permanence_store::CaseScope;
use permanence_store::ids::SittingId;

use super::Limits;
use super::chairs::Chairing;
use super::cover::Covering;
use super::is_in_scope;
use super::sealed::Seal;
use crate::records::Case;

/// There is no `Default`, so that code which builds a caller has to state what they may see.
#[derive(Debug, Clone)]
pub struct CallerAccess {
    pub seal: Seal,
    /// `None` unless the caller is a chair whose role does not cover every case.
    pub chairing: Option<Arc<Chairing>>,
    pub(super) covering: Covering,
    /// The cases that the caller can open. Their permission for a panel's records can cover more cases than these.
    readable: CaseScope,
}

impl CallerAccess {
    /// For the server itself, from which nothing is sealed.
    #[must_use]
    pub fn of_server() -> Self {
        Self { seal: Seal::nothing(), readable: CaseScope::all(), ..Self::unread() }
    }

    /// For a user whose limits have not been read. Everything counts as sealed until [`Work::seal`](crate::Work::seal) reads it.
    #[must_use]
    pub fn unread() -> Self {
        Self {
            seal: Seal::unknown(),
            chairing: None,
            covering: Covering::default(),
            readable: CaseScope::default(),
        }
    }

    /// Adds the limits of a further permission that the same request uses.
    #[must_use]
    pub fn and(&self, limits: &Limits) -> Self {
        Self {
            seal: self.seal.and(&limits.sealed),
            chairing: limits.chairing.clone().or_else(|| self.chairing.clone()),
            covering: self.covering.and(&limits.claims),
            readable: self.readable.clone(),
        }
    }

    /// Sets the cases that the caller can open.
    #[must_use]
    pub fn opening(self, readable: CaseScope) -> Self {
        Self { readable, ..self }
    }

    /// Whether the caller can open a case, and so may see which people it names.
    #[must_use]
    pub fn opens(&self, case: &Case) -> bool {
        is_in_scope(&self.readable, case)
    }

    /// Whether the caller's business as a chair includes a record that has no case: a record of this sitting, or with `None` one
    /// of the whole council.
    #[must_use]
    pub fn chairs(&self, sitting: Option<SittingId>) -> bool {
        self.chairing.as_ref().is_some_and(|it| it.has(sitting))
    }

    #[must_use]
    pub fn is_appointed_chair(&self) -> bool {
        self.chairing.as_ref().is_some_and(|it| it.is_in_office())
    }
}

impl From<&Limits> for CallerAccess {
    fn from(limits: &Limits) -> Self {
        Self::of_server().opening(CaseScope::default()).and(limits)
    }
}

#[cfg(test)]
mod tests {
    use permanence_store::ids::CaseId;

    use super::*;

    fn hides(access: &CallerAccess) -> [bool; 3] {
        let (seal, case_id) = (&access.seal, CaseId::generate());
        [
            seal.hides(case_id.untyped()),
            seal.hides_note(case_id, "A note."),
            seal.up_to(case_id).is_some(),
        ]
    }

    #[test]
    fn everything_is_sealed_until_the_limits_are_read() {
        let limits = Limits::default();
        assert_eq!(hides(&CallerAccess::from(&limits)), [false; 3]);
        assert_eq!(hides(&CallerAccess::unread()), [true; 3]);
        assert_eq!(hides(&CallerAccess::unread().and(&limits)), [true; 3]);
    }

    #[test]
    fn a_further_permission_does_not_free_a_chair_from_their_business() {
        let of_chair = Limits { chairing: Some(Arc::default()), ..Limits::default() };
        assert!(CallerAccess::from(&of_chair).and(&Limits::default()).chairing.is_some());
    }
}
