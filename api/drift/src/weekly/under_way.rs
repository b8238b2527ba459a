//! The next step of a row follows the work that is under way: write the report, sign it, book it, wait for the sitting.

use chrono::NaiveDate;
use permanence_cases::child::Child;
use permanence_cases::facts::reports::CurrentReport;
use permanence_core::Code;
use permanence_core::contract::code::postpones;
use permanence_core::contract::record::{Record, RecordKind, day};
use permanence_core::rulebook::Policy;
use permanence_core::weekly::{Reason, long_date};

/// The type of request with which an exception report goes to a panel.
const REPORT: &str = "exception_report";

/// Replaces the step that a rule names, if it has been taken. The reasons themselves stay.
pub(super) fn follow(reasons: &mut [Reason], child: &Child, policy: &Policy, as_of: NaiveDate) {
    let reports = child.current_reports(as_of);
    for reason in reasons {
        let report = reports.iter().find(|it| reason.code == *it.code);
        let requests = policy.requests_to_book(&reason.clauses, Some(&reason.matter));
        if let Some(report) = report.filter(|it| it.awaits.is_some()) {
            reason.next_step =
                format!("Sign the exception report of {}.", long_date(report.written_on));
            reason.owner.clone_from(&report.awaits);
        } else if let Some(on) = booked_for(child, requests, as_of)
            && (report.is_some() || requests.iter().all(|it| *it != *REPORT))
        {
            reason.next_step =
                format!("Wait for the panel on {}: the child is booked.", long_date(on));
        } else if let Some(report) = report.filter(|it| it.is_signed_off)
            && requests.iter().any(|it| *it == *REPORT)
        {
            reason.next_step = after_signing(report, child, policy, as_of);
        }
    }
}

fn is_request(record: &Record, request: &str) -> bool {
    record.text("requestType") == Some(request)
}

/// The day of the next sitting that has the child on its list for one of these requests.
fn booked_for(child: &Child, requests: &[Code], as_of: NaiveDate) -> Option<NaiveDate> {
    let bookings = child.records_of(RecordKind::Booking).map(|it| &it.record);
    let listed = bookings.filter(|it| it.date <= as_of && it.text("status") == Some("listed"));
    let own = listed.filter(|it| requests.iter().any(|request| is_request(it, request.as_str())));
    own.filter_map(|it| day(it.members.get("panelDate")?)).filter(|on| *on >= as_of).min()
}

fn after_signing(
    report: &CurrentReport,
    child: &Child,
    policy: &Policy,
    as_of: NaiveDate,
) -> String {
    let settles = |it: &&Record| {
        let outcome = it.text("outcome").and_then(|code| Code::new(code).ok());
        is_request(it, REPORT)
            && (report.written_on..=as_of).contains(&it.date)
            && outcome.is_some_and(|it| !postpones(policy.dictionary(), &it))
    };
    let decisions = child.records_of(RecordKind::Decision).map(|it| &it.record);
    match decisions.filter(settles).map(|it| it.date).max() {
        Some(on) => format!(
            "Carry out what the panel decided on {}, or ask a manager to accept the delay.",
            long_date(on)
        ),
        None => {
            format!("Book the exception report of {} on the panel.", long_date(report.written_on))
        }
    }
}
