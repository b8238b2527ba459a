import type { ReactElement, ReactNode } from "react";
import { panelName } from "../../api/council";
import { useId, useSitting } from "../../api/read";
import { Page } from "../../components/Page";
import { day } from "../../format";
import { paths } from "../../paths";

/** The frame of a screen about the sitting in the address. */
export function SittingPage({
  title,
  isInMinutes,
  children,
}: {
  title: string;
  isInMinutes?: boolean;
  children: ReactNode;
}): ReactElement {
  const { id, panel, heldOn } = useSitting(useId()).sitting;
  return (
    <Page
      title={title}
      caption={`${panelName(panel)} · ${day(heldOn)}`}
      back={isInMinutes ? [paths.minutes(id), "Minutes"] : [paths.sitting(id), "Sitting"]}
    >
      {children}
    </Page>
  );
}
