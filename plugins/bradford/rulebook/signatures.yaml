# The signatures on an exception report (BRA-EXCEPTION-09), for the rules in exceptions.yaml.
#
# A signature is its own fact, a field of the form, or an entry in the list of signatures.

derived:
  social_worker_on_form:
    means: When the social worker signed the form.
    first: [signed_at, signed_on]
    of: social_worker_signature
    if_unknown: ignore
  social_worker_in_list:
    means: When the social worker signed, according to the list.
    first: [signed_at, signed_on]
    of: signatures
    where: [&social_worker {member: role, is: social_worker}]
    if_unknown: ignore
  social_worker_undated:
    means: The number of the social worker's entries in the list that do not mention a date.
    count: signatures
    where: [*social_worker, {member: signed_at, absent: true}, {member: signed_on, absent: true}]
    if_unknown: ignore
  signed_by_social_worker:
    means: When the social worker signed; yes if the day is unknown.
    first_of:
      - {when: {fact: social_worker_signed_on, yes: true}, fact: social_worker_signed_on}
      - social_worker_on_form
      - social_worker_in_list
      - {when: {fact: social_worker_undated, at_least: 1}, value: true}
    if_unknown: ignore
  social_worker_has_signed:
    means: Whether the social worker has signed.
    holds:
      all:
        - {fact: signed_by_social_worker, yes: true}
        - not: {fact: signed_by_social_worker, after: as_of}
    if_unknown: ignore

  team_manager_on_form:
    means: When the team manager signed the form.
    first: [signed_at, signed_on]
    of: team_manager_signature
    if_unknown: ignore
  team_manager_in_list:
    means: When the team manager signed, according to the list.
    first: [signed_at, signed_on]
    of: signatures
    where: [&team_manager {member: role, is: team_manager}]
    if_unknown: ignore
  team_manager_undated:
    means: The number of the team manager's entries in the list that do not mention a date.
    count: signatures
    where: [*team_manager, {member: signed_at, absent: true}, {member: signed_on, absent: true}]
    if_unknown: ignore
  signed_by_team_manager:
    means: When the team manager signed; yes if the day is unknown.
    first_of:
      - {when: {fact: team_manager_signed_at, yes: true}, fact: team_manager_signed_at}
      - team_manager_on_form
      - team_manager_in_list
      - {when: {fact: team_manager_undated, at_least: 1}, value: true}
    if_unknown: ignore
  team_manager_has_signed:
    means: Whether the team manager has signed, and not before the social worker.
    holds:
      all:
        - {fact: signed_by_team_manager, yes: true}
        - not: {fact: signed_by_team_manager, after: as_of}
        - not: {all: [{fact: social_worker_has_signed, is: true}, {fact: signed_by_team_manager, before: signed_by_social_worker}]}
    if_unknown: ignore

  report_ready_at:
    means: When the report was signed off, if it has both signatures.
    first_of:
      - when: {all: [{fact: social_worker_has_signed, is: true}, {fact: team_manager_has_signed, is: true}]}
        fact: signed_by_team_manager
    if_unknown: ignore
