//! Fills a council's own template: Markdown with placeholders such as `{{ child.givenName }}`.
//!
//! The values cannot change the structure of the document: their punctuation is escaped before the Markdown is read, and
//! their line breaks are restored afterwards.

use chrono::NaiveDate;
use minijinja::value::{Serde, Value, ValueKind};
use minijinja::{AutoEscape, Environment, ErrorKind, Output, State, UndefinedBehavior};
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd};

use super::model::{Block, Run, Text};
use super::template_tags::tags;

/// Stands for a line break of a value until the Markdown has been read.
const LINE_BREAK: char = '\u{e000}';

/// Limits of a template, so that filling it takes neither long nor much memory.
const MAX_STEPS: u64 = 50_000;
const MAX_JOINED_BYTES: usize = 1_000_000;

pub(crate) const UNKNOWN_NAME: &str = "There is no value with this name.";
pub(crate) const UNKNOWN_FILTER: &str = "The filters are date, join and length.";

/// Why a template cannot be filled. The message never contains a value.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct TemplateError {
    /// Line of the template, starting at 1.
    pub line: Option<usize>,
    /// Description, as a sentence.
    pub message: String,
}

/// Fills a template with values.
///
/// # Errors
/// If the template is too long, is not valid, or names a value that does not exist.
pub fn fill(template: &str, values: &serde_json::Value) -> Result<Vec<Block>, TemplateError> {
    tags(template)?;
    let mut environment = Environment::empty();
    environment.set_fuel(Some(MAX_STEPS));
    environment.set_undefined_behavior(UndefinedBehavior::Strict);
    environment.set_auto_escape_callback(|_| AutoEscape::None);
    environment.set_formatter(write_value);
    environment.add_filter("date", date);
    environment.add_filter("join", join);
    environment.add_filter("length", |value: Value| value.len().unwrap_or_default());
    // In a template, `is defined` is also false for null, because a missing value of a document is null.
    environment.add_test("defined", |value: &Value| !value.is_none() && !value.is_undefined());
    let filled = environment.render_str(template, Serde(values)).map_err(said)?;
    Ok(blocks(&filled))
}

fn said(error: minijinja::Error) -> TemplateError {
    let message = match error.kind() {
        ErrorKind::SyntaxError => "The placeholder or statement is not valid.",
        ErrorKind::UndefinedError => UNKNOWN_NAME,
        ErrorKind::UnknownFilter => UNKNOWN_FILTER,
        ErrorKind::UnknownTest => "The only test is defined.",
        ErrorKind::OutOfFuel => "Filling the template takes too long.",
        _ => "The placeholder or statement does not fit its value.",
    };
    TemplateError { line: error.line(), message: message.to_owned() }
}

fn write_value(
    out: &mut Output<'_>,
    _: &mut State<'_, '_>,
    value: &Value,
) -> Result<(), minijinja::Error> {
    out.write_str(&escaped(&text_of(value)?)).map_err(minijinja::Error::from)
}

fn text_of(value: &Value) -> Result<String, minijinja::Error> {
    match value.kind() {
        ValueKind::None | ValueKind::Undefined => Ok(String::new()),
        ValueKind::Seq => join(value.clone(), None),
        _ => Ok(value.as_str().map_or_else(|| value.to_string(), str::to_owned)),
    }
}

fn escaped(text: &str) -> String {
    let mut out = String::with_capacity(text.len() + 8);
    for (index, line) in text.trim().lines().enumerate() {
        if index > 0 {
            out.push(LINE_BREAK);
        }
        for c in line.trim().chars().filter(|c| *c != LINE_BREAK) {
            if c.is_ascii_punctuation() {
                out.push('\\');
            }
            out.push(if c.is_control() { ' ' } else { c });
        }
    }
    out
}

/// `2026-03-25` as `25 March 2026`; any other value stays as it is.
fn date(value: Value) -> Value {
    let day = value.as_str().and_then(|text| text.get(..10)?.parse::<NaiveDate>().ok());
    day.map_or(value, |day| Value::from(day.format("%-d %B %Y").to_string()))
}

/// The entries of a list, separated by commas or by another text.
fn join(list: Value, between: Option<String>) -> Result<String, minijinja::Error> {
    let mut joined = String::new();
    for (index, entry) in list.try_iter()?.enumerate() {
        if index > 0 {
            joined.push_str(between.as_deref().unwrap_or(", "));
        }
        joined.push_str(&text_of(&entry)?);
        if joined.len() > MAX_JOINED_BYTES {
            return Err(ErrorKind::OutOfFuel.into());
        }
    }
    Ok(joined)
}

