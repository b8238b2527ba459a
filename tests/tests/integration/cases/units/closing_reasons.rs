//! Reasons for closing a case that name an adoption.

use permanence_cases::retention::record::names_adoption;

#[test]
fn a_reason_names_an_adoption_only_if_it_says_nothing_else() {
    for reason in ["Adopted.", "adoption", "adoption_order", "The child was adopted.", "E12"] {
        assert!(names_adoption(reason), "{reason}");
    }
    for reason in ["Not adopted.", "Adoption order refused", "Sister was adopted; he went home", ""]
    {
        assert!(!names_adoption(reason), "{reason}");
    }
}
