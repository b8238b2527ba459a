//! The children who are overdue.

mod board;
mod child_page;
mod exception_reports;
mod first_morning;
mod invented;
mod kept_findings;
mod known_findings;
mod lives;
mod report_corrections;
mod trackers;
mod weekly;
