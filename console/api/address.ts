/**
 * The address of a view, such as `#/items?table=chat`. It is all in the fragment, so it cannot clash with an admin
 * route, and the keys in it reach no proxy's log. A link is a plain `<a href>`.
 */
import { useMemo, useSyncExternalStore } from "react";

/** Parameters that are undefined or empty are left out. */
export type AddressParameters = Readonly<Record<string, string | undefined>>;

export interface Address {
  readonly path: string;
  readonly parameters: AddressParameters;
  /** Changes some parameters and keeps the others. With `replace`, the Back button skips the old address. */
  readonly setParameters: (changes: AddressParameters, options?: { readonly replace?: boolean }) => void;
}

/** Returns an `href`: `addressOf("/items", { table: "chat" })`. */
export function addressOf(path: string, parameters: AddressParameters = {}): string {
  const given = Object.entries(parameters).filter((entry): entry is [string, string] => Boolean(entry[1]));
  return given.length === 0 ? `#${path}` : `#${path}?${new URLSearchParams(given).toString()}`;
}

/** Goes to an address from `addressOf`. */
export function navigate(address: string, { replace = false } = {}): void {
  if (address === location.hash) return;
  history[replace ? "replaceState" : "pushState"](null, "", address);
  dispatchEvent(new HashChangeEvent("hashchange"));
}

export function useAddress(): Address {
  const hash = useSyncExternalStore(subscribe, () => location.hash);
  return useMemo(() => ({ ...parse(hash), setParameters }), [hash]);
}

const setParameters: Address["setParameters"] = (changes, options) => {
  const { path, parameters } = parse(location.hash);
  navigate(addressOf(path, { ...parameters, ...changes }), options);
};

function parse(hash: string): Omit<Address, "setParameters"> {
  const [path = "", ...query] = hash.slice(1).split("?");
  return { path: path || "/", parameters: Object.fromEntries(new URLSearchParams(query.join("?"))) };
}

function subscribe(listener: () => void): () => void {
  addEventListener("hashchange", listener);
  return () => removeEventListener("hashchange", listener);
}
