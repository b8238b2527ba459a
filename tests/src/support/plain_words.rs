//! Finds the names of fields and the codes in a text for staff.

/// The first word of a text that has a backtick, or is in camel case or snake case. Links and email addresses are left out.
pub fn code_in(text: &str) -> Option<String> {
    let words = text.split_whitespace().filter(|it| !it.contains("://") && !it.contains('@'));
    let mut parts =
        words.flat_map(|it| it.split(|c: char| !c.is_alphanumeric() && !"_`".contains(c)));
    parts.find(|it| it.contains(['`', '_']) || is_camel_case(it)).map(str::to_owned)
}

/// The name of a field begins with a small letter, and a family name does not.
fn is_camel_case(word: &str) -> bool {
    word.starts_with(char::is_lowercase) && word.contains(char::is_uppercase)
}
