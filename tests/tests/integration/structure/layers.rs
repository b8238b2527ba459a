//! The layers of the server: each file keeps to its work, `core` computes only, and unsafe code stays at the boundary.

use super::{
    SUBJECTS, Source, assert_finds, assert_none, councils, server_crate, server_sources, sources,
};

/// The layer of a file, derived from its path.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum Layer {
    /// `core`.
    Core,
    /// Handlers and the types of requests and responses: `routes*.rs` and `views*.rs`.
    Http,
    /// Use cases: the other files of a subject.
    Service,
    /// Queries and tables: `store*.rs` and the crate `api/store`.
    Store,
    /// The rest of the server.
    Server,
    /// Plugins, macros and the reader of returns.
    Other,
}

impl Layer {
    fn of(path: &str) -> Self {
        if path.starts_with("core/src/") {
            return Self::Core;
        }
        let Some(folder) = server_crate(path) else {
            return Self::Other;
        };
        let file = path.rsplit('/').next().unwrap_or(path);
        if file.starts_with("routes") || file.starts_with("views") {
            Self::Http
        } else if folder == "store" || file.starts_with("store") {
            Self::Store
        } else if SUBJECTS.contains(&folder) || folder == "service" || path.contains("/jobs/") {
            Self::Service
        } else {
            Self::Server
        }
    }
}

/// Words that must not occur in the code of some layers.
struct Rule {
    layers: &'static [Layer],
    words: &'static [&'static str],
    because: &'static str,
}

const RULES: &[Rule] = &[
    Rule {
        layers: &[Layer::Core],
        words: &[
            "std::fs",
            "std::io",
            "std::net",
            "std::env",
            "std::process",
            "std::thread",
            "SystemTime",
            "Instant::now",
            "Utc::now",
            "Local::now",
            "async fn",
            "Uuid::now_v7",
            "Uuid::new_v4",
        ],
        because: "core has no IO, clock, async code or randomness: pass what it needs as arguments",
    },
    Rule {
        layers: &[Layer::Http],
        words: &["diesel", "permanence_store::schema"],
        because: "a handler contains no query",
    },
    Rule {
        layers: &[Layer::Service],
        words: &["diesel::", "HttpResponse", "HttpRequest", "routes::", "permanence_http"],
        because: "a use case depends on neither HTTP nor SQL",
    },
    Rule {
        layers: &[Layer::Store],
        words: &["actix_web", "HttpResponse", "ToSchema", "routes::", "views::"],
        because: "rows stay in the store, and the store does not depend on requests",
    },
    Rule {
        layers: &[Layer::Http, Layer::Service, Layer::Server],
        words: &[
            "diesel::prelude",
            "diesel::insert_into",
            "diesel::update(",
            "diesel::delete(",
            "sql_query(",
        ],
        because: "queries belong in the store",
    },
    Rule {
        layers: &[Layer::Http, Layer::Service, Layer::Store, Layer::Server],
        words: &["thread_local!"],
        because: "pass the value as an argument",
    },
];

/// Folders and files that may contain unsafe code.
const UNSAFE: &[&str] = &[
    "plugins/abi/",
    "plugins/sdk/",
    "api/host/src/plugins/",
    "api/os/",
    "api/service/src/memory.rs",
    "tests/",
];

/// Names that say nothing about what is inside.
const VAGUE_NAMES: &[&str] =
    &["utils", "util", "helpers", "helper", "common", "misc", "shared", "stuff"];

/// A file is one subject: 300 lines is the aim, and past this many, tests not counted, it is more than one.
const MAX_LINES: usize = 600;

/// Files that are longer all the same and wait to be split; this list may only shrink.
const TO_BE_SPLIT: &[&str] = &[];

fn broken_rules(files: &[Source]) -> Vec<String> {
    let mut found = Vec::new();
    for file in files {
        let layer = Layer::of(&file.path);
        for rule in RULES.iter().filter(|rule| rule.layers.contains(&layer)) {
            found.extend(occurrences(file, rule.words, rule.because));
        }
        if !UNSAFE.iter().any(|folder| file.path.starts_with(folder)) {
            let words = ["allow(unsafe_code", "expect(unsafe_code"];
            found.extend(occurrences(
                file,
                &words,
                "unsafe code is for the ABI, the SDK, the loader and the calls of the system",
            ));
        }
    }
    found
}

