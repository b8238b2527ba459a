//! The navigation of the page `/docs/`: its groups of operations, its guides, and which operations are marked as core.

use serde_json::{Map, Value, json};

use crate::Endpoint;

/// The group of operations that resemble no listed one.
const OTHERS: &str = "Other operations";

/// What the page shows beside the API description.
#[derive(Debug, Clone, Copy, Default)]
pub struct Reference {
    /// Ids of the core operations, separated by white space.
    pub core: &'static str,
    /// A shell script with a paragraph for each of the first calls. A paragraph begins with `## ` and the operation id.
    pub samples: &'static str,
    /// The operations to begin with. Each is in one of the groups too.
    pub first: Group,
    pub groups: &'static [Group],
    /// The name of each guide below `docs/`, and its Markdown.
    pub guides: &'static [(&'static str, &'static str)],
}

#[derive(Debug, Clone, Copy, Default)]
pub struct Group {
    pub name: &'static str,
    pub about: &'static str,
    /// Operation ids, separated by white space.
    pub operations: &'static str,
}

impl Group {
    fn listed(self, endpoints: &[Endpoint]) -> impl Iterator<Item = &Endpoint> {
        let ids = self.operations.split_whitespace();
        ids.filter_map(|id| endpoints.iter().find(|endpoint| endpoint.id == id))
    }

    fn with(self, endpoints: &[Endpoint], added: Vec<&str>) -> Value {
        let ids: Vec<&str> = self.listed(endpoints).map(|one| one.id).chain(added).collect();
        json!({ "name": self.name, "description": self.about, "operations": ids })
    }
}

impl Reference {
    /// The JSON from which the page builds its navigation. Every operation is in a group.
    pub(crate) fn json(&self, endpoints: &[Endpoint]) -> Value {
        let is_listed = |id: &str| {
            self.groups.iter().any(|group| group.operations.split_whitespace().any(|it| it == id))
        };
        let unlisted = endpoints.iter().filter(|endpoint| !is_listed(endpoint.id));
        let unlisted: Vec<_> =
            unlisted.map(|one| (self.group_of(one, endpoints), one.id)).collect();
        let others = Group { name: OTHERS, ..Group::default() };
        let groups = [&self.first].into_iter().chain(self.groups).chain([&others]).map(|group| {
            let added = unlisted.iter().filter(|(name, _)| *name == group.name);
            group.with(endpoints, added.map(|(_, id)| *id).collect())
        });
        let groups: Vec<Value> =
            groups.filter(|group| group.pointer("/operations/0").is_some()).collect();
        let guides: Map<String, Value> =
            self.guides.iter().map(|(name, text)| ((*name).to_owned(), json!(text))).collect();
        json!({ "groups": groups, "guides": guides })
    }

    /// Chooses a group for an operation that no group lists: that of the operation with the most similar path.
    fn group_of(&self, new: &Endpoint, endpoints: &[Endpoint]) -> &'static str {
        let mut best = (0, OTHERS);
        for group in self.groups {
            let shared = group.listed(endpoints).map(|known| shared_segments(known.path, new.path));
            let shared = shared.max().unwrap_or_default();
            if shared > best.0 {
                best = (shared, group.name);
            }
        }
        best.1
    }
}

/// The number of segments with which both paths begin, apart from those of the council.
fn shared_segments(one: &str, other: &str) -> usize {
    let pairs = one.split('/').zip(other.split('/')).take_while(|(one, other)| one == other);
    pairs.filter(|(segment, _)| !["", "v1", "councils", "{council}"].contains(segment)).count()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Routes, health};

    #[test]
    fn an_operation_that_is_not_listed_joins_the_group_with_the_most_similar_path() {
        let groups = &[
            Group { name: "Formats", about: "", operations: "getSwagger getOpenApi" },
            Group { name: "Health", about: "", operations: "getReadiness" },
        ];
        let page =
            Reference { groups, ..Reference::default() }.json(&Routes::of(health::configure));
        let group = |name, ids| json!({ "name": name, "description": "", "operations": ids });
        let wanted = json!([
            group("Formats", json!(["getSwagger", "getOpenApi"])),
            group("Health", json!(["getReadiness", "getLiveness"])),
            group(OTHERS, json!(["getGroupedOpenApi", "getCoreOpenApi", "getOpenApi30"])),
        ]);
        assert_eq!(page.get("groups"), Some(&wanted));
    }
}
