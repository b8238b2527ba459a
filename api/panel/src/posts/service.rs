//! [`Posts`] answers which posts of the council's policy the caller holds on a day, and whether they may act for one that they do not hold.
//! `holders.rs` has the rules on who holds a post.

use std::collections::BTreeSet;

use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_cases::posts::{chairs_of, records_for_others};
use permanence_cases::record::Case;
use permanence_core::Code;
use permanence_core::contract::code::PANEL_CHAIR;
use permanence_core::panel::Recorder;
use permanence_core::rulebook::Policy;
use permanence_service::access::chairs::{ChairPosts, means_the_chair};
use permanence_service::access::cover::Cover;
use permanence_service::rights::{Right, Role, reach};
use permanence_service::{CouncilContext, ServiceError};

use super::chair::Chair;
use super::holders::{Candidate, PostContext, cover_for, holders};
use super::record::OnBehalf;
use super::record::check_posts;
use crate::attendance::record::Attendance;
use crate::bookings::item::Item;
use crate::members::record::PanelMember;
use crate::panel_file::record::{FilePart, PanelFile};

/// The posts of a caller on one day.
#[derive(Debug, Clone)]
pub struct Posts<'a> {
    policy: &'a Policy,
    me: Candidate,
    covers: Vec<Cover>,
    /// Everyone's terms of office, if the caller could be in the chair.
    terms: Vec<PanelMember>,
    chair: Chair,
    recorder: Recorder,
    records_for_others: bool,
    on: NaiveDate,
}

/// The caller with their own record, their terms on panels and those for whom they cover, from which their posts on any day follow.
#[derive(Debug, Clone)]
pub struct Appointments(Candidate, Vec<Cover>, Vec<PanelMember>);

impl Appointments {
    pub async fn load(context: &CouncilContext) -> Result<Self, ServiceError> {
        let file =
            PanelFile::default().fetch(context, FilePart::of_caller(&context.caller)).await?;
        Ok(Self::in_file(context, &file))
    }

    fn in_file(context: &CouncilContext, file: &PanelFile) -> Self {
        Self(Candidate::calling(file, &context.caller), file.covers.clone(), file.terms.clone())
    }
}

impl<'a> Posts<'a> {
    pub async fn of(context: &'a CouncilContext, on: NaiveDate) -> Result<Self, ServiceError> {
        Self::new(context, &Appointments::load(context).await?, on)
    }

    /// As [`Self::of`], from a `file` that already has the caller's record and terms.
    pub(crate) fn in_file(
        context: &'a CouncilContext,
        file: &PanelFile,
        on: NaiveDate,
    ) -> Result<Self, ServiceError> {
        Self::new(context, &Appointments::in_file(context, file), on)
    }

    /// Whether a request of this caller can be refused for a post that they do not hold.
    #[must_use]
    pub fn are_required(context: &CouncilContext) -> bool {
        !records_for_others(context.caller.rights)
    }

    pub fn new(
        context: &'a CouncilContext,
        Appointments(me, covers, terms): &Appointments,
        on: NaiveDate,
    ) -> Result<Self, ServiceError> {
        let actor = &context.caller.actor;
        let name = me.record.as_ref().map(|it| &it.name).or(me.terms.last().map(|it| &it.name));
        Ok(Self {
            policy: context.policy(on)?,
            recorder: Recorder {
                id: actor.id.clone(),
                role: actor.role.clone(),
                name: name.cloned(),
            },
            me: me.clone(),
            covers: covers.clone(),
            terms: terms.clone(),
            chair: Chair::default(),
            on,
            records_for_others: records_for_others(context.caller.rights),
        })
    }

    /// The posts at a sitting that this post chairs.
    #[must_use]
    pub fn chaired_by(self, chairing: Option<Code>) -> Self {
        Self { chair: Chair::of_panel(self.chair.panel, chairing), ..self }
    }

    /// The posts at the sittings of one panel.
    pub(crate) fn on_panel(self, panel: &Code) -> Self {
        Self { chair: Chair::of_panel(Some(panel.clone()), self.chair.post), ..self }
    }

    /// The posts for an item, with its chair as the attendance list has it.
    pub(crate) fn hearing(self, item: &Item) -> Self {
        let there: Vec<&Attendance> = item.attended().collect();
        let chair = Chair::of_item(self.policy, &item.sitting, &item.booking, &there, &self.terms);
        Self { chair, ..self }
    }

    pub(crate) fn with_chair(self, chair: impl FnOnce(&Policy) -> Chair) -> Self {
        Self { chair: chair(self.policy), ..self }
    }

    /// Refuses a caller who may not act for a post.
    pub(crate) fn require(&self, post: &str, case: Option<&Case>) -> Result<(), ServiceError> {
        let note = Code::new(post).ok().and_then(|post| self.on_behalf(&post, case));
        check_posts(note.as_slice(), "")
    }

