//! Finds the copies and quotations of texts.

use std::collections::HashSet;

/// A shorter sentence of a withheld text can be in another text by chance.
const MIN_QUOTED_WORDS: usize = 4;
/// The same for a whole text.
const MIN_QUOTED_LETTERS: usize = 8;
/// So many words in a row are a quotation, wherever they begin.
const RUN_OF_WORDS: usize = 8;

/// Texts that must not come back through a copy.
#[derive(Default)]
pub(super) struct Withheld {
    /// The texts and their sentences, as [`plain`] gives them.
    passages: Vec<String>,
    /// Their [`runs`].
    runs: HashSet<String>,
}

impl Withheld {
    pub fn add(&mut self, text: &str) {
        let sentences = text.split(['.', '!', '?', ';', '\n']).map(plain);
        self.passages
            .extend(sentences.filter(|it| it.split_whitespace().count() >= MIN_QUOTED_WORDS));
        self.passages.extend(Some(plain(text)).filter(|it| it.len() >= MIN_QUOTED_LETTERS));
        self.runs.extend(runs(&plain(text)));
    }

    pub fn is_quoted_in(&self, text: &str) -> bool {
        let text = plain(text);
        self.passages.iter().any(|part| text.contains(part))
            || runs(&text).iter().any(|run| self.runs.contains(run))
    }
}

/// The sentences of a text, each with the space after it.
pub(super) fn sentences(text: &str) -> impl Iterator<Item = &str> {
    let mut previous = ' ';
    text.split_inclusive(move |letter: char| {
        let is_end = letter == '\n' || (letter == ' ' && ".!?".contains(previous));
        previous = letter;
        is_end
    })
}

/// The words of a text in lower case, with a space on both sides of each.
pub(super) fn plain(text: &str) -> String {
    let words = text.split(|letter: char| !letter.is_alphanumeric()).filter(|it| !it.is_empty());
    format!(" {} ", words.collect::<Vec<_>>().join(" ").to_lowercase())
}

/// Each run of [`RUN_OF_WORDS`] words in a text.
fn runs(text: &str) -> Vec<String> {
    let words: Vec<&str> = text.split_whitespace().collect();
    words.windows(RUN_OF_WORDS).map(|run| run.join(" ")).collect()
}
