//! The service as its callers meet it: a server of its own for each test, on a port of its own, with a database of its own.

mod app;
mod builders;
mod built;
mod chair;
mod client;
mod councils;
mod day;
mod demo;
mod filling;
mod listener;
pub mod moving;
mod pdf;
pub mod plain_words;
mod process;
mod random;
pub mod receiver;
pub mod releases;
mod request;
mod sandbox;
pub mod smtp;
mod spec;
mod tasks;
mod wait;

pub use app::{NOW, TestApp};
pub use builders::Builder;
pub use built::{build_folder, library};
pub use client::{Callers, Client, id, text};
pub use councils::{compiled, councils, own_councils, pinned, tutorial};
pub use day::Day;
pub use demo::Demo;
pub use filling::filled_on;
pub use listener::Listener;
pub use pdf::pdf;
pub use process::{FaultyDisk, Process, kill};
pub use random::Random;
pub use request::{Answered, Asked};
pub use sandbox::Sandbox;
pub use spec::{Operation, Spec};
pub use wait::{wait_closely, wait_until};

/// Runs each test against a server on SQLite and against one on PostgreSQL.
///
/// ```text
/// on_both_servers!(
///     async fn a_stranger_is_refused(app: &TestApp) { .. }
/// );
/// ```
///
/// With parentheses rustfmt formats the tests; with braces it does not.
#[macro_export]
macro_rules! on_both_servers {
    ($($(#[$meta:meta])* async fn $name:ident($app:ident: &TestApp $(,)?) $body:block)*) => {
        $(
            $(#[$meta])*
            mod $name {
                #[allow(unused_imports)]
                use super::*;
                use $crate::databases::TestDatabase;
                use $crate::support::TestApp;

                async fn promise($app: &TestApp) $body

                #[tokio::test]
                async fn sqlite() {
                    promise(&TestApp::on(TestDatabase::sqlite()).await).await;
                }

                #[tokio::test]
                #[ignore = "needs PostgreSQL: run ./test ignored long"]
                async fn postgres() {
                    promise(&TestApp::on(TestDatabase::postgres()).await).await;
                }
            }
        )*
    };
}
