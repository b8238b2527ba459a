//! SQL conditions that match a reference or an id whatever white space (*padding*) it has at its ends. Earlier releases stored
//! such values without trimming them.

use diesel::sql_types::Text;

diesel::define_sql_function! {
    /// The text without these characters at its ends.
    fn trim(text: Text, characters: Text) -> Text;
}

/// The condition that a column has the value exactly as it was sent, or the trimmed value with any padding.
///
/// The ranges let both databases use the index of the column. In every collation white space sorts before `0`.
#[macro_export]
macro_rules! spelled_like {
    ($column:expr, $sent:expr, $read:expr) => {{
        #[allow(unused_imports, reason = "the caller may have them")]
        use ::diesel::{BoolExpressionMethods as _, ExpressionMethods as _};
        let (sent, read): (&str, &str) = ($sent, $read);
        let unpadded = $crate::store_padding::trim($column, ::permanence_core::identifier::PADDING);
        $column
            .eq(sent)
            .or($column.between("", "0"))
            .or($column.between(read, format!("{read}0")))
            .or($column.between(format!("{read}\u{85}"), format!("{read}\u{ffff}")))
            .or($column.eq(format!("\u{a0}{read}")))
            .or($column.eq(format!("\u{feff}{read}")))
            .and($column.eq(sent).or(unpadded.eq(read)))
    }};
}
