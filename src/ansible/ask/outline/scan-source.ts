/** Scans a source of an ordinary inventory as it is written, without asking Ansible. */
import { isVaultText } from '../../../base/secrecy/vault-text.js';
import type { Source } from '../../../base/source/source.js';
import type { ScannedFile } from '../../../formats/inventory-text/item.js';
import { scanIni } from '../../../formats/inventory-text/scan-ini.js';
import { scanYaml } from '../../../formats/inventory-text/scan-yaml.js';

interface ScannedSource extends ScannedFile {
  readonly content: 'ini' | 'yaml';
}

/** Undefined for a script, TOML, an encrypted file and invalid YAML. */
export function scanSource(source: Source): ScannedSource | undefined {
  const content = classify(source);
  if (content === undefined || isVaultText(source.text)) return undefined;
  const scanned = content === 'ini' ? scanIni(source) : scanYaml(source);
  return scanned && { ...scanned, content };
}

/** Like Ansible, this takes a file for INI unless it is a YAML map. Undefined for a script or TOML. */
function classify({ path, text }: Source): 'ini' | 'yaml' | undefined {
  if (/^#!|^\x7fELF/.test(text) || path.endsWith('.toml')) return undefined;
  const first = /^(?!---)[ \t]*([^\s#;].*)/m.exec(text)?.[1] ?? '';
  return /^\{|^[^\s=]+:(?:\s|$)/.test(first) ? 'yaml' : 'ini';
}
