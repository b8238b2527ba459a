//! The case as the API returns it.

use chrono::{DateTime, NaiveDate, Utc};
use permanence_api_macros::dto;
use permanence_http::{ETag, NotOffered, Operations, Reply, Tagged, UnofferedOperation};
use permanence_service::access::claims::refuse_only_named;
use permanence_service::access::sealed::Seal;
use permanence_service::external::record::ExternalRef;
use permanence_service::rights::{Right, Role};
use permanence_service::{Caller, CouncilContext, ServiceError, Services, case_people};
use uuid::Uuid;

use crate::merged::{duplicates, merged_into};
use crate::offers::{acting_with, asks_as_officer, decides_urgently};
use crate::record::{Case, CaseKind, CaseStatus};
use crate::retention::views::{CaseRetention, tag};
use crate::retention::{self, Retention};
use crate::views_people::CasePersonEntry;
use crate::views_warnings::RecordWarning;
use crate::warnings;

/// The child whom a record is about.
#[dto(from(case: &Case))]
pub struct ChildName {
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Given names.
    #[rule(len(1, 200))]
    #[schema(example = "Wren")]
    pub given_name: Option<String>,
    /// Family name.
    #[rule(len(1, 200))]
    #[schema(example = "Finch")]
    pub family_name: Option<String>,
}

/// The case of a child or a carer.
#[dto(from(case: &Case))]
pub struct CaseView {
    /// Unique id.
    #[case]
    pub id: Uuid,
    /// The council's reference for the case.
    #[rule(len(1, 100))]
    #[schema(example = "CH-20417")]
    pub reference: String,
    /// Given names.
    #[rule(len(1, 200))]
    #[schema(example = "Wren")]
    pub given_name: Option<String>,
    /// Family name.
    #[rule(len(1, 200))]
    #[schema(example = "Finch")]
    pub family_name: Option<String>,
    /// Date of birth.
    #[schema(example = "2017-05-04")]
    pub date_of_birth: Option<NaiveDate>,
    /// Sex as recorded by the council.
    #[rule(len(1, 50))]
    #[schema(example = "female")]
    pub sex: Option<String>,
    /// Social worker, by the id in the `sub` claim of their tokens.
    #[rule(len(1, 200))]
    #[schema(example = "sw-104")]
    pub social_worker: Option<String>,
    /// Team, as in the `teams` that `getMe` returns to its manager.
    #[rule(len(1, 200))]
    #[schema(example = "north")]
    pub team: Option<String>,
    /// Service responsible for the case.
    #[rule(len(1, 200))]
    #[schema(example = "children_in_care")]
    pub service: Option<String>,
    /// Status of the case.
    pub status: CaseStatus,
    /// Date of closure.
    pub closed_on: Option<NaiveDate>,
    /// Reason for closure.
    #[rule(len(1, 2000))]
    #[schema(example = "Adopted.")]
    pub closed_reason: Option<String>,
    /// Where the case was first recorded: `api`, or the kind of import.
    #[rule(len(1, 50))]
    #[schema(example = "api")]
    pub source: String,
    /// Ids of the case in other systems.
    #[rule(items(0, 1000))]
    #[value(case.external_refs())]
    pub external_refs: Vec<ExternalRef>,
    /// Whether the case is hidden from everyone without access to it.
    #[schema(example = false)]
    pub restricted: bool,
    /// Operations that the caller may call next. An open case offers `createExceptionReport` even if the child has no finding
    /// to report; only the case in `getCaseOverview` checks that.
    #[rule(items(0, 50))]
    #[schema(value_type = Vec<String>, example = json!(["updateCase", "createBooking"]))]
    #[value(operations(case).on(Some(case)))]
    pub operations: Operations,
    /// The case into which this one was merged.
    #[value(merged_into(case).map(Into::into))]
    pub merged_into_id: Option<Uuid>,
    /// The duplicates that were merged into this case, the latest at the end.
    #[rule(items(0, 1000))]
    #[value(duplicates(case).iter().map(|it| it.id.into()).collect())]
    pub duplicate_ids: Vec<Uuid>,
    /// Time of creation.
    pub created_at: DateTime<Utc>,
    /// Time of the last change.
    pub updated_at: DateTime<Utc>,
    /// How long the case must be kept. In a list it is null, unless `disposalDueOn` or `adopted` filters the list.
    #[value(None)]
    pub retention: Option<CaseRetention>,
    /// The child's people, the social worker first.
    #[rule(items(0, 100))]
    #[value(Vec::new())]
    pub people: Vec<CasePersonEntry>,
    /// Version, to send as `If-Match` when changing the case.
    #[rule(len(1, 100))]
    #[schema(example = "\"v1\"")]
    #[value(ETag::version(case.version).as_str().to_owned())]
    pub etag: String,
    /// In the response to `closeCase` and `reopenCase`: the contradictions in the child's records. In that to `createCase`
    /// and `updateCase`: the unusual values, such as a new team. Otherwise null.
    #[rule(items(0, 50))]
    #[schema(example = json!(null))]
    #[value(None)]
    pub warnings: Option<Vec<RecordWarning>>,
    /// Operations that the caller cannot call now, each with the reason. Only when this one record is read or changed.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[rule(items(0, 50))]
    #[schema(value_type = Option<Vec<UnofferedOperation>>)]
    #[value(None)]
    pub not_offered: Option<NotOffered>,
    /// Whose case it is; null if no one has said.
    pub kind: Option<CaseKind>,
}

