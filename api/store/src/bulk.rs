//! Bulk statements for PostgreSQL, with one array for each column.
//!
//! Such a statement has the same text for any number of rows, so each connection parses and plans it once.
//! SQLite has no network round trips to save and executes one prepared statement for each row.

/// Declares the columns of a row type for bulk writes: `Columns::of(rows).insert()`, and `.update()` for rows that replace their
/// previous version.
#[macro_export]
macro_rules! columns {
    ($name:ident of $row:ident in $table:literal { $($column:ident: $sql:ty => $rust:ty,)+ }) => {
        #[derive(Default)]
        struct $name {
            $($column: Vec<$rust>,)+
        }

        impl $name {
            const NAMES: &'static [&'static str] = &[$(stringify!($column)),+];

            fn of(rows: impl IntoIterator<Item = $row>) -> Self {
                let mut columns = Self::default();
                for row in rows {
                    $(columns.$column.push(row.$column);)+
                }
                columns
            }

            fn insert(
                self,
            ) -> impl diesel::query_builder::QueryFragment<diesel::pg::Pg> + diesel::query_builder::QueryId + Send {
                self.bound($crate::bulk::insertion($table, Self::NAMES))
            }

            fn bound(
                self,
                text: String,
            ) -> impl diesel::query_builder::QueryFragment<diesel::pg::Pg> + diesel::query_builder::QueryId + Send {
                diesel::sql_query(text)
                    $(.bind::<diesel::sql_types::Array<$sql>, _>(self.$column))+
            }
        }
    };
}

pub use columns;

pub fn insertion(table: &str, names: &[&str]) -> String {
    format!("INSERT INTO {table} ({}) SELECT * FROM UNNEST({})", names.join(", "), places(names))
}

/// Builds the statement that replaces rows with the same council and id and the previous version.
pub fn replacement(table: &str, names: &[&str]) -> String {
    let set: Vec<String> = names
        .iter()
        .filter(|name| !["council", "id"].contains(name))
        .map(|name| format!("{name} = changed.{name}"))
        .collect();
    format!(
        "UPDATE {table} AS stored SET {} FROM UNNEST({}) AS changed ({}) \
         WHERE stored.council = changed.council AND stored.id = changed.id AND stored.version = changed.version - 1",
        set.join(", "),
        places(names),
        names.join(", ")
    )
}

fn places(names: &[&str]) -> String {
    let places: Vec<String> = (1..=names.len()).map(|place| format!("${place}")).collect();
    places.join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_statement_names_every_column_once() {
        let names = ["council", "id", "team", "version"];
        assert_eq!(
            insertion("cases", &names),
            "INSERT INTO cases (council, id, team, version) SELECT * FROM UNNEST($1, $2, $3, $4)"
        );
        assert_eq!(
            replacement("cases", &names),
            "UPDATE cases AS stored SET team = changed.team, version = changed.version \
             FROM UNNEST($1, $2, $3, $4) AS changed (council, id, team, version) \
             WHERE stored.council = changed.council AND stored.id = changed.id AND stored.version = changed.version - 1"
        );
    }
}
