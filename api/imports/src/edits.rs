//! Resolves conflicts between user edits and imported values, for files, tables and the sync alike. An edit overrides the
//! source's value until the source sends a different one.

use permanence_cases::imported::Allocated;

/// Whether the stored value stays. `last` is what the source gave before, and `new` what it gives now.
pub(crate) fn overrides<T: PartialEq + ?Sized>(stored: &T, last: &T, new: &T) -> bool {
    stored != last && new == last
}

/// The same for a worker or a team from files. The first file is no news, and often has a name in place of the user id.
pub(crate) fn keeps_allocation(
    stored: Option<&String>,
    last: Option<&Allocated>,
    new: Option<&String>,
) -> bool {
    match last {
        Some(last) => overrides(&stored, &last.value.as_ref(), &new),
        None => stored.is_some() && stored != new,
    }
}
