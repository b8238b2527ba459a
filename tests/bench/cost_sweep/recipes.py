"""Says how requests differ from the examples in the API description, so that they fit Derby's rulebook and the council's records.

An operation without an entry is sent as its example. An id in an example is replaced by the value of the same name, such as `caseId`.
A text that begins with `$` is such a value too. `records.py` gets each value by the requests in `SOURCES`.
"""

from dataclasses import dataclass, field

from .description import Json

CHAIR_POST = "head_of_service_specialist_services"
MATCH = "permanent_fostering_match"
PAPERS = ["updated_single_assessment", "child_chronology", "last_statutory_review_minutes", "agency_ssw_report"]
SUPPORT = "special_guardianship_support"
FACT = "specialGuardianshipOrderOn"

# Operations that are not called, each with the reason.
EXCUSED = {
    "ratifyUrgentDecision": "Derby's decisions outside panel need no ratification",
    "recordRecommendation": "Derby's panel decides every request itself",
    "submitCouncilForm": "Derby has no form about the whole council",
}


@dataclass(frozen=True)
class Recipe:
    parameters: Json = field(default_factory=dict)
    # Members that replace those of the example.
    body: Json = field(default_factory=dict)
    # Values of `SOURCES` whose requests must have been sent before.
    after: tuple[str, ...] = ()


@dataclass(frozen=True)
class Source:
    """The request whose response has a value. Its recipe is applied on top of the operation's own."""

    operation: str
    recipe: Recipe = Recipe()
    # Where the value is in the response; `None` if only the request's effect is needed.
    pointer: str | None = "id"
    caller: str | None = None


ON_HEARD_BOOKING = Recipe({"bookingId": "$heardBookingId"}, after=("attendance",))
ON_PAST_SITTING = Recipe({"sittingId": "$pastSittingId"})
BOOKING: Json = {"carers": ["Robin Heath"], "papers": PAPERS}
EPISODE: Json = {"kind": "episode", "startedOn": "2024-09-02", "details": {"start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR1"}}
DECISION: Json = {"outcome": "approved", "rationale": "The plan meets the child's needs."}
ATTENDANCE: Json = {
    "chair": CHAIR_POST,
    "present": [{"role": CHAIR_POST, "capacity": "member", "personRef": "chair"}, {"role": "social_worker", "capacity": "presenter"}],
}

