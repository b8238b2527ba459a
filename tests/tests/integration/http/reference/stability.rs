//! The core has a description of its own, and every operation is stable or names its successor.

use std::collections::BTreeSet;

use permanence_api::reference::REFERENCE;
use reqwest::Method;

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

#[tokio::test]
async fn every_operation_is_stable_or_names_a_stable_successor() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let all = Spec::of_this_build().operations();
    let (stable, others): (Vec<_>, Vec<_>) =
        all.iter().partition(|it| it.said["x-status"] == "stable");
    let grouped = REFERENCE.groups.last().expect("groups").operations.split_whitespace();
    let ids: BTreeSet<&str> = others.iter().map(|it| it.id.as_str()).collect();
    assert_eq!(ids, grouped.collect::<BTreeSet<_>>(), "see the last group in api/src/reference.rs");
    for operation in others {
        let (id, said) = (&operation.id, &operation.said);
        assert_eq!(said["deprecated"], true, "{id}");
        let method = Method::from_bytes(operation.method.as_bytes()).expect("a method");
        let response = app.ask(method, &operation.at(&[("council", "derby")])).send().await;
        let successor = response.header("successor-operation");
        assert!(stable.iter().any(|it| it.id == successor), "{id}: {successor}");
        assert!(text(&said["description"]).contains(&format!("use `{successor}`")), "{id}");
        assert!(response.header("deprecation").starts_with('@'), "{id}");
        assert_eq!(response.header("sunset"), "", "{id}");
    }
}