fn occurrences(file: &Source, words: &[&str], because: &str) -> Vec<String> {
    let lines = file.code_lines();
    let found = lines.flat_map(|(number, line)| {
        let words = words.iter().filter(move |word| line.contains(*word));
        words.map(move |word| format!("{}:{number}: `{word}`: {because}", file.path))
    });
    found.collect()
}

/// `core` and the server work with any council: no text of theirs names one, not even a comment.
fn named_councils(councils: &[String], files: &[Source]) -> Vec<String> {
    let mut found = Vec::new();
    for file in
        files.iter().filter(|file| file.path.starts_with("core/") || file.path.starts_with("api/"))
    {
        for (index, line) in file.text.lines().enumerate() {
            let line = line.to_lowercase();
            let words: Vec<&str> = line.split(|c: char| !c.is_alphanumeric()).collect();
            for council in councils {
                let name: Vec<&str> = council.split('-').collect();
                if words.windows(name.len()).any(|window| window == name) {
                    found.push(format!("{}:{}: names {council}", file.path, index + 1));
                }
            }
        }
    }
    found
}

fn vague_names(files: &[Source]) -> Vec<String> {
    let is_vague = |path: &str| {
        path.trim_end_matches(".rs").split('/').any(|part| VAGUE_NAMES.contains(&part))
    };
    files
        .iter()
        .filter(|f| is_vague(&f.path))
        .map(|f| format!("{}: what is it about?", f.path))
        .collect()
}

fn too_long(files: &[Source]) -> Vec<String> {
    files
        .iter()
        .map(|file| (file, file.production_lines().count()))
        .filter(|(_, lines)| *lines > MAX_LINES)
        .map(|(file, lines)| format!("{}: {lines} lines; split it by subject", file.path))
        .collect()
}

#[test]
fn each_layer_keeps_to_its_work() {
    let files = sources("", "rs");
    for layer in [Layer::Core, Layer::Http, Layer::Service, Layer::Store, Layer::Server] {
        assert!(files.iter().any(|file| Layer::of(&file.path) == layer), "{layer:?} was not read");
    }
    assert_none(&broken_rules(&files));
}

#[test]
fn a_clock_in_core_is_found() {
    let planted = [
        Source::planted(
            "core/src/dates.rs",
            "// Utc::now is not for us.\nlet today = Utc::now();\n",
        ),
        Source::planted("api/src/clock.rs", "let today = Utc::now();\n"),
        Source::planted(
            "core/src/paths.rs",
            "fn f() {}\n#[cfg(test)]\nmod tests { use std::fs; }\n",
        ),
    ];
    assert_finds(&broken_rules(&planted), "core/src/dates.rs:2: `Utc::now`");
}

#[test]
fn a_query_in_a_handler_is_found() {
    let planted = [
        Source::planted("api/cases/src/routes.rs", "use diesel_async::RunQueryDsl;\n"),
        Source::planted(
            "api/cases/src/store.rs",
            "use diesel_async::RunQueryDsl;\nuse diesel::prelude::*;\n",
        ),
    ];
    assert_finds(&broken_rules(&planted), "api/cases/src/routes.rs:1: `diesel`");
}

#[test]
fn unsafe_code_in_a_service_is_found() {
    let planted = [
        Source::planted("api/cases/src/service.rs", "#![allow(unsafe_code)]\n"),
        Source::planted(
            "api/host/src/plugins/library.rs",
            "#![expect(unsafe_code, reason = \"dlopen\")]\n",
        ),
    ];
    assert_finds(&broken_rules(&planted), "api/cases/src/service.rs:1: `allow(unsafe_code`");
}

#[test]
fn core_and_server_name_no_council() {
    let councils = councils();
    assert!(councils.len() >= 2, "the councils were not read: {councils:?}");
    assert_none(&named_councils(&councils, &sources("", "rs")));
}

#[test]
fn a_council_named_in_the_server_is_found() {
    let councils = ["anytown".to_owned(), "east-anytown".to_owned()];
    let planted = [
        Source::planted(
            "api/panel/src/quorum.rs",
            "// Anytownish is no council.\nif code == \"east_anytown\" {}\n",
        ),
        Source::planted("plugins/anytown/src/lib.rs", "//! Anytown's rules.\n"),
    ];
    let found = named_councils(&councils, &planted);
    assert_eq!(
        found,
        [
            "api/panel/src/quorum.rs:2: names anytown",
            "api/panel/src/quorum.rs:2: names east-anytown"
        ]
    );
}

