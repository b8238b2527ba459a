//! The facts of invented children, as `permanence evaluate` takes them.

use permanence_core::care;
use permanence_core::code::camel;
use permanence_returns::SourceFile;
use serde_json::{Map, Value};

use super::{InventOptions, invent};

/// Invents children, and returns the reference and the facts of each: what their returns show, and what a return cannot contain.
pub fn facts_of_children(
    options: &InventOptions,
) -> std::io::Result<Vec<(String, Map<String, Value>)>> {
    let invented = invent(options);
    let files: Vec<SourceFile<'_>> = invented
        .files
        .iter()
        .map(|file| SourceFile {
            name: &file.name,
            content: file.text.as_bytes().into(),
            year: Some(file.year),
        })
        .collect();
    let read = permanence_returns::read(&files, options.as_of)?;
    let mut children: Vec<(String, Map<String, Value>)> = invented
        .planted
        .iter()
        .filter_map(|planted| {
            let child = read.children.get(&planted.child)?;
            let facts = care::facts(&child.history, options.as_of).to_json();
            Some((planted.child.clone(), facts))
        })
        .collect();
    for other in invented.facts {
        if let Some((_, facts)) =
            children.iter_mut().find(|(reference, _)| *reference == other.child)
        {
            facts.extend(other.facts.into_iter().map(|(name, value)| (camel(&name), value)));
        }
    }
    Ok(children)
}
