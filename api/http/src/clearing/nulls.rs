//! Applies the rule for null in a PATCH request: null clears a field, and the request is refused if that field cannot be cleared.

use serde_json::Value;

use super::{PatchBody, is_among};
use crate::Reply;
use crate::problem::{FieldError, Problem};

const NEEDS_CLEAR: &str = "The generated C# client sends null for each field that is not set. \
    Send `clear` with the names of the fields to clear, or as an empty list.";

const NOT_CLEARABLE: &str =
    "This field cannot be cleared. Leave it out, or give it a value; `[]` empties a list.";

const IN_DOUBT: &str = "This patch looks like one of the generated C# client, but lacks its `User-Agent`. \
    Send either nulls or `clear`.";

impl PatchBody {
    /// The patch that clears each field which is null or is named under `clear`.
    pub(crate) fn patch(&self) -> Reply<Value> {
        if self.is_csharp {
            let missing = || FieldError::body("/clear", "required", NEEDS_CLEAR);
            self.clear().ok_or_else(|| Problem::invalid(vec![missing()]))?;
            return self.with_cleared(self.without_blanks());
        }
        // This also stops a C# client with another `User-Agent` from erasing a record.
        let faults: Vec<FieldError> = self
            .leaves()
            .into_iter()
            .filter(|(at, value)| value.is_null() && !is_among(at, self.members.clearable))
            .map(|(at, _)| FieldError::body(at, "invalid_value", NOT_CLEARABLE))
            .collect();
        if !faults.is_empty() {
            return Err(Problem::invalid(faults));
        }
        if self.has_unset_flag()
            && self.clear().is_some()
            && self.without(Value::is_null) != self.body
        {
            return Err(Problem::invalid(vec![FieldError::body(
                "/clear",
                "contradiction",
                IN_DOUBT,
            )]));
        }
        let mut patch = self.body.clone();
        for pointer in self.members.booleans {
            if let Some(value @ Value::Null) = patch.pointer_mut(pointer) {
                *value = Value::Bool(false);
            }
        }
        self.with_cleared(patch)
    }

    /// Whether the body looks like one from the C# client with a boolean that was never set. If every nullable field of a patch
    /// can be cleared, nothing else reveals that client.
    fn has_unset_flag(&self) -> bool {
        let generated = self.members.generated;
        generated.iter().all(|at| self.body.pointer(at).is_some())
            && generated.iter().any(|at| self.body.pointer(at) == Some(&Value::Bool(false)))
    }
}
