//! Imports of files exported by a council's systems. Permissions: `imports.write` and `imports.read`.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use permanence_api_macros::{dto, op};
use permanence_core::care::CollectionYear;
use permanence_core::identifier::owned_id;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::{FieldError, Problem};
use permanence_http::{
    Accepted, Idempotency, JsonOrForm, Listing, Page, Path, Query, Reply, Routes, StoredAnswer,
    Tagged, off_worker,
};
use permanence_returns::Declared;
use permanence_service::rights::Right;
use permanence_service::{Caller, Creation, Idempotent, ServiceError};
use permanence_store::StoreError;
use permanence_store::idempotency::FirstAnswer;
use permanence_store::ids::ImportId;
use uuid::Uuid;

use crate::record::{Import, ImportStatus, IssueFilter};
use crate::routes_form::receive;
use crate::service;
use crate::service::{IncomingUpload, NewFile, NewImport};
use crate::tables::views::TableMapping;
use crate::tables::{Sender, TableOptions, mapping};
use crate::views::{ImportKind, ImportView};
use crate::views_issues::{ImportIssueView, IssueSeverity};

pub fn configure(routes: &mut Routes) {
    routes.add(list_imports).add(create_import).add(get_import).add(list_import_issues);
}

/// Path of an import.
#[dto(path)]
pub struct ImportPath {
    /// Id of the import.
    pub import_id: Uuid,
}

/// Encoding of a file's content.
#[dto(code)]
pub enum ContentEncoding {
    /// Plain text in UTF-8.
    Utf8,
    /// Base64 with padding, for any content.
    Base64,
}

/// Filters for imports.
#[dto(query, paged)]
pub struct ListImports {
    /// Only imports with these statuses. Repeat the parameter for several.
    #[rule(items(0, 4))]
    pub status: Vec<ImportStatus>,
    /// Lists the requests of `syncCases` for this system, in place of the imports of files.
    #[rule(len(1, 80))]
    #[schema(example = "case_system")]
    pub system: Option<String>,
}

/// Files to import together.
#[dto(input)]
pub struct ImportCreate {
    /// Kind of data. It only labels the import: each file is recognised by its content.
    pub kind: ImportKind,
    /// Whether to create only the report. The report and the totals are the same as those of a real import; nothing else is stored.
    #[serde(default)]
    #[schema(example = false)]
    pub dry_run: bool,
    /// Whether to import files that are older than the stored data or lack many of its records, and to withdraw the records
    /// that they lack. Send it only after you have read the report of the same files.
    #[serde(default)]
    #[schema(example = false)]
    pub confirm: bool,
    /// Whether to import the files even if the latest import had the same ones.
    #[serde(default)]
    #[schema(example = false)]
    pub again: bool,
    /// Whether the SSD extract has all that the case system holds on the children in it, for the tables that it has and the
    /// last six years. Their other records of that time are then withdrawn, a review that is missing counts as not held, and a
    /// child in care without a present plan in `ssd_cla_care_plan` has no plan. A child in care whom it lacks is a record to check.
    #[serde(default)]
    #[schema(example = false)]
    pub complete: bool,
    /// Whether to store the children's names from `ssd_person` or Annex A list 8. Names that a user entered stay.
    #[serde(default)]
    #[schema(example = false)]
    pub store_names: bool,
    /// The files: all tables, for any number of collection years, in any order.
    #[rule(items(1, 500), nested)]
    pub files: Vec<ImportFileCreate>,
    /// How to read the council's own spreadsheets: an entry for each kind of table in each sheet. Tables with the standard
    /// headings need none.
    #[rule(items(0, 100), nested)]
    #[schema(example = json!([]))]
    pub mapping: Option<Vec<TableMapping>>,
}

/// A file to import.
#[dto(both)]
pub struct ImportFileCreate {
    /// File name or path, for the report. Must not contain control characters. Tables are recognised by their columns, but a
    /// date in the name can give the day of an extract.
    #[rule(len(1, 1000))]
    #[schema(pattern = r"^[^\x00-\x1F\x7F-\x9F]*$")]
    #[schema(example = "2024-25-reviews.csv")]
    pub name: String,
    /// Content of the file.
    #[rule(len(0, 67108864))]
    #[schema(example = "CHILD,DOB,REVIEW,REVIEW_CODE\r\n0031415,04/05/2017,12/11/2024,PN1\r\n")]
    pub content: String,
    /// Encoding of `content`; defaults to `utf8`.
    pub encoding: Option<ContentEncoding>,
    /// Collection year, if the files do not show it: `2024-25` runs from 1 April 2024 to 31 March 2025.
    #[rule(len(7, 7), pattern = "^20[0-9]{2}-[0-9]{2}$")]
    #[schema(example = "2024-25")]
    pub collection_year: Option<String>,
}

/// Filters for issues.
#[dto(query, paged)]
pub struct ListImportIssues {
    /// Only issues with these severities. Repeat the parameter for several.
    #[rule(items(0, 3))]
    pub severity: Vec<IssueSeverity>,
    /// Only issues of these rules. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["141"]))]
    pub rule: Vec<String>,
}

