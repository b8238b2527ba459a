//! The life cycles of bookings, papers, decisions, minutes, tasks and exception reports. Each has one table of its states and the
//! moves between them.
//!
//! A server changes a state only by a move of its table. A move that the table does not contain is impossible, so a new
//! state or move is added here and nowhere else.

use std::fmt::Debug;

mod booking;
mod decision;
mod exception_report;
mod minutes;
mod paper;
mod task;

pub use booking::{BookingMove, BookingState};
pub use decision::{DecisionMove, DecisionState};
pub use exception_report::{ExceptionReportMove, ExceptionReportState};
pub use minutes::{MinutesMove, MinutesState};
pub use paper::{PaperMove, PaperState};
pub use task::{TaskMove, TaskState};

/// A row of a table: the move, the states in which it is possible, and the state after it.
pub type Row<S> = (<S as LifeCycle>::Move, &'static [S], S);

/// Draws the table of a life cycle as a state diagram in the language of Mermaid.
#[must_use]
pub fn drawn<S: LifeCycle + Debug>() -> String
where
    S::Move: Debug,
{
    let mut lines = vec!["stateDiagram-v2".to_owned(), format!("    [*] --> {:?}", S::FIRST)];
    for (made, from, to) in S::TABLE {
        lines.extend(from.iter().map(|from| format!("    {from:?} --> {to:?} : {made:?}")));
    }
    lines.join("\n") + "\n"
}

/// The states of a record, with the moves between them.
pub trait LifeCycle: Copy + Eq + 'static {
    /// What can happen to the record.
    type Move: Copy + Eq + 'static;

    /// The state of a new record.
    const FIRST: Self;

    /// Every move, once.
    const TABLE: &'static [Row<Self>];

    /// The state after a move; `None` if the move is not possible in this state.
    #[must_use]
    fn after(self, wanted: Self::Move) -> Option<Self> {
        let row = Self::TABLE.iter().find(|(made, ..)| *made == wanted)?;
        row.1.contains(&self).then_some(row.2)
    }

    /// Whether a move is possible in this state.
    #[must_use]
    fn allows(self, wanted: Self::Move) -> bool {
        self.after(wanted).is_some()
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use std::collections::BTreeSet;

    use proptest::collection::vec;
    use proptest::sample::select;
    use proptest::test_runner::TestRunner;

    use super::*;

    /// The states that a record can reach, with the moves that led to each.
    fn reached<S: LifeCycle + Debug>() -> BTreeSet<String>
    where
        S::Move: Debug,
    {
        let moves: Vec<S::Move> = S::TABLE.iter().map(|(made, ..)| *made).collect();
        let mut seen = BTreeSet::from([format!("{:?}", S::FIRST)]);
        let mut runner = TestRunner::deterministic();
        let seen_by_all = std::cell::RefCell::new(&mut seen);
        runner
            .run(&vec(select(moves), 0..12), |walk| {
                let mut state = S::FIRST;
                for wanted in walk {
                    let (_, from, to) = S::TABLE.iter().find(|(made, ..)| *made == wanted).unwrap();
                    let after = state.after(wanted);
                    assert_eq!(after, from.contains(&state).then_some(*to), "{state:?} {wanted:?}");
                    // A refused move changes nothing.
                    state = after.unwrap_or(state);
                    seen_by_all.borrow_mut().insert(format!("{state:?}"));
                }
                Ok(())
            })
            .unwrap();
        seen
    }

    fn each_move_is_in_the_table_once<S: LifeCycle>() {
        for (index, (made, from, _)) in S::TABLE.iter().enumerate() {
            assert!(!S::TABLE.iter().skip(index + 1).any(|(other, ..)| other == made));
            assert!(!from.is_empty());
        }
    }

    #[test]
    fn any_sequence_of_moves_leads_only_to_states_of_the_table() {
        each_move_is_in_the_table_once::<BookingState>();
        each_move_is_in_the_table_once::<TaskState>();
        each_move_is_in_the_table_once::<DecisionState>();
        each_move_is_in_the_table_once::<PaperState>();
        each_move_is_in_the_table_once::<MinutesState>();
        each_move_is_in_the_table_once::<ExceptionReportState>();
        let texts = |states: &[&str]| states.iter().map(ToString::to_string).collect();
        let bookings: BTreeSet<String> =
            texts(&["Listed", "RemovedFromList", "Deferred", "Withdrawn", "Decided"]);
        assert_eq!(reached::<BookingState>(), bookings);
        let follow_ups: BTreeSet<String> = texts(&["Open", "Completed", "Cancelled"]);
        assert_eq!(reached::<TaskState>(), follow_ups);
        let decisions: BTreeSet<String> = texts(&["InForce", "Withdrawn"]);
        assert_eq!(reached::<DecisionState>(), decisions);
        assert_eq!(reached::<PaperState>(), texts(&["Received", "Withdrawn"]));
        let minutes: BTreeSet<String> = texts(&["Draft", "Approved", "Distributed", "Superseded"]);
        assert_eq!(reached::<MinutesState>(), minutes);
        let reports: BTreeSet<String> =
            texts(&["AwaitingSignatures", "SignedOff", "NoSignatureRule"]);
        assert_eq!(reached::<ExceptionReportState>(), reports);
    }

    #[test]
    fn only_a_listed_case_is_decided_and_nothing_follows_a_withdrawal() {
        for state in [
            BookingState::RemovedFromList,
            BookingState::Deferred,
            BookingState::Withdrawn,
            BookingState::Decided,
        ] {
            assert!(!state.allows(BookingMove::Decide), "{state:?}");
        }
        for (made, ..) in BookingState::TABLE {
            assert!(!BookingState::Withdrawn.allows(*made), "{made:?}");
        }
        for (made, ..) in DecisionState::TABLE {
            assert!(!DecisionState::Withdrawn.allows(*made), "{made:?}");
        }
    }
}
