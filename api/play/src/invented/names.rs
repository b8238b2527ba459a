//! Names for invented children. Returns have no names, so these are added after the import.

// The two lengths have no common factor, so every pair occurs before one is repeated.
const GIVEN_NAMES: [&str; 23] = [
    "Wren", "Alder", "Briar", "Clover", "Linden", "Fern", "Heath", "Ivy", "Juniper", "Lark",
    "Maple", "Moss", "Olive", "Pip", "Reed", "Robin", "Sage", "Sorrel", "Tansy", "Teal", "Willow",
    "Aspen", "Hazel",
];
const FAMILY_NAMES: [&str; 12] = [
    "Fable",
    "Figment",
    "Madeup",
    "Notreal",
    "Pretend",
    "Storybook",
    "Talltale",
    "Daydream",
    "Fiction",
    "Legend",
    "Whimsy",
    "Riddle",
];

/// Given and family names for one child after another.
pub(crate) fn invented_names() -> impl Iterator<Item = (&'static str, &'static str)> {
    GIVEN_NAMES.into_iter().cycle().zip(FAMILY_NAMES.into_iter().cycle())
}
