//! The carers whom a booking or a decision is about: which requests have carers, who they are by default, and who may see their names.
//!
//! The carers are stored with the booking or decision, because the child may live with other carers now.

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::facts::child::Child;
use permanence_cases::record::Case;
use permanence_cases::users::PERSON_UNKNOWN;
use permanence_core::care::About;
use permanence_core::contract::fact;
use permanence_core::panel::Carer;
use permanence_core::rulebook::{FiledOn, Policy};
use permanence_core::scope::{Scope, Scoped};
use permanence_core::{Code, CouncilCode, Effect, Finding};
use permanence_service::case_people::{self, CasePerson};
use permanence_service::{Admits, Caller, CouncilContext, ServiceError};
use permanence_store::ids::BookingId;
use permanence_store::{ALL_ROWS, Conn, StoreError};
use serde_json::{Value, json};

use super::additions::unchanged_in_txn;
use super::item::Item;
use super::record::{Booking, BookingStatus, is_about_carers, is_match};
use super::service::{AssessedItem, judged, load};
use crate::people::names::Names;
use crate::people::record::{Person, PersonFilter, PersonKind};
use crate::people::store::{person_list, person_list_known};
use crate::tasks::household::is_name;

/// The most carers that a request can name.
const MOST_CARERS: u32 = 6;

/// A type of request, with what its booking or decision says that it is about.
#[derive(Clone, Copy)]
pub(crate) struct RequestSubject<'a> {
    kind: &'a Code,
    scope: Option<Scope>,
    /// Whether this type of request is always about carers.
    has_carers: bool,
    about: About<'a>,
}

impl<'a> RequestSubject<'a> {
    pub(crate) fn new(policy: &Policy, kind: &'a Code, about: Option<&'a Code>) -> Self {
        let scope = policy.dictionary().scope(Scoped::Requests, kind.as_str());
        Self {
            kind,
            scope,
            has_carers: is_about_carers(policy, kind),
            about: about.map_or(About::Unsaid, |it| About::from_code(it.as_str())),
        }
    }

    pub(crate) fn is_about_carers(self) -> bool {
        self.has_carers || matches!(self.about, About::PresentCarers | About::NextCarers)
    }

    /// Whether the request is about the child's present carers unless it names others.
    pub(crate) fn has_present_by_default(self) -> bool {
        let is_fostering = self.scope == Some(Scope::LongTermPlacement);
        matches!(self.about, About::PresentCarers)
            || (is_fostering && matches!(self.about, About::Unsaid))
    }

    pub(crate) fn is_about_next_carers(self) -> bool {
        matches!(self.about, About::NextCarers)
    }

    /// Whether the request's carers are to adopt the child, at once or after fostering them.
    pub(crate) fn is_about_adopters(self) -> bool {
        matches!(self.scope, Some(Scope::AdoptivePlacement | Scope::EarlyPermanencePlacement))
            || self.kind.as_str().contains("adopt")
            || matches!(self.about, About::Plan(option) if option.contains("adopt"))
    }

    /// Whether the request's carers foster the child, or are going to.
    pub(crate) fn is_about_foster_carers(self) -> bool {
        !self.is_about_adopters() || self.scope == Some(Scope::EarlyPermanencePlacement)
    }

