//! JSON bodies with files: larger than other bodies, with more time to arrive.
//!
//! They are held in memory until their files are stored, so only as many arrive at a time as fit into [`UploadRoom`].

use std::ops::Deref;
use std::sync::Arc;
use std::time::Duration;

use actix_web::dev::Payload;
use actix_web::http::header::CONTENT_LENGTH;
use actix_web::{FromRequest, HttpMessage as _, HttpRequest};
use futures_util::future::LocalBoxFuture;
use serde::de::DeserializeOwned;
use tokio::sync::{Mutex, OwnedSemaphorePermit, Semaphore};
use utoipa::ToSchema;
use validator::Validate;

use super::body::{JSON, bytes_within, parse};
use super::outline::{MAX_PATH_BYTES, MAX_VALUES, Outline};
use crate::openapi::{Sketch, Takes};
use crate::problem::{Problem, ProblemCode};

/// Maximum time for an upload to arrive.
const PATIENCE: Duration = Duration::from_secs(300);

/// Maximum size of an upload in bytes; part of the application data.
#[derive(Debug, Clone, Copy)]
pub struct UploadLimit(pub usize);

impl Default for UploadLimit {
    fn default() -> Self {
        Self(64 << 20)
    }
}

/// Maximum time to wait for other uploads.
const TURN: Duration = Duration::from_secs(10);

/// Parsing needs up to three times the size of a body, so uploads are parsed one at a time.
static PARSING: Mutex<()> = Mutex::const_new(());

/// Space for the uploads of this process, in KiB; part of the application data.
#[derive(Debug, Clone)]
pub struct UploadRoom(Arc<Semaphore>);

/// The space of one upload, kept with the request until it has been answered.
struct Taken(
    #[expect(dead_code, reason = "it is given back when it is dropped")] OwnedSemaphorePermit,
);

impl UploadRoom {
    /// Space for two uploads of the maximum size, and for more that are smaller.
    #[must_use]
    pub fn of(limit: UploadLimit) -> Self {
        Self(Arc::new(Semaphore::new(kibibytes(limit.0).saturating_mul(2))))
    }

    async fn take(&self, request: &HttpRequest, limit: usize) -> Result<(), Problem> {
        let length = request.headers().get(CONTENT_LENGTH);
        let length = length.and_then(|length| length.to_str().ok()?.parse().ok());
        // A longer body is refused while it is read.
        let size = kibibytes(length.unwrap_or(limit).min(limit));
        let size = u32::try_from(size).unwrap_or(u32::MAX);
        let turn = Arc::clone(&self.0).acquire_many_owned(size);
        match tokio::time::timeout(TURN, turn).await {
            Ok(Ok(permit)) => {
                request.extensions_mut().insert(Taken(permit));
                Ok(())
            }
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

impl<T: DeserializeOwned + Validate + ToSchema> FromRequest for Upload<T> {
    type Error = Problem;
    type Future = LocalBoxFuture<'static, Result<Self, Problem>>;

    fn from_request(request: &HttpRequest, payload: &mut Payload) -> Self::Future {
        let (request, payload) = (request.clone(), payload.take());
        let limit = request.app_data::<UploadLimit>().copied().unwrap_or_default().0;
        let room = request.app_data::<UploadRoom>().cloned();
        Box::pin(async move {
            if let Some(room) = room {
                room.take(&request, limit).await?;
            }
            let body = bytes_within(&request, payload, &[JSON], limit, PATIENCE).await?;
            if !Outline::of(&body).is_small() {
                let detail = format!(
                    "A body with files must not have more than {MAX_VALUES} values, or member names of more than {MAX_PATH_BYTES} bytes."
                );
                return Err(Problem::new(ProblemCode::PayloadTooLarge, detail));
            }
            let _turn = PARSING.lock().await;
            parse(&body).map(Self)
        })
    }
}

impl<T: ToSchema> Takes for Upload<T> {
    fn describe(sketch: &mut Sketch) {
        sketch.body::<T>("application/json");
    }
}
