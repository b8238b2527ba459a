//! The formats in which the weekly list is returned: a page of JSON rows, a workbook, the weekly page, or the missing
//! facts as a table to fill in.

use actix_web::body::BoxBody;
use actix_web::http::header::CONTENT_DISPOSITION;
use actix_web::{HttpRequest, HttpResponse, Responder};
use permanence_core::rulebook::Policy;
use permanence_http::openapi::{Answers, Sketch};
use permanence_http::values::number;
use permanence_http::{
    About, Discloses, Disclosure, Heading, Overview, Page, Permissions, Restrict, Spreadsheet,
};
use permanence_panel::tasks::requests::AnsweredRequests;
use permanence_store::ids::CaseId;
use serde_json::json;
use utoipa::openapi::RefOr;
use utoipa::openapi::schema::Schema;

use super::changes::Changes;
use super::lists::{ListKind, Weekly};
use super::notes::Notes;
use super::page::{NameStyle, PageOne};
use super::views::OverdueChild;
use super::views_summary::OverdueSummary;

const XLSX: &str = "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet";

pub(crate) struct WorkbookFile(Vec<u8>);

pub(crate) struct FillIn;

impl Heading for FillIn {
    const COLUMNS: &'static [&'static str] = &[
        "reference",
        "fact",
        "label",
        "expectedForm",
        "value",
        "givenName",
        "familyName",
        "team",
        "socialWorker",
    ];
}

pub(crate) enum WeeklyAnswer {
    Page(Page<OverdueChild>),
    Workbook(About<WorkbookFile>),
    PageOne(About<Overview>),
    FillIn(About<Spreadsheet<FillIn>>),
}

impl WeeklyAnswer {
    /// A page of children with the counts of the lists.
    pub(super) fn page(
        mut page: Page<OverdueChild>,
        lists: &Weekly,
        order: &str,
        news: Option<AnsweredRequests>,
    ) -> Self {
        let summary = OverdueSummary {
            order: order.to_owned(),
            requests_with_news: news.map(|it| number(it.requests)),
            tasks_dropped: news.map(|it| number(it.dropped)),
            ..OverdueSummary::from(lists)
        };
        page.more.insert("summary".to_owned(), json!(summary));
        Self::Page(page)
    }

    pub(super) fn workbook(cases: Vec<CaseId>, bytes: Vec<u8>) -> Self {
        Self::Workbook(About::cases(cases, WorkbookFile(bytes)))
    }

    pub(super) fn page_one(
        lists: &Weekly,
        notes: &Notes,
        policy: &Policy,
        filters: Option<String>,
        names: Option<NameStyle>,
    ) -> Self {
        let earlier = lists.earlier();
        let changes = earlier.as_ref().map(|it| Changes::between(it, lists, policy));
        let (council, cautions) = (Some(policy.council.name.as_str()), lists.cautions());
        let page = PageOne {
            lists,
            policy,
            council,
            filters,
            cautions,
            changes: changes.as_ref(),
            notes,
            delays: &[],
            names,
        };
        Self::PageOne(About::cases(page.cases(), Overview("permanence", page.document())))
    }

    /// One row for each child and missing fact that a table can give, child by child.
    pub(super) fn fill_in(lists: &Weekly, only: Option<&str>) -> Self {
        let mut found = Vec::new();
        for fact in lists.missing.iter().filter(|fact| only.is_none_or(|name| name == fact.name)) {
            let Some(form) = fact.expected_form.as_deref() else { continue };
            let rows = lists.lacking(ListKind::MissingData, &fact.name);
            found.extend(rows.into_iter().map(|row| (row.child, fact, form)));
        }
        found.sort_by_key(|(child, ..)| &child.case.reference);
        let rows = found.iter().map(|(child, fact, form)| {
            let case = &child.case;
            let own = [&*case.reference, &fact.name, &fact.description, form, ""].map(Into::into);
            let about = [&case.given_name, &case.family_name, &case.team].map(Option::as_deref);
            let about = about.into_iter().chain([lists.worker_of(child)]);
            own.into_iter().chain(about.map(|text| text.unwrap_or_default().into())).collect()
        });
        let table = Spreadsheet::of("missing-facts", rows);
        Self::FillIn(About::cases(found.iter().map(|(child, ..)| child.case.id), table))
    }
}

impl Responder for WorkbookFile {
    type Body = BoxBody;

    fn respond_to(self, _: &HttpRequest) -> HttpResponse {
        let name = (CONTENT_DISPOSITION, "attachment; filename=\"weekly-list.xlsx\"");
        HttpResponse::Ok().content_type(XLSX).insert_header(name).body(self.0)
    }
}

impl Restrict for WorkbookFile {}

impl Responder for WeeklyAnswer {
    type Body = BoxBody;

    fn respond_to(self, request: &HttpRequest) -> HttpResponse {
        match self {
            Self::Page(page) => page.respond_to(request),
            Self::Workbook(file) => file.respond_to(request),
            Self::PageOne(page) => page.respond_to(request),
            Self::FillIn(table) => table.respond_to(request),
        }
    }
}

impl Restrict for WeeklyAnswer {
    fn restrict(&mut self, rights: &Permissions) {
        if let Self::Page(page) = self {
            page.restrict(rights);
        }
    }
}

impl Discloses for WeeklyAnswer {
    fn disclose(&self, found: &mut Disclosure) {
        match self {
            Self::Page(page) => page.disclose(found),
            Self::Workbook(file) => file.disclose(found),
            Self::PageOne(page) => page.disclose(found),
            Self::FillIn(table) => table.disclose(found),
        }
    }
}

impl Answers for WeeklyAnswer {
    const PRODUCES: &'static [&'static str] = &["application/json", "text/csv", "text/html", XLSX];

    fn describe(sketch: &mut Sketch) {
        sketch.page::<OverdueChild>();
        let summary = sketch.refer::<OverdueSummary>();
        let page = sketch.schemas.iter_mut().find(|(name, _)| name == "OverdueChildPage");
        if let Some((_, RefOr::T(Schema::Object(page)))) = page {
            page.properties.insert("summary".to_owned(), summary);
            page.required.push("summary".to_owned());
        }
        sketch.list_also_as("text/html");
        sketch.list_also_as(XLSX);
    }
}
