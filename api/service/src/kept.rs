//! Holds the caches that the subject crates keep for each council. A council's caches are dropped when its rules are replaced or
//! memory is short.

use std::any::{Any, TypeId};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::time::Instant;

use permanence_core::CouncilCode;

/// A lock that can be held while a request waits for the database.
pub type Lock<T> = tokio::sync::Mutex<T>;

type Shared = Arc<dyn Any + Send + Sync>;

/// For each council, one cache of each type. The subject crates define the types, and each cache has its own lock, so no council
/// waits for another.
#[derive(Debug, Default)]
pub struct CouncilCaches {
    councils: Mutex<HashMap<CouncilCode, Values>>,
}

#[derive(Debug, Default)]
struct Values {
    used_at: Option<Instant>,
    by_type: HashMap<TypeId, Shared>,
}

impl CouncilCaches {
    /// The council's value of this type, which begins as the default.
    pub fn of<T: Default + Send + Sync + 'static>(&self, council: &CouncilCode) -> Arc<T> {
        let mut councils = self.councils();
        let values = councils.entry(council.clone()).or_default();
        values.used_at = Some(Instant::now());
        let value =
            values.by_type.entry(TypeId::of::<T>()).or_insert_with(|| Arc::new(T::default()));
        Arc::clone(value).downcast().unwrap_or_default()
    }

    /// Drops the caches of the council that has been idle longest, unless it is the only council. A running request keeps the
    /// caches that it uses.
    pub fn drop_idlest(&self) -> Option<CouncilCode> {
        let mut councils = self.councils();
        let idlest = councils.iter().min_by_key(|(_, values)| values.used_at);
        let council = idlest.filter(|_| councils.len() > 1)?.0.clone();
        let values = councils.remove(&council);
        // The lock is released first, so that no request waits while the memory is freed.
        drop(councils);
        drop(values);
        Some(council)
    }

    fn councils(&self) -> MutexGuard<'_, HashMap<CouncilCode, Values>> {
        self.councils.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

#[cfg(test)]
mod tests {
    use std::sync::OnceLock;

    use super::*;

    #[test]
    fn councils_are_dropped_in_the_order_of_their_last_use() {
        let kept = CouncilCaches::default();
        let [north, east, west] =
            ["north", "east", "west"].map(|code| CouncilCode::new(code).expect("a code"));
        for council in [&north, &east, &west, &north] {
            kept.of::<OnceLock<()>>(council).get_or_init(|| ());
        }
        let dropped: Vec<_> = std::iter::from_fn(|| kept.drop_idlest()).collect();
        assert_eq!(dropped, [east.clone(), west]);
        assert!(kept.of::<OnceLock<()>>(&north).get().is_some());
        assert!(kept.of::<OnceLock<()>>(&east).get().is_none());
    }
}
