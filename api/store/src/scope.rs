//! Which cases a caller may see, and the one filter that applies this to a query.

use crate::ids::CaseId;

/// The cases that a caller may see; every list and look-up starts from it. The members add up, without the hidden cases.
#[derive(Debug, Clone, PartialEq, Eq, Default)]
pub struct CaseScope {
    pub all: bool,
    pub worker: Option<String>,
    pub teams: Vec<String>,
    /// Cases booked on sittings that this person attends, without an end. Only released code sets it.
    pub person: Option<String>,
    pub cases: Vec<CaseId>,
    /// Restricted cases to which the caller has no access, and cases from which they are excluded.
    pub hidden: Vec<CaseId>,
}

impl CaseScope {
    #[must_use]
    pub fn all() -> Self {
        Self { all: true, ..Self::default() }
    }

    /// Whether no case of the council is outside it.
    #[must_use]
    pub fn is_whole_council(&self) -> bool {
        self.all && self.hidden.is_empty()
    }
}

/// Restricts a boxed query to a [`CaseScope`].
///
/// - `case: column` is for records that belong to a case. A seat at any sitting of the case covers them.
/// - `case: column, sitting: column` is for records of one sitting. Only a seat at that sitting covers them, also without a case.
/// - Without a column, the query is on `cases` itself.
#[macro_export]
macro_rules! within_scope {
    ($query:ident, $council:expr, $scope:expr) => {
        $crate::within_scope!(@apply $query, $scope, cases::id,
            $crate::within_scope!(@is_own $scope).or(cases::id.eq_any($crate::within_scope!(@heard $council, $scope))));
    };
    ($query:ident, $council:expr, $scope:expr, case: $case:expr) => {
        $crate::within_scope!(@apply $query, $scope, $case,
            $case.eq_any($crate::within_scope!(@own $council, $scope).select(cases::id))
                .or($case.eq_any($crate::within_scope!(@heard $council, $scope))));
    };
    ($query:ident, $council:expr, $scope:expr, case: $case:expr, sitting: $sitting:expr) => {
        $crate::within_scope!(@apply $query, $scope, $case, {
            let own = $crate::within_scope!(@own $council, $scope).select(cases::id.nullable());
            let seats = attendance::table
                .filter(attendance::council.eq($council.as_str()))
                .filter(attendance::person_ref.eq(&$scope.person))
                .select(attendance::sitting_id.nullable());
            $case.nullable().eq_any(own).or($sitting.nullable().eq_any(seats))
        });
    };
    (@apply $query:ident, $scope:expr, $case:expr, $covered:expr) => {{
        #[allow(unused_imports, reason = "each form needs some of them")]
        use {
            ::diesel::{BoolExpressionMethods as _, JoinOnDsl as _, NullableExpressionMethods as _},
            $crate::schema::{attendance, bookings, cases},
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
    (@own $council:expr, $scope:expr) => {
        cases::table.filter(cases::council.eq($council.as_str())).filter($crate::within_scope!(@is_own $scope))
    };
    (@heard $council:expr, $scope:expr) => {
        bookings::table
            .inner_join(attendance::table.on(attendance::council.eq(bookings::council).and(attendance::sitting_id.eq(bookings::sitting_id))))
            .filter(bookings::council.eq($council.as_str()))
            .filter(attendance::person_ref.eq(&$scope.person))
            .select(bookings::case_id)
    };
}
