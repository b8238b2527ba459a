//! Invariant 9: the history, the child's page, the minutes, the note and the letter agree on outcome, day, maker and carers.
//!
//! Each is compared with the ledger, so they cannot agree on something wrong.

use serde_json::{Value, json};

use crate::driver::Driver;
use crate::driver::server::{day, items, text};
use crate::fault::{Fault, Outcome, Symptom};
use crate::model::decisions::{DecisionVersion, Kind, Ledger, Request, WHY_URGENT, in_words};
use crate::model::staff::Person::Officer;
use crate::model::step::{Child, Verdict};

pub async fn agree(driver: &Driver) -> Outcome<Vec<Fault>> {
    let (ledger, mut faults) = (&driver.records.ledger, Vec::new());
    for (child, _) in driver.world.separate_cases() {
        let mut reader = DecisionChecker { driver, ledger, child, faults: &mut faults };
        reader.agenda().await?;
        if ledger.latest(child).is_none() {
            continue;
        }
        let withdrawn = reader.page_of_child().await?;
        reader.history(&withdrawn).await?;
        for made in reader.versions().filter(|it| it.end.is_none()) {
            reader.note_and_letters(made).await?;
        }
        for request in reader.requests() {
            reader.minutes(request).await?;
        }
    }
    Ok(faults)
}

/// Reads all that the server says of one child's requests.
struct DecisionChecker<'a> {
    driver: &'a Driver,
    ledger: &'a Ledger,
    child: Child,
    faults: &'a mut Vec<Fault>,
}

impl<'a> DecisionChecker<'a> {
    /// The booking on the next sitting.
    async fn agenda(&mut self) -> Outcome {
        let is_booked = self.driver.world.stored.agenda.contains(&self.child);
        let Some(request) = self.driver.request_of(self.child).filter(|_| is_booked) else {
            return Ok(());
        };
        let agenda = self.read(&format!("/sittings/{}/agenda", request.sitting)).await?;
        // Late papers or a closure can have taken it off.
        let Some(entry) = find(&agenda["entries"], "bookingId", &request.id) else { return Ok(()) };
        let standing = self.ledger.standing_of_request(request);
        self.has("agenda", entry, &json!({ "carers": request.carers, "standing": standing }));
        match self.ledger.brought_by(request) {
            Some(urgent) => self.urgent("agenda", entry, urgent),
            None => self.has("agenda", entry, &json!({ "urgentDecision": null })),
        }
        Ok(())
    }

