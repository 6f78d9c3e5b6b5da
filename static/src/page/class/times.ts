/** The server writes and reads times in UTC. Pages show them in the reader's time zone, and name it. */

const format = new Intl.DateTimeFormat(undefined, {
  year: "numeric",
  month: "short",
  day: "numeric",
  hour: "numeric",
  minute: "2-digit",
  timeZoneName: "short",
});

export const formatTime = (iso: string): string => format.format(new Date(iso));

export function localizeTimes(root: ParentNode): void {
  for (const time of root.querySelectorAll<HTMLTimeElement>("time[datetime]")) {
    time.textContent = formatTime(time.dateTime);
  }
}

export function localizeDateFields(): void {
  for (const label of document.querySelectorAll("[data-zone]")) {
    label.textContent = format.resolvedOptions().timeZone;
  }
  for (const field of document.querySelectorAll<HTMLInputElement>("input[data-zone-field]")) {
    field.defaultValue = format.resolvedOptions().timeZone;
  }
  for (const field of document.querySelectorAll<HTMLInputElement>('input[type="datetime-local"]')) {
    const original = new Date(`${field.defaultValue}Z`);
    if (field.defaultValue !== "") {
      // Setting the default leaves a value that the Back button restored unchanged.
      field.defaultValue = new Date(+original - original.getTimezoneOffset() * 60_000).toISOString().slice(0, 16);
    }
    field.form?.addEventListener("formdata", ({ formData }) => {
      if (field.value !== "") {
        // A local time is ambiguous for one hour when daylight saving time ends.
        formData.set(field.name, (field.value === field.defaultValue ? original : new Date(field.value)).toISOString());
      }
    });
  }
}
