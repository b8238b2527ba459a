//! What the subjects keep in memory about each council, until its rules are replaced.

use std::any::{Any, TypeId};
use std::collections::HashMap;
use std::sync::{Arc, Mutex, PoisonError};

use permanence_core::CouncilCode;

/// A lock that can be held while a request waits for the database.
pub type Lock<T> = tokio::sync::Mutex<T>;

type Shared = Arc<dyn Any + Send + Sync>;

/// One value of each type for each council. The types belong to the subjects, and each has its own lock, so no council waits
/// for another.
#[derive(Debug, Default)]
pub struct Kept {
    values: Mutex<HashMap<(CouncilCode, TypeId), Shared>>,
}

impl Kept {
    /// The council's value of this type, which begins as the default.
    pub fn of<T: Default + Send + Sync + 'static>(&self, council: &CouncilCode) -> Arc<T> {
        let mut values = self.values.lock().unwrap_or_else(PoisonError::into_inner);
        let key = (council.clone(), TypeId::of::<T>());
        let value = values.entry(key).or_insert_with(|| Arc::new(T::default()));
        Arc::clone(value).downcast().unwrap_or_default()
    }
}
