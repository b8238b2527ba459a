//! The names of the files of one import.

use permanence_imports::service::one_name_each;
use permanence_service::ServiceError;

#[test]
fn duplicate_file_names_are_rejected_with_their_position() {
    let refused = one_name_each(["a.csv", "b.csv", "a.csv"].into_iter());
    let Err(ServiceError::Invalid(faults)) = refused else { unreachable!("it was accepted") };
    let pointers: Vec<_> = faults.iter().map(|fault| fault.pointer.as_str()).collect();
    assert_eq!(pointers, ["/files/2/name"]);
}
