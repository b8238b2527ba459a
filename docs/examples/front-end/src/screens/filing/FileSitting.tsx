import { useMutation, useQueryClient } from "@tanstack/react-query";
import { type ReactElement, useState } from "react";
import { api } from "../../api/client";
import { label } from "../../api/council";
import { useId, useMinutes } from "../../api/read";
import { Link } from "../../components/links";
import { Restricted } from "../../components/Restricted";
import { Table } from "../../components/Table";
import { day, joined, nameOf, prose } from "../../format";
import { paths } from "../../paths";
import { SittingPage } from "../sittings/SittingPage";
import {
  documentName,
  DownloadToFile,
  type FilingTask,
  isReplaced,
  progressOf,
  useFiling,
  whoseFile,
} from "./documents";

const MISTAKE = "It was ticked as filed by mistake.";

export function FileSitting(): ReactElement {
  const sittingId = useId();
  const view = useMinutes();
  // The order does not depend on the status, so that a row keeps its place when it is ticked.
  const tasks = useFiling(sittingId).toSorted(
    (one, other) => nameOf(one).localeCompare(nameOf(other)) || one.id.localeCompare(other.id),
  );
  const isCorrected = view && (view.outOfDate || (view.minutes.status === "draft" && view.minutes.revision > 1));
  return (
    <SittingPage title="File the documents">
      {isCorrected && (
        <p className="govuk-inset-text">
          <Link to={paths.minutes(sittingId)}>The minutes</Link> are to be corrected. When the chair has approved the
          correction, each minute that has changed must be filed again.
        </p>
      )}
      {view && !view.complete && (
        <p className="govuk-inset-text">
          This sitting heard a child whose case you cannot open, so their documents are not counted here. Someone who
          has access must file them: if in doubt, ask the head of service.
        </p>
      )}
      {tasks.length > 0 && (
        <>
          <p className="narrow">Download each document, put it on the file in your case system, and then tick it.</p>
          <p>
            <output>
              <strong>{progressOf(tasks)}</strong>
              {isCorrected && ", before the correction"}
            </output>
          </p>
        </>
      )}
      <Table
        rows={tasks}
        empty="There is nothing for you to file. If the policy wants the minutes on a child's file, they are listed here once the chair has approved them."
        columns={{
          Child: (task) => (
            <>
              {task.followUp.caseId && <Link to={paths.child(task.followUp.caseId)}>{nameOf(task)}</Link>}{" "}
              {view?.entries.some(({ caseId, restricted }) => restricted && caseId === task.followUp.caseId) && (
                <Restricted />
              )}
            </>
          ),
          Document: (task) => (
            <>
              <strong>{documentName(task)}</strong>
              <span className="quiet">
                <Link to={paths.task(task.id)}>{prose(task.title)}</Link>
              </span>
              {!isReplaced(task, tasks) && <DownloadToFile task={task} />}
            </>
          ),
          "Whose file": ({ filing }) => whoseFile(filing),
          Filing: (task) =>
            isReplaced(task, tasks) ? `${filedOn(task)} It was corrected since.` : <Tick key={task.id} task={task} />,
        }}
      />
    </SittingPage>
  );
}

function filedOn({ followUp, filing }: FilingTask): string {
  return `${joined([`Filed on ${day(followUp.completedOn)}`, filing.reference], " as ")}.`;
}

/** A tick completes the task at once, and taking it away opens the task again. */
function Tick({ task }: { task: FilingTask }): ReactElement {
  const { id, etag, filing, followUp } = task;
  const reads = useQueryClient();
  const [reference, setReference] = useState(filing.reference ?? "");
  const isFiled = followUp.completedOn !== null;
  const { mutate, isPending, error } = useMutation({
    async mutationFn() {
      const params = { path: { followUpId: id }, header: { "If-Match": etag } };
      if (isFiled) await api.POST("/follow-ups/{followUpId}/reopening", { params, body: { reason: MISTAKE } });
      else {
        const body = { reference: reference.trim() || undefined };
        await api.POST("/follow-ups/{followUpId}/completion", { params, body });
      }
    },
    onSettled: () => reads.invalidateQueries({ queryKey: ["filing"] }),
    networkMode: "always",
  });
  const canChange = followUp.operations.includes(isFiled ? "reopenFollowUp" : "completeTask");
  const about = (
    <span className="govuk-visually-hidden">
      {joined([nameOf(task), documentName(task), filing.on === "carers" && "for the carers"])}
    </span>
  );
  const owner = followUp.assigneeName ?? label("roles", followUp.responsibleRole);
  return (
    <div className="filing">
      {canChange && !isFiled && (
        <>
          <label className="quiet" htmlFor={`${id}-reference`}>
            Reference (optional) {about}
          </label>
          <input
            className="govuk-input"
            id={`${id}-reference`}
            value={reference}
            maxLength={200}
            autoComplete="off"
            spellCheck={false}
            onChange={(event) => setReference(event.target.value)}
          />
        </>
      )}
      {canChange && (
        <div className="govuk-checkboxes__item govuk-checkboxes--small">
          <input
            className="govuk-checkboxes__input"
            id={id}
            type="checkbox"
            checked={isFiled}
            aria-disabled={isPending}
            onChange={() => isPending || mutate()}
          />
          <label className="govuk-label govuk-checkboxes__label" htmlFor={id}>
            Filed {about}
          </label>
        </div>
      )}
      <span className="quiet">
        {isPending
          ? "Saving…"
          : isFiled
            ? filedOn(task)
            : joined(
                [
                  !canChange && "Not filed yet",
                  owner && `For ${owner}`,
                  followUp.dueOn && `Due ${day(followUp.dueOn)}`,
                ],
                " · ",
              )}
      </span>
      {error && (
        <span className="govuk-error-message" role="alert">
          {prose(error.message)}
        </span>
      )}
    </div>
  );
}
