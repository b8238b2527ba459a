//! Copies the annotations of a PDF page: notes, marks, links and form fields. Only known visual entries are copied, and no
//! actions except links.

use std::io;

use lopdf::{Dictionary, Document, Object, ObjectId, dictionary};

use super::AppendedFile;
use super::copier::{Copier, reference};
use super::pages::{lineage, member, of_catalog};

const KINDS: &str = "Text Link FreeText Line Square Circle Polygon PolyLine Highlight Underline Squiggly StrikeOut Stamp \
    Caret Ink Widget Watermark Redact";

const MEMBERS: &str = "Subtype Rect Contents M F AP AS Border C OC T CA RC CreationDate Subj IT Name DA Q DS CL BE RD BS LE L \
    IC LL LLE LLO Cap CP CO Vertices QuadPoints InkList MK Rotate OverlayText";

/// The entries that a PDF form field can inherit from its ancestors.
const OF_FIELDS: [&str; 9] = ["FT", "V", "Ff", "DA", "Q", "Opt", "I", "MaxLen", "TU"];

/// The defaults that all form fields of a PDF file share.
pub(super) struct Form {
    /// The object number of the fonts with which the values of fields are drawn.
    fonts: Option<u32>,
    is_undrawn: bool,
}

impl Form {
    pub(super) fn of(file: &Document, copier: &mut Copier<'_>) -> io::Result<Self> {
        let undrawn = of_catalog(file, &[b"AcroForm", b"NeedAppearances"]);
        let mut form = Self { fonts: None, is_undrawn: undrawn == Some(&Object::Boolean(true)) };
        if let Some(mut fonts) = of_catalog(file, &[b"AcroForm", b"DR"]).cloned() {
            let number = copier.reserve();
            copier.renumber(&mut fonts);
            copier.put(number, fonts)?;
            form.fonts = Some(number);
        }
        Ok(form)
    }
}

/// Writes the annotations of a page, and returns the references to them.
pub(super) fn copy(
    file: &Document,
    page: ObjectId,
    form: &Form,
    copier: &mut Copier<'_>,
    part: &mut AppendedFile,
) -> io::Result<Vec<Object>> {
    let all = file.get_dictionary(page).ok().and_then(|page| member(file, page, b"Annots"));
    let all = all.and_then(|all| all.as_array().ok()).into_iter().flatten();
    let mut copied = Vec::new();
    for old in all.filter_map(|one| file.dereference(one).ok()?.1.as_dict().ok()) {
        let kind = name(file, old, b"Subtype");
        part.had_attachments |= kind == b"FileAttachment";
        if !KINDS.split(' ').any(|known| known.as_bytes() == kind) {
            continue;
        }
        let value = |key: &'static str| Some((key, old.get(key.as_bytes()).ok()?.clone()));
        let mut new: Dictionary = MEMBERS.split(' ').filter_map(value).collect();
        let number = copier.reserve();
        let is_field = kind == b"Widget" && as_field(file, old, &mut new, number);
        if let Some((key, target)) = target(file, old).filter(|_| kind == b"Link") {
            new.set(key, target);
        }
        copier.renumber_members(&mut new);
        if is_field {
            part.fields.push(number);
            part.has_undrawn_fields |= new.has(b"V") && (form.is_undrawn || !new.has(b"AP"));
            if let Some(fonts) = form.fonts {
                new.set("DR", reference(fonts));
            }
        }
        new.set("Type", "Annot");
        copier.put(number, new)?;
        copied.push(reference(number));
    }
    Ok(copied)
}

fn name<'a>(file: &'a Document, of: &'a Dictionary, key: &[u8]) -> &'a [u8] {
    member(file, of, key).and_then(|name| name.as_name().ok()).unwrap_or_default()
}

/// Makes a widget a field that cannot be changed. Returns false for a signature, of which only the picture is kept.
fn as_field(file: &Document, old: &Dictionary, new: &mut Dictionary, number: u32) -> bool {
    let form = of_catalog(file, &[b"AcroForm"]).and_then(|form| form.as_dict().ok());
    let inherited = |key: &str| {
        let owner = lineage(file, old).chain(form).find(|one| one.has(key.as_bytes()))?;
        owner.get(key.as_bytes()).ok().cloned()
    };
    // A signature is valid only in its own file.
    if lineage(file, old).any(|one| name(file, one, b"FT") == b"Sig") {
        new.set("Subtype", "Stamp");
        if !new.has(b"AP") {
            new.set("F", 2);
        }
        return false;
    }
    for key in OF_FIELDS {
        if let Some(value) = inherited(key) {
            new.set(key, value);
        }
    }
    let flags = member(file, new, b"Ff").and_then(|flags| flags.as_i64().ok()).unwrap_or(0);
    new.set("Ff", flags | 1);
    // Each field gets a unique name. PDF fields with the same name share one value, so the same form for two children would show
    // the answers of only one.
    new.set("T", Object::string_literal(format!("field{number}")));
    true
}

/// Where a link leads, if that is a page of its file, a web page or an e-mail address.
fn target(file: &Document, link: &Dictionary) -> Option<(&'static str, Object)> {
    let action = member(file, link, b"A").and_then(|action| action.as_dict().ok());
    let place = match action.map(|action| (name(file, action, b"S"), action)) {
        Some((b"URI", action)) => {
            let address = member(file, action, b"URI")?.as_str().ok()?;
            let schemes = ["https://", "http://", "mailto:"];
            let is_safe = schemes.iter().any(|scheme| address.starts_with(scheme.as_bytes()));
            let action = dictionary! { "S" => "URI", "URI" => Object::string_literal(address) };
            return is_safe.then(|| ("A", action.into()));
        }
        Some((b"GoTo", action)) => member(file, action, b"D")?,
        Some(_) => return None,
        None => member(file, link, b"Dest")?,
    };
    let place = match place {
        Object::Name(name) => of_catalog(file, &[b"Dests", name])?,
        place => place,
    };
    place.as_array().ok()?.first()?.as_reference().ok()?;
    Some(("Dest", place.clone()))
}
