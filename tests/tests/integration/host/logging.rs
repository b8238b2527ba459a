//! The filter that selects the server's log lines also selects those of the loader.

use super::workshop::{c_plugin, digest};
use crate::http::auth::process::Served;

#[tokio::test]
async fn the_name_of_the_server_selects_the_lines_of_the_loader() {
    let library = c_plugin(&[]);
    let pinned = format!("[{{file = '{}', sha256 = '{}'}}]", library.display(), digest(&library));
    let served = Served::start(&[
        ("PERMANENCE__LOG__FILTER", "error,permanence_api=info"),
        ("PERMANENCE__PLUGINS__LIBRARIES", &pinned),
    ])
    .await;
    served.logged("permanence_api::plugins::load: plugin loaded").await;
}
