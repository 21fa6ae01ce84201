/** What a check of `covey doctor` reports. */
export interface Trouble {
  /** A problem needs action now. A warning is a risk that may be acceptable. */
  readonly level: "ok" | "warning" | "problem";
  readonly message: string;
  /** What to do. Absent if all is well, or if the message says it. */
  readonly advice?: string;
}

export function problem(message: string, advice: string): Trouble {
  return { level: "problem", message, advice };
}

export function warning(message: string, advice: string): Trouble {
  return { level: "warning", message, advice };
}

export function runbook(alert: string): string {
  return `See docs/runbooks/Covey${alert}.md.`;
}
