//! The list of councils, with those that could not be loaded.

use actix_web::body::BoxBody;
use actix_web::{HttpRequest, HttpResponse, Responder};
use permanence_api_macros::dto;
use permanence_core::rulebook::{self, Policy};
use permanence_http::Page;
use permanence_http::openapi::{Answers, Sketch};
use serde_json::json;
use utoipa::openapi::RefOr;
use utoipa::openapi::schema::{ArrayBuilder, ObjectBuilder, Schema, SchemaType, Type};

/// Summary of a council.
#[dto(from(council: &rulebook::Council, current: Option<&Policy>))]
pub struct CouncilSummary {
    /// Council code, as used in paths.
    #[rule(len(1, 80))]
    #[schema(example = "anytown")]
    pub code: String,
    /// Name.
    #[rule(len(1, 200))]
    #[schema(example = "Anytown Council")]
    pub name: String,
    /// Government Statistical Service (GSS) code.
    #[rule(len(1, 9))]
    #[schema(example = "E06000999")]
    pub gss: String,
    /// The edition of the council's policy in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    #[value(current.map(|policy| policy.rulebook.edition.id.clone()).unwrap_or_default())]
    pub current_edition: String,
}

pub(crate) struct CouncilPage(Page<CouncilSummary>);

impl CouncilPage {
    /// Adds the codes of the councils that belong to this server but could not be loaded.
    pub(crate) fn new(mut page: Page<CouncilSummary>, missing: Vec<String>) -> Self {
        page.more.insert("missing".to_owned(), json!(missing));
        Self(page)
    }
}

impl Responder for CouncilPage {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        self.0.respond_to(request)
    }
}

permanence_http::names_no_case!(CouncilPage);

impl Answers for CouncilPage {
    const PRODUCES: &'static [&'static str] = Page::<CouncilSummary>::PRODUCES;

    fn describe(sketch: &mut Sketch) {
        sketch.page::<CouncilSummary>();
        let code = ObjectBuilder::new()
            .schema_type(SchemaType::Type(Type::String))
            .min_length(Some(1))
            .max_length(Some(80))
            .build();
        let missing = ArrayBuilder::new()
            .items(code)
            .max_items(Some(1000))
            .description(Some(
                "Codes of councils that belong to this server, but whose rulebook or plugin could not be loaded. Their operations return 503 with the code `council_unavailable`.",
            ))
            .examples([json!([])])
            .build();
        let page = sketch.schemas.iter_mut().find(|(name, _)| name == "CouncilSummaryPage");
        if let Some((_, RefOr::T(Schema::Object(page)))) = page {
            page.properties.insert("missing".to_owned(), missing.into());
            page.required.push("missing".to_owned());
        }
    }
}