fn unsealed_people(case: &Case, seal: &Seal) -> Vec<CasePersonEntry> {
    let order_on = seal.up_to(case.id);
    case_people::of(case)
        .into_iter()
        .filter(|it| !it.was_carer_by(order_on))
        .map(Into::into)
        .collect()
}

impl CaseView {
    /// A list has no `retention`, unless it was asked for.
    pub fn new(case: &Case, retention: Option<&Retention>, seal: &Seal) -> Self {
        let (retention, people) = (retention.map(Into::into), unsealed_people(case, seal));
        Self { retention, people, ..Self::from(case) }
    }

    /// Removes the offered operations that the caller's posts or the policy do not allow.
    #[must_use]
    pub fn checked(mut self, case: &Case, offers: &CaseOffers) -> Self {
        if let Err(error) = refuse_only_named(&offers.writer, case, offers.today) {
            let names = ["closeCase", "reopenCase", "undoCaseMerge"];
            self.operations.require(names.map(|name| (name, Err(error.clone()))));
        }
        if offers.writer.rights.has_role(Role::IndependentReviewingOfficer)
            && merged_into(case).is_none()
        {
            // A reviewing officer may record a review on every case that they can read.
            self.operations.add("createCareEvent", Right::CasesRead);
            if asks_as_officer(&offers.writer, case, offers.today) {
                self.operations.add("createAction", Right::FormsWrite);
            }
        }
        if !offers.has_tracker {
            self.operations.refuse("recordTrackerEntry", "The council's policy has no tracker.");
        }
        if let Some(urgent) = &offers.urgent {
            self.operations.require([("recordUrgentDecision", urgent.clone())]);
            self.not_offered = Some(self.operations.not_offered());
        }
        self
    }

    /// The current state of the case, with its retention and its version.
    pub async fn tagged(services: &Services, caller: &Caller, case: &Case) -> Reply<Tagged<Self>> {
        let retention = retention::service::get(services, caller, case).await?;
        let offers = CaseOffers::of_one(services, caller, Some(case)).await;
        Ok(Tagged::with_tag(
            Self::new(case, Some(&retention), &caller.access.seal).checked(case, &offers),
            tag(case, &retention),
        ))
    }

    /// Like [`CaseView::tagged`], with the warnings about the child's records.
    pub(crate) async fn warned(context: &CouncilContext, case: &Case) -> Reply<Tagged<Self>> {
        let mut view = Self::tagged(&context.services, &context.caller, case).await?;
        view.body.warnings = RecordWarning::list(warnings::of_case(context, case.id).await);
        Ok(view)
    }
}

/// The data for checking which operations the cases of one response offer to the caller.
#[derive(Debug, Clone)]
pub struct CaseOffers {
    writer: Caller,
    today: NaiveDate,
    has_tracker: bool,
    /// Whether the caller can decide outside panel; `None` in a list.
    urgent: Option<Result<(), ServiceError>>,
}

impl CaseOffers {
    pub(crate) fn of_list(services: &Services, caller: &Caller) -> Self {
        let today = services.today();
        let policy = services.council(caller).ok().and_then(|it| it.policy().on(today));
        Self {
            writer: acting_with(caller.clone(), Right::CasesWrite),
            today,
            has_tracker: policy.is_some_and(|it| !it.rulebook.trackers.is_empty()),
            urgent: None,
        }
    }

    /// `case` is `None` before its creation.
    pub async fn of_one(services: &Services, caller: &Caller, case: Option<&Case>) -> Self {
        let urgent = Some(decides_urgently(services, caller, case).await);
        Self { urgent, ..Self::of_list(services, caller) }
    }
}

fn operations(case: &Case) -> Operations {
    let (write, is_open) = (Right::CasesWrite, case.status == CaseStatus::Open);
    if merged_into(case).is_some() {
        return Operations::of([("undoCaseMerge", write, true)]);
    }
    Operations::of([
        ("updateCase", write, true),
        ("closeCase", write, is_open),
        ("reopenCase", write, !is_open),
        ("createCareEvent", write, true),
        ("putCaseFact", write, true),
        ("createBooking", Right::PanelBook, is_open),
        ("createAction", Right::ActionsWrite, is_open),
        ("submitForm", Right::FormsWrite, true),
        ("recordTrackerEntry", Right::TrackersWrite, is_open),
        ("createExceptionReport", Right::ExceptionsWrite, is_open),
        ("recordUrgentDecision", Right::PanelRecord, is_open),
        ("setCaseRestriction", Right::AccessManage, true),
    ])
}
