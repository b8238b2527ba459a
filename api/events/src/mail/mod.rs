//! Sends the e-mails that `permanence_panel::mail` finds due.
//!
//! Mail reuses the queue of webhooks: its deliveries and its claim are stored under a disabled webhook with a fixed id.
//! After a crash a message may be sent again, with the same `Message-ID`.

mod mailer;
pub mod mime;
mod smtp;
mod token;
mod worker;

pub use mailer::Mailer;
pub use worker::{MailTotals, send_due, send_forever};
