//! The filters that the weekly list, its figures and its changes share.

use chrono::NaiveDate;
use permanence_core::identifier::spellings;
use permanence_core::weekly::{Stage, Window};
use permanence_http::Reply;
use permanence_http::auth::{Authz, scope};
use permanence_http::problem::Problem;

use super::lists::{Entry, Weekly};
use super::reader::Reader;
use super::service::{WeeklyQuestion, has_open, weekly_of_some};
use crate::steps::views::sight_of;

/// Which children a request is about.
#[derive(Default)]
pub(super) struct Children<'a> {
    pub social_worker: &'a [String],
    pub team: &'a [String],
    pub stage: &'a [Stage],
    pub without_worker: bool,
    pub without_team: bool,
    /// Only the children of this caller.
    pub of: Option<&'a Reader>,
}

impl Children<'_> {
    /// Their lists, as the caller may see them.
    pub(super) async fn lists(
        &self,
        who: &Authz<scope::ExceptionsRead>,
        window: Window,
        since: Option<NaiveDate>,
    ) -> Reply<Weekly> {
        if since.is_some_and(|since| since > window.as_of) {
            let message = "`since` must not be after the day of the list.";
            return Err(Problem::bad_query("/since", "out_of_range", message));
        }
        let (social_worker, team) = (spellings(self.social_worker), spellings(self.team));
        let (context, question) =
            (who.context()?, WeeklyQuestion { window, since, social_worker, team });
        let narrows =
            !self.stage.is_empty() || self.without_worker || self.without_team || self.of.is_some();
        let keep = narrows.then_some(|child: &Entry| self.admits(child));
        let mut lists = weekly_of_some(&context, question, keep).await?;
        lists.sight = sight_of(who).await?;
        lists.is_complete = !has_open(&context, who.limits().omitted.clone()).await?;
        Ok(lists)
    }

    fn admits(&self, Entry { case, tracked, .. }: &Entry) -> bool {
        let stage = tracked.progress.as_ref().map(|it| it.stage);
        (self.stage.is_empty() || stage.is_some_and(|it| self.stage.contains(&it)))
            && !(self.without_worker && case.social_worker.is_some())
            && !(self.without_team && case.team.is_some())
            && self.of.is_none_or(|reader| reader.has_child(case))
    }
}
