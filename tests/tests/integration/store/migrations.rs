//! Both databases have the same migrations, and every migration can be reverted.

use permanence_api::cli::migrate;
use permanence_api::store::migrations::{known_names, revert_all, run};
use permanence_api::store::{Store, StoreError};

use crate::databases::TestDatabase;
use crate::on_both_databases;

#[test]
fn both_databases_have_the_same_migrations() {
    let (sqlite, postgres) = known_names().expect("names");
    assert!(!sqlite.is_empty());
    assert_eq!(sqlite, postgres);
}

on_both_databases!(
    async fn a_migrated_database_opens_and_needs_no_further_migration(database: &TestDatabase) {
        assert!(Store::connect(database.url()).await.is_ok());
        let mut said = Vec::new();
        migrate::run(database.url(), &mut said).expect("nothing to do");
        assert_eq!(String::from_utf8_lossy(&said), "The database is up to date.\n");
    }

    async fn migrations_can_be_reverted_and_applied_again(database: &TestDatabase) {
        let down = revert_all(database.url()).expect("down");
        refused(database.url()).await;
        let mut up = run(database.url()).expect("up again");
        up.reverse();
        assert_eq!(up, down);
        assert!(Store::connect(database.url()).await.is_ok());
    }
);

/// Every table, index and trigger of a database.
async fn objects(database: &TestDatabase) -> Vec<String> {
    let sql = if database.is_postgres() {
        "SELECT relname::text AS line FROM pg_class WHERE relnamespace = 'public'::regnamespace ORDER BY relname"
    } else {
        "SELECT name AS line FROM sqlite_schema ORDER BY name"
    };
    database.lines(sql).await
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn of_several_simultaneous_migrations_one_is_applied_and_the_others_wait() {
    for database in [TestDatabase::empty_sqlite(), TestDatabase::empty_postgres()] {
        let threads: Vec<_> = (0..6)
            .map(|_| {
                let url = database.url().to_owned();
                std::thread::spawn(move || {
                    let mut said = Vec::new();
                    migrate::run(&url, &mut said).expect("nobody fails");
                    String::from_utf8(said).expect("text")
                })
            })
            .collect();
        let said: Vec<_> = threads.into_iter().map(|thread| thread.join().unwrap()).collect();
        let waited = said.iter().filter(|said| *said == "The database is up to date.\n").count();
        assert_eq!(waited, 5, "{said:?}");
        assert!(Store::connect(database.url()).await.is_ok());
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_migration_that_fails_changes_nothing_and_says_why() {
    for database in [TestDatabase::empty_sqlite(), TestDatabase::empty_postgres()] {
        database.run("CREATE TABLE source_facts (council text)").await;
        let before = objects(&database).await;
        let why = run(database.url()).expect_err("the table exists").to_string();
        assert!(why.contains("source_facts failed") && why.contains("already exists"), "{why}");
        assert_eq!(objects(&database).await, before);
        database.run("DROP TABLE source_facts").await;
        run(database.url()).expect("migrates");
    }
}

#[tokio::test]
#[ignore = "needs PostgreSQL: run ./test --all"]
async fn a_database_without_the_latest_migrations_is_rejected_with_the_command_to_run() {
    for database in [TestDatabase::empty_sqlite(), TestDatabase::empty_postgres()] {
        refused(database.url()).await;
        run(database.url()).expect("migrates");
        assert!(Store::connect(database.url()).await.is_ok());
    }
}

async fn refused(url: &str) {
    match Store::connect(url).await {
        Err(StoreError::SchemaBehind(message)) => {
            assert!(message.contains("permanence migrate"), "{message}")
        }
        Err(other) => panic!("a different error: {other}"),
        Ok(_) => panic!("the database was opened"),
    }
}
