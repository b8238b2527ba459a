//! Compiles the source in `template/`, unchanged, without the cost of a crate and a build script of its own.
//!
//! The library contains the file that 1.4.0 built from `template/rulebook/`.

/// Gives the template's `OUT_DIR`, which only a crate with a build script has.
macro_rules! env {
    ("OUT_DIR") => {
        concat!(std::env!("CARGO_MANIFEST_DIR"), "/released/01c0ec76/template")
    };
    ($name:tt) => {
        std::env!($name)
    };
}

#[rustfmt::skip]
#[path = "template/src/lib.rs"]
pub mod template;

#[rustfmt::skip]
#[path = "template/build.rs"]
#[expect(dead_code, reason = "it only has to compile")]
mod build_script;
