/** The sentences of a sealed exam. Only the exam's page loads them. */

export const sealed = {
  rules: [
    "Each task has its own cluster. You can do the tasks in any order, and return to them later.",
    "A task is graded on its cluster as it is when your attempt ends. Steps earn partial credit, and damage costs " +
      "points. Repairing a mistake is never worse than leaving it.",
    "A task has one run. You cannot undo a command or start a task again, not even on another device.",
    "The timer runs in real time, even while this page is closed. Your work is saved as you go.",
    "If you lose your connection, keep working on the same device. Your work is sent when the connection is back.",
    "You see only what real tools show, so there is no cluster diagram. To repair a simulated machine, disk or " +
      "network, use the commands in “lab help”.",
    "There are no hints. You may use each command’s help and the reference pages.",
  ],
  task: (number: number) => `Task ${number}`,
  setAside:
    "This task continues from the run that the server has accepted. Some commands from this browser are not part of " +
    "it, because the task continued elsewhere or they arrived too late. They are saved for staff to review.",
  bestAttempt: "Each task’s points are from your best verified attempt.",
  again: "Each task starts again on a new cluster. Names and values may differ.",
  held:
    "Some of your commands reached the server too late, or after the task had continued elsewhere. They count only " +
    "if staff accept them.",
  report: "Open the report",
  reportOn: (title: string) => `Open the report on ${title}`,
} as const;
