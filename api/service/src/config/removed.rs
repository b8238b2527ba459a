//! Keys that no longer have an effect. A configuration may keep one, unless its value asks for a behaviour that is gone.

use toml::{Table, Value};

use super::{ConfigError, bad};

struct RemovedKey {
    /// The path of the key. A name with `[]` stands for each table of that array, and `*` for each section.
    key: &'static str,
    /// The only value that is accepted, and what to say about any other; `None` if the value does not matter.
    only: Option<(Value, &'static str)>,
}

fn removed() -> [RemovedKey; 4] {
    [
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
        RemovedKey {
            key: "auth.issuers[].refuse_id_tokens",
            only: Some((
                Value::Boolean(true),
                "only `true` is accepted, because the server always refuses ID tokens since version 2.0. An ID token proves a sign-in \
             to a client, and gives no right to call this API. Make each client send its access token, and delete this key",
            )),
        },
        RemovedKey {
            key: "councils.*.retention.sealing",
            only: Some((
                Value::from("automatic"),
                "only \"automatic\" is accepted, because the server always seals an adopted child's case since version 2.0. The other \
             values left the birth name open to every role that covers all cases. Delete this key. The head of service can lift \
             the seal of a single case",
            )),
        },
    ]
}

/// Removes these keys from a configuration, or fails if one has a value that is not accepted.
pub(super) fn discard(whole: &mut Table) -> Result<(), ConfigError> {
    for RemovedKey { key, only } in removed() {
        for (path, value) in take(whole, key) {
            if let Some((accepted, advice)) = &only
                && value != *accepted
            {
                return Err(bad(&path, advice));
            }
        }
    }
    Ok(())
}

/// Removes a key, and its section if that is then empty. A section that is matched by `*` is kept.
///
/// Returns each removed value with its path, such as `auth.issuers[0].name`.
fn take(table: &mut Table, key: &str) -> Vec<(String, Value)> {
    let Some((name, rest)) = key.split_once('.') else {
        return Vec::from_iter(table.remove(key).map(|value| (key.to_owned(), value)));
    };
    let below = |outer: &str, section: &mut Table| -> Vec<(String, Value)> {
        let found = take(section, rest).into_iter();
        found.map(|(inner, value)| (format!("{outer}.{inner}"), value)).collect()
    };
    let mut found = Vec::new();
    if let Some(name) = name.strip_suffix("[]") {
        let items = table.get_mut(name).and_then(Value::as_array_mut).into_iter().flatten();
        for (at, item) in items.enumerate() {
            if let Value::Table(section) = item {
                found.extend(below(&format!("{name}[{at}]"), section));
            }
        }
    } else if name == "*" {
        for (name, item) in table.iter_mut() {
            if let Value::Table(section) = item {
                found.extend(below(name, section));
            }
        }
    } else if let Some(Value::Table(section)) = table.get_mut(name) {
        found = below(name, section);
        if section.is_empty() && !rest.starts_with('*') {
            table.remove(name);
        }
    }
    found
}
