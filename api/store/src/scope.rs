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
    ($query:ident, $scope:expr) => {
        $crate::within_scope!(@apply $query, $scope, cases::id, $crate::within_scope!(@is_own $scope));
    };
    ($query:ident, $council:expr, $scope:expr, case: $case:expr) => {
        $crate::within_scope!(@apply $query, $scope, $case, {
            let own = cases::table.filter(cases::council.eq($council.as_str())).filter($crate::within_scope!(@is_own $scope));
            $case.nullable().eq_any(own.select(cases::id.nullable()))
        });
    };
    (@apply $query:ident, $scope:expr, $case:expr, $covered:expr) => {{
        #[allow(unused_imports, reason = "each form needs some of them")]
        use {
            ::diesel::{BoolExpressionMethods as _, NullableExpressionMethods as _},
            $crate::schema::cases,
        };
        if !$scope.all {
            $query = $query.filter($covered);
        }
        if !$scope.hidden.is_empty() {
            $query = $query.filter($case.is_null().or($case.ne_all(&$scope.hidden)));
        }
    }};
    // A comparison with null is never true, so an empty member of the scope adds no cases.
    (@is_own $scope:expr) => {
        cases::social_worker.eq(&$scope.worker).or(cases::team.eq_any(&$scope.teams)).or(cases::id.eq_any(&$scope.cases))
    };
}
