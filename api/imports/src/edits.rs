//! Resolves conflicts between user edits and imported values, for files, tables and the sync alike. An edit overrides the
//! source's value until the source sends a different one.

/// Whether a user's edit overrides the source: the stored value differs from the `last` that the source sent, and the `new` value repeats that last one.
pub(crate) fn overrides<T: PartialEq + ?Sized>(stored: &T, last: &T, new: &T) -> bool {
    stored != last && new == last
}

/// Whether a field of a case keeps its value against a source. `last` is from [`permanence_cases::last_sent::LastSent`]. If the
/// source has never sent the field, `keeps_at_first` decides.
pub(crate) fn is_kept(
    stored: Option<&String>,
    last: Option<Option<&String>>,
    new: Option<&String>,
    keeps_at_first: impl FnOnce() -> bool,
) -> bool {
    stored != new && last.map_or_else(keeps_at_first, |last| overrides(&stored, &last, &new))
}
