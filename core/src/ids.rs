//! The ids of records. `core` only compares and copies them; the program that stores the records chooses their types.

use std::fmt::Debug;

use serde::Serialize;
use serde::de::DeserializeOwned;

/// The id of a record.
pub trait Id: Copy + Eq + Debug + Serialize + DeserializeOwned {}

impl<T: Copy + Eq + Debug + Serialize + DeserializeOwned> Id for T {}

/// The type of id of each kind of record.
pub trait Ids: Clone + Eq + Debug {
    /// The id of a case.
    type Case: Id;
    /// The id of a sitting.
    type Sitting: Id;
    /// The id of a booking.
    type Booking: Id;
    /// The id of an item: bookings that are heard together.
    type Item: Id;
    /// The id of a person's attendance at a sitting.
    type Attendance: Id;
    /// The id of a member of a panel.
    type Member: Id;
    /// The id of a person.
    type Person: Id;
    /// The id of a decision.
    type Decision: Id;
    /// The id of a task.
    type Task: Id;
    /// The id of a record in another system.
    type External: Clone + Eq + Debug + Serialize + DeserializeOwned;
}
