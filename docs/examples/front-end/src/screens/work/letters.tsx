// Parts of a task's page that are about a letter: the facts that it lacks, and a sent letter whose decision was
// corrected.
import type { ReactElement } from "react";
import { api, body } from "../../api/client";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Download } from "../../components/Download";
import { Link } from "../../components/links";
import { day, prose } from "../../format";
import { fieldsOf } from "../../forms/schema";
import { paths } from "../../paths";

export const ADDRESSEES = "addresseeNames";
export const NO_ADDRESSEE = "This letter has no addressee.";

/** The facts that a letter must state, and that neither the records nor its draft give. */
export function lackedBy({ schema }: Api["TaskView"]): string[] {
  const { facts } = fieldsOf(schema);
  return facts?.required?.filter((name) => fieldsOf(facts)[name]?.default === undefined) ?? [];
}

export function readTask(followUpId: string): Promise<Api["TaskView"]> {
  return body(api.GET("/tasks/{followUpId}", { params: { path: { followUpId } } }));
}

export function SentLetter({ letterId }: { letterId: string }): ReactElement {
  const { title, followUp } = useRead(letterId, () => readTask(letterId));
  const to = paths.task(letterId);
  return (
    <section>
      <h2>The letter</h2>
      <p>
        <Link to={to}>{prose(title)}</Link>.{" "}
        {followUp.completedOn
          ? `It was sent on ${day(followUp.completedOn)}, before the decision was corrected. The decision still stands.`
          : "It is open again. This task ends when you mark the letter as sent."}
      </p>
      {followUp.completedOn && (
        <p>
          <Download path={`/letters/${letterId}/page`} name="letter">
            Download the letter as it was sent (PDF)
          </Download>
        </p>
      )}
      <Button to={paths.reopenTask(letterId)} when={followUp.operations.includes("reopenFollowUp")} isMain>
        Send the letter again
      </Button>
    </section>
  );
}
