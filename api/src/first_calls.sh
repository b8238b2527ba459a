# The `curl` samples of the API description. They run in this order against a new sandbox.

## getCouncil
# Start `permanence sandbox`, and work in the same folder. To repeat the samples, restart it.
URL=$(jq -r .url sandbox.json) API=$(jq -r .api sandbox.json)
JSON="Content-Type: application/json"
# One token with two roles keeps the samples short. In `sandbox.json`, each role has its own.
TOKEN=$(curl -sS -H "$JSON" "$URL/sandbox/tokens" -d '{
  "subject": "panel_administrator", "roles": ["panel_administrator", "integration_client"]
}' | jq -r .token)
AUTH="Authorization: Bearer $TOKEN"
curl -sS -H "$AUTH" "$API" | jq '{name, currentEdition}'

## syncCases
ANSWER=$(curl -sS -H "$AUTH" -H "$JSON" "$API/external/my-system/cases" -d '{"cases": [{
  "id": "1", "reference": "FIRST-1", "givenName": "Wren", "familyName": "Example", "dateOfBirth": "2022-06-11",
  "careEvents": [{"id": "E-1", "kind": "episode", "startedOn": "2025-06-02",
    "details": {"start": "S", "legalStatus": "C2", "placement": "U6", "provider": "PR1"}}]
}]}')
CASE=$(jq -r '.results[0].caseId' <<<"$ANSWER")
jq . <<<"$ANSWER"

## listOverdueChildren
ANSWER=$(curl -sS -H "$AUTH" "$API/overdue-children?limit=3")
TODAY=$(jq -r .summary.asOf <<<"$ANSWER")
jq '.items[] | {reference, reason: .reason.message}' <<<"$ANSWER"

## createSitting
# The sitting was yesterday, so that its decision can be recorded now.
DAY=$(jq -nr --arg day "$TODAY" '$day + "T00:00:00Z" | fromdate - 86400 | todate[:10]')
ANSWER=$(curl -sS -H "$AUTH" -H "$JSON" "$API/sittings" -d '{"heldOn": "'$DAY'"}')
SITTING=$(jq -r .id <<<"$ANSWER")
jq '.made[0] // .' <<<"$ANSWER"

## createBooking
ANSWER=$(curl -sS -H "$AUTH" -H "$JSON" "$API/bookings" -d '{
  "caseId": "'$CASE'", "sittingId": "'$SITTING'",
  "requestType": "permanent_fostering_match", "requestedBy": "social_worker"
}')
BOOKING=$(jq -r .id <<<"$ANSWER")
jq '.checklist // .' <<<"$ANSWER"

## submitPaperwork
curl -sS -H "$AUTH" -H "$JSON" "$API/bookings/$BOOKING/papers" -d '{
  "document": "long_term_fostering_matching_report", "receivedAt": "'$DAY'T08:00:00Z",
  "approvals": ["team_manager"], "contents": ["child_involvement", "danger_statements", "safety_statements"]
}' | jq '.papers // .'

## recordAttendance
# `If-Match: *` accepts any version of the sitting.
curl -sS -X PUT -H "$AUTH" -H "$JSON" -H "If-Match: *" "$API/sittings/$SITTING/attendance" -d '{"present": [
  {"role": "head_of_service", "capacity": "member", "personRef": "hos-1"},
  {"role": "iro_manager", "capacity": "member", "personRef": "iro-2"},
  {"role": "social_work_service_manager", "capacity": "member", "personRef": "sm-3"}
]}' | jq '.quorum[0].state // .'

## getBooking
# The booking has the version that a decision needs, and the outcomes, each with the `schema` of its form.
ANSWER=$(curl -sS -H "$AUTH" "$API/bookings/$BOOKING")
VERSION=$(jq -r .etag <<<"$ANSWER")
jq '[.outcomes[].code]' <<<"$ANSWER"

## recordDecision
curl -sS -H "$AUTH" -H "$JSON" -H "If-Match: $VERSION" "$API/bookings/$BOOKING/decision" -d '{
  "outcome": "approved", "rationale": "The carers meet the needs of the child.", "onBehalfOf": "Alex Example"
}' | jq '.errors // {id, outcome, status}'

## listTasks
curl -sS -H "$AUTH" "$API/tasks?caseId=$CASE" | jq '.items[] | {title, role: .followUp.responsibleRole, dueOn: .followUp.dueOn}'

## listEvents
curl -sS -H "$AUTH" "$API/events?caseId=$CASE" | jq -r '.items[].type'
