import { useEffect, useRef } from "react";

/** Returns a function that gives a signal, which aborts when the component is removed. */
export function useUnmountSignal(): () => AbortSignal {
  const controller = useRef<AbortController>(null);
  useEffect(() => {
    const current = (controller.current = new AbortController());
    return () => current.abort();
  }, []);
  return () => controller.current!.signal;
}
