import type { ReactElement, ReactNode } from "react";
import { all, api } from "../../api/client";
import { label } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Link } from "../../components/links";
import { Page } from "../../components/Page";
import { List } from "../../components/place";
import { Table } from "../../components/Table";
import { Tag } from "../../components/Tag";
import { WayLink } from "../../components/WayLink";
import { day, nameOf, prose } from "../../format";
import { paths } from "../../paths";
import { pageOfChild } from "../../steps";
import { answerToApologies, apologiesOf } from "./apologies";

export const STATUSES: Api["FollowUpStanding"][] = ["open", "completed", "cancelled"];

/** The tasks that the user has asked for, the latest news first. */
export function Asked(): ReactElement {
  const tasks = useRead("asked", () =>
    all((page) => api.GET("/tasks", { params: { query: { ...page, asked: true, status: STATUSES } } })),
  ).toSorted((one, other) => Date.parse(other.followUp.updatedAt) - Date.parse(one.followUp.updatedAt));
  return (
    <Page title="What I asked for" back={[paths.myWork(), "My work"]}>
      <List name="What I asked for">
        <Table
          rows={tasks}
          empty="You have asked for nothing. To ask about a child, open their page."
          idOf={({ id }) => id}
          columns={{
            Task: (task) => <WayLink way={{ to: paths.task(task.id), name: prose(task.title) }} />,
            Child: (task) =>
              task.followUp.caseId && <Link to={pageOfChild(task.followUp.caseId, task.followUp)}>{nameOf(task)}</Link>,
            For: ({ followUp }) => followUp.assigneeName ?? label("roles", followUp.responsibleRole),
            Due: ({ followUp }) => day(followUp.dueOn),
            Answer: ({ followUp }) =>
              apologiesOf(followUp) ? (
                answerToApologies(followUp)
              ) : (
                <>
                  <Tag status={followUp.status} /> {answerOf(followUp)}
                </>
              ),
          }}
        />
      </List>
    </Page>
  );
}

function answerOf({ status, completedOn, note, details }: Api["FollowUpView"]): ReactNode {
  const { cancelledBy, cancelledBecause, putOffFrom, putOffBecause } = details as Record<string, string | undefined>;
  if (completedOn) return <span className="quiet typed">{note}</span>;
  if (status === "cancelled") return cancelledBy && <span className="quiet typed">{cancelledBecause}</span>;
  return (
    putOffFrom && (
      <>
        <span className="late">Put off from {day(putOffFrom)}.</span>
        <span className="quiet typed">{putOffBecause ?? "No reason was given."}</span>
      </>
    )
  );
}
