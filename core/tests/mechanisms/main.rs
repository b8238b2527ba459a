//! Every mechanism through the public interface, over a small invented policy: tables of cases and properties.
#![allow(clippy::unwrap_used, clippy::expect_used, clippy::indexing_slicing, missing_docs)]

mod accepted_forms;
mod calendar_rules;
mod calendar_words;
mod clocks;
mod coded;
mod conditions;
mod contract;
mod counts;
mod deadlines;
mod derived;
mod derived_mistakes;
mod editions;
mod evaluation;
mod extents;
mod follow_ups;
mod for_each;
mod if_unknown;
mod last_day;
mod lists;
mod papers;
mod people;
mod quorum;
mod reading_facts;
mod recorded;
mod repeating;
mod sessions;
mod steps_and_shares;
mod supplied;
mod trial;
mod unknown;
mod unused;
