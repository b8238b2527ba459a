//! A patch of the details of a care event.

use permanence_cases::care_events::record::CareEvent;
use permanence_cases::care_events::views_details::CareEventUpdate;
use permanence_cases::care_events::views_details::merge;
use permanence_core::vocabulary::Vocabulary;
use permanence_service::ServiceError;
use permanence_store::ids::{CareEventId, CaseId};
use serde_json::json;

#[test]
fn a_patch_of_the_details_rejects_a_list_in_place_of_an_object() {
    let mut event = CareEvent {
        id: CareEventId::generate(),
        case_id: CaseId::generate(),
        kind: "assessment".to_owned(),
        started_on: None,
        ended_on: None,
        details: json!({}),
        source: "api".to_owned(),
        source_key: None,
        withdrawn_on: None,
        version: 1,
        created_at: chrono::DateTime::default(),
        updated_at: chrono::DateTime::default(),
    };
    let patch = json!({ "details": { "ordered": [2019, 3, 14] } });
    let patch: CareEventUpdate = serde_json::from_value(patch).unwrap();
    let refused = merge(&mut event, patch, &Vocabulary::shared()).unwrap_err();
    let ServiceError::Invalid(faults) = refused else {
        unreachable!("{refused:?}");
    };
    let places: Vec<_> =
        faults.iter().map(|fault| (fault.pointer.as_str(), fault.code.as_str())).collect();
    assert_eq!(places, [("/details/ordered", "wrong_type")]);
}
