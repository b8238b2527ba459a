//! Mail: hands the messages that `permanence_panel::mail` finds due to the mail server, through the queue of webhooks.
//!
//! Its claim and deliveries belong to a disabled webhook with a fixed id. After a crash a message may be sent again, with the
//! same `Message-ID`.

mod mailer;
pub mod mime;
mod smtp;
mod token;
mod worker;

pub use mailer::Mailer;
pub use worker::{Sent, send_due, send_forever};
