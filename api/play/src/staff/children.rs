//! Staff bring the invented children into a server: they import the council's files, and enter the children's names.

use futures_util::{StreamExt as _, TryStreamExt as _};
use indicatif::{ProgressBar, ProgressStyle};
use reqwest::Method;
use serde_json::{Value, json};

use super::{Staff, path_of};
use crate::Failure;
use crate::invented::{InventedFile, invented_names};
use crate::remote::{Content, FileToSend};

/// Number of concurrent requests. With SQLite they share a commit.
const MAX_CONCURRENT_REQUESTS: usize = 32;

impl From<InventedFile> for FileToSend {
    fn from(file: InventedFile) -> Self {
        Self { name: file.name, content: Content::Bytes(file.text.into_bytes()), year: None }
    }
}

impl Staff {
    /// Imports files, and returns the import when it has ended.
    pub async fn import(&self, files: &[FileToSend]) -> Result<Value, Failure> {
        self.remote.import(&self.council, &[], files, |_, _| ()).await
    }

    /// Imports invented returns, and names the children in care. A progress bar shows the council's name.
    pub async fn import_and_name(
        &self,
        council_name: &str,
        files: Vec<InventedFile>,
    ) -> Result<(), Failure> {
        let files: Vec<FileToSend> = files.into_iter().map(FileToSend::from).collect();
        let style = ProgressStyle::with_template("{msg:58} [{bar:30}] {pos}/{len}")?;
        let bar =
            ProgressBar::new(0).with_style(style).with_message(format!("{council_name}: import"));
        let progress = |done: u64, of: u64| {
            bar.set_length(of);
            bar.set_position(done);
        };
        self.remote.import(&self.council, &[], &files, progress).await?;
        let cases = self.open_cases().await?;
        bar.set_message(format!("{council_name}: names"));
        progress(0, cases.len().try_into()?);
        futures_util::stream::iter(cases.iter().zip(invented_names()))
            .map(|(case, (given, family))| async move {
                let body = json!({ "givenName": given, "familyName": family });
                self.send(Method::PATCH, case, &body).await
            })
            .buffer_unordered(MAX_CONCURRENT_REQUESTS)
            .try_for_each(|_| {
                bar.inc(1);
                std::future::ready(Ok(()))
            })
            .await?;
        bar.finish_and_clear();
        Ok(())
    }

    /// The path of each open case, in the order of the references.
    pub async fn open_cases(&self) -> Result<Vec<String>, Failure> {
        let mut paths = Vec::new();
        let add = |case: Value| paths.push(path_of("cases", &case));
        self.each("/cases", "limit=200&status=open&sort=reference", add).await?;
        Ok(paths)
    }
}
