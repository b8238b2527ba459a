//! Copies the pages of a PDF file into a pack, and adds a strip for the footer below each. A page is rebuilt from its visual
//! entries, so no other content is copied.

use std::io::{self, Write};

use lopdf::{DecompressError, Dictionary, Document, Error, Object, ObjectId};

use super::annotations::{self, Form};
use super::copier::{Copier, reference};
use super::{AppendedFile, FONT, Omission, PAGE_TREE, Page, READER};

const MAX_PAGES: usize = 2_000;

/// Maximum number of ancestors of a page or a field.
const MAX_DEPTH: usize = 64;

/// An A4 page, for a page that gives no size.
const A4: [f64; 4] = [0.0, 0.0, 595.28, 841.89];

/// Height of the strip that is added below an A4 page, in points.
pub(super) const STRIP: f64 = 28.0;

/// The resource names by which each page refers to the drawing of the reader's name, and to the font of the page number.
pub(super) const READER_NAME: &str = "PackReader";
pub(super) const FONT_NAME: &str = "PackFont";

pub(super) fn append(
    bytes: Vec<u8>,
    out: &mut dyn Write,
    first: u32,
) -> io::Result<Result<AppendedFile, Omission>> {
    let (mut file, ids) = match open(bytes) {
        Ok(opened) => opened,
        Err(omission) => return Ok(Err(omission)),
    };
    let mut copier = Copier::new(out, first);
    let ours = [READER, FONT].map(|number| {
        let id = file.new_object_id();
        copier.numbers.insert(id, number);
        id
    });
    let numbers: Vec<u32> = ids.iter().map(|_| copier.reserve()).collect();
    copier.numbers.extend(ids.iter().copied().zip(numbers.iter().copied()));
    let mut part = AppendedFile { layers: layers(&file, &mut copier), ..AppendedFile::default() };
    part.had_attachments = of_catalog(&file, &[b"Names", b"EmbeddedFiles"]).is_some();
    let form = Form::of(&file, &mut copier)?;
    for (id, number) in ids.into_iter().zip(numbers) {
        let resources = resources(&mut file, id, ours);
        let (Some(resources), Some(contents)) = (resources, contents(&file, id)) else {
            return Ok(Err(Omission::Damaged));
        };
        let (page, mut members) = measured(&file, id, number, copier.reserve());
        members.set("Resources", resources);
        copier.renumber_members(&mut members);
        let streams = contents.into_iter().map(|id| copier.number_of(id));
        let streams: Vec<Object> = [page.stamp].into_iter().chain(streams).map(reference).collect();
        members.set("Contents", streams);
        members.set("Annots", annotations::copy(&file, id, &form, &mut copier, &mut part)?);
        members.set("Type", "Page");
        members.set("Parent", reference(PAGE_TREE));
        copier.put(number, members)?;
        part.pages.push(page);
    }
    copier.copy_waiting(&mut file)?;
    if copier.has_gaps {
        return Ok(Err(Omission::Damaged));
    }
    Ok(Ok(AppendedFile { places: copier.places, next: copier.next, ..part }))
}

fn open(bytes: Vec<u8>) -> Result<(Document, Vec<ObjectId>), Omission> {
    let file = Document::load_mem(&bytes).map_err(|error| match error {
        Error::Decompress(DecompressError::MemoryLimitExceeded { .. }) => Omission::TooLarge,
        _ if bytes.windows(8).any(|word| word == b"/Encrypt") => Omission::Encrypted,
        _ => Omission::Damaged,
    })?;
    // lopdf removes `Encrypt` if the file opens without a password.
    if file.trailer.has(b"Encrypt") {
        return Err(Omission::Encrypted);
    }
    let pages: Vec<ObjectId> = file.page_iter().take(MAX_PAGES + 1).collect();
    match pages.len() {
        0 => Err(Omission::Damaged),
        1..=MAX_PAGES => Ok((file, pages)),
        _ => Err(Omission::TooLarge),
    }
}

/// A member of a dictionary; if it is a reference, the object that it refers to.
pub(super) fn member<'a>(file: &'a Document, of: &'a Dictionary, key: &[u8]) -> Option<&'a Object> {
    of.get_deref(key, file).ok().filter(|value| !value.is_null())
}

pub(super) fn of_catalog<'a>(file: &'a Document, path: &[&[u8]]) -> Option<&'a Object> {
    let catalog = member(file, &file.trailer, b"Root")?;
    path.iter().try_fold(catalog, |object, key| member(file, object.as_dict().ok()?, key))
}

/// A page or a field, and then its ancestors, from which it inherits.
pub(super) fn lineage<'a>(
    file: &'a Document,
    own: &'a Dictionary,
) -> impl Iterator<Item = &'a Dictionary> {
    let parent = move |one: &&'a Dictionary| member(file, one, b"Parent")?.as_dict().ok();
    std::iter::successors(Some(own), parent).take(MAX_DEPTH)
}

/// The streams that draw a page; `None` if one is missing.
fn contents(file: &Document, page: ObjectId) -> Option<Vec<ObjectId>> {
    let Ok(contents) = file.get_dictionary(page).ok()?.get(b"Contents") else {
        return Some(Vec::new());
    };
    let all = match file.dereference(contents).ok()?.1 {
        Object::Array(all) => all.as_slice(),
        Object::Null => &[],
        _ => std::slice::from_ref(contents),
    };
    let stream = |one| file.dereference(one).ok().filter(|(_, it)| it.as_stream().is_ok())?.0;
    all.iter().map(stream).collect()
}

