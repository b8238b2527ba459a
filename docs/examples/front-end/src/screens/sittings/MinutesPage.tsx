import type { ReactElement, ReactNode } from "react";
import { useMinutes } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { SittingPage } from "./SittingPage";

interface Props {
  title: string;
  operation: Api["Operation"];
  /** The form, for the minutes and the address of their screen. */
  children(view: Api["MinutesView"], address: string): ReactNode;
}

/** The frame of a form about the minutes of the sitting in the address. */
export function MinutesPage({ title, operation, children }: Props): ReactElement {
  const view = useMinutes();
  return (
    <SittingPage title={title} isInMinutes>
      {view ? (
        <Offered by={{ ...view.minutes, notOffered: view.notOffered }} operation={operation}>
          {children(view, `/sittings/${view.minutes.sittingId}/minutes`)}
        </Offered>
      ) : (
        <p>The sitting has no minutes yet.</p>
      )}
    </SittingPage>
  );
}
