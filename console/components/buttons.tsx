/** The small buttons of panels and rows. */
import { Button, CopyButton, type ButtonProps } from "@mantine/core";
import { CheckIcon, CopyIcon } from "@primer/octicons-react";

/** The style of a button in a row. */
export const IN_ROW: ButtonProps = { variant: "subtle", size: "compact-xs" };
/** Add this to the style of a button that deletes something. */
export const DESTRUCTIVE: ButtonProps = { color: "red", c: "red" };

/** Shows nothing over plain HTTP to another machine, where browsers offer no clipboard. */
export function Copy({ text }: { readonly text: string }) {
  if (!isSecureContext) return null;
  return (
    <CopyButton value={text}>
      {({ copied, copy }) => (
        <Button size="xs" leftSection={copied ? <CheckIcon /> : <CopyIcon />} onClick={copy}>
          {copied ? "Copied" : "Copy"}
        </Button>
      )}
    </CopyButton>
  );
}
