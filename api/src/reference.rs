//! The core operations, and how the page `/docs/` presents the API: its groups of operations and its guides.
//!
//! The groups are the tags of `/openapi-grouped.json`. Generated clients take their class names from them, so do not rename a group
//! or move an operation.

use permanence_http::{Group, Reference};

macro_rules! guides {
    ($($name:literal),*) => {
        &[
            $(($name, include_str!(concat!("../../docs/", $name, ".md"))),)*
            // The page on upgrading links to the steps in the changelog.
            ("CHANGELOG", include_str!("../../CHANGELOG.md")),
        ]
    };
}

/// Groups and operations are in the order of the work. A group has at most 20 operations.
pub const REFERENCE: Reference = Reference {
    core: "getMe getCouncil listCodes listMembers
        syncCases putExternalPerson listConflicts mergeCases createImport getImport listEvents
        createCase listCases getCase getCaseOverview listOverdueChildren
        createSitting listSittings getSitting getAgenda getNextFreeSitting
        createBooking listBookings getBooking moveBooking withdrawBooking
        submitPaperwork uploadPaperFile downloadPaperFile
        recordLegalAdvice recordAttendance recordRecommendation recordDecision listDecisions getDecision
        draftMinutes listMinutes getMinutes getMinutesPage updateMinutes approveSittingMinutes distributeMinutes
        listTasks getTask getFollowUp completeTask draftLetter getLetterPage",
    samples: include_str!("first_calls.sh"),
    first: Group {
        name: "Start here",
        about: "Send a child, find who needs action, take the child through a sitting, and follow the changes. Each call has a `curl` sample for the sandbox: run them in this order in one shell, with `jq` installed.",
        operations:
            "getCouncil syncCases listOverdueChildren createSitting createBooking submitPaperwork
            recordAttendance getBooking recordDecision listTasks listEvents",
    },
    groups: GROUPS,
    guides: guides![
        "README",
        "how-it-works",
        "install",
        "first-panel",
        "pilot",
        "weekly-list",
        "imports",
        "reports",
        "trend",
        "law",
        "panels",
        "everyday-tasks",
        "rulebook",
        "rulebook-guide",
        "plugins",
        "api",
        "integration",
        "front-ends",
        "sandbox",
        "clients",
        "permissions",
        "data-protection",
        "deployment",
        "operations",
        "restoring",
        "mail",
        "upgrading",
        "performance",
        "commands",
        "codes",
        "sources",
        "life-cycles",
        "rulebook-reference",
        "long-form",
        "plugin-reference"
    ],
};

