//! A document as one HTML file without scripts, for reading and printing.

use std::fmt::Write as _;

use strum::IntoEnumIterator as _;

use super::direction::{is_direction_control, right_to_left};
use super::model::{Bar, Block, Document, Run, Text};
use super::timeline::{SpanKind, Timeline};

/// The element in which an overview keeps data for programs.
const DATA: &str = "<meta name=\"permanence\" content=\"";
/// The characters that are written as entities; the ampersand is last.
const ENTITIES: [(char, &str); 5] =
    [('<', "&lt;"), ('>', "&gt;"), ('"', "&quot;"), ('\'', "&#39;"), ('&', "&amp;")];

const STYLE: &str = "\
    @page{size:A4;margin:20mm}\
    body{font:11pt/1.45 \"Noto Sans\",\"Segoe UI\",Arial,sans-serif;color:#111;max-width:175mm;margin:10mm auto;padding:0 4mm}\
    h1{font-size:18pt;line-height:1.2}h2{font-size:14pt;margin-top:1.6em}h3{font-size:11.5pt;margin-top:1.4em}\
    h1,h2,h3{break-after:avoid}\
    table{border-collapse:collapse;width:100%;margin:1em 0}\
    th,td{border-bottom:1px solid #bbb;padding:.35em .6em .35em 0;text-align:left;vertical-align:top}\
    td strong{white-space:nowrap}thead th{border-bottom:1.5px solid #111}tr{break-inside:avoid}\
    figure{margin:1.2em 0}figcaption{font-weight:bold}\
    .chart th{font-weight:normal;width:40%}.chart th,.chart td{border:0;padding-bottom:.2em}\
    .bar{display:inline-block;height:.8em;background:#2b5c8a;margin-right:.5em}\
    svg{display:block;width:100%;height:1.3em;margin:.15em 0}\
    .key{font-size:8.5pt}.key span{white-space:nowrap;margin-right:1em}.key i{display:inline-block;width:.9em;height:.7em;margin-right:.3em;print-color-adjust:exact}\
    .page{break-before:page}footer{margin-top:2em;font-size:9pt;color:#444}\
    @media print{body{max-width:none;margin:0;padding:0}.bar{print-color-adjust:exact}}";

#[must_use]
pub fn html(document: &Document) -> String {
    render(document, "", "")
}

/// Renders a document as an overview: one sheet, whose first table has the key figures, and then the details. `data` is not shown.
#[must_use]
pub fn html_overview(document: &Document, data: &str) -> String {
    render(document, super::overview::STYLE, data)
}

/// Extracts the hidden `data` from a page that [`html_overview`] has written.
#[must_use]
pub fn overview_data(page: &str) -> Option<String> {
    let data = page.split_once(DATA)?.1.split_once('"')?.0.to_owned();
    Some(ENTITIES.iter().fold(data, |data, (c, entity)| data.replace(entity, &c.to_string())))
}

fn render(document: &Document, more_style: &str, data: &str) -> String {
    let mut out = String::with_capacity(4_096);
    out.push_str("<!DOCTYPE html>\n<html lang=\"en-GB\">\n<head>\n<meta charset=\"utf-8\">\n");
    if !data.is_empty() {
        out.push_str(DATA);
        escape(&mut out, data);
        out.push_str("\">\n");
    }
    out.push_str("<meta name=\"viewport\" content=\"width=device-width\">\n<title>");
    escape(&mut out, &document.title);
    let _ = write!(out, "</title>\n<style>{STYLE}{more_style}</style>\n</head>\n<body>\n<main>\n");
    let first_break = document.blocks.iter().position(|it| *it == Block::PageBreak);
    let sheet_ends = first_break.filter(|_| !more_style.is_empty());
    out.extend(sheet_ends.map(|_| "<div class=\"sheet\">\n"));
    for (at, block) in document.blocks.iter().enumerate() {
        out.extend((sheet_ends == Some(at)).then_some("</div>\n"));
        write_block(&mut out, block);
        out.push('\n');
    }
    out.push_str("</main>\n");
    if !document.footer.is_empty() {
        out.push_str("<footer>");
        isolated(&mut out, &document.footer);
        out.push_str("</footer>\n");
    }
    out.push_str("</body>\n</html>\n");
    out
}

fn write_block(out: &mut String, block: &Block) {
    match block {
        Block::Heading(0 | 1, text) => element(out, "h1", text),
        Block::Heading(2, text) => element(out, "h2", text),
        Block::Heading(_, text) => element(out, "h3", text),
        Block::Paragraph(text) => element(out, "p", text),
        Block::List { numbered, entries } => {
            let tag = if *numbered { "ol" } else { "ul" };
            let _ = write!(out, "<{tag}>");
            entries.iter().for_each(|entry| element(out, "li", entry));
            let _ = write!(out, "</{tag}>");
        }
        Block::Table { head, rows } => {
            out.push_str("<table><thead><tr>");
            for text in head {
                out.push_str("<th scope=\"col\">");
                runs(out, text);
                out.push_str("</th>");
            }
            out.push_str("</tr></thead><tbody>");
            for row in rows {
                out.push_str("<tr>");
                row.iter().for_each(|text| element(out, "td", text));
                out.push_str("</tr>\n");
            }
            out.push_str("</tbody></table>");
        }
        Block::Chart { title, bars } => chart(out, title, bars),
        Block::Timeline(timeline) => {
            picture(out, timeline);
            out.push_str("<p class=\"key\">");
            for kind in SpanKind::iter() {
                let ((label, colour), height) = (kind.look(), 2.2 * kind.thickness());
                let fill = hex::encode(colour);
                let _ = write!(
                    out,
                    "<span><i style=\"background:#{fill};height:{height:.2}em\"></i>{label}</span> "
                );
            }
            out.push_str("</p>");
        }
        Block::PageBreak => out.push_str("<div class=\"page\"></div>"),
    }
}

