//! Tests the limits on the size of a rulebook, and that files saved on Windows are read.

use crate::short::{THREE_LINES, compiled};

fn refusal(more: &str) -> String {
    let problems = compiled(&format!("{THREE_LINES}{more}")).unwrap_err();
    assert_eq!(problems.len(), 1, "{problems:?}");
    problems[0].text.clone()
}

#[test]
fn a_rulebook_beyond_a_limit_is_refused_with_the_limit() {
    assert_eq!(refusal(&"# a comment\n".repeat(200_000)), "the files are larger than 2 MB");
    let deep = format!("values: {{ deep: {}1{} }}", "[".repeat(5000), "]".repeat(5000));
    assert_eq!(refusal(&deep), "entries are nested more than 40 levels deep");
    let days: String = (2000..2060).map(|year| format!(", {year}-01-01: 1 weeks")).collect();
    let dated = format!("values: {{ limit: {{ initially: 2 weeks{days} }} }}");
    assert_eq!(refusal(&dated), "its dates make more than 50 editions.");
}

#[test]
fn aliases_and_values_cannot_multiply_a_small_file() {
    let levels = (1..12).map(|n| format!("  - &a{n} [{}]\n", format!("*a{}, ", n - 1).repeat(9)));
    let aliases = format!("silent:\n  - &a0 [word]\n{}", levels.collect::<String>());
    assert_eq!(
        refusal(&aliases),
        "it has more than 250000 words, with those that its aliases repeat"
    );
    let values = format!(
        "values: {{ many: [{}] }}\nsilent: [{}]",
        "word, ".repeat(2000),
        "many, ".repeat(2000)
    );
    assert_eq!(refusal(&values), "its editions have more than 500000 words together.");
}

#[test]
fn a_file_as_an_editor_on_windows_saves_it_is_read() {
    let text = format!("\u{feff}{}", crate::short::ANYTOWN.replace('\n', "\r\n"));
    assert_eq!(compiled(&text).unwrap().json, compiled(crate::short::ANYTOWN).unwrap().json);
}
