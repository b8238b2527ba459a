//! The content of a document, independent of its format.

use serde::{Deserialize, Serialize};

use crate::timeline::Timeline;

#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Document {
    /// Title, for windows and lists of files; not part of the text.
    pub title: String,
    /// Text at the bottom of each printed page.
    pub footer: String,
    /// Content, in reading order.
    pub blocks: Vec<Block>,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Block {
    /// A heading; 1 is the highest level.
    Heading(u8, Text),
    Paragraph(Text),
    List {
        numbered: bool,
        entries: Vec<Text>,
    },
    Table {
        head: Vec<Text>,
        /// Rows, each with a text for every column.
        rows: Vec<Vec<Text>>,
    },
    Chart {
        title: String,
        /// Bars, from top to bottom.
        bars: Vec<Bar>,
    },
    /// A picture with its key; without spans only the key.
    Timeline(Timeline),
    PageBreak,
}

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Bar {
    /// What the bar counts.
    pub label: String,
    /// The number that the bar shows; `None` if it is withheld.
    pub count: Option<u64>,
}

/// Plain text with line breaks and bold parts.
#[derive(Debug, Clone, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Text(pub Vec<Run>);

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Run {
    Plain(String),
    Bold(String),
    Break,
    /// A small picture on a line of its own. PDF leaves it out.
    Timeline(Timeline),
    /// A link to an anchor of the same document. PDF has only its text.
    Link {
        text: String,
        to: String,
    },
    Anchor(String),
}

impl Text {
    pub fn bold(text: &str) -> Self {
        Self::lines(text, Run::Bold)
    }

    /// The text without its formatting; lines are separated by line feeds.
    #[must_use]
    pub fn plain(&self) -> String {
        let part = |run: &Run| match run {
            Run::Plain(text) | Run::Bold(text) | Run::Link { text, .. } => text.clone(),
            Run::Anchor(_) => String::new(),
            Run::Break => "\n".to_owned(),
            Run::Timeline(timeline) => format!("{}\n", timeline.text),
        };
        self.0.iter().map(part).collect()
    }

    fn lines(text: &str, run: fn(String) -> Run) -> Self {
        let mut runs = Vec::new();
        for (index, line) in text.trim().lines().enumerate() {
            if index > 0 {
                runs.push(Run::Break);
            }
            if !line.trim().is_empty() {
                runs.push(run(line.trim().to_owned()));
            }
        }
        Self(runs)
    }
}

impl From<&str> for Text {
    fn from(text: &str) -> Self {
        Self::lines(text, Run::Plain)
    }
}

impl From<String> for Text {
    fn from(text: String) -> Self {
        Self::from(text.as_str())
    }
}

impl Document {
    pub fn heading(&mut self, level: u8, text: impl Into<Text>) -> &mut Self {
        self.blocks.push(Block::Heading(level, text.into()));
        self
    }

    /// Adds a paragraph; an empty text adds nothing.
    pub fn paragraph(&mut self, text: impl Into<Text>) -> &mut Self {
        let text = text.into();
        if !text.0.is_empty() {
            self.blocks.push(Block::Paragraph(text));
        }
        self
    }

    /// Adds a list with bullets; an empty list adds nothing.
    pub fn list(&mut self, entries: Vec<Text>) -> &mut Self {
        if !entries.is_empty() {
            self.blocks.push(Block::List { numbered: false, entries });
        }
        self
    }

    /// Adds a table; without rows it adds nothing.
    pub fn table(&mut self, head: &[&str], rows: Vec<Vec<Text>>) -> &mut Self {
        if !rows.is_empty() {
            let head = head.iter().map(|text| Text::from(*text)).collect();
            self.blocks.push(Block::Table { head, rows });
        }
        self
    }
}