#[test]
fn every_file_name_says_what_is_inside() {
    assert_none(&vague_names(&sources("", "rs")));
}

#[test]
fn a_vague_file_name_is_found() {
    let planted = [
        Source::planted("api/src/utils.rs", ""),
        Source::planted("core/src/dates.rs", ""),
        Source::planted("api/panel/src/commons.rs", ""),
    ];
    assert_finds(&vague_names(&planted), "api/src/utils.rs");
}

#[test]
fn a_file_is_one_subject() {
    let mut found = too_long(&sources("", "rs"));
    for known in TO_BE_SPLIT {
        let before = found.len();
        found.retain(|finding| !finding.starts_with(&format!("{known}:")));
        assert!(found.len() < before, "{known} was split: take it off the list");
    }
    assert_none(&found);
}

#[test]
fn a_long_file_is_found() {
    let planted = [
        Source::planted("api/src/long.rs", &"//\n".repeat(MAX_LINES + 1)),
        Source::planted("api/src/full.rs", &"//\n".repeat(MAX_LINES)),
    ];
    assert_finds(&too_long(&planted), "api/src/long.rs: 601 lines");
}

/// Types of requests and responses whose name is used twice: the description has one schema for each name, and the second
/// type would silently replace the first.
fn names_twice(files: &[Source]) -> Vec<String> {
    let mut seen = std::collections::BTreeMap::new();
    let mut found = Vec::new();
    for file in files {
        let mut described = false;
        for (number, line) in file.code_lines() {
            described |= line.starts_with("#[dto");
            let declared =
                ["pub struct ", "pub enum "].iter().find_map(|kind| line.strip_prefix(kind));
            let Some(name) = declared.and_then(|rest| rest.split([' ', '<', '(', ';']).next())
            else {
                continue;
            };
            if std::mem::take(&mut described)
                && let Some(first) = seen.insert(name, &file.path)
            {
                found.push(format!("{}:{number}: {first} has a {name} too", file.path));
            }
        }
    }
    found
}

#[test]
fn each_schema_name_belongs_to_one_type() {
    let files = server_sources();
    let described = files.iter().filter(|file| file.text.contains("\n#[dto")).count();
    assert!(described > 30, "the types were not read");
    let outside_tests: Vec<Source> =
        files.into_iter().filter(|file| !file.path.contains("/sample/")).collect();
    assert_none(&names_twice(&outside_tests));
}

#[test]
fn a_name_of_two_types_is_found() {
    let planted = [
        Source::planted(
            "api/policy/src/councils/routes.rs",
            "#[dto]\npub struct SessionView {\n#[dto]\npub struct CouncilView {\n",
        ),
        Source::planted(
            "api/panel/src/sittings/views.rs",
            "pub struct CouncilView {\n#[dto]\npub struct SessionView {\n",
        ),
    ];
    assert_finds(
        &names_twice(&planted),
        "api/panel/src/sittings/views.rs:3: api/policy/src/councils/routes.rs has a SessionView",
    );
}

/// Statics that can change. A lock of a resource of the process, `Mutex<()>`, holds no data.
fn global_state(files: &[Source]) -> Vec<String> {
    let changes = |line: &str| {
        line.contains("static ")
            && !line.contains("'static ")
            && ["Mutex<", "RwLock<", "OnceLock<", "Atomic"].iter().any(|kind| line.contains(kind))
            && !line.contains("Mutex<()>")
    };
    let found = files.iter().flat_map(|file| {
        let lines = file.code_lines().filter(|(_, line)| changes(line));
        lines.map(|(at, _)| format!("{}:{at}: keep it in `Services`", file.path))
    });
    found.collect()
}

#[test]
fn the_server_has_no_global_state() {
    assert_none(&global_state(&server_sources()));
}

#[test]
fn a_global_cache_is_found() {
    let text = "static TURN: Mutex<()> = Mutex::new(());\nstatic SEEN: Mutex<Vec<u8>> = Mutex::new(Vec::new());\n";
    assert_finds(&global_state(&[Source::planted("api/src/seen.rs", text)]), "api/src/seen.rs:2");
}
