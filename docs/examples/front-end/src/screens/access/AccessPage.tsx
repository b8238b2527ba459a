import type { ReactElement, ReactNode } from "react";
import { api, body } from "../../api/client";
import { useId, useRead } from "../../api/read";
import type { Api } from "../../api/types";
import { Page } from "../../components/Page";
import { paths } from "../../paths";

export function readRestriction(caseId: string): Promise<Api["CaseRestriction"]> {
  return body(api.GET("/cases/{caseId}/restriction", { params: { path: { caseId } } }));
}

export function useRestriction(): Api["CaseRestriction"] {
  const caseId = useId();
  return useRead("restriction", () => readRestriction(caseId));
}

/** The frame of a form about access. It shows only the reference, because the case itself may be hidden from the user. */
export function AccessPage({ title, children }: { title: string; children: ReactNode }): ReactElement {
  const { caseId, reference } = useRestriction();
  return (
    <Page title={title} caption={`Reference ${reference}`} back={[paths.caseAccess(caseId), "Who can see this child"]}>
      {children}
    </Page>
  );
}
