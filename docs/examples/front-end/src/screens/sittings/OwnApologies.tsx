import type { ReactElement, ReactNode } from "react";
import { all, api } from "../../api/client";
import { me } from "../../api/council";
import { useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Button } from "../../components/Button";
import { Summary } from "../../components/Summary";
import { paths } from "../../paths";
import { AGREE_APOLOGIES, answerToApologies, apologiesOf } from "../work/apologies";
import { STATUSES } from "../work/Asked";
import { StaffName } from "../work/StaffName";

export function hasApologised({ apologies }: Api["SittingDetail"]): boolean {
  return apologies.some(({ personRef }) => personRef === me.subject);
}

/** Lets a panel member send or take back their apologies for a coming sitting. Other users see nothing. */
export function OwnApologies({ detail }: { detail: Api["SittingDetail"] }): ReactNode {
  const canSend = detail.sitting.operations.includes("sendApologies");
  const canWithdraw = detail.sitting.operations.includes("withdrawApologies");
  if (!canSend && !canWithdraw) return null;
  return (
    <section>
      <h2>If you cannot come</h2>
      <Latest sittingId={detail.id} />
      <div className="govuk-button-group">
        <Button to={paths.sendApologies(detail.id)} when={canSend}>
          {hasApologised(detail) ? "Propose a substitute" : "Send my apologies"}
        </Button>
        <Button to={paths.withdrawApologies(detail.id)} when={canWithdraw}>
          Take back my apologies
        </Button>
      </div>
    </section>
  );
}

function Latest({ sittingId }: { sittingId: string }): ReactElement | undefined {
  const query = { sittingId, asked: true, code: [AGREE_APOLOGIES], status: STATUSES };
  const task = useRead("apologies", () =>
    all((page) => api.GET("/tasks", { params: { query: { ...page, ...query } } })),
  )
    .toSorted((one, other) => one.id.localeCompare(other.id))
    .at(-1)?.followUp;
  if (!task) return undefined;
  const { substitute, withdrawnOn } = apologiesOf(task) ?? {};
  return (
    <Summary
      rows={[
        ["Your apologies", answerToApologies(task)],
        [
          "Substitute whom you proposed",
          substitute && !withdrawnOn && <StaffName key="name" userId={substitute.personRef} />,
        ],
      ]}
    />
  );
}
