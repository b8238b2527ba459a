import { useQueryClient } from "@tanstack/react-query";
import type { ReactElement } from "react";
import { api } from "../../api/client";
import { label } from "../../api/council";
import { useId } from "../../api/read";
import { mistake, Refusal } from "../../api/refusal";
import { nameOf } from "../../format";
import { Form, type Saved } from "../../forms/Form";
import { isSame, object } from "../../forms/schema";
import { paths } from "../../paths";
import { carersField, takesCarers } from "../bookings/carers";
import { useAgenda } from "./Sitting";
import { SittingPage } from "./SittingPage";

/** The carers' names, by the id of the booking. */
type Answers = Record<string, string[]>;

/** The carers of all a sitting's undecided requests, in one form. */
export function CheckCarers(): ReactElement {
  const sittingId = useId();
  const entries = useAgenda(sittingId).entries.filter(takesCarers);
  const reads = useQueryClient();
  const to = paths.sitting(sittingId);
  const stored: Answers = Object.fromEntries(entries.map(({ bookingId, carers }) => [bookingId, carers]));
  const fields = entries.map((entry) => [
    entry.bookingId,
    carersField(
      `Carers for ${nameOf(entry)}`,
      `${label("request_types", entry.requestType)}. ${entry.carers.length > 0 ? "Check these names." : "No carers are named yet."}`,
    ),
  ]);

  async function save(answers: Answers, _: unknown, before: Answers): Promise<Saved> {
    for (const { bookingId, etag, carers } of entries) {
      const [typed = [], seen = []] = [answers[bookingId], before[bookingId]];
      // Skip the bookings that the user has not changed, so that a colleague's changes to them stay.
      if (isSame(typed, seen) || isSame(typed, carers)) continue;
      const params = { path: { bookingId }, header: { "If-Match": etag } };
      await api.PUT("/bookings/{bookingId}/carers", { params, body: { carers: typed } }).catch(async (failure) => {
        if (!(failure instanceof Refusal) || failure.status === 0) throw failure;
        await reads.invalidateQueries({ queryKey: ["agenda"] });
        throw mistake(`/${bookingId}`, failure.problem.errors?.[0]?.message ?? failure.message);
      });
    }
    return { to, message: "The carers are saved." };
  }

  return (
    <SittingPage title="Check the carers">
      {entries.length === 0 ? (
        <p>No undecided request that you can change is about carers.</p>
      ) : (
        <>
          <p className="narrow">The agenda, the minutes and the letters use these names.</p>
          <Form
            schema={object<Answers>(Object.fromEntries(fields), Object.keys(stored))}
            stored={stored}
            button="Save the carers"
            cancel={to}
            save={save}
          />
        </>
      )}
    </SittingPage>
  );
}
