// `npm run client` generates schema.d.ts from the API description.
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

export interface ListPage<Item> {
  items: Item[];
  nextCursor: string | null;
}
