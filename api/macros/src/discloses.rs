//! The part of `#[dto]` that visits the members of a response: for the audit log, and for the caller's operations.

use proc_macro2::TokenStream;
use quote::quote;
use syn::{Field, Ident};

/// Implements `Discloses` and `Restrict`: a member that is named `case_id` or marked `#[case]` names a case, and all others are searched.
pub(crate) fn implement<'a>(
    name: &Ident,
    fields: impl IntoIterator<Item = &'a mut Field>,
) -> TokenStream {
    let (mut disclose, mut restrict) = (TokenStream::new(), TokenStream::new());
    for field in fields {
        let is_marked = field.attrs.extract_if(.., |one| one.path().is_ident("case")).count() > 0;
        let member = &field.ident;
        if is_marked || member.as_ref().is_some_and(|member| member == "case_id") {
            disclose.extend(quote!(_found.case(self.#member);));
        } else {
            disclose.extend(quote!(::permanence_http::Discloses::disclose(&self.#member, _found);));
            restrict
                .extend(quote!(::permanence_http::Restrict::restrict(&mut self.#member, _rights);));
        }
    }
    quote! {
        impl ::permanence_http::Discloses for #name {
            fn disclose(&self, _found: &mut ::permanence_http::Disclosure) { #disclose }
        }

        impl ::permanence_http::Restrict for #name {
            fn restrict(&mut self, _rights: &::permanence_http::Permissions) { #restrict }
        }
    }
}
