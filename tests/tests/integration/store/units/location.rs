//! The setting that names a database.

use permanence_store::Location;

#[test]
fn the_address_of_a_server_is_never_the_name_of_a_file() {
    for text in [
        "host=db.example.org user=u password=invented dbname=d",
        "connect_timeout=3 password = invented",
        "Server=db;Password=invented",
        "Postgres://u:invented@db/d",
        " postgres://u:invented@db/d",
        "jdbc:postgresql://db/d?password=invented",
    ] {
        assert!(Location::parse(text).is_err(), "{text}");
    }
}

#[test]
fn files_keep_their_names() {
    for path in ["permanence.db", "/srv/host=a/my data.db", "year=2026.db", "database"] {
        assert_eq!(Location::parse(path).ok(), Some(Location::Sqlite(path.into())));
    }
    assert_eq!(Location::parse("sqlite:host=a").ok(), Some(Location::Sqlite("host=a".into())));
}
