export { default } from "vitepress/theme";
// This must come last, to override the default theme.
import "./theme.css";