const GROUPS: &[Group] = &[
    Group {
        name: "Councils",
        about: "Who you are, and each council's policy with its codes and facts.",
        operations: "getMe listCouncils getCouncil listCodes listFacts listClauses getClause listGuidance
            listStatutoryRules",
    },
    Group {
        name: "People",
        about: "Staff and carers, and the members of panels.",
        operations: "createPerson listPeople getPerson updatePerson putExternalPerson getExternalPerson
            appointMember listMembers getMember updateMember",
    },
    Group {
        name: "Imports",
        about: "Returns, extracts and spreadsheets, with a report on each.",
        operations: "createImport getImport listImportIssues listImports undoImport endDataFeed",
    },
    Group {
        name: "Cases",
        about: "One case for each child, by its id here or in your case system.",
        operations: "syncCases createCase putExternalCase listCases searchCases getCase getExternalCase
            getCaseOverview getCaseTimeline updateCase closeCase reopenCase confirmRecords mergeCases undoCaseMerge listConflicts",
    },
    Group {
        name: "Care history",
        about: "Episodes, reviews, plans and other events of a child's care, and the facts that rules read.",
        operations: "createCareEvent listCareEvents getCareEvent updateCareEvent listCaseFacts getCaseFact
            putCaseFact withdrawCaseFact",
    },
    Group {
        name: "Drift",
        about: "The weekly list, findings and due dates, the reports that explain a delay, and trackers.",
        operations: "listOverdueChildren getWeeklyFigures listWeeklyChanges
            listExceptions getExceptionSummary listCheckpoints
            createExceptionReport listExceptionReports getExceptionReport signOffExceptionReport withdrawExceptionReport
            listTrackerSections recordTrackerEntry listTrackerEntries getTrackerEntry updateTrackerEntry
            recordTrackerFeedback transferTrackerEntry",
    },
    Group {
        name: "Sittings",
        about: "The days of a panel, their agendas, and who attended.",
        operations: "createSitting listSittings getSitting updateSitting reinstateSitting listSittingChanges
            getAgenda setAgendaTimes getAgendaPage getSittingPack recordAttendance getHearing recordAttendanceAtItem
            sendApologies withdrawApologies",
    },
    Group {
        name: "Bookings",
        about: "A child's place at a sitting, with the papers and the legal advice for it.",
        operations: "getNextFreeSitting getBookingForm createBooking putExternalBooking listBookings getBooking
            getExternalBooking setBookingCarers moveBooking deferBooking adjournBooking withdrawBooking
            submitPaperwork putExternalPaper getExternalPaper uploadPaperFile downloadPaperFile withdrawPaper
            overridePaperworkRemoval recordLegalAdvice listLegalAdvice",
    },
    Group {
        name: "Forms",
        about: "The forms that a policy requires, and completed ones.",
        operations: "listForms getForm submitForm listFormSubmissions submitCouncilForm
            listCouncilFormSubmissions getFormSubmission updateFormSubmission",
    },
    Group {
        name: "Decisions and minutes",
        about: "What was recommended and decided, and the minutes of a sitting.",
        operations: "recordRecommendation recordDecision getUrgentDecisionForm recordUrgentDecision ratifyUrgentDecision
            listDecisions getDecision getDecisionPage correctDecision withdrawDecision draftMinutes listMinutes getMinutes
            getMinutesPage updateMinutes sendMinutesBack approveSittingMinutes distributeMinutes",
    },
    Group {
        name: "Tasks",
        about: "The to-do list: actions, letters, records, distributions and notices.",
        operations: "listTasks getTask completeTask getFollowUp updateFollowUp createAction approveMinutes
            listCaseStaff escalateFollowUp cancelFollowUp reopenFollowUp",
    },
    Group {
        name: "Letters",
        about: "The letters that follow a decision, and their templates.",
        operations: "draftLetter getLetterPage listLetterTemplates getLetterTemplate
            putLetterTemplate getLetterTemplatePage",
    },
    Group {
        name: "Reports and exports",
        about: "A council's figures, and its data for national data sets.",
        operations: "listReports getReport getReportPage getReportTable getReportChildren getTrend
            getTrendTable exportPermanenceRows exportAdoptions",
    },
    Group {
        name: "Events and calendars",
        about: "Changes for other systems, as a feed or by webhook, and calendars for people.",
        operations: "listEvents createWebhook listWebhooks getWebhook updateWebhook rotateWebhookSecret
            listWebhookDeliveries redeliverWebhook removeWebhook createCalendarFeed getCalendar
            listCalendarFeeds revokeCalendarFeed listMailDeliveries",
    },
    Group {
        name: "Access and audit",
        about: "Restricted cases, the audit log, subject access requests, holds and redactions.",
        operations: "setCaseRestriction getCaseRestriction listRestrictedCases grantCaseAccess takeEmergencyAccess
            listCaseAccess revokeCaseAccess getCaseHistory getCaseAsOf listCaseReaders listAuditEvents verifyAuditChain
            exportCase exportCasePage getExportChoices createHold listHolds releaseHold createRedaction
            listRedactions getRedaction decideRedaction",
    },
    Group {
        name: "Policy questions",
        about: "What a policy says about the facts that you send. Nothing is stored, and no case is needed.",
        operations: "evaluateCheckpoints evaluateExceptions evaluateTracking evaluatePlan evaluateRouting
            evaluateSittings evaluateBooking evaluatePaperwork evaluateQuorum evaluateDecision
            evaluateUrgentDecision evaluateFollowUp evaluateReports evaluateClause compareCouncils",
    },
    Group {
        name: "Service",
        about: "Health of the server, and its API description.",
        operations: "getLiveness getReadiness getGroupedOpenApi getOpenApi getCoreOpenApi getOpenApi30 getSwagger",
    },
];
