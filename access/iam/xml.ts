/** Undefined members are omitted. List entries become `member` elements. */
type XmlValue = string | number | boolean | Date | undefined | readonly XmlValue[] | XmlMembers;
export interface XmlMembers {
  readonly [name: string]: XmlValue;
}

const NAMESPACES = {
  iam: "https://iam.amazonaws.com/doc/2010-05-08/",
  sts: "https://sts.amazonaws.com/doc/2011-06-15/",
};
export type Service = keyof typeof NAMESPACES;

const ESCAPES: Readonly<Record<string, string>> = { "&": "&amp;", "<": "&lt;", ">": "&gt;", "\r": "&#13;" };
/** Matches markup, and characters that XML 1.0 cannot represent. */
const SPECIAL = /[&<>]|[^\t\n -\ud7ff\ue000-\ufffd\u{10000}-\u{10ffff}]/gu;

export function xmlDocument(service: Service, root: string, members: XmlMembers): string {
  return `<${root} xmlns="${NAMESPACES[service]}">${content(members)}</${root}>\n`;
}

function element(name: string, value: XmlValue): string {
  return value === undefined ? "" : `<${name}>${content(value)}</${name}>`;
}

function content(value: XmlValue): string {
  if (typeof value !== "object") return String(value).replace(SPECIAL, (found) => ESCAPES[found] ?? "\ufffd");
  if (value instanceof Date) return value.toISOString().replace(/\.\d+/, "");
  if (Array.isArray(value)) return value.map((entry: XmlValue) => element("member", entry)).join("");
  return Object.entries(value)
    .map(([name, member]) => element(name, member))
    .join("");
}
