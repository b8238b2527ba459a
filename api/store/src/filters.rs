//! Optional filters for list queries.

use diesel::QueryDsl;
use diesel::query_dsl::methods::FilterDsl;

/// Optional conditions of a boxed query.
pub trait Filters: Sized {
    #[must_use]
    fn filter_if<P>(self, is_wanted: bool, condition: P) -> Self
    where
        Self: FilterDsl<P, Output = Self>,
    {
        self.filter_some(is_wanted.then_some(condition), |condition| condition)
    }

    /// Adds the condition on a value, if there is one.
    #[must_use]
    fn filter_some<T, P>(self, value: Option<T>, condition: impl FnOnce(T) -> P) -> Self
    where
        Self: FilterDsl<P, Output = Self>,
    {
        match value {
            Some(value) => FilterDsl::filter(self, condition(value)),
            None => self,
        }
    }
}

impl<Q: QueryDsl> Filters for Q {}
