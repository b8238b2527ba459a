//! Files that are sent piece by piece, for a client to save.

use std::fs::File;
use std::io::{self, Read as _, Seek as _};

use actix_web::body::{BoxBody, SizedStream};
use actix_web::http::header::{CONTENT_DISPOSITION, CONTENT_SECURITY_POLICY};
use actix_web::web::{self, Bytes};
use actix_web::{HttpRequest, HttpResponse, Responder};
use futures_util::stream::{self, LocalBoxStream, Stream, StreamExt as _};
use utoipa::openapi::schema::{KnownFormat, ObjectBuilder, Schema, SchemaFormat, Type};
use utoipa::openapi::{Content, RefOr};

/// Number of bytes that are read from a file at once.
const PIECE: u64 = 256 << 10;

/// 200 with a file as an attachment. The type that contains it describes its media types.
pub struct Download {
    name: String,
    media_type: &'static str,
    length: u64,
    pieces: LocalBoxStream<'static, io::Result<Bytes>>,
}

impl Download {
    /// A file whose pieces are read while it is sent. The name has its ending, and contains no personal data.
    pub fn new(
        name: &str,
        media_type: &'static str,
        length: u64,
        pieces: impl Stream<Item = io::Result<Bytes>> + 'static,
    ) -> Self {
        let is_safe = |one: &char| one.is_ascii_alphanumeric() || "-_.".contains(*one);
        let name = name.chars().filter(is_safe).collect();
        Self { name, media_type, length, pieces: pieces.boxed_local() }
    }

    /// A download of a whole file on the disk.
    pub fn of_file(name: &str, media_type: &'static str, mut file: File) -> io::Result<Self> {
        file.rewind()?;
        let length = file.metadata()?.len();
        let pieces = stream::try_unfold(file, |file| async move {
            web::block(move || next_piece(file)).await.map_err(io::Error::other)?
        });
        Ok(Self::new(name, media_type, length, pieces))
    }

    /// The description of binary content in the API description.
    #[must_use]
    pub fn content() -> Content {
        let binary = SchemaFormat::KnownFormat(KnownFormat::Binary);
        let schema = ObjectBuilder::new().schema_type(Type::String).format(Some(binary)).build();
        Content::new(Some(RefOr::T(Schema::Object(schema))))
    }
}

fn next_piece(file: File) -> io::Result<Option<(Bytes, File)>> {
    let mut piece = Vec::new();
    (&file).take(PIECE).read_to_end(&mut piece)?;
    Ok((!piece.is_empty()).then(|| (Bytes::from(piece), file)))
}

impl Responder for Download {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        HttpResponse::Ok()
            .content_type(self.media_type)
            .insert_header((CONTENT_DISPOSITION, format!("attachment; filename=\"{}\"", self.name)))
            .insert_header((CONTENT_SECURITY_POLICY, "default-src 'none'; sandbox"))
            .body(SizedStream::new(self.length, self.pieces))
    }
}
