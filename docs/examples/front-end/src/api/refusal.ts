import type { Api } from "./types";

/** A request that failed. Status 0 means that no response came. */
export class Refusal extends Error {
  constructor(
    readonly status: number,
    readonly problem: Partial<Api["Problem"]> = {},
  ) {
    super(explain(status, problem));
  }
}

function explain(status: number, { code, detail, requestId }: Partial<Api["Problem"]>): string {
  if (status === 0) return "The server cannot be reached. Check your connection, and try again.";
  if (status === 401) return "The server does not accept your sign-in. Tell your IT service.";
  if (status === 404) return "This record does not exist, or you do not have access to it.";
  if (status === 412) return "Someone has changed this record since you opened it. Check it, and then save again.";
  if (status === 413) return "The file or text is too large.";
  if (status >= 500) return `The server has a fault. Try again later.${requestId ? ` Reference: ${requestId}` : ""}`;
  if (code === "forbidden") return `Your role does not allow this. ${detail}`;
  if (code === "key_reused") {
    return "Your earlier answers were saved, without your latest changes. Saving again adds a second record.";
  }
  return detail ?? `The server refused the request (${status}).`;
}

/** A mistake that a screen finds itself. It appears at its field, like one that the server finds. */
export function mistake(pointer: string, message: string): Refusal {
  return new Refusal(422, { errors: [{ in: "body", pointer, message, code: "required" }] });
}

/** For `catch`: turns a refusal with this status into null. */
export function nullOn(status: number): (failure: unknown) => null {
  return (failure) => {
    if (failure instanceof Refusal && failure.status === status) return null;
    throw failure;
  };
}

/** The message of a failed request, for a form that sends several requests. */
export function causeOf(failure: unknown): string {
  if (!(failure instanceof Error)) throw failure;
  return (failure instanceof Refusal && failure.problem.errors?.[0]?.message) || failure.message;
}

/** The error of a form that saved only some of its requests. Each message becomes a line of the summary of errors. */
export function partlySaved(messages: string[]): Refusal {
  return new Refusal(422, {
    errors: messages.map((message) => ({ in: "body", pointer: "", code: "invalid", message })),
  });
}

/** The warnings because of which the server refused a request sent with `refuseIfUnusual`. Empty if there is a real error. */
export function warningsOf(failure: unknown): Api["FieldError"][] {
  const errors = (failure instanceof Refusal && failure.problem.errors) || [];
  return errors.every(({ code }) => code === "unusual") ? errors : [];
}

/** Creates a refusal that `warningsOf` recognises, so that a screen can word the warnings itself and name the child. */
export function unusual(messages: string[]): Refusal {
  return new Refusal(422, {
    errors: messages.map((message) => ({ in: "body", pointer: "", code: "unusual", message })),
  });
}
