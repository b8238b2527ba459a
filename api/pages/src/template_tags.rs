//! Reads the placeholders and statements of a template without filling it.

use minijinja::Environment;
use serde_json::Value;

use super::template::{TemplateError, UNKNOWN_FILTER, UNKNOWN_NAME};

const MAX_BYTES: usize = 50_000;

/// Words with which a statement can begin.
const STATEMENTS: [&str; 6] = ["if", "elif", "else", "endif", "for", "endfor"];

const FILTERS: [&str; 3] = ["date", "join", "length"];

/// A placeholder or a statement.
pub(crate) struct Tag {
    line: usize,
    /// The first word of a statement; empty for a placeholder.
    statement: &'static str,
    /// The rest of the tag, with the content of its string literals removed.
    code: String,
}

fn fault(line: usize, message: &str) -> TemplateError {
    TemplateError { line: Some(line), message: message.to_owned() }
}

/// Accepts only statements and characters that cannot build long texts or call functions.
pub(crate) fn tags(template: &str) -> Result<Vec<Tag>, TemplateError> {
    if template.len() > MAX_BYTES {
        return Err(fault(1, "The template is too long."));
    }
    let (mut tags, mut line, mut rest) = (Vec::new(), 1, template);
    while let Some((before, after)) = rest.split_once('{') {
        line += before.matches('\n').count();
        rest = after;
        let (opened, end) = match after.split_at_checked(1) {
            Some(("{", opened)) => (opened, "}}"),
            Some(("%", opened)) => (opened, "%}"),
            Some(("#", _)) => return Err(fault(line, "A template cannot contain comments.")),
            _ => continue,
        };
        let closed = opened.split_once(end);
        let (inside, after) = closed.ok_or_else(|| fault(line, "A placeholder is not closed."))?;
        let inside = inside.trim_matches(['-', ' ']);
        let mut statement = "";
        if end == "%}" {
            let message = "A statement must begin with if, elif, else, endif, for or endfor.";
            let known = STATEMENTS.into_iter().find(|word| inside.split(' ').next() == Some(*word));
            statement = known.ok_or_else(|| fault(line, message))?;
        }
        let code = inside.strip_prefix(statement).and_then(without_texts);
        let message = "A placeholder contains a character that is not allowed.";
        tags.push(Tag { line, statement, code: code.ok_or_else(|| fault(line, message))? });
        rest = after;
    }
    Ok(tags)
}

/// Removes the content of string literals; `None` if a quote is not closed or a character is not allowed.
fn without_texts(code: &str) -> Option<String> {
    let (mut kept, mut quote) = (String::new(), None);
    for c in code.chars() {
        match quote {
            _ if c == '\\' || c.is_control() => return None,
            Some(open) if c != open => continue,
            Some(_) => quote = None,
            None if c == '"' || c == '\'' => quote = Some(c),
            None if c.is_alphanumeric() || " _.,|()[]=!<>-".contains(c) => {}
            None => return None,
        }
        kept.push(c);
    }
    quote.is_none().then_some(kept)
}

/// Checks the names of values and filters in every branch, also in those that these values would skip.
///
/// # Errors
/// The first name that does not exist. Any member of a null value is accepted.
pub fn check_names(template: &str, values: &Value) -> Result<(), TemplateError> {
    let environment = Environment::empty();
    // For each open loop, its variables with an example of their value.
    let mut loops: Vec<(Vec<&str>, &Value)> = Vec::new();
    let tags = tags(template)?;
    for Tag { line, statement, code } in &tags {
        let mut code = code.as_str();
        match (*statement, code.split_once(" in ")) {
            ("endfor", _) => drop(loops.pop()),
            ("for", Some((variables, list))) => {
                let entry = find(list.trim(), &loops, values).and_then(|list| list.get(0));
                let variables = variables.split(',').map(|it| it.trim_matches([' ', '(', ')']));
                loops.push((variables.collect(), entry.unwrap_or(&Value::Null)));
                code = list;
            }
            _ => {}
        }
        let is_word = |c: char| c.is_alphanumeric() || c == '_';
        let mut filters =
            code.split('|').skip(1).filter_map(|it| it.trim_start().split(|c| !is_word(c)).next());
        if filters.any(|name| !FILTERS.contains(&name)) {
            return Err(fault(*line, UNKNOWN_FILTER));
        }
        // Syntax errors are ignored here, because filling the template reports them.
        let names = environment.compile_expression(code).map(|it| it.undeclared_variables(true));
        if names.unwrap_or_default().iter().any(|name| find(name, &loops, values).is_none()) {
            return Err(fault(*line, UNKNOWN_NAME));
        }
    }
    Ok(())
}

/// The value with a name such as `child.givenName`.
fn find<'a>(name: &str, loops: &[(Vec<&str>, &'a Value)], values: &'a Value) -> Option<&'a Value> {
    let mut parts = name.split('.');
    let first = parts.next()?;
    let value = match loops.iter().rfind(|(variables, _)| variables.contains(&first)) {
        Some((_, entry)) => *entry,
        None if first == "loop" && !loops.is_empty() => &Value::Null,
        None => values.get(first)?,
    };
    parts.try_fold(value, |value, part| if value.is_null() { Some(value) } else { value.get(part) })
}

#[cfg(test)]
mod tests {
    use serde_json::json;

    use super::*;

    #[test]
    fn a_name_is_checked_in_a_branch_that_does_not_run() {
        let values =
            json!({ "child": { "name": "Wren" }, "copies": [{ "post": "Chair" }], "fact": null });
        for (branch, error) in [
            ("{{ child.name | length }} {{ fact.member }} {{ 'a | b' }}", None),
            (
                "{% for one in copies if one.post %}{{ loop.index }} {{ one.post }}{% endfor %}",
                None,
            ),
            ("{{ child.shoeSize }}", Some(UNKNOWN_NAME)),
            ("{% elif parent %}", Some(UNKNOWN_NAME)),
            ("{% for one in copies %}{{ one.title }}{% endfor %}", Some(UNKNOWN_NAME)),
            ("{% for one in copies %}{% endfor %}{{ one }}", Some(UNKNOWN_NAME)),
            ("{{ child.name | upper }}", Some(UNKNOWN_FILTER)),
        ] {
            let template = format!("{{% if child.name == 'Ash' %}}\n{branch}{{% endif %}}");
            let wanted = error.map(|message| fault(2, message));
            assert_eq!(check_names(&template, &values).err(), wanted, "{branch}");
        }
    }
}
