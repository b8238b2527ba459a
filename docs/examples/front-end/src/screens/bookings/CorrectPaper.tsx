import type { ReactElement } from "react";
import { useParams } from "react-router";
import { api } from "../../api/client";
import { useBooking } from "../../api/read";
import type { Api } from "../../api/types";
import { Choice } from "../../forms/Choice";
import { Form, type Guards, type Saved } from "../../forms/Form";
import { type Choices, longText, object } from "../../forms/schema";
import { type Address, paths } from "../../paths";
import { BookingPage } from "./BookingPage";
import { paperName } from "./Papers";
import { useUpload } from "./useUpload";

const WAYS: Choices<Api["Operation"]> = [
  ["uploadPaperFile", "Replace its file. The earlier file stays in the record. Any approval must be given again."],
  ["withdrawPaper", "Withdraw it: it was sent by mistake, or is about another child."],
];
const WITHDRAWAL = object<Api["PaperWithdrawal"]>({ reason: longText("Reason", "Do not name another child.") }, [
  "reason",
]);

export function CorrectPaper(): ReactElement {
  const { part } = useParams();
  const { id, papers } = useBooking();
  const paper = papers.find((one) => one.id === part);
  const to = paths.booking(id);

  async function withdraw(body: Api["PaperWithdrawal"], header: Guards): Promise<Saved> {
    await api.POST("/papers/{paperId}/withdrawal", { params: { path: { paperId: part ?? "" }, header }, body });
    return { to, message: "The paper is withdrawn. Send the right one, or the booking may come off the agenda." };
  }

  return (
    <BookingPage title="Replace or withdraw a paper">
      <Choice
        title={`What happens to: ${paperName(paper?.document ?? "")}?`}
        choices={WAYS.filter(([operation]) => paper?.operations.includes(operation))}
        empty="This paper is withdrawn, or can no longer be changed."
      >
        {(way) =>
          way === "withdrawPaper" ? (
            <Form schema={WITHDRAWAL} etag={paper?.etag} button="Withdraw the paper" cancel={to} save={withdraw} />
          ) : (
            paper && <Replace paper={paper} to={to} />
          )
        }
      </Choice>
    </BookingPage>
  );
}

function Replace({ paper, to }: { paper: Api["PaperView"]; to: Address }): ReactElement {
  const file = useUpload();

  async function replace(): Promise<Saved> {
    if (!file.hasFile) throw new Error("Choose a file.");
    return { to, message: "The file is replaced.", warnings: await file.send(paper) };
  }

  return (
    <Form name="file" schema={object({})} button="Replace the file" cancel={to} save={replace}>
      {file.field}
    </Form>
  );
}
