//! The part of `#[dto]` that builds a response from a record.

use proc_macro2::TokenStream;
use quote::quote;
use syn::punctuated::Punctuated;
use syn::{Field, Ident, PatType, Token, Type};

use crate::types::{inner, outer};

/// The arguments in `from(..)`. The first is the record.
pub(crate) type Arguments = Punctuated<PatType, Token![,]>;

/// Implements `From` for one argument, and `new` for several.
pub(crate) fn implement<'a>(
    name: &Ident,
    arguments: &Arguments,
    fields: impl IntoIterator<Item = &'a mut Field>,
) -> syn::Result<TokenStream> {
    let Some(PatType { pat: record, ty, .. }) = arguments.first() else {
        return Ok(TokenStream::new());
    };
    let mut members = TokenStream::new();
    for field in fields {
        let member = &field.ident;
        let value = match field.attrs.extract_if(.., |one| one.path().is_ident("value")).next() {
            Some(own) => own.meta.require_list()?.tokens.clone(),
            None => copied(&quote!(#record.#member), &field.ty),
        };
        members.extend(quote!(#member: { #value },));
    }
    let function = quote!((#arguments) -> Self { Self { #members } });
    Ok(match arguments.len() {
        1 => quote!(impl From<#ty> for #name { fn from #function }),
        _ => quote!(impl #name { pub fn new #function }),
    })
}

/// The expression that converts a record's field to the type of the response's member.
fn copied(value: &TokenStream, ty: &Type) -> TokenStream {
    let each = inner(ty).map(|inner| copied(&quote!((*it)), &inner));
    match outer(ty).as_deref() {
        Some("Option") => quote!(#value.as_ref().map(|it| #each)),
        Some("Vec") => quote!(#value.iter().map(|it| #each).collect()),
        Some("String") => quote!(#value.to_string()),
        Some(view) if view.ends_with("View") => quote!((&#value).into()),
        _ => quote!(Clone::clone(&#value).into()),
    }
}
