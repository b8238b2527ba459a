//! The texts of errors.

use permanence_store::StoreError;
use permanence_store::causes::with_causes;

#[test]
fn the_error_of_a_document_repeats_none_of_its_values() {
    let fault = serde_json::from_value::<u8>("Invented Name".into()).map_err(StoreError::from);
    let said = fault.map_err(|fault| with_causes(&fault));
    assert_eq!(said, Err("a stored document has the wrong format: expected u8".to_owned()));
}
