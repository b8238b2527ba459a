//! `#[op]`: a handler with its API description.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::parse::{Parse, ParseStream};
use syn::{FnArg, Ident, ItemFn, LitInt, LitStr, ReturnType, Token, Type, parenthesized};

use crate::dto::documentation;

struct Attribute {
    method: Ident,
    path: LitStr,
    tag: LitStr,
    id: Option<LitStr>,
    status: Option<LitStr>,
    public: bool,
    also: Vec<LitInt>,
    example: Option<TokenStream>,
}

impl Parse for Attribute {
    fn parse(input: ParseStream<'_>) -> syn::Result<Self> {
        let method: Ident = input.parse()?;
        if !matches!(method.to_string().as_str(), "get" | "post" | "put" | "patch" | "delete") {
            return Err(syn::Error::new(
                method.span(),
                "the method must be get, post, put, patch or delete",
            ));
        }
        let path: LitStr = input.parse()?;
        let (mut tag, mut id, mut status, mut public, mut also) =
            (None, None, None, false, Vec::new());
        let mut example = None;
        while input.peek(Token![,]) {
            input.parse::<Token![,]>()?;
            if input.is_empty() {
                break;
            }
            let word: Ident = input.parse()?;
            match word.to_string().as_str() {
                "tag" => tag = Some(value(input)?),
                "id" => id = Some(value(input)?),
                "status" => status = Some(value(input)?),
                "public" => public = true,
                "also" => {
                    let content;
                    parenthesized!(content in input);
                    also =
                        content.parse_terminated(LitInt::parse, Token![,])?.into_iter().collect();
                }
                "example" => {
                    let content;
                    parenthesized!(content in input);
                    example = Some(content.parse()?);
                }
                _ => {
                    return Err(syn::Error::new(
                        word.span(),
                        "expected tag, id, status, public, also(..) or example(..)",
                    ));
                }
            }
        }
        let tag =
            tag.ok_or_else(|| syn::Error::new(path.span(), "add the tag of the operation"))?;
        Ok(Self { method, path, tag, id, status, public, also, example })
    }
}

fn value(input: ParseStream<'_>) -> syn::Result<LitStr> {
    input.parse::<Token![=]>()?;
    input.parse()
}

pub(crate) fn expand(attribute: TokenStream, item: TokenStream) -> syn::Result<TokenStream> {
    let attribute: Attribute = syn::parse2(attribute)?;
    let function: ItemFn = syn::parse2(item)?;
    let name = function.sig.ident.clone();
    let (summary, description) = text(&function)?;
    let id = attribute.id.as_ref().map_or_else(|| camel(&name.to_string()), LitStr::value);
    let ReturnType::Type(_, returned) = &function.sig.output else {
        return Err(syn::Error::new_spanned(&function.sig, "a handler must return Reply<..>"));
    };
    let taken = arguments(&function)?;
    authorised(&attribute, &name, &taken)?;
    let queries = taken.iter().any(|ty| ends_with(ty, "Query"));
    let values: Vec<Ident> = (0..taken.len()).map(|at| format_ident!("argument_{at}")).collect();
    let read = values.iter().zip(&taken).map(|(value, ty)| {
        quote!(let #value = <#ty as ::actix_web::FromRequest>::from_request(&request, &mut payload).await?;)
    });
    let mut steps: Vec<TokenStream> = read.collect();
    // This check comes after the authorisation, so that an unauthenticated caller learns only that authentication failed.
    steps.insert(
        usize::from(!attribute.public),
        quote!(::permanence_http::check_entry(&request, <#returned as ::permanence_http::openapi::Answers>::PRODUCES, #queries)?;),
    );

    let Attribute { method, path, tag, status, also, example, .. } = &attribute;
    let example =
        example.iter().map(|example| quote!(sketch.body_example(::serde_json::json!(#example));));
    let method = format_ident!("{}", method.to_string().to_uppercase());
    let status = status.as_ref().map_or_else(|| "stable".to_owned(), LitStr::value);
    let visibility = &function.vis;
    Ok(quote! {
        #[doc = #summary]
        #visibility fn #name() -> ::permanence_http::Endpoint {
            #function

            ::permanence_http::Endpoint {
                id: #id,
                method: ::actix_web::http::Method::#method,
                path: #path,
                call: |request, mut payload| Box::pin(async move {
                    #(#steps)*
                    Ok(::permanence_http::respond(#name(#(#values),*).await?, &request))
                }),
                sketch: || {
                    let mut sketch = ::permanence_http::openapi::Sketch::new(#tag, #summary, #description, #status);
                    #(<#taken as ::permanence_http::openapi::Takes>::describe(&mut sketch);)*
                    <#returned as ::permanence_http::openapi::Answers>::describe(&mut sketch);
                    sketch.problems(&[#(#also),*]);
                    #(#example)*
                    sketch
                },
            }
        }
    })
}

/// Splits the doc comment into summary and description.
fn text(function: &ItemFn) -> syn::Result<(String, String)> {
    let lines = documentation(&function.attrs);
    let mut lines = lines.iter();
    let summary =
        lines.next().map(|line| line.trim_end_matches('.').to_owned()).unwrap_or_default();
    let description = lines.map(String::as_str).collect::<Vec<_>>().join("\n").trim().to_owned();
    if summary.is_empty() || description.chars().count() < 40 {
        return Err(syn::Error::new_spanned(
            &function.sig.ident,
            "the doc comment of an operation needs a summary line, an empty line and a description of at least 40 characters",
        ));
    }
    Ok((summary, description))
}

fn arguments(function: &ItemFn) -> syn::Result<Vec<Type>> {
    let type_of = |argument: &FnArg| match argument {
        FnArg::Typed(typed) => Ok((*typed.ty).clone()),
        FnArg::Receiver(receiver) => {
            Err(syn::Error::new_spanned(receiver, "a handler must be a free function"))
        }
    };
    function.sig.inputs.iter().map(type_of).collect()
}

fn authorised(attribute: &Attribute, name: &Ident, taken: &[Type]) -> syn::Result<()> {
    let is_authz = |ty: &Type| ends_with(ty, "Authz") || ends_with(ty, "PendingAuthz");
    let council = taken.first().is_some_and(is_authz);
    let caller = taken.first().is_some_and(|ty| ends_with(ty, "Permitted"));
    let anywhere = taken.iter().any(|ty| is_authz(ty) || ends_with(ty, "Permitted"));
    let in_council = attribute.path.value().contains("{council}");
    let fault = match (attribute.public, council, caller) {
        (true, _, _) if anywhere => "a public operation must not take Authz<..> or Permitted<..>",
        (false, true, _) if !in_council => {
            "Authz<..> requires a path with {council}: use Permitted<..>"
        }
        (false, false, true) if in_council => "a path with {council} requires Authz<..>",
        (false, false, false) => {
            "the first argument of a handler must be Authz<..> or Permitted<..>, unless the operation is public"
        }
        _ => return Ok(()),
    };
    Err(syn::Error::new(name.span(), fault))
}

fn ends_with(ty: &Type, name: &str) -> bool {
    matches!(ty, Type::Path(path) if path.path.segments.last().is_some_and(|segment| segment.ident == name))
}

fn camel(snake: &str) -> String {
    let mut words = snake.split('_');
    let first = words.next().unwrap_or_default().to_owned();
    words.fold(first, |text, word| text + &capital(word))
}

fn capital(word: &str) -> String {
    let mut chars = word.chars();
    chars
        .next()
        .map(|first| first.to_uppercase().collect::<String>() + chars.as_str())
        .unwrap_or_default()
}
