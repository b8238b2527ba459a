//! Other systems: what they receive, what they read, and how they name the records.

mod calendars;
mod clients;
mod exports;
mod external_refs;
mod journey;
mod provider;
mod proxies;
mod webhooks;
