//! The codes of the tables that a mapping can name.

use permanence_imports::tables::translation::tables;
use permanence_imports::tables::views::ImportTable;

#[test]
fn the_api_description_has_every_table() {
    for table in tables() {
        assert!(ImportTable::from_code(table.name()).is_some(), "{table:?}");
    }
}
