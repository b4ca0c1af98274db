export function startTiming(): () => string;
export function describeSlowest(log: string): string;
