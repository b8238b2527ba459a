//! Divides a document into pages.

use strum::IntoEnumIterator as _;

use super::super::model::{Bar, Block, Document, Text};
use super::super::timeline::{SpanKind, Timeline};
use super::lines::{self, Line, Piece};
use super::shape::{MARK, Shaper, printable};

/// Size of a page and of its margins, in points.
pub(super) const WIDTH: f32 = 595.28;
pub(super) const HEIGHT: f32 = 841.89;
pub(super) const MARGIN: f32 = 57.0;
const BOTTOM: f32 = HEIGHT - 68.0;
const USABLE: f32 = WIDTH - 2.0 * MARGIN;

const SIZE: f32 = 10.5;
/// Size of the text at the bottom of a page.
pub(super) const SMALL: f32 = 8.0;
const INDENT: f32 = 16.0;
const PADDING: f32 = 4.0;
const DARK: [u8; 3] = [70; 3];
const LIGHT: [u8; 3] = [185; 3];
const TIMELINE_HEIGHT: f32 = 18.0;

/// A part of the structure that screen readers use.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub(super) enum Role {
    Heading(u8),
    Paragraph,
    List { numbered: bool },
    Entry,
    Label,
    Body,
    Table,
    Row,
    Head,
    Cell,
}

#[derive(Debug)]
pub(super) struct Node {
    pub(super) role: Role,
    pub(super) children: Vec<usize>,
    /// Text of a heading, for the outline.
    pub(super) title: String,
}

/// Something on a page.
#[derive(Debug)]
pub(super) enum Mark {
    /// A text, with the node to which it belongs.
    Text { x: f32, baseline: f32, size: f32, piece: Piece, node: usize },
    /// A filled rectangle: a rule or a bar.
    Filled { x: f32, y: f32, width: f32, height: f32, colour: [u8; 3] },
}

/// The pages of a document with its structure.
#[derive(Debug, Default)]
pub(super) struct LaidOut {
    pub(super) pages: Vec<Vec<Mark>>,
    pub(super) nodes: Vec<Node>,
    /// Nodes that have no parent, in reading order.
    pub(super) roots: Vec<usize>,
    /// Lines at the bottom of every page.
    pub(super) footer: Vec<Line>,
    /// The number of each page, such as "1 of 3".
    pub(super) numbers: Vec<Line>,
}

struct Writer<'a> {
    shaper: &'a mut Shaper,
    out: LaidOut,
    y: f32,
}

pub(super) fn pages(document: &Document, shaper: &mut Shaper) -> LaidOut {
    let out = LaidOut { pages: vec![Vec::new()], ..LaidOut::default() };
    let mut writer = Writer { shaper, out, y: MARGIN };
    writer.out.footer = writer.lines(&document.footer.as_str().into(), USABLE - 50.0, SMALL, false);
    for block in &document.blocks {
        writer.block(block);
    }
    if !writer.shaper.missing.is_empty() {
        let warning = format!(
            "{MARK} marks a character that could not be printed. Ask the sender for the full text."
        );
        writer.space(12.0);
        writer.block(&Block::Paragraph(Text::bold(&warning)));
    }
    let count = writer.out.pages.len();
    let number = |page: usize| writer.label(&format!("{page} of {count}"), SMALL);
    writer.out.numbers = (1..=count).map(number).collect();
    writer.out
}

pub(super) fn line_height(size: f32) -> f32 {
    size * 1.42
}

