//! What spreadsheets and national data sets receive.

mod national;
mod receivers;
mod tables;

use crate::support::{Demo, NOW};

/// The lines of a CSV file, each with its cells.
fn lines(text: &str) -> Vec<Vec<String>> {
    let (mut lines, mut line, mut cell) = (Vec::new(), Vec::new(), String::new());
    let mut is_quoted = false;
    let mut letters = text.trim_start_matches('\u{feff}').chars().peekable();
    while let Some(letter) = letters.next() {
        match letter {
            '"' if is_quoted && letters.next_if_eq(&'"').is_some() => cell.push('"'),
            '"' => is_quoted = !is_quoted,
            ',' | '\r' if !is_quoted => line.push(std::mem::take(&mut cell)),
            '\n' if !is_quoted => lines.push(std::mem::take(&mut line)),
            _ => cell.push(letter),
        }
    }
    lines
}

#[tokio::test]
async fn the_demo_gives_tables_and_national_exports() {
    let folder = tempfile::tempdir().expect("a folder");
    let place = folder.path().to_owned();
    let demo = tokio::task::spawn_blocking(move || Demo::start(&place, NOW)).await.expect("a demo");
    tables::every_list_has_its_columns_empty_and_filled(&demo).await;
    national::every_child_is_sent_after_the_remedy(&demo).await;
}
