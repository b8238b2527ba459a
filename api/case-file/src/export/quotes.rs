//! Detects copies and quotations of a text, so that what an export withholds in one record does not appear in another.

use std::collections::HashSet;

/// Minimum length of a sentence that counts as quoted. A shorter one can occur in another text by chance.
const MIN_QUOTED_WORDS: usize = 4;
/// Minimum length of a whole text that counts as quoted.
const MIN_QUOTED_LETTERS: usize = 8;
/// This many consecutive words count as a quotation, even if they are not a whole sentence.
const RUN_OF_WORDS: usize = 8;

/// An index of withheld texts, for finding quotations of them.
#[derive(Default)]
pub(super) struct Withheld {
    /// The texts and their sentences, as [`plain`] gives them.
    passages: Vec<String>,
    /// Every run of consecutive words in the texts; see [`runs`].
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
