/** Messages about the space for the terminal, and about leaving an attempt. */

export const workspace = {
  maximize: (panel: string) => `Maximize ${panel}`,
  more: "More",
  morePanels: "More panels",
  showDiagram: "Show the full diagram",
  compactDiagram: "Compact cluster diagram",
  etcdIs: (state: string) => `etcd: ${state}`,
  programsDown: (names: readonly string[]) => `down: ${names.join(", ")}`,
  apiNotReady: "API server not ready",
  linksCut: "links cut",
  viewTable: (columns: number) => `View table: all ${columns} columns`,
  viewTableTitle: "Show every column of the last table (Alt+W)",
  tableTitle: "Command output",
  goal: (n: number, of: number) => (of === 1 ? "Goal" : `Goal ${n} of ${of}`),
  editorOpenTitle: "Close the editor first",
  editorOpenText: "The terminal has a file open. Save or discard it, and then run the commands again.",
  tryAgain: "Try again",
  next: "Next",
  abandonTitle: "Leave this attempt?",
  abandonText: (title: string) => `You have not finished “${title}”. If you leave, your work on it is discarded.`,
  abandonYes: "Leave and discard",
} as const;
