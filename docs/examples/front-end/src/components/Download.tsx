import { useMutation } from "@tanstack/react-query";
import type { ReactElement, ReactNode } from "react";
import { download } from "../api/files";

interface Props {
  /** The file's path in the API, after /v1/councils/{council}. */
  path: string;
  /** The name of the file, without its extension. Default: the server's name. */
  name?: string;
  mediaType?: string;
  children: ReactNode;
}

export function Download({ path, name, mediaType = "application/pdf", children }: Props): ReactElement {
  const { mutate, isPending, error } = useMutation({
    mutationFn: () => download(path, name, mediaType),
    networkMode: "always",
  });
  return (
    <span>
      <button type="button" className="link" onClick={() => isPending || mutate()}>
        {children}
      </button>
      <output>{isPending && " Preparing…"}</output>
      {error && (
        <span className="govuk-error-message" role="alert">
          {error.message}
        </span>
      )}
    </span>
  );
}
