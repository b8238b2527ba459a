import type { ReactNode } from "react";
import type { Api } from "../api/types";
import { prose } from "../format";

/** Lists a record's findings: the problems that the council's rules have found in it. */
export function Findings({ findings }: { findings: Api["Finding"][] }): ReactNode {
  const messages = [...new Set(findings.map(({ message }) => prose(message)))];
  if (messages.length === 0) return null;
  return (
    <div className="govuk-inset-text">
      {messages.map((message) => (
        <p key={message}>{message}</p>
      ))}
    </div>
  );
}
