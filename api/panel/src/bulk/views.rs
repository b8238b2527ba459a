//! The results of a request with several entries.

use permanence_api_macros::dto;
use permanence_http::problem::{FieldError, Problem};
use permanence_http::values::number;
use permanence_http::{About, Json, Reply};
use uuid::Uuid;

/// Results of a request with several entries, in the order of the entries.
#[dto]
pub struct BulkResults {
    /// Number of entries that were refused. The others were carried out.
    #[schema(example = 0)]
    pub refused: u32,
    /// Result of each entry.
    #[rule(items(0, 200))]
    pub results: Vec<BulkResult>,
}

/// Result of one entry.
#[dto]
pub struct BulkResult {
    /// Id in the entry: of the booking, sitting or action.
    pub id: Uuid,
    /// Whether it was carried out.
    pub done: bool,
    /// Reason why it was refused; null if it was carried out.
    pub problem: Option<BulkProblem>,
}

/// Reason why an entry was refused, as a request of its own would return it.
#[dto(from(problem: Problem))]
pub struct BulkProblem {
    /// Code of the problem type.
    #[rule(len(1, 100))]
    #[schema(example = "not_found")]
    #[value(problem.code.as_str().to_owned())]
    pub code: String,
    /// Description.
    #[rule(len(1, 2000))]
    #[schema(example = "The resource does not exist, or you do not have access to it.")]
    pub detail: String,
    /// All errors found. The location is that within the entry.
    #[rule(items(0, 1000))]
    pub errors: Vec<FieldError>,
}

impl BulkResults {
    pub(crate) fn of<T>(done: Vec<(Uuid, Reply<T>)>) -> About<Json<Self>> {
        let result = |(id, done): (Uuid, Reply<T>)| BulkResult {
            id,
            done: done.is_ok(),
            problem: done.err().map(BulkProblem::from),
        };
        let results: Vec<BulkResult> = done.into_iter().map(result).collect();
        let refused = results.iter().filter(|result| !result.done).count();
        let all = Self { refused: number(refused), results };
        About::no_case(Json(all)).refusing_part(refused > 0)
    }
}
