import type { ReactElement, ReactNode } from "react";
import { useMinutes } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { type Address, paths } from "../../paths";
import { SittingPage } from "./SittingPage";

interface Props {
  title: string;
  operation: Api["Operation"];
  /** Renders the form. It gets the minutes, and the address of the Minutes screen. */
  children(view: Api["MinutesView"], address: Address): ReactNode;
}

/** The frame of a form about the minutes of the sitting in the address. */
export function MinutesPage({ title, operation, children }: Props): ReactElement {
  const view = useMinutes();
  return (
    <SittingPage title={title} isInMinutes>
      {view ? (
        <Offered by={{ ...view.minutes, notOffered: view.notOffered }} operation={operation}>
          {children(view, paths.minutes(view.minutes.sittingId))}
        </Offered>
      ) : (
        <p>The sitting has no minutes yet.</p>
      )}
    </SittingPage>
  );
}
