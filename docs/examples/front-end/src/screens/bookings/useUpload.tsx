import { type ReactElement, useState } from "react";
import { upload } from "../../api/files";
import type { Api } from "../../api/types";

const NOT_IN_PACK =
  "This is not a PDF file, so the members will not find it in the pack. Save it as a PDF file, and send that.";

export interface Upload {
  hasFile: boolean;
  /** The control for choosing the file, with the progress of its upload. */
  field: ReactElement;
  /** Returns a warning if the pack will not have the file. */
  send(paper: Api["PaperView"]): Promise<{ message: string }[]>;
}

export function useUpload(): Upload {
  return useUploads()("file");
}

/** The files of a form, by the id of each one's control. */
export function useUploads(): (id: string) => Upload {
  const [files, setFiles] = useState<Record<string, File | undefined>>({});
  const [progress, setProgress] = useState<{ id: string; share: number }>();

  return (id) => {
    const file = files[id];
    const isOtherType = file !== undefined && file.type !== "application/pdf";

    async function send(paper: Api["PaperView"]): Promise<{ message: string }[]> {
      if (!file) return [];
      const sent = upload(paper, file, (share) => setProgress({ id, share }));
      const { whyNotInPack: why } = await sent.finally(() => setProgress(undefined));
      if (!why) return [];
      return [
        {
          message: `The members will not find this file in the pack (${why}). Save it as a new PDF file without a password, and send that.`,
        },
      ];
    }

    return {
      hasFile: file !== undefined,
      send,
      field: (
        <div className="govuk-form-group">
          <label className="govuk-label" htmlFor={id}>
            File
          </label>
          <div className="govuk-hint" id={`${id}-hint`}>
            Only PDF files are printed in the panel's pack. You can also send a Word file or a picture.
          </div>
          <input
            className="govuk-file-upload"
            type="file"
            id={id}
            aria-describedby={`${id}-hint`}
            onChange={({ target }) => setFiles((others) => ({ ...others, [id]: target.files?.[0] }))}
          />
          <output className="late">{isOtherType && NOT_IN_PACK}</output>
          {progress?.id === id && <progress aria-label="Upload" value={progress.share} />}
        </div>
      ),
    };
  };
}
