//! The steps of a simulation. They are printed and read in the form of `Debug`.

use permanence_api::demo::Turn;
use permanence_core::care::Placement;

/// A and B are siblings of two and seven. C turns 16 in the first year.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Child {
    A,
    B,
    C,
}

pub const CHILDREN: [Child; 3] = [Child::A, Child::B, Child::C];

/// How a child's records reach the server.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub enum Route {
    Hand,
    Sync,
    /// Returns, with lists 8 and 10 of Annex A.
    Files,
}

pub const ROUTES: [Route; 3] = [Route::Hand, Route::Sync, Route::Files];

/// Whom a match is with.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Carers {
    Present,
    Next,
    /// The next ones, and no one enters their names.
    Unnamed,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Verdict {
    For,
    Against,
}

/// What was recorded wrongly.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Slip {
    Word,
    /// One action is replaced by another.
    Action,
    Outcome,
    Carers,
}

#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum ScenarioStep {
    /// So many days pass. A child leaves care on their 18th birthday.
    Wait(u16),
    /// Happens on the next day.
    Life(Child, Turn),
    /// A and B come into care with the same carers. They part when one of them moves or leaves.
    SiblingsEnter,
    /// The adopters apply to the court.
    Application(Child),
    /// The worker records the day on which the present care proceedings were issued.
    RecordIssue(Child),
    /// The plan of a child who has left care gets its end date, which workers often forget.
    EndPlan(Child),

    /// From now on the records arrive by this route alone. At first they are entered by hand.
    Use(Child, Route),
    /// A synced child is in the files as well.
    AddFiles(Child),
    /// The route delivers nothing until it resumes.
    Pause(Route),
    Resume(Route),
    /// The sync goes on without the child, as with a faulty query, until it sends them again.
    Drop(Child),
    Resend(Child),
    /// A review is held tomorrow. The sync does not bring it, so it is entered by hand.
    TypeReview(Child),
    /// The sync and the files arrive a second time.
    Repeat,
    /// `Review`, `GoesHome` or `Moves(Relative)` is delivered although it did not happen, and is corrected the day after.
    Mistake(Child, Turn),
    /// In a copy of the child's records, any field of any record is damaged, or a record is entered twice. That is corrected.
    Damage(Child),
    /// Files with a move that did not happen are imported, and the import is undone.
    UndoImport(Child),
    /// A second case is opened for the child, and is merged into the first.
    EnterTwice(Child),

    /// The child passes to the worker of the other team.
    Reallocate(Child),
    /// The child's worker leaves, and a new one takes all their children.
    WorkerLeaves(Child),
    /// An SSD table has open rows of the child's worker and, since today, of the other team's.
    TwoOpenRows(Child),
    /// The child goes home, and the worker closes the case before a source says so.
    CloseEarly(Child),
    /// The worker gets an action with a remark on the child.
    Remark(Child),
    /// Everybody completes the tasks that need no other record.
    DoTasks,

    /// On the next sitting, with papers. A and B are one item.
    Book(Child),
    /// The child is booked for a fostering match, if the council has one and the sitting is not another panel's.
    Match(Child, Carers),
    /// The request cannot wait, so it is decided outside panel. Then it is booked.
    Urgent(Child),
    /// Every operation on the child's booking is called. Those that it offers have to succeed, and no others.
    UseOffers(Child),
    /// By so many days.
    MoveSitting(i8),
    /// Time passes until the sitting. The panel decides, and the chair usually approves the minutes.
    Hear,
    /// The sitting is held, and the panel is against the requests of A and B.
    Refuse,
    /// Two days pass, and the head of service decides on the panel's recommendation.
    Decide(Child, Verdict),
    /// The child's last decision or recommendation is corrected tomorrow.
    Correct(Child, Slip),

    /// The list of the last sitting is corrected: the member stood down for the child.
    StandDown(Child),
    /// The last sitting's attendance list is corrected: a deputy was in the chair.
    DeputyChaired,
    /// The chair tries to give a person a post, and to end the head of service's job.
    ChairPromotes,
    /// The locum covers for the child's worker, who has an overdue task.
    Cover(Child),
    /// An analyst takes emergency access to the restricted case.
    Emergency(Child),
    /// A second panel, which has no chair, sits once.
    OtherPanelSits,
    /// A file is added to the child's last hearing after its seats have ended.
    LateFile(Child),
    /// Another system sends a child who was adopted long ago, and names their family finder.
    SyncAdopted,

    /// The worker keeps access. The server does the same when it learns of an adoption.
    Restrict(Child),
    Unrestrict(Child),
    /// All staff get a grant for the restricted case.
    GiveAccess(Child),
    /// The second child is merged into the first by mistake.
    Merge(Child, Child),
    UndoMerge,
    Hold(Child),
    Release(Child),
    /// The latest remark is removed, unless the case is held.
    Redact(Child),
    /// The closed case is removed, unless it is held.
    Dispose(Child),
    BackUp,
    /// A copy of the database shares the destruction log. There the case is opened to all, and then disposed of.
    Rehearse(Child),
    /// The backup is restored, the destruction log is applied, and the routes deliver again.
    Restore,
    /// An SQLite database moves to PostgreSQL. No seed has this step, because it needs that server.
    MoveDatabase,
}

