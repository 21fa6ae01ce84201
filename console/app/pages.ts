/** The pages, in the order of the navigation. Each is loaded when it is first opened. */
import { FlameIcon, IssueDraftIcon, MeterIcon, type Icon } from "@primer/octicons-react";
import { lazy, type ComponentType } from "react";

export const SECTIONS = ["Cluster", "Data", "Account"] as const;

export interface PageEntry {
  readonly path: string;
  readonly title: string;
  readonly icon: Icon;
  readonly Component: ComponentType;
}

export const PAGES: Readonly<Record<(typeof SECTIONS)[number], readonly PageEntry[]>> = {
  Cluster: [
    page("/", "Overview", MeterIcon, () => import("../pages/overview/page.js")),
    page("/ring", "Ring", IssueDraftIcon, () => import("../pages/ring/page.js")),
    page("/hot-spots", "Hot spots", FlameIcon, () => import("../pages/hot-spots/page.js")),
  ],
  Data: [],
  Account: [],
};

function page(
  path: string,
  title: string,
  icon: Icon,
  load: () => Promise<{ default: ComponentType }>,
): PageEntry {
  return { path, title, icon, Component: lazy(load) };
}
