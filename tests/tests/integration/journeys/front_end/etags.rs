//! A front end can change a record without reading a header: the record has its version.

use serde_json::Value;

use super::desk::items;
use crate::support::Spec;

/// The records none of whose operations has `If-Match`.
const WITHOUT_VERSION: [&str; 4] =
    ["ExceptionView", "ImportView", "OverdueChild", "WebhookDeliveryView"];

#[test]
fn each_record_that_needs_if_match_has_its_etag() {
    let spec = Spec::of_this_build();
    let has_etag =
        |schema: &Value| items(&spec.resolved(schema)["required"]).any(|it| it == "etag");
    let mut conditional = spec.operations();
    conditional.retain(|it| {
        items(&it.said["parameters"]).any(|it| spec.resolved(it)["name"] == "If-Match")
    });
    assert!(conditional.len() > 50);
    for operation in &conditional {
        for status in ["200", "201"] {
            let schema = spec.resolved(
                &operation.said["responses"][status]["content"]["application/json"]["schema"],
            );
            // A response such as a booking with its papers has the record as a field.
            let Some(fields) = schema["properties"].as_object() else { continue };
            assert!(has_etag(schema) || fields.values().any(has_etag), "{}", operation.id);
        }
    }
    for (name, schema) in spec.document()["components"]["schemas"].as_object().unwrap() {
        // The operations of a clause are not offers.
        let offers = &schema["properties"]["operations"];
        if WITHOUT_VERSION.contains(&name.as_str()) {
            assert!(conditional.iter().all(|it| !offers.to_string().contains(&it.id)), "{name}");
        } else if offers.is_object() && name != "ClauseImplementation" {
            assert!(has_etag(schema), "{name}");
        }
    }
}
