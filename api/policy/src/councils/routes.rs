//! The councils on this server, with their panels. Permission: `policy.read`.

use std::sync::Arc;

use chrono::NaiveDate;
use permanence_api_macros::{dto, op};
use permanence_core::rulebook;
use permanence_core::rulebook::Policy;
use permanence_host::plugins::{Council, PluginIdentity};
use permanence_http::app::State;
use permanence_http::auth::{Authz, Permitted, scope};
use permanence_http::problem::Problem;
use permanence_http::{ETag, Listing, Query, Reply, Routes, Tagged};
use permanence_service::rules;
use serde_json::Value;

use super::views_page::{CouncilPage, CouncilSummary};
use crate::evaluations::service as evaluations;

pub fn configure(routes: &mut Routes) {
    routes.add(list_councils).add(get_council);
}

/// Paging of the list of councils.
#[dto(query, paged)]
pub struct ListCouncils {}

/// Selects a version of the council's rules.
#[dto(query)]
pub struct GetCouncil {
    /// SHA-256 of the rules, such as the `pluginDigest` of a decision; defaults to the rules in use. With it, the response also
    /// has `rulebook`.
    #[rule(len(64, 64))]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    pub sha256: Option<String>,
}

/// A council.
#[dto]
pub struct CouncilView {
    /// Council code, as used in paths.
    #[rule(len(1, 80))]
    #[schema(example = "anytown")]
    pub code: String,
    /// Name.
    #[rule(len(1, 200))]
    #[schema(example = "Anytown Council")]
    pub name: String,
    /// Government Statistical Service (GSS) code.
    #[rule(len(1, 9))]
    #[schema(example = "E06000999")]
    pub gss: String,
    /// The edition of the council's policy in force today.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub current_edition: String,
    /// All editions, oldest first.
    #[rule(items(1, 100))]
    pub editions: Vec<EditionView>,
    /// The panels of the edition in force today.
    #[rule(items(0, 50))]
    pub panels: Vec<PanelView>,
    /// Topics that the policy does not cover.
    #[rule(items(0, 200))]
    #[schema(example = json!(["quorum"]))]
    pub silent: Vec<String>,
    /// Whether that edition has a tracker.
    #[schema(example = true)]
    pub has_trackers: bool,
    /// The rulebook or plugin that provides the policy.
    pub plugin: PluginView,
    /// Only with the parameter `sha256`: every clause and rule of every edition, as in a built rulebook file.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    #[schema(value_type = Option<Object>)]
    pub rulebook: Option<Value>,
}

/// An edition of a policy.
#[dto(from(edition: &rulebook::Edition))]
pub struct EditionView {
    /// Id.
    #[rule(len(1, 80))]
    #[schema(example = "1")]
    pub id: String,
    /// Title of the policy document.
    #[rule(len(1, 500))]
    #[schema(example = "Permanence policy")]
    pub title: String,
    /// First day in force; null if the edition also covers all earlier dates.
    #[value(edition.effective_from)]
    pub effective_from_on: Option<NaiveDate>,
    /// Last day in force; null if it has no end date.
    #[value(edition.effective_to)]
    pub effective_to_on: Option<NaiveDate>,
    /// Date of publication, as precisely as it is known.
    #[rule(len(1, 80))]
    #[schema(example = "2025-04")]
    pub published: Option<String>,
}

/// A panel.
#[dto(from(panel: &rulebook::Panel, policy: &Policy))]
pub struct PanelView {
    /// Code.
    #[rule(len(1, 80))]
    #[schema(example = "permanence_panel")]
    pub code: String,
    /// Display name.
    #[rule(len(1, 200))]
    #[schema(example = "Permanence panel")]
    #[value(policy.dictionary().vocabulary().label(&panel.code))]
    pub label: String,
    /// Types of request that the panel considers.
    #[rule(items(0, 100))]
    #[schema(example = json!(["permanence_plan"]))]
    pub request_types: Vec<String>,
    /// Roles that have a post on the panel, codes of the list `roles`; empty if the policy names none.
    #[rule(items(0, 100))]
    #[schema(example = json!(["head_of_service", "iro_manager"]))]
    #[value(panel.members.iter().map(|post| post.role.to_string()).collect())]
    pub posts: Vec<String>,
    /// Roles that can chair, in order of preference, unless a session names its own; empty if the policy names none.
    #[rule(items(0, 20))]
    #[schema(example = json!(["head_of_service"]))]
    pub chair: Vec<String>,
    /// Sessions of a sitting; empty if sittings are not divided.
    #[rule(items(0, 50))]
    pub sessions: Vec<PanelSessionView>,
    /// Clauses that set the dates of sittings.
    #[rule(items(0, 50))]
    #[schema(example = json!(["ANY-FREQUENCY-01"]))]
    pub clauses: Vec<String>,
}

