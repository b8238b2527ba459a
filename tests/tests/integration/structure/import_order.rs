//! Inside `panel`, `cases` and `drift`, a top-level module imports only from those below it.
//!
//! The check reads the paths that begin with `crate::` or `super::`. It does not see calls of methods.

use super::{Source, assert_finds, assert_none, sources};

// Each order names the lowest module first.
const CASES: &str = "record name_search store_names store_users users routes_path assessment views_people views_warnings if_unusual store_synced store store_other_reference merged last_sent imported syncs \
    care_history disposed facts protections owners references service unusual closure confirmations warnings external retention store_single store_posts posts offers single care_events setting_facts \
    views routes routes_closure routes_confirmations routes_external routes_search";
const DRIFT: &str = "trackers steps weekly findings exception_reports comparisons";

// `panel` has four layers, and each has its own order.
const PANEL_RECORDS: &str = "members people posts tasks attendance sittings papers legal_advice bookings \
    decisions letters minutes panel_file forms duties due_work calendars mail trackers";
const PANEL_USE_CASES: &str = "unusual before_birth refusal panel_file members people posts tasks duties sittings wording bookings due_work \
    attendance letters trackers decisions minutes legal_advice papers offers hearings forms calendars mail task_lists";
const PANEL_VIEWS: &str = "views offers people posts tasks attendance papers decisions bookings sittings forms hearings minutes task_lists";
const PANEL_ROUTES: &str = "members people sittings bookings tasks attendance hearings letters decisions minutes \
    legal_advice papers forms calendars task_lists";

const DUE_WORK_FIRST: &str = "a request first does the due work of what it is about";

/// The upward imports that remain: the file, what it imports from, and why. This list may only shrink.
const UPWARD: &[(&str, &str, &str)] = &[
    ("api/panel/src/bookings/lists.rs", "due_work", DUE_WORK_FIRST),
    ("api/panel/src/bookings/service.rs", "due_work", DUE_WORK_FIRST),
    ("api/panel/src/tasks/service.rs", "due_work", DUE_WORK_FIRST),
    ("api/panel/src/sittings/places.rs", "due_work", DUE_WORK_FIRST),
    ("api/panel/src/sittings/dependents.rs", "bookings", "bookings move with their sitting"),
    ("api/panel/src/posts/service.rs", "bookings::item", "who chairs depends on the item"),
    (
        "api/panel/src/tasks/distribution.rs",
        "sittings::service",
        "recipients depend on the sitting",
    ),
];

/// The layer of a path, and the position of its top-level module there. `None` if the order lacks the module.
fn rank(subject: &str, path: &[&str]) -> Option<(usize, usize)> {
    // `cases` re-exports these at its root.
    let module = match (subject, *path.first()?) {
        ("cases", "child") => "facts",
        ("cases", "access" | "holds") => "protections",
        ("cases", "store_list") => "store",
        (_, module) => module,
    };
    let file = path.get(1).copied().unwrap_or_default();
    let (layer, order) = match subject {
        "cases" => (0, CASES),
        "drift" => (0, DRIFT),
        _ if file == "record" || file.starts_with("store") => (0, PANEL_RECORDS),
        _ if module == "views" || file.starts_with("views") => (2, PANEL_VIEWS),
        _ if file.starts_with("routes") => (3, PANEL_ROUTES),
        _ => (1, PANEL_USE_CASES),
    };
    Some((layer, order.split_whitespace().position(|name| name == module)?))
}

/// All paths in some code, with groups written out: `a::{b, c}` gives `a::b` and `a::c`.
fn paths(code: &str) -> Vec<String> {
    let ends_path = |c: char| !c.is_alphanumeric() && c != '_' && c != ':';
    let mut groups: Vec<String> = Vec::new();
    let mut found = Vec::new();
    for piece in code.split_inclusive(ends_path) {
        let word = piece.trim_end_matches(ends_path);
        if piece.ends_with("::{") {
            groups.push(word.to_owned());
        } else if !word.is_empty() {
            found.push(groups.concat() + word);
        }
        if piece.ends_with('}') {
            groups.pop();
        }
    }
    found
}

/// A path that is written in `module`, from the root of the crate. `None` unless it begins with `crate` or `super`.
fn from_root<'a>(module: &[&'a str], path: &'a str) -> Option<Vec<&'a str>> {
    if let Some(rest) = path.strip_prefix("crate::") {
        return Some(rest.split("::").collect());
    }
    let steps = path.matches("super::").count();
    let parent = module.iter().copied().take(module.len().saturating_sub(steps));
    (steps > 0).then(|| parent.chain(path.split("::").skip(steps)).collect())
}

fn upward_imports(subject: &str, files: &[Source]) -> Vec<String> {
    let mut found = Vec::new();
    for file in files {
        let (_, inside) = file.path.split_once("/src/").unwrap();
        let module: Vec<&str> =
            inside.trim_end_matches(".rs").trim_end_matches("/mod").split('/').collect();
        if module[0] == "lib" {
            continue;
        }
        let Some(own) = rank(subject, &module) else {
            found.push(format!("{}: give its module a place in the order", file.path));
            continue;
        };
        let code: Vec<&str> = file.code_lines().map(|(_, line)| line).collect();
        for path in paths(&code.join("\n")) {
            if let Some(target) = from_root(&module, &path)
                && rank(subject, &target).is_none_or(|other| other > own)
            {
                found.push(format!("{}: {} is not below it", file.path, target.join("::")));
            }
        }
    }
    found
}

#[test]
fn modules_import_only_from_below() {
    let mut found = Vec::new();
    for subject in ["cases", "panel", "drift"] {
        found.extend(upward_imports(subject, &sources(&format!("api/{subject}/src"), "rs")));
    }
    for (file, target, _) in UPWARD {
        let before = found.len();
        found.retain(|finding| !finding.starts_with(&format!("{file}: {target}")));
        assert!(found.len() < before, "{file} no longer imports {target}: take it off the list");
    }
    assert_none(&found);
}

#[test]
fn an_upward_import_is_found() {
    for (subject, file, text, finding) in [
        ("panel", "people/names.rs", "use crate::minutes::{\nrecord, draft};", "minutes::draft"),
        ("panel", "people/store.rs", "use super::{record, service};", "people::service"),
        ("cases", "store.rs", "// crate::routes\nsuper::service::get();", "service::get"),
        ("drift", "weekly/page/mod.rs", "use super::super::findings;", "findings"),
        ("drift", "weekly/lists.rs", "use crate::unlisted::item;", "unlisted::item"),
        ("drift", "forecasts/mod.rs", "", "a place in the order"),
    ] {
        let planted = [Source::planted(&format!("api/{subject}/src/{file}"), text)];
        assert_finds(&upward_imports(subject, &planted), finding);
    }
}
