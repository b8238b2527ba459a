//! The description for new clients has the groups of `/docs/`, and types that fit the responses.

use std::collections::BTreeSet;

use permanence_api::reference::REFERENCE;
use serde_json::{Value, json};

use super::{items, text};
use crate::databases::TestDatabase;
use crate::support::{Spec, TestApp};

const SHAPES: &str = include_str!("../../../../../api/http/src/openapi/shapes.json");
const RECORDED: &str = include_str!("../../../../../openapi/responses.json");

/// Generated clients have a class or a module for each tag.
#[test]
fn each_released_operation_keeps_its_tag() {
    let (operations, mut kept) = (Spec::grouped().operations(), 0);
    for line in include_str!("../../../../released/01c0ec76/groups.txt").lines() {
        let (tag, ids) = line.split_once(": ").unwrap();
        for operation in operations.iter().filter(|it| ids.split(' ').any(|id| id == it.id)) {
            assert_eq!(operation.said["tags"], json!([tag]), "{}", operation.id);
            kept += 1;
        }
    }
    assert!(kept > 180, "{kept}");
}

#[tokio::test]
async fn its_tags_are_the_groups_and_it_has_every_operation() {
    let app = TestApp::on(TestDatabase::sqlite()).await;
    let (served, spec) = (app.get("/openapi-grouped.json").ok().await, Spec::grouped());
    assert!(served == *spec.document());
    let groups = REFERENCE.groups;
    let tags: Vec<&str> = items(&served["tags"]).map(|it| text(&it["name"])).collect();
    assert_eq!(tags, Vec::from_iter(groups.iter().map(|it| it.name)));
    let mut left_out =
        BTreeSet::from_iter(Spec::of_this_build().operations().into_iter().map(|it| it.id));
    for operation in spec.operations() {
        let group =
            groups.iter().find(|it| it.operations.split_whitespace().any(|id| id == operation.id));
        assert_eq!(operation.said["tags"], json!([group.expect("a group").name]));
        left_out.remove(&operation.id);
    }
    assert_eq!(left_out, BTreeSet::new());
    assert_eq!(Spec::of_this_build().operation("listTasks").said["tags"], json!(["Panel"]));
}

#[test]
fn every_shape_describes_an_open_field_and_fits_the_recorded_responses() {
    let (plain, spec) = (Spec::of_this_build(), Spec::grouped());
    let shapes: Value = serde_json::from_str(SHAPES).expect("JSON");
    for (schema, field) in
        shapes.as_object().expect("shapes").keys().filter_map(|it| it.split_once('.'))
    {
        let [before, after] = [&plain, &spec]
            .map(|it| &it.document()["components"]["schemas"][schema]["properties"][field]);
        assert!(before.is_object() && before != after, "{schema}.{field}");
    }
    let recorded: Value = serde_json::from_str(RECORDED).expect("JSON");
    for operation in spec.operations() {
        let (body, responses) =
            (&recorded[&operation.id]["response"], &operation.said["responses"]);
        let status = [200, 201, 202].into_iter().find(|it| responses[it.to_string()].is_object());
        if let Some(status) =
            status.filter(|_| body.is_object() && operation.path.starts_with("/v1"))
        {
            assert_eq!(spec.faults(&operation, status, body), [""; 0], "{}", operation.id);
        }
    }
}