    /// Validates the names or ids that a user sent, and converts them into carers.
    /// A carer who is among `known` keeps their reference.
    pub(crate) async fn read(
        self,
        context: &CouncilContext,
        sent: &[String],
        known: &[Carer],
    ) -> Result<Vec<Carer>, ServiceError> {
        if sent.is_empty() {
            return Ok(Vec::new());
        }
        if !self.is_about_carers() {
            let message =
                "This request is not about carers. If it is, first say what the request is about.";
            return Err(ServiceError::invalid("/carers", "not_allowed", message));
        }
        let sent: Vec<String> = sent.iter().map(|it| it.trim().to_owned()).collect();
        let people = context.read(async |conn, council| recorded(conn, council, &sent).await);
        let (people, mut all) = (people.await?, Vec::<Carer>::new());
        for (index, text) in sent.into_iter().enumerate() {
            if !is_name(&text) || text.chars().count() > 200 || text.contains(char::is_control) {
                let message = "Give one carer's name, on one line and in at most 200 characters. If it is not known yet, leave it out.";
                return Err(ServiceError::invalid(
                    format!("/carers/{index}"),
                    "not_a_name",
                    message,
                ));
            }
            let mut carer = match with_id(&people, &text) {
                Some(it) => Carer { name: it.name.clone(), person_ref: it.reference.clone() },
                None if is_like_an_id(&text) && known.iter().all(|it| it.name != text) => {
                    let message = "No recorded carer has this id, or several do. Give the carer's name, or record them first.";
                    let pointer = format!("/carers/{index}");
                    return Err(ServiceError::invalid(pointer, PERSON_UNKNOWN, message));
                }
                None => Carer { name: text, person_ref: None },
            };
            if let Some(same) = known.iter().find(|it| it.is_same_as(&carer)) {
                carer.person_ref = carer.person_ref.or_else(|| same.person_ref.clone());
            }
            if !all.iter().any(|it| it.is_same_as(&carer)) {
                all.push(carer);
            }
        }
        Ok(all)
    }

    /// The carers of a new request: those that were sent, or else the present ones if they are the default.
    pub(crate) async fn sent_or_default(
        self,
        context: &CouncilContext,
        child: &Child,
        sent: Option<&[String]>,
        on: NaiveDate,
    ) -> Result<Vec<Carer>, ServiceError> {
        match sent {
            Some(sent) => self.read(context, sent, &present(context, child, on).await?).await,
            None if self.has_present_by_default() => present(context, child, on).await,
            None => Ok(Vec::new()),
        }
    }
}

/// Whether a text that names no recorded carer was meant as an id.
#[must_use]
pub fn is_like_an_id(text: &str) -> bool {
    !text.contains(' ') && text.contains(|it: char| it.is_ascii_digit())
}

/// Loads the recorded carers among whom the sent ids are looked up.
async fn recorded(
    conn: &mut Conn,
    council: &CouncilCode,
    sent: &[String],
) -> Result<Vec<Person>, StoreError> {
    let mut found = person_list_known(conn, council, &[], sent).await?;
    found.retain(|it| it.kind == PersonKind::Carer);
    if sent.iter().all(|it| !is_like_an_id(it) || with_id(&found, it).is_some()) {
        return Ok(found);
    }
    let carers = PersonFilter { kind: vec![PersonKind::Carer], ..PersonFilter::default() };
    person_list(conn, council, &carers, None, ALL_ROWS).await
}

/// The carer with this reference, or else the only one with this id in another system.
fn with_id<'a>(carers: &'a [Person], id: &str) -> Option<&'a Person> {
    let external = carers.iter().filter(|it| it.external_refs.iter().any(|key| key.id == id));
    carers.iter().find(|it| it.reference.as_deref() == Some(id)).or(external.exactly_one().ok())
}

/// The carers with whom the case says that the child lives on a day.
pub(crate) async fn present(
    context: &CouncilContext,
    child: &Child,
    on: NaiveDate,
) -> Result<Vec<Carer>, ServiceError> {
    let mut named = case_people::stored(&child.case.details);
    named.retain(|it| it.is_carer() && it.role != *"previous_carer" && it.from <= Some(on));
    if named.is_empty() {
        return Ok(Vec::new());
    }
    let placed_on =
        child.facts(context.policy(on)?.dictionary(), on)?.date(fact::PLACEMENT_STARTED_ON);
    named.retain(|it| !it.is_former_carer(placed_on));
    let references: Vec<String> = named.iter().filter_map(|it| it.person.clone()).collect();
    let names = match references.is_empty() {
        true => Names::default(),
        false => Names::load(context, [], [], references).await?,
    };
    let carer = |one: CasePerson| {
        let known = || Some(names.by_reference(one.person.as_ref()?)?.to_owned());
        let name = one.name.clone().or_else(known).filter(|it| is_name(it))?;
        Some(Carer { name, person_ref: one.person })
    };
    Ok(named.into_iter().filter_map(carer).collect())
}

