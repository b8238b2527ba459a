import { useQueryClient } from "@tanstack/react-query";
import type { ReactElement } from "react";
import { all, api, body } from "../../api/client";
import { can, choices, label, panelOf } from "../../api/council";
import { useId, useRead, useSitting } from "../../api/read";
import { causeOf, mistake, partlySaved, unusual, warningsOf } from "../../api/refusal";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { count, type Named, nameOf } from "../../format";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { anyOf, type Choices, object, oneOf } from "../../forms/schema";
import { paths } from "../../paths";
import { takesCarers } from "../bookings/carers";
import { useAgenda } from "./Sitting";
import { SittingPage } from "./SittingPage";

type Child = Named & { caseId: string };

interface Answers {
  children: string[];
  session?: string;
  refuseIfUnusual: boolean;
}

export function BookSeveral(): ReactElement {
  const { sitting, notOffered } = useSitting(useId());
  // A panel that lists no `requestTypes` hears every type of request.
  const heard = panelOf(sitting.panel)?.requestTypes;
  return (
    <SittingPage title="Book several children">
      <Offered by={{ ...sitting, notOffered }} operation="createBooking">
        <p className="narrow">
          Each child gets an item of their own. If the request is about carers, the next screen asks for them. To book
          siblings together, or a child who is to move to new carers, open the child's page.
        </p>
        <Choice
          title="What is the panel asked to consider?"
          choices={choices("request_types", heard?.length ? heard : undefined)}
          empty="The panel hears no requests."
        >
          {(requestType) => <Lists requestType={requestType} />}
        </Choice>
      </Offered>
    </SittingPage>
  );
}

function Lists({ requestType }: { requestType: string }): ReactElement {
  const rows = useRead("weekly", async () => {
    const lists = can("exceptions.read") ? (["overdue", "due_soon"] as const) : [];
    const read = lists.map((list) =>
      all((page) => api.GET("/overdue-children", { params: { query: { ...page, list } } })),
    );
    return (await Promise.all(read)).flat();
  });
  const due = rows.filter(({ reason, furtherReasons }) =>
    [reason, ...furtherReasons].some(({ step }) => step?.kind === "book" && step.requestTypes.includes(requestType)),
  );
  const lists: Choices = [
    ["due", "Children whom the weekly list says to book"],
    ["all", "All open cases"],
  ];
  return (
    <Choice name="list" title="From which list?" choices={lists} suggested={due.length > 0 ? "due" : "all"} empty="">
      {(list) =>
        list === "due" ? <Ticks requestType={requestType} listed={due} /> : <All requestType={requestType} />
      }
    </Choice>
  );
}

function All({ requestType }: { requestType: string }): ReactElement {
  const cases = useRead("cases", () =>
    all((page) => api.GET("/cases", { params: { query: { ...page, status: ["open"] } } })),
  );
  return <Ticks requestType={requestType} listed={cases.map((child) => ({ ...child, caseId: child.id }))} />;
}

function Ticks({ requestType, listed }: { requestType: string; listed: Child[] }): ReactElement {
  const sittingId = useId();
  const { entries, sitting } = useAgenda(sittingId);
  const reads = useQueryClient();
  const isBooked = (caseId: string): boolean =>
    entries.some((it) => it.caseId === caseId && it.requestType === requestType);
  const names = new Map(
    listed
      .filter(({ caseId }) => !isBooked(caseId))
      .map((child) => [child.caseId, `${nameOf(child)} (${child.reference})`]),
  );
  const sessions = sitting.sessions.filter(({ requestTypes }) => requestTypes.includes(requestType));
  const schema = object<Answers>(
    {
      session:
        sessions.length > 1 &&
        oneOf(
          "Session",
          sessions.map(({ session }) => [session, label("sessions", session)]),
        ),
      children: anyOf(
        "Children to book",
        [...names].toSorted(([, one], [, other]) => one.localeCompare(other)),
      ),
    },
    ["session", "children"],
  );

  async function save({ children, session, refuseIfUnusual }: Answers, guards: Guards): Promise<Saved> {
    const ticked = children.filter((caseId) => names.has(caseId));
    if (sessions.length > 1 && !session) throw mistake("/session", "Choose the session.");
    if (ticked.length === 0) throw mistake("/children", "Tick at least one child.");
    const refusals: string[] = [];
    const questions: string[] = [];
    let hasCarers = false;
    for (const caseId of ticked) {
      const header = { "Idempotency-Key": `${guards["Idempotency-Key"]}-${caseId}` };
      const request: Api["BookingCreate"] = { caseId, sittingId, requestType, session, refuseIfUnusual };
      try {
        const { booking } = await body(api.POST("/bookings", { params: { header }, body: request }));
        hasCarers ||= takesCarers(booking);
      } catch (failure) {
        const warnings = warningsOf(failure).map(({ message }) => message);
        refusals.push(`${names.get(caseId)} is not booked. ${causeOf(failure)}`);
        if (warnings.length > 0) questions.push(`${names.get(caseId)} is not booked yet. ${warnings.join(" ")}`);
      }
    }
    const booked = `Booked: ${count(ticked.length - refusals.length, "child", "children")}.`;
    if (refusals.length === 0)
      return { to: hasCarers ? paths.checkCarers(sittingId) : paths.sitting(sittingId), message: booked };
    await reads.invalidateQueries({ queryKey: ["agenda"] });
    if (questions.length === refusals.length)
      throw unusual(questions.length < ticked.length ? [booked, ...questions] : questions);
    const messages = [booked, ...refusals, "If a booking needs more answers, book it from the child's page."];
    if (hasCarers) messages.push('Then choose "Check the carers" on the sitting\'s page.');
    throw partlySaved(messages);
  }

  if (names.size === 0) return <p>This list has no child who is not booked yet.</p>;
  return (
    <Form
      name={requestType}
      schema={schema}
      button="Book them"
      cancel={paths.sitting(sittingId)}
      asksIfUnusual
      save={save}
    />
  );
}
