//! A care history as events, and back.

use chrono::{DateTime, Utc};
use permanence_cases::care_events::history::{EPISODE, EventDraft, drafts, history};
use permanence_cases::care_events::record::CareEvent;
use permanence_core::care::Coverage;
use permanence_returns::{SourceFile, read};
use permanence_store::ids::{CareEventId, CaseId};
use serde_json::Value;

fn stored(draft: &EventDraft) -> CareEvent {
    let at = DateTime::<Utc>::default();
    CareEvent {
        id: CareEventId::generate(),
        case_id: CaseId::generate(),
        kind: draft.kind.to_owned(),
        started_on: draft.started_on,
        ended_on: draft.ended_on,
        details: draft.details.clone(),
        source: "ssda903".to_owned(),
        source_key: Some(draft.source_key.clone()),
        withdrawn_on: None,
        version: 1,
        created_at: at,
        updated_at: at,
    }
}

#[test]
fn a_history_converted_to_events_and_back_is_unchanged() {
    let files = [
        (
            "e.csv",
            "CHILD,DECOM,RNE,LS,CIN,PLACE,PLACE_PROVIDER,DEC,REC,URN\n1,01/05/2023,S,V2,N1,U6,PR1,01/09/2024,X1,SC1\n1,01/09/2024,B,E1,N1,A6,PR1,,,\n",
        ),
        ("r.csv", "CHILD,REVIEW,REVIEW_CODE\n1,20/05/2023,PN1\n"),
        ("p.csv", "CHILD,DATE_PLACED,DATE_PLACED_CEASED,REASON_PLACED_CEASED\n1,01/06/2024,,\n"),
        ("a.csv", "CHILD,DATE_INT,DATE_MATCH,FOSTER_CARE\n1,01/06/2024,01/08/2024,0\n"),
        ("v.csv", "CHILD,PREV_PERM,LA_PERM,DATE_PERM\n1,P2,,zz/03/2019\n"),
        ("m.csv", "CHILD,MISSING,MIS_START,MIS_END\n1,M,01/02/2024,02/02/2024\n"),
        ("s.csv", "CHILD,SW_ID,SW_DECOM,SW_DEC,SW_REASON\n1,SW1,01/05/2023,,FCONTA\n"),
        ("d.csv", "CHILD,DOLO_START,DOLO_END\n1,01/02/2024,\n"),
        ("u.csv", "CHILD,SEX,DOB,DUC\n1,M,01/02/2010,01/02/2028\n"),
    ];
    let files: Vec<_> = files
        .iter()
        .map(|(name, text)| SourceFile { name, content: text.as_bytes().into(), year: None })
        .collect();
    let reading = read(&files, "2025-03-31".parse().unwrap()).unwrap();
    let before = &reading.children.get("1").unwrap().history;
    let events: Vec<CareEvent> = drafts(before, "ssda903").iter().map(stored).collect();
    assert_eq!(events.len(), 10);
    let (after, unreadable) = history(before.date_of_birth, &events, before.coverage.clone());
    assert_eq!((&after, unreadable), (before, 0));
}

#[test]
fn an_event_that_does_not_match_its_kind_is_counted_and_left_out() {
    let draft = EventDraft {
        kind: EPISODE,
        started_on: None,
        ended_on: None,
        details: Value::Null,
        source_key: "x".to_owned(),
    };
    assert_eq!(history(None, &[stored(&draft)], Coverage::default()).1, 1);
}
