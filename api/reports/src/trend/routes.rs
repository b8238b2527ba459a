//! The trend. Permission: `reports.read`. It names no child.

use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::{About, Heading, Json, Query, Reply, Routes, Spreadsheet};

use super::calculation::count;
use super::shown::VisibleTrend;
use super::table::{COLUMNS, rows};
use super::views::Trend;
use crate::routes_audience::audience;

pub fn configure(routes: &mut Routes) {
    routes.add(get_trend).add(get_trend_table);
}

/// Whose trend to calculate.
#[dto(query)]
pub struct GetTrend {
    /// Only the children who are in this team today, and whom the caller may see. Default: the whole council.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
}

/// Get the trend
///
/// Returns the measures of permanence for each of the last 36 whole months, from the children's histories: those who wait for a
/// permanent home, those who reached one and how long it took, reviews in time, plans by the second review, and stability.
///
/// Events are added up over the twelve months to each month. A month that the records do not cover is `not_known`, and never 0.
///
/// The council's trend counts every child, and hides or rounds numbers as `getReport` does. A team's trend has exact numbers. It
/// omits sealed and restricted cases, and is refused if you can read no case of the team.
#[op(get "/v1/councils/{council}/trend", tag = "Drift", also(503))]
async fn get_trend(
    who: Authz<scope::ReportsRead>,
    query: Query<GetTrend>,
) -> Reply<About<Json<Trend>>> {
    Ok(About::no_case(Json(trend(&who, &query).await?)))
}

struct Months;

impl Heading for Months {
    const COLUMNS: &'static [&'static str] = &COLUMNS;
}

/// Get the trend as a table
///
/// Returns the values of `getTrend` as CSV for people to read, with a row for each month. In place of a number, a cell can have
/// "not known", "no children", "hidden", or a range such as "10 to 12".
#[op(get "/v1/councils/{council}/trend/table", tag = "Drift", also(503))]
async fn get_trend_table(
    who: Authz<scope::ReportsRead>,
    query: Query<GetTrend>,
) -> Reply<About<Spreadsheet<Months>>> {
    let name = format!("trend-{}", who.services().today());
    Ok(About::no_case(Spreadsheet::of(name, rows(&trend(&who, &query).await?))))
}

async fn trend(who: &Authz<scope::ReportsRead>, query: &GetTrend) -> Reply<Trend> {
    let audience = audience(who, query.team.as_deref()).await?;
    let counted = Box::pin(count(&who.context()?, &audience)).await?;
    Ok(Trend::new(&VisibleTrend::new(&counted, &audience)))
}
