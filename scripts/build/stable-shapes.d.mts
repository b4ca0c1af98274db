export function withStableShapes(code: string): Promise<string>;
export const shapesBanner: string;
