//! Works out which lines of the destruction log were written by another copy of the database, such as a test clone that shares
//! the log's folder. Such lines must neither prevent the start nor fail `verify`.
//!
//! Before a process writes to the log, it begins a *period*, and each line names its period. The database stores its own periods.
//! The log has those of all copies, each with its predecessor. So the periods form a tree: this database's own are the *trunk*,
//! and each copy is a *branch*. A running server that sees a new branch begins a new period, which proves that the branch did not
//! replace it.
//!
//! An id in the database would not be enough, because a clone of the machine has the same id. For the same reason, the result
//! never decides whether a line is applied: an exact clone cannot be told from this database's own past.

use std::collections::BTreeMap;

use permanence_core::CouncilCode;
use permanence_store::ids::AnyId;
use serde::{Deserialize, Serialize};

#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct Period {
    pub council: CouncilCode,
    /// The id of the period.
    pub begins: AnyId,
    pub follows: Option<AnyId>,
    /// `address` and `place` are digests of where the database was: see `Store::address_and_place`.
    pub address: String,
    pub place: String,
    /// The last position in the audit log when the period began.
    pub position: i64,
}

/// The periods that this database has stored for one council, and its current location and state.
#[derive(Debug, Clone)]
pub struct Database {
    pub periods: Vec<Period>,
    pub address: String,
    pub place: String,
    /// The last position in the audit log.
    pub head: i64,
    /// Whether the database recorded a restore, a failover or a crash of PostgreSQL in its last period.
    pub has_recovered: bool,
    /// Whether this process has served the database since it last compared it with the log, so that no one can have restored a
    /// snapshot.
    pub is_running: bool,
}

impl Database {
    #[must_use]
    pub fn has_moved(&self) -> bool {
        self.periods.last().is_some_and(|it| it.place != self.place)
    }

    /// Whether the database has been restored or has failed over since it was last served.
    fn is_restored(&self) -> bool {
        self.has_recovered && self.has_moved() && !self.is_running
    }

    /// Whether the database is a backup from before a move, restored at the new address at which this period began.
    fn has_moved_to(&self, period: &Period) -> bool {
        self.is_restored()
            && period.address == self.address
            && self.periods.last().is_some_and(|it| it.address != self.address)
    }

    /// Whether nothing suggests that the database was reset to an older state.
    #[must_use]
    pub fn is_intact(&self) -> bool {
        !self.has_recovered && (self.is_running || !self.has_moved())
    }
}

/// The tree of periods in a destruction log, from the point of view of one database.
pub struct Lineage<'a> {
    database: &'a Database,
    /// The periods in the log by their id, each with the number of its first line.
    logged: BTreeMap<AnyId, (usize, &'a Period)>,
    /// The database's own periods, and the logged periods that continue them in the same place. The value is true if the database
    /// has ended the period.
    trunk: BTreeMap<AnyId, bool>,
    /// The number of the line on which the last period of the trunk begins.
    end: Option<usize>,
}

impl<'a> Lineage<'a> {
    #[must_use]
    pub fn new(database: &'a Database, periods: &'a [(usize, Period)]) -> Self {
        let logged: BTreeMap<_, _> =
            periods.iter().rev().map(|(number, it)| (it.begins, (*number, it))).collect();
        // A period counts as ended only when the database has all lines that it wrote in that period.
        let mut trunk: BTreeMap<_, _> =
            database.periods.iter().map(|it| (it.begins, true)).collect();
        let mut next =
            database.periods.last().filter(|_| !(database.is_running && database.is_intact()));
        while let Some(period) = next {
            let continues =
                |it: &&Period| it.follows == Some(period.begins) && it.place == period.place;
            let mut following = logged.values().map(|(_, it)| *it).filter(continues);
            next = following.next().filter(|it| !trunk.contains_key(&it.begins));
            next = next.filter(|_| following.next().is_none());
            trunk.insert(period.begins, false);
        }
        let end = trunk.keys().filter_map(|id| Some(logged.get(id)?.0)).max();
        Self { database, logged, trunk, end }
    }

    /// Returns whether another copy of the database wrote a line or a checkpoint, and the first period of that copy's branch.
    /// `number` is the number of the line; a checkpoint has none.
    #[must_use]
    pub fn writer(&self, period: Option<AnyId>, number: Option<usize>) -> (bool, Option<AnyId>) {
        let Database { periods, place, is_running, .. } = self.database;
        let Some(id) = period else { return (!periods.is_empty(), None) };
        if let Some(has_ended) = self.trunk.get(&id) {
            return (*has_ended, None);
        }
        let (root, is_intact) = (self.root(id), self.database.is_intact());
        let own_place = periods.last().map_or(place, |it| &it.place);
        let is_elsewhere = root.is_some_and(|(_, it)| it.place != *own_place);
        // After a move, the old server can keep running for a while. So after a restore, a line counts as a copy's only if the
        // trunk has a period that began after that line.
        let since =
            number.filter(|_| self.database.is_restored()).or(root.map(|it| it.0)).or(number);
        let is_outlived = since.is_some()
            && self.end > since
            && !root.is_some_and(|(_, it)| self.database.has_moved_to(it));
        let is_copy = is_outlived
            || if is_elsewhere { is_intact || *is_running } else { is_intact && *is_running };
        (is_copy, Some(root.map_or(id, |(_, it)| it.begins)))
    }

