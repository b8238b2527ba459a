//! The feed, webhooks and the sending of mail.

mod feed;
mod mail_sending;
mod panel_changes;
mod proxies;
mod units;
mod webhooks;
