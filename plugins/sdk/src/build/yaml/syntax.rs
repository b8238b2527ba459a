//! Turns YAML syntax errors, such as a wrong indentation or an unclosed bracket, into messages that give the line and say what to
//! change.

use std::path::Path;

use super::{MAX_DEPTH, MAX_WORDS};
use crate::build::problem::RulebookProblem;

/// The keys whose value is running text.
const TEXTS: [&str; 8] =
    ["says", "reading", "message", "next_step", "means", "title", "name", "at"];
/// Maximum number of letters of a line that a message shows.
const MAX_SHOWN: usize = 160;

/// Why a file is not YAML.
pub(super) fn problem(file: &Path, source: &str, error: &serde_saphyr::Error) -> RulebookProblem {
    let stopped = error.location().map(|location| location.line());
    let cause = error.without_snippet().to_string().to_lowercase();
    let says = |words: &[&str]| words.iter().any(|word| cause.contains(word));
    if says(&["depth", "recursion", "nesting"]) {
        let text = format!("entries are nested more than {MAX_DEPTH} levels deep");
        return RulebookProblem::new(file, stopped, text);
    }
    if says(&["replay", "budget"]) {
        let text =
            format!("it has more than {MAX_WORDS} words, with those that its aliases repeat");
        return RulebookProblem::new(file, stopped, text);
    }
    let own = error.without_snippet().render_with_formatter(&serde_saphyr::UserMessageFormatter);
    let own = own.split(" at line ").next().unwrap_or_default();
    let lines: Vec<(u64, &str)> = (1..).zip(source.lines()).collect();
    let line =
        |number: Option<u64>| lines.iter().find(|it| Some(it.0) == number).map_or("", |it| it.1);
    let (here, unpaired) = (line(stopped), unpaired(&lines).filter(|it| Some(it.0) <= stopped));
    let next = stopped
        .map(|it| it + 1)
        .filter(|it| line(Some(*it)).trim_start_matches(' ').starts_with('\t'));
    let (number, advice) = match (text_of(here), unpaired) {
        _ if says(&["duplicate"]) => (stopped, format!("{own}. Keep one of the two, or begin a new entry with a dash")),
        _ if says(&["alias", "anchor", " tag"]) => (stopped, own.to_owned()),
        _ if here.contains('\t') || next.is_some() => (stopped.filter(|_| here.contains('\t')).or(next), "this line has a tab. Indent with spaces".to_owned()),
        (Some(text), _) if text.contains(": ") || text.ends_with(':') || text.starts_with(['{', '[']) => {
            (stopped, "put this text in quotes, because it has a colon or begins with a bracket".to_owned())
        }
        _ if says(&["quot"]) => (stopped, "a quote on this line or above is not closed, or words follow it. Put the whole text between one pair of quotes".to_owned()),
        (_, Some((number, sign))) => (Some(number), format!("the {sign} on this line has no partner. Add the missing bracket or brace")),
        _ if says(&["flow"]) => (stopped, "separate the entries in brackets or braces with commas, and put texts there in quotes".to_owned()),
        _ => (stopped, "check the indentation of this line and the one above. The keys of one entry begin in the same column, and a colon and a space follow each".to_owned()),
    };
    let shown: String = line(number).chars().take(MAX_SHOWN).collect();
    RulebookProblem::new(file, number, format!("this is not valid YAML: {advice}.\n  | {shown}"))
}

/// The first bracket or brace without a partner, with its line.
fn unpaired(lines: &[(u64, &str)]) -> Option<(u64, char)> {
    let mut open: Vec<(u64, char)> = Vec::new();
    for (number, line) in lines {
        for sign in line.split('#').next().unwrap_or_default().chars() {
            match (open.last().map(|it| it.1), sign) {
                (_, '{' | '[') => open.push((*number, sign)),
                (Some('{'), '}') | (Some('['), ']') => _ = open.pop(),
                (_, '}' | ']') => return open.pop().or(Some((*number, sign))),
                _ => {}
            }
        }
    }
    open.first().copied()
}

/// The running text of a line, unless it is in quotes or on the next lines.
fn text_of(line: &str) -> Option<&str> {
    let (key, text) = line.trim_start_matches([' ', '-']).split_once(": ")?;
    Some(text.trim()).filter(|it| TEXTS.contains(&key) && !it.starts_with(['"', '\'', '>', '|']))
}

/// A warning for each text that a `#` ends in the middle of a sentence.
pub(in crate::build) fn cut_texts(
    file: &Path,
    source: &str,
) -> impl Iterator<Item = RulebookProblem> {
    (1..).zip(source.lines()).filter_map(|(number, line)| {
        let (kept, lost) = text_of(line)?.split_once(" #")?;
        let is_comment = kept.ends_with(['.', ' ']) && lost.starts_with(' ');
        let text = "# begins a comment, so the rest of this text is lost. Put the text in quotes, or two spaces before a comment.";
        (!is_comment).then(|| RulebookProblem::new(file, Some(number), text))
    })
}