/// The resources of a page, with those of the footer strip added. Pages that shared their resources still share them.
fn resources(
    file: &mut Document,
    page: ObjectId,
    [reader, font]: [ObjectId; 2],
) -> Option<ObjectId> {
    let parent =
        |id: &ObjectId| file.get_dictionary(*id).ok()?.get(b"Parent").ok()?.as_reference().ok();
    let has_some = |id: &ObjectId| {
        file.get_dictionary(*id).is_ok_and(|one| member(file, one, b"Resources").is_some())
    };
    let owner = std::iter::successors(Some(page), parent).take(MAX_DEPTH).find(has_some);
    let resources = indirect(file, owner.unwrap_or(page), "Resources")?;
    for (kind, name, id) in [("XObject", READER_NAME, reader), ("Font", FONT_NAME, font)] {
        let names = indirect(file, resources, kind)?;
        file.get_dictionary_mut(names).ok()?.set(name, id);
    }
    Some(resources)
}

/// Turns a member into an indirect dictionary, and returns its id; `None` if the member refers to a missing object.
fn indirect(file: &mut Document, owner: ObjectId, key: &str) -> Option<ObjectId> {
    let members = match file.get_dictionary(owner).ok()?.get(key.as_bytes()) {
        Ok(value) => match file.dereference(value).ok()? {
            (Some(id), Object::Dictionary(_)) => return Some(id),
            (None, Object::Dictionary(members)) => members.clone(),
            _ => Dictionary::new(),
        },
        Err(_) => Dictionary::new(),
    };
    let id = file.add_object(members);
    file.get_dictionary_mut(owner).ok()?.set(key, id);
    Some(id)
}

/// The size and rotation of a page. It grows by a strip at the edge that is shown at the bottom, so the strip covers nothing.
fn measured(file: &Document, id: ObjectId, number: u32, stamp: u32) -> (Page, Dictionary) {
    let own = file.get_dictionary(id).ok();
    let inherited = |key: &[u8]| lineage(file, own?).find_map(|one| member(file, one, key));
    let area = |key: &[u8]| rectangle(file, inherited(key)?);
    let media = area(b"MediaBox").unwrap_or(A4);
    let [x0, y0, x1, y1] = area(b"CropBox").and_then(|crop| overlap(crop, media)).unwrap_or(media);
    let degrees = inherited(b"Rotate").and_then(|turn| turn.as_i64().ok()).unwrap_or(0);
    let degrees = degrees.rem_euclid(360) / 90 * 90;
    let scale = (x1 - x0).min(y1 - y0) / A4[2];
    let strip = STRIP * scale;
    let (matrix, grown) = match degrees {
        90 => ([0.0, scale, -scale, 0.0, x1 + strip, y0], [x0, y0, x1 + strip, y1]),
        180 => ([-scale, 0.0, 0.0, -scale, x1, y1 + strip], [x0, y0, x1, y1 + strip]),
        270 => ([0.0, -scale, scale, 0.0, x0 - strip, y1], [x0 - strip, y0, x1, y1]),
        _ => ([scale, 0.0, 0.0, scale, x0, y0 - strip], [x0, y0 - strip, x1, y1]),
    };
    let mut members = Dictionary::new();
    members.set("MediaBox", grown.map(|at| Object::Real((at * 1e3).round() / 1e3)).to_vec());
    members.set("Rotate", degrees);
    for key in ["UserUnit", "Group"] {
        if let Some(value) = own.and_then(|own| own.get(key.as_bytes()).ok()) {
            members.set(key, value.clone());
        }
    }
    (Page { number, stamp, matrix, area: [x0, y0, x1 - x0, y1 - y0] }, members)
}

fn rectangle(file: &Document, corners: &Object) -> Option<[f64; 4]> {
    let number = |one| file.dereference(one).ok()?.1.as_float_f64().ok();
    let numbers: Vec<f64> = corners.as_array().ok()?.iter().map(number).collect::<Option<_>>()?;
    let [a, b, c, d] = numbers.try_into().ok()?;
    overlap([a.min(c), b.min(d), a.max(c), b.max(d)], [-1e6, -1e6, 1e6, 1e6])
}

fn overlap(one: [f64; 4], other: [f64; 4]) -> Option<[f64; 4]> {
    let (x0, y0) = (one[0].max(other[0]), one[1].max(other[1]));
    let (x1, y1) = (one[2].min(other[2]), one[3].min(other[3]));
    (x1 - x0 >= 1.0 && y1 - y0 >= 1.0).then_some([x0, y0, x1, y1])
}

/// The layers of a file. Without this list a hidden layer would be shown.
fn layers(file: &Document, copier: &mut Copier<'_>) -> Vec<(u32, bool)> {
    let ids = |path: &[&[u8]]| -> Vec<ObjectId> {
        let list = of_catalog(file, path).and_then(|list| list.as_array().ok());
        list.into_iter().flatten().filter_map(|one| one.as_reference().ok()).collect()
    };
    let base = of_catalog(file, &[b"OCProperties", b"D", b"BaseState"]);
    let is_usually_on = base.and_then(|state| state.as_name().ok()) != Some(b"OFF");
    let others = ids(&[b"OCProperties", b"D", if is_usually_on { b"OFF" } else { b"ON" }]);
    let layer = |id| (copier.number_of(id), others.contains(&id) != is_usually_on);
    ids(&[b"OCProperties", b"OCGs"]).into_iter().map(layer).collect()
}
