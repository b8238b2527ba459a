//! `#[dto]`: a type of the API.

use proc_macro2::TokenStream;
use quote::{format_ident, quote};
use syn::parse::Parser;
use syn::punctuated::Punctuated;
use syn::{Attribute, Field, Fields, Ident, Item, ItemEnum, ItemStruct, Meta, Token, Type};

use crate::conversion::{self, Arguments};
use crate::rule::{Bound, Rule};
use crate::types::{inner, is_list_of_texts, outer};

#[derive(Clone, Copy, PartialEq, Eq)]
enum Kind {
    Output,
    Input,
    Both,
    Query,
    Path,
    Code,
}

impl Kind {
    fn is_written(self) -> bool {
        matches!(self, Self::Output | Self::Both)
    }

    fn is_read(self) -> bool {
        matches!(self, Self::Input | Self::Both | Self::Query | Self::Path)
    }

    fn is_checked(self) -> bool {
        matches!(self, Self::Input | Self::Both | Self::Query)
    }

    /// Whether the type is part of a request body.
    fn is_in_bodies(self) -> bool {
        matches!(self, Self::Input | Self::Both)
    }

    fn is_parameters(self) -> bool {
        matches!(self, Self::Query | Self::Path)
    }
}

pub(crate) fn expand(attribute: TokenStream, item: TokenStream) -> syn::Result<TokenStream> {
    let words = Punctuated::<Meta, Token![,]>::parse_terminated.parse2(attribute)?;
    let mut kind = Kind::Output;
    let mut paged = false;
    let mut from = Arguments::new();
    for word in &words {
        match word.path().require_ident()?.to_string().as_str() {
            "from" => from = word.require_list()?.parse_args_with(Arguments::parse_terminated)?,
            "input" => kind = Kind::Input,
            "both" => kind = Kind::Both,
            "query" => kind = Kind::Query,
            "path" => kind = Kind::Path,
            "code" => kind = Kind::Code,
            "paged" => paged = true,
            _ => {
                return Err(syn::Error::new_spanned(
                    word,
                    "expected from(..), input, both, query, path or code, or query with paged",
                ));
            }
        }
    }
    match syn::parse2(item)? {
        Item::Struct(item) if kind != Kind::Code => structure(kind, paged, &from, item),
        Item::Enum(item) if kind == Kind::Code => code(item),
        other => Err(syn::Error::new_spanned(
            other,
            "use #[dto] on a struct, and #[dto(code)] on an enum without data",
        )),
    }
}

