//! Which cases a caller may see, as a query filter for `cases` and for all tables that refer to a case.

/// Whether a row of `cases` is the caller's own: as its social worker, through one of their teams, or by its id. A comparison
/// with null is never true, so an empty member of the scope adds no cases.
macro_rules! is_own {
    ($scope:expr) => {{
        use $crate::store::schema::cases;
        cases::social_worker
            .eq(&$scope.worker)
            .or(cases::team.eq_any(&$scope.teams))
            .or(cases::id.eq_any(&$scope.cases))
    }};
}

/// The caller's own cases.
macro_rules! own_cases {
    ($council:expr, $scope:expr) => {{
        use $crate::store::schema::cases;
        cases::table
            .filter(cases::council.eq($council.as_str()))
            .filter($crate::cases::store_scope::is_own!($scope))
    }};
}

/// The ids of the cases on sittings that the caller attends.
macro_rules! cases_on_own_sittings {
    ($council:expr, $scope:expr) => {{
        use $crate::store::schema::{attendance, bookings};
        bookings::table
            .inner_join(
                attendance::table.on(attendance::council
                    .eq(bookings::council)
                    .and(attendance::sitting_id.eq(bookings::sitting_id))),
            )
            .filter(bookings::council.eq($council.as_str()))
            .filter(attendance::person_ref.eq(&$scope.person))
            .select(bookings::case_id)
    }};
}

/// The caller's attendance at sittings.
macro_rules! own_seats {
    ($council:expr, $scope:expr) => {{
        use $crate::store::schema::attendance;
        attendance::table
            .filter(attendance::council.eq($council.as_str()))
            .filter(attendance::person_ref.eq(&$scope.person))
    }};
}

/// Restricts a boxed query on a table with `case_id` to the cases of a scope.
macro_rules! within_reach {
    ($query:ident, $case_id:expr, $council:expr, $scope:expr) => {
        if !$scope.all {
            use $crate::store::schema::cases;
            let own = $crate::cases::store_scope::own_cases!($council, $scope).select(cases::id);
            let on_sittings = $crate::cases::store_scope::cases_on_own_sittings!($council, $scope);
            $query = $query.filter($case_id.eq_any(own).or($case_id.eq_any(on_sittings)));
        }
        if !$scope.hidden.is_empty() {
            $query = $query.filter($case_id.ne_all(&$scope.hidden));
        }
    };
}

pub(crate) use {cases_on_own_sittings, is_own, own_cases, own_seats, within_reach};
