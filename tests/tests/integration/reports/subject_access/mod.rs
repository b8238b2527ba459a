//! The export of a case, as the care leaver and the council's officer read it.

mod choosing;
mod markers;
mod on_a_screen;
mod readers;
mod reading;

use regex::Regex;

/// The text of a page, without its markup.
fn text_of(page: &str) -> String {
    let body =
        page.split_once("<main>").expect("a page").1.replace("</p>", "\n").replace("</li>", "\n");
    Regex::new("<[^>]*>").expect("a pattern").replace_all(&body, "").replace("&#39;", "'")
}

/// What on a page is written for a program: ids, dates in figures, names of members and codes, and unfilled sentences.
fn for_programs(text: &str) -> Vec<&str> {
    let pattern = r"[0-9a-f]{8}-[0-9a-f]{4}|\d{4}-\d\d-\d\d|\b[a-z]+(_[a-z]|[A-Z])\w*|[{}|]|\b(true|false|null)\b|[A-Z]{3}-[A-Z]+-";
    Regex::new(pattern).expect("a pattern").find_iter(text).map(|found| found.as_str()).collect()
}
