//! The reference of the commands is generated from the program's help.
//!
//! After a change of a help text, `PERMANENCE_WRITE_PAGES=1 cargo test -p permanence-tests structure::commands` writes
//! it again.

use std::process::Command;

use super::tables::assert_generated;
use crate::support::library;

const MAX_COLUMNS: usize = 120;

/// The long help of a command, or of the program if `command` is empty.
fn help(command: &[&str]) -> String {
    // The help of an option shows the value of its variable.
    let output = Command::new(library("permanence"))
        .env_clear()
        .arg("help")
        .args(command)
        .output()
        .expect("the program starts");
    assert!(output.status.success(), "{command:?}: {}", String::from_utf8_lossy(&output.stderr));
    String::from_utf8(output.stdout).expect("the help is text")
}

/// The names in the list "Commands:", without `help`.
fn subcommands(help: &str) -> Vec<&str> {
    help.lines()
        .skip_while(|line| *line != "Commands:")
        .skip(1)
        .take_while(|line| !line.is_empty())
        .filter_map(|line| line.split_whitespace().next())
        .filter(|name| *name != "help")
        .collect()
}

/// Breaks a long line at spaces, which clap does not do. In a row of two columns, the text stays in the second.
fn wrapped(line: &str) -> String {
    let line = line.trim_end();
    let text = line.trim_start();
    let text = text.rsplit_once("  ").map_or(text, |(_, last)| last);
    let mut result = line.strip_suffix(text).expect("the text ends the line").to_owned();
    let indent = result.chars().count();
    let mut column = indent;
    for word in text.split(' ') {
        let width = word.chars().count();
        if column > indent && column + 1 + width > MAX_COLUMNS {
            result.push('\n');
            result.push_str(&" ".repeat(indent));
            column = indent;
        } else if column > indent {
            result.push(' ');
            column += 1;
        }
        result.push_str(word);
        column += width;
    }
    result.push('\n');
    result
}

/// The help of a command under its heading, and then that of each subcommand.
fn sections(command: &[&str]) -> Vec<String> {
    let text = help(command);
    let heading = match command.len() {
        0 => String::new(),
        depth => format!("{} `{}`\n\n", "#".repeat(depth + 1), command.join(" ")),
    };
    let block: String = text.trim_end().lines().map(wrapped).collect();
    let mut found = vec![format!("{heading}```text\n{block}```\n")];
    for name in subcommands(&text) {
        let mut path = command.to_vec();
        path.push(name);
        found.extend(sections(&path));
    }
    found
}

#[test]
fn the_documented_commands_are_those_of_the_help() {
    let reference = sections(&[]).join("\n");
    assert!(reference.contains("\n### `rulebook check`\n"), "the subcommands were not found");
    assert_generated("docs/commands.md", "commands", &reference);
}

#[test]
fn a_long_row_is_wrapped_in_its_second_column() {
    let word = "x".repeat(110);
    assert_eq!(wrapped(&format!("  run  {word} again ")), format!("  run  {word}\n       again\n"));
    assert_eq!(wrapped("    "), "\n");
}
