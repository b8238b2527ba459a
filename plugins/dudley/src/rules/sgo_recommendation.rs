//! Checks that special guardianship was recommended at the second statutory review (DUD-CHECKPOINT-01).
//!
//! Second review on 2 July 2025 without a recommendation: flagged from that day. Recommended at the third review on 3 December:
//! flagged as made elsewhere. Recommended at the second review: not flagged.

use chrono::NaiveDate;
use permanence_core::FactName;
use permanence_core::facts::FactValue;
use permanence_plugin::answering::give;
use permanence_plugin::reading::{day, integer, member, member_day, value};
use permanence_plugin::{ClauseAnswer, Context, Rule};

use crate::ask::{flag, is_code};
use crate::done::is_done;

const SECOND: i64 = 2;
const MISSING: &str = "sgo_recommendation_missing_at_second_review";
const ELSEWHERE: &str = "sgo_recommendation_not_at_second_review";

/// The member of a review that says whether special guardianship was recommended.
const RECOMMENDED: &str = "sgo_recommendation";

/// A statutory review, as far as it is recorded.
#[derive(Debug, Default)]
struct Review {
    number: Option<i64>,
    on: Option<NaiveDate>,
    recommended: bool,
}

/// The listed reviews. Reviews without a number get their position as number, if the list begins with the first review.
fn listed(context: &Context<'_>) -> Vec<Review> {
    let mut reviews: Vec<Review> = context
        .facts()
        .list("reviews")
        .iter()
        .map(|entry| Review {
            number: member(entry, &["review_number"]).and_then(integer),
            on: member_day(entry, &["review_on"]),
            recommended: entry.member(RECOMMENDED).is_some_and(FactValue::is_yes),
        })
        .collect();
    reviews.sort_by_key(|review| review.on);
    if !context.facts().is_absent("reviews_known_from") {
        return reviews;
    }
    for (place, review) in reviews.iter_mut().enumerate() {
        review.number = review.number.or_else(|| i64::try_from(place + 1).ok());
    }
    reviews
}

/// Whether the record of a review says if special guardianship was recommended. A statutory return has only the dates of reviews.
fn records_recommendation(review: &FactValue) -> bool {
    review.member(RECOMMENDED).is_some()
}

/// The single review that the question is about, if it has its number or date.
fn asked(context: &Context<'_>) -> Option<Review> {
    let on = day(context, "review_on");
    let number = value(context, "review_number").and_then(integer);
    (on.is_some() || number.is_some()).then(|| Review {
        number: number.or_else(|| {
            (on.is_some() && on == day(context, "second_statutory_review_on")).then_some(SECOND)
        }),
        on,
        recommended: value(context, "sgo_recommendation").is_some_and(FactValue::is_yes),
    })
}

/// Where special guardianship was recommended: at the second review, at another one, or not at all.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
enum RecommendedAt {
    AtSecond,
    Elsewhere,
    Not,
}

