//! Decides whether a signature on an exception report counts. One person's signatures never count for two posts, so
//! that a second person always checks the report.

use permanence_cases::record::Case;
use permanence_panel::people::names::{Names, is_same_name};
use permanence_service::rights::Role;

use super::record::{ExceptionReport, Signature};

/// Decides whether a new signature counts, and sets aside earlier signatures that it outranks. `names` has the names
/// of the child's social worker and of everyone who recorded a signature.
pub(super) fn weigh(report: &mut ExceptionReport, case: &Case, names: &Names, new: &mut Signature) {
    let worker = Role::SocialWorker.as_str();
    let is_workers_report = report.sign_off.missing.iter().any(|role| *role == worker)
        || report.signatures.iter().any(|one| one.role == worker);
    // The social worker cannot add the signature that checks their own, also if another user recorded theirs.
    let is_the_worker = case.social_worker.as_ref().is_some_and(|id| {
        *id == new.recorded_by || stated(new).is_some_and(|name| names.is_called(id, name))
    });
    if is_workers_report && is_the_worker && new.role != worker {
        new.set_aside = true;
        return;
    }
    let clashes = |old: &&mut Signature| {
        !old.set_aside && old.role != new.role && is_same_person(names, old, new)
    };
    let clashing: Vec<&mut Signature> = report.signatures.iter_mut().filter(clashes).collect();
    // A signature for one's own post outranks one on behalf of another, whose holder can still sign.
    if new.on_behalf.is_none() && clashing.iter().all(|old| old.on_behalf.is_some()) {
        clashing.into_iter().for_each(|old| old.set_aside = true);
    } else {
        new.set_aside = !clashing.is_empty();
    }
}

/// The name on a signature that was recorded for another person.
fn stated(signature: &Signature) -> Option<&str> {
    signature.on_behalf.as_ref().and(signature.name.as_deref())
}

/// The user whose own signature it is. Only the name tells whose signature an administrator or a system has recorded.
fn signer(signature: &Signature) -> Option<&str> {
    let is_relayed = signature.on_behalf.as_ref().is_some_and(|note| note.permitted);
    (!is_relayed).then_some(signature.recorded_by.as_str())
}

fn is_same_person(names: &Names, one: &Signature, other: &Signature) -> bool {
    let is_name_of = |name: &str, it: &Signature| {
        it.name.as_deref().is_some_and(|own| is_same_name(own, name))
            || signer(it).is_some_and(|id| names.is_called(id, name))
    };
    (signer(one).is_some() && signer(one) == signer(other))
        || stated(one).is_some_and(|name| is_name_of(name, other))
        || stated(other).is_some_and(|name| is_name_of(name, one))
}
