//! Caches today's findings on a council's children until their records change.
//!
//! The cases are in small groups, each with its own counts and sort order. A request adds up the groups in its scope and
//! merges their first rows. So a change costs one evaluation and the sorting of one group, for a council of any size. A
//! child is evaluated only when a request needs the result.

pub(crate) mod entry;
pub(crate) mod group;
mod kept;
mod store;

use std::collections::HashMap;
use std::sync::{Arc, OnceLock};

use chrono::{Days, NaiveDate};
use futures_util::{TryStreamExt as _, stream};
use permanence_cases::facts::child::{Child, child_load, children_load};
use permanence_cases::merged::merged_into;
use permanence_cases::store::case_list_by_ids;
use permanence_core::weekly::Window;
use permanence_service::kept::Lock;
use permanence_service::{CouncilContext, ServiceError};
use permanence_store::ids::CaseId;

use crate::weekly::earlier::compare;
use crate::weekly::notes::Carried;
use crate::weekly::outlook::Whom;
use crate::weekly::service::WeeklyQuestion;
use entry::{Entry, entries};
use group::{Group, Place, Sums};
use kept::Caseload;

/// Number of cases evaluated at a time. Other reads of the same thread wait while their records are read.
pub(crate) const BATCH_SIZE: usize = 100;

/// Number of batches that a command evaluates at once. A server leaves its other processors to the other councils.
const BATCHES_OF_COMMAND: usize = 3;

/// The usual distance of the list with which another is compared.
pub(crate) const A_WEEK: Days = Days::new(7);

#[derive(Default)]
struct OfCouncil {
    caseload: Lock<Caseload>,
    /// Held for each batch of a long evaluation, so that two requests share the work and one council takes one thread.
    turn: Lock<()>,
}

/// The cases that one request is about.
pub(crate) struct Selection<'a> {
    context: &'a CouncilContext,
    window: Window,
    since: Option<NaiveDate>,
    pub(crate) groups: Vec<Arc<Group>>,
    /// Only for a command, whose cache serves no other request.
    pub(super) carried: Option<Carried<'a>>,
}

/// Cases with their places.
type Places<'a> = [(&'a CaseId, &'a Place)];

impl<'a> Selection<'a> {
    /// The cases within the caller's scope that are open or of a child. With `has_closed`, also those that were open on a day of the question.
    pub(crate) async fn of(
        context: &'a CouncilContext,
        question: &WeeklyQuestion,
        has_closed: bool,
    ) -> Result<Self, ServiceError> {
        let (scope, window, since) = (&context.caller.scope, question.window, question.since);
        let kept = context.services.kept.of::<OfCouncil>(&context.caller.council);
        let mut caseload = kept.caseload.lock().await;
        caseload.refresh(context).await?;
        let mut groups = caseload.select(scope, question, has_closed);
        let today = caseload.day;
        drop(caseload);
        // Only the usual questions are asked again and again. The results for others last as long as their request.
        let is_today = window == Window { as_of: today, weeks: Window::WEEKS };
        if !is_today || since.is_some_and(|day| Some(day) != today.checked_sub_days(A_WEEK)) {
            for group in &mut groups {
                *group = Group::of(group.places.iter().map(|(id, place)| {
                    let entry = if is_today { Arc::clone(&place.entry) } else { Arc::default() };
                    (*id, Place { entry, ..Place::default() })
                }));
            }
        }
        Ok(Self { context, window, since, groups, carried: None })
    }

    /// One case, open or closed, if it is within the caller's scope.
    pub(crate) async fn of_case(
        context: &'a CouncilContext,
        id: CaseId,
        as_of: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let read = context.work().list(async move |conn, caller| {
            child_load(conn, &caller.council, &caller.scope, id).await
        });
        Self::of_children(context, Vec::from_iter(read.await?), Window { as_of, weeks: 0 }).await
    }

    pub(crate) async fn of_children(
        context: &'a CouncilContext,
        children: Vec<Child>,
        window: Window,
    ) -> Result<Self, ServiceError> {
        let entries = entries(context, children, window, Whom::All, None).await?;
        let places = entries.into_iter().map(|it| {
            (it.case.id, Place { entry: Arc::new(Some(Arc::new(it)).into()), ..Place::default() })
        });
        Ok(Self { context, window, since: None, groups: vec![Group::of(places)], carried: None })
    }

