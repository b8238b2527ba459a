//! Erases the types of the closures that run in a transaction, so that the transaction code is compiled only once.
//!
//! The code that lends a connection, begins and ends a transaction, repeats it and changes threads is long. If it were generic
//! over the closure, it would be compiled for each of about two hundred uses.

use std::any::Any;

use futures_util::future::LocalBoxFuture;

use super::StoreError;

/// The value or the error that some work returned.
type Returned = Box<dyn Any + Send>;

/// The result of some work; [`typed`] restores its types.
pub(crate) type Outcome = Result<Returned, Failure>;

/// Work that can run on another thread.
pub(crate) type Movable<C> = Box<dyn Work<C> + Send>;

pub(crate) enum Failure {
    Work(Returned),
    Store(StoreError),
}

/// An asynchronous function of a connection or a transaction.
pub(crate) trait Work<C> {
    fn run<'c>(self: Box<Self>, conn: &'c mut C) -> LocalBoxFuture<'c, Outcome>
    where
        Self: 'c;
}

impl<C, T, E, F> Work<C> for F
where
    T: Send + 'static,
    E: Send + 'static,
    F: AsyncFnOnce(&mut C) -> Result<T, E>,
{
    fn run<'c>(self: Box<Self>, conn: &'c mut C) -> LocalBoxFuture<'c, Outcome>
    where
        Self: 'c,
    {
        Box::pin(async move { untyped((*self)(conn).await) })
    }
}

impl From<StoreError> for Failure {
    fn from(fault: StoreError) -> Self {
        Self::Store(fault)
    }
}

/// The result with the types that the work returned.
pub(crate) fn typed<T: 'static, E: From<StoreError> + 'static>(outcome: Outcome) -> Result<T, E> {
    let changed = |_| E::from(StoreError::Corrupt("the type of a result has changed"));
    match outcome {
        Ok(value) => value.downcast().map(|value| *value).map_err(changed),
        Err(Failure::Work(error)) => Err(error.downcast().map_or_else(changed, |error| *error)),
        Err(Failure::Store(fault)) => Err(fault.into()),
    }
}

fn untyped<T: Send + 'static, E: Send + 'static>(result: Result<T, E>) -> Outcome {
    match result {
        Ok(value) => Ok(Box::new(value)),
        Err(error) => Err(Failure::Work(Box::new(error))),
    }
}