RECIPES: dict[str, Recipe] = {
    # Cases
    "createCase": Recipe(body={"reference": "$unique", "familyName": "$unique", "socialWorker": "$worker", "team": "$team", "externalRefs": []}),
    "updateCase": Recipe(body={"team": "$team", "givenName": "Linnet"}),
    "searchCases": Recipe(body={"givenName": None, "familyName": None, "dateOfBirth": None, "reference": "$reference"}),
    "createCareEvent": Recipe(body={"kind": "review", "startedOn": "2024-09-20", "details": {}}),
    "confirmRecords": Recipe(body={"code": "reviews_within_a_week"}, after=("careEventId", "secondReview")),
    "reopenCase": Recipe(after=("closure",)),
    "undoCaseMerge": Recipe({"caseId": "$duplicateId"}, after=("merge",)),
    "getCaseFact": Recipe({"fact": FACT}, after=("enteredFact",)),
    "putCaseFact": Recipe({"fact": FACT}),
    "withdrawCaseFact": Recipe({"fact": FACT}, after=("enteredFact",)),
    "getBookingForm": Recipe({"requestType": MATCH}),
    "getUrgentDecisionForm": Recipe({"requestType": SUPPORT}),
    # Access and retention
    "grantCaseAccess": Recipe(body={"person": "$colleague"}, after=("restriction",)),
    "setCaseRestriction": Recipe(body={"restricted": True, "people": ["$worker", "head"]}),
    "takeEmergencyAccess": Recipe(body={"reference": "$reference"}, after=("reference", "restrictionToHead")),
    "createRedaction": Recipe(after=("textToRedact",)),
    # Other systems
    "getExternalCase": Recipe({"externalId": "$externalId"}, after=("externalCase",)),
    "putExternalCase": Recipe({"externalId": "$externalId"}, {"reference": "$reference"}),
    "getExternalBooking": Recipe({"externalId": "$externalId"}, after=("externalBooking",)),
    "putExternalBooking": Recipe({"externalId": "$externalId"}, {"caseId": "$newCaseId", "sittingId": "$comingSittingId"}),
    "getExternalPaper": Recipe({"externalId": "$externalId"}, after=("externalPaper",)),
    "putExternalPaper": Recipe({"externalId": "$externalId"}, {"externalRefs": [], "bookingId": "$newBookingId"}),
    "getExternalPerson": Recipe({"externalId": "$externalId"}, after=("externalPerson",)),
    "putExternalPerson": Recipe({"externalId": "$externalId"}, {"reference": "$externalId"}),
    "createWebhook": Recipe(body={"url": "$receiver"}),
    "getCalendar": Recipe({"calendarKey": "$calendarKey"}),
    # People
    "createPerson": Recipe(body={"reference": "$unique", "team": "$team"}),
    "updatePerson": Recipe(body={"team": "$team", "note": "Works on three days."}),
    "appointMember": Recipe(body={"personRef": "$colleague"}),
    "updateMember": Recipe(body={"personRef": "$colleague"}),
    # Sittings and bookings
    "createSitting": Recipe(body={"heldOn": "$freeFutureDay", "startTime": "09:30", "reason": "An extra one."}),
    "updateSitting": Recipe(body={"location": "$unique"}),
    "reinstateSitting": Recipe({"sittingId": "$newSittingId"}, after=("cancellation",)),
    "recordAttendance": Recipe(ON_PAST_SITTING.parameters, ATTENDANCE, after=("heardBookingId",)),
    "setAgendaTimes": Recipe({"sittingId": "$newSittingId"}, {"entries": [{"bookingId": "$loneBookingId", "slotStartTime": "10:00"}]}),
    "sendApologies": Recipe({"sittingId": "$newSittingId"}),
    "withdrawApologies": Recipe({"sittingId": "$newSittingId"}, after=("apologies",)),
    "getNextFreeSitting": Recipe({"requestType": MATCH}),
    "createBooking": Recipe(body=BOOKING),
    "moveBooking": Recipe(body={"sittingId": "$newSittingId"}),
    "setBookingCarers": Recipe(body={"carers": ["Jo Heath"]}),
    "submitPaperwork": Recipe(body={"externalRefs": []}),
    "downloadPaperFile": Recipe({"paperId": "$newPaperId"}, after=("paperFile",)),
    "overridePaperworkRemoval": Recipe({"bookingId": "$lateBookingId"}),
    # Decisions and minutes
    "adjournBooking": ON_HEARD_BOOKING,
    "recordAttendanceAtItem": ON_HEARD_BOOKING,
    "recordDecision": ON_HEARD_BOOKING,
    "correctDecision": Recipe(body={"decision": {**DECISION, "rationale": "The carers meet the child's needs."}}),
    "recordUrgentDecision": Recipe(body={**DECISION, "requestType": SUPPORT, "decidedBy": "head_of_service"}),
    "draftMinutes": Recipe(ON_PAST_SITTING.parameters, after=("decisionId",)),
    "distributeMinutes": Recipe(after=("approval",)),
    "sendMinutesBack": Recipe(after=("sendingToChair",)),
    # Tasks, findings and rules
    "createAction": Recipe(body={"assigneeRef": "$worker"}),
    "updateFollowUp": Recipe(body={"assigneeRef": "$worker"}),
    "reopenFollowUp": Recipe(after=("completion",)),
    "getClause": Recipe({"clauseId": "DER-PRINCIPLE-03"}),
    "evaluateClause": Recipe({"clauseId": "DER-PRINCIPLE-03"}),
}