    /// Adds cases regardless of the scope, such as those of adults who have left care.
    pub(super) fn include(&mut self, ids: impl Iterator<Item = CaseId>) {
        let others = ids.filter(|id| self.groups.iter().all(|it| !it.places.contains_key(id)));
        let group = Group::of(others.map(|id| (id, Place::default())));
        self.groups.push(group);
    }

    /// Keeps the children who pass a test that needs their evaluation.
    pub(super) async fn narrow(
        &mut self,
        keep: impl Fn(&Entry) -> bool,
    ) -> Result<(), ServiceError> {
        let places: Vec<_> = self.groups.iter().flat_map(|group| &group.places).collect();
        self.evaluate(&places).await?;
        let kept = places.into_iter().filter(|(_, place)| place.entry().is_some_and(|it| keep(it)));
        self.groups = vec![Group::of(kept.map(|(id, place)| (*id, place.clone())))];
        Ok(())
    }

    /// One of the sums of each group. `add_up` computes those that are missing, after their children are evaluated.
    pub(crate) async fn sums<T>(
        &self,
        sum: fn(&Sums) -> &OnceLock<Arc<T>>,
        add_up: impl Fn(&Group) -> T,
    ) -> Result<Vec<Arc<T>>, ServiceError> {
        let missing = self.groups.iter().filter(|group| sum(&group.sums).get().is_none());
        let places: Vec<_> = missing.flat_map(|group| &group.places).collect();
        self.evaluate(&places).await?;
        let of_group = |group: &Arc<Group>| {
            Arc::clone(sum(&group.sums).get_or_init(|| Arc::new(add_up(group))))
        };
        Ok(self.groups.iter().map(of_group).collect())
    }

    /// Computes what these places lack.
    pub(crate) async fn evaluate(&self, places: &Places<'_>) -> Result<(), ServiceError> {
        let (context, window) = (self.context, self.window);
        let assess = async |some: Vec<(CaseId, Place)>| {
            let ids: Vec<CaseId> = some.iter().map(|(id, _)| *id).collect();
            let read = context.work().list(async move |conn, caller| {
                let mut cases = case_list_by_ids(conn, &caller.council, &ids).await?;
                cases.retain(|case| merged_into(case).is_none());
                children_load(conn, &caller.council, cases).await
            });
            let mut children = read.await?;
            children.retain(|it| !it.is_stated_carer());
            let entries = entries(context, children, window, Whom::Listed, self.carried).await?;
            Ok(entries.into_iter().map(|it| (it.case.id, Some(Arc::new(it)))).collect())
        };
        self.fill(places, |place| &place.entry, assess).await?;
        let Some(day) = self.since else { return Ok(()) };
        let compare = async |some: Vec<(CaseId, Place)>| {
            let entries = some.iter().filter_map(|(_, place)| place.entry().cloned());
            compare(context, entries.collect(), day, window.as_of).await
        };
        self.fill(places, |place| &place.compared, compare).await
    }

    async fn fill<T: Default>(
        &self,
        places: &Places<'_>,
        room: fn(&Place) -> &OnceLock<T>,
        compute: impl AsyncFn(Vec<(CaseId, Place)>) -> Result<HashMap<CaseId, T>, ServiceError>,
    ) -> Result<(), ServiceError> {
        let is_empty = |(_, place): &(&CaseId, &Place)| room(place).get().is_none();
        let gaps: Vec<_> = places.iter().copied().filter(is_empty).collect();
        let kept = self.context.services.kept.of::<OfCouncil>(&self.context.caller.council);
        let is_command = self.context.services.store.is_temporary();
        let takes_turns = !is_command && gaps.len() > BATCH_SIZE;
        let fill_batch = async |some: &Places<'_>| {
            let _turn = if takes_turns { Some(kept.turn.lock().await) } else { None };
            let some: Vec<_> = some.iter().copied().filter(is_empty).collect();
            if some.is_empty() {
                return Ok(());
            }
            let wanted = some.iter().map(|(id, place)| (**id, Place::clone(place)));
            let mut found = compute(wanted.collect()).await?;
            for (id, place) in some {
                room(place).get_or_init(|| found.remove(id).unwrap_or_default());
            }
            Ok(())
        };
        let at_once = if is_command { BATCHES_OF_COMMAND } else { 1 };
        stream::iter(gaps.chunks(BATCH_SIZE).map(Ok))
            .try_for_each_concurrent(at_once, &fill_batch)
            .await
    }
}