/// A session of a sitting.
#[dto(from(session: &rulebook::Session))]
pub struct PanelSessionView {
    /// Code.
    #[rule(len(1, 80))]
    #[schema(example = "session_1")]
    pub code: String,
    /// Types of request that the session considers.
    #[rule(items(0, 100))]
    #[schema(example = json!(["permanence_plan"]))]
    pub request_types: Vec<String>,
    /// Roles that can chair the session, in order of preference.
    #[rule(items(0, 20))]
    #[schema(example = json!(["head_of_service"]))]
    pub chair: Vec<String>,
    /// Length of a slot in minutes; null if the policy does not set it.
    pub slot_minutes: Option<i32>,
}

/// The rulebook or plugin that provides a policy. It is stored with every decision that the policy assesses.
#[dto(from(plugin: &PluginIdentity))]
pub struct PluginView {
    /// Name of the plugin; for a rulebook file, the code of the council and `.rulebook`.
    #[rule(len(1, 200))]
    #[schema(example = "permanence-council-anytown")]
    #[value(plugin.id.clone())]
    pub name: String,
    /// Version of the plugin; for a rulebook file, the id of its last edition.
    #[rule(len(1, 80))]
    #[schema(example = "0.1.0")]
    pub version: String,
    /// SHA-256 of the library or the rulebook file.
    #[rule(len(64, 64))]
    #[schema(example = "9f86d081884c7d659a2feaa0c55ad015a3bf4f1b2b0b822cd15d6c15b0f00a08")]
    #[value(plugin.digest.to_string())]
    pub sha256: String,
}

/// List councils
///
/// Returns the councils on this server that the caller has access to, sorted by code. `missing` lists those whose rulebook or
/// plugin could not be loaded.
#[op(get "/v1/councils", tag = "Councils")]
async fn list_councils(
    who: Permitted<scope::PolicyRead>,
    query: Query<ListCouncils>,
    listing: Listing,
    state: State,
) -> Reply<CouncilPage> {
    let after: Option<String> = listing.after(&query.0)?;
    let today = state.clock.today();
    let mine = state.councils.iter().filter(|council| who.councils.contains(council.code()));
    let rest =
        mine.filter(|council| after.as_deref().is_none_or(|after| council.code().as_str() > after));
    let policies = rest.map(|council| council.policy());
    let views = policies.map(|policy| CouncilSummary::new(&policy.council, policy.on(today)));
    let page = listing.keyed(views, query.limit, |view| view.code.clone())?;
    let missing = state.councils.not_loaded().filter(|code| who.councils.contains(*code));
    Ok(CouncilPage::new(page, missing.map(ToString::to_string).collect()))
}

/// Get a council
///
/// Returns the council, its panels, the editions of its policy, and the rulebook or plugin that provides them. To read the rules
/// that assessed a past decision, pass the decision's `judgedBy.pluginDigest` as `sha256`.
///
/// The audit log has the event `activateRulebook` for each rulebook that has been in use. Rules that were replaced before
/// database format 13 were not stored.
#[op(get "/v1/councils/{council}", tag = "Councils")]
async fn get_council(
    who: Authz<scope::PolicyRead>,
    query: Query<GetCouncil>,
) -> Reply<Tagged<CouncilView>> {
    let council = council_at(&who, query.sha256.as_deref()).await?;
    let policy = evaluations::edition(&council, None, who.services().today())?;
    let etag = ETag::named(&format!("{}-{}", council.plugin().digest, policy.rulebook.edition.id));
    let rulebook = query.sha256.as_ref().map(|_| serde_json::from_str(council.document()));
    let rulebook = rulebook.transpose().map_err(Problem::internal)?;
    Ok(Tagged::with_tag(CouncilView { rulebook, ..CouncilView::of(&council, policy) }, etag))
}

/// The caller's council with the rules of this digest, by default those in service.
pub(crate) async fn council_at(
    who: &Authz<scope::PolicyRead>,
    sha256: Option<&str>,
) -> Reply<Arc<Council>> {
    let Some(sha256) = sha256 else {
        return Ok(Arc::clone(evaluations::council(&who.services().councils, who.council())?));
    };
    let found = match sha256.parse() {
        Ok(digest) => rules::council_at(who.services(), who.council(), digest).await?,
        Err(_) => None,
    };
    let message = "No rules of this council are kept under this SHA-256.";
    found.ok_or_else(|| Problem::bad_query("/sha256", "unknown_digest", message))
}

impl CouncilView {
    fn of(council: &Council, policy: &Policy) -> Self {
        let editions = council.policy().editions().iter();
        let panels = policy.rulebook.panels.iter();
        Self {
            code: policy.council.code.to_string(),
            name: policy.council.name.clone(),
            gss: policy.council.gss.clone(),
            current_edition: policy.rulebook.edition.id.clone(),
            editions: editions.map(|policy| EditionView::from(&policy.rulebook.edition)).collect(),
            panels: panels.map(|panel| PanelView::new(panel, policy)).collect(),
            silent: policy.rulebook.silent.iter().map(|silence| silence.topic.clone()).collect(),
            has_trackers: !policy.rulebook.trackers.is_empty(),
            plugin: council.plugin().into(),
            rulebook: None,
        }
    }
}
