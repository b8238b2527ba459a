//! The ids of records. `core` only compares and copies them; the program that stores the records chooses their types.

use std::fmt::Debug;

use serde::Serialize;
use serde::de::DeserializeOwned;

/// The id of a record.
pub trait Id: Copy + Eq + Debug + Serialize + DeserializeOwned {}

impl<T: Copy + Eq + Debug + Serialize + DeserializeOwned> Id for T {}

/// The type of id of each kind of record.
pub trait Ids: Clone + Eq + Debug {
    /// Of a child's case.
    type Case: Id;
    /// Of a sitting.
    type Sitting: Id;
    /// Of a booking.
    type Booking: Id;
    /// Of bookings that are heard together.
    type Item: Id;
    /// Of a person's attendance at a sitting.
    type Attendance: Id;
    /// Of a member of a panel.
    type Member: Id;
    /// Of a person.
    type Person: Id;
    /// Of a decision.
    type Decision: Id;
    /// Of a follow-up.
    type Task: Id;
    /// Of a record in another system.
    type External: Clone + Eq + Debug + Serialize + DeserializeOwned;
}
