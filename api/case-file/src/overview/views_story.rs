//! The parts of the overview that sum up a child's story: a timeline of their life to draw, and the due date of their next review.

use chrono::NaiveDate;
use permanence_api_macros::dto;
use permanence_cases::facts::sheet::Sheet;
use permanence_core::Answer;
use permanence_drift::weekly::picture::picture;
use permanence_pages::timeline::{Span, SpanKind};

/// The prefixes of the results in which the statutory rules give the due dates of reviews.
pub(super) const REVIEWS: [&str; 3] =
    ["firstStatutoryReview", "secondStatutoryReview", "nextStatutoryReview"];

/// The picture of the pack and the weekly page: the child's life from birth to today.
#[dto]
pub struct CarePicture {
    /// What it shows, for readers who cannot see it.
    #[rule(len(1, 100000))]
    #[schema(example = "Times in care: 1. Length of the latest: 2 years.")]
    pub text: String,
    /// Draw them in this order, with the placements in a lane of their own. A later span covers an earlier one.
    #[rule(items(0, 10000))]
    pub spans: Vec<PictureSpan>,
}

/// A part of the picture.
#[dto]
pub struct PictureSpan {
    /// What it stands for.
    pub kind: PictureSpanKind,
    /// Its start, in thousandths of the child's life.
    #[schema(maximum = 1000, example = 250)]
    pub from: u16,
    /// Its end.
    #[schema(maximum = 1000, example = 1000)]
    pub to: u16,
}

/// A legal status or a placement in the picture.
#[dto(code)]
pub enum PictureSpanKind {
    /// The child is not in care.
    NotInCare,
    /// In care with another legal status, or an unknown one.
    InCare,
    /// Accommodated under section 20.
    #[serde(rename = "section_20")]
    Section20,
    /// Under an interim care order.
    InterimCareOrder,
    /// Under a care order.
    CareOrder,
    /// Under a placement order.
    PlacementOrder,
    /// A placement.
    Placement,
    /// A placement that is long-term, adoptive or with parents.
    PermanentHome,
}

impl CarePicture {
    pub(super) fn of(sheet: &Sheet<'_>) -> Option<Self> {
        let drawn = picture(&sheet.timeline, sheet.child.case.date_of_birth, sheet.as_of)?;
        let span = |Span { kind, from, to }| PictureSpan { kind: kind.into(), from, to };
        Some(Self { text: drawn.text, spans: drawn.spans.into_iter().map(span).collect() })
    }
}

impl From<SpanKind> for PictureSpanKind {
    fn from(kind: SpanKind) -> Self {
        match kind {
            SpanKind::NotInCare => Self::NotInCare,
            SpanKind::InCare => Self::InCare,
            SpanKind::Section20 => Self::Section20,
            SpanKind::Proceedings => Self::InterimCareOrder,
            SpanKind::CareOrder => Self::CareOrder,
            SpanKind::PlacementOrder => Self::PlacementOrder,
            SpanKind::Placement => Self::Placement,
            SpanKind::PermanentHome => Self::PermanentHome,
        }
    }
}

/// The legal due date of the next review that has not been held, from the policy's answer about due dates.
pub(super) fn next_review_due_on(answer: &Answer) -> Option<NaiveDate> {
    let all = answer.statute.values().flat_map(|results| REVIEWS.map(|name| (results, name)));
    let days = all.filter_map(|(results, name)| {
        let of = |end: &str| results.get(&format!("{name}{end}"))?.as_str();
        of("Status").filter(|it| ["open", "overdue"].contains(it))?;
        of("DueOn")?.parse().ok()
    });
    days.min()
}
