//! The council's letters. Permissions: `panel.read` and `panel.manage`.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, Right, scope};
use permanence_http::outcome::admits;
use permanence_http::{
    About, ETag, Json, Listing, MaybeMatch, Operations, Page, Path, Printed, Query, Reply, Routes,
    Tagged,
};
use permanence_service::ServiceError;

use super::record::LetterTemplate;
use super::service;
use crate::tasks::routes::LetterPath;

pub fn configure(routes: &mut Routes) {
    routes
        .add(list_letter_templates)
        .add(get_letter_template)
        .add(put_letter_template)
        .add(get_letter_template_page)
        .add(get_letter_page);
}

/// Path of a template.
#[dto(path)]
pub struct LetterTemplatePath {
    /// Code of the letter, as in `listTasks`.
    #[rule(len(1, 80))]
    #[schema(example = "decision_letter")]
    pub letter: String,
}

/// Page of a list of templates.
#[dto(query, paged)]
pub struct ListLetterTemplates {}

/// The text of a template.
#[dto(input)]
pub struct LetterTemplatePut {
    /// Text, in Markdown with placeholders such as `{{ child.name }}`.
    #[rule(len(1, 50000))]
    #[schema(example = "# Decision about {{ child.name }}\n\n{{ decision.rationale }}")]
    pub text: String,
}

/// The template of a letter.
#[dto]
pub struct LetterTemplateView {
    /// Code of the letter.
    #[rule(len(1, 80))]
    #[schema(example = "decision_letter")]
    pub letter: String,
    /// Text, in Markdown with placeholders.
    #[rule(len(1, 50000))]
    #[schema(example = "# Decision about {{ child.name }}\n\n{{ decision.rationale }}")]
    pub text: String,
    /// Whether the council stored it with `putLetterTemplate`. Otherwise it comes with the council's policy, or is the default.
    #[schema(example = true)]
    pub own: bool,
    /// In the response to `putLetterTemplate`: the line of a misspelt name in a branch that the invented values skip. A letter
    /// that reaches it cannot be issued. Otherwise null.
    #[rule(len(1, 500))]
    #[schema(example = json!(null))]
    pub warning: Option<String>,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["putLetterTemplate"]))]
    pub operations: Operations,
    /// Version, to send as `If-Match` when changing the template.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
}

impl From<&LetterTemplate> for LetterTemplateView {
    fn from(template: &LetterTemplate) -> Self {
        Self {
            letter: template.code.to_string(),
            text: template.text.clone(),
            own: template.version > 0,
            etag: ETag::version(template.version).into(),
            warning: None,
            operations: Operations::of([("putLetterTemplate", Right::PanelManage, true)]),
        }
    }
}

/// Reads the code of a letter in a path; a text that is no code names no letter.
fn letter(path: &LetterTemplatePath) -> Reply<permanence_core::Code> {
    let code = permanence_core::Code::new(path.letter.as_str());
    code.map_err(|_| ServiceError::NotFound.into())
}

/// List letter templates
///
/// Returns the template of each letter that the council's policy requires, and any other of its own, sorted by letter.
#[op(get "/v1/councils/{council}/letter-templates", tag = "Panel")]
async fn list_letter_templates(
    who: Authz<scope::PanelRead>,
    query: Query<ListLetterTemplates>,
    listing: Listing,
) -> Reply<Page<LetterTemplateView>> {
    let after: Option<String> = listing.after(&query.0)?;
    let found = service::list(&who.context()?).await?;
    let views = found.iter().map(LetterTemplateView::from);
    let rest = views.filter(|view| after.as_ref().is_none_or(|after| view.letter > *after));
    listing.keyed(rest, query.limit, |view| view.letter.clone())
}

/// Get a letter template
///
/// Returns the council's own template for the letter, or the one that applies without it.
#[op(get "/v1/councils/{council}/letter-templates/{letter}", tag = "Panel")]
async fn get_letter_template(
    who: Authz<scope::PanelRead>,
    path: Path<LetterTemplatePath>,
) -> Reply<Tagged<LetterTemplateView>> {
    let template = service::get(&who.context()?, letter(&path)?).await?;
    Ok(Tagged::new(LetterTemplateView::from(&template), template.version))
}

/// Set a letter template
///
/// Stores the council's template for a letter. It is checked with invented values. An error returns 422 with the line. Letters
/// that were already issued do not change. To replace the council's own template, send its `ETag` as `If-Match`.
///
/// An unknown placeholder is an error, except inside an `if` branch that the invented values do not reach. There it causes only a
/// warning, or none if the template is in a rulebook. `getLetterTemplatePage` shows the template with the invented values.
#[op(put "/v1/councils/{council}/letter-templates/{letter}", tag = "Panel")]
async fn put_letter_template(
    who: Authz<scope::PanelManage>,
    path: Path<LetterTemplatePath>,
    version: MaybeMatch,
    body: Json<LetterTemplatePut>,
) -> Reply<Tagged<LetterTemplateView>> {
    let (context, code) = (who.context()?, letter(&path)?);
    let warning = super::sample::misspelt(context.policy(context.services.today())?, &body.text);
    let template = service::put(&context, code, version.0.map(admits), body.0.text).await?;
    let view = LetterTemplateView { warning, ..LetterTemplateView::from(&template) };
    Ok(Tagged::new(view, template.version))
}

/// Get an example of a letter
///
/// Returns the letter with invented values, as a page.
#[op(get "/v1/councils/{council}/letter-templates/{letter}/page", tag = "Panel")]
async fn get_letter_template_page(
    who: Authz<scope::PanelRead>,
    path: Path<LetterTemplatePath>,
) -> Reply<About<Printed>> {
    let code = letter(&path)?;
    let name = format!("example-{code}");
    Ok(About::no_case(Printed::new(name, service::example(&who.context()?, code).await?)))
}

/// Get a letter as a page
///
/// Returns an issued letter exactly as it was issued, and any other as it would be issued today. If its decision was
/// withdrawn, a note above the letter says when.
#[op(get "/v1/councils/{council}/letters/{letterId}/page", tag = "Panel", also(409))]
async fn get_letter_page(
    who: Authz<scope::PanelRead>,
    path: Path<LetterPath>,
) -> Reply<About<Printed>> {
    let (case_id, page) = service::page(&who.context()?, path.letter_id.into()).await?;
    Ok(About::cases(case_id, Printed::new("letter", page)))
}
