//! The mapping of a request, as the API describes it.

use permanence_api_macros::dto;
use serde_json::{Map, Value};

/// Kind of table, with its columns. Allocations, facts, decisions and tasks may also have `dateOfBirth`, which is compared with
/// the case.
#[dto(code)]
pub enum ImportTable {
    /// People: `userId` (the `sub` claim of their tokens) and `name`; optional `email`, `phone`, `team`, `leftOn`, `roles` (the
    /// person's posts, as codes or labels) and `registrationNumber`.
    Staff,
    /// The worker and team of a case: `reference`; optional `socialWorker` (user id, email address or name of a person), `team`,
    /// `startedOn`, `endedOn`, the child's `givenName` and `familyName`, and the people of the case: `teamManager`,
    /// `reviewingOfficer`, `lawyer`, `familyFinder`, `supervisingSocialWorker` and `carers`.
    Allocations,
    /// Facts about children: `reference`, `fact` and `value`; optional `note`.
    Facts,
    /// Past decisions, stored as history: `reference`, `decidedOn` and `outcome`; optional `id`, `requestType`, `panel`,
    /// `option`, `rationale`, `decidedBy` and `reviewOn`.
    Decisions,
    /// Tasks on cases: `reference` and `description`; optional `id`, `owner` (a person), `responsibleRole`, `dueOn`, `status`
    /// (`open`, `completed` or `cancelled`) and `completedOn`.
    Actions,
    /// Annex A list 8. In this and the following tables, the columns are their standard headings.
    #[serde(rename = "annex_a_list_8")]
    AnnexAList8,
    /// Annex A list 10.
    #[serde(rename = "annex_a_list_10")]
    AnnexAList10,
    /// SSDA903: the children.
    Header,
    /// SSDA903: episodes of care.
    Episodes,
    /// SSDA903: statutory reviews.
    Reviews,
    /// SSDA903: children who seek asylum.
    Uasc,
    /// SSDA903: adoptions.
    Ad1,
    /// SSDA903: decisions to place for adoption.
    PlacedForAdoption,
    /// SSDA903: earlier permanence.
    PreviousPermanence,
    /// SSDA903: missing periods.
    Missing,
    /// SSDA903: social workers.
    SocialWorkers,
    /// SSDA903: deprivations of liberty.
    LibertyOrders,
    /// SSD: the children.
    SsdPerson,
    /// SSD: episodes of care.
    SsdClaEpisodes,
    /// SSD: legal statuses.
    SsdLegalStatus,
    /// SSD: placements.
    SsdClaPlacement,
    /// SSD: statutory reviews.
    SsdClaReviews,
    /// SSD: steps to an order.
    SsdPermanence,
    /// SSD: care plans.
    SsdClaCarePlan,
    /// SSD: earlier permanence.
    SsdClaPreviousPermanence,
    /// SSD: missing periods.
    SsdMissing,
    /// SSD: professionals.
    SsdInvolvements,
    /// SSD: assessments.
    SsdCinAssessments,
    /// SSD: families.
    SsdFamily,
}

/// How one kind of table is read from a sheet. Several entries may name the same sheet.
#[dto(both)]
pub struct TableMapping {
    /// Kind of table.
    pub table: ImportTable,
    /// Name of the file. Default: every file with the headings.
    #[rule(len(1, 1000))]
    #[schema(example = "tracker.xlsx")]
    pub file: Option<String>,
    /// Name of the sheet in a workbook. Default: every sheet with the headings.
    #[rule(len(1, 1000))]
    #[schema(example = "Tracker")]
    pub sheet: Option<String>,
    /// The heading of each column, such as `{"reference": "Child ID"}`. `Date#2` is the second column with the heading `Date`.
    #[schema(value_type = Object, example = json!({"reference": "Child ID", "socialWorker": "SW"}))]
    pub columns: Map<String, Value>,
    /// Values that are the same in every row, such as `{"team": "north"}`.
    #[schema(value_type = Option<Object>, example = json!({"team": "north"}))]
    pub fixed: Option<Map<String, Value>>,
    /// Translations of the sheet's own words for each column, such as `{"socialWorker": {"Unallocated": "none"}}`.
    #[schema(value_type = Option<Object>, example = json!({"socialWorker": {"Unallocated": "none"}}))]
    pub values: Option<Map<String, Value>>,
}