fn chart(out: &mut String, title: &str, bars: &[Bar]) {
    out.push_str("<figure><figcaption>");
    isolated(out, title);
    out.push_str("</figcaption><table class=\"chart\">");
    let most = bars.iter().filter_map(|bar| bar.count).max().unwrap_or_default().max(1);
    for bar in bars {
        out.push_str("<tr><th scope=\"row\">");
        isolated(out, &bar.label);
        out.push_str("</th><td>");
        match bar.count {
            Some(count) => {
                let width = count.saturating_mul(80) / most;
                let _ = write!(out, "<span class=\"bar\" style=\"width:{width}%\"></span>{count}");
            }
            None => out.push_str("not shown"),
        }
        out.push_str("</td></tr>");
    }
    out.push_str("</table></figure>");
}

fn picture(out: &mut String, timeline: &Timeline) {
    if timeline.spans.is_empty() {
        return;
    }
    out.push_str("<svg viewBox=\"0 0 160 20\" preserveAspectRatio=\"none\" role=\"img\"><title>");
    escape(out, &timeline.text);
    out.push_str("</title>");
    for span in &timeline.spans {
        let [x, y, width, height] = span.area(160.0, 20.0);
        let fill = hex::encode(span.kind.look().1);
        let _ = write!(
            out,
            "<rect x=\"{x:.1}\" y=\"{y:.1}\" width=\"{width:.1}\" height=\"{height:.1}\" fill=\"#{fill}\"/>"
        );
    }
    out.push_str("</svg>");
}

fn element(out: &mut String, tag: &str, text: &Text) {
    let _ = write!(out, "<{tag}>");
    runs(out, text);
    let _ = write!(out, "</{tag}>");
}

fn runs(out: &mut String, text: &Text) {
    for run in &text.0 {
        match run {
            Run::Plain(text) => isolated(out, text),
            Run::Bold(text) => {
                out.push_str("<strong>");
                isolated(out, text);
                out.push_str("</strong>");
            }
            Run::Link { text, to } => {
                out.push_str("<a href=\"#");
                escape(out, to);
                out.push_str("\">");
                isolated(out, text);
                out.push_str("</a>");
            }
            Run::Anchor(name) => {
                out.push_str("<span id=\"");
                escape(out, name);
                out.push_str("\"></span>");
            }
            Run::Break => out.push_str("<br>\n"),
            Run::Timeline(timeline) => picture(out, timeline),
        }
    }
}

/// Writes a text so that a right-to-left name does not move the dates and numbers beside it.
fn isolated(out: &mut String, text: &str) {
    let mut end = 0;
    for part in right_to_left(text) {
        escape(out, text.get(end..part.start).unwrap_or_default());
        end = part.end;
        out.push_str("<bdi>");
        escape(out, text.get(part).unwrap_or_default());
        out.push_str("</bdi>");
    }
    escape(out, text.get(end..).unwrap_or_default());
}

fn escape(out: &mut String, text: &str) {
    for c in text.chars() {
        match ENTITIES.iter().find(|(own, _)| *own == c) {
            Some((_, entity)) => out.push_str(entity),
            None if c.is_control() => out.push(' '),
            None if is_direction_control(c) => {}
            None => out.push(c),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_people_typed_is_text() {
        let typed = "<script>alert('x')</script> & \"<b>\"";
        let mut document = Document { title: typed.into(), footer: typed.into(), blocks: vec![] };
        document.heading(1, typed).paragraph(typed).list(vec![typed.into()]);
        document.table(&[typed], vec![vec![typed.into()]]);
        let bars = vec![Bar { label: typed.into(), count: Some(3) }];
        document.blocks.push(Block::Chart { title: typed.into(), bars });
        let page = html(&document);
        assert!(!page.contains("<script") && !page.contains("<b>"), "{page}");
        assert_eq!(page.matches("&lt;script&gt;alert(&#39;x&#39;)").count(), 9, "{page}");
    }

    #[test]
    fn a_right_to_left_name_does_not_move_the_date_after_it() {
        let mut document = Document::default();
        document.paragraph("For نور <مثال, 12 March").paragraph("Wren\u{202E}, 12 March");
        let page = html(&document);
        assert!(page.contains("<p>For <bdi>نور &lt;مثال</bdi>, 12 March</p>"), "{page}");
        assert!(page.contains("<p>Wren, 12 March</p>"), "{page}");
    }

    #[test]
    fn lines_stay_lines() {
        let mut document = Document::default();
        document.paragraph("One\n\nTwo <3");
        assert!(html(&document).contains("<p>One<br>\n<br>\nTwo &lt;3</p>"));
    }
}