impl ScenarioStep {
    /// Every step but `Wait`.
    pub fn all() -> Vec<Self> {
        use ScenarioStep::*;
        let mut all = vec![SiblingsEnter, Repeat, DoTasks, Hear, UndoMerge, BackUp, Restore];
        all.extend([Refuse, DeputyChaired, ChairPromotes, OtherPanelSits, SyncAdopted]);
        all.extend([MoveSitting(14), MoveSitting(-7)]);
        all.extend(ROUTES.into_iter().flat_map(|route| [Pause(route), Resume(route)]));
        let of_records = [
            Application,
            RecordIssue,
            TypeReview,
            EndPlan,
            AddFiles,
            Drop,
            Resend,
            Damage,
            UndoImport,
            EnterTwice,
        ];
        let of_work = [Reallocate, WorkerLeaves, TwoOpenRows, CloseEarly, Remark, Book, UseOffers];
        let of_privacy =
            [Restrict, Unrestrict, GiveAccess, Hold, Release, Redact, Dispose, Rehearse];
        let mistakes = [Turn::Review, Turn::GoesHome, Turn::Moves(Placement::Relative)];
        let slips = [Slip::Word, Slip::Action, Slip::Outcome, Slip::Carers];
        for child in CHILDREN {
            all.extend(Turn::ALL.iter().chain(Turn::RARE).map(|turn| Life(child, *turn)));
            all.extend(mistakes.map(|turn| Mistake(child, turn)));
            all.extend([StandDown, Cover, Emergency, LateFile, Urgent].map(|step| step(child)));
            all.extend([Carers::Present, Carers::Next, Carers::Unnamed].map(|it| Match(child, it)));
            all.extend([Verdict::For, Verdict::Against].map(|it| Decide(child, it)));
            all.extend(slips.map(|it| Correct(child, it)));
            all.extend(ROUTES.map(|route| Use(child, route)));
            all.extend(CHILDREN.map(|other| Merge(child, other)));
            all.extend(
                of_records.iter().chain(&of_work).chain(&of_privacy).map(|step| step(child)),
            );
        }
        all
    }

    /// Whether the sitting is held.
    pub fn hears(self) -> bool {
        matches!(self, Self::Hear | Self::Refuse)
    }

    /// Whether the routes deliver with this step. They do whenever a day has passed.
    pub fn delivers(self) -> bool {
        use ScenarioStep::*;
        match self {
            Wait(_) | Life(..) | SiblingsEnter | Application(_) | RecordIssue(_)
            | TypeReview(_) | EndPlan(_) | Use(..) | AddFiles(_) | Resume(_) | Resend(_)
            | Repeat | Mistake(..) | UndoImport(_) | Reallocate(_) | WorkerLeaves(_)
            | CloseEarly(_) | Hear | Refuse | Decide(..) | Correct(..) | UndoMerge | Restore => {
                true
            }
            Pause(_) | Drop(_) | Damage(_) | EnterTwice(_) | Remark(_) | DoTasks | Book(_)
            | Match(..) | Urgent(_) | UseOffers(_) | MoveSitting(_) | Restrict(_)
            | Unrestrict(_) | GiveAccess(_) | Merge(..) | Hold(_) | Release(_) | Redact(_)
            | Dispose(_) | BackUp | Rehearse(_) | StandDown(_) | DeputyChaired | ChairPromotes
            | Cover(_) | Emergency(_) | OtherPanelSits | LateFile(_) | SyncAdopted
            | TwoOpenRows(_) | MoveDatabase => false,
        }
    }
}

pub fn print(steps: &[ScenarioStep]) -> String {
    steps.iter().map(|step| format!("{step:?}")).collect::<Vec<_>>().join("; ")
}

pub fn parse(text: &str) -> Result<Vec<ScenarioStep>, String> {
    let bare = |text: &str| text.replace(char::is_whitespace, "");
    let read = |word: &str| match word.strip_suffix(')').and_then(|call| call.split_once('(')) {
        Some(("Wait", days)) => days.parse().ok().map(ScenarioStep::Wait),
        Some(("MoveSitting", days)) => days.parse().ok().map(ScenarioStep::MoveSitting),
        None if word == "MoveDatabase" => Some(ScenarioStep::MoveDatabase),
        _ => ScenarioStep::all().into_iter().find(|step| bare(&print(&[*step])) == word),
    };
    let unknown =
        |word: &str| format!("`{word}` is not a step; see tests/simulation/model/step.rs");
    bare(text).split_terminator(';').map(|word| read(word).ok_or_else(|| unknown(word))).collect()
}
