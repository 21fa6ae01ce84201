/** CodeMirror as a React component. It is large, so load the modules that use it with `lazy`. */
import { defaultKeymap, history, historyKeymap } from "@codemirror/commands";
import { bracketMatching, HighlightStyle, syntaxHighlighting } from "@codemirror/language";
import { EditorState, type Extension } from "@codemirror/state";
import { EditorView, keymap } from "@codemirror/view";
import { Box } from "@mantine/core";
import { tags } from "@lezer/highlight";
import { useEffectEvent, useLayoutEffect, useRef } from "react";
import "./items.css";

const COLORS = HighlightStyle.define([
  { tag: tags.string, color: "var(--covey-string)" },
  { tag: tags.number, color: "var(--covey-number)" },
  { tag: [tags.keyword, tags.bool, tags.null], color: "var(--covey-keyword)" },
  { tag: tags.comment, color: "var(--mantine-color-dimmed)" },
]);

export interface CodeEditorProps {
  readonly label: string;
  readonly value: string;
  /** Without it, the text is read-only. */
  readonly onChange?: (value: string) => void;
  /** CSS lengths. */
  readonly heightMin: string;
  readonly heightMax: string;
}

/** `extensions` are read only once. The Tab key leaves the editor, as it does any other field. */
export function CodeEditor({
  label,
  value,
  onChange,
  heightMin,
  heightMax,
  extensions,
}: CodeEditorProps & { readonly extensions: Extension }) {
  const parent = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView>(null);
  const changed = useEffectEvent((text: string) => text !== value && onChange?.(text));
  const create = useEffectEvent(
    () =>
      new EditorView({
        parent: parent.current!,
        doc: value,
        extensions: [
          extensions,
          history(),
          bracketMatching(),
          syntaxHighlighting(COLORS),
          keymap.of([...defaultKeymap, ...historyKeymap]),
          EditorView.lineWrapping,
          EditorState.readOnly.of(onChange === undefined),
          EditorView.contentAttributes.of({ "aria-label": label, tabindex: "0" }),
          EditorView.updateListener.of(
            ({ docChanged, state }) => docChanged && changed(state.doc.toString()),
          ),
        ],
      }),
  );
  useLayoutEffect(() => {
    const editor = (view.current = create());
    return () => editor.destroy();
  }, []);
  useLayoutEffect(() => {
    const editor = view.current!;
    const { doc } = editor.state;
    if (doc.toString() !== value) editor.dispatch({ changes: { from: 0, to: doc.length, insert: value } });
  }, [value]);
  return (
    <Box
      ref={parent}
      className="covey-editor"
      style={{ "--editor-height-min": heightMin, "--editor-height-max": heightMax }}
    />
  );
}
