// `npm run client` generates schema.d.ts from the API description.
import type { FetchResponse, MaybeOptionalInit } from "openapi-fetch";
import type { components, paths } from "./schema";

/** The records of the API, such as `Api["TaskView"]`. */
export type Api = components["schemas"];

/** The paths below /v1/councils/{council}, without that prefix and its parameter. */
export type CouncilPaths = {
  [Path in keyof paths as Path extends `/v1/councils/{council}${infer Rest}` ? Rest : never]: {
    [Method in keyof paths[Path]]: WithoutCouncil<paths[Path][Method]>;
  };
};

type WithoutCouncil<Operation> = Operation extends { parameters: infer All extends { path: object } }
  ? Omit<Operation, "parameters"> & { parameters: Omit<All, "path"> & PathOf<Omit<All["path"], "council">> }
  : Operation;

type PathOf<Ids> = keyof Ids extends never ? { path?: never } : { path: Ids };

/** A stricter type for the client: openapi-fetch's own type accepts parameters and fields that the request does not have. */
export type Client<Paths extends Record<keyof Paths, object>> = {
  [Method in "get" | "post" | "put" | "patch" | "delete" as Uppercase<Method>]: <Path extends PathsWith<Paths, Method>>(
    path: Path,
    ...request: Arguments<MaybeOptionalInit<Paths[Path], Method & keyof Paths[Path]>>
  ) => Promise<FetchResponse<Paths[Path][Method & keyof Paths[Path]] & object, object, `${string}/${string}`>>;
};

type PathsWith<Paths, Method extends string> = {
  [Path in keyof Paths]: Paths[Path] extends Record<Method, object> ? Path : never;
}[keyof Paths];

type Arguments<Request> = undefined extends Request ? [request?: Request] : [request: Request];

export interface ListPage<Item> {
  items: Item[];
  nextCursor: string | null;
}