/// List imports
///
/// Returns the latest import first, each with its progress and result.
///
/// Each request to `syncCases` is listed too: filter by `system` to find them. In the issues of a sync, `row` is the child's
/// position in the request.
#[op(get "/v1/councils/{council}/imports", tag = "Integration")]
async fn list_imports(
    who: Authz<scope::ImportsRead>,
    query: Query<ListImports>,
    listing: Listing,
) -> Reply<Page<ImportView>> {
    let before = listing.after::<ImportId>(&query.0)?;
    let ListImports { system, status, limit, .. } = query.0;
    let system = system.map(owned_id);
    let (found, next) =
        service::list(who.services(), &who.caller(), system, status, before, limit).await?;
    let views = found.iter().map(|it| ImportView::of(&it.import, it.undo.as_ref()));
    listing.page(views.collect::<Reply<Vec<ImportView>>>()?, next)
}

/// Import files
///
/// Imports returns, extracts and the council's own tables. Files are recognised by their columns, and several collection years
/// are merged into one history for each child. Send the files within JSON, or as a form (`multipart/form-data`) if they are
/// large: a form is stored as it arrives. The response is immediate; poll its `Location` until `status` is `succeeded` or
/// `failed`.
///
/// One bad row does not reject the others: the report lists every row that was skipped or changed. Values that a user entered
/// stay. An SSD extract that is declared `complete` also withdraws the records that were deleted in the case system. The
/// council's own tables of staff, allocations, facts, past decisions and open tasks are read with a `mapping` of their columns. A
/// mapping that does not fit the files returns 422.
///
/// Sending the same files again returns the same import, as long as it is the latest, unless `again` is true or the files include
/// the council's own tables.
///
/// File names must be unique, with at most 1,000 characters. A request with over 500 files returns 422, and one above the
/// server's size limit returns 413.
///
/// A table that is older than the stored data, or lacks many of its records, is not used unless `confirm` is true. These are the
/// limits above which a change waits for `confirm`:
///
/// - A table would withdraw over 5% of its records or values, and at least two. For placements and steps to adoption in Annex
///   A, the limit is over half, and at least three.
/// - Over 5% of a table's children (at least ten), or over half (at least three), leave care in one week. All departures that
///   are dated before the end of the previous extract count as one week.
#[op(post "/v1/councils/{council}/imports", tag = "Integration")]
async fn create_import(
    who: Authz<scope::ImportsWrite>,
    key: Idempotency,
    body: JsonOrForm<ImportCreate>,
) -> Reply<Accepted<ImportView>> {
    let caller = who.caller();
    let sender = Some(Sender {
        changes_cases: who.scope_of(Right::CasesWrite).all,
        manages_people: caller.rights.has(Right::PanelManage)
            && !caller.rights.manages_only_as_chair(),
        teams: who.principal().teams.iter().cloned().collect(),
    });
    let made = match body {
        JsonOrForm::Json(body) => {
            let (kind, confirm, once) = (body.kind, body.confirm, once(&key, &caller));
            let again = body.again;
            let declared = Declared { complete: body.complete, store_names: body.store_names };
            let mapping = mapping::read(&serde_json::json!(body.mapping));
            let request = TableOptions { mapping: mapping.map_err(ServiceError::Invalid)?, sender };
            let prepare = |arriving: &mut IncomingUpload| {
                (arriving.kind, arriving.confirmed, arriving.declared) =
                    (kind.as_str(), confirm, declared);
                (arriving.again, arriving.request) = (again, request);
            };
            let new = off_worker(move || new_import(body)).await??;
            service::create_from_memory(who.services(), &caller, new, prepare, once).await?
        }
        JsonOrForm::Form(mut form) => {
            let mut arriving = IncomingUpload::begin(who.services(), &caller)?;
            let received = receive(&mut form, &mut arriving).await;
            let (mut arriving, (dry_run, hash)) = arriving.unless_failed(received).await?;
            arriving.request.sender = sender;
            let once = once(&key, &caller);
            service::create_from_upload(who.services(), &caller, arriving, hash, dry_run, once)
                .await?
        }
    };
    let answer = match made {
        Creation::New(import) => {
            let place = location(&caller, &import);
            Accepted::new(ImportView::of(&import, None)?, place, 1)
        }
        Creation::Again(first) => Accepted::replay(
            StoredAnswer {
                location: first.location.unwrap_or_default(),
                etag: None,
                body: serde_json::from_str(&first.body).map_err(Problem::internal)?,
            },
            1,
        ),
    };
    Ok(answer)
}

