import { useSessionStorage } from "@mantine/hooks";

const STATEMENTS_KEPT = 30;

/**
 * Returns the latest statements, newest first, and a function that adds one. Statements contain data, so they last only
 * as long as the tab and its user.
 */
export function useHistory(): readonly [readonly string[], (text: string) => void] {
  const [history, setHistory] = useSessionStorage<string[]>({
    key: "covey-statements",
    defaultValue: [],
    getInitialValueInEffect: false,
  });
  return [history, (text) => setHistory([...new Set([text, ...history])].slice(0, STATEMENTS_KEPT))];
}
