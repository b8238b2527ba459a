//! Inspects the type of a struct's field by its syntax, because a macro cannot resolve types.

use syn::Type;

/// `Option` for `Option<Uuid>`.
pub(crate) fn outer(ty: &Type) -> Option<String> {
    match ty {
        Type::Path(path) => path.path.segments.last().map(|segment| segment.ident.to_string()),
        _ => None,
    }
}

/// `Uuid` for `Option<Uuid>`.
pub(crate) fn inner(ty: &Type) -> Option<Type> {
    let Type::Path(path) = ty else { return None };
    let syn::PathArguments::AngleBracketed(arguments) = &path.path.segments.last()?.arguments
    else {
        return None;
    };
    arguments.args.iter().find_map(|argument| match argument {
        syn::GenericArgument::Type(ty) => Some(ty.clone()),
        _ => None,
    })
}

/// Whether the type is `Vec<String>` or `Option<Vec<String>>`.
pub(crate) fn is_list_of_texts(ty: &Type) -> bool {
    match (outer(ty).as_deref(), inner(ty)) {
        (Some("Option"), Some(list)) => is_list_of_texts(&list),
        (Some("Vec"), Some(item)) => outer(&item).as_deref() == Some("String"),
        _ => false,
    }
}
