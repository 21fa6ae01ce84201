import { expect, it } from "vitest";
import { DiskWatch } from "../../../node/composition/disk-watch.js";

it.each([
  { silentMs: 0, stalled: false, hung: false, notReadyReason: "" },
  { silentMs: 2_999, stalled: false, hung: false, notReadyReason: "" },
  {
    silentMs: 3_000.4,
    stalled: true,
    hung: false,
    notReadyReason: "the disk has not responded for 3000 ms",
  },
  { silentMs: 60_000, stalled: true, hung: true, notReadyReason: "the disk has not responded for 60000 ms" },
])(
  "a disk unresponsive for $silentMs ms is reported as stalled only from 3 s on ($stalled), and as hung only from 60 s on ($hung)",
  ({ silentMs, stalled, hung, notReadyReason }) => {
    const watch = new DiskWatch(() => silentMs, { diskStallMs: 3_000, diskHangMs: 60_000 });
    expect(watch).toMatchObject({ stalled, hung, notReadyReason });
  },
);

it("an unresponsive disk is never reported as hung if the hang timeout is set to 0", () => {
  const watch = new DiskWatch(() => 1e9, { diskStallMs: 3_000, diskHangMs: 0 });
  expect(watch).toMatchObject({ stalled: true, hung: false });
});
