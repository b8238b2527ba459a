// Each kind of step on the weekly list has a link to its screen, or says how it is taken.
import assert from "node:assert/strict";
import { test } from "node:test";
import { startStage } from "./support/stage.js";

const ROLE = "head_of_service";

test("each kind of step leads to its screen, whatever its sentence says", async (context) => {
  const stage = await startStage("bradford", "--with-work");
  context.after(() => stage.stop());
  /** @type {(path: string) => Promise<any>} */
  const first = async (path) => (await stage.call(ROLE, "GET", path)).items[0];
  const list = await stage.call("social_worker", "GET", "/overdue-children");
  const [row] = list.items;
  const { findingCode } = row.reason.step;
  const [closed, booking, form, section] = await Promise.all(
    ["/cases?status=closed", "/bookings?status=listed", "/forms?about=case", "/tracker-sections"].map(first),
  );
  const report = await stage.call("social_worker", "POST", `/cases/${row.caseId}/exception-reports`, {
    code: findingCode,
    reasons: "Invented.",
    plan: "Invented.",
  });
  const facts = [{ name: "proceedingsExtendedTo", label: "Proceedings extended to" }];
  const requestTypes = [booking.requestType];

  /** By kind: the step's fields, and the title of the screen that its first link opens, or its note. @type {Record<string, [object, string | RegExp]>} */
  const kinds = {
    record_fact: [{ operation: "putCaseFact", facts }, "Enter a fact"],
    submit_form: [{ operation: "submitForm", forms: [form] }, "Fill in a form"],
    record_event: [{ operation: "createCareEvent", eventKinds: ["review"] }, "Record a review, plan or meeting"],
    update_case: [{ operation: "updateCase" }, "Change details or carers"],
    reopen_case: [{ operation: "reopenCase" }, "Reopen the case"],
    close_case: [{ operation: "closeCase" }, "Close the case"],
    complete_task: [{ operation: "listTasks" }, "Child"],
    record_tracker_entry: [
      { operation: "recordTrackerEntry", tracker: section.tracker },
      "Add to a tracker, or update it",
    ],
    update_tracker_entry: [
      { operation: "updateTrackerEntry", tracker: section.tracker },
      "Add to a tracker, or update it",
    ],
    write_report: [{ operation: "createExceptionReport" }, "Write an exception report"],
    sign_report: [{ operation: "signOffExceptionReport", exceptionReportId: report.id }, "Exception report"],
    accept_delay: [{ operation: "createExceptionReport" }, "Accept the delay"],
    confirm_records: [{ operation: "confirmRecords" }, "Confirm the records"],
    book: [{ operation: "createBooking", requestTypes }, "Book a panel"],
    record_decision: [{ operation: "recordDecision", bookingId: booking.id }, "Agenda item"],
    record_recommendation: [{ operation: "recordRecommendation", bookingId: booking.id }, "Agenda item"],
    record_urgent_decision: [{ operation: "recordUrgentDecision", requestTypes }, "Record a decision outside panel"],
    ask_colleague: [{ operation: "confirmRecords" }, "Confirm the records"],
    wait_for_panel: [{ bookingId: booking.id }, "Booking"],
    look_again: [{}, /Nothing to record yet/],
    correct_case_system: [{}, /case system's next update/],
    send_data: [{}, /Ask your IT service/],
    as_the_rule_says: [{}, /Ends when the child's records/],
    reopen_task: [{ operation: "reopenFollowUp", followUpId: (await first("/tasks")).id }, "Task"],
  };
  const { components } = await stage.description();
  assert.deepEqual(Object.keys(kinds), components.schemas.NextStep.properties.kind["x-extensible-enum"]);
  kinds.of_a_later_server = [{ operation: "doSomethingNew" }, /These pages have no form/];

  // No council's records have every kind at once, so the test changes the step of a real row.
  const blank = {
    facts: [],
    forms: [],
    eventKinds: [],
    requestTypes: [],
    taskCodes: [],
    operation: null,
    tracker: null,
    bookingId: null,
    exceptionReportId: null,
  };
  const items = Object.entries(kinds).map(([kind, [fields]]) => {
    const step = {
      ...blank,
      findingCode,
      kind,
      text: "Do it.",
      responsibleRole: "team_manager",
      canAcceptDelay: false,
      ...fields,
    };
    return {
      ...row,
      caseId: kind === "reopen_case" ? closed.id : row.caseId,
      furtherReasons: [],
      operations: [],
      reason: { ...row.reason, step },
    };
  });
  const user = await stage.signIn(ROLE);
  await user.page.route("**/overdue-children?*", (route) => route.fulfill({ json: { ...list, items } }));
  for (const [index, [kind, [, expected]]] of Object.entries(kinds).entries()) {
    if (index === 0 || !user.page.url().endsWith("/weekly-list")) await user.follow("Weekly list");
    const reason = user.main.locator(".reason").nth(index);
    assert.match(await reason.innerText(), /Who: Team manager/, kind);
    if (expected instanceof RegExp) {
      assert.match(await reason.innerText(), expected, kind);
    } else {
      await user.follow(reason.getByRole("link"));
      assert.equal(await user.page.title(), `${expected} – Permanence panel`, kind);
    }
  }
  await user.leave();
});
