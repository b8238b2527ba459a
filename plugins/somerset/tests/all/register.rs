//! The tests that every council has, and the number of clauses in the register.

use permanence_council_somerset::{RULEBOOK, Somerset};
use permanence_plugin::proof::Proof;

permanence_plugin::council_tests!(Somerset, rulebook = RULEBOOK);

#[test]
fn the_register_has_all_clauses_of_the_policy() {
    let proof = Proof::<Somerset>::new(RULEBOOK, env!("CARGO_MANIFEST_DIR")).unwrap();
    assert_eq!(proof.register().unwrap().len(), 75);
}