    /// Returns the bookings that are withdrawn. The server does that too, when it closes a case.
    async fn page_of_child(&mut self) -> Outcome<Vec<&'a str>> {
        const PLACE: &str = "child's page";
        let page = self.read(&(self.driver.path(self.child) + "/overview")).await?;
        let mut withdrawn = Vec::new();
        for request in self.requests() {
            let booking = find(&page["bookings"], "id", &request.id).unwrap_or(&Value::Null);
            withdrawn.extend((booking["status"] == "withdrawn").then_some(request.id.as_str()));
            let standing = self.standing(request, &withdrawn);
            self.has("booking", booking, &json!({ "standing": standing }));
            // A correction of the carers is about the decision.
            if self.ledger.last_word(&request.id).is_none_or(|it| it.carers == request.carers) {
                self.has("booking", booking, &json!({ "carers": request.carers }));
            }
        }
        for made in self.versions().filter(|it| it.end.is_none()) {
            let shown = find(&page["decisions"], "id", &made.id).unwrap_or(&Value::Null);
            // The page has a recommendation only as the standing of its booking.
            if shown.is_null() && made.kind == Kind::Recommendation {
                continue;
            }
            self.decision(PLACE, shown, made);
            self.stands(PLACE, shown, made, &withdrawn);
        }
        for shown in items(&page["decisions"]).iter().filter(|it| it["status"] == "in_force") {
            if !self.versions().any(|it| it.end.is_none() && shown["id"] == it.id) {
                self.fault(PLACE, "a further decision", &shown["summary"]);
            }
        }
        // The steps of the weekly list are on this page too.
        let words = page.to_string();
        self.has_no_other_sentence(PLACE, &words);
        if !self.versions().any(|it| it.maker().is_none() && it.verdict == Verdict::Against) {
            self.omits(PLACE, &words, "panel did not agree");
        }
        Ok(withdrawn)
    }

    async fn history(&mut self, withdrawn: &[&str]) -> Outcome {
        const PLACE: &str = "history";
        let path = self.driver.path(self.child)
            + "/timeline?kind=booking&kind=decision&kind=earlier_decision";
        let entries = self.driver.server.list(Officer, &path).await?;
        let entry = |kind: &str, id: &str| {
            let is_it = |it: &&Value| it["kind"] == kind && it["subjectId"] == id;
            entries.iter().find(is_it).unwrap_or(&Value::Null)
        };
        for request in self.requests() {
            let wanted = json!({ "standing": self.standing(request, withdrawn) });
            self.has("history of a booking", entry("booking", &request.id), &wanted);
        }
        for made in self.versions() {
            let kind = if made.end.is_some() { "earlier_decision" } else { "decision" };
            let shown = entry(kind, &made.id);
            self.summary(PLACE, &shown["summary"], made);
            if let Some(end) = made.end {
                let status = if end.keeps_outcome { "corrected" } else { "replaced" };
                self.has(PLACE, shown, &json!({ "dayOn": end.on, "status": status }));
            } else {
                self.has(PLACE, shown, &json!({ "dayOn": made.on, "code": made.outcome() }));
                self.stands(PLACE, shown, made, withdrawn);
            }
        }
        Ok(())
    }

    async fn note_and_letters(&mut self, made: &DecisionVersion) -> Outcome {
        let view = self.read(&format!("/decisions/{}", made.id)).await?;
        self.decision("decision", &view, made);
        let note = &view["caseNote"];
        self.has("note", note, &json!({ "carers": made.carers, "outcomeLabel": made.label() }));
        self.prints("note", text(&note["text"]), made);
        let is_replaced = |it: &DecisionVersion| it.end.is_some_and(|end| !end.keeps_outcome);
        if !self.versions().any(is_replaced) {
            self.omits("note", &text(&note["text"]).to_lowercase(), "withdrawn");
        }
        let is_letter = |it: &&Value| it["kind"] == "letter" && it["status"] != "cancelled";
        let letters: Vec<&Value> = items(&view["followUps"]).iter().filter(is_letter).collect();
        if letters.len() != usize::from(made.panel.writes_to_carers) {
            self.fault("letter", "number", letters.len());
        }
        for letter in letters {
            self.letter(letter, made).await?;
        }
        Ok(())
    }

    /// The words are those of Derby's template, because no other policy has a letter.
    async fn letter(&mut self, task: &Value, made: &DecisionVersion) -> Outcome {
        let page = self.page(&format!("/letters/{}/page", text(&task["id"]))).await?;
        let is_sent = task["completedOn"].is_string();
        let to = match made.carers.is_empty() || made.was_sent_unnamed {
            false => made.carers.join(" and "),
            // The person who sent it had to type a name.
            true if is_sent => "Robin Example".to_owned(),
            true => "carers".to_owned(),
        };
        let verb = ["approve", "reject"][made.verdict as usize];
        self.says("letter", "carers", &page, &format!("<p>Dear {to}</p>"));
        self.says("letter", "outcome", &page, &format!("<strong>{verb}</strong>"));
        let decided = format!("Panel made its decision on {}", in_words(made.on));
        self.says("letter", "day and maker", &page, &decided);
        if !is_sent {
            self.says("letter", "reasons", &page, &made.reasons);
        }
        self.omits("letter", &page, "withdrawn");
        Ok(())
    }

    /// A draft has what stands today. Approved minutes keep what stood on their day, and say what has happened since.
    async fn minutes(&mut self, request: &Request) -> Outcome {
        const PLACE: &str = "minutes";
        let ledger = self.ledger;
        let (Some(path), Some(last)) = (&request.minutes, ledger.last_word(&request.id)) else {
            return Ok(());
        };
        let case = &self.driver.records.cases[&self.child];
        let minutes = self.read(&format!("{path}?caseId={case}")).await?;
        let page = self.page(&format!("{path}/page?caseId={case}")).await?;
        let entry = find(&minutes["entries"], "bookingId", &request.id).unwrap_or(&Value::Null);
        let fixed_on = day(&minutes["minutes"]["approvedOn"]).unwrap_or(self.driver.world.today);
        let minuted = ledger.on_booking(&request.id, fixed_on);
        let mut shown = vec![&entry["recommendation"], &entry["decision"]];
        shown.retain(|it| !it.is_null());
        if shown.len() != minuted.len() {
            self.fault(PLACE, "number", format!("{} in place of {}", shown.len(), minuted.len()));
        }
        for (shown, made) in shown.into_iter().zip(&minuted) {
            let withdrawn_on = ledger.withdrawn_on(made);
            let wanted = json!({
                "outcome": made.outcome(), "decidedOn": made.on, "carers": made.carers, "rationale": made.reasons,
                "withdrawnOn": withdrawn_on,
            });
            self.has(PLACE, shown, &wanted);
            self.has(PLACE, &shown["decidedBy"], &json!({ "role": post_of(made) }));
            self.summary(PLACE, &shown["summary"], made);
            if withdrawn_on.is_none() && shown["correctedOn"].is_string() != made.end.is_some() {
                self.fault(PLACE, "correctedOn", &shown["correctedOn"]);
            }
            self.prints("page of minutes", &page, made);
        }
        self.has_no_other_sentence("page of minutes", &page);
        let is_withdrawn = minuted.iter().any(|it| ledger.withdrawn_on(it).is_some());
        if page.contains("withdrawn") != is_withdrawn {
            self.fault("page of minutes", "note of a withdrawal", !is_withdrawn);
        }
        if last.kind == Kind::Decision && minuted.iter().all(|it| it.kind != Kind::Decision) {
            self.summary("laterDecision", &entry["laterDecision"], last);
            self.says("page of minutes", "later decision", &page, &last.sentence());
        }
        if let Some(urgent) = ledger.brought_by(request) {
            self.urgent(PLACE, entry, urgent);
            self.says("page of minutes", "urgent decision", &page, &urgent.sentence());
            self.says("page of minutes", "why it was urgent", &page, WHY_URGENT);
        }
        Ok(())
    }

    /// A decision in a list, or on its own.
    fn decision(&mut self, place: &str, shown: &Value, made: &DecisionVersion) {
        let wanted = json!({
            "outcome": made.outcome(), "outcomeLabel": made.label(), "decidedOn": made.on, "decidedBy": post_of(made),
            "carers": made.carers, "rationale": made.reasons, "status": "in_force",
        });
        self.has(place, shown, &wanted);
        self.summary(place, &shown["summary"], made);
        if let Some(maker) = made.maker() {
            self.has(place, shown, &json!({ "decidedByName": maker.name }));
        }
        if made.kind == Kind::Urgent {
            let said = self.ledger.ratification(made);
            let wanted = said.map_or("awaited", |it| ["ratified", "refused"][it as usize]);
            let status =
                shown.get("ratificationStatus").unwrap_or(&shown["ratification"]["status"]);
            if status != wanted {
                self.fault(place, "ratification", format!("{status} in place of {wanted}"));
            }
        }
    }

    fn urgent(&mut self, place: &str, item: &Value, made: &DecisionVersion) {
        let (place, shown) = (format!("urgent decision in {place}"), &item["urgentDecision"]);
        let wanted = json!({
            "id": made.id, "outcome": made.outcome(), "decidedOn": made.on, "decidedBy": post_of(made), "reason": WHY_URGENT,
        });
        self.has(&place, shown, &wanted);
        self.summary(&place, &shown["summary"], made);
    }

    /// A recommendation on a withdrawn booking waits for nothing.
    fn stands(&mut self, place: &str, shown: &Value, made: &DecisionVersion, withdrawn: &[&str]) {
        if made.booking.as_deref().is_none_or(|id| !withdrawn.contains(&id)) {
            self.has(place, shown, &json!({ "standing": self.ledger.standing(made) }));
        }
    }

    fn standing(&self, request: &Request, withdrawn: &[&str]) -> Option<&'static str> {
        (!withdrawn.contains(&request.id.as_str()))
            .then(|| self.ledger.standing_of_request(request))
    }

    fn summary(&mut self, place: &str, summary: &Value, made: &DecisionVersion) {
        self.says(place, "outcome", text(summary), &format!(": {}", made.label()));
        self.says(place, "day and maker", text(summary), &made.sentence());
        if made.kind == Kind::Urgent && self.ledger.ratification(made) != Some(Verdict::For) {
            self.omits(place, text(summary), "Ratified");
        }
    }

    /// A document with the whole decision.
    fn prints(&mut self, place: &str, page: &str, made: &DecisionVersion) {
        self.says(place, "outcome", page, &made.label());
        self.says(place, "day and maker", page, &made.sentence());
        self.says(place, "reasons", page, &made.reasons);
        match &made.carers[..] {
            [] => ["Carer:", "Carers:"].into_iter().for_each(|it| self.omits(place, page, it)),
            [one] => self.says(place, "carers", page, &format!("Carer: {one}")),
            both => self.says(place, "carers", page, &format!("Carers: {}", both.join(" and "))),
        }
    }

    /// Each day and maker in a text are those of one of the child's decisions.
    fn has_no_other_sentence(&mut self, place: &str, page: &str) {
        for verb in ["Decided on ", "Recommended on ", "Decided outside panel on "] {
            for (start, _) in page.match_indices(verb) {
                if !self.versions().any(|it| page[start..].starts_with(&it.sentence())) {
                    self.fault(place, "another day or maker", format!("{:.90}", &page[start..]));
                }
            }
        }
    }

    fn has(&mut self, place: &str, shown: &Value, wanted: &Value) {
        for (name, value) in wanted.as_object().expect("members") {
            if shown[name] != *value {
                self.fault(place, name, format!("{} in place of {value}", shown[name]));
            }
        }
    }

    fn says(&mut self, place: &str, what: &str, page: &str, words: &str) {
        if !page.contains(words) {
            self.fault(place, what, format!("no `{words}` in: {page}"));
        }
    }

    fn omits(&mut self, place: &str, page: &str, words: &str) {
        if let Some(start) = page.find(words) {
            self.fault(place, words, format!("it says: {:.200}", &page[start..]));
        }
    }

    fn fault(&mut self, place: &str, what: &str, detail: impl ToString) {
        let subject = format!("{place}, {what}");
        self.faults.push(Symptom::RecordsDisagree.of(self.child, &subject, detail));
    }

    fn requests(&self) -> impl Iterator<Item = &'a Request> + use<'a> {
        let child = self.child;
        self.ledger.requests.iter().filter(move |it| it.child == child)
    }

    fn versions(&self) -> impl Iterator<Item = &'a DecisionVersion> + use<'a> {
        let child = self.child;
        self.ledger.made.iter().filter(move |it| it.child == child)
    }

    async fn read(&self, path: &str) -> Outcome<Value> {
        self.driver.server.get(Officer, path).send().await
    }

    /// The body of a page.
    async fn page(&self, path: &str) -> Outcome<String> {
        let html = self.driver.server.get(Officer, path).allowing(&[]).await?.text;
        Ok(html.split_once("<main>").map_or("", |(_, body)| body).replace("&#39;", "'"))
    }
}

fn find<'a>(list: &'a Value, name: &str, id: &str) -> Option<&'a Value> {
    items(list).iter().find(|it| it[name] == id)
}

fn post_of(made: &DecisionVersion) -> &'static str {
    made.maker().map_or("panel", |it| it.post)
}
