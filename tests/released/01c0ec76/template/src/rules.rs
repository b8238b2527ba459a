//! The rules that data cannot express. `permanence_plugin::typed` has the questions and answers of each subject.

use permanence_plugin::typed::{Attendance, Outcome, Quorum, Values};

/// ANY-QUORUM-01: a share of the members must be present, rounded up.
pub fn share_of_members(attendance: &Attendance, values: &Values) -> Outcome<Quorum> {
    let needed = (attendance.seats() * values.number("percent")?).div_ceil(100);
    let present = attendance.members_present()?;
    if present >= needed {
        return Ok(Quorum::Met);
    }
    Ok(Quorum::NotMet(format!("The panel needs {needed} members, and has {present}.")))
}
