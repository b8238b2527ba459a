//! Compiles the rulebook folder into the document that the plugin contains.

fn main() {
    permanence_plugin::build::rulebook("rulebook");
}
