//! The filters on children that the weekly list, its figures and its changes share.

use itertools::Itertools as _;
use permanence_api_macros::dto;
use permanence_core::identifier::owned_id;
use permanence_core::weekly::Stage;
use permanence_panel::people::names::Names;
use permanence_service::codes::in_sentence;
use permanence_service::{CouncilContext, ServiceError};

use super::lists::Entry;
use super::own_work::OwnWork;

/// Which children a request is about.
#[dto(query)]
pub struct ChildFilters {
    /// Only children of this social worker. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["sw-104"]))]
    pub social_worker: Vec<String>,
    /// Only children of this team. Repeat the parameter for several.
    #[rule(items(0, 50))]
    #[schema(example = json!(["north"]))]
    pub team: Vec<String>,
    /// Only children at this stage. Repeat the parameter for several.
    #[rule(items(0, 20))]
    pub stage: Vec<Stage>,
    /// Only the caller's children: those whose case names them in any post, such as reviewing officer, those for whom they cover
    /// a colleague, and those of the teams that they manage.
    #[serde(default)]
    #[schema(example = false)]
    pub mine: bool,
    /// Only children who have no social worker.
    #[serde(default)]
    #[schema(example = false)]
    pub without_worker: bool,
    /// Only children who have no team.
    #[serde(default)]
    #[schema(example = false)]
    pub without_team: bool,
}

impl ChildFilters {
    /// The test of the filters other than `team` and `social_worker`, which apply before a child is evaluated.
    pub(super) fn test<'a>(
        &'a self,
        reader: Option<&'a OwnWork>,
    ) -> Option<impl Fn(&Entry) -> bool + 'a> {
        let narrows =
            !self.stage.is_empty() || self.without_worker || self.without_team || self.mine;
        narrows.then_some(move |Entry { case, tracked, .. }: &Entry| {
            let stage = tracked.progress.as_ref().map(|it| it.stage);
            (self.stage.is_empty() || stage.is_some_and(|it| self.stage.contains(&it)))
                && !(self.without_worker && case.social_worker.is_some())
                && !(self.without_team && case.team.is_some())
                && (!self.mine || reader.is_some_and(|it| it.has_child(case)))
        })
    }

    /// The children of a download, as words for its heading; `None` for the whole council.
    pub(super) async fn in_words(
        &self,
        context: &CouncilContext,
    ) -> Result<Option<String>, ServiceError> {
        let workers: Vec<String> = self.social_worker.iter().map(owned_id).collect();
        let (caller, sees_all) = (&context.caller.actor.id, context.caller.scope.all);
        let mut people = workers.clone();
        people.extend((self.mine || !sees_all).then(|| caller.clone()));
        let names = match people.is_empty() {
            true => Names::default(),
            false => Names::load(context, [], [], people).await?,
        };
        let name = |id: &String| names.by_reference(id).unwrap_or(id).to_owned();
        let any = |kind: &str, all: Vec<String>| {
            (!all.is_empty()).then(|| format!("{kind} {}", all.join(" or ")))
        };
        let stages = self.stage.iter().map(|it| in_sentence(it.label()));
        let parts = [
            any("team", self.team.clone()),
            self.without_team.then(|| "no team".to_owned()),
            any("social worker", workers.iter().map(name).collect()),
            self.without_worker.then(|| "no social worker".to_owned()),
            any("stage:", stages.collect()),
            self.mine.then(|| format!("children of {}", name(caller))),
            (!sees_all && !self.mine).then(|| format!("cases that {} may see", name(caller))),
        ];
        let words = parts.into_iter().flatten().join(", ");
        Ok((!words.is_empty()).then_some(words))
    }
}
