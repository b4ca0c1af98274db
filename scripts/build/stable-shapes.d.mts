export function withStableShapes(code: string): Promise<string>;
