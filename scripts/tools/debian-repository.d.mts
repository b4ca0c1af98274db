/** Types of `debian-repository.mjs`. */
import type { Host } from './throw-away-host.mjs';

export function offerPackage(host: Host, name: string): Promise<void>;