SOURCES: dict[str, Source] = {
    # Cases
    "emptyCaseId": Source("createCase"),
    "newCaseId": Source("createCareEvent", Recipe({"caseId": "$emptyCaseId"}, EPISODE), "caseId"),
    "caseId": Source("getCase", Recipe({"caseId": "$newCaseId"})),
    "reference": Source("getCase", pointer="reference"),
    "duplicateId": Source("createCase"),
    "careEventId": Source("createCareEvent"),
    "secondReview": Source("createCareEvent", Recipe(body={"startedOn": "2024-09-23"})),
    "closure": Source("closeCase", pointer=None),
    "merge": Source("mergeCases", pointer=None),
    "enteredFact": Source("putCaseFact", pointer=None),
    "submissionId": Source("submitForm"),
    "entryId": Source("recordTrackerEntry"),
    "reportId": Source("createExceptionReport", Recipe({"caseId": "$newCaseId"}), caller="worker"),
    # Access and retention
    "restriction": Source("setCaseRestriction", pointer=None),
    "restrictionToHead": Source("setCaseRestriction", Recipe(body={"people": ["head"]}), None),
    "accessId": Source("grantCaseAccess"),
    "holdId": Source("createHold"),
    "textToRedact": Source("createAction", Recipe(body={"description": "Her aunt spoke of the move."})),
    "redactionId": Source("createRedaction", caller="officer"),
    # Other systems
    "externalCase": Source("putExternalCase", pointer=None),
    "externalBooking": Source("putExternalBooking", pointer=None),
    "externalPaper": Source("putExternalPaper", pointer=None),
    "externalPerson": Source("putExternalPerson", pointer=None),
    "importId": Source("createImport", Recipe(body={"dryRun": False, "kind": "tables", "files": [{"name": "staff.csv", "content": "$staffFile"}]})),
    "webhookId": Source("createWebhook", caller="head"),
    "feedId": Source("createCalendarFeed"),
    "calendarPath": Source("createCalendarFeed", pointer="path"),
    # People
    "personId": Source("createPerson"),
    "colleague": Source("createPerson", pointer="reference"),
    "memberId": Source("appointMember"),
    # Sittings and bookings
    "newSittingId": Source("createSitting", pointer="made/0/id"),
    "pastSittingId": Source("createSitting", Recipe(body={"heldOn": "$freePastDay"}), "made/0/id"),
    "cancellation": Source("updateSitting", Recipe({"sittingId": "$newSittingId"}, {"status": "cancelled", "reason": "The room is flooded."}), None),
    "apologies": Source("sendApologies", pointer=None, caller="chair"),
    "bookingId": Source("createBooking"),
    "newBookingId": Source("createBooking", Recipe(body={"caseId": "$newCaseId", "sittingId": "$comingSittingId"})),
    "loneBookingId": Source("createBooking", Recipe(body={"sittingId": "$newSittingId"})),
    # Derby removes a booking whose papers are late, and the chair lets it return.
    "lateBookingId": Source("createBooking", Recipe(body={"sittingId": "$pastSittingId"})),
    "heardBookingId": Source("overridePaperworkRemoval"),
    "attendance": Source("recordAttendance", pointer=None),
    "paperId": Source("getBooking", pointer="papers/0/id"),
    "newPaperId": Source("getBooking", Recipe({"bookingId": "$newBookingId"}), "papers/0/id"),
    "paperFile": Source("uploadPaperFile", Recipe({"paperId": "$newPaperId"}), None),
    # Decisions and minutes
    "decisionId": Source("recordDecision", caller="chair"),
    "letterId": Source("listTasks", Recipe({"decisionId": "$decisionId", "kind": "letter"}), "items/0/id"),
    "recordId": Source("listTasks", Recipe({"sittingId": "$pastSittingId", "kind": "record", "code": "minutes"}, after=("decisionId",)), "items/0/id"),
    "minutesId": Source("draftMinutes"),
    "sendingToChair": Source("completeTask", Recipe({"followUpId": "$recordId"}, after=("minutesId",)), None),
    "approval": Source("approveSittingMinutes", pointer=None, caller="chair"),
    # Tasks
    "followUpId": Source("createAction"),
    "completion": Source("completeTask", pointer=None, caller="worker"),
}