fn code(mut item: ItemEnum) -> syn::Result<TokenStream> {
    let name = item.ident.clone();
    let mut values = String::new();
    let mut arms = TokenStream::new();
    let mut read = TokenStream::new();
    for variant in &item.variants {
        if variant.fields != Fields::Unit {
            return Err(syn::Error::new_spanned(variant, "a code must not contain data"));
        }
        let ident = &variant.ident;
        // The only attribute of serde that a code can have is `rename`.
        let text = match variant.attrs.iter().find(|it| it.path().is_ident("serde")) {
            Some(serde) => {
                let rename = serde.parse_args::<syn::MetaNameValue>()?.value;
                syn::parse2::<syn::LitStr>(quote!(#rename))?.value()
            }
            None => snake(&ident.to_string()),
        };
        let meaning = documentation(&variant.attrs).join(" ");
        if meaning.is_empty() {
            return Err(syn::Error::new_spanned(
                variant,
                "add a doc comment with the meaning of this code",
            ));
        }
        values.push_str(&format!("\n- `{text}`: {meaning}"));
        arms.extend(quote!(Self::#ident => #text,));
        read.extend(quote!(#text => Self::#ident,));
    }
    item.attrs.push(syn::parse_quote!(#[doc = #values]));
    Ok(quote! {
        ::permanence_http::names_no_case!(#name);
        #[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, ::serde::Serialize, ::serde::Deserialize, ::utoipa::ToSchema)]
        #[serde(rename_all = "snake_case")]
        #item

        impl #name {
            /// The code, as used in JSON, in paths and in the database.
            pub fn as_str(self) -> &'static str {
                match self { #arms }
            }

            /// The value with this code.
            pub fn from_code(code: &str) -> Option<Self> {
                Some(match code { #read _ => return None })
            }
        }
    })
}

fn structure(
    kind: Kind,
    paged: bool,
    from: &Arguments,
    mut item: ItemStruct,
) -> syn::Result<TokenStream> {
    let name = item.ident.clone();
    let mut statics = TokenStream::new();
    let Fields::Named(fields) = &mut item.fields else {
        return Err(syn::Error::new_spanned(&item, "a dto must have named members"));
    };
    if paged {
        fields.named.extend(page_fields()?);
    }
    for field in &mut fields.named {
        statics.extend(bounds(kind, &name, field)?);
    }
    if kind.is_written() {
        statics.extend(conversion::implement(&name, from, &mut fields.named)?);
        statics.extend(crate::discloses::implement(&name, &mut fields.named));
    }
    let derives = [
        (kind.is_written(), quote!(::serde::Serialize)),
        (kind.is_read(), quote!(::serde::Deserialize)),
        (kind.is_parameters(), quote!(::utoipa::IntoParams)),
        (kind.is_checked(), quote!(::validator::Validate)),
    ];
    let derives = derives.into_iter().filter_map(|(applies, name)| applies.then_some(name));
    let mut attributes = quote!(#[serde(rename_all = "camelCase")]);
    if kind.is_checked() {
        attributes.extend(quote!(#[serde(deny_unknown_fields)]));
    }
    if kind.is_in_bodies() {
        attributes.extend(quote!(#[serde(remote = "Self", expecting = "an object")]));
    }
    match kind {
        Kind::Query => attributes.extend(quote!(#[into_params(parameter_in = Query)])),
        Kind::Path => attributes.extend(quote!(#[into_params(parameter_in = Path)])),
        _ => {}
    }
    let page = paged.then(|| {
        quote! {
            impl ::permanence_http::PageRequest for #name {
                fn cursor(&self) -> Option<&str> { self.cursor.as_deref() }
                fn limit(&self) -> u16 { self.limit }
            }
        }
    });
    let object = kind.is_in_bodies().then(|| from_object(kind, &name));
    // The code that validator derives for a nested list needs this trait in scope.
    let validate = kind.is_checked().then(|| {
        quote!(
            #[allow(unused_imports)]
            use ::validator::Validate as _;
        )
    });
    Ok(quote! {
        #[derive(Debug, Clone, ::utoipa::ToSchema, #(#derives),*)]
        #attributes
        #item
        #statics
        #validate
        #object
        #page
    })
}

/// Restricts a request type to JSON objects: with `remote`, serde derives an inherent function, and the trait implementation
/// calls it through `FromObject`.
fn from_object(kind: Kind, name: &Ident) -> TokenStream {
    let serialize = (kind == Kind::Both).then(|| {
        quote! {
            impl ::serde::Serialize for #name {
                fn serialize<S: ::serde::Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                    Self::serialize(self, serializer)
                }
            }
        }
    });
    quote! {
        impl<'de> ::serde::Deserialize<'de> for #name {
            fn deserialize<D: ::serde::Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                Self::deserialize(::permanence_http::FromObject(deserializer))
            }
        }

        #serialize
    }
}

fn page_fields() -> syn::Result<Vec<Field>> {
    let cursor = Field::parse_named.parse2(quote! {
        /// Cursor from `nextCursor` of the previous page, unchanged. It is valid only for the same query and caller.
        #[rule(len(1, 1024))]
        #[schema(example = "eyJ2IjoxfQ")]
        pub cursor: Option<String>
    })?;
    let limit = Field::parse_named.parse2(quote! {
        /// Maximum number of items on a page.
        #[serde(default = "::permanence_http::default_limit")]
        #[schema(minimum = 1, maximum = 200, default = 50, example = 50)]
        #[validate(custom(function = "::permanence_http::is_limit"))]
        pub limit: u16
    })?;
    Ok(vec![cursor, limit])
}

/// Replaces `#[rule(..)]` with the attributes of serde, utoipa and validator.
fn bounds(kind: Kind, owner: &Ident, field: &mut Field) -> syn::Result<TokenStream> {
    let Some(ident) = field.ident.clone() else {
        return Ok(TokenStream::new());
    };
    let regex = format_ident!(
        "PATTERN_{}_{}",
        snake(&owner.to_string()).to_uppercase(),
        ident.to_string().trim_start_matches("r#").to_uppercase()
    );
    let mut statics = TokenStream::new();
    let mut schema = TokenStream::new();
    let mut validate = TokenStream::new();
    let mut kept = Vec::new();
    let mut serde = String::new();
    for attribute in field.attrs.drain(..) {
        if attribute.path().is_ident("rule") {
            for bound in attribute.parse_args::<Rule>()?.0 {
                schema.extend(bound.schema());
                validate.extend(bound.validate(&regex));
                if let (Bound::Pattern(pattern), true) = (&bound, kind.is_checked()) {
                    statics.extend(pattern_static(&regex, pattern));
                }
            }
            continue;
        }
        if attribute.path().is_ident("schema") {
            let tokens = attribute.meta.require_list()?.tokens.clone();
            schema.extend(quote!(#tokens,));
            continue;
        }
        if attribute.path().is_ident("serde") {
            let text = attribute.meta.require_list()?.tokens.to_string();
            if kind.is_read() && text.contains("rename") {
                return Err(syn::Error::new_spanned(
                    &attribute,
                    "a member of a request must not be renamed, because the pointers in problems are derived from its name",
                ));
            }
            serde.push_str(&text);
        }
        kept.push(attribute);
    }
    field.attrs = kept;
    if kind.is_read() && !serde.contains("deserialize_with") {
        field.attrs.extend(one_form(&field.ty, &serde));
    }
    match outer(&field.ty).as_deref() {
        Some("DateTime") if kind.is_written() => {
            let writer = "::permanence_http::date_format::timestamp";
            field.attrs.push(syn::parse_quote!(#[serde(serialize_with = #writer)]));
        }
        Some("Patch") => {
            field.attrs.push(syn::parse_quote!(#[serde(default)]));
            if let Some(inner) = inner(&field.ty) {
                schema.extend(quote!(value_type = Option<#inner>, required = false,));
            }
        }
        // A boolean has two values; the third state is an absent member.
        Some("Option") if !kind.is_parameters() && is_boolean(&field.ty) => {
            field
                .attrs
                .push(syn::parse_quote!(#[serde(deserialize_with = "::permanence_http::given")]));
            if !serde.contains("default") {
                field.attrs.push(syn::parse_quote!(#[serde(default)]));
            }
            if !serde.contains("skip_serializing_if") {
                field
                    .attrs
                    .push(syn::parse_quote!(#[serde(skip_serializing_if = "Option::is_none")]));
            }
            schema.extend(quote!(value_type = bool, required = false,));
        }
        Some("Option") if kind == Kind::Output && !serde.contains("skip_serializing_if") => {
            schema.extend(quote!(required = true,));
        }
        Some("Vec") if kind == Kind::Query && !serde.contains("default") => {
            field.attrs.push(syn::parse_quote!(#[serde(default)]));
        }
        _ => {}
    }
    if kind.is_in_bodies() && is_list_of_texts(&field.ty) {
        validate.extend(quote!(custom(function = "::permanence_http::are_short_texts"),));
    }
    if !schema.is_empty() {
        field.attrs.push(syn::parse_quote!(#[schema(#schema)]));
        if kind.is_parameters() {
            field.attrs.push(syn::parse_quote!(#[param(#schema)]));
        }
    }
    if kind.is_checked() && !validate.is_empty() {
        field.attrs.push(syn::parse_quote!(#[validate(#validate)]));
    }
    Ok(statics)
}

/// Restricts dates and timestamps to the format in the API description.
fn one_form(ty: &Type, serde: &str) -> Vec<Attribute> {
    let of = |ty: &Type| matches!(outer(ty).as_deref(), Some("NaiveDate" | "DateTime"));
    let wrapped = inner(ty).is_some_and(|ty| of(&ty));
    let (reader, optional) = match outer(ty).as_deref() {
        Some("NaiveDate" | "DateTime") => ("::permanence_http::date_format::value", false),
        Some("Option") if wrapped => {
            ("::permanence_http::date_format::option", !serde.contains("default"))
        }
        // Every patch member is already optional.
        Some("Patch") if wrapped => ("::permanence_http::date_format::patch", false),
        _ => return Vec::new(),
    };
    let mut attributes = vec![syn::parse_quote!(#[serde(deserialize_with = #reader)])];
    if optional {
        attributes.push(syn::parse_quote!(#[serde(default)]));
    }
    attributes
}

fn is_boolean(option: &Type) -> bool {
    inner(option).and_then(|ty| outer(&ty)).as_deref() == Some("bool")
}

fn pattern_static(name: &Ident, pattern: &syn::LitStr) -> TokenStream {
    quote! {
        #[expect(clippy::expect_used, reason = "the pattern is a literal, and the tests of the API description compile every pattern")]
        static #name: ::std::sync::LazyLock<::regex::Regex> =
            ::std::sync::LazyLock::new(|| ::regex::Regex::new(#pattern).expect("a valid pattern"));
    }
}

/// The lines of a doc comment.
pub(crate) fn documentation(attributes: &[Attribute]) -> Vec<String> {
    attributes
        .iter()
        .filter(|attribute| attribute.path().is_ident("doc"))
        .filter_map(|attribute| match &attribute.meta.require_name_value().ok()?.value {
            syn::Expr::Lit(syn::ExprLit { lit: syn::Lit::Str(text), .. }) => Some(text.value()),
            _ => None,
        })
        .map(|line| line.strip_prefix(' ').unwrap_or(&line).trim_end().to_owned())
        .collect()
}

/// Converts `HeadOfService` to `head_of_service`, like serde.
pub(crate) fn snake(camel: &str) -> String {
    let mut text = String::new();
    for (at, c) in camel.char_indices() {
        if c.is_uppercase() && at > 0 {
            text.push('_');
        }
        text.extend(c.to_lowercase());
    }
    text
}