    /// Whether the caller holds a post.
    /// With a case, the post must be theirs for that child, as when they are the child's social worker.
    #[must_use]
    pub fn holds(&self, post: &str, case: Option<&Case>) -> bool {
        holders(post, self.setting(case), [&self.me]).may_act()
    }

    /// Whether the caller is this person, or covers for them on the case.
    pub(crate) fn acts_for(&self, person: &str, case: Option<&Case>) -> bool {
        let me = self.me.reference.as_str();
        me == person || cover_for(person, self.setting(case)) == Some(me)
    }

    /// The note for a record that names a post; `None` if the caller holds it.
    #[must_use]
    pub fn on_behalf(&self, post: &Code, case: Option<&Case>) -> Option<OnBehalf> {
        (!self.holds(post.as_str(), case)).then(|| self.note(post, self.records_for_others))
    }

    /// The note for a request that names the person who acted, as `panel.record` allows.
    /// The caller must still hold the post, or record for others.
    #[must_use]
    pub fn declared(&self, post: &Code) -> OnBehalf {
        self.note(post, self.records_for_others || self.holds(post.as_str(), None))
    }

    /// Whether the caller may undo or override the act of a post: as the head of service, or as its holder. For an item, the post of
    /// its chair is held only by the person who chairs it.
    pub(crate) fn may_overrule(&self, post: &str, case: Option<&Case>) -> bool {
        let chair = &self.chair;
        let can_chair = || match &chair.panel {
            Some(panel) => ChairPosts::of(self.policy).has(panel.as_str(), post),
            None => ChairPosts::of(self.policy).has_for_any(post),
        };
        let is_chair = means_the_chair(post) || (chair.post.is_some() && can_chair());
        let chairs = chairs_of(self.policy, chair.panel.as_ref());
        let own: Vec<&Code> = chairs.filter(|it| self.is_own(it.as_str())).collect();
        self.is_head()
            || match &chair.post {
                _ if !is_chair => self.holds(post, case),
                _ if !chair.named.is_empty() => self.is_in_the_chair(),
                Some(planned) if !own.is_empty() => own.contains(&planned),
                _ => self.holds(PANEL_CHAIR, case),
            }
    }

    /// Whether the attendance list has the caller in the chair.
    pub(crate) fn is_in_the_chair(&self) -> bool {
        self.chair.named.contains(&self.me.reference)
    }

    pub(crate) fn is_head(&self) -> bool {
        self.me.roles.contains(Role::HeadOfService.as_str())
    }

    /// The note for an override in the name of a post; `None` if the caller gives it themselves.
    pub(crate) fn overriding(&self, post: &Code, case: &Case) -> Option<OnBehalf> {
        let may = self.may_overrule(post.as_str(), Some(case));
        (!may || !self.holds(post.as_str(), Some(case)))
            .then(|| self.note(post, self.records_for_others || (may && self.is_head())))
    }

    /// Every post that the caller holds for some child.
    #[must_use]
    pub fn all(&self) -> BTreeSet<String> {
        self.me.posts(self.setting(None))
    }

    /// Whether the caller's token, record or appointment names this very post.
    pub(crate) fn is_own(&self, post: &str) -> bool {
        self.me.roles_on(self.on, self.chair.panel.as_ref()).any(|it| it == post)
    }

    /// Whether the caller is the panel's present chair, and approves minutes in place of the person who chaired.
    pub(super) fn is_successor(&self) -> bool {
        self.chair.successors.contains(&self.me.reference)
    }

    fn setting<'b>(&'b self, case: Option<&'b Case>) -> PostContext<'b> {
        PostContext {
            policy: self.policy,
            on: self.on,
            case,
            claims: &[],
            covers: &self.covers,
            loans: None,
            chair: &self.chair,
        }
    }

    fn note(&self, post: &Code, permitted: bool) -> OnBehalf {
        OnBehalf {
            post: post.clone(),
            recorded_by: self.recorder.clone(),
            permitted,
            names_worker: false,
        }
    }
}

/// The role that decided: the one that was sent, or else the caller's only role that can decide.
pub(crate) fn sent_or_own(
    context: &CouncilContext,
    sent: Option<Code>,
) -> Result<Code, ServiceError> {
    let decides = |role: &&Role| {
        context.caller.rights.has_role(**role) && !reach(**role, Right::PanelDecide).is_none()
    };
    let own = || Code::new(Role::ALL.iter().filter(decides).exactly_one().ok()?.as_str()).ok();
    let message = "Name the post that decided: your token has no role that can decide, or several.";
    sent.or_else(own).ok_or_else(|| ServiceError::invalid("/decidedBy", "missing_member", message))
}
