//! The statements that write many rows.

use permanence_store::bulk::{insertion, replacement};

#[test]
fn a_statement_names_every_column_once() {
    let names = ["council", "id", "team", "version"];
    assert_eq!(
        insertion("cases", &names),
        "INSERT INTO cases (council, id, team, version) SELECT UNNEST($1), UNNEST($2), UNNEST($3), UNNEST($4)"
    );
    assert_eq!(
        replacement("cases", &names),
        "UPDATE cases AS stored SET team = changed.team, version = changed.version \
         FROM UNNEST($1, $2, $3, $4) AS changed (council, id, team, version) \
         WHERE stored.council = changed.council AND stored.id = changed.id AND stored.version = changed.version - 1"
    );
}
