//! An invented town with years of history, as SSD tables, and its measures counted by hand from the same lives.

use chrono::{Datelike, Days, Months, NaiveDate, Weekday};
use serde_json::{Value, json};

use crate::support::Random;

/// Each route with the code of its home in care, and the reason for leaving care.
const ROUTES: [(&str, Option<&str>, Option<&str>); 7] = [
    ("parents", None, Some("E4A")),
    ("parents", Some("P1"), None),
    ("special_guardianship", None, Some("E45")),
    ("child_arrangements", None, Some("E41")),
    ("adoption", Some("A6"), Some("E11")),
    ("long_term_fostering", Some("U4"), None),
    ("no_home", None, Some("E3")),
];

/// A time with one carer, or with the same carer under a new code.
#[derive(Clone, Copy)]
struct Episode {
    from: NaiveDate,
    start: &'static str,
    placement: &'static str,
}

pub struct Life {
    pub reference: String,
    pub team: &'static str,
    born: NaiveDate,
    entered: NaiveDate,
    episodes: Vec<Episode>,
    route: &'static str,
    /// The day on which the wait ended.
    home_on: NaiveDate,
    left: Option<(NaiveDate, &'static str)>,
    /// The due date of each review, and the day on which it was held.
    reviews: Vec<(NaiveDate, NaiveDate)>,
}

pub struct Town {
    pub lives: Vec<Life>,
    today: NaiveDate,
}

fn after(day: NaiveDate, days: usize) -> NaiveDate {
    day + Days::new(days as u64)
}

impl Town {
    /// A child comes into care every `apart` days for seven years. `wait` gives the longest wait of those who came in each year.
    pub fn new(today: NaiveDate, apart: usize, wait: impl Fn(usize) -> usize) -> Self {
        let (mut random, first) = (Random::of(7), today - Months::new(84));
        let life = |day: usize| {
            let entered = after(first, day);
            let waits = wait(day / 365) / 2 + random.below(wait(day / 365) / 2);
            let (route, home, end) = *random.one_of(&ROUTES);
            let mut episodes = vec![Episode { from: entered, start: "S", placement: "U6" }];
            for number in 1..=random.below(4) {
                let from = after(entered, number * waits / 9);
                episodes.push(Episode { from, start: "P", placement: "U6" });
            }
            let home_on = after(entered, waits);
            let start = if home == Some("U4") && random.below(2) == 0 { "T" } else { "P" };
            episodes.extend(home.map(|placement| Episode { from: home_on, start, placement }));
            let left = end.map(|end| (after(home_on, if home.is_some() { 200 } else { 0 }), end));
            // The first review is well within 20 working days, or well after them.
            let is_late = random.below(5) == 0;
            let mut reviews =
                vec![(after(entered, 28), after(entered, if is_late { 40 } else { 14 }))];
            while let Some((_, last)) = reviews.last().copied().filter(|(_, on)| *on <= today) {
                let due = last + Months::new(if reviews.len() == 1 { 3 } else { 6 });
                reviews.push((due, after(due, random.below(25)) - Days::new(20)));
            }
            Life {
                reference: format!("T{day}"),
                team: ["north", "south"][random.below(2)],
                born: entered - Days::new(30 + random.below(3000) as u64),
                entered,
                episodes: episodes.into_iter().filter(|it| it.from <= today).collect(),
                route,
                home_on,
                left: left.filter(|(on, _)| *on <= today),
                reviews,
            }
        };
        // A late first review is due in the month in which its 20th working day lies, so no child comes near a month's turn.
        let is_clear = |day: &usize| {
            let due = after(first, day + 28);
            (2..=21).contains(&due.day()) && due.weekday() != Weekday::Sun
        };
        Self { lives: (0..7 * 365).step_by(apart).filter(is_clear).map(life).collect(), today }
    }

    /// The request that imports it. Without `leavers`, it has only the children who are in care today.
    pub fn import(&self, complete: bool, leavers: bool) -> Value {
        let mut person = "pers_person_id,pers_forename,pers_surname,pers_sex,pers_dob\n".to_owned();
        let mut episodes = "clae_cla_episode_id,clae_person_id,clae_cla_id,clae_cla_episode_start_date,\
            clae_cla_episode_start_reason,clae_cla_episode_ceased_date,clae_cla_episode_ceased_reason\n"
            .to_owned();
        let mut placements = "clap_cla_placement_id,clap_cla_id,clap_cla_placement_start_date,\
            clap_cla_placement_type,clap_cla_placement_end_date\n"
            .to_owned();
        let mut statuses = "lega_person_id,lega_legal_status,lega_legal_status_start_date,\
            lega_legal_status_end_date\n"
            .to_owned();
        let mut reviews = "clar_cla_review_id,clar_cla_id,clar_cla_review_date,\
            clar_cla_review_cancelled\n"
            .to_owned();
        let mut workers = "invo_involvements_id,invo_person_id,invo_professional_id,\
            invo_professional_role_id,invo_professional_team,invo_involvement_start_date,\
            invo_involvement_end_date\n"
            .to_owned();
        let text = |day: Option<NaiveDate>| day.map(|it| it.to_string()).unwrap_or_default();
        for life in self.lives.iter().filter(|it| leavers || it.left.is_none()) {
            let Life { reference: id, team, born, entered, .. } = life;
            let left = text(life.left.map(|(on, _)| on));
            person += &format!("{id},Robin,Madeup,F,{born}\n");
            statuses += &format!("{id},C2,{entered},{left}\n");
            workers += &format!("i{id},{id},worker-{team},Allocated Worker,{team},{entered},\n");
            for (number, Episode { from, start, placement }) in life.episodes.iter().enumerate() {
                let end = life.episodes.get(number + 1).map(|it| (it.from, "X1")).or(life.left);
                let (to, reason) = (text(end.map(|it| it.0)), end.map_or("", |it| it.1));
                episodes += &format!("e{id}-{number},{id},c{id},{from},{start},{to},{reason}\n");
                placements += &format!("p{id}-{number},c{id},{from},{placement},{to}\n");
            }
            for (_, held) in life.reviews.iter().filter(|it| life.has_had(it.1, self.today)) {
                reviews += &format!("r{id}-{held},c{id},{held},N\n");
            }
        }
        let tables = [
            ("person", person),
            ("episodes", episodes),
            ("placements", placements),
            ("statuses", statuses),
            ("reviews", reviews),
            ("involvements", workers),
        ];
        let file = |(name, content): (&str, String)| json!({ "name": format!("{}/{name}.csv", self.today), "content": content });
        json!({ "kind": "ssd", "complete": complete, "files": tables.map(file) })
    }

