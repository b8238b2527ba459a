//! Writes the export of a case as a zip file: its records, and every version of the files of its papers.

use std::fs::File;
use std::io::{self, Write as _};

use permanence_panel::papers::content::copy;
use permanence_panel::papers::record::Paper;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::StoreError;
use serde::Deserialize as _;
use serde_json::Value;
use zip::write::SimpleFileOptions;
use zip::{CompressionMethod, ZipWriter};

use super::record::CaseExport;

/// The papers of an export whose files the caller may read.
pub(super) fn papers(export: &CaseExport, privileged: bool) -> Result<Vec<Paper>, StoreError> {
    let records = export.records.iter().filter(|one| one.record.kind == "paperwork");
    // Papers from early releases have no list of files, and a list that was left out has been replaced by a text.
    let records = records
        .filter(|one| one.record.document.pointer("/details/files").is_some_and(Value::is_array));
    let papers = records.map(|one| Paper::deserialize(&one.record.document));
    let mut papers = papers.collect::<Result<Vec<Paper>, _>>()?;
    papers.retain(|paper| privileged || !paper.is_privileged());
    Ok(papers)
}

/// Writes named texts and the files of papers to a temporary file without a name.
pub(super) async fn archive(
    context: &CouncilContext,
    texts: [(&str, Vec<u8>); 2],
    papers: &[Paper],
) -> Result<File, ServiceError> {
    let CouncilContext { services, caller, .. } = context;
    let mut zip = ZipWriter::new(tempfile::tempfile_in(&services.scratch).map_err(on_disk)?);
    // Most files are compressed already.
    let stored = SimpleFileOptions::default().compression_method(CompressionMethod::Stored);
    for (name, text) in texts {
        zip.start_file(name, stored).map_err(on_disk)?;
        zip.write_all(&text).map_err(on_disk)?;
    }
    for paper in papers {
        let folder = match paper.withdrawn_on {
            _ if paper.is_privileged() => "restricted",
            Some(_) => "withdrawn",
            None => "papers",
        };
        for file in paper.files() {
            let name = format!("{folder}/{}/{}", paper.id, paper.file_name(&file));
            zip.start_file(name, stored).map_err(on_disk)?;
            copy(services, &caller.council, &file, &mut zip).await?;
        }
    }
    zip.finish().map_err(on_disk)
}

pub(super) fn on_disk(fault: impl Into<io::Error>) -> ServiceError {
    StoreError::from(fault.into()).into()
}
