//! Finishes the PDF file of a pack: writes its table of contents, the footer strip below each page, the bookmarks and the
//! cross-reference table.

use std::fs::File;
use std::io::{self, BufWriter, Seek as _, Write as _};

use lopdf::{Dictionary, Object, Stream, dictionary, text_string};

use super::super::model::{Document, Text};
use super::super::pdf::{page_count, unnumbered};
use super::copier::{Copier, reference};
use super::pages::{FONT_NAME, READER_NAME, STRIP};
use super::{AppendedFile, CATALOG, Entry, FONT, PAGE_TREE, Pack, Page, READER};

/// How far the footer of a typeset page is moved down, so that its first two lines are in the strip.
const LOWERED: f64 = 16.0;

impl Pack {
    /// Puts `front` at the beginning, followed by the contents. Its footer is printed below every page of the pack.
    pub fn finish(mut self, front: &Document) -> io::Result<File> {
        let contents = self.typeset(&self.contents(front)?)?;
        self.parts
            .insert(0, (Entry { title: "Contents".to_owned(), ..Entry::default() }, contents));
        let start = self.file.stream_position()?;
        let mut out = BufWriter::new(&self.file);
        let mut copier = Copier::new(&mut out, self.next);
        reader(&front.footer, &mut copier)?;
        let pages: Vec<&Page> = self.parts.iter().flat_map(|(_, part)| &part.pages).collect();
        for (page, number) in pages.iter().zip(1..) {
            copier.put(page.stamp, stamp(page, number, pages.len()))?;
        }
        let kids: Vec<Object> = pages.iter().map(|page| reference(page.number)).collect();
        let tree = dictionary! { "Type" => "Pages", "Count" => count(&kids), "Kids" => kids };
        copier.put(PAGE_TREE, tree)?;
        let font = dictionary! {
            "Type" => "Font", "Subtype" => "Type1", "BaseFont" => "Helvetica", "Encoding" => "WinAnsiEncoding",
        };
        copier.put(FONT, font)?;
        let (outline, about) = (copier.reserve(), copier.reserve());
        let bookmarks = bookmarks(&self.parts, outline, true, &mut copier)?;
        copier.put(outline, bookmarks)?;
        copier.put(about, dictionary! { "Title" => text_string(&front.title) })?;
        copier.put(CATALOG, catalog(&self.parts, outline))?;
        self.places.extend(copier.places.iter().map(|(number, at)| (*number, start + at)));
        self.places.sort_unstable();
        let (size, index) = (copier.next, out.stream_position()?);
        write!(out, "xref\n0 {size}\n0000000000 65535 f \n")?;
        for (_, at) in &self.places {
            writeln!(out, "{at:010} 00000 n ")?;
        }
        writeln!(out, "trailer\n<</Size {size}/Root {CATALOG} 0 R/Info {about} 0 R>>")?;
        writeln!(out, "startxref\n{index}\n%%EOF")?;
        out.flush()?;
        drop(out);
        Ok(self.file)
    }

    fn contents(&self, front: &Document) -> io::Result<Document> {
        let mut length = 1;
        // The page numbers in the contents depend on how many pages the contents take, so repeat until that is stable. It ends,
        // because higher numbers never make the contents shorter.
        loop {
            let mut next = length + 1;
            let rows = self.parts.iter().map(|(entry, part)| {
                let page = next;
                next += part.pages.len();
                entry.row(page.to_string())
            });
            let mut contents = front.clone();
            contents.table(&["Contents", "Note", "Page"], rows.collect());
            let without_footer = Document { footer: String::new(), ..contents };
            match page_count(&without_footer).map_err(io::Error::other)? {
                needed if needed > length => length = needed,
                _ => return Ok(without_footer),
            }
        }
    }
}

impl Entry {
    /// The entry's row in the table of contents; `place` is its page number.
    #[must_use]
    pub fn row(&self, place: String) -> Vec<Text> {
        let title =
            if self.is_nested { self.title.as_str().into() } else { Text::bold(&self.title) };
        vec![title, self.note.as_str().into(), place.into()]
    }
}

fn count<T>(items: &[T]) -> i64 {
    i64::try_from(items.len()).unwrap_or(i64::MAX)
}

