// Downloads and uploads.
import { councilUrl, withToken } from "./client";
import type { Api } from "./types";

const EXTENSIONS: Record<string, string> = {
  "application/msword": ".doc",
  "application/pdf": ".pdf",
  "application/vnd.oasis.opendocument.text": ".odt",
  "application/vnd.openxmlformats-officedocument.spreadsheetml.sheet": ".xlsx",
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

/** Downloads a file, by default under the server's name. The browser's history keeps the name, so it must not name a child. */
export async function download(path: string, name: string | undefined, mediaType: string): Promise<void> {
  const response = await get(path, mediaType);
  const given = response.headers.get("Content-Disposition")?.match(/filename="([^"]+)"/)?.[1];
  const link = document.createElement("a");
  link.href = URL.createObjectURL(
    new Blob([await response.blob(), ...(await pagesAfter(response, path, mediaType))], { type: mediaType }),
  );
  link.download = name ? name + (EXTENSIONS[mediaType.split(";")[0] ?? ""] ?? "") : (given ?? "");
  link.click();
  URL.revokeObjectURL(link.href);
}

function get(path: string, mediaType: string): Promise<Response> {
  return withToken((Authorization) => fetch(councilUrl + path, { headers: { Authorization, Accept: mediaType } }));
}

/** Fetches the remaining pages of a long CSV table, each of which repeats the headings. */
async function pagesAfter(last: Response, path: string, mediaType: string): Promise<string[]> {
  const cursor = last.headers.get("Link")?.match(/[?&]cursor=([^&>]+)>; rel="next"/)?.[1];
  if (!cursor) return [];
  const response = await get(`${path}&cursor=${cursor}`, mediaType);
  return [(await response.text()).replace(/^[^\n]*\n/, ""), ...(await pagesAfter(response, path, mediaType))];
}

/** Adds a file to a paper. It uses XMLHttpRequest, because fetch does not report an upload's progress. */
export async function upload(
  paper: Api["PaperView"],
  file: File,
  onProgress: (share: number) => void,
): Promise<Api["PaperView"]> {
  const form = new FormData();
  form.set("file", file);
  const response = await withToken(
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
  return response.json();
}
