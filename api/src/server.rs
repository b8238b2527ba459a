//! The whole server: every route, and the work in the background.

use std::net::TcpListener;

use actix_web::dev::Server;
use permanence_http::Configure;
use permanence_http::app::AppState;
use permanence_http::server::build_server_with;

use crate::jobs::background;

/// Builds the server for this listener, ready to be awaited. It stops on SIGTERM and lets open requests finish.
pub fn build_server(state: AppState, listener: TcpListener) -> std::io::Result<Server> {
    build_with_routes(state, listener, crate::routes::configure)
}

pub(crate) fn build_with_routes(
    state: AppState,
    listener: TcpListener,
    routes: Configure,
) -> std::io::Result<Server> {
    background::start(&state.config, &state.services)?;
    build_server_with(state, listener, routes)
}
