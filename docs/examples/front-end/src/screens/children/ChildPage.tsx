import type { ReactElement, ReactNode } from "react";
import { useCase } from "../../api/read";
import type { Api } from "../../api/types";
import { Offered } from "../../components/Offered";
import { Page } from "../../components/Page";
import { nameOf } from "../../format";
import { paths } from "../../paths";

/** The frame of a form about the child in the address. */
export function ChildPage({
  title,
  operation,
  children,
}: {
  title: string;
  operation?: Api["Operation"];
  children: ReactNode;
}): ReactElement {
  const child = useCase();
  return (
    <Page title={title} caption={nameOf(child)} back={[paths.child(child.id), nameOf(child)]}>
      {operation ? (
        <Offered by={child} operation={operation}>
          {children}
        </Offered>
      ) : (
        children
      )}
    </Page>
  );
}
