//! Finds and reads the YAML files of a rulebook, within limits on their number and size.

use std::fs::{self, File};
use std::io::{self, Read};
use std::path::{Path, PathBuf};

use super::problem::RulebookProblem;
use super::yaml::{Content, Node, cut_texts};

/// Maximum size of the files of a rulebook together, and of its stories together.
const MAX_BYTES: u64 = 2 << 20;
/// Maximum number of files and folders in a rulebook's folder.
const MAX_FILES: usize = 1000;

/// Reads a file, or the YAML files of a folder and its subfolders in the order of their paths.
pub(super) fn read(
    path: &Path,
    warnings: &mut Vec<RulebookProblem>,
) -> Result<Vec<Node>, Vec<RulebookProblem>> {
    let paths = match path.is_dir() {
        true => yaml_files(path).map_err(|error| vec![unreadable(path, &error)])?,
        false => vec![path.to_owned()],
    };
    if paths.is_empty() {
        return Err(vec![RulebookProblem::of(path, "there is no YAML file in this folder")]);
    }
    let texts = texts(&paths).map_err(|problem| vec![problem])?;
    let (mut files, mut problems) = (Vec::new(), Vec::new());
    for (path, text) in paths.iter().zip(texts) {
        warnings.extend(cut_texts(path, &text));
        match Node::parse(path, &text) {
            Ok(file) if matches!(file.content, Content::Map(_)) || file.is_null() => {
                files.push(file)
            }
            Ok(file) => {
                problems.push(file.at.problem("a rulebook begins with a key, such as format: 2"))
            }
            Err(problem) => problems.push(problem),
        }
    }
    if problems.is_empty() { Ok(files) } else { Err(problems) }
}

/// The text of each file, without a byte order mark.
pub(super) fn texts(paths: &[PathBuf]) -> Result<Vec<String>, RulebookProblem> {
    let mut left = MAX_BYTES;
    let read = |path: &PathBuf| {
        let bytes = bytes(path, left + 1).map_err(|error| unreadable(path, &error))?;
        left = left.checked_sub(bytes.len() as u64).ok_or_else(|| {
            RulebookProblem::of(path, format!("the files are larger than {} MB", MAX_BYTES >> 20))
        })?;
        let (text, is_invalid) = encoding_rs::UTF_8.decode_with_bom_removal(&bytes);
        if is_invalid {
            let message = "this is not text in UTF-8: save it in that encoding";
            return Err(RulebookProblem::of(path, message));
        }
        Ok(text.into_owned())
    };
    paths.iter().map(read).collect()
}

fn bytes(path: &Path, limit: u64) -> io::Result<Vec<u8>> {
    if !fs::metadata(path)?.is_file() {
        return Err(io::Error::other("it is not a regular file"));
    }
    let mut bytes = Vec::new();
    File::open(path)?.take(limit).read_to_end(&mut bytes)?;
    Ok(bytes)
}

pub(super) fn yaml_files(folder: &Path) -> io::Result<Vec<PathBuf>> {
    let (mut files, mut folders, mut seen) = (Vec::new(), vec![folder.to_owned()], 0);
    while let Some(current) = folders.pop() {
        for entry in fs::read_dir(current)? {
            seen += 1;
            if seen > MAX_FILES {
                return Err(io::Error::other(format!("it has more than {MAX_FILES} files")));
            }
            let path = entry?.path();
            if path.is_dir() {
                folders.push(path);
            } else if path.extension().is_some_and(|it| it == "yaml" || it == "yml") {
                files.push(path);
            }
        }
    }
    files.sort();
    Ok(files)
}

pub(super) fn unreadable(path: &Path, error: &io::Error) -> RulebookProblem {
    RulebookProblem::of(path, format!("cannot be read: {error}"))
}
