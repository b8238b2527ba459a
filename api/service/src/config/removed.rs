//! Keys that no longer have an effect. A configuration may keep one, unless its value asks for a behaviour that is gone.

use toml::{Table, Value};

use super::{ConfigError, bad};

struct RemovedKey {
    key: &'static str,
    /// The only value that is accepted, and what to say about any other; `None` if the value does not matter.
    only: Option<(Value, &'static str)>,
}

const REMOVED: [RemovedKey; 2] = [
    RemovedKey {
        key: "strict",
        only: Some((
            Value::Boolean(true),
            "only `true` is accepted, because the server has one behaviour since version 2.0. The other let every chair read every \
             booked child's papers, and let users sign for posts that they do not hold. Delete this key, or the variable \
             PERMANENCE__STRICT. Then run `permanence migrate`, and appoint a chair for each panel that it names. \
             docs/upgrading.md says who loses access",
        )),
    },
    RemovedKey { key: "access.strict", only: None },
];

/// Takes these keys out of a configuration.
pub(super) fn discard(whole: &mut Table) -> Result<(), ConfigError> {
    for RemovedKey { key, only } in REMOVED {
        if let Some((value, (accepted, advice))) = take(whole, key).zip(only)
            && value != accepted
        {
            return Err(bad(key, advice));
        }
    }
    Ok(())
}

/// Removes a key, and its section if nothing else is in it.
fn take(table: &mut Table, key: &str) -> Option<Value> {
    let Some((name, rest)) = key.split_once('.') else { return table.remove(key) };
    let section = table.get_mut(name)?.as_table_mut()?;
    let value = take(section, rest);
    if section.is_empty() {
        table.remove(name);
    }
    value
}
