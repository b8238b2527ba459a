//! Typed details keep what they do not know, and the difference between null and absent.

use serde_json::json;

use super::{booking, sitting};

#[test]
fn a_change_of_the_details_keeps_the_other_members() {
    let mut booking = booking(1, json!({ "details": { "target": null, "later": [1] } }));
    booking.details.recommendation_id = Some(7);
    assert_eq!(
        json!(booking.details),
        json!({ "target": null, "later": [1], "recommendationId": 7 })
    );
}

#[test]
fn details_that_cannot_be_read_are_an_error_and_stay() {
    let mut sitting = sitting(json!({ "details": { "apologies": "none" } }));
    assert!(sitting.read_details().is_err());
    assert!(sitting.edit_details(|details| details.chair = None).is_err());
    assert_eq!(sitting.details, json!({ "apologies": "none" }));
}
