//! Documents to print and to send: agendas, minutes, letters and reports.
//!
//! A [`Document`] is written once and rendered as HTML or PDF. Its texts are plain texts, so nothing that people typed can
//! become markup.

mod direction;
mod html;
mod model;
mod overview;
mod pack;
mod pdf;
mod spreadsheet;
mod template;
mod template_tags;
pub mod timeline;
mod workbook;

pub use html::{html, html_overview, overview_data};
pub use model::{Bar, Block, Document, Run, Text};
pub use overview::{paragraph_within, row_within};
pub use pack::{Entry, Isolation, Omission, Pack, append_paper, isolate_papers};
pub use pdf::{PdfError, PdfFile, pdf, pdf_file};
pub use spreadsheet::{Cell, csv, is_formula};
pub use template::{TemplateError, fill};
pub use template_tags::check_names;
pub use workbook::{Sheet, WorkbookError, titled_workbook, workbook};
