//! Writes the invented histories as the files of a council's returns: one set per collection year, as it would have
//! been sent at that time.

use std::fmt::Write as _;

use chrono::NaiveDate;
use permanence_core::care::{CodedValue, CollectionYear, Episode, PlacementGroup};

use super::life::Life;
use super::{InventOptions, InventedFile};

pub(super) fn write(lives: &[Life], options: &InventOptions) -> Vec<InventedFile> {
    let first = CollectionYear::holding(options.covered_from()).first_year();
    let last = CollectionYear::holding(options.as_of).first_year();
    (first..=last)
        .flat_map(|year| Year::new(CollectionYear::starting(year), options).files(lives))
        .collect()
}

/// A collection year as its return shows it.
struct Year {
    year: CollectionYear,
    until: NaiveDate,
}

impl Year {
    fn new(year: CollectionYear, options: &InventOptions) -> Self {
        Self { year, until: year.last_day().min(options.as_of) }
    }

    /// Whether a period was open at any time in the year.
    fn holds(&self, started: NaiveDate, ended: Option<NaiveDate>) -> bool {
        started <= self.until && ended.is_none_or(|end| end >= self.year.first_day())
    }

    fn episodes<'a>(&self, life: &'a Life) -> impl Iterator<Item = &'a Episode> {
        life.episodes.iter().filter(|episode| self.holds(episode.started_on, episode.ended_on))
    }

    fn has_happened(&self, day: Option<NaiveDate>) -> Option<NaiveDate> {
        day.filter(|day| *day <= self.until)
    }

    /// Whether the return lists a young person who left care in an earlier year.
    fn is_care_leaver(&self, life: &Life) -> bool {
        let years_since =
            |left| self.year.first_year() - CollectionYear::holding(left).first_year();
        life.is_care_leaver
            && life.left_on().is_some_and(|left| (1..=3).contains(&years_since(left)))
    }

    fn files(&self, lives: &[Life]) -> Vec<InventedFile> {
        let in_year: Vec<&Life> =
            lives.iter().filter(|life| self.episodes(life).next().is_some()).collect();
        let leavers: Vec<&Life> = lives.iter().filter(|life| self.is_care_leaver(life)).collect();
        let tables = [
            ("header", self.header(&[in_year.as_slice(), &leavers].concat())),
            ("episodes", self.all_episodes(&in_year)),
            ("reviews", self.reviews(&in_year)),
            ("placed_for_adoption", self.placed(&in_year)),
            ("ad1", self.adopted(&in_year)),
            ("previous_permanence", self.previous(&in_year)),
        ];
        tables
            .into_iter()
            .chain((!leavers.is_empty()).then(|| ("oc3", care_leavers(&leavers))))
            .map(|(name, text)| InventedFile {
                name: format!("{}-{name}.csv", self.year),
                text,
                year: self.year,
            })
            .collect()
    }

    fn header(&self, lives: &[&Life]) -> String {
        let mut text = "CHILD,SEX,DOB,ETHNIC,UPN,MOTHER,MC_DOB\r\n".to_owned();
        for life in lives {
            let sex = match (self.year.first_year() >= 2024, life.is_girl) {
                (true, true) => "F",
                (true, false) => "M",
                (false, true) => "2",
                (false, false) => "1",
            };
            let mother = if life.is_girl { "0" } else { "" };
            line(&mut text, &[&life.reference, sex, &day(life.born), "NOBT", "UN4", mother, ""]);
        }
        text
    }

    fn all_episodes(&self, lives: &[&Life]) -> String {
        let mut text = "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,REASON_PLACE_CHANGE,HOME_POST,PL_POST,URN\r\n".to_owned();
        for life in lives {
            for episode in self.episodes(life) {
                let ended = self.has_happened(episode.ended_on);
                let when_ended =
                    |value: Option<&str>| ended.and(value).unwrap_or_default().to_owned();
                // Since 2025-26 the return does not ask for the provider of a temporary placement.
                let temporary = episode
                    .placement
                    .is_some_and(|place| place.group() == PlacementGroup::Temporary);
                let provider =
                    episode.provider.filter(|_| !temporary || self.year.first_year() < 2025);
                line(
                    &mut text,
                    &[
                        &life.reference,
                        &day(episode.started_on),
                        code(episode.start),
                        code(episode.legal_status),
                        episode.need.as_deref().unwrap_or_default(),
                        code(episode.placement),
                        code(provider),
                        &ended.map(day).unwrap_or_default(),
                        &when_ended(Some(code(episode.end))),
                        &when_ended(episode.placement_change.as_deref()),
                        "",
                        "",
                        episode.provision.as_deref().unwrap_or("XXXXXXX"),
                    ],
                );
            }
        }
        text
    }

    fn reviews(&self, lives: &[&Life]) -> String {
        let mut text = "CHILD,DOB,REVIEW,REVIEW_CODE\r\n".to_owned();
        for life in lives {
            for (number, held_on) in life.reviews.iter().enumerate() {
                if *held_on >= self.year.first_day() && *held_on <= self.until {
                    let of_four = life.born.checked_add_months(chrono::Months::new(48));
                    let took_part =
                        match (of_four.is_some_and(|of_four| *held_on < of_four), number % 3) {
                            (true, _) => "PN0",
                            (false, 0) => "PN1",
                            (false, 1) => "PN6",
                            (false, _) => "PN3",
                        };
                    line_of(&mut text, life, &[&day(*held_on), took_part]);
                }
            }
        }
        text
    }

    fn placed(&self, lives: &[&Life]) -> String {
        let mut text =
            "CHILD,DOB,DATE_PLACED,DATE_PLACED_CEASED,REASON_PLACED_CEASED\r\n".to_owned();
        for life in lives {
            for decision in &life.adoption_decisions {
                let left_on =
                    life.leaving_after(decision.decided_on).and_then(|last| last.ended_on);
                if self.holds(decision.decided_on, decision.reversed_on.or(left_on)) {
                    let reversed = self.has_happened(decision.reversed_on);
                    let reason =
                        reversed.and(decision.reversal_reason.as_deref()).unwrap_or_default();
                    let reversed = reversed.map(day).unwrap_or_default();
                    line_of(&mut text, life, &[&day(decision.decided_on), &reversed, reason]);
                }
            }
        }
        text
    }

    fn adopted(&self, lives: &[&Life]) -> String {
        let mut text =
            "CHILD,DOB,DATE_INT,DATE_MATCH,FOSTER_CARE,NB_ADOPTR,SEX_ADOPTR,LS_ADOPTR\r\n"
                .to_owned();
        for life in lives {
            let adopted = life.adoption_decisions.iter().rev().find_map(|decision| {
                let last = life.leaving_after(decision.decided_on)?;
                let on = last.ended_on?;
                (last.end?.is_adoption() && self.holds(on, Some(on)))
                    .then_some((decision, last.started_on))
            });
            if let Some((decision, placed_on)) = adopted {
                let matched = day(life.matched_on.map_or(placed_on, |on| on.min(placed_on)));
                let decided = day(decision.decided_on);
                line_of(&mut text, life, &[&decided, &matched, "0", "2", "MF", "L11"]);
            }
        }
        text
    }

    fn previous(&self, lives: &[&Life]) -> String {
        let mut text = "CHILD,DOB,PREV_PERM,LA_PERM,DATE_PERM\r\n".to_owned();
        for life in lives {
            line_of(&mut text, life, &["Z1", "", ""]);
        }
        text
    }
}

fn care_leavers(lives: &[&Life]) -> String {
    let mut text = "CHILD,DOB,IN_TOUCH,ACTIV,ACCOM\r\n".to_owned();
    for life in lives {
        line_of(&mut text, life, &["YES", "F2", "U1"]);
    }
    text
}

pub(super) fn code<T: CodedValue>(value: Option<T>) -> &'static str {
    value.map_or("", CodedValue::code)
}

pub(super) fn day(day: NaiveDate) -> String {
    day.format("%d/%m/%Y").to_string()
}

/// Adds a row that begins with the child's reference and date of birth.
fn line_of(text: &mut String, life: &Life, cells: &[&str]) {
    line(text, &[&[life.reference.as_str(), &day(life.born)], cells].concat());
}

pub(super) fn line(text: &mut String, cells: &[&str]) {
    // Writing to a String does not fail.
    let _ = write!(text, "{}\r\n", cells.join(","));
}
