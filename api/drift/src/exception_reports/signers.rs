//! One person's signatures never count for two posts.

use permanence_cases::record::Case;
use permanence_service::rights::Role;

use super::record::{ExceptionReport, Signature};

/// Decides whether a new signature counts, and sets aside earlier ones that it outranks.
pub(super) fn weigh(report: &mut ExceptionReport, case: &Case, new: &mut Signature) {
    let worker = Role::SocialWorker.as_str();
    let is_workers_report = report.sign_off.missing.iter().any(|role| *role == worker)
        || report.signatures.iter().any(|one| one.role == worker);
    // Whoever records the social worker's own signature, the social worker cannot add the one that checks it.
    let is_the_worker = case.social_worker.as_ref() == Some(&new.recorded_by);
    if is_workers_report && is_the_worker && new.role != worker {
        new.set_aside = true;
        return;
    }
    let clashes =
        |old: &&mut Signature| !old.set_aside && old.role != new.role && is_same_person(old, new);
    let clashing: Vec<&mut Signature> = report.signatures.iter_mut().filter(clashes).collect();
    // A signature for one's own post outranks one on behalf of another, whose holder can still sign.
    if new.on_behalf.is_none() && clashing.iter().all(|old| old.on_behalf.is_some()) {
        clashing.into_iter().for_each(|old| old.set_aside = true);
    } else {
        new.set_aside = !clashing.is_empty();
    }
}

fn is_same_person(one: &Signature, other: &Signature) -> bool {
    let is_relayed = |it: &Signature| it.on_behalf.as_ref().is_some_and(|note| note.permitted);
    if !is_relayed(one) && !is_relayed(other) {
        return one.recorded_by == other.recorded_by;
    }
    // Only the name tells whose signature an administrator or a system has recorded.
    let name = |it: &Signature| it.name.as_ref().map(|name| name.trim().to_lowercase());
    name(one).is_some() && name(one) == name(other)
}