fn blocks(markdown: &str) -> Vec<Block> {
    let mut reader = MarkdownReader::default();
    for event in Parser::new_ext(markdown, Options::ENABLE_TABLES) {
        reader.read(event);
    }
    reader.blocks
}

#[derive(Default)]
struct MarkdownReader {
    blocks: Vec<Block>,
    /// The text that is being read.
    runs: Vec<Run>,
    bold: usize,
    /// The address of the link that is being read.
    link: Option<String>,
    /// For each list that is open, whether it is numbered.
    lists: Vec<bool>,
    entries: Vec<Text>,
    head: Vec<Text>,
    row: Vec<Text>,
    rows: Vec<Vec<Text>>,
}

impl MarkdownReader {
    fn read(&mut self, event: Event<'_>) {
        match event {
            Event::Start(Tag::Strong | Tag::Emphasis) => self.bold += 1,
            Event::End(TagEnd::Strong | TagEnd::Emphasis) => {
                self.bold = self.bold.saturating_sub(1);
            }
            Event::Start(Tag::Link { dest_url, .. }) => self.link = Some(dest_url.into_string()),
            Event::End(TagEnd::Link) => self.end_link(),
            Event::Start(Tag::List(first)) => {
                // The entries of an inner list follow the entry that contains it.
                self.end_entry();
                self.lists.push(first.is_some());
            }
            Event::End(TagEnd::List(_)) => {
                let numbered = self.lists.pop().unwrap_or_default();
                if self.lists.is_empty() {
                    let entries = std::mem::take(&mut self.entries);
                    self.blocks.push(Block::List { numbered, entries });
                }
            }
            Event::End(TagEnd::Item) => self.end_entry(),
            Event::End(TagEnd::Heading(level)) => {
                let text = self.text();
                self.blocks.push(Block::Heading(level as u8, text));
            }
            Event::End(TagEnd::Paragraph | TagEnd::CodeBlock | TagEnd::HtmlBlock) => {
                if self.lists.is_empty() {
                    let text = self.text();
                    if !text.0.is_empty() {
                        self.blocks.push(Block::Paragraph(text));
                    }
                } else {
                    self.runs.push(Run::Break);
                }
            }
            Event::End(TagEnd::TableCell) => {
                let text = self.text();
                self.row.push(text);
            }
            Event::End(TagEnd::TableHead) => self.head = std::mem::take(&mut self.row),
            Event::End(TagEnd::TableRow) => self.rows.push(std::mem::take(&mut self.row)),
            Event::End(TagEnd::Table) => {
                let (head, rows) = (std::mem::take(&mut self.head), std::mem::take(&mut self.rows));
                self.blocks.push(Block::Table { head, rows });
            }
            Event::Text(text)
            | Event::Code(text)
            | Event::Html(text)
            | Event::InlineHtml(text)
            | Event::InlineMath(text)
            | Event::DisplayMath(text)
            | Event::FootnoteReference(text) => self.write(&text),
            Event::SoftBreak => self.write(" "),
            Event::HardBreak => self.runs.push(Run::Break),
            Event::Rule => self.blocks.push(Block::PageBreak),
            _ => {}
        }
    }

    fn write(&mut self, text: &str) {
        for (index, line) in text.split([LINE_BREAK, '\n']).enumerate() {
            if index > 0 {
                self.runs.push(Run::Break);
            }
            let is_bold = self.bold > 0;
            match (self.runs.last_mut(), is_bold) {
                (Some(Run::Plain(last)), false) | (Some(Run::Bold(last)), true) => {
                    last.push_str(line);
                }
                _ if line.is_empty() => {}
                (_, false) => self.runs.push(Run::Plain(line.to_owned())),
                (_, true) => self.runs.push(Run::Bold(line.to_owned())),
            }
        }
    }

    fn text(&mut self) -> Text {
        let mut runs = std::mem::take(&mut self.runs);
        while runs.last() == Some(&Run::Break) {
            runs.pop();
        }
        Text(runs)
    }

    /// Paper has no links, so the address follows the text, unless the text is the address.
    fn end_link(&mut self) {
        let address = self.link.take().unwrap_or_default();
        let address = address.trim_start_matches("mailto:");
        let is_shown = matches!(self.runs.last(), Some(Run::Plain(text) | Run::Bold(text)) if text.ends_with(address));
        if !is_shown && !address.is_empty() {
            self.write(&format!(" ({address})"));
        }
    }

    fn end_entry(&mut self) {
        let text = self.text();
        if !text.0.is_empty() {
            self.entries.push(text);
        }
    }
}

#[cfg(test)]
mod tests {
    #![allow(clippy::unwrap_used)]
    use proptest::prelude::*;
    use serde_json::json;

