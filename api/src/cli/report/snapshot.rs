//! The sheet with a report's snapshot: the state of each child, with which next week's report is compared. It is a sheet of its
//! own, because people sort, filter and cut the other sheets.

use calamine::{Data, DataType as _, Range};
use chrono::NaiveDate;
use itertools::Itertools as _;
use permanence_core::Code;
use permanence_core::care::EarlierSpan;
use permanence_core::contract::fact;
use permanence_core::weekly::Circumstances;
use permanence_drift::weekly::snapshot::{Matter, Snapshot};
use permanence_pages::{Cell, Sheet};
use permanence_returns::{LastRow, SourceFact};

use super::typed::cells;

pub(super) const SNAPSHOT: &str = "For next week";
/// Versions before 1.2 wrote the first five columns, 1.2 the first twelve, and 1.3 all but the last.
const HEAD: [&str; 14] = [
    "Reference",
    "Topic",
    "Matter",
    "Is accepted",
    "Has a permanent home",
    "Was in care",
    "Moved on",
    "Status",
    "Option",
    "Match",
    "Lasting home since",
    "Lasting home",
    "Last row of list 8",
    "Is late in law",
];
const YES: &str = "Yes";

pub(super) fn sheet(snapshot: &Snapshot) -> Sheet {
    let answer = |is: bool| if is { YES } else { "No" };
    let code = |it: Option<&Code>| Cell::from(it.map_or("", Code::as_str));
    let mut rows = Vec::new();
    for (reference, child) in &snapshot.children {
        let then = child.circumstances.clone().unwrap_or_default();
        let (home_since, home) = then.lasting_home.unzip();
        let last_row = child.last_row.as_ref().and_then(|it| serde_json::to_string(it).ok());
        let matters = child.matters.iter().map(Some).pad_using(1, |_| None);
        rows.extend(matters.map(|matter| {
            vec![
                reference.as_str().into(),
                matter.map_or("", |it| it.topic.into()).into(),
                code(matter.and_then(|it| it.name.as_ref())),
                matter.map_or("", |it| answer(it.is_accepted)).into(),
                answer(child.has_home).into(),
                answer(child.circumstances.is_some()).into(),
                then.placed_on.into(),
                code(then.legal_status.as_ref()),
                code(then.plan.as_ref()),
                then.matched_on.into(),
                home_since.into(),
                code(home.as_ref()),
                last_row.as_ref().into(),
                matter.and_then(|it| it.is_of_law).map_or("", answer).into(),
            ]
        }));
    }
    Sheet { name: SNAPSHOT, head: HEAD.to_vec(), rows }
}

pub(super) fn of_sheet(on: NaiveDate, sheet: &Range<Data>) -> Option<Snapshot> {
    let mut snapshot = Snapshot::empty(on);
    for row in sheet.rows().skip(1).filter(|row| !row.iter().all(Data::is_empty)) {
        let [reference, topic, name, is_accepted, has_home, rest @ ..] = row else { return None };
        let child = snapshot.children.entry(reference.as_string()?).or_default();
        child.has_home = has_home == YES;
        child.circumstances = circumstances(rest);
        child.last_row = rest.get(7).and_then(|it| serde_json::from_str(it.get_string()?).ok());
        snapshot.has_all |= !rest.is_empty();
        if topic.to_string().is_empty() {
            continue;
        }
        let (topic, name) = (topic.get_string()?.parse().ok()?, Code::new(name.get_string()?).ok());
        let is_of_law = rest.get(8).and_then(Data::get_string).map(|it| it == YES);
        child.matters.push(Matter { topic, name, is_accepted: is_accepted == YES, is_of_law });
    }
    Some(snapshot)
}

fn circumstances(cells: &[Data]) -> Option<Circumstances> {
    let code = |at: usize| Code::new(cells.get(at)?.get_string()?).ok();
    let day = |at: usize| cells::day(cells.get(at)?);
    let mut then = Circumstances::default();
    (then.placed_on, then.legal_status, then.plan) = (day(1), code(2), code(3));
    (then.matched_on, then.lasting_home) = (day(4), day(5).zip(code(6)));
    (cells.first()? == YES).then_some(then)
}

/// A report of version 1.2 has no row of list 8, but it has the plan and the last permanent home.
pub(super) fn add_last_rows(snapshot: &mut Snapshot) {
    let known_on = snapshot.known_to.unwrap_or(snapshot.on);
    let since = |name: &'static str, value: serde_json::Value, on: NaiveDate| SourceFact {
        name: name.into(),
        value,
        may_be_earlier: false,
        holds_from: Some(on),
        known_on: None,
    };
    for child in snapshot.children.values_mut().filter(|it| it.last_row.is_none()) {
        let Some(then) = &child.circumstances else { continue };
        let plan = then.plan.as_ref().filter(|it| !it.as_str().ends_with("_plan"));
        let mut facts =
            Vec::from_iter(plan.map(|it| since(fact::OPTION, it.as_str().into(), known_on)));
        facts.extend(plan.map(|_| since(fact::HAS_PERMANENCE_PLAN, true.into(), known_on)));
        if let Some((started_on, kind)) = &then.lasting_home {
            let is_long_term = kind == "foster_placement" || kind == "connected_person";
            let (started_on, kind) = (*started_on, Some(kind.to_string()));
            facts.push(SourceFact::of_earlier_spans(&[EarlierSpan::Placement {
                started_on,
                kind,
                is_long_term,
            }]));
            // During a temporary stay, the last permanent home must not count as the current one if the child has left it.
            let moved_on = then.placed_on.filter(|on| *on > started_on);
            facts.extend(
                moved_on.map(|on| since(fact::PLACEMENT_STARTED_ON, on.to_string().into(), on)),
            );
        }
        child.last_row = Some(LastRow { known_on, facts });
    }
}