    /// Whether a period is the database's last one, or continues it in the same place.
    #[must_use]
    pub fn may_be_own(&self, period: Option<AnyId>) -> bool {
        period.is_some_and(|id| self.trunk.get(&id) == Some(&false))
    }

    /// Whether a period began at an address that the database has had.
    #[must_use]
    pub fn is_at_own_address(&self, id: AnyId) -> bool {
        self.logged.get(&id).is_some_and(|(_, logged)| {
            self.database.periods.iter().any(|own| own.address == logged.address)
        })
    }

    /// Whether a branch has begun since the last period of the trunk.
    #[must_use]
    pub fn has_new_branch(&self) -> bool {
        let is_root = |it: &Period| it.follows.is_none_or(|id| self.trunk.contains_key(&id));
        self.logged.values().any(|(number, it)| Some(*number) > self.end && is_root(it))
    }

    /// The number of the line that begins the database's last period in this log; `None` if the log has none of its periods.
    #[must_use]
    pub fn last_own_line(&self) -> Option<usize> {
        self.database.periods.iter().rev().find_map(|it| Some(self.logged.get(&it.begins)?.0))
    }

    /// Whether the log alone shows that a period belongs to a copy in another place. Tampering with the database cannot fake
    /// this.
    #[must_use]
    pub fn is_of_copy_elsewhere(&self, id: AnyId) -> bool {
        let Some((_, root)) = self.root(id) else { return false };
        let mut own = self.trunk.keys().filter_map(|id| self.logged.get(id)).peekable();
        own.peek().is_some()
            && own.all(|(_, it)| it.place != root.place)
            && self.writer(Some(id), None).0
    }

    fn root(&self, id: AnyId) -> Option<(usize, &'a Period)> {
        let of_branch =
            |id: AnyId| self.logged.get(&id).copied().filter(|_| !self.trunk.contains_key(&id));
        // The number of steps is limited, because the periods of a damaged log can form a cycle.
        std::iter::successors(of_branch(id), |(_, it)| of_branch(it.follows?))
            .take(self.logged.len())
            .last()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each logged period is written as its name, its predecessor and its place. The database has the period `a`, begun in the
    /// place `1`.
    #[test]
    fn a_period_is_of_a_copy_only_if_it_cannot_be_the_past() {
        let id = |name: u8| format!("{name:032}").parse::<AnyId>().expect("an id");
        for (log, state, expected) in [
            ("a-1 xa1", "recovered moved", &[false, false][..]),
            ("a-1 xa1", "recovered", &[false, false]),
            ("a-1 xa1", "", &[false, false]),
            ("a-1 xa1", "moved", &[false, false]),
            ("a-1 xa1", "running", &[true, true]),
            ("a-1 xa2 cx2", "", &[false, true, true]),
            ("a-1 xa2", "running recovered moved", &[false, true]),
            ("a-1 xa2", "recovered moved", &[false, false]),
            ("a-1 xa2 ca1 dx2", "recovered moved", &[false, true, false, false]),
            ("a-1 xa9 ca1", "recovered moved", &[false, false, false]),
            ("a-1 xa1 ca1", "recovered moved", &[false, false, false]),
            ("a-1 xc1 cx1", "recovered moved", &[false, false, false]),
        ] {
            let period = |word: &[u8]| Period {
                council: CouncilCode::new("anytown").expect("a code"),
                begins: id(word[0]),
                follows: (word[1] != b'-').then(|| id(word[1])),
                address: char::from(word[2]).to_string(),
                place: char::from(word[2]).to_string(),
                position: 0,
            };
            let periods: Vec<_> =
                log.split(' ').map(|it| period(it.as_bytes())).enumerate().collect();
            let database = Database {
                periods: vec![period(b"a-1")],
                address: if state.contains("moved") { "9" } else { "1" }.to_owned(),
                place: if state.contains("moved") { "9" } else { "1" }.to_owned(),
                head: 0,
                has_recovered: state.contains("recovered"),
                is_running: state.contains("running"),
            };
            let lineage = Lineage::new(&database, &periods);
            let found: Vec<_> = periods
                .iter()
                .map(|(at, it)| lineage.writer(Some(it.begins), Some(*at)).0)
                .collect();
            assert_eq!(found, expected, "{log}, {state}");
        }
    }
}
