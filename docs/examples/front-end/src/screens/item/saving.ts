// Saves an agenda item with one request after another: the attendance, the forms, the notes, and the outcome.
import { api, body } from "../../api/client";
import { can } from "../../api/council";
import { mistake, nullOn, Refusal } from "../../api/refusal";
import type { Api } from "../../api/types";
import { nameOf } from "../../format";
import type { Draft } from "../../forms/drafts";
import { answersOf, defaultsOf, formFor, isSame, type Values } from "../../forms/schema";
import { changedIn, clashIn, merged, saveForm, storedAnswers } from "./forms";
import { decisionOf, type Outcome, outcomesOf } from "./outcomes";
import {
  attendanceForm,
  formsToFillIn,
  type ItemValues,
  type Notes,
  notesOf,
  takesNotes,
  UNDECIDED,
  undecided,
} from "./questions";
import { type Item, latestMinutes } from "./reads";

export interface ItemDraft extends Draft {
  values: ItemValues;
  recorded: ItemValues;
  /** The last outcome that the user chose. Its form shows what they typed for it. */
  outcome?: Outcome;
}

const NOT_POSSIBLE =
  "This outcome is not possible now. If the quorum is missing, change who is present and save again. Otherwise choose another.";

/** One attempt to save. Each part changes `draft` when it is saved, so that the next attempt does not send it again. */
export class Saving {
  /** What is saved so far, in words. */
  readonly saved: string[] = [];
  readonly warnings: { message: string }[] = [];
  /** The pointer in the form of the part that is being saved. */
  part = "";
  /** The item, with the outcomes that are possible after a change of the attendance. */
  private current: Pick<Item, "view" | "hearing">;

  constructor(
    private readonly item: Item,
    public draft: ItemDraft,
  ) {
    this.current = item;
  }

  /** Returns whether an outcome was saved. */
  async all(): Promise<boolean> {
    await this.attendance();
    for (const form of formsToFillIn(this.item)) await this.form(form);
    await this.notes();
    const { outcome: key } = this.draft.values;
    const offered = outcomesOf(this.current.view, this.current.hearing);
    if (key === UNDECIDED || offered.length === 0) return false;
    const outcome = offered.find((one) => one.key === key);
    this.part = "/decision";
    if (!outcome) throw mistake("/outcome", NOT_POSSIBLE);
    await this.outcome(outcome);
    return true;
  }

  private change(values: ItemValues, recorded: ItemValues = {}): void {
    const { draft } = this;
    this.draft = { ...draft, values: { ...draft.values, ...values }, recorded: { ...draft.recorded, ...recorded } };
  }

  private async attendance(): Promise<void> {
    const { values, recorded, etag = "*" } = this.draft;
    const form = attendanceForm(this.item);
    const answers = answersOf(form ?? {}, values.attendance ?? {});
    if (!form || isSameList(answers, answersOf(form, recorded.attendance ?? {}))) return;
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
    // If the outcome was offered when the screen opened, still send it, so that a refusal has the server's own reason.
    const isOffered = outcomesOf(this.item.view, this.item.hearing).some(({ key }) => key === values.outcome);
    if (isOffered || values.outcome === UNDECIDED) return;
    this.current = { hearing, view: await body(api.GET("/bookings/{bookingId}", { params: { path } })) };
  }

  private follow(hearing: Api["HearingView"], typed: Values = {}): void {
    const attendance = defaultsOf(formFor(hearing.forms, "recordAttendanceAtItem") ?? {});
    this.change({ attendance: { ...attendance, ...typed }, losesQuorum: undefined }, { attendance });
    this.draft.etag = hearing.etag;
  }

  /** If the chair has changed and the user has not edited the prefilled name, replaces it with the new chair's. */
  private followChair({ chairName, recommendationId }: Api["HearingView"]): void {
    const { values, recorded } = this.draft;
    const [typed, filled] = [values.decision?.onBehalfOf, recorded.decision?.onBehalfOf];
    if (can("panel.decide") || recommendationId || typed !== filled) return;
    const onBehalfOf = chairName ?? undefined;
    if (onBehalfOf && onBehalfOf !== typed) {
      this.warnings.push({ message: `${onBehalfOf} chairs this item, so its outcome is in their name.` });
    }
    this.change({ decision: { ...values.decision, onBehalfOf } }, { decision: { ...recorded.decision, onBehalfOf } });
  }

  private async form(shown: Api["ItemForm"]): Promise<void> {
    const { form: code } = shown;
    const { values, recorded } = this.draft;
    const [before = {}, typed = {}] = [recorded.forms?.[code], values.forms?.[code]];
    if (changedIn(shown, before, typed).length === 0) return;
    this.part = `/forms/${code}`;
    const { booking } = this.item.view;
    // A colleague may have filled it in meanwhile, and a second submission would hide their answers.
    const params = { path: { bookingId: booking.id } };
    const { itemForms } = await body(api.GET("/bookings/{bookingId}/hearing", { params }));
    const form = itemForms.find((one) => one.form === code) ?? shown;
    const [content, clash] = [merged(form, before, typed), clashIn(form, before, typed)];
    const keep = (stored: Values): void =>
      this.change({ forms: { ...values.forms, [code]: content } }, { forms: { ...recorded.forms, [code]: stored } });
    if (clash) {
      keep(storedAnswers(form));
      throw clash;
    }
    this.warnings.push(...(await saveForm(form, booking, content)));
    if (!this.saved.includes("the form")) this.saved.push("the form");
    keep(content);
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

  private async outcome(outcome: Outcome): Promise<void> {
    const { code, schema, operation, decider } = outcome;
    const { values, recorded, idempotencyKey } = this.draft;
    const { id: bookingId, etag } = this.item.view;
    const params = { path: { bookingId }, header: { "If-Match": etag, "Idempotency-Key": idempotencyKey } };
    const forSiblings = values.decidesForSiblings === true && undecided(this.item, outcome).length > 0;
    const forWhom = forSiblings ? " for each child" : "";
    if (operation === "adjournBooking") {
      const reason = String(values.decision?.reason ?? "");
      await api.POST("/bookings/{bookingId}/adjournment", { params, body: { reason, forSiblings } });
      this.saved.push(`the deferral${forWhom}`);
      this.warnings.push({ message: "Afterwards, open the booking and move it to its next sitting." });
      return;
    }
    // `onBehalfOf` is prefilled with the chair's name, which is wrong if another post decides.
    const { carers, ...answers } = decisionOf(schema, code, {
      ...values.decision,
      ...(decider && { onBehalfOf: values.deciderName }),
    });
    // Unless the user changed them, each child keeps the carers of their own booking.
    const changed = isSame(carers, recorded.decision?.carers) ? undefined : carers;
    const request = { params, body: { ...answers, carers: changed, forSiblings } };
    const isDecision = operation === "recordDecision";
    const { findings } = await body(
      isDecision
        ? api.POST("/bookings/{bookingId}/decision", request)
        : api.POST("/bookings/{bookingId}/recommendation", request),
    );
    this.saved.push(`the ${isDecision ? "decision" : "recommendation"}${forWhom}`);
    this.warnings.push(...findings);
  }
}

function isSameList(one: Values, other: Values): boolean {
  const sorted = (values: Values): Values => ({
    ...values,
    present: (values.present as string[] | undefined)?.toSorted(),
  });
  return isSame(sorted(one), sorted(other));
}