    use super::*;

    fn filled(template: &str, values: serde_json::Value) -> Vec<Block> {
        fill(template, &values).unwrap()
    }

    fn paragraph(text: &str) -> Block {
        Block::Paragraph(text.into())
    }

    #[test]
    fn a_letter_has_the_structure_of_its_template() {
        let template = "# Decision\n\nDear {{ name }},\\\nOn {{ on|date }} the panel **agreed**.\n\n\
            {% if conditions %}{% for one in conditions %}- {{ one }}\n{% endfor %}{% endif %}\n\
            | Who | What |\n| --- | --- |\n{% for one in conditions %}| {{ name }} | {{ one }} |\n{% endfor %}";
        let values =
            json!({ "name": "Ash", "on": "2026-03-05", "conditions": ["1. # One", "- *Two*"] });
        let texts = |texts: &[&str]| texts.iter().map(|text| Text::from(*text)).collect::<Vec<_>>();
        let agreed = Text(vec![
            Run::Plain("Dear Ash,".into()),
            Run::Break,
            Run::Plain("On 5 March 2026 the panel ".into()),
            Run::Bold("agreed".into()),
            Run::Plain(".".into()),
        ]);
        assert_eq!(
            filled(template, values),
            [
                Block::Heading(1, "Decision".into()),
                Block::Paragraph(agreed),
                Block::List { numbered: false, entries: texts(&["1. # One", "- *Two*"]) },
                Block::Table {
                    head: texts(&["Who", "What"]),
                    rows: vec![texts(&["Ash", "1. # One"]), texts(&["Ash", "- *Two*"])],
                },
            ]
        );
    }

    #[test]
    fn lists_links_and_absent_values_read_as_in_a_letter() {
        let values = json!({ "list": ["One", "Two"], "absent": null });
        for (template, text) in [
            ("{{ list }}", "One, Two"),
            ("{{ list | join(\"; \") }} and {{ list | join(' / ') }}", "One; Two and One / Two"),
            (
                "{% if list is defined %}A{% endif %}{% if absent is not defined %}B{% endif %}",
                "AB",
            ),
            ("[Appeals](https://example.org/appeal)", "Appeals (https://example.org/appeal)"),
            ("<https://example.org> <a@example.org>", "https://example.org a@example.org"),
        ] {
            assert_eq!(filled(template, values.clone()), [paragraph(text)], "{template}");
        }
        let growing = format!("{{{{ list{} }}}}", " | join('0123456789')".repeat(12));
        assert_eq!(
            fill(&growing, &values).unwrap_err().message,
            "Filling the template takes too long."
        );
    }

    #[test]
    fn mistakes_are_reported_with_their_line() {
        let values = json!({ "name": "Ash" });
        for (template, line, message) in [
            ("\n{{ other }}", Some(2), "There is no value with this name."),
            ("{{ name", Some(1), "A placeholder is not closed."),
            ("{% set x = name %}", Some(1), "A statement must begin with"),
            ("{{ name ~ name }}", Some(1), "A placeholder contains a character"),
            ("{{ \"}}\" ~ name }}", Some(1), "A placeholder contains a character"),
            ("{{ name|safe }}", Some(1), "The filters are date, join and length."),
            ("{% if name %}", Some(1), "The placeholder or statement is not valid."),
        ] {
            let error = fill(template, &values).unwrap_err();
            assert_eq!(error.line, line, "{template}");
            assert!(error.message.starts_with(message), "{template}: {error}");
        }
        let endless = "{% for a in list %}{% for b in list %}{{ b }}{% endfor %}{% endfor %}";
        let many = json!({ "list": vec![1; 1_000] });
        assert_eq!(
            fill(endless, &many).unwrap_err().message,
            "Filling the template takes too long."
        );
    }

    proptest! {
        #![proptest_config(ProptestConfig { rng_seed: proptest::test_runner::RngSeed::Fixed(7), ..ProptestConfig::with_cases(300) })]

        #[test]
        fn a_value_is_only_text(value in "[ -~\n\té]{0,40}") {
            let blocks = filled("A{{ value }}Z\n\nEnd", json!({ "value": value }));
            let lines: Vec<&str> = value.trim().lines().map(str::trim).collect();
            let expected = format!("A{}Z", lines.join("\n").replace('\t', " "));
            prop_assert_eq!(blocks.len(), 2, "{:?}", &blocks);
            let Some(Block::Paragraph(text)) = blocks.first() else { panic!("{blocks:?}") };
            prop_assert_eq!(text.plain(), expected);
            prop_assert_eq!(blocks.last(), Some(&paragraph("End")));
        }
    }
}