/// The field of a form for the names of the carers.
pub(crate) fn field(default: &[String]) -> Value {
    let mut field = json!({
        "title": "Carers", "description": "The carers whom this request is about, one name in each box.", "type": "array",
        "items": { "type": "string", "minLength": 1, "maxLength": 200, "title": "Name" }, "maxItems": MOST_CARERS,
    });
    if let Some(keywords) = field.as_object_mut().filter(|_| !default.is_empty()) {
        keywords.insert("default".to_owned(), json!(default));
    }
    field
}

pub(crate) fn names(carers: &[Carer]) -> Vec<String> {
    carers.iter().map(|it| it.name.clone()).collect()
}

/// The names of the carers, or none for a caller who keeps a panel's records but cannot open the case.
#[must_use]
pub fn shown(carers: &[Carer], caller: &Caller, case: Option<&Case>) -> Vec<String> {
    if case.is_some_and(|it| caller.access.opens(it)) { names(carers) } else { Vec::new() }
}

pub(super) fn takes_carers(booking: &Booking) -> Result<(), ServiceError> {
    let reason = match booking.status {
        BookingStatus::Withdrawn => "The booking is withdrawn.",
        BookingStatus::Decided => "The booking is decided. Correct the decision instead.",
        _ if booking.details.recommendation_id.is_some() => {
            "The panel has recommended. Correct the recommendation instead."
        }
        _ => return Ok(()),
    };
    Err(ServiceError::Conflict(reason.into()))
}

/// Checks whether to offer the form for a booking's carers: they can still be changed, and the request is about carers.
pub(super) fn offers_carers(
    context: &CouncilContext,
    booking: &Booking,
    held_on: NaiveDate,
) -> Result<(), ServiceError> {
    takes_carers(booking)?;
    let about = booking.about();
    match RequestSubject::new(context.policy(held_on)?, &booking.request_type, about.as_ref())
        .is_about_carers()
    {
        true => Ok(()),
        false => Err(ServiceError::Conflict("This request is not about carers.".into())),
    }
}

/// Names the carers of a booking that the panel has not heard yet.
pub(super) async fn set(
    context: &CouncilContext,
    id: BookingId,
    admits: Admits,
    sent: &[String],
) -> Result<AssessedItem, ServiceError> {
    let (item, today) = (load(context, id).await?, context.services.today());
    if !admits(item.booking.version) {
        return Err(ServiceError::Stale);
    }
    takes_carers(&item.booking)?;
    let (seen, about) = (item.booking.clone(), item.booking.about());
    let mut known = seen.details.carers.clone();
    known.extend(present(context, &item.child, today).await?);
    let request = RequestSubject::new(item.edition(context)?, &seen.request_type, about.as_ref());
    let carers = request.read(context, sent, &known).await?;
    let work = context.work();
    let write = work.write(async move |unit| {
        let mut booking = unchanged_in_txn(unit, &seen).await?;
        if booking.details.carers == carers {
            return Ok(booking);
        }
        booking.details.carers = carers;
        unit.update(booking, None).await
    });
    judged(context, Item { booking: write.await?, ..item }, None).await
}

/// A finding that asks staff to name the carers.
/// It applies to a match, and to any request about carers if the policy files the panel's record with them.
pub(super) fn question(policy: &Policy, booking: &Booking) -> Option<Finding> {
    let files_for_carers = policy.rulebook.filing.iter().any(|it| it.on == FiledOn::Carers);
    let message = if is_match(policy, &booking.request_type) {
        "With whom is the match? Name the carers on the booking or in the decision, so that the minutes and the letter have them."
    } else if files_for_carers && is_about_carers(policy, &booking.request_type) {
        "Which carers is this about? Name them on the booking or in the decision, so that the panel's record reaches their file."
    } else {
        return None;
    };
    let is_open =
        booking.details.carers.is_empty() && booking.is_active() && takes_carers(booking).is_ok();
    let code = Code::new("carers_not_named").ok().filter(|_| is_open)?;
    Some(Finding::new(code, Effect::Flag, message))
}
