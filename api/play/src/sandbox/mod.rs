//! The sandbox: a server with one invented council, for the tests of other projects. Its callers can reset it and move its clock.
//!
//! It first creates the council's records on a private server, and keeps a copy of that database. The public server starts from
//! this copy, and so does each reset.

mod connection_file;
mod controls;
mod england;
mod instance;
mod people;
mod records;
mod routes;
mod screens;
mod settings;
mod tokens;
mod work;

use std::io::Write;
use std::net::{Ipv4Addr, TcpListener};

use actix_web::web::Data;
use permanence_http::server::{Extras, build_extended_server};

pub use self::connection_file::ConnectionFile;
use self::controls::Sandbox;
pub use self::england::ENGLAND_CHILDREN;
use self::instance::Setup;
use self::routes::SandboxView;
use self::screens::Screens;
pub use self::settings::{Program, Settings};
use crate::Failure;

/// Creates the records, publishes the file with the address and the tokens, and serves until the future is dropped.
pub async fn serve(
    program: Program,
    settings: Settings,
    listener: TcpListener,
    file: ConnectionFile,
    out: &mut impl Write,
) -> Result<(), Failure> {
    let (screens, children) = (Screens::find(settings.screens.as_deref())?, settings.children);
    let setup = Setup::new(program, settings)?;
    let snapshot = records::create(&setup).await?;
    let mut address = listener.local_addr()?;
    if address.ip().is_unspecified() {
        address.set_ip(Ipv4Addr::LOCALHOST.into());
    }
    let sandbox =
        Data::new(Sandbox::open(setup, snapshot, format!("http://{address}"), screens).await?);
    let extras = Extras {
        routes: routes::configure,
        data: sandbox.clone(),
        allows_local_origins: true,
        pages: screens::configure,
        metrics: None,
    };
    let server = build_extended_server(sandbox.state.clone(), listener, program.routes, extras)?;
    let view = SandboxView::of(&sandbox)?;
    let SandboxView { url, council, now, .. } = &view;
    let published = file.publish(&view)?;
    let screens =
        sandbox.screens.as_ref().map(|_| format!("Screens: {url}/\n")).unwrap_or_default();
    writeln!(
        out,
        "A sandbox of {council} with {children} invented children, at {now}\n\
        Address and tokens: {}\nDocumentation: {url}/docs/\n{screens}Press Ctrl-C to stop it and delete its data.",
        published.path.display()
    )?;
    out.flush()?;
    Ok(server.await?)
}
