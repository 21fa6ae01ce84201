import type { LazyFormats } from "../../database/backup/formats/import-lines.js";

export const LAZY_FORMATS: LazyFormats = {
  csv: () => import("../../database/backup/formats/csv-line.js"),
  ion: () => import("../../database/backup/formats/ion-line.js"),
  zstd: () => import("../../database/backup/formats/zstd.js"),
};
