//! The core has a description of its own, and every operation is stable.

use std::collections::BTreeSet;

use permanence_api::reference::REFERENCE;

use super::text;
use crate::databases::TestDatabase;
use crate::support::{Spec, TestApp};

#[tokio::test]
async fn the_core_has_its_operations_and_only_the_components_that_they_need() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let core = app.get("/openapi-core.json").ok().await;
    let spec = Spec::of_this_build();
    let mut ids = BTreeSet::new();
    for (path, item) in core["paths"].as_object().expect("paths") {
        for (method, operation) in item.as_object().expect("methods") {
            assert_eq!(*operation, spec.document()["paths"][path][method]);
            assert_eq!(operation["x-status"], "stable", "{path}");
            ids.insert(text(&operation["operationId"]));
        }
    }
    assert_eq!(ids, REFERENCE.core.split_whitespace().collect::<BTreeSet<_>>());
    assert!(REFERENCE.first.operations.split_whitespace().all(|id| ids.contains(id)));
    let written = core.to_string();
    for part in ["schemas", "responses"] {
        let start = format!("#/components/{part}/");
        let used: BTreeSet<&str> =
            written.split(&start).skip(1).filter_map(|rest| rest.split('"').next()).collect();
        let present = core["components"][part].as_object().expect("components").keys();
        assert_eq!(present.map(String::as_str).collect::<BTreeSet<_>>(), used);
    }
}

#[test]
fn every_operation_is_stable() {
    for operation in Spec::of_this_build().operations() {
        assert_eq!(operation.said["x-status"], "stable", "{}", operation.id);
    }
}
