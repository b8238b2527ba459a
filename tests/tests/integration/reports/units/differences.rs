//! The differences between two states of a record.

use permanence_case_file::history::service::differences;

#[test]
fn only_changed_members_are_returned() {
    let before =
        r#"{"team":"north","details":{"a":1,"b":[1]},"version":1,"updatedAt":"x","sex":null}"#;
    let after =
        r#"{"team":"south","details":{"a":1,"b":[2]},"version":2,"updatedAt":"y","sex":null}"#;
    let pointers: Vec<String> = differences(before.parse().ok(), after.parse().ok())
        .into_iter()
        .map(|one| one.pointer)
        .collect();
    assert_eq!(pointers, ["/details/b", "/team"]);
}

#[test]
fn every_member_of_the_first_state_is_new_unless_null() {
    let first = differences(None, r#"{"team":"north","sex":null}"#.parse().ok());
    assert_eq!(first.len(), 1);
    assert!(first.iter().all(|one| one.before.is_none()));
}
