//! Warns if a grant of access or an exclusion will not work as intended, for example because the person has left or
//! has no role that covers the case.
//!
//! Roles come from tokens, so the server is certain only of the roles that a person has used.

use chrono::NaiveDate;
use permanence_core::CouncilCode;
use permanence_service::ServiceError;
use permanence_service::access::store_claims::claims_on_cases;
use permanence_service::case_people;
use permanence_service::rights::{Reach, Right, Role, reach};
use permanence_store::{Conn, StoreError};

use super::record::CaseAccess;
use crate::record::Case;
use crate::store_users::{roles_used, staff_get};
use crate::views_warnings::RecordWarning;

const LEND: &str = "If they need the case, lend it to them instead, or first name them on it.";

pub(super) enum AccessEffect {
    AsMeant,
    Doubtful(RecordWarning),
    /// The access certainly opens nothing.
    None(RecordWarning),
}

impl AccessEffect {
    pub(super) async fn of(
        conn: &mut Conn,
        council: &CouncilCode,
        case: &Case,
        access: &CaseAccess,
        today: NaiveDate,
    ) -> Result<Self, StoreError> {
        let person = &access.person;
        let is_named = case_people::of(case).iter().any(|it| it.staff() == Some(person));
        if access.excluded {
            let now = case_people::on_day(case_people::of(case), today);
            let post = now.iter().find(|it| it.staff() == Some(person));
            return Ok(post.map_or(Self::AsMeant, |it| holds_post(it.role.as_str())));
        }
        let record = staff_get(conn, council, person).await?;
        if record.as_ref().and_then(|it| it.left_on).is_some_and(|last| last < today) {
            let (message, next_step) = (
                "This person has left, so they can open no case.",
                "If they are back, correct their record first.",
            );
            return Ok(Self::None(RecordWarning::new("has_left", message, next_step)));
        }
        let is_loan = access.loan.is_some();
        if !is_loan && !case.restricted {
            return Ok(doubtful(
                "The case is not restricted, so this changes nothing until it is.",
                LEND,
            ));
        }
        let used = roles_used(conn, council, person).await?;
        let roles = used.iter().chain(record.iter().flat_map(|it| &it.roles));
        let covers = roles.fold(Reach::NONE, |all, role| all.and(reach(*role, Right::CasesRead)));
        let is_of_team = case.team.is_some() && record.is_some_and(|it| it.team == case.team);
        // For a panel member, the access takes effect once their sitting hears the child.
        if (is_loan && !covers.is_none())
            || (!is_loan && is_named)
            || covers.council
            || covers.sittings
            || (covers.teams && is_of_team)
        {
            return Ok(Self::AsMeant);
        }
        let claims = claims_on_cases(conn, council, &[case.id], today).await?;
        if !is_loan && claims.iter().any(|it| it.person == *person && !it.is_cover) {
            return Ok(Self::AsMeant);
        }
        Ok(outside_scope(covers, !used.is_empty()))
    }

    pub(super) fn warning(self) -> Option<RecordWarning> {
        match self {
            Self::AsMeant => None,
            Self::Doubtful(warning) | Self::None(warning) => Some(warning),
        }
    }

    /// The warning for new access, or an error if the access certainly opens nothing.
    pub(super) fn accepted(self) -> Result<Option<RecordWarning>, ServiceError> {
        match self {
            Self::None(it) => Err(ServiceError::invalid("/person", it.code.clone(), it.text())),
            other => Ok(other.warning()),
        }
    }
}

fn outside_scope(covers: Reach, has_worked: bool) -> AccessEffect {
    if covers.teams {
        doubtful(
            "This manager is not on record in the child's team. The access works only if they manage it.",
            LEND,
        )
    } else if covers.own && has_worked {
        let message = "This person sees only their own children, so the access opens nothing.";
        AccessEffect::None(RecordWarning::new("opens_nothing", message, LEND))
    } else if covers.own {
        doubtful(
            "This person is on record as a social worker, and the child is not theirs. The access probably opens nothing.",
            LEND,
        )
    } else {
        doubtful(
            "This person is not known to have a role that can read cases. The access works only if they sign in with one that covers the child.",
            "Check their user id and their role.",
        )
    }
}

fn holds_post(role: &str) -> AccessEffect {
    let post = match Role::parse(role) {
        Some(Role::IndependentReviewingOfficer) => "is the child's reviewing officer",
        Some(Role::SocialWorker) => "is the child's social worker",
        Some(Role::TeamManager) => "is the child's manager",
        _ => "works with the child",
    };
    let message = format!("This person {post}, and cannot do that work while they are excluded.");
    AccessEffect::Doubtful(RecordWarning::new(
        "named_on_case",
        message,
        "Name someone else in their place.",
    ))
}

fn doubtful(message: &str, next_step: &str) -> AccessEffect {
    AccessEffect::Doubtful(RecordWarning::new("access_in_doubt", message, next_step))
}
