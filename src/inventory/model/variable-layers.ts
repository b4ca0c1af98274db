/** Lists every map of variables in an inventory. */
import type { MapNode } from '../../formats/yaml/node.js';
import type { FileDefinitions } from './inventory.js';

/** The `defaults` and `vars` of files, tags and hosts, in reading order, used or not. */
export function variableLayers(files: readonly FileDefinitions[]): MapNode[] {
  const layers: MapNode[] = [];
  for (const file of files) {
    for (const { defaults } of [file, ...file.tags])
      if (defaults !== undefined) layers.push(defaults);
    for (const owners of [[file], file.tags, file.hosts, file.amendments])
      for (const { vars } of owners) if (vars !== undefined) layers.push(vars);
  }
  return layers;
}
