// Remembers the row of a list that the user clicked, and scrolls back to it when they return. This is kept only in
// memory.
import { createContext, type MouseEvent, type ReactElement, type ReactNode, useEffect } from "react";
import { useLocation, useNavigationType } from "react-router";
import { type Address, visited } from "../paths";

/** Where the user was when they left a list. */
interface Place {
  address: Address;
  /** The name of the list's screen. */
  name: string;
  /** The id of the clicked row, then the ids of the rows after it and before it, to fall back on if that row has gone. */
  rows: string[];
}

let place: Place | undefined;

/** The state that a link stores in the browser's history. `from` is the address of a list, which names no child. */
export interface LinkState {
  from?: Address;
  isReturn?: boolean;
}

export const RETURN: LinkState = { isReturn: true };

/** The address of the list that surrounds a link. */
export const ListAddress = createContext<Address | undefined>(undefined);

export function useAddress(): Address {
  return visited(useLocation());
}

/** The address of the list from which the user opened this screen, if any. */
export function useOrigin(): Address | undefined {
  return (useLocation().state as LinkState | null)?.from;
}

/** The address and name of the list that the user last left, if they left it by clicking the row with this id. */
export function listOfRow(id: string): [address: Address, name: string] | undefined {
  return place?.rows[0] === id ? [place.address, place.name] : undefined;
}

/** Whether the user comes back to the list that they left, by a form, a back link or the browser's Back button. */
export function useIsReturn(): boolean {
  const [address, { state }, how] = [useAddress(), useLocation(), useNavigationType()];
  return place?.address === address && (how === "POP" || (state as LinkState | null)?.isReturn === true);
}

/** Wraps a screen's rows, to remember which one the user clicks. Each row must have its id in `data-row`. */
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
