//! Serves the example front end's build for the sandbox, or a page that says how to get it. No other command has screens.

use std::collections::HashMap;
use std::path::{Path, PathBuf};
use std::{fs, io};

use actix_web::http::header::CONTENT_SECURITY_POLICY;
use actix_web::web::{self, Bytes, Data, ServiceConfig};
use actix_web::{HttpResponse, guard};

use super::controls::Sandbox;

/// Where the release files have the build, from the folder of the program.
const PLACES: [&str; 2] = ["sandbox-screens", "../share/permanence/sandbox-screens"];
const INDEX: &str = "index.html";
const WITHOUT_SCREENS: &str = include_str!("without-screens.html");
const POLICY: &str = "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// The files of the build, by their address. They are read at the start, so no request names a file on the disk.
pub(super) struct Screens(HashMap<String, Bytes>);

impl Screens {
    /// The build in this folder, or else that of the release files.
    pub fn find(given: Option<&Path>) -> Result<Option<Self>, String> {
        let Some(folder) = given.map(Path::to_owned).or_else(beside_program) else {
            return Ok(None);
        };
        if !folder.join(INDEX).is_file() {
            let folder = folder.display();
            return Err(format!(
                "{folder} has no {INDEX}; name the folder of the build for the sandbox"
            ));
        }
        let mut files = HashMap::new();
        for below in ["", "assets/"] {
            read(&folder, below, &mut files).map_err(|cause| {
                format!("{} cannot be read: {cause}", folder.join(below).display())
            })?;
        }
        Ok(Some(Self(files)))
    }
}

fn beside_program() -> Option<PathBuf> {
    let program = std::env::current_exe().ok()?;
    let folder = program.parent()?;
    PLACES.iter().map(|it| folder.join(it)).find(|it| it.join(INDEX).is_file())
}

fn read(folder: &Path, below: &str, files: &mut HashMap<String, Bytes>) -> io::Result<()> {
    for entry in fs::read_dir(folder.join(below))? {
        let entry = entry?;
        if entry.path().is_file() {
            let name = format!("{below}{}", entry.file_name().to_string_lossy());
            files.insert(name, fs::read(entry.path())?.into());
        }
    }
    Ok(())
}

pub(super) fn configure(config: &mut ServiceConfig, sandbox: &Data<Sandbox>) {
    let Some(Screens(files)) = &sandbox.screens else {
        return serve(config, vec!["/".to_owned()], INDEX, &Bytes::from(WITHOUT_SCREENS));
    };
    let council = sandbox.setup.settings.council.code();
    for (name, content) in files {
        let addresses = match name.as_str() {
            INDEX => vec![
                "/".to_owned(),
                "/signed-out".to_owned(),
                format!("/{council}"),
                format!("/{council}/{{_:.*}}"),
            ],
            // The router would read these as a pattern.
            _ if name.contains(['{', '}', '*']) => continue,
            _ => vec![format!("/{name}")],
        };
        serve(config, addresses, name, content);
    }
}

/// Other methods get the API's usual answer.
fn serve(config: &mut ServiceConfig, addresses: Vec<String>, name: &str, content: &Bytes) {
    let kind = match name.rsplit_once('.').map(|(_, extension)| extension) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript; charset=utf-8",
        Some("css") => "text/css; charset=utf-8",
        Some("svg") => "image/svg+xml",
        Some("png") => "image/png",
        Some("txt") => "text/plain; charset=utf-8",
        _ => "application/octet-stream",
    };
    let content = content.clone();
    let respond = move || {
        let mut response = HttpResponse::Ok();
        response.content_type(kind).insert_header((CONTENT_SECURITY_POLICY, POLICY));
        std::future::ready(response.body(content.clone()))
    };
    config.service(web::resource(addresses).guard(guard::Get()).to(respond));
}
