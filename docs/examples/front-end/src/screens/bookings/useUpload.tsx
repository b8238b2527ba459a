import { type ReactElement, useState } from "react";
import { upload } from "../../api/files";
import type { Api } from "../../api/types";

interface Upload {
  hasFile: boolean;
  /** The control for choosing the file, with the progress of its upload. */
  field: ReactElement;
  send(paper: Api["PaperView"]): Promise<void>;
}

export function useUpload(): Upload {
  const [file, setFile] = useState<File>();
  const [progress, setProgress] = useState<number>();
  return {
    hasFile: file !== undefined,
    send: async (paper) => file && upload(paper, file, setProgress).finally(() => setProgress(undefined)),
    field: (
      <div className="govuk-form-group">
        <label className="govuk-label" htmlFor="file">
          File
        </label>
        <div className="govuk-hint" id="file-hint">
          Only PDF files are printed in the panel's pack. You can also send a Word file or a picture.
        </div>
        <input
          className="govuk-file-upload"
          type="file"
          id="file"
          aria-describedby="file-hint"
          onChange={(event) => setFile(event.target.files?.[0])}
        />
        {progress !== undefined && <progress aria-label="Upload" value={progress} />}
      </div>
    ),
  };
}
