// Saves the parts of an item one after the other: the attendance, the notes, and the outcome.
import { api, body } from "../../api/client";
import { can } from "../../api/council";
import { mistake, nullOn, Refusal } from "../../api/refusal";
import type { Api } from "../../api/types";
import { nameOf } from "../../format";
import type { Draft } from "../../forms/drafts";
import { answersOf, defaultsOf, formFor, type Values } from "../../forms/schema";
import { decisionOf, type Outcome } from "./outcomes";
import { attendanceForm, type ItemValues, type Notes, notesOf, takesNotes, undecided } from "./questions";
import { type Item, latestMinutes } from "./reads";

export interface ItemDraft extends Draft {
  values: ItemValues;
  recorded: ItemValues;
}

/** One attempt to save. Each part changes `draft` when it is saved, so that the next attempt does not send it again. */
export class Saving {
  /** What is saved so far, in words. */
  readonly saved: string[] = [];
  readonly warnings: { message: string }[] = [];
  /** The pointer in the form of the part that is being saved. */
  part = "";

  constructor(
    private readonly item: Item,
    public draft: ItemDraft,
  ) {}

  async all(outcome: Outcome | undefined): Promise<void> {
    await this.attendance();
    await this.notes();
    if (outcome) await this.outcome(outcome);
  }

  private change(values: ItemValues, recorded: ItemValues = {}): void {
    const { draft } = this;
    this.draft = { ...draft, values: { ...draft.values, ...values }, recorded: { ...draft.recorded, ...recorded } };
  }

  private async attendance(): Promise<void> {
    const { values, recorded, etag = "*" } = this.draft;
    const form = attendanceForm(this.item);
    const answers = answersOf(form ?? {}, values.attendance ?? {});
    if (!form || isSame(answers, answersOf(form, recorded.attendance ?? {}))) return;
    this.part = "/attendance";
    const path = { bookingId: this.item.view.id };
    let hearing: Api["HearingView"];
    try {
      const params = { path, header: { "If-Match": etag } };
      hearing = await body(
        api.PUT("/bookings/{bookingId}/attendance", { params, body: { ...answers, keepQuorum: !values.losesQuorum } }),
      );
    } catch (failure) {
      const cause = failure instanceof Refusal ? failure.problem.errors?.[0] : undefined;
      if (cause?.pointer === "/keepQuorum") {
        this.part = "";
        this.change({ losesQuorum: false });
        throw mistake(
          "/losesQuorum",
          `${cause.message} If the list was wrong, tick this box and save again. If the person left later, take them off at a later item.`,
        );
      }
      if (!(failure instanceof Refusal) || failure.status !== 412) throw failure;
      // The ids of the people have changed with the list.
      hearing = await body(api.GET("/bookings/{bookingId}/hearing", { params: { path } }));
      this.follow(hearing, { guests: values.attendance?.guests });
      throw new Error("Someone has changed the sitting since you opened it. Check who is present, and save again.", {
        cause: failure,
      });
    }
    this.saved.push("who is present");
    this.follow(hearing);
    if (hearing.quorum?.state === "not_quorate") this.warnings.push({ message: "There is no quorum for this item." });
    this.followChair(hearing);
  }

  private follow(hearing: Api["HearingView"], typed: Values = {}): void {
    const attendance = defaultsOf(formFor(hearing.forms, "recordAttendanceAtItem") ?? {});
    this.change({ attendance: { ...attendance, ...typed }, losesQuorum: undefined }, { attendance });
    this.draft.etag = hearing.etag;
  }

  /** The name that was filled in is that of the chair before the change. */
  private followChair({ chairName, recommendationId }: Api["HearingView"]): void {
    const { values, recorded } = this.draft;
    const [typed, filled] = [values.decision?.onBehalfOf, recorded.decision?.onBehalfOf];
    if (can("panel.decide") || recommendationId || typed !== filled) return;
    const onBehalfOf = chairName ?? undefined;
    if (onBehalfOf && onBehalfOf !== typed) {
      this.warnings.push({ message: `${onBehalfOf} chairs this item, so its outcome is in their name.` });
    }
    this.change({ decision: { ...values.decision, onBehalfOf } }, { decision: { onBehalfOf } });
  }

