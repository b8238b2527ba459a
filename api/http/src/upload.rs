//! JSON bodies with files: larger than other bodies, with more time to arrive.
//!
//! A large one is written to a temporary file as it arrives. It is in memory only from its parsing until its files are stored,
//! and waits until [`UploadRoom`] has space for that. No step that grows with its size runs on a thread that serves requests.

use std::fs::File;
use std::io;
use std::io::{Read as _, Seek as _, Write as _};
use std::ops::Deref;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;

use actix_web::dev::Payload;
use actix_web::{FromRequest, HttpMessage as _, HttpRequest, web};
use futures_util::future::LocalBoxFuture;
use permanence_service::return_free_memory;
use serde::de::DeserializeOwned;
use sha2::{Digest as _, Sha256};
use tokio::sync::{OwnedSemaphorePermit, Semaphore};
use utoipa::ToSchema;
use validator::Validate;

use crate::app::State;
use crate::audited::SentBody;
use crate::body::{Incoming, JSON, parse};
use crate::body_errors::BodySchema;
use crate::idempotency::BodyDigest;
use crate::openapi::{Sketch, Takes};
use crate::outline::{MAX_PATH_BYTES, MAX_VALUES, Outline};
use crate::problem::{Problem, ProblemCode};

const LOG_TARGET: &str = "permanence_api::http::upload";

/// Maximum time for an upload to arrive, and to wait for other uploads.
const UPLOAD_TIMEOUT: Duration = Duration::from_secs(300);

/// Maximum size of an upload in bytes; part of the application data.
#[derive(Debug, Clone, Copy)]
pub struct UploadLimit(pub usize);

impl Default for UploadLimit {
    fn default() -> Self {
        Self(64 << 20)
    }
}

/// Number of bytes of an arriving upload that are collected before they are written.
const BUFFER: usize = 1 << 20;

/// Maximum number of uploads in memory. The errors of a small one can need much more than its size.
const MAX_AT_ONCE: usize = 4;

/// Space for the uploads in the memory of this process, in KiB; part of the application data.
#[derive(Debug, Clone)]
pub struct UploadRoom {
    free: Arc<Semaphore>,
    size: usize,
}

/// The share of [`UploadRoom`] that one upload holds until its request has been answered.
struct ReservedSpace(
    #[expect(dead_code, reason = "it is given back when it is dropped")] OwnedSemaphorePermit,
);

impl UploadRoom {
    /// Space for one upload of the maximum size, or for a few that are smaller. Parsing needs up to three times as much.
    #[must_use]
    pub fn of(limit: UploadLimit) -> Self {
        let size = kibibytes(limit.0);
        Self { free: Arc::new(Semaphore::new(size)), size }
    }

    async fn take(&self, bytes: usize) -> Result<ReservedSpace, Problem> {
        let size = kibibytes(bytes).clamp(self.size / MAX_AT_ONCE, self.size);
        let size = u32::try_from(size).unwrap_or(u32::MAX);
        let turn = Arc::clone(&self.free).acquire_many_owned(size);
        match tokio::time::timeout(UPLOAD_TIMEOUT, turn).await {
            Ok(Ok(permit)) => Ok(ReservedSpace(permit)),
            _ => Err(Problem::new(
                ProblemCode::Unavailable,
                "Other uploads are in progress. Try again, or send the files as a form.",
            )),
        }
    }
}

fn kibibytes(bytes: usize) -> usize {
    bytes.div_ceil(1024).max(1)
}

/// A JSON body with files.
#[derive(Debug, Clone)]
pub struct Upload<T>(pub T);

impl<T> Deref for Upload<T> {
    type Target = T;

    fn deref(&self) -> &T {
        &self.0
    }
}

impl<T: DeserializeOwned + Validate + ToSchema + Send + 'static> FromRequest for Upload<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let (request, payload) = (request.clone(), payload.take());
        Box::pin(async move { receive::<T>(&request, payload).await.map(Self) })
    }
}

