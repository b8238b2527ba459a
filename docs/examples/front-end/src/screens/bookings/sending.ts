// Sends one paper with its file, for the screens that send one or several.
import { api, body } from "../../api/client";
import { can } from "../../api/council";
import { causeOf } from "../../api/refusal";
import type { Api } from "../../api/types";
import type { Saved } from "../../forms/Form";
import { dateAndTime, text } from "../../forms/schema";
import type { Upload } from "./useUpload";

export const PLACE = text(
  "Where the paper is kept, if you send no file",
  "For example, its reference in your case system.",
);

/** The field for the time of arrival. Only the panel's staff get it, because they enter papers that reached them earlier. */
export const ARRIVAL =
  can("panel.manage") &&
  dateAndTime("Date and time of arrival, if not now", "A paper that arrived before the deadline is not late.");

/** New idempotency keys for forms whose paper was withdrawn. Repeating the form's own key would return the withdrawn paper. */
const laterKeys = new Map<string, string>();

/** `view` is the booking as it was when the screen opened. Returns the warnings about the file. */
export async function sendPaper(
  view: Api["BookingView"],
  submission: Api["PaperSubmission"],
  file: Upload,
  key: string,
): Promise<NonNullable<Saved["warnings"]>> {
  const params = { path: { bookingId: view.id }, header: { "Idempotency-Key": laterKeys.get(key) ?? key } };
  const { papers } = await body(api.POST("/bookings/{bookingId}/papers", { params, body: submission }));
  const ofKind = papers.filter(({ document }) => document === submission.document);
  // The papers are in the order of their arrival, so the new one need not be the last.
  const added = ofKind.findLast((paper) => view.papers.every(({ id }) => id !== paper.id));
  const paper = added ?? ofKind.at(-1);
  if (!file.hasFile || !paper) return [];
  try {
    return await file.send(paper);
  } catch (failure) {
    const isGone = added && (await withdraw(added));
    if (isGone) laterKeys.set(key, crypto.randomUUID());
    const state = isGone ? "The paper is not sent." : "The paper is recorded, but its file is not.";
    throw new Error(`${state} ${causeOf(failure)}`, { cause: failure });
  }
}

/** Takes back a paper that did not get its file. Without a connection it stays, and the next attempt gives it the file. */
function withdraw({ id: paperId, etag }: Api["PaperView"]): Promise<boolean> {
  const params = { path: { paperId }, header: { "If-Match": etag } };
  return api.POST("/papers/{paperId}/withdrawal", { params, body: { reason: "Its file did not arrive." } }).then(
    () => true,
    () => false,
  );
}