  private async notes(): Promise<void> {
    const { notes = {} } = this.draft.values;
    const { notes: before = {} } = this.draft.recorded;
    const isNew = (name: keyof Notes): boolean => notes[name] !== before[name];
    const isDiscussed = isNew("discussion") || (isNew("forSiblings") && Boolean(notes.discussion));
    if (!isDiscussed && !isNew("privileged")) return;
    if (!takesNotes(this.item)) throw new Error("The minutes are approved, so your notes cannot be added.");
    this.part = "/notes";
    const minutes = await this.minutes();
    const now = notesOf(minutes, this.item);
    for (const name of ["discussion", "privileged"] as const) {
      if (!isNew(name) || now[name] === before[name] || now[name] === notes[name]) continue;
      this.change({}, { notes: { ...before, [name]: now[name] } });
      const message = `Someone else has changed this text to: "${now[name] ?? ""}". Saving again replaces it with yours.`;
      throw mistake(`/${name}`, message);
    }
    // Null removes a text that the user has emptied.
    const entry: Api["MinutesItemUpdate"] = {
      bookingId: this.item.view.id,
      ...(isDiscussed && { discussion: notes.discussion ?? null, forSiblings: notes.forSiblings ?? false }),
      ...(isNew("privileged") && { privileged: notes.privileged ?? null }),
    };
    const params = { path: { minutesId: minutes.id }, header: { "If-Match": minutes.etag } };
    const { entries } = await body(api.PATCH("/minutes/{minutesId}", { params, body: { entries: [entry] } }));
    this.saved.push("the notes");
    this.change({}, { notes });
    for (const sibling of notes.forSiblings && isDiscussed && notes.discussion ? this.item.siblings : []) {
      if (entries.find(({ bookingId }) => bookingId === sibling.bookingId)?.sharesDiscussion) continue;
      this.warnings.push({ message: `${nameOf(sibling)} already has other notes, which stay as they are.` });
    }
  }

  /** The minutes as they are now. The first notes of a sitting start them. */
  private async minutes(): Promise<Api["MinutesView"]> {
    const sittingId = this.item.sitting.id;
    const start = (): Promise<Api["MinutesView"] | null> =>
      body(api.POST("/sittings/{sittingId}/minutes", { params: { path: { sittingId } }, body: {} })).catch(nullOn(409));
    const minutes = (await latestMinutes(sittingId)) ?? (await start()) ?? (await latestMinutes(sittingId));
    if (!minutes) throw new Error("The minutes cannot be started.");
    return minutes;
  }

  private async outcome({ code, schema, operation, decider }: Outcome): Promise<void> {
    this.part = "/decision";
    const { values, idempotencyKey } = this.draft;
    const { id: bookingId, etag } = this.item.view;
    // The chair's name is filled in, but another post's decision is never in it.
    const answers = decisionOf(schema, code, {
      ...values.decision,
      ...(decider && { onBehalfOf: values.deciderName }),
    });
    const siblings = values.decidesForSiblings ? undecided(this.item) : [];
    const paramsOf = (booking: { bookingId: string; etag: string }) => ({
      path: { bookingId: booking.bookingId },
      header: { "If-Match": booking.etag, "Idempotency-Key": `${idempotencyKey}-${booking.bookingId}` },
    });
    if (operation === "adjournBooking") {
      const reason = { reason: String(values.decision?.reason ?? "") };
      for (const booking of [...siblings, { bookingId, etag }]) {
        await api.POST("/bookings/{bookingId}/adjournment", { params: paramsOf(booking), body: reason });
      }
      this.saved.push("the deferral");
      this.warnings.push({ message: "Afterwards, open the booking and move it to its next sitting." });
      return;
    }
    if (operation === "recordRecommendation") {
      // The child's own is the last, so that the form is still offered if a sibling's is refused.
      for (const sibling of siblings.filter(({ operations }) => operations.includes("recordRecommendation"))) {
        await api.POST("/bookings/{bookingId}/recommendation", { params: paramsOf(sibling), body: answers });
        this.saved.push(`the recommendation for ${nameOf(sibling)}`);
      }
      await api.POST("/bookings/{bookingId}/recommendation", { params: paramsOf({ bookingId, etag }), body: answers });
      this.saved.push("the recommendation");
      return;
    }
    const request = { params: paramsOf({ bookingId, etag }), body: { ...answers, forSiblings: siblings.length > 0 } };
    const { findings } = await body(api.POST("/bookings/{bookingId}/decision", request));
    this.saved.push(siblings.length > 0 ? "the decision for each child" : "the decision");
    this.warnings.push(...findings);
  }
}

function isSame(one: Values, other: Values): boolean {
  const text = (values: Values): string =>
    JSON.stringify({ ...values, present: (values.present as string[] | undefined)?.toSorted() });
  return text(one) === text(other);
}
