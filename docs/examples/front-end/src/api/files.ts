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
  "text/html": ".html",
  "text/plain": ".txt",
};

/** The media type of a list as CSV, with the same columns on each page. */
export const TABLE = "text/csv; columns=fixed";

/** Gives the browser a file to open. The browser's history keeps the name, so it must not name a child. */
export async function download(path: string, name: string, mediaType: string): Promise<void> {
  const link = document.createElement("a");
  link.href = URL.createObjectURL(new Blob(await partsOf(path, mediaType), { type: mediaType }));
  link.download = name + (EXTENSIONS[mediaType.split(";")[0] ?? ""] ?? "");
  link.click();
  URL.revokeObjectURL(link.href);
}

/** The content of a file. A long table comes in pages, each of which begins with the headings. */
async function partsOf(path: string, mediaType: string, cursor?: string): Promise<BlobPart[]> {
  const address = councilUrl + path + (cursor ? `&cursor=${cursor}` : "");
  const response = await withToken((Authorization) =>
    fetch(address, { headers: { Authorization, Accept: mediaType } }),
  );
  const next = response.headers.get("Link")?.match(/[?&]cursor=([^&>]+)>; rel="next"/)?.[1];
  const part = cursor ? (await response.text()).replace(/^[^\n]*\n/, "") : await response.blob();
  return next ? [part, ...(await partsOf(path, mediaType, next))] : [part];
}

/** A path with those parameters that have a value. */
export function withQuery(
  path: string,
  query: Record<string, string | string[] | number | boolean | undefined>,
): string {
  const pairs = Object.entries(query).flatMap(([name, values]) =>
    [values].flat().flatMap((value) => (value ? [[name, String(value)]] : [])),
  );
  return pairs.length > 0 ? `${path}?${new URLSearchParams(pairs)}` : path;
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
