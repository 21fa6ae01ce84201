import { json } from "@codemirror/lang-json";
import { lineNumbers } from "@codemirror/view";
import { CodeEditor, type CodeEditorProps } from "./code-editor.js";

export default function JsonEditor(props: CodeEditorProps) {
  return <CodeEditor {...props} extensions={[json(), lineNumbers()]} />;
}
