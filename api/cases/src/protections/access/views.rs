//! Restrictions, access and exclusions as the API returns them.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_core::Finding;
use permanence_http::{ETag, Operations, Tagged};
use permanence_service::rights::Right;
use uuid::Uuid;

use super::readers::{ReadingRight, ReadingRights};
use super::record::{CaseAccess, CauseOfRestriction, LoanKind, ReadingBasis};
use super::service::Restriction;
use crate::protections::causes;
use crate::record::Case;
use crate::users::PERSON_UNKNOWN;
use crate::views_warnings::RecordWarning;

/// A restricted case, for those who manage access.
#[dto(from(case: &Case))]
pub struct RestrictedCase {
    /// Id of the case.
    #[value(case.id.into())]
    pub case_id: Uuid,
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Why it is restricted, oldest first.
    #[rule(items(0, 10))]
    #[value(case.restrictions.iter().map(RestrictionView::from).collect())]
    pub restrictions: Vec<RestrictionView>,
}

/// One reason for which a case is restricted.
#[dto(from(restriction: &causes::Restriction))]
pub struct RestrictionView {
    /// The reason.
    #[value(restriction.cause.into())]
    pub cause: CauseOfRestriction,
    /// The day on which it began.
    #[value(restriction.on)]
    pub restricted_on: NaiveDate,
}

/// Access of a person to a restricted case, a loan of a case, or their exclusion from a case.
#[dto(from(access: &CaseAccess))]
pub struct CaseAccessView {
    /// Unique id.
    pub id: Uuid,
    /// Id of the case.
    pub case_id: Uuid,
    /// The person, by the `sub` claim of their tokens.
    #[rule(len(1, 500))]
    #[schema(example = "sw-104")]
    pub person: String,
    /// Reason.
    #[rule(len(1, 2000))]
    #[schema(example = "Takes over the case.")]
    pub reason: String,
    /// Whether the person took the access in an emergency.
    pub emergency: bool,
    /// Whether it excludes the person from the case instead of giving access.
    pub excluded: bool,
    /// The caller who gave it, by the `sub` claim of their token.
    #[rule(len(1, 500))]
    #[schema(example = "head-2")]
    #[value(access.grant.by.clone())]
    pub granted_by: String,
    /// End of the access; null if it is open-ended.
    pub until_at: Option<DateTime<Utc>>,
    /// Time at which it was taken back.
    pub revoked_at: Option<DateTime<Utc>>,
    /// Version, to send as `If-Match` when taking the access back.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(access.version).as_str().to_owned())]
    pub etag: String,
    /// Operations that the caller may call next.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["revokeCaseAccess"]))]
    #[value(operations(access))]
    pub operations: Operations,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Whether it counts only while the case names the person.
    #[value(access.grant.ends_with_post)]
    pub ends_with_post: bool,
    /// What it allows, if it is a loan.
    #[value(access.loan.map(LoanKind::from))]
    pub loan: Option<LoanKind>,
    /// The warning `person_unknown` if no known user has this id; `listCaseAccess` does not check that.
    /// Otherwise, in the response to `grantCaseAccess`, why it may not do what is meant.
    #[rule(items(0, 10))]
    #[value(Vec::new())]
    pub findings: Vec<Finding>,
}

/// Whether a case is restricted, and who has access to it.
#[dto]
pub struct CaseRestriction {
    /// Id of the case.
    pub case_id: Uuid,
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Whether the case is hidden from everyone without access to it.
    pub restricted: bool,
    /// Current access.
    #[rule(items(0, 1000))]
    pub access: Vec<CaseAccessView>,
    /// Current exclusions.
    #[rule(items(0, 1000))]
    pub exclusions: Vec<CaseAccessView>,
    /// Everyone who has access to the restricted case by a post or a grant, without emergencies.
    #[rule(items(0, 1000))]
    #[schema(example = json!(["sw-104"]))]
    pub readers: Vec<String>,
    /// Who can open the case or read any of its records today, once for each reason. A person also needs a role whose scope includes that reason.
    #[rule(items(0, 1000))]
    pub open_to: Vec<CaseReader>,
    /// Version, to send as `If-Match` when changing the restriction.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    pub etag: String,
    /// Why it is restricted, oldest first.
    #[rule(items(0, 10))]
    pub restrictions: Vec<RestrictionView>,
}

/// A person who can open a case, or a role whose holders can.
#[dto(from(reader: &ReadingRight))]
pub struct CaseReader {
    /// The reason.
    pub basis: ReadingBasis,
    /// The person, by the `sub` claim of their tokens. Null for a role, and for a person who attends for another child: the sitting's
    /// attendance list names them.
    #[rule(len(1, 500))]
    #[schema(example = "sw-104")]
    pub person: Option<String>,
    /// The post or role; null for a grant.
    #[rule(len(1, 80))]
    #[schema(example = "social_worker")]
    pub post: Option<String>,
    /// The sitting of a seat.
    pub sitting_id: Option<Uuid>,
    /// First day, if it is recorded.
    pub from_on: Option<NaiveDate>,
    /// Last day; null if no end is known yet.
    pub to_on: Option<NaiveDate>,
    /// For a grant or a loan, the warning that it opens nothing (`opens_nothing`), or may not (`access_in_doubt`).
    #[rule(items(0, 10))]
    #[schema(example = json!([]))]
    #[value(reader.doubt.iter().cloned().collect())]
    pub findings: Vec<Finding>,
}

pub(super) fn shown(restriction: &Restriction, readers: &ReadingRights) -> Tagged<CaseRestriction> {
    let case = &restriction.case;
    let view = |access: &CaseAccess| {
        let warning = readers.unknown.contains(&access.person).then(|| unknown_person(access));
        CaseAccessView {
            findings: Vec::from_iter(warning.and_then(|it| it.finding())),
            ..access.into()
        }
    };
    let (exclusions, access) = restriction.access.iter().map(view).partition(|one| one.excluded);
    let view = CaseRestriction {
        case_id: case.id.into(),
        reference: case.reference.clone(),
        restricted: case.restricted,
        restrictions: case.restrictions.iter().map(RestrictionView::from).collect(),
        access,
        exclusions,
        etag: ETag::version(case.version).into(),
        readers: readers.lasting.clone(),
        open_to: readers.all.iter().map(CaseReader::from).collect(),
    };
    Tagged::computed(view, case.version)
}

/// The warning on a grant or an exclusion for an id that no known user has.
pub(super) fn unknown_person(access: &CaseAccess) -> RecordWarning {
    let (message, next_step) = match access.excluded {
        true => (
            "No known user has this id, so the person may still see the case.",
            "Add them to the staff, and exclude them again.",
        ),
        false => (
            "No known user has this id, or several have this name. The access works only for someone who signs in with exactly this id.",
            "If that is wrong, take the access back, and give it to their user id.",
        ),
    };
    RecordWarning::new(PERSON_UNKNOWN, message, next_step)
}

fn operations(access: &CaseAccess) -> Operations {
    Operations::of([("revokeCaseAccess", Right::AccessManage, access.revoked_at.is_none())])
}
