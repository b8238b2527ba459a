//! A repeated request has one effect and one response, even if both run at the same time.

use permanence_api::store::idempotency::{
    Claim, Claimed, FirstAnswer, KEPT_FOR, idempotency_forget_in_txn, idempotency_get,
    idempotency_keep_in_txn,
};
use permanence_api::store::{Store, StoreError, Tx};

use super::cases::{council, moment};
use crate::on_both_databases;

fn claim(body: &str) -> Claim {
    Claim {
        council: council(),
        caller: "u-1".to_owned(),
        operation: "createCase".to_owned(),
        key: "k-1".to_owned(),
        request_hash: body.as_bytes().to_vec(),
    }
}

fn answer() -> FirstAnswer {
    FirstAnswer {
        status: 201,
        body: "{\"b\":1,  \"a\":2}".to_owned(),
        location: Some("/v1/councils/anytown/cases/1".to_owned()),
        etag: Some("\"1\"".to_owned()),
    }
}

async fn ask(
    store: &Store,
    body: &str,
    at: chrono::DateTime<chrono::Utc>,
) -> Result<Claimed, StoreError> {
    let claim = claim(body);
    store
        .write(async move |tx: &mut Tx| {
            match idempotency_keep_in_txn(tx, &claim, &answer(), at).await? {
                true => Ok(Claimed::New),
                false => idempotency_get(tx, &claim, at).await,
            }
        })
        .await
}

on_both_databases!(
    async fn the_first_response_is_returned_again_byte_for_byte(database: &TestDatabase) {
        let store = database.store().await;
        assert_eq!(ask(&store, "one", moment()).await.unwrap(), Claimed::New);
        assert_eq!(ask(&store, "one", moment()).await.unwrap(), Claimed::Again(answer()));
        assert_eq!(ask(&store, "two", moment()).await.unwrap(), Claimed::Reused);
    }

    async fn of_many_concurrent_requests_one_is_executed(database: &TestDatabase) {
        let store = database.store().await;
        let many: Vec<_> = (0..10).map(|_| ask(&store, "one", moment())).collect();
        let claimed = futures_util::future::join_all(many).await;
        let news = claimed.iter().filter(|claimed| matches!(claimed, Ok(Claimed::New))).count();
        let repeats =
            claimed.iter().filter(|claimed| matches!(claimed, Ok(Claimed::Again(_)))).count();
        assert_eq!((news, repeats), (1, 9), "{claimed:?}");
    }

    async fn a_failed_request_does_not_use_up_the_key(database: &TestDatabase) {
        let store = database.store().await;
        let failed = store
            .write(async move |tx: &mut Tx| {
                idempotency_keep_in_txn(tx, &claim("one"), &answer(), moment()).await?;
                Err::<(), _>(StoreError::Abandoned)
            })
            .await;
        assert!(failed.is_err());
        assert_eq!(ask(&store, "two", moment()).await.unwrap(), Claimed::New);
    }

    async fn a_key_expires_and_can_be_used_again(database: &TestDatabase) {
        let store = database.store().await;
        let late = moment() + KEPT_FOR;
        assert_eq!(ask(&store, "one", moment()).await.unwrap(), Claimed::New);
        let just_before = late - chrono::TimeDelta::microseconds(1);
        assert!(matches!(ask(&store, "one", just_before).await.unwrap(), Claimed::Again(_)));
        assert_eq!(ask(&store, "two", late).await.unwrap(), Claimed::New);
        let forgotten = store
            .write(async move |tx: &mut Tx| {
                idempotency_forget_in_txn(tx, &council(), late + KEPT_FOR).await
            })
            .await
            .unwrap();
        assert_eq!(forgotten, 1);
    }
);
