/** The default file names of an inventory. */
export const inventoryNames = ['inventory.yaml', 'inventory.yml'] as const;
