//! Maps the claims of a verified token to a caller.

use std::collections::{BTreeMap, BTreeSet};

use permanence_core::CouncilCode;
use permanence_service::config;
use permanence_service::rights::matrix;
use serde_json::Value;

use super::refusal::{Check, Refusal};
use super::{Principal, Right, Role};

/// The claims that an issuer uses, and the meaning of its role names.
pub(super) struct Claims {
    tenant: Option<String>,
    required_scope: Option<String>,
    councils: Vec<CouncilCode>,
    councils_claim: Option<String>,
    subject: String,
    roles_claim: String,
    roles: BTreeMap<String, Role>,
    teams: Option<String>,
}

impl Claims {
    /// The claims of tokens that are signed with the development key.
    pub(super) fn development() -> Self {
        Self {
            tenant: None,
            required_scope: None,
            councils: Vec::new(),
            councils_claim: Some("councils".to_owned()),
            subject: "sub".to_owned(),
            roles_claim: "roles".to_owned(),
            roles: Role::ALL.iter().map(|role| (role.as_str().to_owned(), *role)).collect(),
            teams: Some("teams".to_owned()),
        }
    }

    pub(super) fn configured(settings: &config::Issuer) -> Self {
        Self {
            tenant: settings.tenant.clone(),
            required_scope: settings.required_scope.clone(),
            councils: settings.councils.clone(),
            councils_claim: settings.councils_claim.clone(),
            subject: settings.subject_claim.clone(),
            roles_claim: settings.roles_claim.clone(),
            roles: settings.roles.clone(),
            teams: settings.teams_claim.clone(),
        }
    }

    /// The caller that these claims describe.
    pub(super) fn principal(&self, issuer: &str, claims: &Value) -> Result<Principal, Refusal> {
        if let Some(tenant) = &self.tenant {
            let found = claims.get("tid").and_then(Value::as_str).unwrap_or_default();
            if found != tenant {
                return Err(Refusal::found(Check::Tenant, found));
            }
        }
        self.check_purpose(claims)?;
        if claims.get("cnf").is_some() {
            return Err(Check::ClientKey.into());
        }
        let subject = claim(claims, &self.subject)
            .and_then(Value::as_str)
            .filter(|subject| !subject.is_empty())
            .ok_or_else(|| Refusal::found(Check::Subject, &self.subject))?;
        let roles: BTreeSet<Role> = texts(claims, &self.roles_claim)
            .iter()
            .filter_map(|name| self.roles.get(name))
            .copied()
            .collect();
        if let Some(claim) = self.left_out(claims, &roles) {
            return Err(Refusal::found(Check::Overage, claim));
        }
        Ok(Principal {
            issuer: issuer.to_owned(),
            subject: subject.to_owned(),
            councils: self.councils_of(claims),
            roles,
            roles_claim: self.roles_claim.clone(),
            teams: self.teams.iter().flat_map(|name| texts(claims, name)).collect(),
        })
    }

    /// Checks that the token was issued for calls to this API, and not for a sign-in or for something else.
    fn check_purpose(&self, claims: &Value) -> Result<(), Refusal> {
        let says = |name, value: &str| {
            claims
                .get(name)
                .and_then(Value::as_str)
                .is_some_and(|it| it.eq_ignore_ascii_case(value))
        };
        if says("typ", "id") || says("token_use", "id") {
            return Err(Refusal::found(Check::Type, "ID"));
        }
        let Some(required) = &self.required_scope else { return Ok(()) };
        let listed = [texts(claims, "scp"), texts(claims, "scope")].concat();
        let scopes: Vec<&str> = listed.iter().flat_map(|list| list.split_whitespace()).collect();
        // A token of Microsoft Entra ID for an application has roles but no scopes. It is recognised by `idtyp`, or by a subject
        // that equals its object id.
        let is_application = says("idtyp", "app")
            || claims
                .get("oid")
                .is_some_and(|oid| oid.is_string() && claims.get("sub") == Some(oid));
        if scopes.contains(&required.as_str()) || (scopes.is_empty() && is_application) {
            return Ok(());
        }
        Err(Refusal::found(Check::Scope, &scopes.join(",")))
    }

    /// A claim that the caller's access depends on, if the issuer left it out because the caller is in too many groups.
    ///
    /// Without this check such a caller would see an empty caseload instead of an error.
    fn left_out(&self, claims: &Value, roles: &BTreeSet<Role>) -> Option<&str> {
        let is_left_out = |name: &&str| claim(claims, name).is_none() && has_overage(claims, name);
        let needed = [
            Some(self.roles_claim.as_str()),
            self.councils_claim.as_deref(),
            self.teams.as_deref().filter(|_| roles.is_empty() || roles.iter().any(sees_teams)),
        ];
        // If Entra ID is set to issue groups as roles, it still reports too many of them under the name `groups`.
        let as_roles = roles.is_empty() && has_overage(claims, "groups");
        let found = needed.into_iter().flatten().find(is_left_out);
        found.or_else(|| as_roles.then_some(self.roles_claim.as_str()))
    }

    fn councils_of(&self, claims: &Value) -> BTreeSet<CouncilCode> {
        let Some(claim) = &self.councils_claim else {
            return self.councils.iter().cloned().collect();
        };
        let said = texts(claims, claim).into_iter().filter_map(|code| CouncilCode::new(code).ok());
        said.filter(|code| self.councils.is_empty() || self.councils.contains(code)).collect()
    }
}

/// Whether Microsoft Entra ID left this claim out: `_claim_names` lists such claims, and `hasgroups` replaces the groups.
fn has_overage(claims: &Value, claim: &str) -> bool {
    let named = claims.get("_claim_names").is_some_and(|names| names.get(claim).is_some());
    named || (claim == "groups" && claims.get("hasgroups").is_some())
}

/// Whether the cases that this role may see depend on the caller's teams.
fn sees_teams(role: &Role) -> bool {
    Right::ALL.iter().any(|right| matrix::reach(*role, *right).teams)
}

/// A claim with a text or a list of texts.
pub(super) fn texts(claims: &Value, name: &str) -> Vec<String> {
    match claim(claims, name) {
        Some(Value::String(one)) => vec![one.clone()],
        Some(Value::Array(many)) => {
            many.iter().filter_map(Value::as_str).map(str::to_owned).collect()
        }
        _ => Vec::new(),
    }
}

/// The claim with this name. If there is none, `a.b` names the member `b` of the claim `a`.
///
/// Keycloak nests roles like this, and the names themselves can contain dots too.
fn claim<'a>(claims: &'a Value, name: &str) -> Option<&'a Value> {
    claims.get(name).or_else(|| {
        name.match_indices('.').find_map(|(at, _)| {
            let (outer, inner) = name.split_at_checked(at)?;
            claim(claims.get(outer)?, inner.strip_prefix('.')?)
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_claim_is_found_by_its_name_or_its_path() {
        let claims = json!({
            "roles": "one",
            "https://example.org/roles": ["two"],
            "resource_access": {"permanence.test": {"roles": ["three", "four", 5]}},
        });
        assert_eq!(texts(&claims, "roles"), ["one"]);
        assert_eq!(texts(&claims, "https://example.org/roles"), ["two"]);
        assert_eq!(texts(&claims, "resource_access.permanence.test.roles"), ["three", "four"]);
        for absent in ["", ".", "roles.one", "resource_access", "resource_access.other.roles"] {
            assert!(texts(&claims, absent).is_empty(), "{absent}");
        }
    }
}