async fn receive<T>(request: &HttpRequest, payload: Payload) -> Result<T, Problem>
where
    T: DeserializeOwned + Validate + ToSchema + Send + 'static,
{
    let limit = request.app_data::<UploadLimit>().copied().unwrap_or_default().0;
    let incoming = Incoming::accept(request, payload, &[JSON], limit, UPLOAD_TIMEOUT)?;
    let scratch = request.app_data::<State>().map(|state| state.services.scratch.clone());
    let spool = Spool::of(incoming, scratch.unwrap_or_else(std::env::temp_dir)).await?;
    let taken = match request.app_data::<UploadRoom>() {
        Some(room) => Some(room.take(spool.length).await?),
        None => None,
    };
    let schema = BodySchema::of(request);
    // The reserved space moves into the closure, because parsing continues even if the client disconnects.
    let work = move || {
        let is_large = spool.file.is_some();
        let body = spool.into_bytes()?;
        let digest = BodyDigest(Sha256::digest(&body).into());
        let (sent, parsed) = (SentBody::ids_of(&body), parse_small::<T>(&schema, &body));
        drop(body);
        if is_large {
            return_free_memory();
        }
        Ok::<_, io::Error>((taken, digest, sent, parsed))
    };
    let (taken, digest, sent, parsed) = off_worker(work).await?.map_err(no_disk)?;
    let mut extensions = request.extensions_mut();
    extensions.insert(taken);
    extensions.insert(digest);
    extensions.insert(sent);
    parsed
}

/// Parses a body, unless its values or errors would need much more memory than its text.
fn parse_small<T: DeserializeOwned + Validate + ToSchema>(
    schema: &BodySchema,
    body: &[u8],
) -> Result<T, Problem> {
    if !Outline::of(body).is_small() {
        let detail = format!(
            "A body with files must not have more than {MAX_VALUES} values, or field names of more than {MAX_PATH_BYTES} bytes."
        );
        return Err(Problem::new(ProblemCode::PayloadTooLarge, detail));
    }
    parse(schema, body)
}

/// Runs work on an upload on another thread, so that this one goes on serving requests.
pub async fn off_worker<T: Send + 'static>(
    work: impl FnOnce() -> T + Send + 'static,
) -> Result<T, Problem> {
    web::block(work).await.map_err(Problem::internal)
}

/// A body that is being received. If it is large, its beginning is in an unnamed temporary file and only the rest is in memory.
#[derive(Default)]
struct Spool {
    file: Option<File>,
    rest: Vec<u8>,
    length: usize,
}

impl Spool {
    async fn of(mut incoming: Incoming, folder: PathBuf) -> Result<Self, Problem> {
        let mut spool = Self::default();
        while let Some(chunk) = incoming.chunk().await? {
            spool.length += chunk.len();
            spool.rest.extend_from_slice(&chunk);
            if spool.rest.len() >= BUFFER {
                let folder = folder.clone();
                spool = off_worker(move || spool.written(&folder)).await?.map_err(no_disk)?;
            }
        }
        Ok(spool)
    }

    fn written(mut self, folder: &Path) -> io::Result<Self> {
        let mut file = self.file.take().map_or_else(|| tempfile::tempfile_in(folder), Ok)?;
        file.write_all(&self.rest)?;
        self.rest.clear();
        self.file = Some(file);
        Ok(self)
    }

    fn into_bytes(self) -> io::Result<Vec<u8>> {
        let Some(mut file) = self.file else { return Ok(self.rest) };
        let mut body = Vec::with_capacity(self.length);
        file.rewind()?;
        file.read_to_end(&mut body)?;
        body.extend_from_slice(&self.rest);
        Ok(body)
    }
}

fn no_disk(cause: io::Error) -> Problem {
    tracing::error!(target: LOG_TARGET,
        error = &cause as &dyn std::error::Error,
        "upload not kept; check the folder `database.scratch`"
    );
    Problem::new(ProblemCode::Unavailable, "The upload cannot be stored now. Try again later.")
}

impl<T: ToSchema> Takes for Upload<T> {
    fn describe(sketch: &mut Sketch) {
        sketch.body::<T>(JSON);
    }
}
