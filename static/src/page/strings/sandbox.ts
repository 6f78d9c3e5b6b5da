import { inLocale } from "./locale.ts";

/** The shell prints this from single quotes, so it must not contain one. */
export const badCase = inLocale(
  (parameter: string) => `The case in this link was not run, because its "${parameter}" parameter is not valid.`,
);
