//! The operations that records offer to their callers exist, and require the permission by which they are offered.

use std::collections::BTreeMap;

use permanence_api::auth::Right;

use super::{assert_none, server_sources};
use crate::support::Spec;

/// The names in the lists of operations of a source file, each with its permission if the list states one.
fn offered(text: &str) -> Vec<(&str, Option<&str>)> {
    let text = text.split("#[cfg(test)]").next().unwrap_or_default();
    let lists =
        ["Operations::of([", "Operations::checked(["].map(|start| text.split(start).skip(1));
    let lists = lists.into_iter().flatten().filter_map(|rest| rest.split("])").next());
    let mut found = Vec::new();
    for list in lists {
        for entry in list.split('(').skip(1) {
            let Some((name, rest)) =
                entry.trim_start().strip_prefix('"').and_then(|rest| rest.split_once('"'))
            else {
                continue;
            };
            let right = rest.trim_start_matches(',').trim_start().strip_prefix("Right::");
            found.push((name, right.and_then(|right| right.split([',', ')']).next())));
        }
    }
    found
}

#[test]
fn offered_operations_exist_with_their_permission() {
    let codes: BTreeMap<String, &str> =
        Right::ALL.iter().map(|right| (format!("{right:?}"), right.as_str())).collect();
    let spec = Spec::of_this_build().operations();
    let (mut faults, mut count) = (Vec::new(), 0);
    for source in server_sources() {
        for (name, right) in offered(&source.text) {
            count += 1;
            let Some(operation) = spec.iter().find(|operation| operation.id == name) else {
                faults.push(format!("{}: there is no operation {name}", source.path));
                continue;
            };
            let wanted = right.map(|right| codes[right.trim()]);
            if wanted.is_some() && wanted != operation.scope.as_deref() {
                faults.push(format!("{}: {name} requires another permission", source.path));
            }
        }
    }
    assert!(count > 40, "only {count} operations were found");
    assert_none(&faults);
}

#[test]
fn offered_operations_are_read_from_the_source() {
    let text = r#"Operations::of([("closeCase", write, true), ("moveBooking", Right::PanelManage, can(x))])"#;
    assert_eq!(offered(text), [("closeCase", None), ("moveBooking", Some("PanelManage"))]);
}