/// Writes the footer with the reader's name once, as a drawing that every page refers to. It is typeset like a document, because
/// a name can be in any script.
fn reader(footer: &str, copier: &mut Copier<'_>) -> io::Result<()> {
    let blank = Document { footer: footer.to_owned(), ..Document::default() };
    let bytes = unnumbered(&blank).map_err(io::Error::other)?;
    let mut file = lopdf::Document::load_mem(&bytes).map_err(io::Error::other)?;
    let page = file.page_iter().next().ok_or_else(|| io::Error::other("the footer has no page"))?;
    let resources = file.get_dictionary(page).and_then(|page| page.get(b"Resources"));
    let area = [0.0, LOWERED, 595.0, LOWERED + STRIP].map(Object::Real).to_vec();
    let members = dictionary! {
        "Type" => "XObject", "Subtype" => "Form", "BBox" => area,
        "Resources" => resources.map_err(io::Error::other)?.clone(),
    };
    let mut drawing = Object::from(Stream::new(members, file.get_page_content(page)));
    copier.renumber(&mut drawing);
    copier.put(READER, drawing)?;
    copier.copy_waiting(&mut file)
}

/// Draws the footer strip, and then clips the page's own drawing to its original area. It is drawn first, so that the page's
/// graphics state cannot affect it.
fn stamp(page: &Page, number: usize, all: usize) -> Stream {
    let written =
        |values: &[f64]| values.iter().map(|value| format!("{value:.4} ")).collect::<String>();
    let (matrix, area) = (written(&page.matrix), written(&page.area));
    let text = format!(
        "q {matrix}cm 1 0 0 1 0 -{LOWERED} cm /{READER_NAME} Do\n\
         BT /{FONT_NAME} 8 Tf 496 34 Td (Page {number} of {all}) Tj ET Q\n{area}re W n\n"
    );
    Stream::new(Dictionary::new(), text.into_bytes())
}

/// Writes the bookmarks of one level, and returns the members that their parent needs.
fn bookmarks(
    parts: &[(Entry, AppendedFile)],
    parent: u32,
    is_top: bool,
    copier: &mut Copier<'_>,
) -> io::Result<Dictionary> {
    let groups: Vec<_> = parts.chunk_by(|_, (next, _)| is_top && next.is_nested).collect();
    let numbers: Vec<u32> = groups.iter().map(|_| copier.reserve()).collect();
    for (index, (group, number)) in groups.iter().zip(&numbers).enumerate() {
        let Some(((entry, part), nested)) = group.split_first() else { continue };
        let mut members = bookmarks(nested, *number, false, copier)?;
        members.set("Title", text_string(&entry.title));
        members.set("Parent", reference(parent));
        if let Some(page) = part.pages.first() {
            members.set("Dest", vec![reference(page.number), "Fit".into()]);
        }
        for (key, place) in [("Prev", index.wrapping_sub(1)), ("Next", index + 1)] {
            if let Some(neighbour) = numbers.get(place) {
                members.set(key, reference(*neighbour));
            }
        }
        copier.put(*number, members)?;
    }
    Ok(numbers.first().zip(numbers.last()).map_or_else(Dictionary::new, |(first, last)| {
        dictionary! { "First" => reference(*first), "Last" => reference(*last), "Count" => count(parts) }
    }))
}

fn catalog(parts: &[(Entry, AppendedFile)], outline: u32) -> Dictionary {
    let parts = || parts.iter().map(|(_, part)| part);
    let mut catalog = dictionary! {
        "Type" => "Catalog", "Pages" => reference(PAGE_TREE), "Outlines" => reference(outline),
        "PageMode" => "UseOutlines", "Lang" => text_string("en-GB"),
    };
    let fields: Vec<Object> =
        parts().flat_map(|part| &part.fields).copied().map(reference).collect();
    if !fields.is_empty() {
        let form = dictionary! {
            "Fields" => fields, "NeedAppearances" => parts().any(|part| part.has_undrawn_fields),
            "DA" => text_string("/Helv 0 Tf 0 g"),
            "DR" => dictionary! { "Font" => dictionary! { "Helv" => reference(FONT) } },
        };
        catalog.set("AcroForm", form);
    }
    let layers = || parts().flat_map(|part| &part.layers);
    let all: Vec<Object> = layers().map(|(number, _)| reference(*number)).collect();
    if !all.is_empty() {
        let hidden = layers().filter(|(_, is_shown)| !is_shown);
        let hidden: Vec<Object> = hidden.map(|(number, _)| reference(*number)).collect();
        catalog.set(
            "OCProperties",
            dictionary! { "OCGs" => all, "D" => dictionary! { "OFF" => hidden } },
        );
    }
    catalog
}
