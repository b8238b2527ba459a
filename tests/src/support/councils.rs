//! The councils' real libraries, loaded once for all tests.

use std::collections::BTreeMap;
use std::sync::{Mutex, OnceLock};

use permanence_api::plugins::{Councils, Digest, LoadSettings, Source, load};

use super::{build_folder, library};

/// The setting `plugins.libraries` for one council alone, which starts faster than a folder with all of them.
pub fn pinned(council: &str) -> String {
    static PINNED: Mutex<BTreeMap<String, String>> = Mutex::new(BTreeMap::new());
    let mut pinned = PINNED.lock().expect("no test panics here");
    let setting = pinned.entry(council.to_owned()).or_insert_with(|| {
        let plugin = library(&format!("libpermanence_council_{}.so", council.replace('-', "_")));
        let bytes = std::fs::read(&plugin).expect("the plugin");
        format!("[{{file = '{}', sha256 = '{}'}}]", plugin.display(), Digest::of(&bytes))
    });
    setting.clone()
}

/// Every council of the workspace, through its compiled library.
pub fn councils() -> Councils {
    static COUNCILS: OnceLock<Councils> = OnceLock::new();
    COUNCILS.get_or_init(own_councils).clone()
}

/// The same, loaded for one test that gives a council settings.
pub fn own_councils() -> Councils {
    let settings = LoadSettings::new(Source::Folder(build_folder()), true, library("permanence"));
    load(&settings).expect("the folder is there").councils
}

/// Anytown, with the rulebook that `docs/rulebook.md` builds.
pub fn tutorial() -> Councils {
    let blocks = include_str!("../../../docs/rulebook.md").split("```");
    let parts = blocks.filter_map(|block| block.strip_prefix("yaml anytown.yaml\n"));
    compiled("anytown", &parts.collect::<String>())
}

/// A council with this rulebook in YAML.
pub fn compiled(code: &str, rulebook: &str) -> Councils {
    let folder = tempfile::tempdir().expect("a folder");
    let source = folder.path().join(format!("{code}.yaml"));
    std::fs::write(&source, rulebook).expect("a file");
    let built = permanence_plugin::build::compile(&source).expect("a rulebook");
    std::fs::remove_file(source).expect("the file");
    std::fs::write(folder.path().join(format!("{code}.rulebook.json")), built).expect("a file");
    let settings =
        LoadSettings::new(Source::Folder(folder.path().into()), true, library("permanence"));
    load(&settings).expect("it loads").councils
}
