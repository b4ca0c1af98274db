/** The lookup `sequence`, in its forms `start=1 end=3 format=web%02d`, `count=3` and `1-3`. */
import { checkItems } from '../limits.js';
import type { Value } from '../values.js';

/** Undefined for any other form, and for a range that is empty or counts down, which versions of Ansible treat differently. */
export function listSequence([term, ...others]: readonly Value[]): readonly string[] | undefined {
  if (typeof term !== 'string' || others.length > 0) return undefined;
  const words = term
    .trim()
    .replace(/^(\d+)-(\d+)$/, 'start=$1 end=$2')
    .split(/\s+/);
  const setting =
    /^(?:(?:start|end|count|stride)=(?:0|[1-9]\d{0,8})|format=[\w./:-]*%(?:0\d)?d[\w./:-]*)$/;
  if (!words.every((word) => setting.test(word))) return undefined;
  const given = new Map(words.map((word) => word.split('=') as [string, string]));
  const start = Number(given.get('start') ?? 1);
  const stride = Number(given.get('stride') ?? 1);
  const length = Number(
    given.get('count') ?? Math.floor((Number(given.get('end')) - start) / stride) + 1,
  );
  if (given.has('end') === given.has('count') || stride === 0 || length < 1) return undefined;
  checkItems(length);
  const format = given.get('format') ?? '%d';
  return Array.from({ length }, (_item, index) =>
    format.replace(/%(\d*)d/, (_all, width: string) =>
      String(start + index * stride).padStart(Number(width), '0'),
    ),
  );
}
