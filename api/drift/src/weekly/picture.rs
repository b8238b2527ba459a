//! Draws a child's timeline, from birth to the day in question.

use chrono::NaiveDate;
use permanence_core::care::{self, Home, LegalStatus, PlacementGroup};
use permanence_core::weekly::length;
use permanence_pages::timeline::{Span, SpanKind, Timeline, WHOLE};

/// The timeline as a picture; `None` if no time in care is on record. Without a date of birth, it begins with the
/// first time in care.
pub fn picture(
    timeline: &care::Timeline,
    born: Option<NaiveDate>,
    as_of: NaiveDate,
) -> Option<Timeline> {
    let times = timeline.times_in_care();
    let (first, last) = (times.first()?, times.last()?);
    let start = born.map_or(first.started_on, |born| born.min(first.started_on));
    let life = (as_of - start).num_days().max(1);
    let place = |day: NaiveDate| {
        u16::try_from((day - start).num_days().clamp(0, life) * i64::from(WHOLE) / life)
            .unwrap_or(0)
    };
    let span = |kind: SpanKind, from: NaiveDate, to: Option<NaiveDate>| Span {
        kind,
        from: place(from),
        to: to.map_or(WHOLE, place),
    };
    let mut spans = vec![span(SpanKind::NotInCare, start, None)];
    for time in times {
        spans.push(span(SpanKind::InCare, time.started_on, time.ended_on));
        let statuses = time.legal_statuses.iter();
        spans.extend(statuses.map(|it| span(of_status(it.status), it.started_on, it.ended_on)));
        spans
            .extend(time.placements.iter().map(|it| span(of_home(it), it.started_on, it.ended_on)));
    }
    let statuses = last.legal_statuses.iter().map(|period| {
        format!(
            "{} for {}",
            period.status.fact().replace('_', " "),
            length(period.started_on, period.ended_on.unwrap_or(as_of))
        )
    });
    let statuses = statuses.reduce(|all, next| format!("{all}, then {next}"));
    let text = format!(
        "Times in care: {}. Length of the latest: {}. Its placements on record: {}, of which meant to last: {}. Its legal status: {}.",
        times.len(),
        length(last.started_on, last.ended_on.unwrap_or(as_of)),
        last.placements.len(),
        last.placements.iter().filter(|it| of_home(it) == SpanKind::PermanentHome).count(),
        statuses.as_deref().unwrap_or("no history on record")
    );
    Some(Timeline { text, spans })
}

fn of_status(status: LegalStatus) -> SpanKind {
    match status {
        LegalStatus::Section20 => SpanKind::Section20,
        LegalStatus::InterimCareOrder => SpanKind::Proceedings,
        LegalStatus::CareOrder => SpanKind::CareOrder,
        LegalStatus::PlacementOrder | LegalStatus::FreeingOrder => SpanKind::PlacementOrder,
        _ => SpanKind::InCare,
    }
}

fn of_home(home: &Home) -> SpanKind {
    let is_family = matches!(home.group, Some(PlacementGroup::Adoptive | PlacementGroup::Parents));
    if home.is_long_term || is_family { SpanKind::PermanentHome } else { SpanKind::Placement }
}
