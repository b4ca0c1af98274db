export function findOpenSsh(): Promise<string>;
