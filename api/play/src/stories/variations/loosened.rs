//! Removes from a step of a story the expectations that a variation changes on purpose, such as its dates.

use serde_json::{Map, Value};

use crate::stories::step::{Call, Claim};

/// Says by the name of a field and its value whether it is left out. The entries of a list have no name.
type IsLeftOut = fn(&str, &Value) -> bool;

impl Call {
    pub(super) fn without(self, is_left_out: IsLeftOut) -> Self {
        let rest = |value: &Value| rest("", value, is_left_out);
        let claims = |all: &[Claim]| {
            let loosened = |it: &Claim| Some(Claim { members: rest(&it.members)?, ..it.clone() });
            all.iter().filter_map(loosened).collect()
        };
        Self {
            finds: claims(&self.finds),
            gives: claims(&self.gives),
            has: self.has.as_ref().and_then(rest),
            // With fewer fields, `lacks` would forbid more. So it is kept whole, or dropped.
            lacks: self.lacks.clone().filter(|it| rest(it).as_ref() == Some(it)),
            ..self
        }
    }
}

/// The value without the fields that are left out; `None` if nothing remains.
fn rest(name: &str, value: &Value, is_left_out: IsLeftOut) -> Option<Value> {
    match value {
        _ if is_left_out(name, value) => None,
        Value::Array(all) if !all.is_empty() => {
            let kept: Vec<Value> = all.iter().filter_map(|it| rest("", it, is_left_out)).collect();
            (!kept.is_empty()).then_some(kept.into())
        }
        Value::Object(all) if !all.is_empty() => {
            let each =
                |(name, it): (&String, &Value)| Some((name.clone(), rest(name, it, is_left_out)?));
            let kept: Map<String, Value> = all.iter().filter_map(each).collect();
            (!kept.is_empty()).then_some(kept.into())
        }
        other => Some(other.clone()),
    }
}
