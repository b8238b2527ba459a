//! Moves a test's SQLite database to PostgreSQL with the program.

use std::path::Path;

use super::Process;
use crate::databases::TestDatabase;

/// The server must have stopped. Returns the new database.
pub fn moved(source: &TestDatabase, home: &Path, settings: &[(&str, &str)]) -> TestDatabase {
    let target = TestDatabase::empty_postgres();
    let settings = [settings, &[("PERMANENCE__DATABASE__URL", source.url())]].concat();
    let mut command =
        Process::command(home, &["database", "move", "--to", target.url()], &settings);
    let done = command.output().expect("it starts");
    let said = String::from_utf8_lossy(&[done.stdout, done.stderr].concat()).into_owned();
    // A table that only PostgreSQL has would stay empty.
    assert!(done.status.success() && !said.contains("only in PostgreSQL"), "{said}");
    target
}
