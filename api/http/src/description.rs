//! The API description of a running server.
//!
//! Building it would delay the start, and most servers are never asked for it. So each format is built when it is
//! first requested, and then kept as text.

use actix_web::web;
use actix_web::web::Bytes;
use permanence_service::config::Auth;
use serde_json::Value;
use tokio::sync::OnceCell;

use crate::openapi::grouped::grouped;
use crate::openapi::{LiveExamples, document, downgrade, set, subset, swagger};
use crate::problem::Problem;
use crate::{Configure, Routes, published};

/// The API description in each of its formats.
#[derive(Debug)]
pub(super) struct Description {
    routes: Configure,
    published_path: String,
    examples: LiveExamples,
    current: OnceCell<Bytes>,
    core: OnceCell<Bytes>,
    grouped: OnceCell<Bytes>,
    v3_0: OnceCell<Bytes>,
    v2_0: OnceCell<Bytes>,
}

impl Description {
    pub(super) fn new(routes: Configure, published_path: &str, examples: LiveExamples) -> Self {
        Self {
            routes,
            published_path: published_path.to_owned(),
            examples,
            current: OnceCell::new(),
            core: OnceCell::new(),
            grouped: OnceCell::new(),
            v3_0: OnceCell::new(),
            v2_0: OnceCell::new(),
        }
    }

    /// OpenAPI 3.1, with examples that work on this server if it has demonstration data.
    pub(super) async fn current(&self) -> Result<Bytes, Problem> {
        self.with_examples(self.cached(&self.current, |document| document).await?)
    }

    /// OpenAPI 3.1 with only the core operations.
    pub(super) async fn core(&self) -> Result<Bytes, Problem> {
        self.with_examples(self.cached(&self.core, subset::core_only).await?)
    }

    /// OpenAPI 3.1 with the groups of `/docs/` as its tags, for generating new clients.
    pub(super) async fn grouped(&self) -> Result<Bytes, Problem> {
        let routes = self.routes;
        self.with_examples(self.cached(&self.grouped, move |all| grouped(all, routes)).await?)
    }

    fn with_examples(&self, text: Bytes) -> Result<Bytes, Problem> {
        if self.examples.is_empty() {
            return Ok(text);
        }
        let mut document = serde_json::from_slice(&text).map_err(Problem::internal)?;
        self.examples.apply(&mut document);
        Ok(document.to_string().into())
    }

    pub(super) async fn v3_0(&self) -> Result<Bytes, Problem> {
        self.cached(&self.v3_0, |document| downgrade::v3_0(&document)).await
    }

    /// Swagger 2.0, with the host at which the caller reached the server, and its identity provider.
    pub(super) async fn v2_0(&self, host: Option<&str>, auth: &Auth) -> Result<Bytes, Problem> {
        let text = self.cached(&self.v2_0, |document| swagger::v2_0(&document)).await?;
        let mut document: Value = serde_json::from_slice(&text).map_err(Problem::internal)?;
        set(&mut document, "securityDefinitions", swagger::security(Some(auth)));
        if let Some(host) = host {
            set(&mut document, "host", host.into());
        }
        Ok(document.to_string().into())
    }

    /// The groups and guides of the page `/docs/`.
    pub(super) fn reference(&self) -> Value {
        let routes = Routes::configured(self.routes);
        routes.reference.json(&routes.endpoints)
    }

    async fn cached(
        &self,
        text: &OnceCell<Bytes>,
        convert: impl FnOnce(Value) -> Value + Send + 'static,
    ) -> Result<Bytes, Problem> {
        let (routes, path) = (self.routes, self.published_path.clone());
        let build = move || {
            let mut document = document(routes);
            published::complete_description(&mut document, &path);
            Bytes::from(convert(document).to_string())
        };
        text.get_or_try_init(|| web::block(build)).await.cloned().map_err(Problem::internal)
    }
}