    /// The value of a measure for these children at the end of a month, and the number of which a share is taken.
    pub fn count(
        &self,
        measure: &str,
        day: NaiveDate,
        counts: impl Fn(&Life) -> bool,
    ) -> (Option<usize>, Option<usize>) {
        let lives = || self.lives.iter().filter(|it| counts(it));
        let in_care = || lives().filter(|it| it.is_in_care(day));
        let year_from = after(day, 1) - Months::new(12);
        let is_in_year = |on: NaiveDate| (year_from..=day).contains(&on);
        let waiting = |days: i64| {
            let long = in_care().filter(|it| (day - it.entered).num_days() >= days);
            long.filter(|it| !it.has_home(day) && !it.is_unconfirmed(day)).count()
        };
        let waits = |route: &str| -> Vec<usize> {
            let reached = lives().filter(|it| is_in_year(it.home_on) && it.route != "no_home");
            let by_route = reached.filter(|it| route == "home" || it.route == route);
            by_route.map(|it| (it.home_on - it.entered).num_days() as usize).collect()
        };
        let share = |answers: Vec<bool>| {
            let (yes, all) = (answers.iter().filter(|it| **it).count(), answers.len());
            ((all > 0).then(|| (100.0 * yes as f64 / all as f64).round() as usize), Some(all))
        };
        let number = match measure {
            "in_care" => in_care().count(),
            "without_home_after_one_year" => waiting(365),
            "without_home_after_two_years" => waiting(730),
            "home_unconfirmed" => in_care().filter(|it| it.is_unconfirmed(day)).count(),
            "reviews_in_time" => {
                let due = lives().flat_map(|life| {
                    let all = life.reviews.iter().filter(move |(due, held)| {
                        is_in_year(*due.min(held))
                            && (life.has_had(*held, self.today) || life.is_in_care(*due))
                    });
                    all.map(|(due, held)| held <= due)
                });
                return share(due.collect());
            }
            "s1" => {
                let has_many = |life: &Life| life.moves(year_from, day) >= 2;
                return share(in_care().map(has_many).collect());
            }
            "s2" => {
                let long = in_care().filter(|it| it.entered <= after(day, 1) - Months::new(30));
                let since = after(day, 1) - Months::new(24);
                return share(long.map(|it| it.moves(since, day) == 0).collect());
            }
            _ => match measure.split_once("_to_") {
                Some((_, route)) => return (median(waits(route)), None),
                None => waits(measure.strip_prefix("reached_").unwrap()).len(),
            },
        };
        (Some(number), None)
    }
}

impl Life {
    pub fn is_in_care(&self, day: NaiveDate) -> bool {
        self.entered <= day && self.left.is_none_or(|(on, _)| day < on)
    }

    pub fn is_adopted(&self) -> bool {
        self.route == "adoption" && self.left.is_some()
    }

    fn has_had(&self, review: NaiveDate, today: NaiveDate) -> bool {
        review <= self.left.map_or(today, |(on, _)| on)
    }

    fn has_home(&self, day: NaiveDate) -> bool {
        self.home_on <= day
    }

    /// The changes of carer after one day, up to another.
    fn moves(&self, after: NaiveDate, to: NaiveDate) -> usize {
        self.episodes
            .iter()
            .filter(|it| it.start == "P" && after < it.from && it.from <= to)
            .count()
    }

    fn is_unconfirmed(&self, day: NaiveDate) -> bool {
        let since = self.episodes.iter().rfind(|it| it.from <= day).unwrap().from;
        !self.has_home(day)
            && since + Months::new(24) < day
            && day.years_since(self.born) >= Some(5)
    }
}

fn median(mut days: Vec<usize>) -> Option<usize> {
    days.sort_unstable();
    let middle = days.len() / 2;
    match days.len() {
        0 => None,
        odd if odd % 2 == 1 => Some(days[middle]),
        _ => Some((days[middle - 1] + days[middle]).div_ceil(2)),
    }
}
