//! The whole server: every route, and the work in the background.

use std::net::TcpListener;

use actix_web::dev::Server;
use actix_web::web::Data;
use permanence_http::Configure;
use permanence_http::app::{AppState, LatestState};
use permanence_http::server::{Extras, build_extended_server};

use crate::alerts;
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
    let extras = Extras { metrics: Some(alerts::add_metrics), ..Extras::default() };
    build_extended_server(Data::new(LatestState::new(Data::new(state))), listener, routes, extras)
}
