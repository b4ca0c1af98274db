/** The names by which Ansible knows the collection and its inventory plugin. */

export const collectionName = 'inventory_script.core';
export const pluginName = `${collectionName}.inventory`;
