//! Earlier values in the export of a case.

use permanence_case_file::export::earlier::replaced;
use serde_json::json;

#[test]
fn only_what_was_replaced_is_an_earlier_value() {
    let before = json!({ "name": "A", "note": null, "status": "open", "version": 1, "list": [1, 2], "grown": [1] });
    let after = json!({ "name": "B", "note": "New.", "status": "closed", "version": 2, "list": [2, 3], "grown": [1, 2] });
    assert_eq!(
        replaced(&before, &after),
        (json!({ "name": "A", "list": [1] }), json!({ "name": "B", "list": [3] }))
    );
}
