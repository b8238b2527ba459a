//! The marks that earlier versions wrote into a case are read without loss.

use permanence_cases::imported::CaseDetails;
use permanence_cases::last_sent::{Sender, upgraded};
use serde_json::json;

#[test]
fn the_values_of_each_source_move_into_one_map() {
    let old = json!({ "imported": {
        "socialWorker": { "value": "sw-1", "table": "allocations", "on": "2026-01-05" },
        "fromTable": { "socialWorker": "sw-1", "lawyer": null },
        "synced": { "lcs": {
            "members": { "team": "north", "status": "by_episodes", "closedOn": "2026-02-02" },
            "cleared": ["service"],
            "completeKinds": ["review"]
        } }
    } });
    let new = upgraded(&old).unwrap();
    assert_eq!(upgraded(&new), None);
    let imported = CaseDetails::read(&new).unwrap().imported;
    let worker = imported.allocated("socialWorker").unwrap();
    assert_eq!(json!([worker.value, worker.on]), json!(["sw-1", "2026-01-05"]));
    assert_eq!(json!(imported.last_sent.of(Sender::Table)), old["imported"]["fromTable"]);
    assert_eq!(
        json!(imported.last_sent.of(Sender::System("lcs"))),
        json!({ "service": null, "team": "north" })
    );
    assert!(imported.has_synced_episodes() && imported.is_complete("review"));
    assert_eq!(json!(imported.synced["lcs"].closed_on), "2026-02-02");
}