/// Get an import
///
/// While the import is running, `stage` and `progress` show how far it is; afterwards `result` contains the totals.
/// `undo` is present once a request to undo the import has been made.
///
/// The server runs at most two imports at a time, and one for each council. After a restart or a crash, an unfinished import
/// continues after a minute. After a second crash the import fails, because it would probably cause a third.
///
/// Until the import ends, the whole files are in the database table `import_chunks` and in a private folder below
/// `database.scratch`. SQLite then overwrites them within seconds, unless a long read such as a backup delays it. PostgreSQL
/// keeps the bytes in its data files and its log until it reuses the space. If the server is killed during an upload, the part
/// that has arrived stays for a day.
#[op(get "/v1/councils/{council}/imports/{importId}", tag = "Integration")]
async fn get_import(
    who: Authz<scope::ImportsRead>,
    path: Path<ImportPath>,
) -> Reply<Tagged<ImportView>> {
    let found = service::get(who.services(), &who.caller(), path.import_id.into()).await?;
    let (version, undo) = (found.import.version, found.undo.as_ref());
    let view = ImportView::of(&found.import, undo)?;
    Ok(match undo {
        Some(_) => Tagged::computed(view, version),
        None => Tagged::new(view, version),
    })
}

/// List import issues
///
/// Returns the issues of an import's report, sorted by file and row.
/// The list grows while the import is running, and is complete when the import has ended.
///
/// A table is still used after the warnings `reviews_implausible`, `leavers_implausible` and `row_too_short`. An Annex A list
/// with the warning `list_stale` is used unless the import has a newer one. After `row_too_short`, an episode counts as open, and
/// the values that an Annex A row lacks count as unknown.
///
/// `reviews_implausible` means that the reviews end long before the episodes, or are under a quarter of those expected (two a
/// year for each episode). In Annex A list 8, it means that over a third of the rows have no review. `column_empty` is reported
/// only for a list of at least ten rows.
///
/// In your own tables, a restricted case to which you have no access is reported like an unknown reference.
#[op(get "/v1/councils/{council}/imports/{importId}/issues", tag = "Integration")]
async fn list_import_issues(
    who: Authz<scope::ImportsRead>,
    path: Path<ImportPath>,
    query: Query<ListImportIssues>,
    listing: Listing,
) -> Reply<Page<ImportIssueView>> {
    let filter = IssueFilter {
        severity: query.severity.iter().map(|severity| severity.as_str().to_owned()).collect(),
        rule: query.rule.clone(),
        hidden: who.caller().scope.hidden,
    };
    let after = listing.after::<i64>(&query.0)?;
    let id: ImportId = path.import_id.into();
    let (issues, next) =
        service::list_issues(who.services(), &who.caller(), id, filter, after, query.limit).await?;
    listing.page(issues.iter().map(ImportIssueView::from), next)
}

pub(crate) fn location(caller: &Caller, import: &Import) -> String {
    format!("/v1/councils/{}/imports/{}", caller.council, import.id)
}

/// The idempotency key of the request and the response to store with it.
fn once(key: &Idempotency, caller: &Caller) -> Idempotent<Import> {
    let Some(claim) = key.claim(&caller.council) else {
        return Idempotent::unkeyed();
    };
    let caller = caller.clone();
    Idempotent::keyed(claim, caller.scope.clone(), move |import| {
        let corrupt = |what| ServiceError::Internal(StoreError::Corrupt(what));
        let unwritable = |_| corrupt("a response cannot be serialised as JSON");
        let view = ImportView::of(import, None)
            .map_err(|_| corrupt("an import cannot be converted to its API view"))?;
        Ok(FirstAnswer {
            status: 202,
            body: serde_json::to_string(&view).map_err(unwritable)?,
            location: Some(location(&caller, import)),
            etag: None,
        })
    })
}

pub(crate) const MAX_NAME_LENGTH: usize = 1_000;

/// Whether a file name is valid.
pub(crate) fn is_usable_name(name: &str) -> bool {
    (1..=MAX_NAME_LENGTH).contains(&name.chars().count()) && !name.chars().any(char::is_control)
}

fn new_import(body: ImportCreate) -> Result<NewImport, Problem> {
    let mut faults = Vec::new();
    let mut files = Vec::new();
    for (place, file) in body.files.into_iter().enumerate() {
        let content = match file.encoding {
            Some(ContentEncoding::Base64) => STANDARD.decode(&file.content).ok(),
            Some(ContentEncoding::Utf8) | None => Some(file.content.into_bytes()),
        };
        let mut fault = |member: &str, code: &'static str, message: &'static str| {
            faults.push(FieldError::body(format!("/files/{place}/{member}"), code, message));
        };
        if content.is_none() {
            fault("content", "not_base64", "The content must be base64 with padding.");
        }
        if !is_usable_name(&file.name) {
            fault("name", "invalid_value", "A file name must not contain control characters.");
        }
        let year = file.collection_year.as_deref().map(year_of);
        if year == Some(None) {
            let message =
                "The collection year must consist of two consecutive years, such as 2024-25.";
            fault("collectionYear", "invalid_value", message);
        }
        files.push(NewFile {
            name: file.name,
            content: content.unwrap_or_default(),
            collection_year: year.flatten(),
        });
    }
    if faults.is_empty() {
        Ok(NewImport { dry_run: body.dry_run, files })
    } else {
        Err(Problem::invalid(faults))
    }
}

/// The first calendar year of a collection year, if the text is valid.
pub(crate) fn year_of(text: &str) -> Option<i32> {
    text.parse().ok().map(CollectionYear::first_year)
}
