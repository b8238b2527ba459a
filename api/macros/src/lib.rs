//! Two attributes that keep the code and the API description consistent.
//!
//! `#[op]` is for handlers: it declares the method, path and tag, and derives the rest of the description from the types in the
//! signature.
//! `#[dto]` is for types of the API: it declares constraints once, for both the validation and the schema.
//! Neither contains domain logic, and both generate only code that could also be written by hand.

mod conversion;
mod discloses;
mod dto;
mod op;
mod rule;
mod types;

use proc_macro::TokenStream;

/// Describes and registers a handler.
///
/// ```text
/// /// Get a case
/// ///
/// /// Returns the case with its current version.
/// #[op(get "/v1/councils/{council}/cases/{caseId}", tag = "Cases")]
/// async fn get_case(who: Authz<scope::CasesRead>, path: Path<CasePath>) -> Reply<Tagged<CaseView>> { .. }
/// ```
///
/// The operation id is the function's name in camel case, unless `id = "..."` is given. The summary is the first line of the doc
/// comment.
/// A handler must take `Authz<..>` or `Permitted<..>`, or be declared `public`.
/// `also(409, 503)` adds statuses that the handler itself can return; those of its extractors and return type are included
/// automatically.
/// An operation is `stable`, unless it has a `status = "..."`.
#[proc_macro_attribute]
pub fn op(attribute: TokenStream, item: TokenStream) -> TokenStream {
    op::expand(attribute.into(), item.into()).unwrap_or_else(syn::Error::into_compile_error).into()
}

/// Declares a type of the API.
///
/// `#[dto]` is a response type. `#[dto(input)]` is a request type that rejects unknown members. `#[dto(both)]` is used for both.
/// `#[dto(query)]` contains query parameters (`#[dto(query, paged)]` adds `cursor` and `limit`), and `#[dto(path)]` path
/// parameters.
/// `#[dto(code)]` is an enum of codes in snake case.
///
/// Constraints on a field are declared once, for the validation and the schema:
/// `#[rule(len(1, 200))]`, `#[rule(items(0, 50))]`, `#[rule(range(1, 5))]`, `#[rule(pattern = "^[A-Z]+$")]`, `#[rule(nested)]`.
///
/// `#[dto(from(person: &Person))]` also implements `From<&Person>`; with further arguments it writes a function `new`.
/// Each member is a copy of the one with the same name in the first argument, unless `#[value(..)]` gives an expression for it.
/// A `String` is copied with `to_string`, a type whose name ends in `View` from a reference, and any other with `into`.
///
/// A response is recorded as a read of each case that it names in a member `case_id`, or in one that is marked `#[case]`.
#[proc_macro_attribute]
pub fn dto(attribute: TokenStream, item: TokenStream) -> TokenStream {
    dto::expand(attribute.into(), item.into()).unwrap_or_else(syn::Error::into_compile_error).into()
}