/// The fact with the date of the recommendation of special guardianship. `recommended_on` is this date if the question has no
/// facts about a match with carers.
fn recommended_on(context: &Context<'_>) -> &'static str {
    let of_a_match =
        ["recommended_by", "matched_on", "ratified_on", "ratified_by", "fostering_panel_on"];
    let facts = context.facts();
    let bare = facts.is_absent("sgo_recommendation_on")
        && !facts.is_absent("recommended_on")
        && of_a_match.iter().all(|name| facts.is_absent(name));
    if bare { "recommended_on" } else { "sgo_recommendation_on" }
}

/// Whether a date is that of the second review.
fn on_second(reviews: &[Review], second: Option<NaiveDate>, on: NaiveDate) -> bool {
    let of_that_day = reviews.iter().find(|review| review.on == Some(on));
    match of_that_day.and_then(|review| review.number) {
        Some(number) => number == SECOND,
        None => second == Some(on),
    }
}

/// For each listed recommendation up to the `as_of` date: whether it was made at the second review.
fn recommendations(
    context: &Context<'_>,
    reviews: &[Review],
    second: Option<NaiveDate>,
) -> Vec<bool> {
    let listed = context.facts().list("sgo_recommendations").iter();
    listed
        .filter_map(|entry| {
            let on = member_day(entry, &["recommended_on"]);
            if on.is_some_and(|on| on > context.as_of()) {
                return None;
            }
            match member(entry, &["review_number"]).and_then(integer) {
                Some(number) => Some(number == SECOND),
                None => Some(on_second(reviews, second, on?)),
            }
        })
        .collect()
}

fn made(context: &Context<'_>, reviews: &[Review], second: Option<NaiveDate>) -> RecommendedAt {
    let happened = |review: &&Review| review.on.is_none_or(|on| on <= context.as_of());
    let mut at: Vec<bool> = reviews
        .iter()
        .filter(happened)
        .filter(|review| review.recommended)
        .map(|review| review.number == Some(SECOND))
        .collect();
    let name = recommended_on(context);
    let on = day(context, name);
    let review_number = value(context, "sgo_recommendation_review_number").and_then(integer);
    // A recommendation with a date in the future has not been made yet.
    let not_yet = on.is_none() && !context.facts().is_absent(name);
    if is_done(context, "recommend_at_second_review") {
        at.push(true);
    }
    at.extend(recommendations(context, reviews, second));
    match (review_number, on) {
        _ if not_yet => {}
        (Some(number), _) => at.push(number == SECOND),
        (None, Some(on)) => at.push(on_second(reviews, second, on)),
        // Recommended, without a review: assume the second review, the only one that is recorded.
        (None, None)
            if reviews.is_empty()
                && value(context, "sgo_recommendation").is_some_and(FactValue::is_yes) =>
        {
            at.push(second.is_some());
        }
        (None, None) => {}
    }
    if at.contains(&true) {
        RecommendedAt::AtSecond
    } else if at.is_empty() {
        RecommendedAt::Not
    } else {
        RecommendedAt::Elsewhere
    }
}

pub(super) fn answer(context: &Context<'_>, rule: &Rule) -> ClauseAnswer {
    let mut answer = ClauseAnswer::default();
    let mut reviews = listed(context);
    reviews.extend(asked(context));
    let second = day(context, "second_statutory_review_on").or_else(|| {
        let review = reviews.iter().find(|review| review.number == Some(SECOND))?;
        review.on
    });
    // The second review may be known only by its number, or through a later review.
    let happened = |review: &Review| review.on.is_some_and(|on| on <= context.as_of());
    let held = match second {
        Some(on) => on <= context.as_of(),
        None => reviews.iter().any(|review| match review.number {
            Some(SECOND) => review.on.is_none(),
            Some(number) => number > SECOND && happened(review),
            None => false,
        }),
    };
    let applies = is_code(context, &["option", "plan_determined"], "special_guardianship");
    let absent = |name: &str| context.facts().is_absent(name);
    let plan_unknown = absent("option") && absent("plan_determined");
    // A review was held, but it is unknown whether it was the second. If the records begin late, no review has a number.
    let unnumbered = second.is_none()
        && absent("reviews_known_from")
        && reviews.iter().any(|review| review.number.is_none() && happened(review));
    let code = match made(context, &reviews, second) {
        _ if !applies && !plan_unknown => None,
        RecommendedAt::Elsewhere => Some(ELSEWHERE),
        RecommendedAt::Not if held || unnumbered => Some(MISSING),
        RecommendedAt::Not | RecommendedAt::AtSecond => None,
    };
    give(&mut answer, "flags", Vec::from_iter(code));
    if let Some(code) = code {
        let raised = flag(&mut answer, context, rule, code, |label| format!("{label}."));
        let Some(finding) = raised else { return answer };
        let which_review = if unnumbered {
            Some("review_number")
        } else {
            (code == ELSEWHERE && second.is_none() && reviews.is_empty())
                .then_some("second_statutory_review_on")
        };
        let open = plan_unknown.then_some("option").into_iter();
        for name in open.chain(which_review).flat_map(FactName::new) {
            context.unsettled(finding, &[name]);
        }
        if let Some(second) = second {
            if let Ok(anchor) = FactName::new("second_statutory_review_on") {
                context.anchor(finding, &anchor, second);
            }
            finding.due_on = Some(second);
            finding.ran_out_on = Some(second);
        }
        const SOURCES: [&str; 3] = ["sgo_recommendation", "sgo_recommendations", "actions_done"];
        // A plan that was recorded before the review created a task to recommend, so a missing recommendation is certain.
        let was_a_task =
            day(context, "guardianship_chosen_on").is_some_and(|on| Some(on) <= second);
        if code == MISSING
            && !was_a_task
            && let Ok(settling) = FactName::new(recommended_on(context))
            && SOURCES.iter().all(|name| absent(name))
            && !context.facts().list("reviews").iter().any(records_recommendation)
        {
            context.unsettled(finding, &[settling]);
        }
    }
    answer
}
