// Brings the user back to the row from which they opened a form or a child. It is only in memory.
import { createContext, type MouseEvent, type ReactElement, type ReactNode, useEffect } from "react";
import { useLocation, useNavigationType } from "react-router";

interface Place {
  address: string;
  /** The name of the list's screen. */
  name: string;
  /** The id of the row that was clicked, and then those of the rows after it and before it, in case it has gone. */
  rows: string[];
}

let place: Place | undefined;

/** What a link keeps in the browser's history. It has only a list's address, which names no child. */
export interface LinkState {
  from?: string;
  isReturn?: boolean;
}

export const RETURN: LinkState = { isReturn: true };

/** The address of the list that surrounds a link. */
export const ListAddress = createContext<string | undefined>(undefined);

export function useAddress(): string {
  const { pathname, search } = useLocation();
  return pathname + search;
}

/** The list whose row opened this screen. */
export function useOrigin(): string | undefined {
  return (useLocation().state as LinkState | null)?.from;
}

/** The last list, if the user left it by this row. */
export function listOfRow(id: string): [address: string, name: string] | undefined {
  return place?.rows[0] === id ? [place.address, place.name] : undefined;
}

/** Whether the user comes back to the list that they left, by a form, a back link or the browser's Back button. */
export function useIsReturn(): boolean {
  const [address, { state }, how] = [useAddress(), useLocation(), useNavigationType()];
  return place?.address === address && (how === "POP" || (state as LinkState | null)?.isReturn === true);
}

/** Surrounds the rows of a screen. Each has its id in `data-row`. */
export function List({ name, children }: { name: string; children: ReactNode }): ReactElement {
  const address = useAddress();
  const isReturn = useIsReturn();

  useEffect(() => {
    const all = new Map(rows().map((row) => [row.dataset.row, row]));
    const row = isReturn ? place?.rows.map((id) => all.get(id)).find(Boolean) : undefined;
    row?.closest("details")?.setAttribute("open", "");
    row?.focus({ preventScroll: true });
    row?.scrollIntoView({ block: "center" });
  }, [isReturn]);

  function remember({ target }: MouseEvent): void {
    const row = (target as Element).closest("a")?.closest<HTMLElement>("[data-row]");
    if (!row) return;
    const all = rows();
    const ordered = [...all.slice(all.indexOf(row)), ...all.slice(0, all.indexOf(row)).toReversed()];
    place = { address, name, rows: ordered.map(({ dataset }) => dataset.row ?? "") };
  }

  return (
    <ListAddress value={address}>
      <div onClickCapture={remember}>{children}</div>
    </ListAddress>
  );
}

function rows(): HTMLElement[] {
  return [...document.querySelectorAll<HTMLElement>("main [data-row]")];
}
