//! The pauses between the attempts of a delivery.

use chrono::{DateTime, Utc};
use permanence_events::webhooks::queue::{attempted, pause};
use permanence_events::webhooks::record::{Delivery, DeliveryStatus};
use permanence_events::webhooks::sender::Outcome;
use permanence_store::ids::WebhookDeliveryId;
use permanence_store::ids::WebhookId;

#[test]
fn pauses_grow_and_respect_the_receiver() {
    let seconds = |failures, wait| pause(failures, wait).map(|pause| pause.num_seconds());
    assert_eq!(seconds(0, None), None);
    let grown: Vec<_> = (1..=10).filter_map(|failures| seconds(failures, None)).collect();
    assert_eq!(grown, [1, 2, 4, 8, 16, 32, 64, 128, 256, 300]);
    assert_eq!(seconds(1, Some(600)), Some(600));
}

#[test]
fn a_delivery_is_tried_again_until_the_schedule_ends() {
    let now = DateTime::<Utc>::default();
    let mut delivery = Delivery {
        id: WebhookDeliveryId::generate(),
        webhook_id: WebhookId::generate(),
        event_seq: 1,
        event_id: permanence_store::ids::AuditEventId::generate(),
        event_type: "permanence.case.created".to_owned(),
        person_id: None,
        status: DeliveryStatus::Retrying,
        attempts: 0,
        response_status: None,
        problem: None,
        next_at: None,
        created_at: now,
        updated_at: now,
    };
    let refused = Outcome { status: Some(500), problem: Some("refused"), retry_after: None };
    for wanted in [5, 300] {
        delivery = attempted(delivery, &refused, &[5, 300], now);
        let wait = delivery.next_at.map(|next| (next - now).num_seconds()).unwrap_or_default();
        assert!((wanted..=wanted + wanted / 10).contains(&wait), "{wait}");
    }
    delivery = attempted(delivery, &refused, &[5, 300], now);
    assert_eq!(
        (delivery.status, delivery.attempts, delivery.next_at),
        (DeliveryStatus::Failed, 3, None)
    );
    let accepted = Outcome { status: Some(204), ..Outcome::default() };
    assert_eq!(attempted(delivery, &accepted, &[], now).status, DeliveryStatus::Delivered);
}
