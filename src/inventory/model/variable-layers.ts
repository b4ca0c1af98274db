/** Lists every map of variables in an inventory. */
import type { MapNode } from '../../formats/yaml/node.js';
import type { FileDefinitions } from './inventory.js';

/** The `defaults` of files and tags, in reading order, used or not. */
export function defaultsLayers(files: readonly FileDefinitions[]): MapNode[] {
  return files.flatMap((file) => [file, ...file.tags].flatMap(({ defaults }) => defaults ?? []));
}

/** All `defaults`, and then the `vars` of files, tags and hosts, in reading order, used or not. */
export function variableLayers(files: readonly FileDefinitions[]): MapNode[] {
  const layers = defaultsLayers(files);
  for (const file of files)
    for (const owners of [[file], file.tags, file.hosts, file.amendments])
      for (const { vars } of owners) if (vars !== undefined) layers.push(vars);
  return layers;
}
