//! The tables of the kinds of record.

use permanence_case_file::tables::{READERS, reader_of, readers};
use permanence_service::audit::kinds;

#[test]
fn every_kind_with_records_has_a_table() {
    let names = kinds::KINDS.iter().map(|kind| kind.name);
    let others: Vec<&str> = names.filter(|kind| reader_of(kind).is_none()).collect();
    // Verification has a comparison of its own for `attendance`.
    assert_eq!(others, ["attendance", "sync_day", "rulebook", "recovery", "emergency_access"]);
    assert_eq!(readers().count(), READERS.len());
}
