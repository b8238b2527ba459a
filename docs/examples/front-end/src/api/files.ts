// Downloads and uploads.
import { councilUrl, withToken } from "./client";
import type { Api } from "./types";

const EXTENSIONS: Record<string, string> = {
  "application/msword": ".doc",
  "application/pdf": ".pdf",
  "application/vnd.oasis.opendocument.text": ".odt",
  "application/vnd.openxmlformats-officedocument.wordprocessingml.document": ".docx",
  "application/zip": ".zip",
  "image/jpeg": ".jpg",
  "image/png": ".png",
  "image/tiff": ".tiff",
  "text/csv": ".csv",
  "text/plain": ".txt",
};

/** Gives the browser a file to open. The browser's history keeps the name, so it must not name a child. */
export async function download(path: string, name: string, mediaType: string): Promise<void> {
  const response = await withToken((Authorization) =>
    fetch(councilUrl + path, { headers: { Authorization, Accept: mediaType } }),
  );
  const link = document.createElement("a");
  link.href = URL.createObjectURL(await response.blob());
  link.download = name + (EXTENSIONS[mediaType.split(";")[0] ?? ""] ?? "");
  link.click();
  URL.revokeObjectURL(link.href);
}

/** Adds a file to a paper. It uses XMLHttpRequest, because fetch does not report an upload's progress. */
export async function upload(paper: Api["PaperView"], file: File, onProgress: (share: number) => void): Promise<void> {
  const form = new FormData();
  form.set("file", file);
  await withToken(
    (authorization) =>
      new Promise((resolve, reject) => {
        const request = new XMLHttpRequest();
        request.open("PUT", `${councilUrl}/papers/${paper.id}/file`);
        request.setRequestHeader("Authorization", authorization);
        request.upload.addEventListener("progress", ({ loaded, total }) => onProgress(loaded / total));
        request.addEventListener("load", () => resolve(new Response(request.responseText, { status: request.status })));
        request.addEventListener("error", reject);
        request.send(form);
      }),
  );
}
