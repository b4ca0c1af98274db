export function foldersOnPath(path?: string): string[];
export function programOnPath(name: string, path?: string): string | undefined;
