//! Writes the pages as a PDF file with its structure and outline.

use std::num::NonZeroU16;

use krilla::color::rgb;
use krilla::configure::{Accessibility, ConfigurationBuilder};
use krilla::destination::XyzDestination;
use krilla::geom::{PathBuilder, Point, Rect};
use krilla::metadata::Metadata;
use krilla::outline::{Outline, OutlineNode};
use krilla::page::PageSettings;
use krilla::paint::Fill;
use krilla::surface::Surface;
use krilla::tagging::{
    Artifact, ArtifactType, ContentTag, Identifier, ListNumbering, SpanTag, TableHeaderScope, Tag,
    TagGroup, TagKind, TagTree,
};
use krilla::{Document as File, SerializeSettings};

use super::super::model::Document;
use super::PdfError;
use super::layout::{HEIGHT, LaidOut, MARGIN, Mark, Role, SMALL, WIDTH, line_height};
use super::lines::{Line, Piece, width};
use super::shape::printable;

pub(super) fn file(document: &Document, laid_out: &LaidOut) -> Result<Vec<u8>, PdfError> {
    let fault = |cause: &dyn std::fmt::Debug| PdfError::Writing(format!("{cause:?}"));
    let accessible = ConfigurationBuilder::new().with_accessibility_validator(Accessibility::UA1);
    let configuration = accessible.finish().map_err(|cause| fault(&cause))?;
    let mut file = File::new_with(SerializeSettings {
        configuration,
        enable_tagging: true,
        ..SerializeSettings::default()
    });
    let mut leaves: Vec<Vec<Identifier>> = laid_out.nodes.iter().map(|_| Vec::new()).collect();
    let mut outline = Outline::new();
    let mut titled = vec![false; laid_out.nodes.len()];
    for (index, (marks, number)) in laid_out.pages.iter().zip(&laid_out.numbers).enumerate() {
        let settings = PageSettings::from_wh(WIDTH, HEIGHT)
            .ok_or_else(|| PdfError::Writing("the size of a page".into()))?;
        let mut page = file.start_page_with(settings);
        let mut surface = page.surface();
        for mark in marks {
            if let Mark::Text { baseline, size, node, .. } = mark
                && let Some(heading) = laid_out.nodes.get(*node)
                && let Some(titled) = titled.get_mut(*node).filter(|titled| !**titled)
                && !heading.title.is_empty()
            {
                *titled = true;
                let place = XyzDestination::new(index, Point::from_xy(0.0, baseline - 2.0 * size));
                outline.push_child(OutlineNode::new(heading.title.clone(), place));
            }
            draw(&mut surface, mark, &mut leaves);
        }
        footer(&mut surface, &laid_out.footer, number);
        surface.finish();
        page.finish();
    }
    let mut tree = TagTree::new().with_lang(Some("en-GB".to_owned()));
    for root in &laid_out.roots {
        if let Some(group) = group(laid_out, &mut leaves, *root) {
            tree.push(group);
        }
    }
    file.set_tag_tree(tree);
    file.set_outline(outline);
    let title = printable(&document.title);
    let title = if title.trim().is_empty() { "Document" } else { &title };
    let metadata = Metadata::new().title(title.to_owned()).language("en-GB".to_owned());
    file.set_metadata(metadata.creator("Permanence".to_owned()));
    file.finish().map_err(|cause| fault(&cause))
}

fn draw(surface: &mut Surface<'_>, mark: &Mark, leaves: &mut [Vec<Identifier>]) {
    match mark {
        Mark::Text { x, baseline, size, piece, node } => {
            // A heading that is repeated on the next page belongs to no node.
            let tag = match leaves.get(*node) {
                Some(_) => ContentTag::Span(SpanTag::empty()),
                None => ContentTag::Artifact(Artifact::with_kind(ArtifactType::PaginationOther)),
            };
            let id = surface.start_tagged(tag);
            write(surface, *x, *baseline, *size, piece);
            surface.end_tagged();
            if let Some(leaves) = leaves.get_mut(*node) {
                leaves.push(id);
            }
        }
        Mark::Filled { x, y, width, height, colour: [red, green, blue] } => {
            let Some(area) = Rect::from_xywh(*x, *y, *width, *height) else { return };
            let mut path = PathBuilder::new();
            path.push_rect(area);
            let Some(path) = path.finish() else { return };
            let artifact = Artifact::with_kind(ArtifactType::Layout);
            surface.start_tagged(ContentTag::Artifact(artifact));
            let shade = rgb::Color::new(*red, *green, *blue);
            surface.set_fill(Some(Fill { paint: shade.into(), ..Fill::default() }));
            surface.draw_path(&path);
            surface.set_fill(None);
            surface.end_tagged();
        }
    }
}

fn footer(surface: &mut Surface<'_>, lines: &[Line], number: &[Piece]) {
    let artifact = Artifact::with_kind(ArtifactType::Footer);
    surface.start_tagged(ContentTag::Artifact(artifact));
    let first = HEIGHT - 34.0;
    let mut baseline = first;
    for line in lines {
        line.iter().for_each(|piece| write(surface, MARGIN, baseline, SMALL, piece));
        baseline += line_height(SMALL);
    }
    let x = WIDTH - MARGIN - width(number);
    number.iter().for_each(|piece| write(surface, x, first, SMALL, piece));
    surface.end_tagged();
}

/// Writes a piece of the line that begins at `x`.
fn write(surface: &mut Surface<'_>, x: f32, baseline: f32, size: f32, piece: &Piece) {
    let at = Point::from_xy(x + piece.x, baseline);
    surface.draw_glyphs(at, &piece.glyphs, piece.font.clone(), &piece.text, size, false);
    if !piece.signs.is_empty() {
        surface.draw_glyphs(at, &piece.signs, piece.font.clone(), "", size, true);
    }
}

/// The structure below a node; `None` if it has no text.
fn group(laid_out: &LaidOut, leaves: &mut [Vec<Identifier>], id: usize) -> Option<TagGroup> {
    let node = laid_out.nodes.get(id)?;
    let mut group = TagGroup::new(kind(node.role, &node.title));
    for leaf in leaves.get_mut(id).map(std::mem::take).unwrap_or_default() {
        group.push(leaf);
    }
    for child in &node.children {
        if let Some(child) = self::group(laid_out, leaves, *child) {
            group.push(child);
        }
    }
    let is_cell = matches!(node.role, Role::Cell | Role::Head);
    (is_cell || !group.children.is_empty()).then_some(group)
}

fn kind(role: Role, title: &str) -> TagKind {
    match role {
        Role::Heading(level) => {
            let level = NonZeroU16::new(level.into()).unwrap_or(NonZeroU16::MIN);
            Tag::Hn(level, Some(title.to_owned())).into()
        }
        Role::Paragraph => Tag::P.into(),
        Role::List { numbered: true } => Tag::L(ListNumbering::Decimal).into(),
        Role::List { numbered: false } => Tag::L(ListNumbering::Disc).into(),
        Role::Entry => Tag::LI.into(),
        Role::Label => Tag::Lbl.into(),
        Role::Body => Tag::LBody.into(),
        Role::Table => Tag::Table.into(),
        Role::Row => Tag::TR.into(),
        Role::Head => Tag::TH(TableHeaderScope::Column).into(),
        Role::Cell => Tag::TD.into(),
    }
}
