//! The part of `#[dto]` that tells the audit log whose data a response contains.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Field, Ident};

/// Implements `Discloses`: a member that is named `case_id` or marked `#[case]` names a case, and all others are searched.
pub(crate) fn implement<'a>(
    name: &Ident,
    fields: impl IntoIterator<Item = &'a mut Field>,
) -> TokenStream {
    let steps = fields.into_iter().map(|field| {
        let is_marked = field.attrs.extract_if(.., |one| one.path().is_ident("case")).count() > 0;
        let member = &field.ident;
        if is_marked || member.as_ref().is_some_and(|member| member == "case_id") {
            quote!(_found.case(self.#member);)
        } else {
            quote!(crate::http::Discloses::disclose(&self.#member, _found);)
        }
    });
    quote! {
        impl crate::http::Discloses for #name {
            fn disclose(&self, _found: &mut crate::http::Disclosure) { #(#steps)* }
        }
    }
}
