//! Search for cases. Permission: `cases.read`, within the caller's scope.

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::{Problem, ProblemCode};
use permanence_http::{Json, Listing, Page, Query, Reply, Routes};
use sha2::{Digest as _, Sha256};

use crate::name_search::NameSearch;
use crate::record::CaseStatus;
use crate::references::aliases;
use crate::service;
use crate::service::CaseQuestion;
use crate::store::Details;
use crate::store::{CaseCursor, CaseFilter, CaseSort};
use crate::views::{CaseOffers, CaseView};

pub fn configure(routes: &mut Routes) {
    routes.add(search_cases);
}

/// Page of a search.
#[dto(query, paged)]
pub struct SearchPage {}

/// Search criteria; a case must match all of them. Each word that you send must begin a word of the name. Letter case, accents,
/// hyphens and apostrophes make no difference.
#[dto(input)]
pub struct CaseSearch {
    /// Words of the given names, the family name or both, in any order.
    #[rule(len(1, 200))]
    #[schema(example = json!(null))]
    pub name: Option<String>,
    /// Words of the family name.
    #[rule(len(1, 200))]
    #[schema(example = "Finch")]
    pub family_name: Option<String>,
    /// Words of the given names.
    #[rule(len(1, 200))]
    #[schema(example = "Wren")]
    pub given_name: Option<String>,
    /// Date of birth.
    #[schema(example = "2017-05-04")]
    pub date_of_birth: Option<NaiveDate>,
    /// The council's reference, in full, or the child's `pers_legacy_id` in an imported SSD extract.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: Option<String>,
    /// Only cases with this status.
    pub status: Option<CaseStatus>,
}

/// Search for cases
///
/// Names and dates of birth are sent in the body, which keeps them out of URLs and logs. Results are sorted by family
/// name. A cursor is valid only for the search that returned it.
#[op(post "/v1/councils/{council}/cases/searches", tag = "Cases")]
async fn search_cases(
    who: Authz<scope::CasesRead>,
    query: Query<SearchPage>,
    listing: Listing,
    body: Json<CaseSearch>,
) -> Reply<Page<CaseView>> {
    let search = fingerprint(&body);
    let after = match listing.after::<(String, CaseCursor)>(&query.0)? {
        Some((of, after)) if of == search => Some(after),
        Some(_) => {
            return Err(Problem::new(
                ProblemCode::BadCursor,
                "This cursor belongs to another search. Start again without a cursor.",
            ));
        }
        None => None,
    };
    let question = CaseQuestion {
        after,
        filter: CaseFilter {
            status: body.status.into_iter().collect(),
            reference: body.reference.clone(),
            date_of_birth: body.date_of_birth,
            ..CaseFilter::default()
        },
        sort: CaseSort::FamilyName,
        descending: false,
        limit: query.limit,
    };
    let caller = who.caller();
    let aliases = aliases(who.services(), &caller, body.reference.clone()).await?;
    let names = NameSearch::new(
        body.name.as_deref(),
        body.given_name.as_deref(),
        body.family_name.as_deref(),
    );
    let (cases, next) =
        service::list(who.services(), &caller, question, aliases, names, Details::Shown).await?;
    let offers = CaseOffers::of_list(who.services(), &caller);
    listing.complete(who.sees_all()).page(
        cases.iter().map(|it| CaseView::new(it, None, &caller.access.seal).checked(it, &offers)),
        next.map(|next| (search, next)),
    )
}

/// Identifies a search without revealing the names in it.
fn fingerprint(search: &CaseSearch) -> String {
    let mut hash = Sha256::new();
    let born = search.date_of_birth.map(|day| day.to_string());
    let status = search.status.map(|status| status.as_str().to_owned());
    let names = [&search.name, &search.family_name, &search.given_name];
    for part in names.into_iter().chain([&born, &search.reference, &status]) {
        hash.update(part.as_deref().unwrap_or("\u{0}"));
        hash.update([0xFF]);
    }
    hex::encode(hash.finalize().split_at(12).0)
}
