type Environment = Readonly<Record<string, string | undefined>>;

export function findChromium(env?: Environment, exists?: (path: string) => boolean): string | undefined;
export function findHeadlessShell(env?: Environment, exists?: (path: string) => boolean): string | undefined;
