//! Without strict mode: tells a null that clears from a field that the C# client has not set. A patch clears what it cleared
//! in any released version.

use serde_json::Value;

use super::{Sent, is_among, is_blank, parent};
use crate::Reply;

/// Members of a patch that are not members of its record.
const ABOUT_THE_CHANGE: [&str; 3] = ["/clear", "/reason", "/why"];

impl Sent {
    /// If the body has `clear`: the patch that clears exactly these members.
    pub(crate) fn explicit(&self) -> Reply<Option<Value>> {
        if self.clear().is_none() {
            return Ok(None);
        }
        let patch = match self.may_be_generated() {
            true => self.without_blanks(),
            false => self.without(Value::is_null),
        };
        self.with_cleared(patch).map(Some)
    }

    /// The members whose null changes nothing, because they cannot be cleared.
    pub(crate) fn idle_nulls(&self) -> Vec<String> {
        let nulls = self.changes().into_iter().filter(|(_, value)| value.is_null());
        nulls.map(|(at, _)| at).filter(|at| !is_among(at, self.members.clearable)).collect()
    }

    /// The members of the record that the body names.
    fn changes(&self) -> Vec<(String, &Value)> {
        let mut found = self.leaves();
        found.retain(|(pointer, _)| !ABOUT_THE_CHANGE.contains(&pointer.as_str()));
        found
    }

    pub(crate) fn may_be_generated(&self) -> bool {
        let generated = self.members.generated;
        self.is_csharp || (!generated.is_empty() && self.names_all(generated))
    }

    fn is_surely_generated(&self) -> bool {
        let mut nested = self.members.generated.iter().filter(|it| !parent(it).0.is_empty());
        self.is_csharp || nested.any(|pointer| self.body.pointer(pointer).is_some())
    }

    fn names_all(&self, pointers: &[&str]) -> bool {
        pointers.iter().all(|pointer| {
            self.body.pointer(pointer).is_some()
                || !self.body.pointer(parent(pointer).0).is_some_and(Value::is_object)
        })
    }

    /// The patch that a body means which may be from the C# client or from a form, and the members that it seems to clear and does not.
    pub(crate) fn compared_with(&self, stored: &Value) -> (Value, Vec<String>) {
        let is_clearable = |pointer: &str| is_among(pointer, self.members.clearable);
        let (mut erased, mut repeated, mut changed) = (Vec::new(), Vec::new(), 0_usize);
        for (pointer, value) in self.changes() {
            let held = stored.pointer(&pointer).filter(|held| !held.is_null());
            match is_blank(value) {
                true if is_clearable(&pointer) && held.is_some_and(|held| held != value) => {
                    erased.push(pointer);
                }
                true => {}
                false if held == Some(value) => repeated.push(pointer),
                false => changed += 1,
            }
        }
        let is_sure = self.is_surely_generated();
        let sets_nothing = repeated.is_empty() && changed == 0;
        if erased.is_empty() {
            let means_false = sets_nothing || !(is_sure || repeated.is_empty());
            let patch = match means_false {
                true => self.without(Value::is_null),
                false => self.without_blanks(),
            };
            return (patch, erased);
        }
        // The signs of a form: it repeats what every record has, and it keeps at least as much as it clears.
        let repeats_required = repeated.iter().any(|pointer| !is_clearable(pointer));
        let keeps_most = repeated.len() >= erased.len();
        let is_form =
            repeats_required && keeps_most && !self.names_all(self.members.generated_later);
        // Version 0.2.0 had no `clear`, and only counted the nulls.
        let nulls =
            self.body.as_object().into_iter().flatten().filter(|(_, it)| it.is_null()).count();
        let has_few_nulls = self.body.get("clear").is_none()
            && self.members.unset_from.is_none_or(|fewest| nulls < fewest);
        match !is_sure && (is_form || has_few_nulls) {
            true => (self.body.clone(), Vec::new()),
            false => (self.without_blanks(), erased),
        }
    }

    /// The body without its nulls, unless it is surely from the C# client. Then a false for a text is an error, not a blank.
    pub(crate) fn as_typed(&self) -> Option<Value> {
        (!self.is_surely_generated()).then(|| self.without(Value::is_null))
    }
}
