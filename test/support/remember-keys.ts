/**
 * Deriving the key of a vault text is slow by design, and the tests open the same texts again and again.
 * The result depends on the arguments alone, so each process derives a key once.
 */
import crypto from 'node:crypto';
import { memo } from '../../src/base/data/memo.js';

const derive = crypto.pbkdf2Sync;
const keys = new Map<string, Buffer>();

crypto.pbkdf2Sync = (...args) =>
  Buffer.from(memo(keys, JSON.stringify(args), () => derive(...args)));
