//! Faults that a server meets in production: nothing acknowledged is lost, requests that cannot be served return 503 with
//! `Retry-After`, and normal work resumes without a restart.

mod identity;
mod pgbouncer;
mod plugins;
mod postgres;
mod postgres_backup;
pub mod postgres_cluster;
mod postgres_tls;
mod recoveries;
mod sqlite_file;
mod storage;
mod wire;