impl Writer<'_> {
    fn block(&mut self, block: &Block) {
        match block {
            Block::Heading(level, text) => {
                let size = match level {
                    0 | 1 => 17.0,
                    2 => 13.0,
                    _ => 11.0,
                };
                self.space(if *level <= 1 { 6.0 } else { 12.0 });
                // A heading stays with the lines after it.
                self.need(line_height(size) + 3.0 * line_height(SIZE));
                let node = self.node(None, Role::Heading((*level).clamp(1, 6)));
                if let Some(node) = self.out.nodes.get_mut(node) {
                    node.title = printable(&text.plain());
                }
                self.text(text, MARGIN, USABLE, size, true, node);
                self.space(5.0);
            }
            Block::Paragraph(text) => {
                let node = self.node(None, Role::Paragraph);
                self.text(text, MARGIN, USABLE, SIZE, false, node);
                self.space(7.0);
            }
            Block::List { numbered, entries } => {
                let list = self.node(None, Role::List { numbered: *numbered });
                for (index, entry) in entries.iter().enumerate() {
                    let label =
                        if *numbered { format!("{}.", index + 1) } else { "•".to_owned() };
                    self.entry(list, &label, entry);
                }
                self.space(5.0);
            }
            Block::Table { head, rows } => self.table(head, rows),
            Block::Chart { title, bars } => self.chart(title, bars),
            Block::Timeline(timeline) => self.timeline(timeline),
            Block::PageBreak => self.new_page(),
        }
    }

    fn entry(&mut self, list: usize, label: &str, text: &Text) {
        let entry = self.node(Some(list), Role::Entry);
        let (mark, body) =
            (self.node(Some(entry), Role::Label), self.node(Some(entry), Role::Body));
        self.need(line_height(SIZE));
        let label = self.label(label, SIZE);
        self.draw(&label, MARGIN + 4.0, self.y, SIZE, mark);
        self.text(text, MARGIN + INDENT + 4.0, USABLE - INDENT - 4.0, SIZE, false, body);
        self.space(2.0);
    }

    fn table(&mut self, head: &[Text], rows: &[Vec<Text>]) {
        let widths = self.column_widths(head, rows);
        let table = self.node(None, Role::Table);
        self.space(2.0);
        self.head(table, head, &widths);
        for row in rows {
            let lines = self.cells(row, &widths, false);
            let height = self.height(&lines);
            if self.y + height > BOTTOM && height < BOTTOM - MARGIN - 60.0 {
                self.new_page();
                self.repeat_head(head, &widths);
            }
            let node = self.node(Some(table), Role::Row);
            self.row(node, Role::Cell, lines, &widths, Some(head));
            self.rule(0.5, false);
        }
        self.space(8.0);
    }

    fn head(&mut self, table: usize, head: &[Text], widths: &[f32]) {
        let lines = self.cells(head, widths, true);
        self.need(self.height(&lines) + 2.0 * line_height(SIZE));
        let node = self.node(Some(table), Role::Row);
        self.row(node, Role::Head, lines, widths, None);
        self.rule(1.0, true);
    }

    /// Repeats a table's headings at the top of a page. Screen readers skip the repetition.
    fn repeat_head(&mut self, head: &[Text], widths: &[f32]) {
        let lines = self.cells(head, widths, true);
        self.row(usize::MAX, Role::Head, lines, widths, None);
        self.rule(1.0, true);
    }

    /// Writes a row line by line, so that a row of any height is divided between pages.
    fn row(
        &mut self,
        row: usize,
        role: Role,
        cells: Vec<Vec<Line>>,
        widths: &[f32],
        head: Option<&[Text]>,
    ) {
        let nodes: Vec<usize> = cells
            .iter()
            .map(|_| if row == usize::MAX { row } else { self.node(Some(row), role) })
            .collect();
        self.y += PADDING;
        let count = cells.iter().map(Vec::len).max().unwrap_or_default().max(1);
        for index in 0..count {
            if self.y + line_height(SIZE) > BOTTOM {
                self.new_page();
                if let Some(head) = head {
                    self.repeat_head(head, widths);
                    self.y += PADDING;
                }
            }
            let mut x = MARGIN;
            for ((lines, width), node) in cells.iter().zip(widths).zip(&nodes) {
                if let Some(line) = lines.get(index) {
                    self.draw(line, x, self.y, SIZE, *node);
                }
                x += width;
            }
            self.y += line_height(SIZE);
        }
        self.y += PADDING - 1.0;
    }

    fn cells(&mut self, row: &[Text], widths: &[f32], bold: bool) -> Vec<Vec<Line>> {
        let widths = widths.iter().map(|width| width - 2.0 * PADDING);
        row.iter().zip(widths).map(|(text, width)| self.lines(text, width, SIZE, bold)).collect()
    }

    #[expect(clippy::cast_precision_loss, reason = "a table has few lines")]
    fn height(&self, cells: &[Vec<Line>]) -> f32 {
        let lines = cells.iter().map(Vec::len).max().unwrap_or_default().max(1);
        lines as f32 * line_height(SIZE) + 2.0 * PADDING
    }

    /// Divides the page between the columns: short columns get the width of their texts, and the others share the rest.
    #[expect(clippy::cast_precision_loss, reason = "a table has few columns")]
    fn column_widths(&mut self, head: &[Text], rows: &[Vec<Text>]) -> Vec<f32> {
        let widest = |index: usize| {
            let texts = rows.iter().filter_map(|row| row.get(index)).chain(head.get(index));
            let all = texts.flat_map(|text| self.lines(text, f32::INFINITY, SIZE, true));
            all.map(|line| lines::width(&line)).fold(0.0_f32, f32::max) + 3.0 * PADDING
        };
        let wanted: Vec<f32> = (0..head.len()).map(widest).collect();
        let mut widths: Vec<Option<f32>> = vec![None; wanted.len()];
        loop {
            let taken: f32 = widths.iter().flatten().sum();
            let open = widths.iter().filter(|width| width.is_none()).count();
            let share = (USABLE - taken) / open.max(1) as f32;
            let mut is_settled = true;
            for (width, wanted) in widths.iter_mut().zip(&wanted) {
                if width.is_none() && *wanted <= share {
                    *width = Some(*wanted);
                    is_settled = false;
                }
            }
            if is_settled {
                let scale = if open == 0 { USABLE / taken } else { 1.0 };
                return widths.iter().map(|width| width.unwrap_or(share) * scale).collect();
            }
        }
    }

    #[expect(clippy::cast_precision_loss, reason = "only the length of a bar depends on it")]
    fn chart(&mut self, title: &str, bars: &[Bar]) {
        let line = line_height(SIZE) + 3.0;
        self.space(6.0);
        self.need(line * 3.0);
        let node = self.node(None, Role::Paragraph);
        self.text(&Text::bold(title), MARGIN, USABLE, SIZE, true, node);
        self.space(2.0);
        let table = self.node(None, Role::Table);
        let most = bars.iter().filter_map(|bar| bar.count).max().unwrap_or_default().max(1) as f32;
        let (labels, full) = (USABLE * 0.4, USABLE * 0.48);
        for bar in bars {
            let lines = self.lines(&bar.label.as_str().into(), labels - 2.0 * PADDING, SIZE, false);
            self.need(line * lines.len() as f32);
            let row = self.node(Some(table), Role::Row);
            let (label, value) =
                (self.node(Some(row), Role::Cell), self.node(Some(row), Role::Cell));
            let width = bar.count.map_or(0.0, |count| count as f32 * full / most);
            if width > 0.0 {
                let (x, y) = (MARGIN + labels, self.y + 3.0);
                self.mark(Mark::Filled { x, y, width, height: SIZE - 1.0, colour: DARK });
            }
            let count = bar.count.map_or("not shown".to_owned(), |count| count.to_string());
            let x = MARGIN + labels + width + if width > 0.0 { 6.0 } else { 0.0 };
            let count = self.label(&count, SIZE);
            self.draw(&count, x, self.y, SIZE, value);
            for text in lines {
                self.draw(&text, MARGIN, self.y, SIZE, label);
                self.y += line;
            }
        }
        self.space(8.0);
    }

    fn timeline(&mut self, timeline: &Timeline) {
        self.need(TIMELINE_HEIGHT + 4.0 * line_height(SMALL));
        for span in &timeline.spans {
            let ([x, y, width, height], (_, colour)) =
                (span.area(USABLE, TIMELINE_HEIGHT), span.kind.look());
            self.mark(Mark::Filled { x: MARGIN + x, y: self.y + y, width, height, colour });
        }
        self.y += TIMELINE_HEIGHT + PADDING;
        let (node, mut x) = (self.node(None, Role::Paragraph), MARGIN);
        let shown =
            SpanKind::iter().filter(|kind| timeline.spans.iter().any(|it| it.kind == *kind));
        for kind in shown {
            let ((label, colour), height) = (kind.look(), 14.0 * kind.thickness());
            let label = self.label(label, SMALL);
            if x + SIZE + lines::width(&label) > MARGIN + USABLE {
                (x, self.y) = (MARGIN, self.y + line_height(SMALL));
            }
            self.mark(Mark::Filled { x, y: self.y + 9.0 - height, width: SMALL, height, colour });
            self.draw(&label, x + SIZE, self.y, SMALL, node);
            x += 2.0 * SIZE + lines::width(&label);
        }
        self.y += line_height(SMALL);
        self.text(&timeline.text.as_str().into(), MARGIN, USABLE, SMALL, false, node);
        self.space(7.0);
    }

    fn text(&mut self, text: &Text, x: f32, width: f32, size: f32, bold: bool, node: usize) {
        for line in self.lines(text, width, size, bold) {
            self.need(line_height(size));
            self.draw(&line, x, self.y, size, node);
            self.y += line_height(size);
        }
    }

    fn lines(&mut self, text: &Text, width: f32, size: f32, all_bold: bool) -> Vec<Line> {
        lines::lines(self.shaper, text, width, size, all_bold)
    }

    /// A short text on one line.
    fn label(&mut self, text: &str, size: f32) -> Line {
        self.lines(&text.into(), f32::INFINITY, size, false).concat()
    }

    fn draw(&mut self, line: &[Piece], x: f32, y: f32, size: f32, node: usize) {
        let baseline = y + size * 1.07;
        for piece in line {
            self.mark(Mark::Text { x, baseline, size, piece: piece.clone(), node });
        }
    }

    fn rule(&mut self, height: f32, strong: bool) {
        let colour = if strong { DARK } else { LIGHT };
        self.mark(Mark::Filled { x: MARGIN, y: self.y, width: USABLE, height, colour });
        self.y += height;
    }

    fn mark(&mut self, mark: Mark) {
        if let Some(page) = self.out.pages.last_mut() {
            page.push(mark);
        }
    }

    fn node(&mut self, parent: Option<usize>, role: Role) -> usize {
        let id = self.out.nodes.len();
        self.out.nodes.push(Node { role, children: Vec::new(), title: String::new() });
        match parent.and_then(|parent| self.out.nodes.get_mut(parent)) {
            Some(parent) => parent.children.push(id),
            None => self.out.roots.push(id),
        }
        id
    }

    /// Adds space, but not at the top of a page.
    fn space(&mut self, height: f32) {
        if self.y > MARGIN {
            self.y += height;
        }
    }

    fn need(&mut self, height: f32) {
        if self.y + height > BOTTOM {
            self.new_page();
        }
    }

    fn new_page(&mut self) {
        if self.out.pages.last().is_some_and(|page| !page.is_empty()) {
            self.out.pages.push(Vec::new());
        }
        self.y = MARGIN;
    }
}
