//! The tests that every council has.

use permanence_council_dudley::{Dudley, RULEBOOK};

permanence_plugin::council_tests!(Dudley, rulebook = RULEBOOK);
