//! The text of a message. It comes from this file and the rulebook's labels; the only user input is the recipient's name
//! and the venue.

use chrono::{NaiveDate, NaiveTime};
use permanence_service::CouncilContext;

use super::Sender;
use super::news::{DueTask, News, Topic};
use super::state::SittingDay;
use crate::calendars::entries::text as label;
use crate::sittings::page::day_text;

/// A message lists no more tasks than this.
const MAX_TASKS: usize = 20;

pub(super) struct MessageText {
    pub(super) code: &'static str,
    pub(super) subject: String,
    pub(super) text: String,
}

pub(super) fn link(context: &CouncilContext, sender: &Sender, path: &str) -> String {
    format!("{}/{}/{path}", sender.link, context.caller.council)
}

/// Writes a message from news for one person, which is sorted by topic.
pub(super) fn write(
    context: &CouncilContext,
    sender: &Sender,
    group: &[News<'_>],
    is_summary: bool,
) -> MessageText {
    let today = context.services.today();
    let (code, subject) = match group.first().filter(|_| !is_summary) {
        Some(News { topic, day: Some(day), .. }) => {
            let (panel, (code, heading)) = (label(context, &day.sitting.panel), heading(topic));
            (code, format!("{heading}: {panel}, {}", day.sitting.held_on.format("%-d %B")))
        }
        Some(first) => (heading(&first.topic).0, heading(&first.topic).1.to_owned()),
        None => ("summary", format!("Your panel summary for {}", today.format("%-d %B"))),
    };
    let mut parts: Vec<String> = Vec::new();
    parts.extend(group.first().map(|one| format!("Dear {},", one_line(&one.to.name))));
    let mut days: Vec<&SittingDay> = group.iter().filter_map(|one| one.day).collect();
    days.sort_by_key(|day| (day.sitting.held_on, day.sitting.id));
    days.dedup_by_key(|day| day.sitting.id);
    for day in days {
        let is_about_it =
            |news: &&News<'_>| news.day.is_some_and(|it| it.sitting.id == day.sitting.id);
        let own: Vec<&News<'_>> = group.iter().filter(is_about_it).collect();
        parts.extend(of_sitting(context, sender, day, &own));
    }
    let mut tasks: Vec<(String, usize)> = Vec::new();
    let mut last: Option<&News<'_>> = None;
    for one in group.iter().filter(|one| one.day.is_none()) {
        // A person with two roles can have the same news twice, and gets it once.
        if last.replace(one).is_some_and(|last| last.about == one.about) {
            continue;
        }
        let line = sentence(&one.topic, today);
        match (&one.topic, tasks.last_mut()) {
            (Topic::CaseToPresent(id) | Topic::Notice(_, id), _) => {
                let link = link(context, sender, &format!("follow-ups/{id}"));
                parts.push(format!("{line}\n{link}"));
            }
            (Topic::Decided(id), _) => {
                let part = format!("{line}\n{}", link(context, sender, &format!("sittings/{id}")));
                if !parts.contains(&part) {
                    parts.push(part);
                }
            }
            (_, Some((known, count))) if *known == line => *count += 1,
            _ => tasks.push((line, 1)),
        }
    }
    if !tasks.is_empty() {
        parts.push(task_list(&tasks));
        parts.push(format!("See your tasks:\n{}", link(context, sender, "tasks")));
    }
    let council = &context.council.policy().council.name;
    parts.push(format!(
        "This is an automatic message from {council}. Emails never name a child, so please sign in to see the details."
    ));
    MessageText { code, subject, text: parts.join("\n\n") + "\n" }
}

fn task_list(tasks: &[(String, usize)]) -> String {
    let line = |(line, count): &(String, usize)| match count {
        1 => format!("- {line}"),
        _ => format!("- {line} ({count} tasks)"),
    };
    let mut lines: Vec<String> = tasks.iter().take(MAX_TASKS).map(line).collect();
    let more: usize = tasks.iter().skip(MAX_TASKS).map(|(_, count)| count).sum();
    lines.extend((more > 0).then(|| format!("- And {more} more.")));
    lines.join("\n")
}

/// The three paragraphs about one sitting: its name and time, the news, and the link.
fn of_sitting(
    context: &CouncilContext,
    sender: &Sender,
    day: &SittingDay,
    news: &[&News<'_>],
) -> [String; 3] {
    let (sitting, today) = (&day.sitting, context.services.today());
    let mut head = format!("{}, {}", label(context, &sitting.panel), day_text(sitting.held_on));
    let offer = news.iter().find_map(|one| one.offer.as_ref()).filter(|offer| !offer.cancelled);
    if let Some(seat) = offer.map(|offer| &offer.seat) {
        let until = seat.ends.map(|end| format!(" to {}", time(end))).unwrap_or_default();
        head.extend(seat.starts.map(|start| format!("\nTime: {}{until}", time(start))));
        head.extend(seat.place.as_deref().map(|place| format!("\nPlace: {}", one_line(place))));
    }
    let mut topics: Vec<&Topic> = news.iter().map(|one| &one.topic).collect();
    topics.sort_by_key(|topic| **topic != Topic::CaseListed);
    topics.dedup();
    if topics.iter().any(|topic| matches!(topic, Topic::PapersDue(_) | Topic::Removed(_))) {
        topics.retain(|topic| **topic != Topic::PapersComplete);
    }
    let removed = topics.iter().filter(|topic| matches!(topic, Topic::Removed(_))).count();
    let line = |topic: &&Topic| match topic {
        Topic::Removed(_) if removed > 1 => format!(
            "{removed} of your cases have been removed from the list, because their papers did not arrive in time."
        ),
        _ => sentence(topic, today),
    };
    let mut lines: Vec<String> = topics.iter().map(line).collect();
    lines.dedup();
    let link = link(context, sender, &format!("sittings/{}", sitting.id));
    let link = match day.minutes {
        Some(_) => format!("Read the minutes:\n{link}/minutes"),
        None => format!("See the sitting:\n{link}"),
    };
    [head, lines.join("\n"), link]
}

/// The code of a message, and the start of its subject.
fn heading(topic: &Topic) -> (&'static str, &'static str) {
    match topic {
        Topic::Cancelled => ("sitting_cancelled", "Cancelled"),
        Topic::MovedFrom(_) => ("sitting_moved", "New date"),
        Topic::Changed => ("sitting_changed", "New time or place"),
        Topic::Removed(_) | Topic::AskTheChair => {
            ("removed_from_list", "Case removed from the list")
        }
        Topic::TakenOff => ("item_taken_off", "Case taken off the list"),
        Topic::NotExpected => ("invitation_cancelled", "No need to attend"),
        Topic::CaseToAttend | Topic::SittingToAttend => ("invitation", "Invitation"),
        Topic::Withdrawn => ("invitation_cancelled", "Invitation withdrawn"),
        Topic::PapersComplete => ("papers_reminder", "Reminder"),
        Topic::ListedAgain => ("case_listed", "Case back on the list"),
        Topic::CaseListed => ("case_listed", "Case on the list"),
        Topic::CaseToPresent(_) => ("invitation", "Invitation to present a case to panel"),
        Topic::PapersDue(_) => ("papers_reminder", "Papers needed"),
        Topic::PapersReady => ("papers_ready", "Papers ready"),
        Topic::MinutesToApprove => ("minutes_to_approve", "Minutes to approve"),
        Topic::MinutesReady => ("minutes_ready", "Minutes"),
        Topic::Decided(_) => ("decision_made", "Decision made"),
        Topic::Escalated(_) => ("escalated", "A panel task needs your attention"),
        Topic::Overdue(_) => ("overdue", "Overdue panel tasks"),
        Topic::Reminder(_) | Topic::Undated(..) => ("task_reminder", "Reminder of panel tasks"),
        Topic::Notice(..) => ("notice", "Notice from the panel"),
    }
}

fn sentence(topic: &Topic, today: NaiveDate) -> String {
    let fixed = match topic {
        Topic::Cancelled => "This sitting is cancelled.",
        Topic::Changed => "The time or the place has changed.",
        Topic::Removed(_) => {
            "One of your cases has been removed from the list, because its papers did not arrive in time."
        }
        Topic::AskTheChair => {
            "If you want a removed case to be heard at this sitting, please ask the chair directly."
        }
        Topic::TakenOff => {
            "At least one of your cases has been taken off the list for this sitting."
        }
        Topic::NotExpected => "You no longer need to attend.",
        Topic::CaseToAttend => "At least one of your cases is on the list. Please attend.",
        Topic::CaseListed => "At least one of your cases is on the list for this sitting.",
        Topic::Withdrawn => {
            "Your invitation is withdrawn. If you expected to attend, please ask the panel administrator."
        }
        Topic::PapersComplete => "No papers are missing for the case that this reminder is about.",
        Topic::ListedAgain => "At least one of your cases that was removed is on the list again.",
        Topic::SittingToAttend => "You are invited to this sitting of the panel.",
        Topic::PapersReady => "The agenda and the papers that have arrived are ready to read.",
        Topic::MinutesToApprove => "The minutes are ready. Please read and approve them.",
        Topic::MinutesReady => "The chair has approved the minutes, and you can now read them.",
        Topic::Decided(_) => {
            "A decision has been made on the panel's recommendation for at least one of your cases. Please read it."
        }
        Topic::CaseToPresent(_) => {
            "You are invited to present one of your cases to the panel. You will get the date when the case is booked."
        }
        Topic::PapersDue(None) => {
            "Please send any missing papers for your case before the sitting."
        }
        Topic::PapersDue(Some((on, at))) => {
            let at = at.map(|at| format!("{} on ", time(at))).unwrap_or_default();
            let day = day_text(*on);
            return match *on < today {
                true => format!("Papers were due on {day}. Please send any that are missing now."),
                false => format!("Please send any missing papers for your case by {at}{day}."),
            };
        }
        Topic::MovedFrom(day) => return format!("This sitting has moved from {}.", day_text(*day)),
        Topic::Escalated(it) => return task("Escalated to you", it, today),
        Topic::Overdue(it) => return task("Overdue", it, today),
        Topic::Reminder(it) => return task("Reminder", it, today),
        Topic::Undated(since, name) => {
            return format!("Still to do: {name}. It has been open since {}.", day_text(*since));
        }
        Topic::Notice(name, _) => return format!("There is a notice for you: {name}."),
    };
    fixed.to_owned()
}

fn task(why: &str, DueTask { due_on, name }: &DueTask, today: NaiveDate) -> String {
    match due_on {
        Some(day) if *day < today => format!("{why}: {name}. It was due on {}.", day_text(*day)),
        Some(day) => format!("{why}: {name}. It is due on {}.", day_text(*day)),
        None => format!("{why}: {name}."),
    }
}

fn time(time: NaiveTime) -> String {
    time.format("%H:%M").to_string()
}

fn one_line(typed: &str) -> String {
    typed.replace(char::is_control, " ")
}
