//! The demo's summary of one council's weekly list.

use std::io::Write;

use super::json::{at, text};
use crate::Failure;
use crate::staff::Staff;

/// Number of rows printed for each council.
const MAX_SHOWN: usize = 3;

/// Prints the children who wait longest.
pub(super) async fn print(
    staff: &Staff,
    council: &str,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let page =
        staff.get(&format!("/overdue-children?list=waiting_longest&limit={MAX_SHOWN}")).await?;
    let [waiting, checked, overdue, soon] = ["/waitingLongest", "/checked", "/overdue", "/dueSoon"]
        .map(|it| at(at(&page, "/summary"), it));
    writeln!(
        out,
        "{council}: of {checked} children, {waiting} wait too long, {overdue} are overdue, {soon} are due soon"
    )?;
    for (row, number) in at(&page, "/items").as_array().into_iter().flatten().zip(1..) {
        let [given, family, worker, team] =
            ["/givenName", "/familyName", "/socialWorker", "/team"].map(|it| text(row, it));
        let reason = at(row, "/reason");
        let [message, clause, step, owner] =
            ["/message", "/clauses/0", "/nextStep", "/responsibleRole"].map(|it| text(reason, it));
        writeln!(out, "  {number}. {given} {family}, age {} ({worker}, {team})", at(row, "/age"))?;
        writeln!(out, "     {message} [{clause}]")?;
        writeln!(out, "     Next, for the {}: {step}", owner.replace('_', " "))?;
    }
    Ok(writeln!(out)?)
}
