//! Which cases a caller may see, and the one filter that applies this to a query.

use crate::ids::CaseId;

/// The cases that a caller may see; every list and look-up is limited to them. A case is in scope if any field includes it and it
/// is not in `hidden`.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct CaseScope {
    pub all: bool,
    pub worker: Option<String>,
    pub teams: Vec<String>,
    pub cases: Vec<CaseId>,
    /// Restricted cases to which the caller has no access, and cases from which they are excluded.
    pub hidden: Vec<CaseId>,
}

impl CaseScope {
    #[must_use]
    pub fn all() -> Self {
        Self { all: true, ..Self::default() }
    }

    /// Whether every case of the council is in scope.
    #[must_use]
    pub fn is_whole_council(&self) -> bool {
        self.all && self.hidden.is_empty()
    }
}

/// Restricts a boxed query to a [`CaseScope`].
///
/// With `case: column` the query is on records that belong to a case; without it, on `cases` itself.
#[macro_export]
macro_rules! within_scope {
    ($query:ident, $council:expr, $scope:expr) => {
        $crate::within_scope!($query, $council, $scope, case: $crate::schema::cases::id)
    };
    ($query:ident, $council:expr, $scope:expr, case: $case:expr) => {{
        use ::diesel::{BoolExpressionMethods as _, CombineDsl as _, NullableExpressionMethods as _};
        use $crate::schema::cases;
        if !$scope.all {
            let scoped = ::diesel::alias!(cases as scoped);
            let of_council = || {
                scoped
                    .filter(scoped.field(cases::council).eq($council.as_str()))
                    .select(scoped.field(cases::id).nullable())
            };
            // Each part uses an index. With `OR` in one query, SQLite would read every case of the council.
            // A comparison with null is never true, so an empty member of the scope adds no cases.
            let own = of_council()
                .filter(scoped.field(cases::social_worker).eq(&$scope.worker))
                .union_all(of_council().filter(scoped.field(cases::team).eq_any(&$scope.teams)))
                .union_all(of_council().filter(scoped.field(cases::id).eq_any(&$scope.cases)));
            $query = $query.filter($case.nullable().eq_any(own));
        }
        if !$scope.hidden.is_empty() {
            $query = $query.filter($case.is_null().or($case.ne_all(&$scope.hidden)));
        }
    }};
}
